// The messages for a paper's details form, for previews of the papers that it cites, and for images of annotated areas.
import * as z from "zod/mini";
import { bytesSchema, paperIdentitySchema } from "./paper-file";
import type { RpcContract } from "./rpc";

/** A paper's title and authors. `isGuess` is true until the user has confirmed what was extracted from the PDF. */
export const paperDetailsSchema = z.extend(paperIdentitySchema, { isGuess: z.boolean() });
export type PaperDetailsView = z.infer<typeof paperDetailsSchema>;

const noteId = z.string().check(z.regex(/^n-[\w-]{1,80}$/));

const readingSchema = z.object({ session: z.string(), reading: z.string() });

/** What is available for a cited paper: a built-in guide, that guide's first simulation, and the user's own copy. */
const citedPaperSchema = z.object({
  guide: z.optional(z.string()),
  lab: z.optional(z.string()),
  copy: z.optional(readingSchema),
});
export type CitedPaper = z.infer<typeof citedPaperSchema>;

export const paperAidsEditorContract = {
  /** Fetches the record of a DOI or an arXiv link, at the user's request. Rejects with a message for the user. */
  lookUpDetails: { params: z.object({ link: z.string().check(z.maxLength(1000)) }), result: paperIdentitySchema },
  /** Reads a pasted BibTeX entry. Rejects with a message for the user. */
  readBibtex: { params: z.object({ text: z.string() }), result: paperIdentitySchema },
  /** Recognises the paper in a bibliography entry. */
  cited: { params: z.object({ entry: z.string().check(z.maxLength(5000)) }), result: citedPaperSchema },
  /**
   * Stores a PNG of the page area that a note refers to. Returns its path, relative to the notes file. A note that is
   * attached again gives the PDF's `version`, so that its earlier image remains for Undo.
   */
  savePicture: {
    params: z.object({
      reading: z.string(),
      id: noteId,
      version: z.optional(z.string().check(z.regex(/^[\w-]{1,40}$/))),
      bytes: bytesSchema,
    }),
    result: z.object({ path: z.string() }),
  },
  /** Returns the stored PNG at a citation's `picture`, if there is one. */
  readPicture: {
    params: z.object({ reading: z.string(), path: z.string() }),
    result: z.object({ bytes: z.optional(bytesSchema) }),
  },
} as const satisfies RpcContract;
