// Decides whether a `labs` folder's owner has agreed to run its code outside the sandbox. Naming a file in the terminal
// is such consent, but an assistant may name any file.
import { existsSync, realpathSync } from "node:fs";
import { delimiter, isAbsolute, join, sep } from "node:path";

/** Undefined while the user names the files. */
let trustedFolders: readonly string[] | undefined;

/** From now on, only the folders in this list are trusted. It is written as `PATH` is. */
export function trustOnly(list = ""): void {
  trustedFolders = list.split(delimiter).filter((folder) => isAbsolute(folder));
}

const prefixOf = (folder: string): string => join(realpathSync.native(folder), sep);

export const mayRunDirectly = (labs: string): boolean =>
  trustedFolders?.some((folder) => existsSync(folder) && prefixOf(labs).startsWith(prefixOf(folder))) ?? true;
