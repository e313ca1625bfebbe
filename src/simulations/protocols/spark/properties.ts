// What recovery from lineage guarantees (§2.1, §5.1).
import { type Assumption, type HistoryVariables, joinList, type Run, type Snapshot } from "../lab-kit";
import { failureFreeRecords, partitionsOf } from "./lineage";
import type { Records, SparkTypes, State } from "./state";

type Cluster = Run<SparkTypes> & Snapshot<SparkTypes>;

/** A driver that has restarted is idle too, but has no action. */
export const hasReturned = ({ job, target }: State): boolean => job === "idle" && target !== null;

export const historyVariables: HistoryVariables<SparkTypes> = {
  hasIgnoredLoss: (past, { self, before, timer, message, from = "", settings }) => {
    if (self !== "Driver" || before.losses < settings.losses) return past;
    const suspect = message?.type === "Failed" && before.running[from] === message.partition ? message.at : timer;
    return past || (suspect !== undefined && !before.lost.includes(suspect));
  },
  returned: (past, { after, rules }) =>
    rules.deterministic || !hasReturned(after) || past.some((one) => contentsOf(one) === contentsOf(after.results))
      ? past
      : [...past, after.results],
};

export const contentsOf = (partitions: Readonly<Record<string, Records>>): string =>
  joinList(
    Object.entries(partitions)
      .sort()
      .map(([name, records]) => `${name} = [${records.join(", ")}]`),
  );

/** Returns the partitions that differ from a failure-free run with these seeds, or that a finished action lacks. */
export function wrongResults(run: Cluster, seeds: number): readonly string[] {
  const { job, target, results } = run.stateOf("Driver");
  const due = new Set([...Object.keys(results), ...(job === "idle" ? partitionsOf(target, run) : [])]);
  return [...due].filter((name) => results[name]?.join() !== failureFreeRecords(name, run, seeds).join());
}

const hasContents = (results: State["results"], run: Cluster, seeds: number): boolean =>
  Object.entries(results).every(([name, records]) => records.join() === failureFreeRecords(name, run, seeds).join());

/** Returns the seeds with which a failure-free run gives the latest action's result. */
export const possibleSeeds = (run: Cluster): readonly number[] =>
  (run.rules.deterministic ? [0] : [0, 1, 2, 3]).filter((seeds) => wrongResults(run, seeds).length === 0);

/** A failure-free run draws its sample once, so the same seeds must explain every action. */
export const isResultCorrect = (run: Cluster): boolean =>
  possibleSeeds(run).some((seeds) => run.stateOf("Driver").returned.every((one) => hasContents(one, run, seeds)));

export const hasFailed = ({ stateOf }: Cluster): boolean => stateOf("Driver").job === "failed";

/** Recovery needs a running driver that may still give up on a worker, and another worker to turn to. */
export function canDriverReact({ nodes, stateOf, down, settings }: Cluster): boolean {
  const { losses, lost, hasIgnoredLoss } = stateOf("Driver");
  if (hasIgnoredLoss || down.includes("Driver")) return false;
  if (nodes.slice(1).every((worker) => down.includes(worker) || lost.includes(worker))) return false;
  return losses < settings.losses || down.every((worker) => lost.includes(worker));
}

export const assumptions: Readonly<Record<string, Assumption<SparkTypes>>> = {
  driver: {
    that: "the driver does not fail",
    section: "§5.1",
    excludes: ["crash"],
    when: ({ node }) => node === "Driver",
    invariants: [],
  },
};
