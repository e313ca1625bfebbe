// Presents drafts in the formats of earlier releases as records. Their ids derive from their content, so every tab and
// window sees the same records.
import * as z from "zod/mini";
import { hashText } from "#reading/hash";
import type { NoteChange } from "#reading/notes/note-change";
import { newQuestionSchema } from "#programs/wire/meeting";
import { noteDraftSchema } from "#programs/wire/note";
import { type Draft, type DraftRecord, minutesDraftSchema } from "#programs/wire/drafts/draft";

const releasedNoteSchema = z.extend(noteDraftSchema, {
  /** The note's id, if the draft had been submitted. */
  saving: z.optional(z.string()),
  change: z.optional(z.enum(["tick", "attach", "adjust", "recolour", "delete"])),
});
type ReleasedNote = z.infer<typeof releasedNoteSchema>;

/** Returns the prefix that the ids of all released drafts with this key share. */
export const releasedIdPrefix = (key: string): string => `released-${hashText(key)}-`;

/** `source` names the place where `list` is stored. */
function recordsOf<T>(
  source: string,
  list: unknown,
  schema: z.ZodMiniType<T>,
  convert: (entry: T, index: number) => Draft | undefined,
): DraftRecord[] {
  return (Array.isArray(list) ? list : []).flatMap((entry: unknown, index) => {
    const { data } = schema.safeParse(entry);
    const draft = data && convert(data, index);
    if (!draft) return [];
    return {
      id: releasedIdPrefix(draft.key) + hashText(source + JSON.stringify(entry)),
      at: index,
      replaces: [],
      draft,
    };
  });
}

export const releasedMinutes = (source: string, list: unknown): DraftRecord[] =>
  recordsOf(source, list, minutesDraftSchema, (entry) => ({ ...entry, type: "minutes", key: entry.question.id }));

/** Released minutes refer to an added question by its index. */
export const releasedPoints = (source: string, list: unknown): DraftRecord[] =>
  recordsOf(source, list, newQuestionSchema, (entry, index) => ({ ...entry, type: "point", key: `draft-${index}` }));

export const releasedNotes = (source: string, list: unknown, isOnPaper: boolean): DraftRecord[] =>
  recordsOf(source, list, releasedNoteSchema, (entry) => {
    const { saving, change: action, ...content } = entry;
    const editor = action ? undefined : { ...content, ...(isOnPaper && { citation: undefined }) };
    const change = saving === undefined ? undefined : changeOf(saving, entry, isOnPaper);
    return change ? { type: "change", key: entry.key, change, editor } : editor && { ...editor, type: "note" };
  });

/** Undefined if the change needs a paper's citation, which was stored only once the paper had loaded. */
function changeOf(id: string, entry: ReleasedNote, isOnPaper: boolean): NoteChange | undefined {
  const { kind, text: body, done = false, colour, target, citation, base } = entry;
  const location = isOnPaper ? citation && { target: { session: "", point: target.point }, citation } : { target };
  switch (entry.change) {
    case "delete":
      return { kind: "delete", id, seenBody: base?.body };
    case "tick":
      return { kind: "edit", id, fields: { done } };
    case "recolour":
      return { kind: "edit", id, fields: { colour: colour ?? "yellow" } };
    case "attach":
    case "adjust":
      return location && { kind: "edit", id, fields: isOnPaper ? { citation } : { target } };
    case undefined:
      if (entry.id === undefined)
        return location && { kind: "add", note: { id, kind, done, colour, body, citation, ...location } };
      return { kind: "edit", id, fields: { kind, body, ...(!isOnPaper && { citation: citation ?? null }) }, base };
  }
}
