// The invariants, and what their violations say.
import { type Invariant, joinList } from "../lab-kit";
import {
  type Cluster,
  filesIn,
  findLostOutput,
  findMissingFile,
  findWrongFile,
  mayTrustStaleReport,
  sequentialOutputs,
} from "./properties";
import { type MapReduceTypes, pairId, splitOf } from "./state";

const quoteFiles = (run: Cluster): string => joinList(filesIn(run).map(([, text]) => `“${text}”`));

export const invariants: Readonly<Record<string, Invariant<MapReduceTypes>>> = {
  eachFile: {
    title: "Sequential semantics: each output file is that of a fault-free sequential execution",
    holds: (_, run) => findWrongFile(run) === undefined,
    violated: (_, run) => ({
      sentence: `The counts are wrong: the output is ${quoteFiles(run)} instead of “${sequentialOutputs(run)[0]?.join(" ")}”.`,
      callout: { title: "The counts are wrong", text: "Each word of the input must count exactly once." },
      on: [`file ${findWrongFile(run)}`],
    }),
  },
  available: {
    title: "The master never counts on map output that it knows to be lost",
    stall: true,
    applies: (_, run) => !mayTrustStaleReport(run) || findLostOutput(run) !== undefined,
    exemption:
      "The master is relying on lost output from a restarted worker, but cannot tell whether that output was reported before or after the restart.",
    holds: (_, run) => !findLostOutput(run),
    violated: (_, run) => {
      const lost = findLostOutput(run);
      if (!lost) return undefined;
      const { map, at } = lost;
      return {
        sentence: "The job depends on map output that no longer exists.",
        callout: {
          title: "Lost work is never redone",
          text: `${at}'s crash wiped its output, but the master still says “done”.`,
        },
        on: run.settings.timed
          ? [at]
          : ["file 0", ...splitOf(map).map((word) => pairId(at, map, word)), `task m${map}`],
      };
    },
  },
  complete: {
    title: "A job is complete only when every output file exists",
    holds: (_, run) => findMissingFile(run) === undefined,
    violated: (_, run) => ({
      sentence: `The user program is told that the job is complete, but output file ${findMissingFile(run)} does not exist.`,
      callout: { title: "An output file is missing", text: "The master has already declared the job complete." },
      on: [`file ${findMissingFile(run)}`],
    }),
  },
  allFiles: {
    title: "All output files come from the same sequential execution",
    holds: (_, run) => sequentialOutputs(run).some((files) => filesIn(run).every(([r, text]) => files[+r] === text)),
    violated: (_, run) => ({
      sentence: `No sequential execution writes ${filesIn(run).length > 1 ? "both " : ""}${quoteFiles(run)}.`,
      callout: { title: "The files do not belong together", text: "No single execution of the job writes them all." },
      on: filesIn(run).map(([r]) => `file ${r}`),
    }),
  },
};
