// Writes a website to its folder. A manifest records the files that were written, so that a later run removes stale
// ones and never anything else.
import { existsSync, readdirSync, rmdirSync } from "node:fs";
import { lstat, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { ignoring } from "#programs/wire/failures";
import { isInsideFolder, listFolder, readText } from "../files";
import {
  createFolder,
  explainingFailure,
  isTempFile,
  removeTempFiles,
  removeFile,
  replaceFiles,
  takeTurn,
} from "./write-files";

const manifestName = ".idsrg-site.json";

/** File contents by their URL-encoded path from the site's root. */
export type SiteFiles = ReadonlyMap<string, string | Uint8Array>;

interface Manifest {
  readonly files: readonly string[];
  /** The fingerprints of the group's text. Empty if none were recorded. */
  readonly texts: readonly string[];
}

/** Describes what was last written to `out`. Returns undefined if it holds no website. */
export async function readManifest(out: string): Promise<Manifest | undefined> {
  try {
    const { files, texts } = JSON.parse((await readText(join(out, manifestName))) ?? "") as Record<string, unknown>;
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
  const endTurn = takeTurn(out);
  try {
    return await writeSite(out, files, texts);
  } finally {
    endTurn();
  }
}

async function writeSite(out: string, files: SiteFiles, texts: Manifest["texts"]): Promise<number> {
  const contents = new Map([...files].map(([path, content]) => [decodeURIComponent(path), content]));
  const stale = ((await readManifest(out))?.files ?? []).filter((path) => !contents.has(path));
  await prepareFolder(out, out);
  // List both old and new files first, so that an interrupted run leaves nothing unaccounted for.
  writeManifest(out, { files: [...contents.keys(), ...stale], texts: [] });
  // Remove before writing, because a renamed file may differ only in case.
  for (const path of stale) await remove(out, path);
  for (const folder of new Set([...contents.keys()].map((path) => dirname(join(out, path)))))
    await prepareFolder(out, folder);
  const changed: [string, string | Uint8Array][] = [];
  for (const [path, content] of contents)
    if (!(await holds(join(out, path), content))) changed.push([join(out, path), content]);
  replaceFiles(changed, { flush: false });
  writeManifest(out, { files: [...contents.keys()], texts });
  return stale.length;
}

const writeManifest = (out: string, { files, texts }: Manifest): void =>
  replaceFiles([[join(out, manifestName), `${JSON.stringify({ files: files.toSorted(), texts }, undefined, 1)}\n`]]);

async function prepareFolder(out: string, folder: string): Promise<void> {
  createFolder(folder);
  if (!(await isInsideFolder(out, folder))) throw new Error(`${folder} is a link to a folder outside ${out}.`);
  removeTempFiles(folder);
}

/** An unchanged file is not written, because a sync program would upload it again. */
async function holds(file: string, content: string | Uint8Array): Promise<boolean> {
  const isFile = (await lstat(file).catch(ignoring("the file may not exist")))?.isFile() === true;
  return isFile && (await readFile(file)).equals(Buffer.from(content));
}

/** Removes a file, and the folders that this leaves empty. */
async function remove(out: string, path: string): Promise<void> {
  const file = join(out, path);
  if (!(await isInsideFolder(out, dirname(file)))) return;
  removeTempFiles(dirname(file));
  explainingFailure(file, () => {
    removeFile(file);
    for (let folder = dirname(path); folder !== "."; folder = dirname(folder)) {
      if (readdirSync(join(out, folder)).length > 0) return;
      rmdirSync(join(out, folder));
    }
  });
}
