// Runs the writer for the terminal and the publisher. The calls are synchronous, and their errors name the file, the
// cause and the remedy.
import { basename, dirname, join, resolve } from "node:path";
import { describeSaveError } from "#base/save-error";
import { membersOnlyFolder } from "#reading/publishing/audience";
import {
  changeFiles,
  type FileEdit,
  type FileWrite,
  finishInterrupted,
  lockedError,
  type Replacement,
  waitForLock,
} from "#programs/writer/change-files";
import { runSync } from "#programs/writer/disk";
import { syncDisk, toDiskPath } from "#programs/writer/node/node-disk";
import { abandonedMs, whileLocked } from "#programs/writer/temp-files";
import { ignoreMembersOnly } from "./ignore-rule";

export type { FileEdit };

const explained = (cause: unknown, path: string): Error => new Error(describeSaveError(cause, path), { cause });

function write(writes: readonly FileWrite[]): void {
  const names = new Map(writes.map(({ path }) => [toDiskPath(path), path]));
  const absolute = writes.map((each) => ({
    ...each,
    path: toDiskPath(each.path),
    ...("like" in each && each.like !== undefined && { like: toDiskPath(each.like) }),
  }));
  runSync(changeFiles(syncDisk, absolute, { explain: (cause, path) => explained(cause, names.get(path) ?? path) }));
}

/**
 * Applies all the edits or none. Files are replaced in order, and deleted last. Refuses if a file has changed since it
 * was read, or is not UTF-8.
 */
export function editFiles(edits: readonly FileEdit[]): void {
  for (const { path } of edits) explainingFailure(path, () => ignoreMembersOnly(path));
  write(edits);
}

/** Writes generated files over whatever is at their paths, even a link. Undefined content deletes a file, last. */
export function replaceFiles(files: Iterable<readonly [string, Replacement["after"]]>): void {
  write([...files].map(([path, after]) => ({ path, after })));
}

/** Finishes or rolls back a change to a season's files that was interrupted. Call this before reading them. */
export function finishInterruptedChange(season: string): void {
  const parent = dirname(resolve(season));
  // A move of private text may also change the group's ideas, which lie beside the seasons.
  const outer = basename(parent) === "sessions" ? [parent] : [];
  for (const folder of [season, join(season, membersOnlyFolder), ...outer])
    explainingFailure(folder, () => runSync(finishInterrupted(syncDisk, toDiskPath(folder))));
}

/** Runs `work` once no other process is doing so for the same folder. */
export function takingTurns<T>(folder: string, work: () => T): T {
  const lock = toDiskPath(join(folder, "writer"));
  let isWorking = false;
  function* steps(): Generator<T, T, unknown> {
    isWorking = true;
    return (yield work()) as T;
  }
  try {
    const done = runSync(waitForLock(syncDisk, () => whileLocked(syncDisk, lock, { expiryMs: abandonedMs }, steps)));
    if (!done) throw lockedError();
    return done.result;
  } catch (cause) {
    throw isWorking ? cause : explained(cause, folder);
  }
}

export const createFolder = (folder: string): void => explainingFailure(folder, () => syncDisk.createFolder(folder));

/** Runs a step that changes `path`. If it fails, the error names the file, the cause and the remedy. */
export function explainingFailure<T>(path: string, step: () => T): T {
  try {
    return step();
  } catch (cause) {
    throw explained(cause, path);
  }
}
