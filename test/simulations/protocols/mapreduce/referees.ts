// MapReduce, §3.3.
import type { MapReduceTypes } from "#simulations/protocols/mapreduce/state";
import type { Referees, RunOf } from "../../referees/referee";
import { combinations } from "../../referees/relations";

type Fields = "job" | "tasks" | "locations" | "failed" | "disk" | "output";
type Run = RunOf<MapReduceTypes, Fields>;

/** A job with more splits has too many executions to list, so only the spellings that it emitted are combined. */
const SPLITS_MAX = 6;

/** Returns the output files of each sequential execution. A nondeterministic Map may emit its words in capitals. */
function sequentialOutputs({ everHeld }: Run): readonly (readonly string[])[] {
  const held = everHeld.flatMap(({ state }) => Object.entries(state.disk));
  const splits = [...new Map(held)];
  const outcomes = splits.map(([map, regions]) => {
    const spellings = (["toLowerCase", "toUpperCase"] as const).map((spell) =>
      regions.map((words) => words.map((word) => word[spell]())),
    );
    const wasEmitted = (spelled: unknown): boolean =>
      held.some(([other, emitted]) => other === map && JSON.stringify(emitted) === JSON.stringify(spelled));
    return splits.length <= SPLITS_MAX ? spellings : spellings.filter(wasEmitted);
  });
  return combinations(outcomes).map((maps) =>
    (maps[0] ?? []).map((_, file) => {
      const words = maps.flatMap((regions) => regions[file]!).sort();
      return [...new Set(words)].map((word) => `${word}:${words.filter((one) => one === word).length}`).join(" ");
    }),
  );
}

const outputsOf = ({ everHeld }: Run) =>
  everHeld.flatMap(({ node, state }) => (node === "GFS" ? [Object.entries(state.output)] : []));

export const mapReduce: Referees<MapReduceTypes, Fields> = {
  // The master knows of a loss once it has declared the worker failed, or has heard that it restarted.
  available: ({ steps, moments }) =>
    steps.some(({ index, after: { job, locations, failed }, received, from }) => {
      const lost = locations.filter(({ map, at }) => !moments[index]!.states[at]!.disk[map]);
      return (
        job === "running" &&
        lost.some(({ at }) => failed.includes(at) || (received?.type === "Restarted" && from === at))
      );
    }),
  complete: ({ steps }) =>
    steps.some(({ index, received, after }) => {
      const renamed = steps.slice(0, index).flatMap((step) => (step.received?.type === "Rename" ? step.received : []));
      return (
        after.job === "done" &&
        received?.type === "ReduceDone" &&
        !renamed.some((one) => one.reduce === received.reduce)
      );
    }),
  eachFile: (run) => {
    const possible = sequentialOutputs(run);
    return outputsOf(run).some((files) =>
      files.some(([file, text]) => !possible.some((one) => one[Number(file)] === text)),
    );
  },
  allFiles: (run) => {
    const possible = sequentialOutputs(run);
    return outputsOf(run).some(
      (files) => files.length > 0 && !possible.some((one) => files.every(([file, text]) => one[Number(file)] === text)),
    );
  },
};
