// Checks that reads see completed writes, and explains how each missing rule lets a read miss one.
import {
  type ClientEvent,
  type Counterexample,
  nodeList,
  nodeRef,
  phrase,
  type Phrase,
  type Trace,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import type { DynamoTypes, Request, Rules } from "./state";
import { mergedCartItems } from "./versions";

type State = World<DynamoTypes>;

const removalPrefix = "remove ";

/** How a write appears in the client history: the item added, "remove" and the item removed, or null for a merge. */
export const historyInputOf = (request: Request): string | null =>
  request.type === "add" ? request.item : request.type === "remove" ? `${removalPrefix}${request.item}` : null;

/**
 * Returns the first item that a read wrongly omitted. A read must include every item whose addition completed before
 * the read began. A removal lifts that obligation for its own item, and only for additions that began before it.
 */
export function findOmittedItem(events: readonly ClientEvent[]): string | undefined {
  /** The items that no client has tried to remove since they were added, keyed by the client that added them. */
  const additions = new Map<string, string>();
  const completed: string[] = [];
  /** By reader, the writers that had completed when the read began. */
  const owed = new Map<string, readonly string[]>();
  for (const event of events) {
    const { client } = event;
    if (event.type === "answer") {
      const cart = String(event.output ?? "").split(", ");
      const items = owed.get(client)?.flatMap((writer) => additions.get(writer) ?? []);
      const omitted = items?.find((item) => !cart.includes(item));
      if (omitted !== undefined) return omitted;
      completed.push(client);
    } else if (event.kind === "read") owed.set(client, [...completed]);
    else if (typeof event.input === "string") recordWrite(additions, client, event.input);
  }
  return undefined;
}

function recordWrite(additions: Map<string, string>, client: string, input: string): void {
  if (!input.startsWith(removalPrefix)) additions.set(client, input);
  else for (const [writer, item] of additions) if (input === `${removalPrefix}${item}`) additions.delete(writer);
}

function omittedIn({ operations }: State): string | undefined {
  const events: ClientEvent[] = [];
  for (const { process: client, object, kind, input, output = null, invoked, returned } of operations) {
    events[invoked] = { type: "call", client, object, kind: kind === "read" ? kind : "write", input };
    if (returned !== undefined) events[returned] = { type: "answer", client, output };
  }
  return findOmittedItem(Object.values(events));
}

export function reportStaleRead(run: Violation<DynamoTypes>): ViolationReport | undefined {
  const item = omittedIn(run);
  if (item === undefined) return undefined;
  const reader = run.steps.find((step) => step.recorded.length > 0 && omittedIn(step) !== undefined)?.node;
  return {
    sentence: phrase`The client read a cart without the ${valueRef(item)}, although the write that added it had completed.`,
    callout: {
      title: "The read misses a saved write",
      text: run.rules.clocks
        ? `The ${item} was saved, but had not reached ${reader}.`
        : `The cart with the ${item} was discarded.`,
    },
    on: [`${reader} cart 0`],
  };
}

/** Names the nodes that held the omitted item and those that served the read. */
function disjointQuorums(run: Trace<DynamoTypes>): Phrase {
  const [item, event] = [omittedIn(run), run.steps.at(-1)];
  if (item === undefined || event?.node === undefined) return [];
  const operation = event.before[event.node]?.operation;
  const readers = operation && event.envelope ? [...operation.heard, event.envelope.from].sort() : [event.node];
  const holders = Object.entries(run.states).flatMap(([id, state]) =>
    mergedCartItems([...state.versions, ...state.hints.map(({ version }) => version)]).includes(item) ? [id] : [],
  );
  return phrase`${nodeList(holders)} had stored the ${valueRef(item)}, but the read was served by ${nodeList(readers)}${readers.length === 1 ? " alone" : ""}.`;
}

export const causes: Readonly<Record<Rules, (run: Counterexample<DynamoTypes>) => Phrase>> = {
  overlap: (run) => {
    const quorums = disjointQuorums(run);
    return quorums.length === 0 ? [] : phrase`${quorums} Unless R + W > N, a read quorum can miss a write quorum.`;
  },
  usual: (run) => {
    const standIn = run.missed.find(({ sent }) => sent.length > 0)?.sent[0]?.to;
    const quorums = disjointQuorums(run);
    return quorums.length === 0 || standIn === undefined
      ? []
      : phrase`${quorums} ${nodeRef(standIn)} had stood in for another node, so the two quorums did not overlap.`;
  },
  clocks: (run) => {
    const item = omittedIn(run) ?? "";
    const losers = run.missed.flatMap(({ node: id, stateOf }) =>
      id === undefined || mergedCartItems(stateOf(id).versions).includes(item) ? [] : [id],
    );
    return item === "" || losers.length === 0
      ? []
      : phrase`The ${valueRef(item)} was added concurrently with a write at another node. Without vector clocks, a node keeps only one of two conflicting versions, and ${nodeList([...new Set(losers)])} discarded the one with the ${valueRef(item)}.`;
  },
};
