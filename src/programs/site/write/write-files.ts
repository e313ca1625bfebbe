// Writes files for the terminal and the publisher. Each file is written as a temp file beside its target, and the temp
// files are renamed into place once all are complete, so a failure or a kill leaves every file whole, old or new. The
// calls are synchronous, which keeps the gap between comparing a file and replacing it as short as possible.
import { isUtf8 } from "node:buffer";
import * as fs from "node:fs";
import { basename, dirname, join } from "node:path";
import { describeSaveError, errorWithRemedy, retryWaitMs } from "#base/save-error";
import { decodeText } from "#reading/decode-text";
import { ignoreMembersOnly } from "./ignore-rule";

/** An edit of a file that people also edit. It follows a symbolic link, and keeps permissions and a byte order mark. */
export interface FileEdit {
  readonly path: string;
  /** The text that the edit was computed from. Undefined if the file did not exist. */
  readonly before: string | undefined;
  readonly after: string;
}

interface TempFile {
  /** The file's name in messages. */
  readonly path: string;
  readonly target: string;
  readonly content: string | Uint8Array;
  readonly mode?: number | undefined;
  /** Throws if the target may no longer be replaced. */
  readonly check?: () => unknown;
}

/** Applies the edits in order. Refuses them if a file has changed since it was read, or is not UTF-8. */
export function editFiles(edits: readonly FileEdit[]): void {
  for (const { path } of edits) explainingFailure(path, () => ignoreMembersOnly(path));
  const temps = edits.map(({ path, before, after }) =>
    explainingFailure(path, (): TempFile => {
      const check = (): Buffer | undefined => readUnchanged(path, before);
      const bytes = check();
      if (!bytes) return { path, target: path, content: after, check };
      // A rename would replace even a read-only file.
      fs.accessSync(path, fs.constants.W_OK);
      const content = bytes.toString().startsWith("\uFEFF") ? after.replace(/^\uFEFF?/, "\uFEFF") : after;
      return { path, target: fs.realpathSync(path), content, mode: fs.statSync(path).mode, check };
    }),
  );
  const turns: (() => void)[] = [];
  const endTurns = (): void => turns.forEach((endTurn) => endTurn());
  try {
    // Every writer takes its turns in the same order, so that none waits for another that waits for it.
    for (const folder of [...new Set(temps.map(({ target }) => dirname(target)))].toSorted()) {
      createFolder(folder);
      turns.push(takeTurn(folder));
      removeTempFiles(folder);
    }
    // Once written, the temp files keep other writers out, and a run killed after its last rename leaves nothing.
    commit(temps, true, endTurns);
  } finally {
    endTurns();
  }
}

/**
 * Writes generated files over whatever is at their paths, even a symbolic link. Without `flush`, a power cut may still
 * empty a file, which is acceptable only if the next run writes it again.
 */
export function replaceFiles(files: Iterable<readonly [string, string | Uint8Array]>, { flush = true } = {}): void {
  commit(
    [...files].map(([path, content]) => ({ path, target: path, content })),
    flush,
  );
}

function readUnchanged(path: string, before: string | undefined): Buffer | undefined {
  const bytes = fs.existsSync(path) ? fs.readFileSync(path) : undefined;
  if (bytes && !isUtf8(bytes)) throw errorWithRemedy("It is not encoded as UTF-8. Save it as UTF-8, then try again.");
  if ((bytes && decodeText(bytes)) !== before)
    throw errorWithRemedy("Another program has changed it since it was read, so it was left alone. Try again.");
  return bytes;
}

/** Follows the editor's naming, so that its windows wait for this write, and never adopt an incomplete temp file. */
const tempPath = (target: string, index: number): string =>
  join(dirname(target), `.${basename(target).slice(0, 70)}.idsrg-${process.pid}-${index}-new.tmp`);

/** Returns the id of the process that wrote a temp file. */
const writerOf = (name: string): string | undefined => /^\..+\.idsrg-(\d+)-\d+-new\.tmp$/s.exec(name)?.[1];

export const isTempFile = (name: string): boolean => writerOf(name) !== undefined;

