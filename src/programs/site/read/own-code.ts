// Decides whether a simulation on disk may run directly, for the terminal program and for a website. Any other runs in
// the sandbox. The editor has the same rule, in `host/library/simulations/own-code.ts`.
import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import type { CompiledSimulation } from "#simulator/lab-kit/compiler/compiling";
import { SourceError } from "#simulator/lab-kit/source-error";
import { guideFileName } from "#reading/session/guide-folder";

function isInGuideFolder(path: string): boolean {
  const folder = dirname(path);
  return folder !== path && (existsSync(join(folder, guideFileName)) || isInGuideFolder(folder));
}

/**
 * Returns whether the simulation in `folder` is a person's own. It must be in a folder called `labs`, and none of its
 * files may be a model's draft, lie in a guide folder, or be a link that leads out of `labs`.
 */
export function isOwnCode(folder: string, { paths, isDraft }: CompiledSimulation): boolean {
  const labs = realpathSync(folder);
  const isOwnFile = (path: string): boolean => path.startsWith(labs + sep) && !isInGuideFolder(path);
  return !isDraft && basename(labs) === "labs" && paths.every((path) => isOwnFile(realpathSync(join(labs, path))));
}

/** A guide folder may be anyone's, and whatever its simulation imports is given to that code and published with it. */
export function refuseOutsideLink(folder: string, path: string): void {
  const file = join(folder, path);
  if (!existsSync(file) || !isInGuideFolder(resolve(folder, guideFileName))) return;
  if (!realpathSync(file).startsWith(realpathSync(folder) + sep))
    throw new SourceError(`“${path}” is a link that leads out of the guide's folder.`);
}
