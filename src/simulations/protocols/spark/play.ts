// Free play: the user runs queries, and destroys the partitions that they need.
import {
  describeObstacles,
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  type Snapshot,
  type WinReport,
} from "../lab-kit";
import { narrowParent, programOf, rddOf } from "./lineage";
import { isResultCorrect } from "./properties";
import { hdfs, type SparkTypes } from "./state";

type Facts = PlayView<SparkTypes>;
type Request = SparkTypes["request"];

const collect = (rdd: string): Move<Request> => requestMove("Driver", { type: "collect", rdd });

/** Returns the stored partitions that the latest query has had to compute again. */
function rebuilt({ steps }: Facts): readonly string[] {
  const start = steps.findLastIndex(({ kind }) => kind === "request");
  const seen = new Set<string>();
  const again = new Set<string>();
  for (const { node, index, stateOf, previous } of steps) {
    if (!node) continue;
    for (const name of Object.keys(stateOf(node).stored)) {
      if (index > start && seen.has(name) && !(name in previous.stateOf(node).stored)) again.add(name);
      seen.add(name);
    }
  }
  return [...again].sort();
}

function describeRecovery(partition: string, view: Facts): string {
  if (!view.rules.lineage) return "Without its lineage, it cannot be rebuilt.";
  const { wide } = rddOf(partition, view);
  return wide
    ? `It depends on every partition of ${wide}.`
    : `If a query needs it, it can be rebuilt from ${narrowParent(partition, view) ?? "one block of the input"} alone.`;
}

function describeJob(view: Facts): Outlook<Request> {
  const { stateOf, connected, nodes } = view;
  const { job, target, where, lost } = stateOf("Driver");
  if (job === "failed")
    return {
      headline: "The job has failed.",
      detail: "The driver lost a worker's partitions, and had no lineage from which to rebuild them.",
      tone: "bad",
      isOver: true,
    };
  if (!connected("Driver", "Driver"))
    return {
      headline: "No action can return without the driver.",
      detail: "Lineage recovers from the loss of a worker, but not from that of the scheduler.",
      tone: "warning",
      offer: repairOf(view),
    };
  const excluded = lost.filter((id) => connected("Driver", id));
  const obstacles =
    describeObstacles(view, "Driver", nodes) +
    (excluded.length > 0
      ? ` The driver has given up on ${joinList(excluded)}, and a worker rejoins only when it restarts.`
      : "");
  if (!nodes.slice(1).some((id) => connected("Driver", id) && !lost.includes(id)))
    return {
      headline: "The driver has no worker to run its tasks.",
      detail: obstacles.trim(),
      tone: "warning",
      offer: repairOf(view),
    };
  const offer = job === "idle" ? collect(programOf(view).targets.at(-1) ?? "") : repairOf(view);
  const [partition, holder] =
    Object.entries(where)
      .sort()
      .findLast(([name, at]) => at !== hdfs && !(connected("Driver", at) && name in stateOf(at).stored)) ?? [];
  if (partition && holder)
    return {
      headline: `Partition ${partition} ${partition in stateOf(holder).stored ? "is out of reach on" : "was lost with"} ${holder}.`,
      detail: describeRecovery(partition, view) + obstacles,
      tone: "warning",
      offer,
    };
  if (target === null)
    return { headline: "Spark computes nothing until a query needs it.", detail: obstacles.trim(), offer };
  if (job === "running") return { headline: `The driver is collecting ${target}.`, detail: obstacles.trim(), offer };
  const again = rebuilt(view);
  const isRight = isResultCorrect(view);
  const cached = Object.keys(where)
    .filter((name) => rddOf(name, view).persist)
    .sort();
  return {
    headline: `The query on ${target} returned ${isRight ? "a correct" : "a wrong"} result${again.length > 0 ? `, after rebuilding ${joinList(again)}` : ""}.`,
    detail: (cached.length > 0 ? `The workers have ${joinList(cached)} in memory.` : "Nothing is cached.") + obstacles,
    tone: isRight ? "good" : "bad",
    offer,
  };
}

export const situation = (view: Facts): Outlook<Request> => ({
  ...describeJob(view),
  isUnfinished: view.stateOf("Driver").job === "running" || !view.connected("Driver", "Driver"),
  section: "§5.1",
});

const partitionCount = (worker: string, { stateOf }: Snapshot<SparkTypes>): number =>
  Object.keys(stateOf(worker).stored).length;

function describeDoubleLoss({ played }: Facts): WinReport | undefined {
  const step = played.at(-1);
  if (step?.node === undefined) return undefined;
  const lost = Object.keys(step.previous.stateOf(step.node).stored).toSorted();
  return {
    title: `${formatCount(lost.length, "partition")} lost at once`,
    text: `${step.node} had ${joinList(lost)} in memory when it crashed.`,
    on: [step.node],
  };
}

function describeNarrowRecovery(view: Facts): WinReport {
  const [partition = ""] = rebuilt(view);
  return {
    title: `Only ${partition} is rebuilt`,
    text: `The query rebuilt ${partition} from ${narrowParent(partition, view) ?? "one block of the input"}, and no other cached partition.`,
  };
}

function describeWideRecovery(view: Facts): WinReport {
  const partition = rebuilt(view).find((name) => rddOf(name, view).wide) ?? "";
  return {
    title: "The shuffle is repeated",
    text: `Rebuilding ${partition} took records from every partition of ${rddOf(partition, view).wide}.`,
  };
}

export const play: FreePlay<SparkTypes> = {
  requests: (node, run) =>
    node === "Driver" && run.stateOf(node).job === "idle"
      ? programOf(run).targets.map((rdd) => ({ type: "collect", rdd }))
      : [],
  from: "figure-1#0",
  values: { losses: 999 },
  settings: ["program", "storage"],
  losesMessages: true,
  faults: (node) =>
    node === "Driver" ? ["cut", "drop", "delay"] : ["crash", "isolate", "pause", "cut", "drop", "delay"],
  countdown: (timer, node, view) =>
    view.nodes.includes(timer) && !view.connected(timer, node) ? `gives up on ${timer}` : undefined,
  challenges: {
    narrow: {
      title: "Make Spark rebuild exactly one partition",
      hint: "Crash one worker, and then press “Collect times”. Nothing is rebuilt until a query needs it.",
      settings: { program: "logs" },
      reached: (view) => view.stateOf("Driver").job === "idle" && rebuilt(view).length === 1,
      opening: [collect("errors")],
      won: describeNarrowRecovery,
      showMe: [{ kind: "crash", node: "W2" }, collect("times")],
    },
    double: {
      title: "Lose two partitions in a single crash",
      hint: "Crash one worker and press “Collect times”. Then crash the worker that has rebuilt the lost partition.",
      settings: { program: "logs" },
      reached: ({ played }) =>
        played.some(({ kind, node = "", previous }) => kind === "crash" && partitionCount(node, previous) > 1),
      opening: [collect("errors")],
      won: describeDoubleLoss,
      showMe: [{ kind: "crash", node: "W2" }, collect("times"), { kind: "crash", node: "W1" }],
    },
    wide: {
      title: "Make recovery repeat a shuffle",
      hint: "Crash W3, which holds a partition of B, and then collect B again.",
      from: "figure-5#cached",
      reached: (view) => rebuilt(view).some((name) => rddOf(name, view).wide),
      won: describeWideRecovery,
      showMe: [{ kind: "crash", node: "W3" }, collect("B")],
    },
  },
};
