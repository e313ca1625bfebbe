// The one writer, for the editor and the terminal. It stages every file, checks and flushes it, takes the locks,
// compares, renames, and deletes last. A failure rolls the change back, and a journal lets a later run finish one that
// was killed.
import { errorWithRemedy } from "#base/save-error";
import { ignoring } from "#programs/wire/failures";
import {
  type Disk,
  folderOf,
  isSameBytes,
  nameOf,
  pathIn,
  perform,
  type Permissions,
  retryWhileInUse,
  type Steps,
} from "./disk";
import {
  type Found,
  givenUp,
  isAbandoned,
  isJournal,
  isOrdinary,
  newJournalName,
  planRecovery,
  readJournal,
  removeJournal,
  writeJournal,
} from "./journal";
import { claimLocks, discard, lockMs, stage, tempPathOf, verify } from "./temp-files";

type Content = string | Uint8Array;

/** An edit of a file that people also edit. The file keeps its links, its permissions and a byte order mark. */
export interface FileEdit {
  readonly path: string;
  /** The content that the edit was computed from. Undefined if the file did not exist. */
  readonly before: Content | undefined;
  /** Undefined deletes the file. */
  readonly after: Content | undefined;
  /** A file whose mode and group this one takes, if it is new. */
  readonly like?: string | undefined;
}

/** Replaces a file whatever it contains, and so takes no lock. */
export interface Replacement {
  readonly path: string;
  /** Undefined deletes the file. */
  readonly after: Content | undefined;
  /** By default a link is replaced, and the file that it led to is left alone. */
  readonly keepsLinks?: boolean;
}

export type FileWrite = FileEdit | Replacement;

export interface WriteOptions {
  /** The folder for the journal, which must contain every file. By default, the innermost one that does. */
  readonly root?: string;
  /** Wraps an error that occurred while the file at `path` was being changed. */
  readonly explain?: (cause: unknown, path: string) => unknown;
}

/** Nothing was written, because the file is locked by another writer, or no longer has the expected content. */
export interface Refusal {
  readonly reason: "locked" | "changed";
  readonly path: string;
}

interface PlannedFile {
  readonly path: string;
  /** The path after following links. */
  readonly target: string;
  readonly id: string;
  readonly temp: string;
  readonly isEdit: boolean;
  readonly keepsLinks: boolean;
  readonly like: string | undefined;
  readonly permissions: Permissions | undefined;
  readonly exists: boolean;
  /** The content before the change. It is read only if it may be needed. */
  old: Uint8Array | undefined;
  readonly content: Uint8Array | undefined;
  /** Set if a rename would break a link or change the file's owner or group. */
  isInPlace: boolean;
  /** Set once an overwrite in place has succeeded. */
  isWritten?: boolean;
}

const byteOrderMark = "\uFEFF";
const toBytes = (content: Content): Uint8Array =>
  typeof content === "string" ? new TextEncoder().encode(content) : content;

/** Keeps a byte order mark. Throws if the bytes are in another encoding, because rewriting would destroy characters. */
export function decodeForRewriting(bytes: Uint8Array | undefined): string {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw errorWithRemedy(
      "The file is not encoded as UTF-8. Use “Change File Encoding” to reopen it in its own encoding and save it as UTF-8.",
    );
  }
}

/** One attempt at a change. */
class Change {
  /** The file that is being worked on, for the error message. */
  path = "";
  readonly #disk: Disk;
  readonly #files: PlannedFile[] = [];
  readonly #temps = new Set<string>();
  /** The files that may no longer have their old content. */
  readonly #touched: PlannedFile[] = [];
  /** False for the changes that recover a journal or roll another change back. They keep no journal themselves. */
  readonly #isRecoverable: boolean;
  /** The temp files of the interrupted change that this one completes. They neither block it nor are swept. */
  readonly #inherited: readonly string[];

  constructor(disk: Disk, isRecoverable: boolean, inherited: readonly string[] = []) {
    this.#disk = disk;
    this.#isRecoverable = isRecoverable;
    this.#inherited = inherited;
  }

