// Free play: one job runs to its end, while the user takes its workers away.
import {
  describeObstacles,
  type FirstMoves,
  formatCount,
  type FreePlay,
  joinList,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  type WinReport,
} from "../lab-kit";
import { sequentialOutputs } from "./properties";
import { type MapReduceTypes, workersOf } from "./state";

type Facts = PlayView<MapReduceTypes>;
type Request = MapReduceTypes["request"];

const submit = requestMove("Master", { type: "submit" });

const taskName = (task: number, { settings: { M } }: Facts): string => (task < M ? `m${task}` : `r${task - M}`);

/** Returns the tasks that have run to completion more than once. */
function repeatedTasks({ steps }: Facts): readonly string[] {
  const runs = steps.flatMap(({ message }) =>
    message?.type === "Map" ? `m${message.map}` : message?.type === "Rename" ? `r${message.reduce}` : [],
  );
  return [...new Set(runs.filter((task, at) => runs.indexOf(task) < at))].sort();
}

function describeResult(view: Facts): Outlook<Request> {
  const { output } = view.stateOf("GFS");
  const isRight = sequentialOutputs(view).some((files) => files.every((text, r) => output[r] === text));
  const repeated = repeatedTasks(view);
  return {
    headline: `The job is complete, ${isRight ? "and the counts are right" : "but the counts are wrong"}.`,
    detail:
      repeated.length > 0 ? `The workers ran ${joinList(repeated)} more than once.` : "No task has finished twice.",
    tone: isRight ? "good" : "bad",
    ...(view.paused.length > 0 ? { offer: repairOf(view) } : { isOver: true }),
  };
}

function describeProgress(view: Facts): Outlook<Request> {
  const { stateOf, connected, settings, rules } = view;
  const { tasks, locations, failed } = stateOf("Master");
  const obstacles = view.nodes.map((id) => describeObstacles(view, id, view.nodes)).find(Boolean) ?? "";
  const offer = repairOf(view);
  if (failed.length === workersOf(view).length)
    return {
      headline: "The master has given up on every worker.",
      detail: `A worker rejoins only when it restarts.${obstacles}`,
      tone: "warning",
      offer: offer ?? { kind: "crash", node: "W1" },
    };
  if (view.down.includes("GFS"))
    return {
      headline: "The reduce tasks cannot store their output while GFS is down.",
      detail: "GFS is replicated and would survive a crash, but here it is a single node.",
      tone: "warning",
      offer,
    };
  const lost = locations.find(({ map, at }) => !connected("Master", at) || !(map in stateOf(at).disk));
  if (lost && !rules.redoMaps && failed.includes(lost.at))
    return {
      headline: `The job is stuck without m${lost.map}'s output.`,
      detail: `It is on ${lost.at}, and completed map tasks are not re-executed.${obstacles}`,
      tone: "warning",
      offer,
    };
  if (lost)
    return {
      headline: `The output of m${lost.map} was stored on ${lost.at}, and is out of the master's reach.`,
      detail:
        (rules.redoMaps
          ? `If the master notices before the ${rules.redoLate ? "job ends" : "reduce tasks start"}, the task runs again.`
          : "Completed map tasks are not re-executed, so a reduce task that needs it has to wait.") + obstacles,
      tone: "warning",
      offer,
    };
  const detail = `The master counts ${tasks.filter(({ completed }) => completed).length} of ${formatCount(tasks.length, "task")} as done.${obstacles}`;
  for (const [task, { on }] of tasks.entries())
    if (on.length > 1)
      return {
        headline: `${joinList(on)} have both been given ${taskName(task, view)}, and only one needs to finish.`,
        detail,
        offer,
      };
  const phase = tasks.slice(0, settings.M).every(({ completed }) => completed) ? "reduce" : "map";
  return {
    headline: `The ${phase} phase is under way${failed.length > 0 ? `, without ${joinList(failed)}` : ""}.`,
    detail,
    offer,
  };
}

/** A job is aborted with its master, unless its output is already complete. */
const withoutMaster = ({ stateOf, settings }: Facts): Partial<Outlook<Request>> => ({
  isUnfinished: Object.keys(stateOf("GFS").output).length < settings.R,
  section: "§3.3",
});

/** While GFS and a worker are left, a backup would replace a stuck task. */
function prospectOf(view: Facts): Partial<Outlook<Request>> {
  const { connected, down, settings, stateOf } = view;
  const isUsable = (id: string): boolean => !stateOf("Master").failed.includes(id) && connected("Master", id);
  if (down.includes("GFS") || !workersOf(view).some(isUsable)) return { isUnfinished: true, section: "§3.3" };
  return { isUnfinished: true, section: "§3.6", ...(!settings.backups && { settings: { backups: true } }) };
}

export function situation(view: Facts): Outlook<Request> {
  const { job } = view.stateOf("Master");
  if (job === "done") return describeResult(view);
  if (!view.connected("Master", "Master"))
    return {
      headline: "No task can be assigned without the master.",
      detail: "Nobody replaces it. After a crash, the job has to be submitted again.",
      tone: "warning",
      offer: repairOf(view),
      ...withoutMaster(view),
    };
  if (job === "running") return { ...describeProgress(view), ...prospectOf(view) };
  return {
    headline: "The master is waiting for a job.",
    detail: describeObstacles(view, "Master", view.nodes).trim(),
    offer: submit,
    ...(workersOf(view).some((id) => Object.keys(view.stateOf(id).disk).length > 0) && withoutMaster(view)),
  };
}

