// The goals that the user has won and the designs that they have finished. A desktop editor gives each kind of tab its
// own browser storage, so the pages pool these through the extension.
import * as z from "zod/mini";
import type { RpcContract } from "./rpc";

/** For each goal that has been won: its id, the fewest moves, and what those moves were. */
export const goalWinsSchema = z.array(z.tuple([z.string(), z.number(), z.optional(z.nullable(z.string()))]));

/** The fields of a `Game` that the brief reports, and when it was finished, in milliseconds since 1970. */
export const inventionSchema = z.object({
  design: z.array(z.string()),
  beaten: z.array(z.string()),
  remedy: z.optional(z.string()),
  finishedAt: z.optional(z.number()),
});

/** Both tables are keyed by the simulation's id. */
export const winsSchema = z.object({
  goals: z.record(z.string(), goalWinsSchema),
  inventions: z.record(z.string(), inventionSchema),
});
export type Wins = z.infer<typeof winsSchema>;

export const winsContract = {
  /** Adds a page's wins to those of all other pages, and returns the total. */
  poolWins: { params: winsSchema, result: winsSchema },
} as const satisfies RpcContract;