  *apply(writes: readonly FileWrite[], root = commonFolder(writes)): Steps<Refusal | undefined> {
    try {
      for (const write of writes)
        if (!(yield* this.#plan(write, writes.length > 1))) return { reason: "changed", path: write.path };
      return (yield* this.#stageAndLock(root)) ?? (yield* this.#commit(root));
    } finally {
      yield* this.#discardTemps();
    }
  }

  /** Returns false if the file has changed since it was read. */
  *#plan(write: FileWrite, mayRollBack: boolean): Steps<boolean> {
    const disk = this.#disk;
    const { path, after } = write;
    this.path = path;
    const isEdit = "before" in write;
    const keepsLinks = isEdit || write.keepsLinks === true;
    const target = keepsLinks && after !== undefined ? yield* perform(disk, () => disk.resolve(path)) : path;
    const stat = yield* perform(disk, () => disk.stat(target));
    const isFile = stat !== undefined && (keepsLinks || stat.link !== "symbolic");
    // A rename would replace even a read-only file.
    if (isFile && stat.isReadOnly) throw Object.assign(new Error(`EACCES: ${path} is read-only`), { code: "EACCES" });
    const old = isFile && (isEdit || mayRollBack) ? yield* perform(disk, () => disk.read(target)) : undefined;
    let content = after === undefined ? undefined : toBytes(after);
    if (isEdit && typeof write.before === "string") {
      const text = decodeForRewriting(old);
      const mark = text.startsWith(byteOrderMark) ? byteOrderMark : "";
      if (text.slice(mark.length) !== write.before && text !== write.before) return false;
      if (mark && typeof after === "string") content = toBytes(after.replace(/^\uFEFF?/, mark));
    } else if (isEdit && !isSameBytes(old, write.before as Uint8Array | undefined)) return false;
    const like = isEdit ? write.like : undefined;
    const model = isFile || like === undefined ? undefined : yield* perform(disk, () => disk.resolve(like));
    const source = model === undefined ? stat : yield* perform(disk, () => disk.stat(model));
    const permissions = source?.link === "symbolic" ? undefined : source?.permissions;
    const id = disk.uniqueId();
    this.#files.push({
      path,
      target,
      id,
      temp: tempPathOf(target, id),
      isEdit,
      keepsLinks,
      like,
      // A new file is writable even if `like` is read-only, and never inherits a set-user-ID bit.
      permissions:
        permissions && model !== undefined ? { ...permissions, mode: (permissions.mode & 0o777) | 0o200 } : permissions,
      exists: stat !== undefined,
      old,
      content,
      isInPlace: stat !== undefined && (!disk.canRenameOver || (keepsLinks && stat.link !== undefined)),
    });
    return true;
  }

