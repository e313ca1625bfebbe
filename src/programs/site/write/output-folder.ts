// Writes a website to its folder. A manifest records the files that were written, so that a later run removes stale
// ones and never anything else.
import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, rmdirSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { isTempFile } from "#programs/writer/temp-files";
import { leavesFolder, listFolder, readTextSync } from "../files";
import { createFolder, explainingFailure, replaceFiles, takingTurns } from "./write-files";

const manifestName = ".idsrg-site.json";

/** File contents by their URL-encoded path from the site's root. */
export type SiteFiles = ReadonlyMap<string, string | Uint8Array>;

interface Manifest {
  readonly files: readonly string[];
  /** The entries of `manifestEntries` for the group's text. Empty if none were recorded. */
  readonly texts: readonly string[];
}

/** Describes what was last written to `out`. Returns undefined if it holds no website. */
export const readManifest = async (out: string): Promise<Manifest | undefined> => manifestIn(out);

function manifestIn(out: string): Manifest | undefined {
  const text = readTextSync(join(out, manifestName)) ?? "";
  try {
    const { files, texts } = JSON.parse(text) as Record<string, unknown>;
    // The manifest may have been committed and edited, so a path must not be able to leave the folder.
    const isSafe = (path: unknown): path is string =>
      typeof path === "string" && path.split(/[/\\]/).every((part) => !["", ".", "..", ".git"].includes(part));
    if (!Array.isArray(files)) return undefined;
    return { files: files.filter(isSafe), texts: Array.isArray(texts) ? texts.map(String) : [] };
  } catch {
    return undefined;
  }
}

/** The files that macOS and Windows add to a folder, and hide. */
const systemFile = /^(?:\.DS_Store|\.localized|\._.*|Icon\r|Thumbs\.db|desktop\.ini)$/i;

export async function checkOutputFolder(out: string): Promise<void> {
  const other = (await listFolder(out)).find((name) => !systemFile.test(name) && !isTempFile(name));
  if (other === undefined || (await readManifest(out)) !== undefined) return;
  throw new Error(
    existsSync(join(out, manifestName))
      ? `${join(out, manifestName)} is damaged, so the website's files cannot be told from any others. Empty ${out}, or choose another folder.`
      : `${out} is not empty, and does not hold a website from IDSRG Reader. It contains “${other}”. Choose a new or empty folder.`,
  );
}

/** Returns the number of stale files that were removed. */
export async function writeOutputFolder(out: string, files: SiteFiles, texts: Manifest["texts"]): Promise<number> {
  createFolder(out);
  return takingTurns(out, () => writeSite(out, files, texts));
}

function writeSite(out: string, files: SiteFiles, texts: Manifest["texts"]): number {
  const contents = new Map([...files].map(([path, content]) => [decodeURIComponent(path), content]));
  const paths = [...contents.keys()];
  const old = manifestIn(out);
  const stale = (old?.files ?? []).filter((path) => !contents.has(path));
  const removable = stale.filter((path) => isInside(out, dirname(join(out, path))));
  const all = [...paths, ...stale];
  // List both old and new files first, so that an interrupted run leaves nothing unaccounted for.
  writeChanged([manifestFile(out, { files: all, texts: old?.texts ?? [] })]);
  const obstacles = removable.filter(obstacleTest(out, paths));
  remove(out, obstacles);
  for (const folder of new Set(paths.map((path) => dirname(join(out, path))))) {
    createFolder(folder);
    if (!isInside(out, folder)) throw new Error(`${folder} is a link to a folder outside ${out}.`);
  }
  // Pages come after the files that they refer to, so that the site works wherever the run stops.
  const ordered = [...contents].toSorted(([one], [other]) => Number(isPage(one)) - Number(isPage(other)));
  writeChanged([
    ...ordered.map(([path, content]) => [join(out, path), content] as const),
    manifestFile(out, { files: all, texts }),
  ]);
  remove(
    out,
    removable.filter((path) => !obstacles.includes(path)),
  );
  writeChanged([manifestFile(out, { files: paths, texts })]);
  return stale.length;
}

const isPage = (path: string): boolean => path.endsWith(".html");

const manifestFile = (out: string, { files, texts }: Manifest): readonly [string, string] => [
  join(out, manifestName),
  `${JSON.stringify({ files: files.toSorted(), texts }, undefined, 1)}\n`,
];

/** A folder that does not exist cannot be a link that leads elsewhere. */
const isInside = (out: string, folder: string): boolean =>
  !existsSync(folder) || !leavesFolder(relative(realpathSync(out), realpathSync(folder)));

/**
 * Finds the stale files that cannot wait until the end: those that swap places with a folder, and those whose name
 * differs only in case from a new file's, on a disk that ignores case.
 */
function obstacleTest(out: string, paths: readonly string[]): (stale: string) => boolean {
  const fold = (path: string): string => path.normalize().toLowerCase();
  const folded = paths.map((path) => [fold(path), path] as const);
  return (stale) => {
    const own = fold(stale);
    return folded.some(([each, path]) =>
      each === own ? existsSync(join(out, path)) : each.startsWith(`${own}/`) || own.startsWith(`${each}/`),
    );
  };
}

/** An unchanged file is not written, because a sync program would upload it again. */
function writeChanged(files: readonly (readonly [string, string | Uint8Array])[]): void {
  const holds = (file: string, content: string | Uint8Array): boolean =>
    lstatSync(file, { throwIfNoEntry: false })?.isFile() === true && readFileSync(file).equals(Buffer.from(content));
  replaceFiles(files.filter(([file, content]) => !explainingFailure(file, () => holds(file, content))));
}

/** Removes files, and the folders that this leaves empty. */
function remove(out: string, paths: readonly string[]): void {
  for (const path of paths) {
    replaceFiles([[join(out, path), undefined]]);
    explainingFailure(join(out, path), () => {
      for (let folder = dirname(path); folder !== "."; folder = dirname(folder)) {
        if (!existsSync(join(out, folder))) continue;
        if (readdirSync(join(out, folder)).length > 0) return;
        rmdirSync(join(out, folder));
      }
    });
  }
}
