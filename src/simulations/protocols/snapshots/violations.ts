// The invariants, what their violations say, and how a missing rule causes them.
import {
  type Counterexample,
  type Definition,
  formatCount,
  listPhrase,
  phrase,
  type Phrase,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { statePhrase } from "./narration";
import { reachabilityOf, recordedTotal } from "./properties";
import { isConserved, isSnapshotComplete, type Process, type Rules, type SnapshotTypes } from "./state";

function describeWrongTotal(all: readonly Process[], view: Violation<SnapshotTypes>): ViolationReport {
  const { nodes, stateOf, settings, rules } = view;
  const total = recordedTotal(all);
  const item = settings.system;
  const sentence = phrase`The snapshot contains ${total === 0 ? `no ${item}` : formatCount(total, item)}, but the system always has exactly one.`;
  if (total === 0) {
    const overtaken = rules.order
      ? undefined
      : `The marker overtook the ${item}, so its receiver assumed that nothing was on the way.`;
    const text = rules.underWay ? overtaken : "It was in flight, and only the processes were recorded.";
    return { sentence, callout: { title: `The snapshot has no ${item}`, text }, on: ["channels"] };
  }
  const holders = nodes.filter((id) => isConserved(stateOf(id).recorded ?? "")).map((id) => `${id} copy`);
  return {
    sentence,
    callout: {
      title: `One ${item}, recorded ${total === 2 ? "twice" : `${total} times`}`,
      text: rules.first ? (rules.order ? undefined : "It overtook the marker.") : "It was sent ahead of the marker.",
    },
    on: holders.length > 1 ? holders : [...holders, "channels"],
  };
}

const describeUnreachableSnapshot = (all: readonly Process[], { states }: World<SnapshotTypes>): Phrase => {
  const statements = Object.entries(states).flatMap(([id, state]) => [
    phrase`${id} ${statePhrase(state.recorded ?? "")}`,
    ...state.underWay.map(({ content }) => phrase`${content} is in flight to ${id}`),
  ]);
  const isQuiet = all.every((state) => state.underWay.length === 0);
  return phrase`The snapshot says that ${listPhrase(isQuiet ? [...statements, "nothing is in flight"] : statements)}, but on reliable channels no reordering of this run passes through that state once the snapshot has begun.`;
};

export const causes: Readonly<Record<Rules, (run: Counterexample<SnapshotTypes>) => Phrase>> = {
  order: ({ steps }) => {
    const overtaken = steps.findLast(
      ({ envelope: marker, inFlight }) =>
        marker?.message.type === "Marker" &&
        inFlight.some(({ id, from, to }) => id < marker.id && from === marker.from && to === marker.to),
    )?.envelope;
    return overtaken
      ? phrase`${overtaken.from}'s marker overtook the token, so ${overtaken.to} closed the channel while the token was still in it. Neither a process nor a channel recorded the token.`
      : [];
  },
  first: ({ missed }) => {
    const first = missed[0]?.node;
    return first === undefined
      ? []
      : phrase`${first} recorded that it held the token, then sent the token ahead of its marker. The receiver therefore recorded the same token again.`;
  },
  underWay: ({ missed }) => {
    const lost = missed.at(-1);
    return !lost?.node || !lost.envelope
      ? []
      : phrase`The token was in flight from ${lost.envelope.from} to ${lost.node}, so neither held it when recording its state. Only the channel's state could have captured it.`;
  },
};

export const invariants: Definition<SnapshotTypes>["invariants"] = {
  consistent: {
    title: "Consistent global state: the recorded state could have occurred (Theorem 1)",
    applies: (all, config) => !isSnapshotComplete(all) || reachabilityOf(all, config) !== "uncertain",
    exemption: "The recorded state matches one that the system may have left before the snapshot began.",
    holds: (all, config) => !isSnapshotComplete(all) || reachabilityOf(all, config) === "reachable",
    violated: describeUnreachableSnapshot,
  },
  total: {
    title: "A complete snapshot contains exactly one token",
    holds: (all, { settings }) => settings.system === "letters" || !isSnapshotComplete(all) || recordedTotal(all) === 1,
    exercised: ({ system }) => system !== "letters",
    violated: describeWrongTotal,
  },
};
