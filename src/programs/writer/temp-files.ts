// A file's new content is staged in a temp file beside it. The temp file is also the file's lock: each writer creates
// its own and backs off if it sees another, so a killed writer leaves no lock to break. Removing a temp file that only
// seems abandoned is safe, because its writer's rename then fails.
import { decodeUnicode } from "#base/unicode";
import { ignoring } from "#programs/wire/failures";
import { type Disk, type FileStat, folderOf, nameOf, pathIn, perform, type Permissions, type Steps } from "./disk";

/** A temp file that is older than this no longer blocks the saving of a file. */
export const lockMs = 10_000;
/** No change takes this long, so an older temp file is abandoned even if its process seems to be running. */
export const abandonedMs = 300_000;

/** Leaves room for the suffix within the 255 bytes that a name may have. */
const prefixOf = (target: string): string => `.${nameOf(target).slice(0, 68).toWellFormed()}.`;

/** The name ends in “-new.tmp”, because releases up to 0.14 would restore a missing file from any other temp file. */
export const tempPathOf = (target: string, id: string): string =>
  pathIn(folderOf(target), `${prefixOf(target)}idsrg-${id}-new.tmp`);

const idOf = (name: string): string | undefined => /^\..+\.idsrg-([\w-]+)-new\.tmp$/s.exec(name)?.[1];

export const isTempFile = (name: string): boolean => idOf(name) !== undefined;

/** Also matches the temp files of releases up to 0.14, whose windows may still be open. */
const isTempOf = (target: string, name: string): boolean =>
  isTempFile(name)
    ? name.startsWith(`${prefixOf(target)}idsrg-`)
    : name.replace(/\.[a-z\d]{8}(?:-new)?\.tmp$/, "/") === `.${nameOf(target)}/`;

/** Flushes a file that was just written, and throws unless every byte has arrived. */
export function* verify(disk: Disk, path: string, bytes: Uint8Array): Steps<FileStat | undefined> {
  if (bytes.length > 0) yield* perform(disk, () => disk.flush(path));
  const stat = yield* perform(disk, () => disk.stat(path));
  // The editor's API reports success after a short write.
  if (stat && stat.link !== "symbolic" && stat.size < bytes.length)
    throw Object.assign(new Error(`ENOSPC: only ${stat.size} of ${bytes.length} bytes were written`), {
      code: "ENOSPC",
    });
  return stat;
}

/** Writes a new file durably. Returns undefined if another program has removed it already. */
export function* stage(disk: Disk, path: string, bytes: Uint8Array, like?: Permissions): Steps<FileStat | undefined> {
  yield* perform(disk, () => disk.create(path, bytes, like));
  return yield* verify(disk, path, bytes);
}

export function* discard(disk: Disk, temp: string): Steps<void> {
  try {
    yield* perform(disk, () => disk.remove(temp));
  } catch (error) {
    ignoring("the next save removes the temp file")(error);
  }
}

export interface Claim {
  /** The paths of the caller's own temp files in the folder. */
  readonly temps: ReadonlySet<string>;
  /** The files that the caller needs to lock. */
  readonly targets: readonly string[];
  /** The modification time of the caller's newest temp file. The file system's clock may differ from ours. */
  readonly now: number;
  readonly expiryMs: number;
}

/** Removes the abandoned temp files among a folder's `names`. Returns false if another writer has locked a target. */
export function* claimLocks(disk: Disk, folder: string, names: readonly string[], claim: Claim): Steps<boolean> {
  let isFree = true;
  for (const name of names) {
    const path = pathIn(folder, name);
    if (!name.endsWith(".tmp") || claim.temps.has(path)) continue;
    const id = idOf(name);
    const target = claim.targets.find((each) => isTempOf(each, name));
    if (id === undefined && target === undefined) continue;
    const stat = yield* perform(disk, () => disk.stat(path));
    if (!stat) continue;
    const isExpired = Math.abs(claim.now - stat.mtime) >= (target ? claim.expiryMs : abandonedMs);
    if (!isExpired && !(id !== undefined && disk.hasEnded(id))) isFree &&= target === undefined;
    else if (id !== undefined || (target && (yield* isRedundant(disk, path, target)))) yield* discard(disk, path);
  }
  return isFree;
}

/**
 * Whether `target` contains every line of a temp file. Releases up to 0.13 deleted a file before they renamed its temp
 * file, which may therefore be the only copy, even after a new file has taken the name.
 */
function* isRedundant(disk: Disk, temp: string, target: string): Steps<boolean> {
  const staged = decodeUnicode((yield* perform(disk, () => disk.read(temp))) ?? new Uint8Array());
  const present = decodeUnicode((yield* perform(disk, () => disk.read(target))) ?? new Uint8Array());
  return staged.split(/\r?\n/).every((line) => present.includes(line));
}

/**
 * Locks `target` while `work` runs. Throws first unless the disk has room for `size` bytes. Returns
 * undefined, without running `work`, if another writer holds the lock.
 */
export function* whileLocked<T>(
  disk: Disk,
  target: string,
  { expiryMs = lockMs, size = 0 }: { readonly expiryMs?: number; readonly size?: number },
  work: () => Steps<T>,
): Steps<{ readonly result: T } | undefined> {
  const temp = tempPathOf(target, disk.uniqueId());
  const folder = folderOf(target);
  try {
    const own = yield* stage(disk, temp, new Uint8Array(size));
    if (!own) return undefined;
    if (own.size > 0) yield* perform(disk, () => disk.overwrite(temp, new Uint8Array()));
    const names = yield* perform(disk, () => disk.list(folder));
    const claim = { temps: new Set([temp]), targets: [target], now: own.mtime, expiryMs };
    return (yield* claimLocks(disk, folder, names, claim)) ? { result: yield* work() } : undefined;
  } finally {
    yield* discard(disk, temp);
  }
}
