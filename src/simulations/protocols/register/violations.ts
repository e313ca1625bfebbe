// Describes a stale read, and explains the counterexample for each rule.
import {
  type Counterexample,
  findStaleRead,
  type NodeId,
  nodeList,
  type Operation,
  operationValue,
  type Phrase,
  phrase,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import { quorumSize } from "./protocol";
import { clientOf, type RegisterTypes, valuePhrase } from "./state";

type Run = Counterexample<RegisterTypes>;

function staleSentence(read: Operation, newer: Operation): Phrase {
  const found = valuePhrase(operationValue(newer));
  const old = valuePhrase(read.output);
  if (newer.kind !== "read")
    return phrase`${clientOf(read.process)} read ${old}, although ${clientOf(newer.process)} had already finished writing ${found}.`;
  return newer.process === read.process
    ? phrase`${clientOf(read.process)} read ${found} and then an older value.`
    : phrase`${clientOf(read.process)} read ${old}, although ${clientOf(newer.process)} had already read ${found}.`;
}

export function describeStaleRead(_: unknown, view: Violation<RegisterTypes>): ViolationReport | undefined {
  const stale = findStaleRead(view.operations);
  if (!stale) return undefined;
  const followsRead = stale.newer.kind === "read";
  const title = followsRead ? "The second read goes back in time" : "The read misses a finished write";
  const text = followsRead
    ? "The first did not pass its value on."
    : `Two groups of ${quorumSize(view)} need not share a replica.`;
  return { sentence: staleSentence(stale.read, stale.newer), callout: { title, text }, on: ["later"] };
}

/** Returns the quorum of one phase of a replica's last read or write. */
function quorumOf({ steps }: Run, id: NodeId, kind: "read" | "write", phase: 1 | 2): readonly NodeId[] {
  const last = steps.findLast(({ previous }) => {
    const { operation } = previous.stateOf(id);
    return operation?.kind === kind && operation.phase === phase;
  });
  const responders = last?.previous.stateOf(id).operation?.heard ?? [];
  return [...new Set([...responders, ...(last?.envelope?.to === id ? [last.envelope.from] : [])])].sort();
}

export function explainDisjointQuorums(run: Run): Phrase {
  const stale = findStaleRead(run.operations, (_, newer) => newer.kind === "write");
  if (!stale) return [];
  const { read, newer } = stale;
  const stored = quorumOf(run, newer.process, "write", 2);
  const readQuorum = quorumOf(run, read.process, "read", 1);
  if (stored.some((id) => readQuorum.includes(id))) return [];
  return phrase`${clientOf(newer.process)}'s write of ${valuePhrase(operationValue(newer))} was complete when ${nodeList(
    stored,
  )} had it. ${clientOf(read.process)} then read from ${nodeList(readQuorum)}. The two quorums had no replica in common, so the read missed the write.`;
}

export function explainMissingWriteBack({ operations }: Run): Phrase {
  const stale = findStaleRead(operations, (_, newer) => newer.kind === "read");
  const found = stale && operationValue(stale.newer);
  const writer = operations.find(({ kind, input }) => kind === "write" && input === found)?.process;
  if (!stale || writer === undefined) return [];
  return phrase`${clientOf(stale.newer.process)} read ${valuePhrase(found)} while ${clientOf(
    writer,
  )} was still writing it, and did not write it back. The next read, by ${clientOf(
    stale.read.process,
  )}, asked replicas that the write had not reached, and found an older value.`;
}
