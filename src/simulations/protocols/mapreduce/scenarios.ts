// A job without faults, and then with failed and slow workers.
import { crash, cue, request, type Scenario, sends, type Snapshot, type Step, type Trace } from "../lab-kit";
import type { MapReduceTypes } from "./state";

type Event = Step<MapReduceTypes>;

export const submit = request(0, "Master", { type: "submit" } as const);
export const isDone = ({ stateOf }: Event | Trace<MapReduceTypes>) => stateOf("Master").job === "done";
export const marksFailed = ({ stateOf }: Event) => stateOf("Master").failed.length > 0;
const rewritesFile = ({ message, previous }: Event) =>
  message?.type === "Rename" && message.reduce in previous.stateOf("GFS").output;
const executionsOf = (map: number, { steps }: Trace<MapReduceTypes>) =>
  steps.filter(({ message }) => message?.type === "Map" && message.map === map).length;
const fileOne = ({ stateOf }: Snapshot<MapReduceTypes>) => stateOf("GFS").output[1];

export const scenarios: Readonly<Record<string, Scenario<MapReduceTypes>>> = {
  "figure-1": {
    title: "Counting words (Figure 1)",
    question: "How do several machines count the words in one text?",
    premise:
      "Each worker lists the words in its own pieces of text. Equal words then meet on one worker, which adds them up.",
    watch:
      "Three workers will count the words in five pieces of text, with map tasks m0 to m4 and reduce tasks r0 and r1. Only locations pass through the master.",
    settings: { M: 5 },
    steps: 120,
    schedule: [submit],
    moments: {
      mapped: { title: "The last map task completes", when: sends("Reduce") },
      shuffled: {
        title: "A reduce task has read all its pairs",
        meanwhile: "Each reduce worker fetches its share, chosen by hashing the word, straight from the map workers.",
        when: sends("Rename"),
      },
      done: {
        title: "The job completes",
        meanwhile: "Reduce adds up each word's counts, and the file system, GFS, stores the output.",
        when: isDone,
      },
    },
    claim:
      "Map tasks read the pieces in parallel, and reduce tasks added up the counts, with equal words meeting at one reducer. The master only assigned the work, and never handled the data.",
    shows: (run) =>
      isDone(run) &&
      run.steps.every(
        ({ node, message }) => node !== "Master" || !message || !("words" in message || "text" in message),
      ),
    tryNext: { text: "Crash a worker", scenario: "worker-fails" },
  },
  "worker-fails": {
    title: "A worker fails after its map task",
    question: "What must be redone when a worker crashes?",
    premise:
      "Three workers are counting words. W3 finished its piece of text, but crashed before anyone fetched the result from its disk.",
    poster: "lost",
    watch: "W3 completes m2, then crashes before any reduce task has read the output.",
    settings: { backups: false },
    steps: 120,
    schedule: [submit, crash(80, "W3")],
    moments: {
      lost: { title: "W3 crashes", when: ({ kind }) => kind === "crash" },
      detected: { title: "The master marks W3 as failed", when: marksFailed },
      redone: {
        title: "The reduce tasks learn the new location",
        when: (step) => marksFailed(step) && sends("Reduce")(step),
      },
      done: { title: "The job completes", when: isDone },
    },
    predictions: {
      completed: {
        ask: "W3 has not answered its ping. It had already completed m2. What does the master do?",
        when: marksFailed,
        answers: [
          {
            text: "Nothing, since m2 is completed",
            holds: (step) => step.stateOf("Master").job === "running" && !sends("Map")(step),
          },
          {
            text: "It has another worker run m2 again",
            reason:
              "The output of m2 was on W3's local disk, so it is out of reach. The split is still in GFS, and any worker can recompute it.",
            holds: sends("Map"),
          },
          { text: "It aborts the job", holds: ({ stateOf }) => stateOf("Master").job === "none" },
        ],
      },
    },
    claim: "Only m2 ran twice, and the output is the same as if W3 had never failed.",
    shows: (run) => isDone(run) && [0, 1, 2].map((map) => executionsOf(map, run)).join() === "1,1,2",
    tryNext: { text: "Leave completed map tasks alone", breakRule: "redoMaps" },
  },
  straggler: {
    title: "A backup task overtakes a straggler",
    question: "What can be done about one slow machine?",
    premise:
      "Three workers are counting words, and the whole job is waiting for W2. The master gives the same task to W1 as well.",
    poster: "backup",
    watch: "W2 answers every ping, so it never counts as failed, but it is very slow to run Reduce.",
    settings: { straggler: true },
    steps: 120,
    schedule: [submit],
    moments: {
      backup: {
        title: "The master schedules a backup task",
        when: (step) => step.timer === "ping" && sends("Reduce")(step),
      },
      done: { title: "The job completes", when: isDone },
      late: { title: "The straggler commits as well", when: rewritesFile },
    },
    predictions: {
      twice: {
        ask: "The backup has already written output file 1, and now W2 commits r1 too. What happens to the counts?",
        when: rewritesFile,
        answers: [
          { text: "They double", holds: (step) => fileOne(step.previous) !== fileOne(step) },
          {
            text: "They stay the same",
            reason:
              "The rename replaces the whole file, and a deterministic task produces the same contents every time.",
          },
        ],
      },
    },
    claim:
      "The backup finished the job long before the straggler did. Both executions committed, but the file holds the output of just one.",
    shows: ({ steps }) =>
      steps.some((step) => rewritesFile(step) && isDone(step) && fileOne(step.previous) === fileOne(step)),
    tryNext: { text: "Append to the file instead of renaming", breakRule: "atomicRename" },
  },
  "backup-task": {
    title: "A straggler, in brief",
    question: "Why should a job run the same task twice?",
    watch: "Three workers share a job, and one of them, W2, is about to become very slow.",
    poster: "backup",
    settings: { straggler: true },
    steps: 35,
    schedule: [submit],
    moments: {
      waiting: {
        title: "Only W2's task is left",
        subjects: { shapes: ["file 1"] },
        meanwhile:
          "The workers count words in parallel. Every task finishes quickly, except the one that W2 is running.",
        when: ({ message }) => message?.type === "ReduceDone",
      },
      backup: { title: "A second copy of the task", when: (step) => step.timer === "ping" && sends("Reduce")(step) },
      done: {
        title: "The copy wins",
        meanwhile: "W2 is alive, so it keeps its task. W1 runs a second copy, and whichever finishes first counts.",
        when: isDone,
      },
    },
    claim: "One slow worker was holding up the whole job, so a spare worker repeated its task and finished first.",
    shows: (run) =>
      isDone(run) && !run.steps.some(({ message, envelope }) => message?.type === "Rename" && envelope?.from === "W2"),
    tryNext: { text: "See what happens when W2 finishes too", scenario: "straggler" },
  },
  "mapped-twice": {
    title: "A map task completes twice",
    question: "What if a task and its backup both finish?",
    premise: "W1 is slow to start the only map task, so the master will give it to W2 as well.",
    watch: "Both workers will complete m0 and report it. Watch which output the reduce task reads.",
    settings: { M: 1, R: 1 },
    script: [
      cue.request("Master", { type: "submit" }),
      cue.timer("Master", "ping"),
      cue.deliver("Map", "Master", "W2"),
      cue.deliver("Map", "Master", "W1"),
      cue.deliver("MapDone", "W2", "Master"),
      cue.deliver("MapDone", "W1", "Master"),
    ],
    moments: {
      backup: { title: "The master schedules a backup task", when: (step) => step.timer === "ping" },
      ignored: {
        title: "The master ignores the second report",
        when: ({ message, envelope }) => message?.type === "MapDone" && envelope?.from === "W1",
      },
      done: { title: "The job completes", when: isDone },
    },
    claim: "The master recorded only the first output, so the reduce task counted each word once.",
    shows: (run) => isDone(run) && executionsOf(0, run) === 2 && run.stateOf("Master").locations.length === 1,
    tryNext: { text: "Record both completions", breakRule: "firstCompletion" },
  },
};
