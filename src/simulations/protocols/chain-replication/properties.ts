// Strong consistency (§2) and the invariants of the servers' histories (§3.1). A crash erases a server's history, so
// histories are also compared with the order in which the heads accepted their updates.
import {
  type Assumption,
  type ClientEvent,
  type HistoryVariables,
  type NodeId,
  type Operation,
  operationValue,
  type Snapshot,
  type Value,
  type World,
} from "../lab-kit";
import { type ChainTypes, lastUpdate, master, readerName, sequenceOf } from "./state";

/** Returns the updates in the value that an operation wrote or read. */
export const updatesIn = (operation: Operation): readonly number[] => updatesOf(operationValue(operation));
const updatesOf = (content: Value | undefined): readonly number[] =>
  typeof content === "string" ? content.split(", ").map(Number) : [];

/** Returns whether each update appears once, directly after the one that it was numbered to follow. */
export const isInSequence = (updates: readonly number[]): boolean =>
  updates.every((update, at) => sequenceOf(update) === at + 1);

/**
 * Strong consistency for an object that only grows (§2). A query returns a history that some head has had, and that
 * extends every history that was confirmed or returned before. It must also be in sequence, because a new head may have
 * built on a damaged one. Treating updates as plain writes would let one overwrite another.
 */
export function isSingleCopy(events: readonly ClientEvent[]): boolean {
  const written = new Set<Value>([null]);
  const writes = new Map<NodeId, Value>();
  /** The histories that have been confirmed or returned, and how many there were when each query began. */
  const visible = [] as (readonly number[])[];
  const required = new Map<NodeId, number>();
  for (const event of events) {
    const { client } = event;
    if (event.type === "answer") {
      const content = writes.get(client) ?? event.output;
      const updates = updatesOf(content);
      const earlier = visible.slice(0, required.get(client) ?? 0);
      if (!written.has(content) || earlier.some((past) => past.some((one, at) => one !== updates[at]))) return false;
      if (!writes.has(client) && !isInSequence(updates)) return false;
      visible.push(updates);
    } else if (event.kind === "read") required.set(client, visible.length);
    else {
      written.add(event.input);
      writes.set(client, event.input);
    }
  }
  return true;
}

/** Returns the sequence numbers that are missing before the highest one. */
export const missingUpdates = (updates: readonly number[]): readonly number[] =>
  Array.from({ length: Math.max(0, ...updates.map(sequenceOf)) }, (_, at) => at + 1).filter(
    (number) => !updates.some((update) => sequenceOf(update) === number),
  );

interface StaleRead {
  readonly server: NodeId;
  readonly found: readonly number[];
  readonly missing: readonly number[];
  /** An operation that completed before the read began, and wrote or returned the missing updates. */
  readonly newer?: Operation;
}

/** Returns the reads that miss an update, in order. */
export function staleReadsIn(world: ChainWorld): readonly StaleRead[] {
  const operations = world.operations.filter(({ returned }) => returned !== undefined);
  return operations.flatMap((read): StaleRead | [] => {
    if (read.kind !== "read") return [];
    const found = updatesIn(read);
    const server = read.process.slice(readerName("").length);
    const gaps = missingUpdates(found);
    if (gaps.length > 0) return { server, found, missing: gaps };
    for (const newer of operations) {
      const missing = updatesIn(newer).filter((update) => !found.includes(update));
      if ((newer.returned ?? Infinity) < read.invoked && missing.length > 0) return { server, found, missing, newer };
    }
    return [];
  });
}

export type ChainWorld = World<ChainTypes>;

export type Chain = Snapshot<ChainTypes>;

const numberBefore = (update: number): number => (sequenceOf(update) > 1 ? update - 1 : 0);

export const historyVariables: HistoryVariables<ChainTypes> = {
  takeovers: (past, { request, before }) =>
    request?.type === "update" && lastUpdate(before) !== numberBefore(request.update)
      ? [...past, { update: request.update, follows: before.history }]
      : past,
};

/** Returns the end of the history to which the head appended an update. Anything earlier lies behind those updates. */
function builtOn(update: number, { states }: Chain): readonly number[] {
  const takeovers = Object.values(states).flatMap((state) => state.takeovers);
  const previous = numberBefore(update);
  return takeovers.find((one) => one.update === update)?.follows ?? (previous === 0 ? [] : [previous]);
}

/** Returns the update that the head applied just before this one, or 0 if there was none. */
const updateBefore = (update: number, chain: Chain): number => builtOn(update, chain).at(-1) ?? 0;

/** Returns all the updates that this one builds on, oldest first. */
export function updatesBefore(update: number, chain: Chain): readonly number[] {
  const latest = builtOn(update, chain);
  const previous = numberBefore(update);
  return latest.length === 1 && latest[0] === previous ? [...updatesBefore(previous, chain), previous] : latest;
}

/** Finds an update that a server applied without one that it builds on. */
export function findGap(chain: Chain) {
  for (const [node, { history }] of Object.entries(chain.states)) {
    const update = history.find((one, at) => builtOn(one, chain).some((past) => !history.slice(0, at).includes(past)));
    if (update !== undefined) return { node, history, update };
  }
  return undefined;
}

/** Finds a server whose history is not a prefix of that of the running server `before` it, or of any head's. */
export function findStrayHistory(chain: Chain): { readonly node: string; readonly before?: string } | undefined {
  const { stateOf, states } = chain;
  const servers = stateOf(master).chain.filter((id) => stateOf(id).member);
  for (const [at, node] of servers.entries()) {
    const before = servers[at - 1] ?? node;
    if (stateOf(node).history.some((one, index) => one !== stateOf(before).history[index])) return { node, before };
  }
  const node = Object.keys(states).find((id) =>
    stateOf(id).history.some((one, at, history) => updateBefore(one, chain) !== (history[at - 1] ?? 0)),
  );
  return node === undefined ? undefined : { node };
}

export const assumptions: Readonly<Record<string, Assumption<ChainTypes>>> = {
  reliable: { that: "no message is lost or duplicated", section: "§3", excludes: ["drop", "duplicate"] },
  master: {
    that: "the master never fails",
    section: "§3.1",
    excludes: ["crash"],
    when: ({ node }) => node === master,
    invariants: [],
  },
  survivor: {
    that: "at least one server of the chain survives",
    section: "§3",
    excludes: ["crash"],
    when: ({ states }) => !Object.values(states).some(({ member }) => member),
    invariants: [],
  },
};
