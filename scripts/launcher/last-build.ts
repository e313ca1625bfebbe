// Tells whether the last start's build can be used again.
import { existsSync, lstatSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** The top-level entries that the build writes, or never reads. */
const NOT_SOURCES = /^(?:\.git|node_modules|dist|out|l10n|test|.*\.(?:vsix|tgz))$/;

/** A folder's own time counts too, because deleting or renaming a file changes it. */
function lastChangeOf(path: string): number {
  const stats = lstatSync(path);
  const inside = stats.isDirectory() ? readdirSync(path).map((name) => lastChangeOf(join(path, name))) : [];
  return Math.max(stats.mtimeMs, ...inside);
}

/** Whether every output exists and is newer than all the sources. */
export function isBuildCurrent(projectRoot: string, outputs: readonly string[]): boolean {
  if (!outputs.every((file) => existsSync(file))) return false;
  const sources = readdirSync(projectRoot).filter((name) => !NOT_SOURCES.test(name));
  const changed = Math.max(...sources.map((name) => lastChangeOf(join(projectRoot, name))));
  return outputs.every((file) => statSync(file).mtimeMs > changed);
}
