// Reads `LABS`. This file does not load the simulations, so that the test configuration can import it.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../editor/paths.ts";

/** Undefined if every simulation is tested. */
export const selectedIds: readonly string[] | undefined = process.env["LABS"]?.match(/[^\s,]+/g) ?? undefined;

/** Returns the folders that `LABS` omits. A test of several simulations filters its own cases. */
export function unselectedFolders(): readonly string[] {
  if (selectedIds === undefined) return [];
  const protocols = readdirSync(join(projectRoot, "test/simulations/protocols"));
  const others = protocols.filter((id) => !selectedIds.includes(id)).map((id) => `test/simulations/protocols/${id}/**`);
  return selectedIds.every((id) => protocols.includes(id)) ? [...others, "test/simulations/charts/**"] : others;
}
