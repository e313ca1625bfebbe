// The content of the progress file, and the changes to it. Every change is idempotent and touches only its own entries,
// so it can be applied to whatever another window has written. Anything that this version cannot read is preserved.
import * as z from "zod/mini";
import { isObject, type JsonObject, parseJson } from "../../base/json";
import { hashText } from "../../reading/hash";

const documentSchema = z.looseObject({
  /** By key. See `wire/progress-records.ts`. */
  records: z.record(z.string(), z.unknown()),
  /** The hashes of the records that were merged in from elsewhere. */
  imported: z.array(z.string()),
});
export type ProgressDocument = Readonly<z.infer<typeof documentSchema>>;

export const emptyDocument: ProgressDocument = { records: {}, imported: [] };

/** Returns undefined if the text is damaged, or is some other file's. */
export function parseDocument(text: string): ProgressDocument | undefined {
  if (text.trim() === "") return emptyDocument;
  return documentSchema.safeParse(parseJson(text)).data;
}

export const formatDocument = (document: ProgressDocument): string => `${JSON.stringify(document, undefined, 2)}\n`;

/** Sets some entries of a record, or else the whole of it. Undefined deletes. */
export type RecordPatch =
  | { readonly key: string; readonly entries: JsonObject }
  | { readonly key: string; readonly value: unknown };

export const isSameJson = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

export function patchBetween(key: string, before: unknown, after: unknown): RecordPatch {
  if (!isObject(after)) return { key, value: after };
  const former = isObject(before) ? before : {};
  const changed = Object.keys({ ...former, ...after }).filter((name) => !isSameJson(former[name], after[name]));
  return { key, entries: Object.fromEntries(changed.map((name) => [name, after[name]])) };
}

function withEntries(record: unknown, entries: JsonObject): JsonObject {
  const merged = { ...(isObject(record) && record), ...entries };
  return Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== undefined));
}

export function applyPatch(document: ProgressDocument, patch: RecordPatch): ProgressDocument {
  const value = "entries" in patch ? withEntries(document.records[patch.key], patch.entries) : patch.value;
  return { ...document, records: withEntries(document.records, { [patch.key]: value }) };
}

const movedAt = ({ movedAt: time }: JsonObject): number => (typeof time === "number" ? time : 0);

/** Keeps the entries of both. Where they disagree, the one in which the reader moved last wins. */
function mergeRecords(own: unknown, other: unknown): unknown {
  if (!isObject(own) || !isObject(other)) return own ?? other;
  return movedAt(other) > movedAt(own) ? { ...own, ...other } : { ...other, ...own };
}

/** Merges in each record of `source` once, so that a tick that the reader then removes does not come back. */
export function importDocument(document: ProgressDocument, source: ProgressDocument): ProgressDocument {
  const imported = new Set(document.imported);
  const records = { ...document.records };
  for (const [key, record] of Object.entries(source.records)) {
    const hash = hashText(JSON.stringify([key, record]));
    if (!imported.has(hash)) records[key] = mergeRecords(records[key], record);
    imported.add(hash);
  }
  return { ...document, records, imported: [...new Set([...imported, ...source.imported])] };
}
