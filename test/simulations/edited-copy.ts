// Copies of the built-in protocols, loaded as a user's files.
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { labFrom } from "#test/support/own-lab";

const script: string = "../../scripts/build/lab-kit.mjs";
export const builtInSources: Record<string, { entry: string; modules: Record<string, string> }> = (
  await import(script)
).simulationSources();

/** Loads a copy in which the first occurrence of `before` is replaced. */
export function editedCopy(id: string, before: string, after: string): UserLab {
  const { entry, modules } = builtInSources[id]!;
  const files = { [`my-${id}.lab.ts`]: entry, ...modules };
  const [path, text] = Object.entries(files).find(([, source]) => source.includes(before)) ?? [];
  if (path === undefined) throw new Error(`The source of ${id} no longer contains “${before}”.`);
  return labFrom({ ...files, [path]: text!.replace(before, after) });
}
