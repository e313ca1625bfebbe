// Keeps each version of the files in a members-only folder. The layout is that of the editor's version store
// (host/notes/versions/version-store.ts), so either program restores what the other has kept.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { gunzipSync } from "node:zlib";
import { addToGroup } from "#base/maps";
import { hashText } from "#reading/hash";
import { type FileVersion, nextVersion, parseVersionNames, sourceFolderFileName } from "#reading/notes/versions";
import { isMembersOnly, membersOnlyFolder } from "#reading/publishing/audience";
import { listFilesUnder, readTextSync } from "../files";
import { localFiles } from "../local-files";
import { ignoreMembersOnly } from "./ignore-rule";
import { createFolder, replaceFiles } from "./write-files";

/** The folders that hold versions. New ones go into the first. */
export type VersionStores = readonly [string, ...string[]];

/** Maps the name of each session's file to its id. Its absence shows that the whole folder has gone. */
export const indexFile = `${membersOnlyFolder}/.sessions.json`;

interface StoredVersion extends FileVersion {
  readonly path: string;
}

/** Encodes a path exactly as the editor does, because the result is hashed. */
const uriOf = (path: string): string =>
  `file://${encodeURIComponent(localFiles.pathOf(path).replace(/^\/\w:/, (drive) => drive.toLowerCase()))}`
    .replaceAll("%2F", "/")
    .replace(/[!'()*]/g, (symbol) => `%${symbol.charCodeAt(0).toString(16).toUpperCase()}`);

/** Returns each file's versions, newest first, by its path from the folder that contains members-only. */
function versionsIn(parent: string, stores: VersionStores): ReadonlyMap<string, readonly StoredVersion[]> {
  const versions = new Map<string, StoredVersion[]>();
  const prefix = `${uriOf(parent)}/`;
  for (const tree of stores
    .filter(existsSync)
    .flatMap((store) => readdirSync(store).map((name) => join(store, name)))) {
    const uri = `${readTextSync(join(tree, sourceFolderFileName))}/`;
    if (!uri.startsWith(prefix)) continue;
    for (const path of readdirSync(tree, { recursive: true }).map(String)) {
      const name = decodeURIComponent(uri.slice(prefix.length)) + path.split(sep).slice(1, -1).join("/");
      for (const version of isMembersOnly(name) ? parseVersionNames([basename(path)]) : [])
        addToGroup(versions, name, { ...version, path: join(tree, path) });
    }
  }
  return new Map([...versions].map(([name, all]) => [name, all.toSorted((a, b) => b.time - a.time)]));
}

/** An empty version records that its file was deleted. */
const emptyHash = hashText("");

/** Returns the last version of each file that is missing, unless its deletion has been recorded. */
const missingFiles = (parent: string, stores: VersionStores) =>
  [...versionsIn(parent, stores)].flatMap(([name, [last]]) =>
    last && last.hash !== emptyHash && !existsSync(join(parent, name)) ? [[name, last] as const] : [],
  );

/** Returns each existing file that once had other contents, with the folder of its versions. */
const rewrittenFiles = (parent: string, stores: VersionStores) =>
  [...versionsIn(parent, stores)].flatMap(([name, all]) => {
    const file = join(parent, name);
    const hashes = existsSync(file) && [emptyHash, hashText(readFileSync(file).toString())];
    const earlier = hashes && all.find(({ hash }) => !hashes.includes(hash));
    return earlier ? { file, versions: dirname(earlier.path) } : [];
  });

/** Whether the folder has been deleted as a whole, as by `git clean`, even if a new one has taken its place. */
export function hasGone(parent: string, stores: VersionStores): boolean {
  if (existsSync(join(parent, indexFile))) return false;
  const missing = missingFiles(parent, stores).map(([name]) => name);
  return missing.includes(indexFile) && (missing.length > 1 || rewrittenFiles(parent, stores).length > 0);
}

function record(file: string, bytes: Buffer, last: FileVersion | undefined, store: string): void {
  const next = nextVersion(last ? [last] : [], bytes.toString(), Date.now(), /\.\w+$/.exec(file)?.[0] ?? ".txt");
  if (next === undefined) return;
  const source = dirname(dirname(file));
  const tree = join(store, hashText(uriOf(source)));
  const folder = join(tree, basename(source), relative(source, file));
  createFolder(folder);
  replaceFiles([
    [join(tree, sourceFolderFileName), uriOf(source)],
    [join(folder, next.name), bytes],
  ]);
}

/**
 * Records the files that have changed. Returns the path of the last version of each file that has been deleted. While
 * the folder `awaitsRestoring`, a missing file does not count as deleted.
 */
export async function keepVersions(
  parent: string,
  stores: VersionStores,
  awaitsRestoring = hasGone(parent, stores),
): Promise<readonly string[]> {
  const versions = versionsIn(parent, stores);
  const deleted = awaitsRestoring ? [] : missingFiles(parent, stores);
  for (const [name, last] of deleted) record(join(parent, name), Buffer.alloc(0), last, stores[0]);
  const index = [join(parent, indexFile)].filter(existsSync);
  for (const file of [...(await listFilesUnder(join(parent, membersOnlyFolder))), ...index]) {
    const last = versions.get(relative(parent, file).split(sep).join("/"))?.[0];
    // Pictures are large, and seldom change.
    const isUnchanged = last !== undefined && statSync(file).ctimeMs < last.time - 2000;
    if (!isUnchanged) record(file, readFileSync(file), last, stores[0]);
  }
  return deleted.flatMap(([name, { path }]) => (name === indexFile ? [] : path));
}

export interface Restoration {
  readonly restored: readonly string[];
  /** The files that have been recreated since the loss, each with the folder that holds its earlier text. */
  readonly rewritten: readonly { readonly file: string; readonly versions: string }[];
}

/** Writes the newest version of each file that is missing. Replaces no file. */
export function restoreVersions(parent: string, stores: VersionStores): Restoration {
  const rewritten = hasGone(parent, stores) ? rewrittenFiles(parent, stores) : [];
  const files = missingFiles(parent, stores).map(([name, { path }]) => {
    const bytes = readFileSync(path);
    // The editor compresses a long text.
    const isCompressed = /\.(?:md|yaml)$/i.test(name) && bytes[0] === 0x1f && bytes[1] === 0x8b;
    return [join(parent, name), isCompressed ? gunzipSync(bytes) : bytes] as const;
  });
  for (const [file] of files) {
    ignoreMembersOnly(file);
    createFolder(dirname(file));
  }
  replaceFiles(files);
  return { restored: files.flatMap(([file]) => (file === join(parent, indexFile) ? [] : file)), rewritten };
}
