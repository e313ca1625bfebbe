// The messages about the commentary that a language model has drafted on a paper.
import * as z from "zod/mini";
import type { Remarks } from "#reading/remarks/remark";
import type { RpcContract } from "./rpc";

const readingSchema = z.object({ reading: z.string() });
const markdown = z.string().check(z.maxLength(80_000));

export const remarksSchema = z.custom<Remarks>((value) =>
  Array.isArray((value as Partial<Remarks> | undefined)?.remarks),
);

const sentences = z.readonly(z.array(z.string()));

/** A model's simulation that has not passed yet, with what the next round needs. */
export const unfinishedSimulationSchema = z.object({
  consentKey: z.string(),
  model: z.string(),
  passage: z.optional(z.object({ start: z.int(), end: z.int() })),
  drafting: z.object({
    stage: z.enum(["check", "repair"]),
    parts: z.object({
      scope: z.string(),
      omissions: z.string(),
      source: z.string(),
      remarks: z.record(z.string(), z.string()),
    }),
    repairs: z.int(),
    reviews: z.int(),
    reviewedSource: z.optional(z.string()),
    findings: sentences,
    cosmetic: sentences,
    objections: sentences,
  }),
});
export type UnfinishedSimulation = z.infer<typeof unfinishedSimulationSchema>;

const commentarySchema = z.object({
  remarks: remarksSchema,
  model: z.string(),
  isFinished: z.boolean(),
  /** The passages whose remarks the reader has deleted, each with "…" between its fragments. */
  deleted: z.array(z.string()),
  /** Why the paper has no simulation, if a model has said that it cannot have one. */
  noProtocol: z.optional(z.string()),
  unfinished: z.optional(unfinishedSimulationSchema),
});
export type Commentary = z.infer<typeof commentarySchema>;

export const commentaryContract = {
  /** Returns the reader's own commentary, if they have one. `commentaryChanged` follows each change to it. */
  commentary: { params: readingSchema, result: z.object({ commentary: z.optional(commentarySchema) }) },
  /** Adds to its file, which the first call creates. */
  addToCommentary: {
    params: z.extend(readingSchema, {
      model: z.string(),
      brief: z.optional(markdown),
      remarks: z.readonly(z.array(z.object({ heading: z.string(), markdown }))),
      isFinished: z.boolean(),
      withdrawn: z.optional(z.readonly(z.array(markdown))),
    }),
  },
  /** Writes a simulation that has passed the gate beside the file, and adds its remarks. Returns its id. */
  addSimulation: {
    params: z.extend(readingSchema, {
      code: z.string().check(z.maxLength(200_000)),
      about: markdown,
      remarks: z.readonly(z.array(z.object({ heading: z.string(), markdown, follows: z.optional(z.string()) }))),
    }),
    result: z.object({ lab: z.string() }),
  },
  /** Stores the latest round of a simulation, or without `draft` discards it. So does adding the simulation. */
  keepSimulationDraft: { params: z.extend(readingSchema, { draft: z.optional(unfinishedSimulationSchema) }) },
  recordNoProtocol: { params: z.extend(readingSchema, { reason: z.string().check(z.maxLength(1000)) }) },
  /** Writes it as a guide folder, once the user has confirmed. */
  shareCommentary: { params: readingSchema },
  /** Opens the file that has the drafted remarks, which is the group's once they are shared. */
  correctCommentary: { params: z.extend(readingSchema, { remark: z.optional(z.string()) }) },
  /** Deletes a drafted remark. */
  deleteRemark: { params: z.extend(readingSchema, { remark: z.string() }) },
  /** Undoes the last `deleteRemark`. */
  restoreRemark: { params: readingSchema },
  /** Deletes the reader's own commentary and its simulations, once they have confirmed. */
  deleteCommentary: { params: readingSchema },
} as const satisfies RpcContract;

export const commentaryPageContract = { commentaryChanged: { params: readingSchema } } as const satisfies RpcContract;
