// Dean and Ghemawat, “MapReduce: Simplified Data Processing on Large Clusters” (OSDI 2004), §3, counting words.
import { joinList, protocol } from "../lab-kit";
import { ending } from "./ending";
import { guideScenarios } from "./guide-scenarios";
import { messageLabel, narration } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { assumptions, historyVariables, isJobComplete } from "./properties";
import { handlers } from "./protocol";
import { proposals, rules } from "./rules";
import { scenarios } from "./scenarios";
import { type MapReduceTypes, workersOf } from "./state";
import { timedScenarios } from "./timed-scenarios";
import { invariants } from "./violations";

const names = ["Master", "GFS", "W1", "W2", "W3", "W4", "W5", "W6", "W7", "W8"];

export default protocol<MapReduceTypes>({
  ...handlers,
  title: "MapReduce",
  summary: "MapReduce splits a big job, here counting words, among workers that may fail at any time.",
  paper: "Dean, Ghemawat, “MapReduce: Simplified Data Processing on Large Clusters”, OSDI 2004",
  session: "mapreduce",
  simplifications: [
    "By default, reduce tasks start after the last map task. In the paper, the shuffle starts after the first.",
    "By default, tasks take no time, except on the straggler. GFS is a single node that never fails, and one message both writes a file and renames it.",
    "Any worker may run any task: there is no locality optimisation, and there are no combiners.",
    "Backup tasks start at the next ping once no task is idle. The paper says only that they start near the end of the job.",
    "The paper relies on RPC and does not discuss lost messages. Here nothing is resent, not even a read that found no data. A backup task makes up for one loss, but a second loss, a lost report of a restart, or a report that arrives after its worker has restarted can stall the job.",
  ],
  nodes: {
    title: "Nodes",
    names,
    initial: 5,
    min: 4,
    select: { max: names.length, nodes: (count, { timed }) => names.slice(0, timed ? count : Math.min(count, 5)) },
  },
  settings: {
    timed: {
      title: "Tasks take time",
      help: "Draws a time line instead of the words, with room for more than three workers and five map tasks.",
      initial: false,
    },
    M: { title: "Map tasks", min: 1, max: 24, initial: 3, most: ({ timed }) => (timed ? 24 : 5) },
    R: { title: "Reduce tasks", min: 1, max: 4, initial: 2 },
    backups: { title: "Backup tasks", initial: true },
    earlyShuffle: {
      title: "Start the shuffle early",
      help: "Reduce tasks fetch each map task's output as soon as it is completed, as in the paper's Figure 3.",
      initial: false,
    },
    straggler: { title: "W2 is a straggler", initial: false },
    slowdown: {
      title: "W2's reduce slowdown",
      min: 1,
      max: 8,
      step: 0.5,
      initial: 5,
      applies: ({ timed, straggler }) => timed && straggler,
    },
    rounds: { title: "Rounds of pings", min: 0, max: 999, initial: 20, help: "A bound that keeps the search finite." },
  },
  faults: { crashes: 1, drops: 1 },
  crashable: ["Master", "W1", "W2", "W3"],
  latency: [15, 40],
  smallest: { nodes: 4, M: 1, R: 1, rounds: 2, crashes: 1 },
  bounds: ["rounds"],
  rules: { ...rules, ...proposals },

  historyVariables,
  assumptions,
  invariants,
  reachable: { done: { title: "The job completes", holds: (_, run) => isJobComplete(run) } },
  eventually: {
    finished: {
      title: "The job completes while the master and a worker remain",
      // Otherwise a master that was once down would excuse a job that it is given after its restart.
      recurrence: "eventually always",
      holds: (_, run) =>
        isJobComplete(run) ||
        run.down.includes("Master") ||
        run.stateOf("Master").failed.length === workersOf(run).length,
    },
  },
  liveness: { settings: { rounds: 20 }, ignored: ["rounds"] },

  status: ({ job, tasks, output, disk }, self) => {
    if (self === "GFS") return Object.values(output).join(" | ");
    if (self !== "Master")
      return Object.keys(disk)
        .map((map) => `m${map}`)
        .join(", ");
    if (job === "running") return `${tasks.filter((task) => task.completed).length} of ${tasks.length} tasks completed`;
    return job === "done" ? "job complete" : "no job";
  },
  inspect: ({ job, locations, failed, disk, reducing, output }, self) => {
    if (self === "GFS") return { output: Object.values(output).join(" | ") };
    if (self === "Master")
      return {
        job,
        locations: locations.map(({ map, at }) => `m${map} on ${at}`).join(", "),
        failed: failed.join(", "),
      };
    return {
      disk: Object.entries(disk)
        .map(([map, regions]) => `m${map}: ${regions.flat().join(" ")}`)
        .join(", "),
      reducing: Object.entries(reducing)
        .map(([r, { read }]) => `r${r} has read ${joinList(read.map(({ map }) => `m${map}`)) || "nothing"}`)
        .join("; "),
    };
  },
  tints: ["r0", "r1", "r2", "r3"],
  picture,
  label: messageLabel,
  narration,
  situation,
  ending,
  play,
  scenarios: { ...scenarios, ...guideScenarios, ...timedScenarios },
  featured: ["figure-1", "worker-fails", "straggler", "mapped-twice"],
});