function describeRedoneMap(view: Facts): WinReport {
  const task = repeatedTasks(view).find((name) => name.startsWith("m"));
  const workers = view.steps.flatMap(({ message, node = "" }) =>
    message?.type === "Map" && `m${message.map}` === task ? node : [],
  );
  return {
    title: `${task} runs again`,
    text: `${workers[0]} had run map task ${task}, and kept the output on its own disk. ${workers.at(-1)} has now run it again from the input.`,
  };
}

function describeOverwrite({ played }: Facts): WinReport | undefined {
  const step = played.at(-1);
  if (step?.message?.type !== "Rename") return undefined;
  const { reduce } = step.message;
  const isSame = step.previous.stateOf("GFS").output[reduce] === step.stateOf("GFS").output[reduce];
  return {
    title: `${step.envelope?.from} writes r${reduce}'s result again`,
    text: `The master had given up on ${step.envelope?.from}, and r${reduce} was already stored. The late result has ${isSame ? "left the file as it was" : "changed the file"}.`,
    on: ["GFS"],
  };
}

/** Returns whether the first reduce tasks are on their way to workers that are all healthy. */
const isAboutToShuffle = ({ arriving, steps, nodes, connected }: Facts): boolean =>
  arriving.some(({ message }) => message.type === "Reduce") &&
  steps.every(({ message }) => message?.type !== "Reduce") &&
  nodes.every((id) => connected("Master", id));

const firstMoves: FirstMoves<MapReduceTypes> = [
  (view) =>
    view.stateOf("Master").job === "none" &&
    view.played.every(({ request }) => !request) && {
      title: "Count six words on three machines",
      text: "You write two functions. Map turns each word into a pair, such as “ant 1”, and Reduce adds up the pairs for one word. The library does the rest.",
      move: repairOf(view) ?? submit,
    },
  (view) =>
    isAboutToShuffle(view) &&
    view.stateOf("Master").locations.some(({ map, at }) => map === 2 && at === "W3") && {
      title: "The pairs are on the workers' own disks",
      text: "Next, reduce task r0 fetches the blue pairs, and r1 the orange ones. But only W3 has the output of map task m2, for “bee dog”. What if it dies now?",
      move: { kind: "crash", node: "W3" },
    },
  (view) => {
    const redone = repeatedTasks(view).filter((task) => task.startsWith("m"));
    const isRight = view.stateOf("Master").job === "done" && describeResult(view).tone === "good";
    return (
      isRight &&
      view.down.length > 0 &&
      redone.length > 0 && {
        title: "A worker died, and the counts are right",
        text: `The master simply had ${joinList(redone)} run again. Map gives the same pairs every time, so lost work can be recomputed, and your two functions never deal with a failure.`,
      }
    );
  },
];

export const play: FreePlay<MapReduceTypes> = {
  from: "six-words#0",
  values: { rounds: 999 },
  settings: ["M", "R", "backups", "straggler"],
  faults: (node) => (node === "GFS" ? ["delay"] : ["crash", "isolate", "pause", "delay"]),
  countdown: (timer, _, view) =>
    timer === "ping" &&
    workersOf(view).some((id) => !view.connected("Master", id) && !view.stateOf("Master").failed.includes(id))
      ? "next ping"
      : undefined,
  firstMoves,
  challenges: {
    redone: {
      title: "Make a finished map task run again",
      hint: "Crash W3 once its map tasks are done, before the reducers have fetched their output from its disk.",
      opening: [submit],
      pausesAt: isAboutToShuffle,
      reached: (view) => repeatedTasks(view).some((task) => task.startsWith("m")),
      won: describeRedoneMap,
      showMe: [{ kind: "crash", node: "W3" }],
    },
    miscount: {
      title: "Get a word counted twice",
      hint: "Pause W2 as the reduce tasks start. Once another worker has done its task, resume it.",
      // With backups, almost any delay runs a task twice.
      settings: { backups: false },
      guards: ["atomicRename", "firstCompletion"],
      opening: [submit],
      pausesAt: isAboutToShuffle,
      reached: ({ violated }) => violated.includes("eachFile"),
      showMe: [
        { kind: "pause", node: "W2" },
        { kind: "resume", node: "W2" },
      ],
    },
    "written-twice": {
      title: "Make a “dead” worker overwrite a result",
      hint: "Pause W2 as the reduce tasks start, and resume it once the job is complete.",
      opening: [submit],
      pausesAt: isAboutToShuffle,
      reached: ({ played }) =>
        played.some(
          ({ message, envelope, previous }) =>
            message?.type === "Rename" &&
            message.reduce in previous.stateOf("GFS").output &&
            previous.stateOf("Master").failed.includes(envelope?.from ?? ""),
        ),
      won: describeOverwrite,
      showMe: [
        { kind: "pause", node: "W2" },
        { kind: "resume", node: "W2" },
      ],
    },
  },
};