  *#stageAndLock(root: string): Steps<Refusal | undefined> {
    const disk = this.#disk;
    const folders = Map.groupBy(this.#files, ({ target }) => folderOf(target));
    let now: number | undefined;
    for (const [folder, files] of folders) {
      // The temp file of a deletion is only its lock.
      const staged = files.filter(({ content, isEdit, exists }) => content !== undefined || (isEdit && exists));
      for (const file of staged) {
        this.path = file.path;
        if (file === staged[0] && !file.exists) yield* perform(disk, () => disk.createFolder(folder));
        this.#temps.add(file.temp);
        const stat = yield* stage(disk, file.temp, file.content ?? new Uint8Array(), file.permissions);
        if (!stat) return { reason: "locked", path: file.path };
        now = stat.mtime;
        const own = stat.permissions;
        const wanted = file.permissions;
        file.isInPlace ||= file.exists && file.keepsLinks && (own?.uid !== wanted?.uid || own?.gid !== wanted?.gid);
      }
    }
    const temps = new Set([...this.#temps, ...this.#inherited]);
    for (const folder of new Set([...folders.keys(), ...(this.#needsJournal() ? [root] : [])])) {
      const edits = (folders.get(folder) ?? []).filter(({ isEdit }) => isEdit);
      const path = (this.path = (edits[0] ?? folders.get(folder)?.[0])?.path ?? folder);
      const names = yield* perform(disk, () => disk.list(folder));
      const journals = this.#isRecoverable ? names.filter(isJournal) : [];
      if (this.#files.some(({ isEdit }) => isEdit) && journals.some((name) => isAbandoned(disk, name))) {
        yield* this.#discardTemps();
        yield* finishInterrupted(disk, folder);
        // The next attempt finds out whether that has changed these files.
        return { reason: "locked", path };
      }
      // An interrupted change may need its temp files to tell how far it got.
      const others = journals.length > 0 && edits.length === 0 ? [] : names;
      const claim = { temps, targets: edits.map(({ target }) => target), now: now ?? Date.now(), expiryMs: lockMs };
      if (!(yield* claimLocks(disk, folder, others, claim))) return { reason: "locked", path };
    }
    // A single file is compared just before its rename in any case.
    for (const file of this.#files.length > 1 ? this.#files : [])
      if (yield* this.#hasChanged(file)) return { reason: "changed", path: file.path };
    return undefined;
  }

  /** Generated files need no journal, because the next run writes them again. */
  #needsJournal(): boolean {
    const isAtomic = this.#files.length === 1 && !(this.#files[0]?.isInPlace && this.#disk.canRenameOver);
    return this.#isRecoverable && !isAtomic && this.#files.some(({ isEdit }) => isEdit);
  }

  *#commit(root: string): Steps<Refusal | undefined> {
    const disk = this.#disk;
    const journal = this.#needsJournal() ? pathIn(root, newJournalName(disk)) : undefined;
    let isSettled = false;
    try {
      let refusal: Refusal | undefined;
      try {
        if (journal) yield* this.#record(journal, root);
        refusal = yield* this.#replaceAll();
      } catch (error) {
        isSettled = yield* this.#rollBack();
        throw error;
      }
      if (refusal) isSettled = yield* this.#rollBack();
      else isSettled = yield* this.#deleteAll();
      yield* this.#discardTemps();
      return refusal;
    } finally {
      if (journal) yield* closeJournal(disk, journal, isSettled);
    }
  }

  *#record(journal: string, root: string): Steps<void> {
    const start = pathIn(root, "");
    const entries = this.#files.map(({ path, like, id, isInPlace, old, content }) => ({
      path: path.slice(start.length),
      like: like?.startsWith(start) ? like.slice(start.length) : undefined,
      id,
      isInPlace,
      old,
      content,
    }));
    yield* writeJournal(this.#disk, journal, entries);
    yield* perform(this.#disk, () => this.#disk.flush(root));
  }

  *#replaceAll(): Steps<Refusal | undefined> {
    const disk = this.#disk;
    for (const file of this.#files) {
      const { content } = file;
      if (content === undefined) continue;
      const reason = yield* retryWhileInUse(disk, () => this.#replace(file, content));
      if (reason) return { reason, path: file.path };
    }
    for (const folder of new Set(this.#touched.map(({ target }) => folderOf(target))))
      yield* perform(disk, () => disk.flush(folder));
    return undefined;
  }

  *#replace(file: PlannedFile, content: Uint8Array): Steps<Refusal["reason"] | undefined> {
    const disk = this.#disk;
    const { target, temp } = file;
    if (!this.#touched.includes(file) && (yield* this.#hasChanged(file))) {
      // Another writer may have taken this change for abandoned and finished it. Rolling back would then lose text.
      return this.#needsJournal() && (yield* this.#holds(target, content)) ? undefined : "changed";
    }
    if (!file.isInPlace) {
      if (!(yield disk.rename(temp, target))) return "locked";
      this.#temps.delete(temp);
      this.#touched.push(file);
      return undefined;
    }
    file.old ??= yield* perform(disk, () => disk.read(target));
    // Emptying the temp file frees the space that the file is about to need, and keeps the lock.
    if (disk.canRenameOver) yield disk.overwrite(temp, new Uint8Array());
    if (!this.#touched.includes(file)) this.#touched.push(file);
    yield disk.overwrite(target, content);
    yield* verify(disk, target, content);
    file.isWritten = true;
    return undefined;
  }

  *#hasChanged({ path, target, isEdit, old }: PlannedFile): Steps<boolean> {
    this.path = path;
    return isEdit && !(yield* this.#holds(target, old));
  }

  *#holds(target: string, content: Uint8Array | undefined): Steps<boolean> {
    return isSameBytes(content, yield* perform(this.#disk, () => this.#disk.read(target)));
  }

  *#deleteAll(): Steps<true> {
    for (const file of this.#files)
      if (file.content === undefined && !(yield* this.#hasChanged(file)))
        yield* perform(this.#disk, () => this.#disk.remove(file.target));
    return true;
  }

  /** Restores the files in reverse order, so that no text is ever in none of them. Returns whether it succeeded. */
  *#rollBack(): Steps<boolean> {
    const disk = this.#disk;
    try {
      yield* this.#discardTemps();
      for (const { path, target, old, content, exists, isEdit, isInPlace, isWritten } of this.#touched.toReversed()) {
        if (isInPlace && old) {
          // Another program may have edited the file since.
          if (isWritten && !(yield* this.#holds(target, content))) return false;
          yield* perform(disk, () => disk.overwrite(target, old));
          yield* verify(disk, target, old);
        } else if (old || !exists) {
          const undo = isEdit ? { path, before: content, after: old } : { path, after: old };
          if (yield* new Change(disk, false).apply([undo])) return false;
        }
      }
      return true;
    } catch (error) {
      return ignoring("the change's own failure is the one to report", false)(error);
    }
  }

  *#discardTemps(): Steps<void> {
    // In reverse, because recovery assumes that a temp file was renamed if it is missing and a later one remains.
    for (const temp of [...this.#temps].toReversed()) yield* discard(this.#disk, temp);
    this.#temps.clear();
  }
}

/** Removes the journal of a change that is complete or undone, and otherwise leaves it for the next run. */
function* closeJournal(disk: Disk, journal: string, isSettled: boolean): Steps<void> {
  try {
    if (isSettled) return yield* removeJournal(disk, journal);
  } catch (error) {
    ignoring("the next run removes the journal")(error);
  }
  givenUp.add(nameOf(journal));
}

function commonFolder(writes: readonly FileWrite[]): string {
  let folder = folderOf(writes[0]?.path ?? "/");
  while (folder !== folderOf(folder) && !writes.every(({ path }) => path.startsWith(pathIn(folder, ""))))
    folder = folderOf(folder);
  return folder;
}

/** Makes one attempt at a change. Replaces the files in order, so list one that gains text before one that loses it. */
export function* tryChange(
  disk: Disk,
  writes: readonly FileWrite[],
  { root, explain = (cause) => cause }: WriteOptions = {},
): Steps<Refusal | undefined> {
  const change = new Change(disk, true);
  try {
    return yield* change.apply(writes, root);
  } catch (cause) {
    throw explain(cause, change.path);
  }
}

const waitsMax = 200;

/** Repeats `attempt`, for about twenty seconds, while it returns undefined because another writer holds a lock. */
export function* waitForLock<T>(disk: Disk, attempt: () => Steps<T | undefined>): Steps<T | undefined> {
  for (let wait = 0; ; wait++) {
    const result = yield* attempt();
    if (result !== undefined || wait === waitsMax) return result;
    yield disk.sleep(30 + (crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) / 2);
  }
}

export const lockedError = (): Error =>
  errorWithRemedy("Another program is writing there. Try again when it has finished.");

/** Like `tryChange`, but waits for other writers, and throws if a file has changed since it was read. */
export function* changeFiles(disk: Disk, writes: readonly FileWrite[], options: WriteOptions = {}): Steps<void> {
  let refusal: Refusal | undefined;
  yield* waitForLock(disk, function* () {
    refusal = yield* tryChange(disk, writes, options);
    return refusal?.reason === "locked" ? undefined : true;
  });
  if (!refusal) return;
  const error =
    refusal.reason === "locked"
      ? lockedError()
      : errorWithRemedy("Another program has changed it since it was read, so it was left alone. Try again.");
  throw options.explain?.(error, refusal.path) ?? error;
}

/** Finishes or rolls back each change whose journal was abandoned in `folder`. */
export function* finishInterrupted(disk: Disk, folder: string): Steps<void> {
  for (const name of (yield* perform(disk, () => disk.list(folder))).filter(isJournal).toSorted()) {
    const journal = pathIn(folder, name);
    if (!isAbandoned(disk, name)) continue;
    if ((yield* perform(disk, () => disk.stat(journal)))?.link === "symbolic") yield* discard(disk, journal);
    else if (!(yield* waitForLock(disk, () => recover(disk, folder, journal)))) throw lockedError();
  }
}

/** Returns undefined if another writer got in the way. */
function* recover(disk: Disk, folder: string, journal: string): Steps<true | undefined> {
  const realFolder = pathIn(yield* perform(disk, () => disk.resolve(folder)), "");
  const isInside = (path: string): boolean => path.startsWith(realFolder) && isOrdinary(path.slice(realFolder.length));
  const found: Found[] = [];
  const temps: string[] = [];
  const outside = new Set<string>();
  for (const entry of yield* readJournal(disk, journal)) {
    const path = pathIn(folder, entry.path);
    const target = yield* perform(disk, () => disk.resolve(path));
    // Deleting a link changes the folder that holds the link, wherever it leads.
    const place = pathIn(yield* perform(disk, () => disk.resolve(folderOf(path))), nameOf(path));
    const temp = tempPathOf(target, entry.id);
    if (isInside(target) && isInside(place)) temps.push(temp);
    else outside.add(path);
    const hasTemp = (yield* perform(disk, () => disk.stat(temp))) !== undefined;
    const like = entry.like === undefined ? undefined : pathIn(folder, entry.like);
    found.push({ ...entry, path, like, hasTemp, current: yield* perform(disk, () => disk.read(target)) });
  }
  const plan = planRecovery(found, (file) => !outside.has(file.path));
  if (plan.action !== "give up" && plan.files.length > 0) {
    const edits = plan.files.map(({ path, like, current, old, content }) => ({
      path,
      like,
      before: current,
      after: plan.action === "finish" ? content : old,
    }));
    const change = new Change(disk, false, temps);
    if (yield* change.apply(edits)) return undefined;
  }
  for (const temp of temps) yield* discard(disk, temp);
  yield* removeJournal(disk, journal);
  if (plan.action !== "give up") return true;
  const names = plan.obstacles.map(({ path }) => nameOf(path)).join(", ");
  throw errorWithRemedy(
    `An earlier change was interrupted, and cannot be finished without overwriting ${names}. ` +
      "Some text may now be in two files. Check them, then try again.",
  );
}