/** No run writes for this long, so the id in an older temp file's name has passed to another process. */
const abandonedMs = 300_000;

/** Whether a temp file belongs to another process that is still writing. */
function isInProgress(file: string): boolean {
  const writer = Number(writerOf(basename(file)));
  const mtimeMs = fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (writer === process.pid || Date.now() - mtimeMs > abandonedMs) return false;
  try {
    return process.kill(writer, 0);
  } catch (error) {
    // The process is another user's.
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

const tempsIn = (folder: string): readonly string[] =>
  fs.readdirSync(folder).flatMap((name) => (isTempFile(name) ? join(folder, name) : []));

/** An empty temp file, which shows that this process is writing to the folder. */
const markerIn = (folder: string): string => tempPath(join(folder, "writer"), 0);

/** Removes the temp files that a killed run left in a folder. */
export function removeTempFiles(folder: string): void {
  explainingFailure(folder, () => {
    for (const file of tempsIn(folder)) if (file !== markerIn(folder) && !isInProgress(file)) removeFile(file);
  });
}

const turnWaitMaxMs = 20_000;

/**
 * Waits until no other process is writing to a folder, and returns a function that lets the next one in. Each writer
 * leaves its marker and backs off if it sees another's, so a killed run leaves no lock to break.
 */
export function takeTurn(folder: string): () => void {
  const marker = markerIn(folder);
  const endTurn = (): void => explainingFailure(folder, () => void (fs.existsSync(marker) && removeFile(marker)));
  const deadline = Date.now() + turnWaitMaxMs;
  explainingFailure(folder, () => {
    try {
      fs.writeFileSync(marker, "");
      while (tempsIn(folder).some(isInProgress)) {
        if (Date.now() > deadline) throw errorWithRemedy("Another run is writing there. Try again when it has ended.");
        removeFile(marker);
        sleep(20 + Math.random() * 100);
        fs.writeFileSync(marker, "");
      }
    } catch (error) {
      endTurn();
      throw error;
    }
  });
  return endTurn;
}

const sleep = (ms: number): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

/** Repeats an idempotent step for as long as its file may be held only briefly. */
function retryWhileInUse(step: () => void): void {
  for (let attempt = 0; ; attempt++) {
    try {
      return step();
    } catch (error) {
      const ms = retryWaitMs(error, attempt);
      if (ms === undefined) throw error;
      sleep(ms);
    }
  }
}

/** Does nothing if the file does not exist. */
export const removeFile = (file: string): void => retryWhileInUse(() => fs.rmSync(file, { force: true }));

function commit(temps: readonly TempFile[], flush: boolean, onWritten?: () => void): void {
  const pending = new Map<TempFile, string>();
  try {
    for (const temp of temps)
      explainingFailure(temp.path, () => {
        const file = tempPath(temp.target, pending.size);
        pending.set(temp, file);
        fs.writeFileSync(file, temp.content, { flag: "wx", mode: temp.mode, flush });
        if (temp.mode !== undefined) fs.chmodSync(file, temp.mode);
      });
    onWritten?.();
    for (const { path, check } of temps) if (check) explainingFailure(path, check);
    for (const [temp, file] of pending)
      explainingFailure(temp.path, () => {
        retryWhileInUse(() => {
          temp.check?.();
          fs.renameSync(file, temp.target);
        });
        pending.delete(temp);
      });
  } finally {
    for (const file of pending.values()) if (fs.existsSync(file)) removeFile(file);
  }
}

/** Node's recursive `mkdir` reports a read-only disk as a missing folder. */
export function createFolder(folder: string): void {
  if (fs.existsSync(folder)) return;
  if (dirname(folder) !== folder) createFolder(dirname(folder));
  explainingFailure(folder, () => {
    try {
      fs.mkdirSync(folder);
    } catch (error) {
      // Another run may have created it first.
      if (!fs.existsSync(folder)) throw error;
    }
  });
}

/** Runs a step that changes `path`. If it fails, the error names the file, the cause and the remedy. */
export function explainingFailure<T>(path: string, step: () => T): T {
  try {
    return step();
  } catch (cause) {
    throw new Error(describeSaveError(cause, path), { cause });
  }
}
