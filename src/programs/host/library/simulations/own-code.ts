// Decides whether a workspace's simulation may run directly. Any other runs in the sandbox. The terminal program and
// the publisher have the same rule, in `site/read/own-code.ts`.
import * as vscode from "vscode";
import { uniqueBy } from "#base/maps";
import { SourceError } from "#simulator/lab-kit/source-error";
import { guideFileName } from "#reading/session/guide-folder";
import { isSymbolicLink, mayExist, parentOf } from "../../platform/files";

const holdsGuide = (folder: vscode.Uri): Promise<boolean> => mayExist(vscode.Uri.joinPath(folder, guideFileName));

/** Returns a file in `folder`, and each folder on the way to it. */
const entriesTo = (folder: vscode.Uri, path: string): readonly vscode.Uri[] =>
  path.split("/").map((_, at, names) => vscode.Uri.joinPath(folder, ...names.slice(0, at + 1)));

/** Returns false if any of these files in `labs` lies in a guide folder, or is reached through a link. */
export async function areOwnFiles(labs: vscode.Uri, paths: readonly string[]): Promise<boolean> {
  const entries = uniqueBy([labs, ...paths.flatMap((path) => entriesTo(labs, path))], String);
  return !(await Promise.all([...entries.map(parentOf).map(holdsGuide), ...entries.map(isSymbolicLink)])).includes(
    true,
  );
}

/** A guide folder may be anyone's, and a link in it could hand any of the reader's files to its simulation. */
export async function refuseLink(guideFolder: vscode.Uri, path: string): Promise<void> {
  if ((await Promise.all(entriesTo(guideFolder, path).map(isSymbolicLink))).includes(true))
    throw new SourceError(vscode.l10n.t("“{0}” is a link, which a guide's simulation cannot use.", path));
}
