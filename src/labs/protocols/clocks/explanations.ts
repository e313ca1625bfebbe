// Describes each violation, and explains how the missing rule caused it.
import {
  type Counterexample,
  type NodeId,
  nodeList,
  nodeRef,
  phrase,
  type Phrase,
  termRef,
  valueRef,
  type Violation,
} from "../lab-kit";
import {
  causeClock,
  type ClocksTypes,
  type ClocksWorld,
  type EventProperty,
  findProcess,
  processesIn,
  resourceHolders,
} from "./history-variables";
import type { Rules } from "./protocol";

type Event = Violation<ClocksTypes>["step"];

const vectorRef = (counts: readonly number[]) => valueRef(`(${counts.join(", ")})`);
/** Returns the message delivered in a step, unless it is a telephone call. */
function deliveredMessage(event: Event) {
  const { envelope, node } = event ?? {};
  return envelope && node !== undefined && envelope.message.type !== "call"
    ? { from: envelope.from, to: envelope.to, message: envelope.message }
    : undefined;
}

function clockConditionViolation(world: ClocksWorld, event: Event): Phrase {
  const clock = findProcess(world, event?.node)?.clock ?? 0;
  const delivery = deliveredMessage(event);
  if (delivery && causeClock(delivery.message) >= clock)
    return phrase`${nodeRef(delivery.to)} received ${nodeRef(delivery.from)}'s message at time ${valueRef(
      clock,
    )}, although it was sent at time ${valueRef(causeClock(delivery.message))}.`;
  return phrase`${nodeRef(event?.node ?? "")} gave two consecutive events the timestamp ${valueRef(clock)}.`;
}

/** Finds a timestamp that several processes have used. */
function findTie(world: ClocksWorld) {
  const all = processesIn(world);
  for (const stamp of all.flatMap(({ history }) => history.stamps)) {
    const ids = all.filter(({ history }) => history.stamps.includes(stamp)).map(({ id }) => id);
    if (ids.length > 1) return { stamp, ids };
  }
  return undefined;
}

/** Returns the processes that are waiting for the resource, earliest request first. */
const waitingProcesses = (world: ClocksWorld): readonly NodeId[] =>
  processesIn(world)
    .filter(({ own, granted }) => own !== null && !granted)
    .sort((a, b) => (a.own?.clock ?? 0) - (b.own?.clock ?? 0))
    .map(({ id }) => id);

export const violations: Readonly<Record<EventProperty, (world: ClocksWorld, event: Event) => Phrase>> = {
  "clock-condition": clockConditionViolation,
  "total-order": (world, event) => {
    const found = findTie(world);
    return found
      ? phrase`${nodeList(found.ids)} each have an event with timestamp ${valueRef(found.stamp)}, and neither comes first.`
      : clockConditionViolation(world, event);
  },
  vectors: (world, event) => {
    const process = findProcess(world, event?.node);
    return process && event?.node !== undefined
      ? phrase`${nodeRef(event.node)}'s vector clock shows ${vectorRef(process.vector)} instead of ${vectorRef(
          process.history.past.events,
        )}.`
      : [];
  },
  order: (world, event) => {
    const [first] = waitingProcesses(world);
    return first !== undefined && event?.node !== undefined
      ? phrase`${nodeRef(event.node)}'s request was granted before ${nodeRef(first)}'s, although it was made later.`
      : [];
  },
  "no-anomaly": (world, event) => {
    const message = event?.envelope?.message;
    const caller = message?.type === "call" ? Object.keys(world.states)[message.request.process] : undefined;
    return caller !== undefined && event?.node !== undefined
      ? phrase`${nodeRef(event.node)}'s request is ordered before ${nodeRef(caller)}'s, which caused it.`
      : clockConditionViolation(world, event);
  },
};

export const describeTwoHolders = (world: ClocksWorld): Phrase =>
  phrase`${nodeList(resourceHolders(world))} hold the ${termRef("resource")} at the same time.`;

export const describeStuckRequest = (world: ClocksWorld): Phrase => {
  const ids = waitingProcesses(world);
  return phrase`${nodeList(ids)} ${ids.length === 1 ? "is" : "are"} waiting for a free ${termRef("resource")}, with no message in flight.`;
};

