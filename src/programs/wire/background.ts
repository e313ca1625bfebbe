// The messages about a paper's background: the ideas that it may assume, and the guided papers that it may cite.
import * as z from "zod/mini";
import type { Idea } from "#reading/ideas/idea";
import type { RpcContract } from "./rpc";

const texts = z.readonly(z.array(z.string()));
const maybeText = z.optional(z.string());

const ideaSchema = z.object({
  id: z.string(),
  title: z.string(),
  summary: z.string(),
  text: z.string(),
  usage: maybeText,
  clip: z.optional(
    z.object({
      target: z.object({ lab: z.string(), scenario: maybeText, moment: maybeText }),
      until: maybeText,
      notice: z.string(),
    }),
  ),
  papers: texts,
  needs: texts,
  names: z.readonly(z.array(z.object({ text: z.string(), matchesCase: z.boolean(), near: texts }))),
  unless: texts,
  hints: texts,
  isCommon: z.boolean(),
  subject: texts,
}) satisfies z.ZodMiniType<Idea>;

/** `session` is the name by which the host opens a guide, and `name` is a short one, such as "Raft". */
const guideSchema = z.object({ session: z.string(), name: z.string() });

export const backgroundSchema = z.object({
  ideas: z.readonly(z.array(ideaSchema)),
  /** Where to read more, by the idea's id. */
  more: z.record(z.string(), z.extend(guideSchema, { anchor: maybeText })),
  /** The papers that have a built-in guide. */
  guided: z.readonly(z.array(z.extend(guideSchema, { title: z.string(), authors: texts, lab: maybeText }))),
});
export type Background = z.infer<typeof backgroundSchema>;

const ideaId = z.string().check(z.regex(/^[\w-]+$/), z.maxLength(200));

/** The requests that both the extension and a website handle. */
export const backgroundCoreContract = {
  background: { params: z.object({}), result: backgroundSchema },
  /** Returns the ids of the ideas that the user has marked as known, in any paper. */
  knownIdeas: { params: z.object({}), result: z.object({ ids: texts }) },
  knowIdea: { params: z.object({ id: ideaId, isKnown: z.boolean() }) },
} as const satisfies RpcContract;

/** The user's own history with a paper that introduces an idea. `note` is their latest, as plain text. */
const ownReadingSchema = z.object({ title: z.string(), isRead: z.boolean(), note: maybeText });
export type OwnReading = z.infer<typeof ownReadingSchema>;

/** A cited paper that the user has read or annotated, with their summary and open questions as plain text. */
const citedReadingSchema = z.object({ index: z.int(), isRead: z.boolean(), summary: maybeText, questions: texts });
export type CitedReading = z.infer<typeof citedReadingSchema>;

export const backgroundEditorContract = {
  /** `found` is absent unless the user has read or annotated one of these papers. */
  ownReading: { params: z.object({ titles: texts }), result: z.object({ found: z.optional(ownReadingSchema) }) },
  /** Takes a bibliography, into which each result's `index` points. */
  citedReadings: {
    params: z.object({ entries: texts }),
    result: z.object({ found: z.readonly(z.array(citedReadingSchema)) }),
  },
} as const satisfies RpcContract;
