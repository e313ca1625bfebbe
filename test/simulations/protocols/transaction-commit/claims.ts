import type { CommitTypes } from "#simulations/protocols/transaction-commit/state";
import { type Claim, namesIn, type Facts } from "../../play/claims";

const are = ({ stateOf }: Facts<CommitTypes>, nodes: readonly string[], ...states: string[]): boolean =>
  nodes.every((id) => states.includes(stateOf(id).participant));

export const claims: readonly Claim<CommitTypes>[] = [
  [
    /((?:[A-E](?:, | and ))*[A-E]) ha(?:s|ve) (committed|aborted)/,
    (facts, list, state) => are(facts, namesIn(list), state),
  ],
  [/Every server has (\w+)/, (facts, state) => are(facts, facts.nodes, state)],
  [
    /^(.+) ha\w+ voted yes, but cannot/,
    (facts, list) => namesIn(list).every((id) => are(facts, [id], "prepared") && !facts.connected(id, "A")),
  ],
  [
    /^tally: (\d) of \d said yes/,
    ({ stateOf, nodes, rules, settings }, count) =>
      (settings.protocol === "paxos"
        ? stateOf("A").votes.filter(({ vote }) => vote === "prepared")
        : stateOf("A").ready
      ).length === +count &&
      (stateOf("A").decision !== "commit" || !rules.all || +count === nodes.length),
    { picture: true },
  ],
  [
    /^tally: read from disk/,
    ({ stateOf, steps }) =>
      stateOf("A").decision !== null && steps.some(({ kind, node }) => kind === "restart" && node === "A"),
    { picture: true },
  ],
  [/^([A-E]) state: \w: your/, (facts, id) => are(facts, [id], "working"), { picture: true }],
  [/^([A-E]) state: \w: \w+ locked/, (facts, id) => are(facts, [id], "prepared"), { picture: true }],
  [
    /^([A-E]) state: \w: \w+ (?:recorded|taken|sent|issued)/,
    (facts, id) => are(facts, [id], "committed"),
    { picture: true },
  ],
  [
    /^([A-E]) state: \w: \w+ (?:not|refused|declined|empty|left)/,
    (facts, id) => are(facts, [id], "aborted"),
    { picture: true },
  ],
  [/Nobody has voted/, (facts) => are(facts, facts.nodes, "working")],
  [
    /stand at (\d)/,
    (facts, count) => facts.nodes.filter((id) => are(facts, [id], "prepared")).length === Number(count),
  ],
  [/holds its locks/, ({ rules }) => rules.wait],
  [/acceptors|ballot/, ({ settings }) => settings.protocol === "paxos"],
  [/([A-E]) never voted/, (facts, id) => are(facts, [id], "working")],
  [
    /yet to hear it\.$/,
    (facts) =>
      facts.timers.length + facts.inFlight.length > 0 ||
      !facts.rules.all ||
      !facts.nodes.some((id) => are(facts, [id], "working")),
  ],
];
