// The target of a link into a paper.
import * as z from "zod/mini";

/** A location in a paper, as written in prose: "§2.3", "Figure 1", "Table 4", "p. 7". */
export const paperLocationSchema = z.string().check(z.minLength(1), z.maxLength(200));

/**
 * A paper (`reading`), optionally at a location or a note. Without `session`, the paper is one of the current
 * session's.
 */
export const paperTargetSchema = z.object({
  reading: z.string(),
  session: z.optional(z.string()),
  place: z.optional(paperLocationSchema),
  note: z.optional(z.string()),
});
export type PaperTarget = z.infer<typeof paperTargetSchema>;
