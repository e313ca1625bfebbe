// Drafts: text that a user has typed and that has not reached its final home yet.
//
// A draft is stored as a record, under a key or in a file of its own. These invariants hold in the editor and on the
// website, for every type of draft:
//
// 1. A record never changes. Each keystroke makes a new one, which names the records that it replaces. No two writers
//    ever write different text to one key, so storage needs no lock.
// 2. A page replaces only records whose text it holds. Concurrent drafts of one field therefore all survive, and the
//    next page to load them shows them all.
// 3. A record is removed only after its replacement has been stored. A failed write is shown, and retried with the
//    next write.
// 4. A draft is discarded only when the user cancels it, or when its text is confirmed as saved. Until then, a note
//    that was submitted is a `change` draft, which any page or window may resend, because changes are idempotent.
// 5. Records are read one by one. An unreadable record is skipped and left as it is.
//
// A crash or a race can therefore show a text twice, but cannot lose one that was stored.
import * as z from "zod/mini";
import { mergeNoteBodies } from "#reading/merge-bodies";
import { minutesEntrySchema, newQuestionSchema, questionRouteSchema } from "../meeting";
import { draftAudience, noteChangeSchema, noteDraftSchema } from "../note";

/** Identifies a draft among its page's drafts of the same type. */
const key = z.string();

export const minutesDraftSchema = z.extend(minutesEntrySchema, {
  question: z.object({ id: z.string(), text: z.string() }),
  base: minutesEntrySchema,
});

const draftSchema = z.discriminatedUnion("type", [
  /** The content of an open note editor. */
  z.extend(noteDraftSchema, { type: z.literal("note") }),
  /** A change that awaits confirmation. `editor` reopens if the change fails. */
  z.object({ type: z.literal("change"), key, change: noteChangeSchema, editor: z.optional(noteDraftSchema) }),
  /** Text typed on the guided path. `base` is the body of its note when typing began. */
  z.object({ type: z.literal("answer"), key, text: z.string(), base: z.string(), ...draftAudience }),
  z.extend(minutesDraftSchema, { type: z.literal("minutes"), key }),
  /** A question that is being written. It is kept once `sent`, because a message may never have left. */
  z.object({
    type: z.literal("question"),
    key,
    text: z.string(),
    by: z.optional(z.string()),
    sent: z.optional(questionRouteSchema),
    /** Set if the text is to become a note. */
    audience: draftAudience.audience,
  }),
  /** A question from the floor of a meeting, until it has a file. */
  z.extend(newQuestionSchema, { type: z.literal("point"), key }),
]);
export type Draft = z.infer<typeof draftSchema>;
export type DraftOf<Type extends Draft["type"]> = Extract<Draft, { type: Type }>;

/** Safe as a file name. */
export const recordIdSchema = z.string().check(z.regex(/^[\w-]{1,80}$/));

export const draftRecordSchema = z.object({
  id: recordIdSchema,
  /** The time of writing, in milliseconds. It orders drafts, but never decides which one survives. */
  at: z.number(),
  replaces: z.array(recordIdSchema),
  /** Absent from a tombstone, which only discards the records that it replaces. */
  draft: z.optional(draftSchema),
});
export type DraftRecord = z.infer<typeof draftRecordSchema>;

/** A record as the extension stores it. */
export const storedRecordSchema = z.extend(draftRecordSchema, {
  workspace: z.string(),
  /** The session's URI. */
  session: z.string(),
  /** Empty for the session's own page. See `draftScope`. */
  scope: z.string(),
});
export type StoredRecord = z.infer<typeof storedRecordSchema>;

/** Returns the records that hold a draft and that no other record replaces, oldest first. */
export function liveRecords<R extends DraftRecord>(records: readonly R[]): (R & { readonly draft: Draft })[] {
  const replaced = new Set(records.flatMap(({ replaces }) => replaces));
  return [...new Map(records.map((record) => [record.id, record])).values()]
    .filter((record): record is R & { draft: Draft } => record.draft !== undefined && !replaced.has(record.id))
    .toSorted((one, other) => one.at - other.at);
}

/** Combines concurrent drafts of one field, keeping the text of both. Undefined if they must stay separate. */
export function mergeDrafts(older: Draft, newer: Draft): Draft | undefined {
  if (older.type === "note" || older.type === "change")
    return JSON.stringify(older) === JSON.stringify(newer) ? newer : undefined;
  if (newer.type === "change" || newer.type === "point") return newer;
  const text = mergeNoteBodies("", older.text, newer.text, newer.type === "minutes" ? "\n" : "\n\n");
  // The newer draft's base still applies: the merged text only adds to that draft, so saving it deletes nothing more.
  const isPersonal = "audience" in older && older.audience === "personal";
  return { ...newer, text, ...(isPersonal && { audience: "personal" as const }) };
}
