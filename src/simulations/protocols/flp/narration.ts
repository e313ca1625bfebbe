// What the user reads: a sentence for each step with its effect on valency, the labels of processes and messages, and
// the table of the decisions that each delivery leaves possible.
import {
  type Definition,
  type Envelope,
  listPhrase,
  type Narration,
  type NodeId,
  nodeList,
  type NodeStep,
  type Phrase,
  phrase,
  type Run,
  type Step,
  type StepSummary,
  type Table,
  type TableCell,
  type World,
} from "../lab-kit";
import { type Config, type FlpTypes, isStaleMessage, type Message, processes, type Value, valueName } from "./state";
import { possibleDecisions } from "./valency";

export const voteText = (value: Value | null): string =>
  value === null ? "abstains" : `votes for ${valueName(value)}`;

/** Returns what a message says about its sender, as a predicate. */
function messageText(message: Message): string {
  switch (message.type) {
    case "Preference":
      return `prefers ${valueName(message.value)}`;
    case "Vote":
      return voteText(message.value);
    case "Decision":
      return `has decided on ${valueName(message.value)}`;
  }
}

/** Returns a step's broadcasts, one for each phase that the process entered. */
const broadcastsIn = (sent: readonly Envelope<FlpTypes>[]): readonly Message[] =>
  sent.filter(({ to }) => to === sent[0]?.to).map(({ message }) => message);

function actionText(message: Message): string {
  switch (message.type) {
    case "Preference":
      return `starts round ${message.round} preferring ${valueName(message.value)}`;
    case "Vote":
      return voteText(message.value);
    case "Decision":
      return `decides on ${valueName(message.value)}`;
  }
}

function describeDelivery(message: Message, from: NodeId, { self, before, after, sent }: NodeStep<FlpTypes>): Phrase {
  const receipt = phrase`${self} learns that ${from} ${messageText(message)}`;
  if (sent.length > 0) return phrase`${receipt}, and ${listPhrase(broadcastsIn(sent).map(actionText))}.`;
  if (before.decision !== null)
    return phrase`${self} has already decided, so it ignores ${from}'s ${message.type.toLowerCase()}.`;
  if (message.type === "Decision") return phrase`${receipt}, and adopts that decision.`;
  if (isStaleMessage(before, message)) return phrase`${receipt}, but has already moved on.`;
  if (after.round > before.round) return phrase`${receipt}, and stops at the round limit without deciding.`;
  return message.type === before.phase && message.round === before.round
    ? phrase`${receipt}, and waits to hear from ${nodeList(processes.filter((id) => id !== self && id !== from))}.`
    : phrase`${receipt}, and saves the message for a later phase.`;
}

function describeTimeout(_timer: string, { self, before, after, sent }: NodeStep<FlpTypes>): Phrase {
  if (sent.length > 0) return phrase`${self} times out and ${listPhrase(broadcastsIn(sent).map(actionText))}.`;
  return after.round > before.round
    ? phrase`${self} times out and stops at the round limit without deciding.`
    : phrase`${self} times out, but cannot continue until it hears from another process.`;
}

const narration: Narration<FlpTypes> = {
  delivered: describeDelivery,
  expired: describeTimeout,
  // The step's own sentence already says what was broadcast.
  sending: () => [],
  timer: () => "phase timeout",
  timeout: (_, self) => ({
    event: phrase`${self} times out.`,
    command: phrase`Let ${self} time out`,
  }),
};

/** Explains a broadcast. `hasVote` is whether the process has seen a vote for the message's value. */
function reasonFor(message: Message, self: string, hasVote: boolean, { settings, rules }: Config): string {
  switch (message.type) {
    case "Vote":
      if (!rules.equal) return `${self} votes for its own preference without looking for a match.`;
      return message.value === null
        ? "It cannot wait for the third."
        : `Two of the three processes prefer ${valueName(message.value)}.`;
    case "Preference":
      if (hasVote) return "One vote is enough to adopt a value, but a decision needs two.";
      return `Having seen no votes, ${self} ${settings.assumptions === "coin" ? "tosses a coin" : "falls back on the default, tea"}.`;
    case "Decision":
      return !rules.two
        ? `${self} settles for a single vote.`
        : `Two processes have voted for ${valueName(message.value)}.`;
  }
}

