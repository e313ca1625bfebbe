// The content of the progress file, and the changes to it. Every change is idempotent and touches only its own entries,
// so it can be applied to whatever another window has written. Anything that this version cannot read is preserved.
import * as z from "zod/mini";
import { isObject, type JsonObject, parseJson } from "#base/json";
import { sidesOf } from "#reading/markdown/conflict";
import { hashText } from "#reading/hash";

const documentSchema = z.looseObject({
  /** By key. See `wire/progress-records.ts`. */
  records: z.record(z.string(), z.unknown()),
  /** The hashes of the records that were merged in from elsewhere. */
  imported: z.array(z.string()),
});
export type ProgressDocument = Readonly<z.infer<typeof documentSchema>>;

export const emptyDocument: ProgressDocument = { records: {}, imported: [] };

/** Returns undefined if the text is damaged, or is some other file's. A Git conflict yields both sides' progress. */
export function parseDocument(text: string): ProgressDocument | undefined {
  if (text.trim() === "") return emptyDocument;
  const sides = sidesOf(text);
  if (!sides) return parseSide(text);
  const ours = parseSide(sides.ours);
  const theirs = parseSide(sides.theirs);
  if (!ours || !theirs) return undefined;
  const records = keysOfBoth(ours, theirs).map((key) => [key, mergeRecords(ours.records[key], theirs.records[key])]);
  const imported = [...new Set([...ours.imported, ...theirs.imported])];
  return { ...theirs, ...ours, records: Object.fromEntries(records), imported };
}

const parseSide = (text: string): ProgressDocument | undefined => documentSchema.safeParse(parseJson(text)).data;

const keysOfBoth = (one: ProgressDocument, other: ProgressDocument): readonly string[] =>
  Object.keys({ ...one.records, ...other.records });

export const formatDocument = (document: ProgressDocument): string => `${JSON.stringify(document, undefined, 2)}\n`;

/** Sets and removes some entries of a record, or else replaces the whole of it. Without a value, it deletes it. */
export const patchSchema = z.union([
  z.object({ key: z.string(), entries: z.record(z.string(), z.unknown()), removed: z.array(z.string()) }),
  z.object({ key: z.string(), value: z.optional(z.unknown()) }),
]);
export type RecordPatch = Readonly<z.infer<typeof patchSchema>>;

export const isSameJson = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

export function patchBetween(key: string, before: unknown, after: unknown): RecordPatch {
  if (!isObject(after)) return { key, value: after };
  const former = isObject(before) ? before : {};
  const changed = Object.entries(after).filter(([name, value]) => !isSameJson(former[name], value));
  const removed = Object.keys(former).filter((name) => after[name] === undefined);
  return { key, entries: Object.fromEntries(changed), removed };
}

function withEntries(record: unknown, entries: JsonObject, removed: readonly string[] = []): JsonObject {
  const merged = Object.entries({ ...(isObject(record) && record), ...entries });
  return Object.fromEntries(merged.filter(([name, value]) => value !== undefined && !removed.includes(name)));
}

export function applyPatch(document: ProgressDocument, patch: RecordPatch): ProgressDocument {
  const { records } = document;
  const value = "entries" in patch ? withEntries(records[patch.key], patch.entries, patch.removed) : patch.value;
  return { ...document, records: withEntries(records, { [patch.key]: value }) };
}

const movedAt = ({ movedAt: time }: JsonObject): number => (typeof time === "number" ? time : 0);

/** Keeps the entries of both. Where they disagree, the one in which the reader moved last wins, or else `own`. */
function mergeRecords(own: unknown, other: unknown): unknown {
  if (!isObject(own) || !isObject(other)) return own ?? other;
  return movedAt(other) > movedAt(own) ? { ...own, ...other } : { ...other, ...own };
}

const hashOf = (key: string, record: unknown): string => hashText(JSON.stringify([key, record]));

/** Merges in each record of `source` once, so that a tick that the reader then removes does not come back. */
export function importDocument(document: ProgressDocument, source: ProgressDocument): ProgressDocument {
  const imported = new Set(document.imported);
  const records = { ...document.records };
  for (const [key, record] of Object.entries(source.records)) {
    const hash = hashOf(key, record);
    if (!imported.has(hash)) records[key] = mergeRecords(records[key], record);
    imported.add(hash);
  }
  return { ...document, records, imported: [...new Set([...imported, ...source.imported])] };
}

/**
 * Merges in, once, the file that was in use until now. A record that `source` took from `document` in an earlier move
 * is replaced rather than merged, so that what the reader has removed since then stays removed.
 */
export function moveDocument(document: ProgressDocument, source: ProgressDocument): ProgressDocument {
  const move = hashText(JSON.stringify(source));
  if (isSameJson(source, emptyDocument) || document.imported.includes(move)) return document;
  const keys = keysOfBoth(document, source);
  const records = keys.map((key) => {
    const present = document.records[key];
    const moved = source.records[key];
    if (source.imported.includes(hashOf(key, present))) return [key, moved];
    return [key, document.imported.includes(hashOf(key, moved)) ? present : mergeRecords(moved, present)];
  });
  const hashes = keys.map((key) => hashOf(key, source.records[key]));
  const imported = [...new Set([...document.imported, ...source.imported, ...hashes, move])];
  return { ...document, records: withEntries({}, Object.fromEntries(records)), imported };
}

interface SyncSources {
  /** The files in former personal folders. One that could not be read is undefined. */
  readonly formers: readonly (ProgressDocument | undefined)[];
  /** The conflict copies of the file. */
  readonly copies: readonly ProgressDocument[];
  /** The progress in the editor's state. */
  readonly inState: ProgressDocument;
  /** The reader's changes that are not in the file yet, oldest first. */
  readonly patches: readonly RecordPatch[];
}

interface SyncPlan {
  /** All the stored progress, without the patches. */
  readonly merged: ProgressDocument;
  /** Undefined if the file lacks nothing. */
  readonly toWrite: ProgressDocument | undefined;
}

/** Decides what the progress file should hold. The reader's own changes come last, so that nothing overrides them. */
export function planSync(stored: ProgressDocument, { formers, copies, inState, patches }: SyncSources): SyncPlan {
  const moved = formers.filter((former) => former !== undefined).reduce(moveDocument, stored);
  const merged = [...copies, inState].reduce(importDocument, moved);
  const after = patches.reduce(applyPatch, merged);
  return { merged, toWrite: isSameJson(after, stored) ? undefined : after };
}