export const causes: Readonly<Record<Rules, (run: Counterexample<ClocksTypes>) => Phrase>> = {
  IR1: (last) => {
    const event = last.steps.at(-1);
    const clock = findProcess(last, event?.node)?.clock;
    if (event?.node === undefined || event.envelope || clock === undefined) return [];
    return phrase`${nodeRef(event.node)} did not advance its clock between two events, so both have timestamp ${valueRef(clock)} and their order is lost.`;
  },
  IR2: (last) => {
    const step = last.steps.at(-1);
    const delivery = deliveredMessage(last.steps.at(-1));
    const [before, after] = [step && findProcess(step.previous, delivery?.to), findProcess(last, delivery?.to)];
    if (!delivery || !before || !after) return [];
    return phrase`${nodeRef(delivery.from)} sent a message at time ${valueRef(delivery.message.clock)}. ${nodeRef(delivery.to)} ignored that timestamp and merely advanced from ${valueRef(before.clock)} to ${valueRef(after.clock)}, so the message seems to have arrived ${delivery.message.clock === after.clock ? "at the moment" : "before"} it was sent.`;
  },
  merge: (last) => {
    const delivery = deliveredMessage(last.steps.at(-1));
    const after = findProcess(last, delivery?.to);
    if (!delivery || !after) return [];
    return phrase`${nodeRef(delivery.from)}'s message carried the vector ${vectorRef(delivery.message.vector)}, but ${nodeRef(delivery.to)} incremented only its own entry. The result, ${vectorRef(after.vector)}, omits the events at ${nodeRef(delivery.from)} that happened before.`;
  },
  "tie-break": (last) => {
    const found = findTie(last);
    return found
      ? phrase`${nodeList(found.ids)} each had an event with timestamp ${valueRef(found.stamp)}. Without a tie-break, the ordering is only partial.`
      : [];
  },
  fifo: (run) => {
    const delivery = deliveredMessage(run.steps.at(-1));
    const earlier = run.steps
      .at(-1)
      ?.previous.inFlight.some(
        ({ from, to, message }) => from === delivery?.from && to === delivery.to && message.type === "request",
      );
    if (!delivery || !earlier || delivery.message.type !== "acknowledgment") return [];
    return phrase`${nodeRef(delivery.from)} requested the ${termRef("resource")} and then acknowledged ${nodeRef(delivery.to)}'s request. Without FIFO channels, the ${termRef("acknowledgment")} overtook ${nodeRef(delivery.from)}'s request, so ${nodeRef(delivery.to)} wrongly concluded that no earlier request was in flight.`;
  },
  arrival: ({ steps }) => {
    const lost = steps.find(({ kind, envelope }) => kind === "drop" && envelope?.message.type === "request")?.envelope;
    if (!lost) return [];
    return phrase`${nodeRef(lost.from)}'s request to ${nodeRef(lost.to)} was lost, but its later ${termRef("acknowledgment")} arrived. ${nodeRef(lost.to)} concluded that there was no earlier request, and both took the ${termRef("resource")}.`;
  },
  acknowledge: (last) => {
    const [first] = waitingProcesses(last);
    const { own, heard = [] } = findProcess(last, first) ?? {};
    const silent = processesIn(last).filter(
      ({ id }, index) => id !== first && (heard[index] ?? 0) <= (own?.clock ?? 0),
    );
    const [other] = silent;
    if (first === undefined || !other) return [];
    return phrase`${nodeRef(first)} needs a later message from every other process before it can take the ${termRef("resource")}. Without acknowledgments, ${nodeList(silent.map(({ id }) => id))} had no reason to send one.`;
  },
  "rule-5ii": (last) => {
    const second = last.steps.at(-1)?.node;
    const first = resourceHolders(last).find((id) => id !== second);
    const request = findProcess(last, first)?.own;
    if (first === undefined || second === undefined || !request) return [];
    if (findProcess(last, second)?.queue.some(({ process }) => process === request.process)) return [];
    return phrase`${nodeRef(first)} took the ${termRef("resource")} because it knew of no earlier request. ${nodeRef(
      second,
    )} did the same, because ${nodeRef(first)}'s request had not reached it yet. Neither waited to hear from the other.`;
  },
  "by-hand": (run) => {
    const event = run.steps.at(-1);
    const message = event?.envelope?.message;
    const own = findProcess(run, event?.node)?.own;
    if (message?.type !== "call" || !own || event?.node === undefined) return [];
    const caller = Object.keys(run.states)[message.request.process] ?? "";
    return phrase`A user requested the ${termRef("resource")} at ${nodeRef(caller)} with timestamp ${valueRef(message.request.clock)}, then telephoned a friend, who requested it at ${nodeRef(event.node)}. The call carried no timestamp and ${nodeRef(event.node)}'s clock was behind, so the friend's request got timestamp ${valueRef(own.clock)}.`;
  },
};
