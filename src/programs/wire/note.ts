// Notes and the changes to them, as the host and its pages exchange them.
import * as z from "zod/mini";
import { highlightColours, noteAudiences, noteCovers, noteKinds } from "#reading/model/note";
import type { NoteChange } from "#reading/notes/note-change";

/** What a note is attached to: a session, a discussion point, a section, or a quoted passage with its context. */
const noteTarget = z.object({
  session: z.string(),
  point: z.optional(z.string()),
  section: z.optional(z.string()),
  quote: z.optional(
    z.object({
      exact: z.string(),
      prefix: z.string(),
      suffix: z.string(),
      start: z.int(),
      gone: z.optional(z.boolean()),
    }),
  ),
});
export type NoteTarget = z.infer<typeof noteTarget>;

export const noteKindSchema = z.enum(noteKinds);
export const noteColourSchema = z.optional(z.enum(highlightColours));
const noteId = z.string().check(z.regex(/^n-[\w-]+$/));

/** A reference to a page of a paper, with a quotation or an area on that page. */
const citation = z.object({
  reading: z.string(),
  page: z.string(),
  heading: z.optional(z.string()),
  quotation: z.string(),
  isCode: z.optional(z.boolean()),
  around: z.optional(
    z.object({ prefix: z.string(), suffix: z.string(), start: z.int(), printed: z.optional(z.string()) }),
  ),
  area: z.optional(z.object({ left: z.number(), bottom: z.number(), right: z.number(), top: z.number() })),
  picture: z.optional(z.string().check(z.regex(/^\S+\.png$/))),
  landmark: z.optional(z.object({ text: z.string(), left: z.number(), top: z.number(), start: z.optional(z.int()) })),
  version: z.optional(z.string()),
});

const audience = z.optional(z.enum(noteAudiences));
const website = z.optional(z.enum(["public", "internal"]));

/** The group with which a page's notes can be shared. */
export const noteGroupSchema = z.object({
  /** The audience with which a new note starts. */
  defaultAudience: z.enum(noteAudiences),
  /** Set if the group publishes notes on its website. */
  website,
  /** Set if the group reads the page's paper, but not the text around it. */
  isOnlyForPaper: z.boolean(),
});
export type NoteGroup = z.infer<typeof noteGroupSchema>;

const newNote = z.object({
  id: noteId,
  kind: noteKindSchema,
  done: z.boolean(),
  colour: noteColourSchema,
  target: noteTarget,
  citation: z.optional(citation),
  body: z.string(),
  answers: z.optional(z.string()),
  audience,
});

/** A question that is about to be sent to a model, with the id of the reading that would go with it. */
export const askedNoteSchema = z.extend(z.pick(newNote, { body: true, target: true, citation: true, answers: true }), {
  reading: z.optional(z.string()),
});

export const noteSchema = z.extend(newNote, {
  id: z.string(),
  /** The rendered body. Absent until the host has sent it. */
  html: z.optional(z.string()),
  /** The name of the member who wrote the note. Absent from the user's own notes. */
  author: z.optional(z.string()),
  askedBy: z.optional(z.string()),
  /** Who wrote the annotation from which the note was imported. */
  creator: z.optional(z.string()),
  isUnknownToGroup: z.optional(z.boolean()),
  website,
  origin: z.optional(z.string()),
  quoted: z.optional(z.string()),
  underHeading: z.optional(z.string()),
  coveredBy: z.optional(z.enum(noteCovers)),
  isOnGoneText: z.optional(z.boolean()),
  isExposed: z.optional(z.boolean()),
  created: z.string(),
  modified: z.string(),
});
export type Note = z.infer<typeof noteSchema>;

/** A note as it was when the user began to change it, for detecting changes made elsewhere in the meantime. */
const noteBase = z.object({ kind: noteKindSchema, body: z.string(), citation: z.optional(citation) });

/** The audience that a draft's field shows, and the one that its note had when editing began. */
export const draftAudience = { audience, baseAudience: audience };

/** A note being edited. It has no `id` if it is new. */
export const noteDraftSchema = z.object({
  key: z.string(),
  id: z.optional(z.string()),
  kind: z._default(noteKindSchema, "note"),
  target: noteTarget,
  citation: z.optional(citation),
  text: z.string(),
  colour: noteColourSchema,
  done: z.optional(z.boolean()),
  ...draftAudience,
  /** Absent for a new note, and in a migrated draft that recorded none. */
  base: z.optional(noteBase),
});
export type NoteDraft = z.infer<typeof noteDraftSchema>;

/** A new note that was imported, with its original author and creation time. */
export const importedNoteSchema = z.extend(newNote, {
  done: z.optional(z.boolean()),
  created: z.optional(z.iso.datetime()),
  creator: z.optional(z.string()),
});
export type ImportedNote = z.infer<typeof importedNoteSchema>;

const noteFields = z.partial(z.extend(z.omit(newNote, { id: true }), { citation: z.nullable(citation) }));

export const noteChangeSchema: z.ZodMiniType<NoteChange> = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("add"), note: newNote }),
  z.object({ kind: z.literal("edit"), id: z.string(), fields: noteFields, base: z.optional(noteBase) }),
  z.object({ kind: z.literal("delete"), id: z.string(), seenBody: z.optional(z.string()) }),
]);

/** A paper, note or file. `link` is its wiki link, with the brackets. */
export const noteLinkSchema = z.object({ link: z.string(), label: z.string(), detail: z.string() });
export type NoteLink = z.infer<typeof noteLinkSchema>;
