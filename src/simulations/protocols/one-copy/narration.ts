// A caption for each step, in terms of the model that the workload illustrates.
import type { ActionText, Narration, Step } from "../lab-kit";
import { describeStaleRead } from "./properties";
import { policyOf } from "./protocol";
import {
  backwardReads,
  type Call,
  type Config,
  highestSeen,
  impossibleReads,
  isWaiting,
  isWrite,
  type OneCopyTypes,
  queueHistory,
  type Request,
  satisfies,
  score,
  siteOf,
  type State,
  store,
} from "./state";

function describeWait({ who }: Call, state: State, run: Config): string {
  return policyOf(who, run) === "session"
    ? `${who}'s session remembers that she has seen ${score(highestSeen(state.calls, who))}, so Sydney makes her wait until it has caught up.`
    : `To be sure of the score, Sydney must check with London. It cannot, so ${who} has to wait.`;
}

/** Describes a read in a workload whose picture shows linearization points. */
function describeAgainstOneCopy(read: Call, state: State): string {
  const reads = `${read.who} reads ${score(read.value)}`;
  if (impossibleReads(state.calls, "linearizable").includes(read))
    return `No placement of the dots explains ${read.who}'s ${score(read.value)}, so the history is not linearizable.`;
  if (state.calls.length === 1)
    return `Two replicas hold a match score. ${reads}, and the bar spans the call and its reply.`;
  if (!state.calls.some((call) => isWrite(call) && call.to === null))
    return `${reads}, which is what a single, unreplicated copy would hold.`;
  return read.value === state.london
    ? `${reads}. That is allowed, although Ann's call has not returned.`
    : `${reads}. That is allowed: each call takes effect at one instant, its dot, and Ann's can come later.`;
}

function describeRead(read: Call, state: State, run: Config): string {
  const { workload } = run.settings;
  if (isWaiting(read)) return describeWait(read, state, run);
  if (workload === "overlap" || workload === "stale") return describeAgainstOneCopy(read, state);
  const reads = `${read.who} reads ${score(read.value)}`;
  if (backwardReads(state.calls).includes(read))
    return `${describeStaleRead(read, state)} Without a session guarantee, the score can go backwards.`;
  if (read.value === state.london) return `${reads} in ${siteOf(read.who, state, run)}, which is the latest score.`;
  if (state.link === "cut") return `Sydney can answer anyway. It stays available, but ${reads}, which is stale.`;
  return workload === "converge"
    ? `${reads}. Eventual consistency allows this stale read.`
    : `${reads}, which is stale.`;
}

function describeQueue(steps: number): string {
  const { name, summary, order, isJudged } = queueHistory(steps);
  if (!isJudged) return `In ${name}, ${summary}. Could a FIFO queue do that?`;
  return order
    ? "A queue could do this: with one dot in each bar, the calls form a legal order."
    : "No queue could do this: wherever the dots go, some dequeue returns an item that is not at the front.";
}

function describeDelivery({ london, sydney }: State, answered: Call | undefined): string {
  if (answered)
    return `Sydney receives ${score(sydney)}, and only now answers ${answered.who}, whose score never goes back.`;
  return sydney < london
    ? `Sydney receives ${score(sydney)}, but is still behind.`
    : `The update reaches Sydney, and the replicas converge on ${score(sydney)}.`;
}

function caption({ request, previous, stateOf }: Step<OneCopyTypes>, run: Config): string | undefined {
  const before = previous.stateOf(store);
  const state = stateOf(store);
  const answered = state.calls.find((call, at) => !isWaiting(call) && before.calls[at]?.value === null);
  const latest = state.calls.at(-1);
  switch (request?.type) {
    case undefined:
      return undefined;
    case "read":
      return latest && describeRead(latest, state, run);
    case "write":
      return latest?.to === null
        ? `Ann starts to write a new score, ${score(state.london)}. Her bar grows until the call returns.`
        : `Ann writes the score ${score(state.london)}. London confirms it at once, before Sydney has it.`;
    case "deliver":
      return describeDelivery(state, answered);
    case "cut":
      return "A network partition separates the two replicas of a match score. Both keep running.";
    case "heal":
      return answered
        ? `Only when the partition heals does ${answered.who} get the correct score, ${score(answered.value)}.`
        : "The partition heals.";
    case "move":
      return `Ben and Cat reconnect, this time to Sydney${state.sydney < state.london ? ", which is still behind" : ""}.`;
    case "reorder":
      return satisfies(state, "sequential")
        ? "Ignore real time, and the bars slide into one order that explains every read: sequential consistency."
        : "Even without real time, no order explains every read.";
    case "next":
      return describeQueue(state.now);
  }
}

const actions: Readonly<Record<Exclude<Request["type"], "read">, ActionText>> = {
  write: { command: "Let Ann write the next score", event: "Ann writes the next score." },
  deliver: { command: "Deliver the update to Sydney", event: "An update reaches Sydney." },
  cut: { command: "Cut the link", event: "The link is cut." },
  heal: { command: "Heal the link", event: "The link heals." },
  move: { command: "Move the readers to Sydney", event: "Ben and Cat move to Sydney." },
  reorder: { command: "Reorder the calls", event: "The calls are reordered." },
  next: { command: "Continue through the histories", event: "The next history or its verdict is shown." },
};

const requestText = (request: Request): ActionText =>
  request.type === "read"
    ? { command: `Let ${request.who} read`, event: `${request.who} reads.` }
    : actions[request.type];

export const narration: Narration<OneCopyTypes> = {
  request: requestText,
  requested: (request, { after }) => {
    const value = after.calls.at(-1)?.value ?? null;
    return request.type === "read" && value !== null
      ? `${request.who} reads ${score(value)}.`
      : requestText(request).event;
  },
  summary: (step, run) => {
    const sentence = caption(step, run);
    return sentence === undefined ? undefined : { sentence };
  },
};
