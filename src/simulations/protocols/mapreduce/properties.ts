// What MapReduce guarantees in the presence of failures (§3.3).
import { type Assumption, clamp, type HistoryVariables, oncePerRun, type Run, type Snapshot } from "../lab-kit";
import { partitionOf } from "./protocol";
import { countWords, inputSplits, type MapReduceTypes, range, splitOf, type State } from "./state";

export type Cluster = Run<MapReduceTypes> & Snapshot<MapReduceTypes>;

export const historyVariables: HistoryVariables<MapReduceTypes> = {
  outdated: (past, { after, message, from }) => {
    if (past.length === 0 && message?.type !== "Restarted") return past;
    return after.locations.filter(
      ({ map, at }) =>
        (message?.type === "Restarted" && at === from) || past.some((one) => one.map === map && one.at === at),
    );
  },
  restarted: (past, { after, message, from = "" }) => {
    if (after.job === "done") return [];
    return message?.type === "Restarted" && !past.includes(from) ? [...past, from].sort() : past;
  },
};

/** Finds map output that the master counts on, although it is lost and its worker has failed a ping or restarted. */
export function findLostOutput({ stateOf }: Snapshot<MapReduceTypes>): State["locations"][number] | undefined {
  const { job, locations, failed, outdated } = stateOf("Master");
  const doubtful = job === "running" ? [...locations.filter(({ at }) => failed.includes(at)), ...outdated] : [];
  return doubtful.find(({ map, at }) => !(map in stateOf(at).disk));
}

/** A report that news of a restart has overtaken looks like one from after the restart. */
export function mayTrustStaleReport({ stateOf }: Cluster): boolean {
  const { job, locations, restarted } = stateOf("Master");
  return job === "running" && locations.some(({ map, at }) => restarted.includes(at) && !(map in stateOf(at).disk));
}

export const filesIn = ({ stateOf }: Cluster) => Object.entries(stateOf("GFS").output);

export const findWrongFile = (run: Cluster): string | undefined =>
  filesIn(run).find(([r, text]) => !sequentialOutputs(run).some((files) => files[Number(r)] === text))?.[0];

export const findMissingFile = ({ stateOf, settings }: Cluster): number | undefined =>
  stateOf("Master").job === "done" ? range(settings.R).find((r) => !(r in stateOf("GFS").output)) : undefined;

/** The master's word is not enough: the output must exist too. */
export const isJobComplete = (run: Cluster): boolean =>
  run.stateOf("Master").job === "done" && findMissingFile(run) === undefined;

/** Returns the R output files of every possible sequential execution, from the input and not from any map task. */
export const sequentialOutputs = oncePerRun((run: Run<MapReduceTypes>): readonly (readonly string[])[] => {
  const { M, R } = run.settings;
  return range(run.rules.deterministic ? 1 : 2 ** Math.min(M, inputSplits.length)).map((bits) => {
    const words = range(M).flatMap((m) => splitOf(m).map((word) => ((bits >> m) & 1 ? word.toUpperCase() : word)));
    return range(R).map((r) => countWords(words.filter((word) => clamp(partitionOf(word, run), 0, R - 1) === r)));
  });
});

export const assumptions: Readonly<Record<string, Assumption<MapReduceTypes>>> = {
  master: {
    that: "the master does not fail",
    section: "§3.3",
    excludes: ["crash"],
    when: ({ node }) => node === "Master",
    invariants: [],
  },
  // The paper's machines communicate by RPC (§3.1), and only machines fail (§3.3).
  rpc: { that: "no message is lost", excludes: ["drop"], invariants: [] },
};
