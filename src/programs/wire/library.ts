// The messages of the Library page.
import * as z from "zod/mini";
import type { RpcContract } from "./rpc";

export const libraryTabSchema = z.enum(["papers", "ideas", "simulations", "mine"]);
export type LibraryTab = z.infer<typeof libraryTabSchema>;

const statusSchema = z.enum(["new", "started", "done"]);

const targetSchema = z.discriminatedUnion("kind", [
  /** `session` is a URI. */
  z.object({ kind: z.literal("paper"), session: z.string(), reading: z.optional(z.string()) }),
  z.object({ kind: z.literal("simulation"), lab: z.string() }),
  /** An idea's run, or the section of a guide that says more about it. */
  z.object({ kind: z.enum(["clip", "section"]), idea: z.string() }),
]);
export type LibraryTarget = z.infer<typeof targetSchema>;

const cardSchema = z.object({
  title: z.string(),
  detail: z.string(),
  /** A guide's one-sentence summary. */
  line: z.optional(z.string()),
  hasSimulation: z.optional(z.boolean()),
  tooltip: z.string(),
  /** Further text that the filter matches. */
  keywords: z.string(),
  answers: z.optional(z.array(z.string())),
  /** The name of the poster that the card shows. */
  poster: z.optional(z.string()),
  status: z.optional(statusSchema),
  /** A card either opens its target, or unfolds its idea. */
  target: z.optional(targetSchema),
  /** `text` marks terms as *terms*. `notice` is set if there is a clip. */
  idea: z.optional(
    z.object({ id: z.string(), text: z.string(), notice: z.optional(z.string()), hasGuide: z.boolean() }),
  ),
});
export type LibraryCard = z.infer<typeof cardSchema>;

const shelfSchema = z.object({
  title: z.string(),
  summary: z.string(),
  cards: z.array(cardSchema),
  /** On a shelf of papers: what each card's `answers` answer. */
  questions: z.optional(z.array(z.string())),
});
export type Shelf = z.infer<typeof shelfSchema>;

const ownPaperSchema = z.object({
  /** The URI of the paper's session. */
  session: z.string(),
  title: z.string(),
  authors: z.array(z.string()),
  year: z.optional(z.number()),
  venue: z.string(),
  tags: z.array(z.string()),
  noteCount: z.number(),
  status: statusSchema,
});
export type OwnPaper = z.infer<typeof ownPaperSchema>;

const contentSchema = z.object({
  papers: z.array(shelfSchema),
  ideas: z.array(shelfSchema),
  simulations: z.array(shelfSchema),
  /** The most recently added or annotated first. */
  mine: z.array(ownPaperSchema),
});
export type LibraryContent = z.infer<typeof contentSchema>;

export const libraryHostContract = {
  ready: { params: z.object({}), result: contentSchema },
  /** Returns an image URL for each kind of theme. */
  poster: { params: z.object({ lab: z.string() }), result: z.object({ light: z.string(), dark: z.string() }) },
  open: { params: targetSchema },
  /** Opens the full-text search. */
  search: { params: z.object({ query: z.string() }) },
  run: { params: z.object({ command: z.enum(["readPdf", "importPapers"]) }) },
  setTags: { params: z.object({ session: z.string(), tags: z.array(z.string()) }) },
  copyBibtex: { params: z.object({ sessions: z.array(z.string()) }) },
} as const satisfies RpcContract;

export const libraryPageContract = {
  changed: { params: contentSchema },
  /** Also clears the filters. */
  showTab: { params: z.object({ tab: libraryTabSchema }) },
} as const satisfies RpcContract;
