// The messages of the meeting view, which is part of a session's page, and of the dialog for questions and recaps.
import * as z from "zod/mini";
import type { RpcContract } from "./rpc";

const emptySchema = z.object({});

export const questionLengthMax = 2000;
export const authorLengthMax = 80;

export const newQuestionSchema = z.object({
  text: z.string().check(z.regex(/\S/), z.maxLength(questionLengthMax)),
  by: z.string().check(z.maxLength(authorLengthMax)),
  passage: z.optional(z.string()),
  lab: z.optional(z.string().check(z.regex(/^lab:[\w./#-]+$/))),
});

export const minutesEntrySchema = z.object({ text: z.string(), answered: z.boolean() });

const minutesChangeSchema = z.extend(minutesEntrySchema, {
  question: z.object({ id: z.string().check(z.regex(/^[\w.-]+$/)), text: z.string() }),
  base: minutesEntrySchema,
});

export const meetingEditorContract = {
  /** Removes the suggested simulation from the session and its meeting, for the whole group. */
  declineSimulation: { params: z.object({}) },
  /** Merges any changes into the stored minutes, and returns the result unless some of it may be private. */
  syncMinutes: {
    params: z.object({ changes: z.array(minutesChangeSchema) }),
    result: z.object({ minutes: z.optional(z.record(z.string(), minutesEntrySchema)) }),
  },
  /** Offers to move the season's private text out of its files. */
  movePrivateText: { params: emptySchema },
  /** Adds the questions to the session as discussion points, skipping duplicates. `now` determines their ids. */
  addPoints: { params: z.object({ questions: z.array(newQuestionSchema), now: z.optional(z.int().check(z.gte(0))) }) },
  /** Gives the page the whole window, or puts the window back. */
  fillWindow: { params: z.object({ isOn: z.boolean() }) },
  /** Stores the links that are given. If `publish` is set, then publishes the website, and reports the outcome. */
  finishMeeting: {
    params: z.object({
      slides: z.optional(z.string()),
      recording: z.optional(z.string()),
      publish: z.boolean(),
    }),
    result: z.object({ outcome: z.string() }),
  },
} as const satisfies RpcContract;

const groupSchema = z.object({
  /** Absent if no group is known to read the paper. A question can still be copied. */
  name: z.optional(z.string()),
  /** The email address, GitHub repository or chat channel that receives questions. */
  ask: z.optional(z.string()),
  canAddToAgenda: z.boolean(),
  /** Whether the group shares its folder through Git, so that an added question has to be committed. */
  isRepository: z.optional(z.boolean()),
  /** The name with which the member last signed a question. */
  member: z.string(),
});
export type Group = z.infer<typeof groupSchema>;

export const questionRouteSchema = z.enum(["agenda", "message", "copy"]);
export type QuestionRoute = z.infer<typeof questionRouteSchema>;

export const askHostContract = {
  /** Describes the group to which the page's questions go. */
  group: { params: emptySchema, result: groupSchema },
  /** Returns a sentence that tells the member what has happened, and what is left to do. */
  sendQuestion: {
    params: z.extend(newQuestionSchema, { route: questionRouteSchema }),
    result: z.object({ outcome: z.string() }),
  },
} as const satisfies RpcContract;

/** A session to which questions can be added. */
const agendaSessionSchema = z.object({
  uri: z.string(),
  /** The names by which links refer to the session, each of the form "SEASON/SESSION". */
  names: z.array(z.string()),
  /** The built-in guides to the session's papers, named in the same way. */
  guides: z.array(z.string()),
  season: z.string(),
  number: z.number(),
  title: z.string(),
  /** Whether this is the next meeting in its season (a series of meetings). */
  isNext: z.boolean(),
  /** Whether it has taken place or was cancelled. */
  isOver: z.boolean(),
  /** The URLs of its readings, and the chapters or sections that they cover. */
  links: z.array(z.string()),
  chapters: z.array(z.object({ first: z.string(), last: z.string() })),
  questions: z.array(z.string()),
  hasMinutes: z.boolean(),
  /** The names that are known in its season. */
  members: z.readonly(z.array(z.string())),
});
export type AgendaSession = z.infer<typeof agendaSessionSchema>;

const recapTopicSchema = z.object({
  text: z.string(),
  by: z.optional(z.string()),
  passage: z.optional(z.string()),
  isNote: z.optional(z.boolean()),
  lines: z.readonly(z.array(z.string())),
});

/** What was ticked in the paste box. `session` is a URI. */
const additionsSchema = z.object({
  questions: z.array(z.extend(newQuestionSchema, { session: z.string() })),
  recaps: z.array(z.object({ topics: z.readonly(z.array(recapTopicSchema)), session: z.string() })),
});
export type Additions = z.infer<typeof additionsSchema>;

export const questionsHostContract = {
  ready: { params: emptySchema, result: z.object({ sessions: z.array(agendaSessionSchema) }) },
  /** Closes the dialog on success, and updates the website if `publish` is set. */
  add: { params: z.extend(additionsSchema, { publish: z.boolean() }) },
  cancel: { params: emptySchema },
} as const satisfies RpcContract;
