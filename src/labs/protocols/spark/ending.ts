// What the latest action returned, beside what a run without failures returns.
import { type Ending, formatCount, type Run } from "../lab-kit";
import { failureFreeRecords, partitionsOf } from "./lineage";
import { possibleSeeds } from "./properties";
import type { Records, SparkTypes } from "./state";

const user = { who: "You", face: "glasses" } as const;

function describe(records: Records, target: string, { settings }: Run<SparkTypes>): string {
  if (settings.program === "logs") return formatCount(records.length, target === "times" ? "error time" : "error");
  return records.toSorted((a, b) => a - b).join(", ") || "nothing";
}

export const ending: Ending<SparkTypes> = {
  observe(view) {
    const { job, target, results } = view.stateOf("Driver");
    if (target === null) return [];
    const [seeds] = possibleSeeds(view);
    const partitions = partitionsOf(target, view);
    const expected = partitions.flatMap((name) => failureFreeRecords(name, view, seeds ?? 0));
    const truth = { who: "Data", text: `should give ${describe(expected, target, view)}` };
    if (job === "failed") return [truth, { ...user, text: "get no result: the job has failed", isWrong: true }];
    if (job === "running") return [truth, { ...user, text: "are waiting for the result", isWaiting: true }];
    const returned = partitions.flatMap((name) => results[name] ?? []);
    return [truth, { ...user, text: `get ${describe(returned, target, view)}`, isWrong: seeds === undefined }];
  },
};
