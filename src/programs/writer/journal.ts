// A change that takes more than one atomic step first records the old and new content of its files, so that it can be
// finished or rolled back after a kill. The record is a hidden folder that Git ignores, since it may hold private text.
import * as z from "zod/mini";
import { parseJson } from "#base/json";
import { decodeUnicode } from "#base/unicode";
import { type Disk, folderOf, isSameBytes, pathIn, perform, type Steps } from "./disk";
import { abandonedMs, stage } from "./temp-files";

export interface Entry {
  /** The paths are relative to the folder that contains the journal. */
  readonly path: string;
  readonly like?: string | undefined;
  /** The id in the name of the file's temp file. */
  readonly id: string;
  readonly isInPlace: boolean;
  /** Undefined if there is no file. */
  readonly old: Uint8Array | undefined;
  readonly content: Uint8Array | undefined;
}

const namePattern = /^\.idsrg-change-(\d+)-([\w-]+)$/;
export const isJournal = (name: string): boolean => namePattern.test(name);
export const newJournalName = (disk: Disk): string => `.idsrg-change-${Date.now()}-${disk.uniqueId()}`;

/** The names of the journals that this process has left behind after a failure. */
export const givenUp = new Set<string>();

export function isAbandoned(disk: Disk, name: string): boolean {
  const [, time, id = ""] = namePattern.exec(name) ?? [];
  return givenUp.has(name) || disk.hasEnded(id) || Math.abs(Date.now() - Number(time)) >= abandonedMs;
}

/**
 * A journal may have arrived with somebody else's season. It must not name a file outside its folder, one of Git's, or
 * one in a hidden folder, where editors and CI keep commands to run. Windows also knows these by names like "GIT~1".
 */
export const isOrdinary = (path: string): boolean =>
  path
    .split(/[/\\]/)
    .every((name, at, { length }) => !(at < length - 1 ? /^\.|^$|~\d$/ : /^[. ]*$|^\.git|~\d$/i).test(name));

const pathSchema = z.string().check(z.refine(isOrdinary));
const size = z.optional(z.int().check(z.nonnegative()));
const headerSchema = z.array(
  z.object({
    path: pathSchema,
    like: z.optional(pathSchema),
    id: z.string().check(z.regex(/^[\w-]+$/)),
    isInPlace: z.boolean(),
    old: size,
    content: size,
  }),
);

const recordIn = (journal: string): string => pathIn(journal, "record");

/** The record is a line of JSON that gives each content's size, followed by the contents. */
export function* writeJournal(disk: Disk, journal: string, entries: readonly Entry[]): Steps<void> {
  const header = entries.map((entry) => ({ ...entry, old: entry.old?.length, content: entry.content?.length }));
  const parts = [
    new TextEncoder().encode(`${JSON.stringify(header)}\n`),
    ...entries.flatMap(({ old, content }) => [old, content].filter((bytes) => bytes !== undefined)),
  ];
  const record = new Uint8Array(parts.reduce((total, { length }) => total + length, 0));
  parts.reduce((offset, part) => (record.set(part, offset), offset + part.length), 0);
  yield* perform(disk, () => disk.createFolder(journal));
  yield* stage(disk, pathIn(journal, ".gitignore"), new TextEncoder().encode("*\n"));
  yield* stage(disk, recordIn(journal), record, { mode: 0o600 });
  yield* perform(disk, () => disk.flush(journal));
}

/** Empty if the record is invalid, or if it is incomplete, in which case the change has not touched any file. */
export function* readJournal(disk: Disk, journal: string): Steps<readonly Entry[]> {
  const record = (yield* perform(disk, () => disk.read(recordIn(journal)))) ?? new Uint8Array();
  let offset = record.indexOf(0x0a) + 1;
  const header = headerSchema.safeParse(parseJson(decodeUnicode(record.subarray(0, offset)))).data ?? [];
  const take = (length: number | undefined): Uint8Array | undefined =>
    length === undefined ? undefined : record.subarray(offset, (offset += length));
  const entries = header.map((entry) => ({ ...entry, old: take(entry.old), content: take(entry.content) }));
  return offset === record.length ? entries : [];
}

export function* removeJournal(disk: Disk, journal: string): Steps<void> {
  // The record must not outlast its .gitignore.
  yield* perform(disk, () => disk.remove(recordIn(journal)));
  yield* perform(disk, () => disk.removeFolder(journal));
}

export interface Found extends Entry {
  readonly current: Uint8Array | undefined;
  readonly hasTemp: boolean;
}

/** Whether an overwrite in either direction stopped partway, leaving the start of one content on top of the other. */
function isTorn({ isInPlace, old, content, current }: Found): boolean {
  if (!isInPlace || !old || !content || !current) return false;
  const covers = (top: Uint8Array, bottom: Uint8Array): boolean => {
    const end = current.findIndex((byte, at) => byte !== top[at]);
    return end < 0 ? current.length >= bottom.length : isSameBytes(current.subarray(end), bottom.subarray(end));
  };
  return covers(content, old) || covers(old, content);
}

const isNew = ({ current, content }: Found): boolean => isSameBytes(current, content);
const isOld = (file: Found): boolean => !isNew(file) && (isSameBytes(file.current, file.old) || isTorn(file));
const isEdited = (file: Found): boolean => !isNew(file) && !isOld(file);

export type Recovery =
  | { readonly action: "finish" | "roll back"; readonly files: readonly Found[] }
  | { readonly action: "give up"; readonly obstacles: readonly Found[] };

/**
 * Decides what to do about an interrupted change, whose files may have been edited since. The files were replaced in
 * order, so those that are done form a prefix. An edited file is never overwritten, and no other file may give up text
 * on the assumption that an edited one has it.
 */
export function planRecovery(found: readonly Found[], mayWrite: (file: Found) => boolean): Recovery {
  const writes = found.filter(({ content }) => content !== undefined);
  const deletions = found.filter(({ content }) => content === undefined);
  const firstPending = writes.findIndex((file) => isOld(file) || (file.hasTemp && !isNew(file)));
  const hasDeleted = deletions.some((file) => isNew(file) && file.old !== undefined);
  // Clean-up removes all of a folder's temp files. If a later file's remains, this file's must have been renamed.
  const wasRenamed = (file: Found, at: number): boolean =>
    isEdited(file) &&
    !file.hasTemp &&
    writes.slice(at).some(({ path, hasTemp }) => hasTemp && folderOf(path) === folderOf(file.path));
  const lastDone = writes.findLastIndex((file, at) => hasDeleted || isNew(file) || wasRenamed(file, at));
  const possiblyPending = writes.slice(lastDone + 1);
  const possiblyDone = firstPending < 0 ? writes : writes.slice(0, firstPending);
  const remaining = [...writes, ...deletions].filter(isOld);
  if (!possiblyPending.some(isEdited) && remaining.every(mayWrite)) return { action: "finish", files: remaining };
  if (firstPending < 0) return { action: "finish", files: [] };
  const replaced = writes.filter((file) => isNew(file) || isTorn(file));
  if (!possiblyDone.some(isEdited) && replaced.every(mayWrite))
    return { action: "roll back", files: replaced.toReversed() };
  return { action: "give up", obstacles: found.filter((file) => isEdited(file) || !mayWrite(file)) };
}
