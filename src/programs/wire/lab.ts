// The messages between the extension host and a simulation panel. A session is the Markdown file for one meeting.
import * as z from "zod/mini";
import type { ProgramRequest } from "#simulator/lab-kit/charts/program-experiment";
import { type CallCapture, grpcDemoCalls } from "#simulator/lab-kit/charts/grpc-demo-call";
import type { ClockReading } from "#simulator/lab-kit/charts/clock-reading";
import { userLabCodeSchema } from "./user-lab-code";
import { paperLocationSchema } from "./paper-target";
import { noteBacklinkSchema } from "./note-backlink";
import type { RpcContract } from "./rpc";
import { labTarget, savedLabSchema } from "./run";
import { winsContract } from "./wins";

const emptySchema = z.object({});
const statusSchema = z.object({ said: z.string() });
const text = z.string().check(z.maxLength(10_000));
const frame = z.object({
  from: z.enum(["client", "server"]),
  type: text,
  stream: z.number(),
  flags: z.readonly(z.array(text)),
  fields: z.record(text, text),
});
const capture = z.object({
  software: text,
  frames: z.readonly(z.array(frame).check(z.maxLength(1000))),
  told: text,
}) satisfies z.ZodMiniType<CallCapture>;
const clockReading = z.object({
  at: z.number(),
  corrected: z.number(),
  offset: z.number(),
  dispersion: z.number(),
  delay: z.number(),
}) satisfies z.ZodMiniType<ClockReading>;
/** A sentence that links to a simulation, identified by the URI of its session and its anchor in that session. */
export const linkingSentenceSchema = z.object({
  session: z.string(),
  anchor: z.string(),
  scenario: z.string(),
  moment: z.optional(z.string()),
  step: z.optional(z.int()),
});
export type LinkingSentence = z.infer<typeof linkingSentenceSchema>;

const realRequest = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("call"), call: z.enum(grpcDemoCalls) }),
  z.object({ kind: z.literal("clock") }),
]) satisfies z.ZodMiniType<ProgramRequest>;

export const userLabProblemSchema = z.object({
  reason: text,
  place: z.optional(z.object({ path: z.string(), line: z.int() })),
  /** Whether the simulation had to be stopped for good, because it hung or ran out of memory. */
  hasHung: z.optional(z.boolean()),
});

/** A `SourceError` as data. The path is relative to the simulation's folder. */
export type UserLabProblem = Readonly<z.infer<typeof userLabProblemSchema>>;

/** The requests that both the extension and a website handle. */
export const labCoreContract = {
  /** Returns a workspace simulation's code. Rejects if it does not compile or may not run. */
  codeOf: { params: z.object({ lab: z.string() }), result: userLabCodeSchema },
  /**
   * Sent when the panel has loaded and is listening. `kept` is the Unix time in milliseconds at which the panel last
   * saved its own state, or null. The result specifies the run to open or resume.
   */
  ready: {
    params: z.object({ kept: z.nullable(z.number()) }),
    result: z.object({ target: z.nullable(labTarget), saved: z.nullable(savedLabSchema) }),
  },
  /** Reports the current run and step, so that the Continue Reading command can return to them. */
  place: { params: savedLabSchema },
  /** Opens a session, optionally at an anchor. */
  openSession: { params: z.object({ session: z.string(), anchor: z.optional(z.string()) }) },
  /**
   * Returns the sentences that link to this simulation. Call it after the first paint, because it may load sessions.
   */
  sentences: { params: emptySchema, result: z.object({ sentences: z.array(linkingSentenceSchema) }) },
  /**
   * Returns whether a reading session lists the simulation's paper. Call it after the first paint, because it may load
   * sessions.
   */
  hasPaper: { params: emptySchema, result: z.object({ has: z.boolean() }) },
  /** Opens the simulation's paper at a place such as "§2.1". */
  openPaper: { params: z.object({ place: paperLocationSchema }) },
  /**
   * Copies a run as a link or a fenced block, or saves it as a file. Returns a status message, which is empty if
   * cancelled.
   */
  share: {
    params: z.object({ how: z.enum(["link", "fence", "file"]), run: labTarget, title: z.string() }),
    result: statusSchema,
  },
  /** Asks where to save an export, and saves it. PNG data is base64-encoded. */
  exportAs: {
    params: z.object({ kind: z.enum(["svg", "png", "json", "shiviz", "csv"]), data: z.string(), name: z.string() }),
    result: statusSchema,
  },
  /** Returns the latest thread of questions that were asked in this simulation's tab, in the form of a note's body. */
  savedThread: { params: emptySchema, result: z.object({ thread: z.string() }) },
  /** Stores the tab's thread. `base` is the version that it continues. */
  saveThread: { params: z.object({ base: z.string(), thread: z.string() }) },
  /** Puts text on the clipboard. */
  copy: { params: z.object({ text: z.string() }) },
} as const satisfies RpcContract;

