// The messages between the host and the history view, and the state from which that view is restored.
import * as z from "zod/mini";
import type { RpcContract } from "./rpc";

const emptySchema = z.object({});

/** A file's name, with either its text or the reason why it could not be read. */
const historyFile = z.object({
  name: z.string(),
  text: z.optional(z.string()),
  problem: z.optional(z.string()),
});
export type HistoryFile = z.infer<typeof historyFile>;

/** The requests that the extension host handles. */
export const historyHostContract = {
  /** The page has loaded and is listening. */
  ready: { params: emptySchema, result: historyFile },
  /** Opens the file as text at a 1-based line. */
  showLine: { params: z.object({ line: z.int() }) },
} as const satisfies RpcContract;

/** The requests that the page handles. */
export const historyPageContract = {
  /** The file changed. */
  show: { params: historyFile },
} as const satisfies RpcContract;

/** The user's choices and scroll position. Omitted fields take the view's defaults. */
export const historyStateSchema = z.object({
  version: z.literal(1),
  model: z.string(),
  specification: z.optional(z.string()),
  /** The initial value as typed, in JSON or as plain text. */
  initial: z.optional(z.string()),
  key: z.optional(z.string()),
  selected: z.optional(z.int()),
  perTime: z.optional(z.number()),
  left: z.optional(z.number()),
});
export type HistoryState = z.infer<typeof historyStateSchema>;
