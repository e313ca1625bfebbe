import type { Latency } from "#simulator/kernel/latency";
import { Recording } from "#simulator/kernel/recording";
import { epaxos as epaxosLab } from "#simulations/index";
import { siteLatencies, siteOf } from "#simulations/protocols/epaxos/settings";
import { fastQuorum } from "#simulations/protocols/epaxos/state";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = epaxosLab as Lab;

interface Asked {
  readonly by: readonly string[];
  readonly replicas: number;
  readonly latency?: Latency;
}

/** Evaluates a measure when the replicas in `by` write the same key simultaneously. The default latency is 1. */
function measure(id: string, { by, replicas, latency = { kind: "constant", each: 1 } }: Asked): number {
  const [scenario] = lab.scenarios;
  const wanted = lab.measures.find((one) => one.id === id);
  if (!scenario || !wanted) throw new Error(`EPaxos has no scenario, or no measure ${id}.`);
  const setup = setupFor(lab, scenario, { parameters: { replicas } });
  const plan = by.map(
    (node) => ({ at: 0, action: { type: "input", node, input: { type: "write", on: "x" } } }) as const,
  );
  const run = new Recording(lab.build(setup), { ...lab.timing(setup), latency, plan }, 1);
  run.run(500);
  return evaluateMeasure(wanted, run, setup) ?? NaN;
}

const latencyAt = (node: string, replicas: number): number =>
  measure("latency", { by: [node], replicas, latency: siteLatencies });

const same = { within: { amount: 0 }, differs: "Ours is the same." } as const;

const faster = {
  within: { share: 0.35 },
  differs: "Our round trips were measured in 2018, the paper's before 2013: networks have become faster.",
} as const;

/** Returns the mean time to execution when the clients at all sites each write the same key four times. */
function executedAt(replicas: number): number {
  const scenario = scenarioOf(lab, "some-interfere");
  const overrides = { parameters: { replicas, unasked: 4, conflicts: 100 } };
  const wanted = lab.measures.find((one) => one.id === "executed");
  return (
    (wanted && evaluateMeasure(wanted, scenarioRun(lab, scenario, overrides), setupFor(lab, scenario, overrides))) ??
    NaN
  );
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const epaxos: readonly Figure[] = [
  ...(
    [
      [["A"], 2, ""],
      [["A", "B"], 4, ", where the answers differ"],
    ] as const
  ).map(([by, published, where]): Figure => ({
    what: `Message delays until a command is committed${where}`,
    source: "EPaxos, §3",
    published,
    ours: () => measure("latency", { by, replicas: 5 }),
    ...same,
  })),
  ...(
    [
      [3, 4],
      [5, 8],
    ] as const
  ).map(([replicas, published]): Figure => ({
    what: `Messages for a command, ${replicas} replicas`,
    published,
    source: "EPaxos, §4.3.1: two for each other of the fast quorum, and Commit",
    ours: () => measure("messages", { by: ["A"], replicas }),
    ...same,
  })),
  ...(
    [
      [3, 2],
      [5, 3],
      [7, 5],
      [9, 6],
      [11, 8],
    ] as const
  ).map(([replicas, published]): Figure => ({
    what: `Replicas in a fast quorum of ${replicas}`,
    source: "EPaxos, §4.4: F + ⌊(F + 1) / 2⌋",
    published,
    ours: () => fastQuorum(replicas, "small"),
    ...same,
  })),
  ...(
    [
      ["A", 85],
      ["B", 85],
      ["C", 90],
    ] as const
  ).map(([node, published]): Figure => ({
    what: `Commit latency in ${siteOf(node)}, 3 replicas, ms: a round trip to the nearest`,
    published,
    source: "EPaxos, Figure 4: the least of the round trips that it prints for each site (85, 90 and 156 ms)",
    ours: () => latencyAt(node, 3),
    ...faster,
  })),
  // The figure's bars are unlabelled, but round-trip times are printed below them: 85, 90 and 156 ms, and 21, 127, 118
  // and 278 ms with Oregon and Tokyo. Assigning them to pairs of sites is our interpretation. Oregon is omitted,
  // because the round trip that it waits for is not printed.
  ...(
    [
      ["A", 85, "to Virginia"],
      ["B", 90, "to Ireland, or less"],
      ["C", 156, "to California, or less"],
      ["E", 127, "to the west coast"],
    ] as const
  ).map(([node, published, way]): Figure => ({
    what: `Commit latency in ${siteOf(node)}, 5 replicas, ms: a round trip to the second nearest`,
    published,
    source: `EPaxos, §7.2, with the round trip that Figure 4 prints, as we read it, ${way}`,
    ours: () => latencyAt(node, 5),
    ...faster,
  })),
  {
    what: "Round trips more in California where commands interfere, 5 replicas",
    source: "EPaxos, §7.2: one, to the closest two",
    published: 1,
    ours: () =>
      measure("latency", { by: ["A", "B"], replicas: 5 }) / measure("latency", { by: ["A"], replicas: 5 }) - 1,
    ...same,
  },
  ...(
    [
      [3, 125, 139],
      [5, 304, 319],
    ] as const
  ).map(([replicas, published, most]): Figure => ({
    what: `Time until a command is carried out where all interfere, ${replicas} replicas, ms`,
    published,
    source: `EPaxos, §7: ${published} to ${most} ms`,
    ours: () => executedAt(replicas),
    within: { share: 0.35 },
    differs:
      "Ten clients ask at each of the paper's sites and one at ours, so that fewer commands wait for each other; and networks have become faster.",
  })),
];
