// What each violation says and marks, and how a missing rule caused it.
import {
  type ConsistencyModel,
  type Counterexample,
  findAnomaly,
  findStaleRead,
  type HistoryInvariant,
  joinList,
  nodeList,
  type Operation,
  operationValue,
  type Phrase,
  phrase,
  valueRef,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import {
  describeContradiction,
  findStory,
  LOOKBACK,
  markOf,
  screenText,
  timeWindow,
  versionRegressions,
  type VersionTransfer,
} from "./picture";
import { exemptionOf } from "./properties";
import { type Rules, sceneOf, type StoreTypes, type StoreWorld, stories, toDisplayText } from "./state";

const resultPhrase = (operation: Operation): Phrase =>
  phrase`“${valueRef(screenText(findStory(operation.object), operation).replace(/\.$/, ""))}”`;

/** Returns the client whose read exposes the anomaly, and the client whose writes it read. */
function readerAndWriter(
  world: StoreWorld,
  model: ConsistencyModel,
): { readonly reader: string; readonly writer: string } {
  const all = findAnomaly(world.operations, model);
  const reader = all.findLast(({ kind }) => kind === "read");
  const writer = all.findLast(({ kind, process }) => kind !== "read" && process !== reader?.process);
  return { reader: reader?.process ?? "Somebody", writer: writer?.process ?? "somebody" };
}

/**
 * Describes a violation of each model. An anomaly of an unusual shape falls back to listing the contradictory screens.
 */
const violations: Readonly<Record<ConsistencyModel, (world: StoreWorld) => Phrase>> = {
  linearizable: (world) => {
    const stale = findStaleRead(world.operations);
    if (stale)
      return phrase`${stale.read.process} was told ${resultPhrase(stale.read)}, although ${stale.newer.process} had already been told ${resultPhrase(stale.newer)}.`;
    const [one, other] = world.operations.filter(({ kind, output }) => kind === "cas" && output === true);
    return one && other
      ? phrase`${one.process} and ${other.process} were both told ${resultPhrase(one)}.`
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
      ? phrase`${stale.read.process} entered “${valueRef(toDisplayText(String(operationValue(stale.newer))))}” and was then told ${resultPhrase(stale.read)}.`
      : describeContradiction("read-your-writes", world);
  },
  "monotonic-reads": (world) => {
    const stale = findStaleRead(
      world.operations,
      (read, newer) => newer.process === read.process && newer.kind === "read",
    );
    return stale
      ? phrase`${stale.read.process} was told ${resultPhrase(stale.newer)} and later ${resultPhrase(stale.read)}.`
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
    phrase`${copy.id} has ${copy.value === null ? "no value" : phrase`“${valueRef(toDisplayText(copy.value))}”`}${other?.value === first?.value ? ` as version ${copy.number}` : ""}`;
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
    return phrase`${decided.envelope.to} accepted ${decided.envelope.from}'s request without asking the leader. ${stale.read.process} then asked ${answerEvent.envelope.from}, which had not heard of it, and was told ${resultPhrase(stale.read)}.`;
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
    return phrase`${answered.envelope.to} told ${answered.envelope.from} that the change was made before any other replica had it. ${stale.read.process} then got ${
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
    return phrase`${silent.node} saw version ${lastAnswer.message.version.number} at ${lastAnswer.from} and then asked ${second} without mentioning it. ${second} did not have that version yet, so it returned an older one.`;
  },
};

function anomalyInSight(view: Violation<StoreTypes>): Omit<ViolationReport, "sentence"> | undefined {
  const { visible } = timeWindow(view);
  const story = stories[view.settings.story];
  // Phones have no mark for each transfer, so the person at its end stands for it.
  const subjectOf = (one: VersionTransfer) =>
    sceneOf(view) ? (one.kind === "write" ? one.from : one.to) : markOf(one);
  const [newer, older] = versionRegressions(visible).at(-1) ?? [];
  if (newer && older) {
    const title = `${older.to} sees a new value, and then an old one`;
    return {
      on: [...new Set([older, newer].map(subjectOf))],
      callout: { title, text: `The change had not reached ${older.from} yet.` },
    };
  }
  const winners = visible.filter(({ kind, from, version }) => {
    const client = view.stateOf(from);
    return kind === "write" && client.role === "person" && client.seen >= version.number;
  });
  if (story.takes && winners.length > 1) {
    const title = `${joinList(winners.map(({ from }) => from))} both get ${story.object}`;
    return { on: winners.map(subjectOf), callout: { title, text: "Each replica decided on its own." } };
  }
  // Searching a long history takes longer than a frame.
  const stale = view.steps.length > LOOKBACK ? undefined : findStaleRead(view.operations);
  const answer = visible.findLast(
    ({ kind, to, version }) => kind === "answer" && to === stale?.read.process && version.value === stale.read.output,
  );
  if (!stale || !answer) return undefined;
  const text =
    stale.newer.kind === "read"
      ? `${stale.newer.process} had read a newer value, but ${answer.from} did not have it yet.`
      : `${stale.newer.process}'s write was confirmed before it had reached ${answer.from}.`;
  return { on: [subjectOf(answer)], callout: { title: `${answer.to}'s read is stale`, text } };
}

function describeAnomaly(_: unknown, view: Violation<StoreTypes>): ViolationReport | Phrase {
  const sentence = view.isFirst ? violations.linearizable(view) : [];
  const anomaly = anomalyInSight(view);
  return anomaly ? { sentence, ...anomaly } : sentence;
}

const titles: Readonly<Record<ConsistencyModel, string>> = {
  linearizable: "Linearizable: every read sees all completed writes",
  sequential: "Sequential: everybody sees the same order, perhaps late",
  causal: "Causal: nobody sees an effect before its cause",
  pram: "PRAM: everybody sees each person's writes in the order they were made",
  "read-your-writes": "Read your writes: nobody misses their own changes",
  "monotonic-reads": "Monotonic reads: nobody goes back in time",
  "monotonic-writes": "Monotonic writes: a person's second change is never seen before the first",
  "writes-follow-reads": "Writes follow reads: nobody sees a reply before the change it replies to",
};
export const models = Object.fromEntries(
  (Object.keys(titles) as ConsistencyModel[]).map((model): [string, HistoryInvariant<StoreTypes>] => [
    model,
    {
      ...exemptionOf(model),
      title: titles[model],
      history: model,
      violated: model === "linearizable" ? describeAnomaly : (_, world) => violations[model](world),
    },
  ]),
);
