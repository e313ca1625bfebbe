import { checkHistory } from "#simulator/histories/check-model";
import type { History } from "#simulator/histories/history";
import type { OneCopyTypes, State } from "#simulations/protocols/one-copy/state";
import type { Claim, Facts } from "../../play/claims";

const stateIn = ({ stateOf }: Facts<OneCopyTypes>): State => stateOf("Store");

/** Asks the history checker, which shares no code with the simulation. */
function holds(facts: Facts<OneCopyTypes>, model: "linearizable" | "sequential"): boolean {
  const history = stateIn(facts).calls.flatMap(({ who, value, from, to }): History => {
    if (value === null) return [];
    const end = to === null ? ({ status: "info" } as const) : ({ status: "ok", returned: to } as const);
    const call = { process: who, object: "score", invoked: from, ...end };
    return [
      who === "Ann"
        ? { ...call, kind: "write", input: value }
        : { ...call, kind: "read", input: null, output: value || null },
    ];
  });
  return checkHistory(history, model).type !== "violated";
}

const scoresSeenBy = (facts: Facts<OneCopyTypes>, reader: string): readonly number[] =>
  stateIn(facts).calls.flatMap(({ who, value }) => (who === reader ? (value ?? []) : []));
const wentBack = (facts: Facts<OneCopyTypes>, reader: string): boolean =>
  scoresSeenBy(facts, reader).join() !== scoresSeenBy(facts, reader).toSorted().join();

export const claims: readonly Claim<OneCopyTypes>[] = [
  [/calls are linearizable/, (facts) => holds(facts, "linearizable")],
  [/consistent, but not linearizable/, (facts) => holds(facts, "sequential") && !holds(facts, "linearizable")],
  [/No single copy could do that|No placement of the dots/, (facts) => !holds(facts, "linearizable")],
  [/calls are not sequentially consistent/, (facts) => !holds(facts, "sequential"), { seed: 91 }],
  [
    /(\w+) is waiting/,
    (facts, reader) => stateIn(facts).calls.some(({ who, to }) => who === reader && to === null),
    { seed: 15 },
  ],
  [/Sydney cannot reach London/, (facts) => stateIn(facts).link === "cut", { seed: 15 }],
  [/Both replicas have (\d)/, (facts, goals) => stateIn(facts).london === +goals && stateIn(facts).sydney === +goals],
  // Herlihy and Wing accept H1 and H3, and reject H2 and H4.
  [/H(\d) is (not |)linearizable/, (_, number, not) => (+number % 2 === 0) === (not !== ""), { seed: 9 }],
  [
    /^verdict: (not |)linearizable/,
    (facts, not) =>
      (facts.settings.workload === "queues" ? [2, 6].includes(stateIn(facts).now) : holds(facts, "linearizable")) ===
      (not === ""),
    { picture: true },
  ],
  [/^verdict: (not |)sequentially/, (facts, not) => holds(facts, "sequential") === (not === ""), { picture: true }],
  [
    /^verdict: (no|an) answer is stale/,
    (facts, word) => holds(facts, "linearizable") === (word === "no"),
    { picture: true },
  ],
  [/^verdict: the score went back for (\w+)/, wentBack, { picture: true }],
  [/^verdict: nobody's score/, (facts) => !wentBack(facts, "Ben") && !wentBack(facts, "Cat"), { picture: true }],
  [
    /^verdict: the replicas (dis|)agree/,
    (facts, dis) => (stateIn(facts).london === stateIn(facts).sydney) === (dis === ""),
    { picture: true },
  ],
  [
    /^London: (\d)/,
    (facts, goals) => facts.steps.filter(({ request }) => request?.type === "write").length === +goals,
    { picture: true },
  ],
  [
    /^Sydney: (\d)/,
    (facts, goals) => facts.steps.filter(({ request }) => request?.type === "deliver").length === +goals,
    { picture: true },
  ],
];
