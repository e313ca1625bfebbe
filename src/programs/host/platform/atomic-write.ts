// Replaces a file without ever removing it, by writing a temporary file beside it and renaming that over it. Where no
// rename can do that, the file is written in place. The temp file also serves as a lock between windows: each writer
// creates its own and backs off if it sees another, so at most one is between comparing the file and replacing it.
// Releases up to 0.13 deleted the file first, so readers wait for a missing file that has a temp file, and adopt the
// temp file if its writer crashed.
import { decodeText } from "#reading/decode-text";
import { ignoring } from "#programs/wire/failures";
import { errorWithRemedy, retryWaitMs } from "#base/save-error";

/** The operations on one folder. Each takes the name of a file in it. */
export interface Folder {
  create(): Promise<void>;
  /** Empty if the folder does not exist. Rejects on other errors, since an empty listing would hide a temp file. */
  list(): Promise<readonly string[]>;
  /** Undefined if the file does not exist. */
  read(name: string): Promise<Uint8Array | undefined>;
  stat(name: string): Promise<{ readonly mtime: number; readonly isLink: boolean } | undefined>;
  /** With `like`, the new file takes the permissions of that file, and so the write fails if it is read-only. */
  write(name: string, bytes: Uint8Array, like?: string): Promise<void>;
  /** Rejects if `to` exists. Returns false if `from` disappeared in the meantime. */
  rename(from: string, to: string): Promise<boolean>;
  /** Like `rename`, but replaces `to` atomically. Undefined if the file system cannot. */
  readonly renameOver: ((from: string, to: string) => Promise<boolean>) | undefined;
  /** Ignores errors. */
  discard(name: string): Promise<void>;
}

/** A file, with the clock and the random source that its lock uses. */
export interface SharedFile {
  readonly folder: Folder;
  readonly name: string;
  sleep(ms: number): Promise<void>;
  uniqueId(): string;
}

const waitsMax = 40;
const waitMs = 25;
/** A temp file older than this was left by a window that crashed, and no longer blocks other writers. */
const abandonedMs = 10_000;
const byteOrderMark = "\uFEFF";

/** Returns an empty string if the file does not exist. */
export async function readWhenStable(file: SharedFile): Promise<string> {
  const { folder, name } = file;
  for (let wait = 0; wait < waitsMax; wait++) {
    const text = await readNow(file);
    if (text !== undefined) return text;
    // Use a single listing to confirm that both the file and its temp file are absent. With two separate reads, another
    // write could delete the file in between.
    const names = await folder.list();
    if (names.includes(name)) continue;
    if (!tempsAmong(names, file).some(isReplacement)) return (await readNow(file)) ?? "";
    await file.sleep(waitMs);
  }
  // Any older temp file was left by an earlier crash, and lacks what has been written since.
  const [newest] = (await statTemps(file))
    .filter((temp) => isReplacement(temp.name))
    .toSorted((a, b) => b.mtime - a.mtime);
  try {
    if (newest) await folder.rename(newest.name, name);
  } catch (error) {
    // Another reader may have adopted a temp file first.
    if ((await folder.stat(name)) === undefined) throw error;
  }
  return (await readNow(file)) ?? "";
}

/** Completes a folder's listing with the files that exist only as a temp file, after waiting for or adopting it. */
export async function withTempFilesAdopted(
  names: readonly string[],
  fileNamed: (name: string) => SharedFile,
): Promise<readonly string[]> {
  const missing = [...new Set(names.flatMap((name) => targetOfTemp(name) ?? []))].filter(
    (name) => !names.includes(name),
  );
  // A file that cannot be restored is reported when it is next read.
  await Promise.allSettled(missing.map((name) => readWhenStable(fileNamed(name))));
  return [...names, ...missing];
}

/** Returns false, changing nothing, if the file no longer contains `before` or another writer holds the lock. */
export async function replaceIfUnchanged(file: SharedFile, before: string, after: string): Promise<boolean> {
  const { folder, name } = file;
  await folder.create();
  const temp = newTemp(file, before === "");
  return withTemp(file, temp, async () => {
    const mark = (await readStrictly(file)).startsWith(byteOrderMark) ? byteOrderMark : "";
    const bytes = encode(mark + after);
    await folder.write(temp, bytes, name);
    const isUnchanged = !(await hasRival(file, temp)) && ((await readNow(file)) ?? "") === before;
    if (!isUnchanged) return false;
    // A rename would replace a link itself, and the API cannot resolve a link's target.
    if ((await folder.stat(name))?.isLink) return writeInPlace(file, temp, bytes);
    return commitTemp(file, temp, bytes);
  });
}

/**
 * Holds the lock while `write` saves the file by other means. Returns undefined, without calling `write`, if another
 * writer holds the lock, or if `before` is given and the file no longer contains it.
 */
export async function whileLocked<T>(
  file: SharedFile,
  before: string | undefined,
  write: () => Promise<T>,
): Promise<T | undefined> {
  // A temp file would recreate the folder of a missing file, which `write` may yet refuse to do.
  if ((await file.folder.stat(file.name)) === undefined) return write();
  // The temp file is empty, so it is named like a first temp file, which no reader adopts.
  const temp = newTemp(file, true);
  try {
    await file.folder.write(temp, new Uint8Array());
    if (await hasRival(file, temp)) return undefined;
    return before === undefined || ((await readNow(file)) ?? "") === before ? await write() : undefined;
  } finally {
    await file.folder.discard(temp);
  }
}

