import { quorumSystem } from "#simulations/protocols/paxos/quorums";
import type { Figure } from "./figure";

const flexible = (replicas: number, votes: number) => {
  const priests = Array.from({ length: replicas }, (_, at) => `P${at}`);
  return { priests, system: quorumSystem({ kind: "flexible", priests, votes, meet: true }) };
};

/** Returns the phase-1 quorum size for a phase-2 quorum of `votes`. */
function openers(replicas: number, votes: number): number {
  const { priests, system } = flexible(replicas, votes);
  return priests.findIndex((_, at) => system.opens(priests.slice(0, at + 1))) + 1;
}

/**
 * Returns the mean number of round trips until a leader has its votes, over all phase-2 quorums, because the prototype
 * picked one at random and contacted no other replicas. All replicas are equally distant, and the leader's own vote is
 * free.
 */
function roundTrips(replicas: number, votes: number): number {
  const {
    priests: [leader],
    system,
  } = flexible(replicas, votes);
  const sets = system.passing([]);
  return sets.reduce((sum, set) => sum + (set.some((id) => id !== leader) ? 1 : 0), 0) / sets.length;
}

/** Published latencies in milliseconds for phase-2 quorums of 1, 2, … votes. */
const measured = [
  [5, [24, 34, 34]],
  [8, [26, 37, 37, 37, 38]],
] as const;

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const paxos: readonly Figure[] = [
  {
    what: "Answers that open a ballot among 10, if 3 votes pass a decree",
    source: "Flexible Paxos, §1",
    published: 8,
    ours: () => openers(10, 3),
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  ...measured.flatMap(([replicas, latencies]) =>
    latencies.flatMap((latency, at): readonly Figure[] =>
      at === 1
        ? []
        : [
            {
              what: `Latency with ${at + 1} ${at === 0 ? "vote" : "votes"} of ${replicas}, as a share of that with 2`,
              source: "Flexible Paxos, §6, Figure 4",
              published: latency / latencies[1],
              ours: () => roundTrips(replicas, at + 1) / roundTrips(replicas, 2),
              within: { amount: 0.2 },
              differs:
                "Ours is the time that messages take. The paper's programs had ten requests in progress, on slow links.",
            },
          ],
    ),
  ),
];
