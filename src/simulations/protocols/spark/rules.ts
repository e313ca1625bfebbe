// The rules that can be switched off.
import { joinList, type Rule, type Trace } from "../lab-kit";
import type { SparkTypes } from "./state";

const tasksIn = ({ steps }: Trace<SparkTypes>) =>
  steps.flatMap(({ message }) => (message?.type === "Task" ? message : []));

export const rules: Readonly<Record<SparkTypes["rule"], Rule<SparkTypes>>> = {
  lineage: {
    title: "Recompute from lineage",
    statement: "The driver resubmits tasks for lost partitions.",
    withoutIt: "it does not know how they were derived.",
    section: "§5.1",
    protects: "survives",
    settings: { program: "logs", actions: 2 },
    cause: ({ steps }) => {
      const worker = steps.find(({ kind }) => kind === "crash")?.node ?? "A worker";
      return `${worker} held the only copy of a partition when the driver lost it. Without replicas or lineage, there is no way to get the data back.`;
    },
  },
  allParents: {
    title: "A wide dependency needs every parent partition",
    statement: "A task waits for all partitions of a wide parent.",
    withoutIt: "it starts with those that exist.",
    section: "§4",
    inPaper: {
      phrase: "require data from all parent partitions",
      after: "require data from",
      before: "parent partitions",
    },
    protects: "sameResult",
    cause: (run) => {
      const task = tasksIn(run).findLast(({ result }) => result);
      return task
        ? `The task for ${task.partition} started with only ${joinList(Object.keys(task.inputs))}. Any parent partition can hold records with its keys, so it missed some.`
        : "";
    },
  },
  deterministic: {
    title: "Transformations are deterministic",
    statement: "A sample stores a random seed for each partition.",
    withoutIt: "each execution draws a new one.",
    section: "§4",
    inPaper: { phrase: "random number generator seed for each", clause: "except that" },
    protects: "sameResult",
    settings: { crashes: 0 },
    cause: (run) => {
      const samples = tasksIn(run)
        .filter(({ result }) => !result)
        .map(({ partition }) => partition);
      const repeated = samples.find((partition, index) => samples.indexOf(partition) < index);
      return repeated
        ? `Partition ${repeated} was recomputed and drew a different sample. One result partition had already used the first sample, and the other used the second.`
        : "";
    },
  },
  readOnly: {
    title: "RDDs are read-only",
    statement: "A transformation creates a new partition.",
    withoutIt: "it overwrites its parent in memory.",
    section: "§2.1",
    protects: "sameResult",
    settings: { program: "logs", actions: 2, crashes: 0 },
    cause: () =>
      "The first query filtered a persistent partition in place. The second read it from memory, where it no longer matched its lineage.",
  },
};
