// Describes a disagreement, and explains why each rule prevents one.
import { type Counterexample, nodeList, type Phrase, phrase, type Violation, type ViolationReport } from "../lab-kit";
import { idOf, standsIn } from "./stands";
import { binaryValues, type FlpTypes, type Rules, type Value, valueName } from "./state";

type FailedRun = Counterexample<FlpTypes>;

export function describeDisagreement(_: unknown, view: Violation<FlpTypes>): Phrase | ViolationReport {
  const { nodes, stateOf, rules } = view;
  const deciders = (value: Value): Phrase => nodeList(nodes.filter((id) => stateOf(id).decisions.includes(value)));
  const sentence = phrase`${deciders(0)} decided on tea, but ${deciders(1)} decided on coffee.`;
  const [zero, one] = binaryValues.map((value) =>
    standsIn(view).find((stand) => stand.kind === "Decision" && stand.value === value),
  );
  if (!zero || !one) return sentence;
  const text = !rules.equal
    ? "One process voted for a value that nobody else preferred."
    : rules.two
      ? undefined
      : "A single vote was enough to decide.";
  return {
    sentence,
    callout: { title: `${zero.node} decided on tea, but ${one.node} on coffee`, text },
    on: [idOf(zero), idOf(one)],
  };
}

/** Returns the decisions reached by counting votes, earliest round first. */
const decisions = ({ steps }: FailedRun) =>
  steps
    .flatMap(({ node: by, sent, stateOf }) => {
      const message = sent.at(-1)?.message;
      return by !== undefined && message?.type === "Decision"
        ? [{ by, value: message.value, round: stateOf(by).round }]
        : [];
    })
    .toSorted((a, b) => a.round - b.round);

const votersFor = ({ steps }: FailedRun, round: number, value: Value): readonly string[] => [
  ...new Set(
    steps.flatMap(({ sent }) =>
      sent.flatMap(({ from, message }) =>
        message.type === "Vote" && message.round === round && message.value === value ? [from] : [],
      ),
    ),
  ),
];

export const causes: Readonly<Record<Rules, (run: FailedRun) => Phrase>> = {
  equal: (run) => {
    const [first, ...others] = decisions(run);
    const other = others.find(({ value }) => value !== first?.value);
    if (!first || !other) return [];
    const { by, round, value } = first;
    return phrase`In round ${round}, ${nodeList(votersFor(run, round, other.value))} voted for ${valueName(other.value)}, and ${nodeList(votersFor(run, round, value))} voted for ${valueName(value)}. ${by} counted two votes for ${valueName(value)} and decided, but ${other.by} saw one vote for each value, kept ${valueName(other.value)} and later decided on it.`;
  },
  two: (run) => {
    const [first, ...others] = decisions(run);
    const other = others.find(({ value }) => value !== first?.value);
    if (!first || !other) return [];
    const { by, round, value } = first;
    return phrase`In round ${round}, only ${nodeList(votersFor(run, round, value))} voted for ${valueName(value)}. ${by} decided on the strength of that single vote, while ${other.by} never saw it and went on to decide on ${valueName(other.value)}.`;
  },
};
