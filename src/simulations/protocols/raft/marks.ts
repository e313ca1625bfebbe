// The ids and words that the parts of Raft's picture share. Guides light marks by these ids.
import type { CellMark, NodeId } from "../lab-kit";
import { clientId, commandName, type Entry, isCommand, isServer, type RaftWorld, termTint } from "./state";

/** The part of the logs that is drawn. */
export interface Span {
  /** The number of entries before the first column. */
  readonly skipped: number;
  readonly columns: number;
  /** A tiny cell has room only for its entry's term. */
  readonly size: "tiny" | "medium";
}

/** Longer logs show only their latest entries. */
export const columnsMax = 12;
/** In longer rows, a cell has room only for its entry's term. */
export const namedColumnsMax = 5;

export const longestLog = (states: RaftWorld["states"]): number =>
  Math.max(
    ...Object.values(states)
      .filter(isServer)
      .map(({ log }) => log.length),
  );

export const tintOf = (term: number): string | undefined => (term > 0 ? termTint(term) : undefined);

export const entryId = (server: NodeId, index: number): string => `${server} entry ${index}`;

export const clientMark = ({ states }: RaftWorld): string => (clientId in states ? clientId : "client");

/** Returns the cell of a log entry if it is sure to be drawn, and otherwise its server. */
export const entryMark = (server: NodeId, index: number, { states }: RaftWorld): string =>
  index <= longestLog(states) && index > longestLog(states) - columnsMax ? entryId(server, index) : server;

export function entryName({ command, members }: Entry): string {
  if (members) return members.length > 1 ? "joint" : "new";
  return command === "" ? "no-op" : commandName(command);
}

/** Returns what a cell says about an entry. */
export const entryContent = (entry: Entry, { size }: Span): { readonly text: string; readonly tint: string } => ({
  text: size === "tiny" ? `${entry.term}` : entryName(entry),
  tint: termTint(entry.term),
});

/** Draws a snapshot as one cell at its last index, labelled with the range of discarded entries that it covers. */
export function snapshotContent(entries: readonly Entry[], index: number, span: Span): Partial<CellMark> {
  const last = entries.at(-1);
  if (!last || index < entries.length) return { state: "unused" };
  const content = entryContent(span.size === "tiny" ? last : (entries.findLast(isCommand) ?? last), span);
  return { ...content, detail: span.size === "tiny" ? undefined : `1 to ${index}`, state: "context" };
}

export const nameOf = (entry: Entry): string => (isCommand(entry) ? `“${commandName(entry.command)}”` : "this entry");
