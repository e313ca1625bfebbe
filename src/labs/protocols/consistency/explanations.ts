// Describes each anomaly as its users saw it, and explains the counterexample for each rule.
import {
  type ConsistencyModel,
  type Counterexample,
  findAnomaly,
  findStaleRead,
  nodeList,
  nodeRef,
  type Operation,
  operationValue,
  phrase,
  type Phrase,
  valueRef,
} from "../lab-kit";
import type { Client, Replica, Rules, StoreTypes, StoreWorld } from "./protocol";
import { describeContradiction, findStory, screenText } from "./screens";
import { toDisplayText } from "./stories";

const resultPhrase = (operation: Operation): Phrase =>
  phrase`“${valueRef(screenText(findStory(operation.object), operation).replace(/\.$/, ""))}”`;
const clientPhrase = ({ process }: Operation): Phrase => [nodeRef(process)];

/** Returns the client whose read exposes the anomaly, and the client whose writes it read. */
function readerAndWriter(
  world: StoreWorld,
  model: ConsistencyModel,
): { readonly reader: Phrase; readonly writer: Phrase } {
  const all = findAnomaly(world.operations, model);
  const reader = all.findLast(({ kind }) => kind === "read");
  const writer = all.findLast(({ kind, process }) => kind !== "read" && process !== reader?.process);
  return {
    reader: reader ? clientPhrase(reader) : phrase`Somebody`,
    writer: writer ? clientPhrase(writer) : phrase`somebody`,
  };
}

/**
 * Describes a violation of each model. An anomaly of an unusual shape falls back to listing the contradictory screens.
 */
export const violations: Readonly<Record<ConsistencyModel, (world: StoreWorld) => Phrase>> = {
  linearizable: (world) => {
    const stale = findStaleRead(world.operations);
    if (stale)
      return phrase`${clientPhrase(stale.read)} was told ${resultPhrase(stale.read)}, although ${clientPhrase(
        stale.newer,
      )} had already been told ${resultPhrase(stale.newer)}.`;
    const [one, other] = world.operations.filter(({ kind, output }) => kind === "cas" && output === true);
    return one && other
      ? phrase`${clientPhrase(one)} and ${clientPhrase(other)} were both told ${resultPhrase(one)}.`
      : describeContradiction("linearizable", world);
  },
  sequential: (world) => {
    const people = findAnomaly(world.operations, "sequential").map(({ process }) => process);
    return phrase`No single order of the changes explains what ${nodeList([...new Set(people)])} were told.`;
  },
  causal: (world) => {
    const { reader } = readerAndWriter(world, "causal");
    return phrase`${reader} saw a change but not the change that led to it.`;
  },
  pram: (world) => {
    const { reader, writer } = readerAndWriter(world, "pram");
    return phrase`${reader} saw ${writer}'s changes in the wrong order.`;
  },
  "read-your-writes": (world) => {
    const stale = findStaleRead(
      world.operations,
      (read, newer) => newer.process === read.process && newer.kind !== "read",
    );
    return stale
      ? phrase`${clientPhrase(stale.read)} entered “${valueRef(toDisplayText(String(operationValue(stale.newer))))}” and was then told ${resultPhrase(stale.read)}.`
      : describeContradiction("read-your-writes", world);
  },
  "monotonic-reads": (world) => {
    const stale = findStaleRead(
      world.operations,
      (read, newer) => newer.process === read.process && newer.kind === "read",
    );
    return stale
      ? phrase`${clientPhrase(stale.read)} was told ${resultPhrase(stale.newer)} and later ${resultPhrase(stale.read)}.`
      : describeContradiction("monotonic-reads", world);
  },
  "monotonic-writes": (world) => {
    const { reader, writer } = readerAndWriter(world, "monotonic-writes");
    return phrase`${reader} saw ${writer}'s second change before the first.`;
  },
  "writes-follow-reads": (world) => {
    const { reader, writer } = readerAndWriter(world, "writes-follow-reads");
    return phrase`${reader} saw ${writer}'s reply before the change it replies to.`;
  },
};

export function describeDivergence({ states }: StoreWorld): Phrase {
  const copies = Object.entries(states).flatMap(([id, state]) =>
    state.role === "replica" ? [{ id, ...state.copy }] : [],
  );
  const [first] = copies;
  const other = copies.find((copy) => copy.value !== first?.value || copy.number !== first.number);
  const describeCopy = (copy: (typeof copies)[number]): Phrase =>
    phrase`${nodeRef(copy.id)} has ${copy.value === null ? "no value" : phrase`“${valueRef(toDisplayText(copy.value))}”`}${other?.value === first?.value ? ` as version ${copy.number}` : ""}`;
  return first && other
    ? phrase`No messages are in flight, but ${describeCopy(first)} and ${describeCopy(other)}.`
    : [];
}

export const causes: Readonly<Record<Rules, (run: Counterexample<StoreTypes>) => Phrase>> = {
  oneLeader: ({ operations, missed: [decided], steps }) => {
    const stale = findStaleRead(operations);
    const answerEvent = steps.findLast(
      ({ node: at, envelope }) => at === stale?.read.process && envelope?.message.type === "Answer",
    );
    if (!stale || !decided?.envelope || !answerEvent?.envelope) return [];
    return phrase`${nodeRef(decided.envelope.to)} accepted ${nodeRef(
      decided.envelope.from,
    )}'s request without asking the leader. ${clientPhrase(stale.read)} then asked ${nodeRef(
      answerEvent.envelope.from,
    )}, which had not heard of it, and was told ${resultPhrase(stale.read)}.`;
  },
  majority: ({ operations, missed: [answered], steps }) => {
    const stale = findStaleRead(operations, (read, newer) => newer.process === read.process);
    if (!stale || !answered?.envelope) return [];
    const responders = steps.flatMap(({ node: at, envelope }) =>
      at === stale.read.process &&
      envelope?.message.type === "Answer" &&
      envelope.message.version.value === stale.read.output
        ? [envelope.from]
        : [],
    );
    return phrase`${nodeRef(answered.envelope.to)} told ${nodeRef(
      answered.envelope.from,
    )} that the change was made before any other replica had it. ${clientPhrase(stale.read)} then got ${
      responders.length === 1 ? "an answer" : "answers"
    } from ${nodeList(responders)}, ${responders.length === 1 ? "which did not know" : "and neither knew"} of it.`;
  },
  carryNumber: ({ missed, steps }) => {
    const silent = missed.at(-1);
    const second = silent?.sent[0]?.to;
    const lastAnswer = steps.findLast(
      ({ index, node: at, envelope }) =>
        at === silent?.node && index < (silent?.index ?? 0) && envelope?.message.type === "Answer",
    )?.envelope;
    if (silent?.node === undefined || second === undefined || lastAnswer?.message.type !== "Answer") return [];
    return phrase`${nodeRef(silent.node)} saw version ${lastAnswer.message.version.number} at ${nodeRef(
      lastAnswer.from,
    )} and then asked ${nodeRef(second)} without mentioning it. ${nodeRef(second)} did not have that version yet, so it returned an older one.`;
  },
};

/** Whether the replicas agree, or still have something to send. */
export function isConverging(all: readonly (Replica | Pick<Client, "role">)[]): boolean {
  const copies = all.filter((state) => state.role === "replica");
  const [first] = copies;
  return (
    copies.some(({ queue, retries }) => queue.length > 0 || Boolean(retries?.outbox.length)) ||
    copies.every(({ copy }) => copy.number === first?.copy.number && copy.value === first.copy.value)
  );
}
