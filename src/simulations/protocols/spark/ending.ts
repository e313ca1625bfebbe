// What the latest action returned, beside what a run without failures returns, and how much work it repeated.
import { type Ending, formatCount, joinList, type Run } from "../lab-kit";
import { failureFreeRecords, isLogMining, partitionsOf, rddNameOf, rddOf } from "./lineage";
import { classifyPartitions } from "./partitions";
import { possibleSeeds } from "./properties";
import type { Records, SparkTypes } from "./state";

const user = { who: "You", face: "glasses" } as const;

function describe(records: Records, target: string, run: Run<SparkTypes>): string {
  if (isLogMining(run)) return formatCount(records.length, target === "times" ? "error time" : "error");
  return records.toSorted((a, b) => a - b).join(", ") || "nothing";
}

export const ending: Ending<SparkTypes> = {
  outcome(view) {
    const { job, checkpoints } = view.stateOf("Driver");
    const [victim] = view.down;
    if (job !== "idle" || victim === undefined) return undefined;
    const names = [...classifyPartitions(view).repeated].filter((name) => rddOf(name, view).via).map(rddNameOf);
    const redone = [...new Set(names)].sort();
    if (redone.length === 0)
      return {
        name: "0 redone",
        tone: "plain",
        sentence: `${victim} had no partition that the job still needed, so nothing is recomputed.`,
      };
    const withCheckpoint = redone.includes("ranks0")
      ? "The crash came before the checkpoint was complete."
      : "The checkpoint spares the earlier iterations.";
    const reach = checkpoints ? withCheckpoint : "Recovery starts again from the input.";
    return {
      name: `${names.length} redone`,
      tone: names.length > 2 ? "waiting" : "good",
      sentence: `${victim}'s share of ${joinList(redone)} is recomputed. ${reach}`,
    };
  },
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
