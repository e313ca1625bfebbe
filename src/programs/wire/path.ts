// The messages between the extension host and the page that shows a guided path: the sequence of steps that takes a
// user through one session's reading.
import * as z from "zod/mini";
import type { ExportedNotebook } from "#reading/export/export-notebook";
import type { PathProgress } from "#reading/path/progress";
import type { Recall } from "#reading/path/recall";
import type { TalkEntry } from "#reading/path/talk";
import { remarksSchema } from "./commentary";
import { readingDepths } from "#reading/model/session";
import type { RpcContract } from "./rpc";
import type { ProgressChange } from "#reading/path/progress-changes";

const index = z.int().check(z.gte(0));

const derivedStepSchema = z.object({
  depth: z.enum(readingDepths),
  number: z.exactOptional(z.string()),
  title: z.exactOptional(z.string()),
  minutes: z.exactOptional(z.number()),
  text: z.exactOptional(z.string()),
});

const notebookItemSchema = z.object({
  context: z.string(),
  formulas: z.optional(z.readonly(z.array(z.string()))),
  code: z.optional(z.string()),
  text: z.string(),
  picture: z.optional(z.string().check(z.regex(/^data:image\/png;base64,[\w+/=]+$/))),
  link: z.optional(z.string().check(z.regex(/^\/run\?[\w.,=&-]+$/))),
});

const notebookSchema = z.object({
  title: z.string(),
  subtitle: z.string(),
  svg: z.optional(z.string()),
  lists: z.readonly(z.array(z.object({ title: z.string(), items: z.readonly(z.array(notebookItemSchema)) }))),
}) satisfies z.ZodMiniType<ExportedNotebook>;

export const talkMinutesMax = 600;
export const talkTitleMax = 200;

/** Loose, so that changing an entry preserves what a later release has added to it. */
const talkEntrySchema = z.looseObject({
  isIncluded: z.optional(z.boolean()),
  position: z.optional(z.number().check(z.gte(0))),
  title: z.optional(z.string()),
  text: z.optional(z.string()),
  run: z.optional(z.record(z.string(), z.unknown())),
}) as z.ZodMiniType<TalkEntry>;

const talkMinutes = z.optional(z.int().check(z.gte(1), z.lte(talkMinutesMax)));

export const pathProgressSchema = z.object({
  at: z.optional(z.string()),
  worked: z.optional(z.string()),
  isOpen: z.boolean(),
  done: z.readonly(z.array(z.string())),
  choices: z.optional(z.record(z.string(), index)),
  runs: z.optional(z.record(z.string(), z.string())),
  notes: z.optional(z.record(z.string(), z.string())),
  chosen: z.optional(z.readonly(z.array(z.string()))),
  vocabulary: z.optional(z.string()),
  plans: z.optional(z.record(z.string(), z.readonly(z.array(derivedStepSchema)))),
  abstract: z.optional(z.string()),
  workedAt: z.optional(z.number()),
  readAt: z.optional(z.record(z.string(), z.number())),
  talk: z.optional(z.record(z.string(), talkEntrySchema)),
  talkMinutes,
}) satisfies z.ZodMiniType<PathProgress>;

export const progressChangeSchema = z.discriminatedUnion("field", [
  z.object({ field: z.enum(["at", "worked", "vocabulary", "abstract"]), value: z.optional(z.string()) }),
  z.object({ field: z.literal("isOpen"), value: z.optional(z.boolean()) }),
  z.object({ field: z.literal("chosen"), value: pathProgressSchema.shape.chosen }),
  z.object({ field: z.literal("workedAt"), value: z.optional(z.number()) }),
  z.object({ field: z.literal("readAt"), key: z.string(), value: z.optional(z.number()) }),
  z.object({ field: z.literal("done"), key: z.string(), value: z.optional(z.literal(true)) }),
  z.object({ field: z.literal("choices"), key: z.string(), value: z.optional(index) }),
  z.object({ field: z.literal("runs"), key: z.string(), value: z.optional(z.string()) }),
  z.object({ field: z.literal("notes"), key: z.string(), value: z.optional(z.string()) }),
  z.object({ field: z.literal("plans"), key: z.string(), value: z.optional(z.readonly(z.array(derivedStepSchema))) }),
  z.object({ field: z.literal("talk"), key: z.string(), value: z.optional(talkEntrySchema) }),
  z.object({ field: z.literal("talkMinutes"), value: talkMinutes }),
]) satisfies z.ZodMiniType<ProgressChange>;

const recallSchema = z.custom<Recall>((value) => Array.isArray((value as Partial<Recall> | undefined)?.questions));

/** The requests that both the extension and a website handle. */
export const pathCoreContract = {
  changeProgress: { params: z.object({ changes: z.readonly(z.array(progressChangeSchema)) }) },
  /** Returns the remarks on a reading. They come from our own parser, so only their outline is checked. */
  remarks: { params: z.object({ reading: z.string() }), result: remarksSchema },
  /** Returns the questions from the reader's last guide, if any are due. They too come from our own parser. */
  recall: { params: z.object({}), result: z.object({ recall: z.optional(recallSchema) }) },
  /** Stores the answer to one of them with the session that it came from. */
  recalled: { params: z.object({ session: z.string(), prediction: z.string(), choice: index }) },
  /** Saves the reader's notebook as a file. */
  exportNotebook: { params: notebookSchema },
} as const satisfies RpcContract;

export const pathEditorContract = {
  /** Asks for a page that is wide enough for two columns. */
  makeRoom: { params: z.object({}) },
} as const satisfies RpcContract;

/** The requests that the page handles. */
export const pathPageContract = {
  /** Updates the user's progress along the path after a command has changed it. */
  path: { params: pathProgressSchema },
  /** Shows a step or the guide, whichever screen the page has restored, and focuses its text. */
  showStep: { params: z.object({ at: z.optional(z.string()), isOpen: z.boolean() }) },
  /** Opens the path where the reader should continue. */
  resumePath: { params: z.object({}) },
  /** Unfolds the form that sends a question to the group. */
  askGroup: { params: z.object({}) },
  /** Supplies the stored progress, which another page or window may have changed. The screen stays as it is. */
  refreshPath: { params: pathProgressSchema },
} as const satisfies RpcContract;
