// What each violation says and marks, and how a missing rule caused it.
import {
  type ClientEvent,
  type Counterexample,
  nodeList,
  type Phrase,
  phrase,
  type Trace,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { findOmittedItem } from "./properties";
import { clientAt, type DynamoTypes, mergedCartItems, type Rules } from "./state";

type State = World<DynamoTypes>;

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
  const { replicas, writeNodes, readNodes } = run.settings;
  const reader = run.steps.find((step) => step.recorded.length > 0 && omittedIn(step) !== undefined)?.node;
  return {
    sentence: phrase`The client read a cart without the ${valueRef(item)}, although the write that added it had completed.`,
    callout: {
      title: `The saved ${item} is missing from ${reader ? clientAt(reader) : "the reader"}'s cart`,
      text: !run.rules.clocks
        ? `The cart with the ${item} was discarded.`
        : writeNodes + readNodes > replicas
          ? `The ${item} was saved, but had not reached ${reader}.`
          : `${writeNodes} + ${readNodes} is not more than ${replicas}, so ${reader} need not have heard of the ${item}.`,
    },
    on: ["reader"],
  };
}

/** Names the nodes that held the omitted item and those that served the read. */
function disjointQuorums(run: Trace<DynamoTypes>): Phrase {
  const item = omittedIn(run);
  const event = run.steps.at(-1);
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
      : phrase`${quorums} ${standIn} had stood in for another node, so the two quorums did not overlap.`;
  },
  clocks: (run) => {
    const item = omittedIn(run) ?? "";
    const losers = run.missed.flatMap(({ node: id, stateOf }) =>
      id === undefined || mergedCartItems(stateOf(id).versions).includes(item) ? [] : [id],
    );
    return item === "" || losers.length === 0
      ? []
      : phrase`The ${valueRef(item)} was added concurrently with a write at another node. Here, a node keeps only one of two conflicting versions, and ${nodeList([...new Set(losers)])} discarded the one with the ${valueRef(item)}.`;
  },
};
