// The compiled code of a simulation that the user wrote, as sent to a page.
import * as z from "zod/mini";

/** The output of `lab-kit/compiler/compile.ts`. `version` increases with each save that changes the code. */
export const userLabCodeSchema = z.object({
  lab: z.string(),
  version: z.int(),
  code: z.string(),
  /** Lets the code run directly. Any other runs in the sandbox. */
  isTrusted: z.optional(z.boolean()),
  /** Set if a language model wrote the code. */
  isDraft: z.optional(z.boolean()),
  /** Set if one of its files is tagged as private, even in a comment. */
  isPrivate: z.optional(z.boolean()),
});
export type UserLabCode = z.infer<typeof userLabCodeSchema>;
