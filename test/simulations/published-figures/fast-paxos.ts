import { Recording } from "#simulator/kernel/recording";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { fastPaxos as fastPaxosLab } from "#simulations/index";
import { fastQuorum } from "#simulations/protocols/fast-paxos/state";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import type { Figure } from "./figure";

const lab = fastPaxosLab as Lab;

/** Uses a constant latency, so that no message is late. */
function delays(id: string): number {
  const scenario = lab.scenarios.find((one) => one.id === id);
  const measure = lab.measures.find((one) => one.id === "delays");
  if (!scenario || !measure) throw new Error(`Fast Paxos has no scenario ${id}, or no measure of delays.`);
  const setup = setupFor(lab, scenario);
  const timing = { ...lab.timing(setup), latency: { kind: "constant", each: 30 }, plan: scenario.schedule } as const;
  const run = new Recording(lab.build(setup), timing, setup.seed);
  new ScriptRunner(scenario).prepare(run);
  return evaluateMeasure(measure, run, setup) ?? NaN;
}

const same = { within: { amount: 0 }, differs: "Ours is the same." } as const;

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const fastPaxos: readonly Figure[] = [
  {
    what: "Message delays, fast round",
    source: "Fast Paxos, p. 26",
    published: 2,
    ours: () => delays("two-delays"),
    ...same,
  },
  {
    what: "Message delays, classic round",
    source: "Fast Paxos, p. 15",
    published: 3,
    ours: () => delays("three-delays"),
    ...same,
  },
  ...(
    [
      ["collision", "coordinated", 2],
      ["by-themselves", "uncoordinated", 1],
      ["from-the-start", "new round", 4],
    ] as const
  ).map(([scenario, recovery, published]): Figure => ({
    what: `Message delays more after a collision, ${recovery}`,
    source: "Fast Paxos, §3.4.3",
    published,
    ours: () => delays(scenario) - delays("two-delays"),
    ...same,
  })),
  ...(
    [
      [3, 3],
      [5, 4],
      [7, 6],
      [9, 7],
      [11, 9],
    ] as const
  ).map(([acceptors, votes]): Figure => ({
    what: `Votes in a fast quorum of ${acceptors} acceptors, with majorities as classic quorums`,
    source: "Fast Paxos, p. 23: N > 2E + F",
    published: votes,
    ours: () => fastQuorum(acceptors),
    ...same,
  })),
];
