// Reads `LABS`. This file does not load the simulations, so that the test configuration can import it.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../editor/paths.ts";

/** Undefined if every simulation is tested. */
export const selectedIds: readonly string[] | undefined = process.env["LABS"]?.match(/[^\s,]+/g) ?? undefined;

function isSelected(path: string, ids: readonly string[]): boolean {
  const source = readFileSync(join(projectRoot, path), "utf8");
  if (source.includes('/selection"')) return true;
  const name = /^test\/labs\/protocols\/([^/]+)\//.exec(path)?.[1];
  if (name !== undefined) return ids.includes(name);
  return !path.includes("/common/") && new RegExp(`["/](${ids.join("|")})["/.-]`).test(path + source);
}

/**
 * Returns the test files in test/labs that `LABS` omits. A file is kept if it filters its own cases with
 * test/labs/selection.ts, is named after a selected protocol, or is outside `common` and mentions a selected id.
 */
export function unselectedFiles(): readonly string[] {
  if (selectedIds === undefined) return [];
  return readdirSync(join(projectRoot, "test/labs"), { recursive: true, encoding: "utf8" })
    .map((name) => `test/labs/${name.replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith(".test.ts") && !isSelected(path, selectedIds));
}