/** Replaces the file whatever it contains, and takes no lock. A failed write leaves the file as it was. */
export async function replaceWhole(file: SharedFile, bytes: Uint8Array): Promise<void> {
  const isReplaced = await retryWhileInUse(file, async () => {
    const temp = newTemp(file, (await file.folder.stat(file.name)) === undefined);
    return withTemp(file, temp, async () => {
      await file.folder.write(temp, bytes, file.name);
      return commitTemp(file, temp, bytes);
    });
  });
  if (!isReplaced) throw errorWithRemedy("Another program has removed its folder. Try again.");
}

/** Repeats an idempotent step for as long as its file may be held only briefly. */
export async function retryWhileInUse<T>(file: Pick<SharedFile, "sleep">, step: () => Promise<T>): Promise<T> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await step();
    } catch (error) {
      const ms = retryWaitMs(error, attempt);
      if (ms === undefined) throw error;
      await file.sleep(ms);
    }
  }
}

/** Discards the temp file unless `replace` returns true, in which case it has used the temp file up. */
async function withTemp({ folder }: SharedFile, temp: string, replace: () => Promise<boolean>): Promise<boolean> {
  let isReplaced = false;
  try {
    return (isReplaced = await replace());
  } finally {
    if (!isReplaced) await folder.discard(temp);
  }
}

/** Gives the file the temp file's content, which is `bytes`. Returns false if the temp file has disappeared. */
async function commitTemp(file: SharedFile, temp: string, bytes: Uint8Array): Promise<boolean> {
  const { folder, name } = file;
  if (folder.renameOver) return folder.renameOver(temp, name);
  return (await folder.stat(name)) ? writeInPlace(file, temp, bytes) : folder.rename(temp, name);
}

/** Rejects if the file is in another encoding than UTF-8, because rewriting it would destroy characters. */
export async function assertUtf8(file: SharedFile): Promise<void> {
  await readStrictly(file);
}

/** Returns the text with its byte order mark, if any. A missing file is empty. */
async function readStrictly({ folder, name }: SharedFile): Promise<string> {
  const bytes = await folder.read(name);
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw errorWithRemedy(
      "The file is not encoded as UTF-8. Use “Change File Encoding” to reopen it in its own encoding and save it as UTF-8.",
    );
  }
}

async function hasRival(file: SharedFile, temp: string): Promise<boolean> {
  const others = await statTemps(file, temp);
  if (others.length === 0) return false;
  // Both times come from the file system, whose clock may differ from ours.
  const own = await file.folder.stat(temp);
  return own === undefined || others.some(({ mtime }) => Math.abs(own.mtime - mtime) < abandonedMs);
}

/** A browser's file systems commit such a write atomically, but a disk does not. */
async function writeInPlace({ folder, name }: SharedFile, temp: string, bytes: Uint8Array): Promise<true> {
  const before = (await folder.read(name)) ?? new Uint8Array();
  try {
    await folder.write(name, bytes);
  } catch (error) {
    // The failed write may have truncated the target. Discarding the temp file first frees space on a full disk.
    await folder.discard(temp);
    await folder
      .write(name, before)
      .catch(ignoring("the failed write is the error to report, although its file could not be restored"));
    throw error;
  }
  await folder.discard(temp);
  return true;
}

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Undefined if the file does not exist. */
async function readNow({ folder, name }: SharedFile): Promise<string | undefined> {
  const bytes = await folder.read(name);
  return bytes && decodeText(bytes);
}

async function statTemps(file: SharedFile, except?: string): Promise<readonly { name: string; mtime: number }[]> {
  const names = tempsAmong(await file.folder.list(), file).filter((name) => name !== except);
  const stats = await Promise.all(names.map((name) => file.folder.stat(name)));
  return names.flatMap((name, at) => (stats[at] ? [{ name, mtime: stats[at].mtime }] : []));
}

/** Returns the name of the file that a temp file is to replace. Undefined if `name` is not a temp file's. */
export const targetOfTemp = (name: string): string | undefined => /^\.(.+)\.[^.]+\.tmp$/s.exec(name)?.[1];

const tempsAmong = (names: readonly string[], file: SharedFile): readonly string[] =>
  names.filter((name) => name.startsWith(tempStart(file)) && name.endsWith(tempEnd));

const tempEnd = ".tmp";
const firstTempEnd = `-new${tempEnd}`;
/**
 * A file was deleted only once its temp file was complete, so a missing file's temp file can be adopted. That does not
 * hold for the first temp file of a new file, which may have been cut short.
 */
const isReplacement = (temp: string): boolean => !temp.endsWith(firstTempEnd);
const tempStart = ({ name }: Pick<SharedFile, "name">): string => `.${name}.`;
const newTemp = (file: SharedFile, isFirst: boolean): string =>
  `${tempStart(file)}${file.uniqueId()}${isFirst ? firstTempEnd : tempEnd}`;
