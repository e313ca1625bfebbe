// Resilient Distributed Datasets, §2 and §5.1.
import { computePartition, partitionsOf } from "#simulations/protocols/spark/lineage";
import type { SparkTypes } from "#simulations/protocols/spark/state";
import type { Referees } from "../../referees/referee";
import { combinations, same } from "../../referees/relations";

type Config = Parameters<typeof partitionsOf>[1];

const programs = { errors: "logs", times: "logs", B: "stages", G: "stages", groups: "shuffle", ranks3: "pagerank" };
const sorted = (records: readonly number[] = []) => records.toSorted((a, b) => a - b);

/** Evaluates an RDD on one machine, once for each way in which its two sampled partitions can turn out. */
function possibleResults(rdd: string, nodes: readonly string[]) {
  const program = nodes.length > 4 ? "cluster" : programs[rdd as keyof typeof programs];
  const config = { nodes, rules: {}, settings: { program, storage: "memory" } } as Config;
  return combinations([
    [0, 1],
    [0, 1],
  ]).map((seeds) => {
    const compute = (name: string): readonly number[] =>
      computePartition(name, config, compute, () => seeds[Number(name.at(-1))]!);
    return partitionsOf(rdd, config).map((name) => [name, sorted(compute(name))] as const);
  });
}

export const spark: Referees<SparkTypes, "job" | "target" | "results"> = {
  // A job that is left with no message or timer to move it on has not survived either.
  survives: ({ moments }) =>
    moments.some(({ states, inFlight, timers }) => {
      const { job } = states["Driver"]!;
      return job === "failed" || (job === "running" && inFlight.length + timers.length === 0);
    }),
  // One way for the sample to turn out must explain all the actions of a run.
  sameResult: ({ nodes, steps }) => {
    const actions = steps.flatMap(({ before, after: { job, target, results } }) =>
      before.job === "running" && job === "idle" && target !== null
        ? [
            possibleResults(target, nodes).map((result) =>
              result.every(([name, records]) => same(sorted(results[name]), records)),
            ),
          ]
        : [],
    );
    return actions[0]?.every((_, outcome) => actions.some((fits) => !fits[outcome])) ?? false;
  },
};
