// Expands wildcards and "~" in file arguments, because cmd and PowerShell pass them on unexpanded.
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, join } from "node:path";
import { escapePath, globSync } from "tinyglobby";

/** Also expands "--out=~/site" and "--pdf=raft=~/raft.pdf", which most shells leave alone. */
export const expandTilde = (argument: string): string =>
  argument.replace(/(?<=^(?:[\w-]+=)*)~(?=[/\\])|^~$/, () => homedir());

/** Expands `*` and `?` in a path's last segment. A path that exists or matches nothing is returned unchanged. */
export function expandWildcards(path: string): readonly string[] {
  const folder = dirname(path);
  const pattern = basename(path);
  if (!/[*?]/.test(pattern) || existsSync(path) || !existsSync(join(folder, "/"))) return [path];
  const names = globSync(escapePath(pattern).replaceAll(/\\([*?])/g, "$1"), {
    cwd: folder,
    deep: 0,
    onlyFiles: false,
    expandDirectories: false,
    caseSensitiveMatch: process.platform !== "win32",
  });
  return names.length === 0 ? [path] : names.toSorted().map((name) => join(folder, name));
}
