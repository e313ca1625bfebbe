// Small file-system helpers that the publisher's readers and its writer share.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { lstat, readdir, readFile, realpath, stat } from "node:fs/promises";
import { isAbsolute, join, relative, sep } from "node:path";
import { decodeText } from "#reading/decode-text";

/** Returns `fallback` if the path does not exist. Other failures, such as a denied permission, are not hidden. */
async function unlessMissing<T>(operation: Promise<T>, fallback: T): Promise<T> {
  try {
    return await operation;
  } catch (error) {
    if (["ENOENT", "ENOTDIR"].includes((error as NodeJS.ErrnoException).code ?? "")) return fallback;
    throw error;
  }
}

export const readText = (path: string): Promise<string | undefined> =>
  unlessMissing<string | undefined>(readFile(path).then(decodeText), undefined);

export const readTextSync = (path: string): string | undefined =>
  existsSync(path) ? decodeText(readFileSync(path)) : undefined;

/** Several seasons are read at once, and a process may be allowed only 256 open files. */
const concurrentReads = 8;

/** Returns each file's text by its path, in the order of `paths`. A file that has gone is empty. */
export async function readTexts(paths: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const texts = new Map(paths.map((path) => [path, ""]));
  const unread = paths.values();
  const work = async (): Promise<void> => {
    for (const path of unread) texts.set(path, (await readText(path)) ?? "");
  };
  await Promise.all(Array.from({ length: concurrentReads }, work));
  return texts;
}

export const listFolder = async (folder: string): Promise<readonly string[]> =>
  (await unlessMissing(readdir(folder), [])).toSorted();

/** Lists the files that are not hidden. Only links directly in `root` are entered, since a deeper one may lead back. */
export async function listFilesUnder(root: string, folder = root): Promise<readonly string[]> {
  const paths: string[] = [];
  for (const name of await listFolder(folder)) {
    if (/^\.|^node_modules$/.test(name)) continue;
    const path = join(folder, name);
    // On Windows, `readdir` would report a sync program's placeholder for a folder as a link.
    const entry = await unlessMissing(lstat(path), undefined);
    const target = entry?.isSymbolicLink() ? await unlessMissing(stat(path), undefined) : entry;
    if (target?.isFile()) paths.push(path);
    else if (entry?.isDirectory() || folder === root) paths.push(...(await listFilesUnder(root, path)));
  }
  return paths.toSorted();
}

/** Whether a result of `relative` leads out of its folder. For another drive on Windows, it is an absolute path. */
export const leavesFolder = (route: string): boolean => route.split(sep)[0] === ".." || isAbsolute(route);

/** Whether `path` exists and lies in `folder` or is that folder, after following symbolic links. */
export async function isInsideFolder(folder: string, path: string): Promise<boolean> {
  const target = await unlessMissing(realpath(path), "");
  const route = relative(await realpath(folder), target);
  return target !== "" && !leavesFolder(route);
}

export function contentHash(contents: Iterable<string | Uint8Array>): string {
  const hash = createHash("sha256");
  for (const content of contents) hash.update(content);
  return hash.digest("hex").slice(0, 10);
}
