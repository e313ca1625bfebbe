// Standard annotations have no place for a note's kind, its exact quotation or whether it is done. An exported PDF
// carries these in an entry of its information dictionary, which other programs ignore.
import * as z from "zod/mini";
import { parseJson } from "#base/json";
import { collapseWhitespace } from "#base/text";
import { hashText } from "#reading/hash";
import { noteColourSchema, noteKindSchema } from "#programs/wire/note";

export const recordsKey = "IDSRGNotes";

/** The author of the annotations that are exported by a user who has given no name. */
export const anonymousAuthor = "Reader";

/**
 * Rebuilds a note's Markdown from its plain comment. The comment's words are recorded only as indexes, since they would
 * otherwise stay hidden in the file after the comment had been deleted in another program.
 */
const markupSchema = z.object({ digest: z.string(), parts: z.array(z.union([z.int(), z.string()])) });
type Markup = z.infer<typeof markupSchema>;

const recordSchema = z.object({
  kind: noteKindSchema,
  done: z.boolean(),
  colour: noteColourSchema,
  quote: z.optional(z.object({ exact: z.string(), prefix: z.string(), suffix: z.string(), start: z.int() })),
  area: z.optional(z.object({ left: z.number(), bottom: z.number(), right: z.number(), top: z.number() })),
  created: z.union([z.iso.datetime(), z.literal("")]),
  /** Set if the note's Markdown differs from the annotation's comment. */
  markup: z.optional(markupSchema),
  /** Set for the later parts of a passage that crosses pages. */
  continues: z.optional(z.boolean()),
});
export type NoteRecord = z.infer<typeof recordSchema>;

const recordsSchema = z.array(z.extend(recordSchema, { position: z.string() }));

/** Annotations are identified by their upper left corner, because other programs renumber objects when they save. */
export const positionOf = (page: number, left: number, top: number): string =>
  `${page} ${Math.round(left)} ${Math.round(top)}`;

/** Returns no records if the value is missing or invalid. */
export const parseRecords = (value: unknown): z.infer<typeof recordsSchema> =>
  recordsSchema.safeParse(typeof value === "string" ? parseJson(value) : undefined).data ?? [];

const word = /([\p{L}\p{M}\p{N}]+)/gu;
const wordsOf = (text: string): string[] => text.match(word) ?? [];

/** Other programs may change the line breaks when they save. */
const digestOf = (comment: string): string => hashText(collapseWhitespace(comment));

export function markupOf(markdown: string, comment: string): Markup | undefined {
  if (markdown === comment) return undefined;
  const unused = wordsOf(comment);
  const parts = markdown
    .split(word)
    .filter(Boolean)
    .map((part) => {
      const index = unused.indexOf(part);
      if (index < 0) return part;
      unused[index] = "";
      return index;
    });
  return { digest: digestOf(comment), parts };
}

/** Returns the Markdown that a comment was made from, or the comment itself if it has been edited since. */
export function withMarkup(comment: string, markup: Markup | undefined): string {
  if (markup?.digest !== digestOf(comment)) return comment;
  // Each word is used once, so a damaged record cannot multiply the text.
  const unused = wordsOf(comment);
  return markup.parts.map((part) => (typeof part === "string" ? part : unused.splice(part, 1, "")[0])).join("");
}

/** Formats a quotation that was not found in this PDF, for the start of its sticky note's comment. */
export const quotedLead = (exact: string): string => `“${exact}”`;
