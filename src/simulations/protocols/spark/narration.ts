// Describes each step of Spark in the paper's terms.
import { formatCount, joinList, type MessageLook, type Narration, type NodeStep } from "../lab-kit";
import type { SparkTypes } from "./state";

type Step = NodeStep<SparkTypes>;

function describeResult({ results, lost }: Step["after"]): string {
  const records = formatCount(Object.values(results).flat().length, "record");
  return ` It has the whole result, ${lost.length > 0 ? `despite losing ${joinList(lost)}` : `${records} in all`}.`;
}

/** A sentence about what the driver does next, preceded by a space, or "" if it does nothing. */
function nextMove({ before, after, sent }: Step): string {
  if (before.job === "running" && after.job === "idle") return describeResult(after);
  if (before.job !== "failed" && after.job === "failed") return " The job fails.";
  const tasks = sent.flatMap(({ to, message }) => (message.type === "Task" ? `${message.partition} on ${to}` : []));
  return tasks.length > 0 ? ` It launches ${tasks.length > 1 ? "tasks" : "a task"} for ${joinList(tasks)}.` : "";
}

function describeLostPartitions({ before, after }: Step): string {
  const lost = Object.keys(before.where).filter((partition) => !(partition in after.where));
  return lost.length > 0 ? ` It writes off ${joinList(lost.sort())}.` : "";
}

/** Describes how a worker finishes its task, without the subject. Returns "" if the step does not finish it. */
function describeCompletion({ before, after, sent }: Step): string {
  const done = sent.map(({ message }) => message).find((message) => message.type === "Done");
  if (!done) return "";
  const { partition, kept, records, checkpoint } = done;
  if (checkpoint) return `computes ${partition} and writes it to HDFS`;
  const drawn = partition.startsWith("sampled") ? ` (${after.stored[partition]?.join(", ")})` : "";
  if (!records) return `computes ${partition}${drawn} and stores it as shuffle output`;
  const [persistent] = kept;
  if (!persistent) return `computes ${partition} and returns it`;
  if (persistent in before.stored && before.stored[persistent]?.join() !== after.stored[persistent]?.join())
    return `computes ${partition} by overwriting ${persistent}`;
  if (persistent in before.stored)
    return persistent === partition
      ? `returns ${partition} from memory`
      : `computes ${partition} from ${persistent}, which it has in memory`;
  return persistent === partition
    ? `computes ${partition}, keeps it in memory and returns it`
    : `computes ${persistent}, keeps it in memory and derives ${partition} from it`;
}

export const narration: Narration<SparkTypes> = {
  request: ({ rdd }) => ({ command: `Collect ${rdd}`, event: `The program calls collect on ${rdd}.` }),
  requested: ({ rdd }, step) => `The driver starts to collect ${rdd}.${nextMove(step)}`,
  delivered: {
    Task: ({ partition }, _, step) => {
      const inputs = step.sent.flatMap(({ message }) => (message.type === "Fetch" ? message.input : []));
      if (inputs.length > 0) return `${step.self} starts on ${partition} by fetching its share of ${joinList(inputs)}.`;
      return `${step.self} ${describeCompletion(step) || `no longer has the data for ${partition}, so the task fails`}.`;
    },
    Fetch: ({ partition, input }, from, { self, sent }) =>
      sent.length > 0
        ? `${self} sends ${from} the records of ${input} that belong to ${partition}.`
        : `${self} no longer has ${input}, so ${from}'s fetch goes unanswered.`,
    Shuffle: ({ partition, input }, _, step) => {
      if (step.before.task?.partition !== partition)
        return `${step.self} discards records for a task that it is no longer running.`;
      return `${step.self} receives its share of ${input}.${describeCompletion(step) && ` It ${describeCompletion(step)}.`}`;
    },
    Done: ({ partition, records, checkpoint }, from, step) => {
      if (step.before.running[from] !== partition) return `The driver ignores ${from}'s late report on ${partition}.`;
      if (checkpoint && !records) return `The driver records that ${partition} is in HDFS.${nextMove(step)}`;
      return `The driver ${records ? `receives ${partition} from` : `records that ${partition} is on`} ${from}.${nextMove(step)}`;
    },
    Failed: ({ partition, at }, from, step) =>
      step.before.running[from] === partition
        ? `The driver learns that ${partition} failed for lack of data from ${at}.${describeLostPartitions(step)}${nextMove(step)}`
        : `The driver ignores ${from}'s late report on ${partition}.`,
    Restarted: (_, from, step) =>
      `The driver learns that ${from} has restarted with no data.${describeLostPartitions(step)}${nextMove(step)}`,
  },
  sending: ({ type }, from) => (type === "Restarted" ? `${from} reports to the driver.` : ""),
  timer: (timer) => (timer === "fetch" ? "fetch timeout" : `timeout for ${timer}`),
  expired: (timer, step) =>
    timer === "fetch"
      ? `${step.self} cannot fetch all its shuffle inputs, and reports that its task has failed.`
      : `The driver times out waiting for ${timer}.${describeLostPartitions(step)}${nextMove(step)}`,
};

export function messageLabel(message: SparkTypes["message"]): MessageLook {
  switch (message.type) {
    case "Task":
      return { detail: message.partition, says: `compute ${message.partition}` };
    case "Fetch":
      return { detail: message.input, says: `fetch ${message.input}` };
    case "Shuffle":
      return { detail: message.input, says: `part of ${message.input}` };
    case "Done":
      return { detail: message.partition, says: `${message.partition} done` };
    case "Failed":
      return { detail: message.partition, says: `${message.partition} failed` };
    case "Restarted":
      return { says: "restarted" };
  }
}
