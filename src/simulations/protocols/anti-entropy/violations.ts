// What each violation says and marks, and how a missing rule caused it.
import {
  type Counterexample,
  type NodeId,
  type Phrase,
  phrase,
  type Step,
  type Trace,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { valueMark } from "./picture";
import { findUnsharedEntry, unguardedPeer } from "./properties";
import { type AntiEntropyTypes, isNewerEntry, keyName, type Rules, valueName } from "./state";

type AntiEntropyWorld = World<AntiEntropyTypes>;

const entryPhrase = (entry: { readonly value: string } | undefined): Phrase =>
  entry ? phrase`“${valueRef(valueName(entry.value), entry.value)}”` : phrase`nothing`;

export function describeStaleReplica(view: Violation<AntiEntropyTypes>): ViolationReport | undefined {
  const found = findUnsharedEntry(view.states, view);
  if (!found) return describeSkippedKey(view);
  const { caller, peer, key, offered, held } = found;
  const text =
    held?.count === offered.count
      ? `Both are version ${held.count}, and nothing breaks the tie.`
      : view.stateOf(peer).lostValue
        ? `${peer} has gone back to an older value.`
        : `${peer} asked for the value, but got no push.`;
  return {
    sentence: phrase`${caller} offered ${entryPhrase(offered)} to ${peer}, but ${peer} still has ${entryPhrase(held)}.`,
    callout: { title: "They have met, and still disagree", text },
    on: [peer, caller].map((node) => valueMark(node, key, view.nodes)),
    conflict: true,
  };
}

/** Returns the values before and after a step that overwrote one. */
function overwrittenValues(before: AntiEntropyWorld | undefined, after: AntiEntropyWorld, self: NodeId) {
  const entries = after.states[self]?.entries ?? {};
  const key = Object.keys(entries).find((each) => {
    const held = before?.states[self]?.entries[each];
    return held && held.value !== entries[each]?.value;
  });
  return key === undefined ? undefined : { newer: before?.states[self]?.entries[key], older: entries[key] };
}

/** Describes the step, if it replaced a value with an older one. */
export function describeVersionRegression(view: Violation<AntiEntropyTypes>): ViolationReport | undefined {
  const { node, before } = view.step ?? {};
  if (node === undefined) return undefined;
  const { entries } = view.stateOf(node);
  const [key, newer] =
    Object.entries(before?.[node]?.entries ?? {}).find(([one, had]) => isNewerEntry(had, entries[one], view)) ?? [];
  if (key === undefined || !newer) return undefined;
  return {
    sentence: phrase`${node} replaced a newer value with the older ${entryPhrase(entries[key])}.`,
    callout: { title: "An older value is back", text: `A late message overwrote “${valueName(newer.value)}”.` },
    on: [valueMark(node, key, view.nodes)],
  };
}

export function describeStuckSession({ states }: AntiEntropyWorld): ViolationReport | undefined {
  const caller = Object.entries(states).find(([, state]) => unguardedPeer(state) !== undefined)?.[0];
  if (caller === undefined) return undefined;
  return {
    sentence: phrase`${caller} is waiting for a reply that will never come.`,
    callout: { title: `${caller} waits for ever`, text: `No reply will come, and ${caller} set no timeout.` },
    on: [caller],
  };
}

export const causes: Readonly<Record<Rules, (run: Counterexample<AntiEntropyTypes>) => Phrase>> = {
  dial: ({ missed, states, steps }) => {
    const pull = missed.find(({ node: self }) => states[self ?? ""]?.session);
    const question = pull?.sent[0];
    if (!question) return [];
    const lost = steps.find(({ kind }) => kind === "drop" || kind === "crash");
    return phrase`${question.from} contacted ${question.to} without connecting first, and so without starting a timeout. ${
      lost?.kind === "drop" ? "A message was lost" : "No reply came"
    }, and ${question.from} will never start another session.`;
  },
  alike: (last) => {
    const found = findUnsharedEntry(last.states, { nodes: Object.keys(last.states), rules: { alike: false } });
    if (!found?.held) return [];
    return phrase`${found.peer} and ${found.caller} each wrote ${valueRef(keyName(found.key))} once. Without a common tie-break, each kept its own value, so the replicas cannot converge until the next write.`;
  },
  later: (run) => {
    const event = run.steps.at(-1);
    const change = event?.node === undefined ? undefined : overwrittenValues(event.previous, run, event.node);
    const wrote = isWrittenMeanwhile(run, event);
    if (!event?.envelope || !change || !wrote) return [];
    return phrase`${event.envelope.to} wrote ${entryPhrase(change.newer)} while ${event.envelope.from}'s reply was in flight. The reply carried the older ${entryPhrase(change.older)}, and ${event.envelope.to} stored it without comparing versions.`;
  },
  push: (last) => {
    const found = findUnsharedEntry(last.states, { nodes: Object.keys(last.states), rules: { alike: true } });
    if (!found) return [];
    return phrase`${found.peer} saw that ${found.caller} had a newer value and requested it. But the session ended without a push, so ${found.peer} still lacks ${entryPhrase(found.offered)}.`;
  },
};

/** Returns whether the replica wrote between sending its Pull and receiving the Answer in the last step. */
function isWrittenMeanwhile({ steps }: Trace<AntiEntropyTypes>, last: Step<AntiEntropyTypes> | undefined): boolean {
  const pull = steps.findLastIndex(
    ({ node: self, sent }) => self === last?.node && sent.some(({ message }) => message.type === "Pull"),
  );
  return steps.slice(pull).some((step) => step.node === last?.node && step.request?.type === "write");
}

function describeSkippedKey({ states }: AntiEntropyWorld): ViolationReport | undefined {
  const [node, replica] = Object.entries(states).find(([, { skipped }]) => skipped !== null) ?? [];
  if (node === undefined || !replica?.skipped) return undefined;
  return {
    sentence: phrase`A pull went through ${node} without bringing the initiator up to date on ${valueRef(keyName(replica.skipped))}.`,
    on: [node],
  };
}