function valencyText(before: readonly Value[], after: readonly Value[]): string {
  if (after.length > 1) return "Both decisions are still possible.";
  const [only] = after;
  return before.length > 1 && only !== undefined ? `From now on, only ${valueName(only)} can be decided.` : "";
}

function summarizeStep(step: Step<FlpTypes>, run: Config): StepSummary | undefined {
  const { kind, node: self, envelope, sent, previous } = step;
  if (self === undefined || (kind !== "deliver" && kind !== "timer")) return undefined;
  const before = previous.stateOf(self);
  const change = { self, before, after: step.stateOf(self), sent };
  const last = broadcastsIn(sent).at(-1);
  const votes = [envelope?.message, ...before.heard].flatMap((one) => (one?.type === "Vote" ? [one.value] : []));
  const reason = [
    last ? reasonFor(last, self, [before.vote, ...votes].includes(last.value), run) : "",
    // The search stops at the first decision, which binds the others only if both rules are on.
    run.rules.equal && run.rules.two ? valencyText(possibleDecisions(previous, run), possibleDecisions(step, run)) : "",
  ]
    .join(" ")
    .trim();
  return {
    sentence: envelope ? describeDelivery(envelope.message, envelope.from, change) : describeTimeout("", change),
    ...(reason !== "" && { reason }),
    usual: true,
  };
}

const tintOf = (value: Value | null): { readonly tint?: string } => (value === null ? {} : { tint: `${value}` });

function cell(possible: readonly Value[]): TableCell {
  const [only, other] = possible;
  if (only === undefined) return "none";
  return other === undefined
    ? { text: `only ${valueName(only)}`, ...tintOf(only) }
    : { text: "tea or coffee", mark: "good" };
}

/** Tabulates the current valency and, while it is bivalent, the valency after each possible delivery. */
export function decisionsTable(world: Run<FlpTypes> & World<FlpTypes>): Table {
  const now = possibleDecisions(world, world);
  const next = world.inFlight
    .filter(({ to, message }) => !world.down.includes(to) && !isStaleMessage(world.stateOf(to), message))
    .toSorted((a, b) => a.to.localeCompare(b.to));
  return {
    title: "Possible decisions",
    says: "The decisions that are possible now, and those that each delivery would leave possible.",
    columns: ["Next message", "Possible decisions"],
    rows: [
      ["(now)", cell(now)],
      ...(now.length < 2
        ? []
        : next.map(({ id, from, to, message }) => [
            `${from} to ${to}: ${messageText(message)}`,
            cell(possibleDecisions(world, world, id)),
          ])),
    ],
  };
}

export const presenter: Pick<Definition<FlpTypes>, "status" | "inspect" | "tints" | "label" | "narration"> = {
  status: ({ phase, preference, vote, decision }) => ({
    text:
      decision !== null
        ? `decided on ${valueName(decision)}`
        : phase === "Vote"
          ? voteText(vote)
          : `prefers ${valueName(preference)}`,
    ...tintOf(phase === "Vote" && decision === null ? vote : preference),
  }),
  inspect: ({ round, phase, preference, vote }) => ({
    round: `${round}`,
    preference: valueName(preference),
    ...(phase === "Vote" && { vote: vote === null ? "abstains" : valueName(vote) }),
  }),
  tints: ["0", "1"],
  narration: { ...narration, summary: summarizeStep },
  label: (message) => ({
    name: message.value === null ? "Abstention" : message.type,
    detail: message.value === null ? "" : valueName(message.value),
    says: message.value === null ? "abstains" : messageText(message),
    ...tintOf(message.value),
  }),
};
