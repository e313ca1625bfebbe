// Describes each step of MapReduce in the paper's terms.
import { type Envelope, joinList, type MessageLook, type Narration, type NodeStep } from "../lab-kit";
import { type MapReduceTypes, splitOf } from "./state";

type Step = NodeStep<MapReduceTypes>;

/** A sentence about the tasks that the master hands out in this step, preceded by a space, or "" if there are none. */
function describeAssignments({ before, after, sent }: Step, mayUpdate = false): string {
  const gainsReduceTask = (worker: string): boolean =>
    after.tasks.filter(({ on }, t) => on.includes(worker) && !before.tasks[t]?.on.includes(worker)).length >
    sent.filter(({ to, message }) => to === worker && message.type === "Map").length;
  const isUpdate = ({ to, message }: Envelope<MapReduceTypes>) =>
    mayUpdate && message.type === "Reduce" && !gainsReduceTask(to);
  const updated = sent.filter(isUpdate).map(({ to }) => to);
  const assigned = sent.flatMap((envelope) => {
    const { to, message } = envelope;
    if (message.type === "Map") return `m${message.map} to ${to}`;
    return message.type === "Reduce" && !isUpdate(envelope) ? `r${message.reduce} to ${to}` : [];
  });
  return [
    updated.length > 0 ? ` It sends the new location to ${joinList(updated)}.` : "",
    assigned.length > 0 ? ` It assigns ${joinList(assigned)}.` : "",
  ].join("");
}

function describeReduce({ self, sent }: Step): string {
  const rename = sent.find(({ message }) => message.type === "Rename");
  const report = sent.some(({ message }) => message.type === "ReduceDone") ? " It tells the master at once." : "";
  return rename ? ` ${self} can now run Reduce, and asks GFS to commit the result.${report}` : "";
}

/** A task that takes time has a timer of its own name. The straggler's is otherwise just a number. */
const isTaskName = (timer: string): boolean => /^[mr]\d/.test(timer);

export const narration: Narration<MapReduceTypes> = {
  request: () => ({ command: "Submit the job", event: "The user program submits the job." }),
  requested: (_, step) => `The master receives a job from the user program.${describeAssignments(step)}`,
  delivered: {
    Map: ({ map }, _, { self, after, sent }) =>
      sent.length === 0
        ? `${self} starts m${map}.`
        : `${self} runs Map on “${splitOf(map).join(" ")}”, writes the pairs${/[A-Z]/.test(after.disk[map]?.join() ?? "") ? " in capitals" : ""} to its local disk and reports m${map} as completed.`,
    MapDone: ({ map }, from, step) =>
      step.after.locations.some(
        (one) => !step.before.locations.some(({ map: m, at }) => m === one.map && at === one.at),
      )
        ? `The master records that the output of m${map} is on ${from}.${describeAssignments(step, true)}`
        : `The master ignores ${from}'s report that m${map} is completed.`,
    Reduce: ({ reduce }, _, step) => {
      const sources = [
        ...new Set(step.sent.filter(({ message }) => message.type === "Read").map(({ to }) => to)),
      ].sort();
      if (step.sent.length === 0 && step.before.reducing[reduce]?.finished === false)
        return `${step.self} has no further region of r${reduce}'s input to request.`;
      return sources.length > 0
        ? `${step.self} learns where the input of r${reduce} is, and requests its regions from ${joinList(sources)}.`
        : `${step.self} needs no remote regions for r${reduce}.${describeReduce(step)}`;
    },
    Read: ({ map, reduce }, from, { self, sent }) =>
      sent.length > 0
        ? `${self} sends region ${reduce} of m${map} straight to ${from}.`
        : `${self} no longer has the output of m${map}, so ${from}'s read goes unanswered.`,
    Region: ({ map, reduce, words }, _, step) =>
      step.after.reducing[reduce]?.read.length === step.before.reducing[reduce]?.read.length
        ? `${step.self} discards a region of m${map} that it no longer needs.`
        : `${step.self} receives ${words.length > 0 ? joinList(words.map((word) => `(${word}, 1)`)) : "an empty region"} from m${map}.${describeReduce(step)}`,
    Rename: ({ reduce, text }, from, { before, after }) => {
      if (after.output[reduce] !== text) return `GFS appends ${from}'s result to output file ${reduce}.`;
      return reduce in before.output
        ? `GFS atomically replaces output file ${reduce} with ${from}'s result.`
        : `GFS stores ${from}'s result as output file ${reduce}.`;
    },
    Renamed: ({ reduce }, _, { self, sent }) =>
      sent.length > 0
        ? `${self} tells the master that r${reduce} is completed.`
        : `${self} learns that its rename has succeeded.`,
    ReduceDone: ({ reduce }, from, step) => {
      if (step.before.job !== "running") return `The master has no job running, so it ignores ${from}'s report.`;
      return `The master marks r${reduce} as completed${step.after.job === "done" ? ", which ends the job" : ""}.${describeAssignments(step)}`;
    },
    Ping: (_, __, { self }) => `${self} answers the master's ping.`,
    Pong: (_, from) => `The master receives ${from}'s answer to its ping.`,
    Restarted: (_, from, step) =>
      `The master learns that ${from} has restarted with no map output.${describeAssignments(step)}`,
  },
  sending: ({ type }, from) => (type === "Restarted" ? `${from} reports to the master.` : ""),
  timer: (timer) => {
    if (timer === "ping") return "ping interval";
    return isTaskName(timer) ? `execution of ${timer}` : `slow execution of r${timer}`;
  },
  expired: (timer, step) => {
    if (isTaskName(timer))
      return `${step.self} ${step.sent.length > 0 ? "finishes" : "has nothing to commit for"} ${timer}.`;
    if (timer !== "ping")
      return step.sent.length > 0
        ? `${step.self} finally finishes r${timer} and asks GFS to commit the result.`
        : `${step.self} has nothing to commit for r${timer}.`;
    const { silent } = step.before;
    if (silent.length > 0)
      return `The master marks ${joinList(silent)} as failed after an unanswered ping.${describeAssignments(step)}`;
    return `The master ${step.after.silent.length > 0 ? "pings the workers" : "reviews its tasks"}.${describeAssignments(step)}`;
  },
};

export function messageLabel(message: MapReduceTypes["message"]): MessageLook {
  switch (message.type) {
    case "Map":
      return { detail: `m${message.map}`, says: `run m${message.map}` };
    case "MapDone":
      return { detail: `m${message.map}`, says: `m${message.map} done` };
    case "Reduce":
      return { detail: `r${message.reduce}`, says: `run r${message.reduce}` };
    case "Read":
      return { detail: `m${message.map}→r${message.reduce}`, says: `read m${message.map}` };
    case "Region":
      return {
        detail: `m${message.map}→r${message.reduce}`,
        says: message.words.join(" ") || "empty",
        tint: `r${message.reduce}`,
      };
    case "Rename":
      return { detail: `r${message.reduce}`, says: `commit r${message.reduce}`, tint: `r${message.reduce}` };
    case "Renamed":
      return { detail: `r${message.reduce}`, says: "committed" };
    case "ReduceDone":
      return { detail: `r${message.reduce}`, says: `r${message.reduce} done` };
    case "Ping":
      return { says: "alive?" };
    case "Pong":
      return { says: "alive" };
    case "Restarted":
      return { says: "restarted" };
  }
}
