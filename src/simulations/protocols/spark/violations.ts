// The invariants, and what their violations say.
import type { Invariant } from "../lab-kit";
import { failureFreeRecords, isLogMining, partitionIndex } from "./lineage";
import { classifyPartitions } from "./partitions";
import { canDriverReact, contentsOf, hasFailed, isResultCorrect, possibleSeeds, wrongResults } from "./properties";
import type { SparkTypes } from "./state";

export const invariants: Readonly<Record<string, Invariant<SparkTypes>>> = {
  sameResult: {
    title: "Fault tolerance: actions return what a run without failures could return",
    holds: (_, run) => isResultCorrect(run),
    violated: (_, run) => {
      const { results, returned } = run.stateOf("Driver");
      const { deterministic } = run.rules;
      const earlier = possibleSeeds(run).length > 0 && returned[0] ? ` after returning ${contentsOf(returned[0])}` : "";
      const wrong = deterministic ? wrongResults(run, 0) : Object.keys(results);
      const due = contentsOf(Object.fromEntries(wrong.map((name) => [name, failureFreeRecords(name, run, 0)])));
      const actual = contentsOf(results) || "an empty result";
      return {
        sentence: deterministic
          ? `The query returned ${actual} instead of ${due}.`
          : `No correct run returns ${actual}${earlier}.`,
        callout: {
          title: deterministic ? "The result is wrong" : "The result mixes two samples",
          text: deterministic ? "Records are missing from it." : "No single sample gives all of it.",
        },
        on: isLogMining(run) ? wrong.map((name) => `result ${partitionIndex(name)}`) : wrong,
      };
    },
  },
  survives: {
    title: "Losing a worker does not fail the job",
    exercised: ({ losses }) => losses > 0,
    applies: (_, run) => hasFailed(run) || canDriverReact(run),
    exemption: "The driver has crashed, has no workers left, or has reached its limit for giving up on workers.",
    holds: (_, run) => !hasFailed(run),
    violated: (_, run) => {
      const { where, lost: givenUp } = run.stateOf("Driver");
      const partitions = classifyPartitions(run);
      const worker = givenUp[0] ?? run.steps.findLast(({ kind }) => kind === "crash")?.node ?? "The worker";
      const abandoned = Object.keys(where).filter((name) => givenUp.includes(where[name] ?? ""));
      const missing = [...new Set([...partitions.lost, ...abandoned])];
      return {
        sentence: "The job failed because one worker was lost.",
        callout: {
          title: "Losing one worker fails the whole job",
          text: `${worker} had the only copy of its partition, and no recipe was kept for remaking it from the file.`,
        },
        on: isLogMining(run) || missing.length === 0 ? ["Driver", ...missing] : missing,
      };
    },
  },
};