export const realProgramContract = {
  /** Explains why this host cannot run the gRPC demo or read its clock through chrony, or returns null if it can. */
  whyNothingReal: { params: emptySchema, result: z.object({ why: z.nullable(z.string()) }) },
  /**
   * Runs the gRPC demo or chrony on the host's machine, at the user's request. Resolves once the program has exited.
   */
  askReal: { params: realRequest, result: z.union([capture, clockReading]) },
  stopReal: { params: emptySchema },
} as const satisfies RpcContract;

/** The requests that only the extension handles. */
export const labEditorContract = {
  ...winsContract,
  ...realProgramContract,
  /**
   * Reports the result of trying a new version of a workspace simulation. `problem` is null on success; otherwise its
   * path is relative to the simulation's folder.
   */
  ran: {
    params: z.object({
      lab: z.string(),
      version: z.int(),
      problem: z.nullable(userLabProblemSchema),
    }),
  },
  /** Copies this built-in simulation into the workspace, and opens the copy where it enforces a rule. */
  openSource: { params: z.object({ rule: z.string().check(z.regex(/^[\w-]{1,100}$/)) }) },
  /** Offers the list of exercises. */
  startExercise: { params: emptySchema },
  /** Returns the user's notes that link to this simulation. */
  notes: { params: emptySchema, result: z.object({ notes: z.array(noteBacklinkSchema) }) },
} as const satisfies RpcContract;

export const labHostContract = { ...labCoreContract, ...labEditorContract };

const ofLab = { lab: z.string() };

/** The requests of the run in a session's pane. A pane can show any simulation, so they name it where that matters. */
export const paneRunCoreContract = {
  keepRun: labCoreContract.place,
  share: labCoreContract.share,
  exportAs: labCoreContract.exportAs,
  labHasPaper: { ...labCoreContract.hasPaper, params: z.object(ofLab) },
  openLabPaper: { params: z.extend(labCoreContract.openPaper.params, ofLab) },
} as const satisfies RpcContract;

/** Those that only the extension handles. */
export const paneRunEditorContract = {
  ...realProgramContract,
  ran: labEditorContract.ran,
  /** Compiles a simulation that is not a file yet, as NAME.lab.ts. The page may run the code only in the sandbox. */
  compileDraft: {
    params: z.object({ lab: z.string().check(z.regex(/^[\w-]{1,200}$/)), text: z.string() }),
    result: z.union([z.object({ code: userLabCodeSchema }), z.object({ problem: userLabProblemSchema })]),
  },
  startExercise: labEditorContract.startExercise,
  /** Returns the host's copy of a simulation's run, if it was saved after `kept`, as it may be before a reload. */
  laterRun: {
    params: z.object({ ...ofLab, kept: z.number() }),
    result: z.object({ saved: z.nullable(savedLabSchema) }),
  },
  labNotes: { ...labEditorContract.notes, params: z.object(ofLab) },
  openLabSession: { params: z.extend(labCoreContract.openSession.params, ofLab) },
  openLabSource: { params: z.extend(labEditorContract.openSource.params, ofLab) },
} as const satisfies RpcContract;

/** The requests that the panel handles. */
export const labPageContract = {
  show: { params: labTarget },
  /**
   * Returns the displayed run as a link target without default values, or null before a run is drawn. A published
   * website stores it in the page's URL.
   */
  shownRun: { params: emptySchema, result: z.object({ run: z.nullable(labTarget) }) },
  /** The simulation's file was saved. */
  codeChanged: { params: userLabCodeSchema },
  /** The simulation's file was saved, and does not compile. */
  codeFailed: { params: userLabProblemSchema },
} as const satisfies RpcContract;
