// The facts about a session that a website needs to migrate the progress that version 0.2 stored in the browser.
import * as z from "zod/mini";

export const routeFactsSchema = z.object({
  /** The ids of all steps. The first ones are the stops. */
  steps: z.readonly(z.array(z.string())),
  /** For each of those stops, its index in the session's `route` at that time, or -1 if it is newer. */
  stopIndices: z.readonly(z.array(z.int())),
  /** The anchors of the guide's main sections. */
  sections: z.readonly(z.array(z.string())),
});
