// The goals that the user has won and the designs that they have finished. A desktop editor gives each kind of tab its
// own browser storage, so the pages pool these through the extension.
import * as z from "zod/mini";
import type { JsonObject } from "#base/json";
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

export const winsPrefix = "idsrg.wins ";
export const goalPrefix = "goal ";

/** Returns each simulation's record in the progress file. A goal has its own entry, so that merging two keeps both. */
export const winRecords = ({ goals, inventions }: Wins): readonly (readonly [`idsrg.wins ${string}`, JsonObject])[] =>
  Object.keys({ ...goals, ...inventions }).flatMap((lab) => {
    const entries = (goals[lab] ?? []).map(([goal, moves, price]) => [
      goalPrefix + goal,
      price ? [moves, price] : [moves],
    ]);
    const record = { ...Object.fromEntries(entries), ...(inventions[lab] && { invention: inventions[lab] }) };
    return Object.keys(record).length > 0 ? [[`${winsPrefix}${lab}`, record] as const] : [];
  });

export const winsContract = {
  /** Adds a page's wins to those of all other pages, and returns the total. */
  poolWins: { params: winsSchema, result: winsSchema },
} as const satisfies RpcContract;
