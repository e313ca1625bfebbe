// Larger jobs, whose tasks take time.
import { crash, type Scenario, sends } from "../lab-kit";
import { isDone, submit } from "./scenarios";
import type { MapReduceTypes } from "./state";
import { finishOf } from "./timeline";

export const timedScenarios: Readonly<Record<string, Scenario<MapReduceTypes>>> = {
  cluster: {
    title: "Eight workers share a job",
    question: "How does a cluster share out one job?",
    watch: "The master hands out 24 map tasks and then four reduce tasks, each to a worker that is free.",
    poster: "done",
    settings: { timed: true, nodes: 10, M: 24, R: 4, rounds: 0 },
    steps: 320,
    schedule: [submit],
    moments: {
      mapped: {
        title: "The last map task completes",
        meanwhile: "Every worker is given a piece of the input, and another as soon as it has finished.",
        when: sends("Reduce"),
      },
      done: {
        title: "The job completes",
        meanwhile: "Four workers merge the partial results, and each writes one output file.",
        when: isDone,
      },
    },
    claim: "The workers took the tasks as they became free, and the master only kept count.",
    shows: (run) => finishOf(run) !== undefined && run.steps.filter(({ timer }) => timer).length === 28,
    tryNext: { text: "Slow one worker down", scenario: "slow-worker" },
  },
  "slow-worker": {
    title: "One slow worker moves the finish line",
    watch: "W2 takes five times as long as it should over its reduce task, and there are no backups.",
    settings: { timed: true, nodes: 6, M: 8, R: 4, straggler: true, slowdown: 5, backups: false },
    steps: 240,
    schedule: [submit],
    moments: {
      done: { title: "The job completes", meanwhile: "Every other worker finishes, and waits for W2.", when: isDone },
    },
    claim: "The job ended only when its slowest task did.",
    shows: (run) => finishOf(run)?.envelope?.from === "W2",
    tryNext: { text: "Allow backup tasks", scenario: "overtaken" },
  },
  overtaken: {
    title: "A backup pulls the finish line back",
    watch: "W2 is as slow as before, but the master may now start backups.",
    settings: { timed: true, nodes: 6, M: 8, R: 4, straggler: true, slowdown: 5 },
    steps: 240,
    schedule: [submit],
    moments: {
      done: { title: "The job completes", meanwhile: "Another worker repeats W2's task, and wins.", when: isDone },
    },
    claim: "The job ended when the backup did, while W2 was still running.",
    shows: (run) => finishOf(run) !== undefined && finishOf(run)?.envelope?.from !== "W2",
    tryNext: { text: "Crash a worker instead", scenario: "shared-out" },
  },
  "shared-out": {
    title: "A dead worker's tasks are shared out",
    watch: "W3 crashes with finished map tasks on its disk. Watch where they run again.",
    settings: { timed: true, nodes: 6, M: 12, R: 3, backups: false },
    steps: 300,
    schedule: [submit, crash(1800, "W3")],
    moments: {
      lost: {
        title: "W3 crashes",
        meanwhile: "Four workers share twelve map tasks.",
        when: ({ kind }) => kind === "crash",
      },
      done: {
        title: "The job completes",
        meanwhile: "The other workers repeat W3's tasks side by side.",
        when: isDone,
      },
    },
    claim: "Each of the other workers repeated one of W3's map tasks, so the loss was made up in parallel.",
    shows: (run) => {
      const detection = run.steps.find(({ stateOf }) => stateOf("Master").failed.length > 0);
      return (
        detection?.sent.filter(({ message }) => message.type === "Map").length === 3 && finishOf(run) !== undefined
      );
    },
  },
};
