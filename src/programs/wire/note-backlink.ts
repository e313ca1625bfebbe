// A backlink. Sessions and simulations both show the notes that link to them.
import * as z from "zod/mini";

/**
 * A note that links to `anchor`. `session` is the URI of the session that contains the note, and `note` is the note's
 * anchor in that session.
 */
export const noteBacklinkSchema = z.object({
  anchor: z.string(),
  words: z.string(),
  session: z.string(),
  note: z.string(),
});
export type NoteBacklink = z.infer<typeof noteBacklinkSchema>;
