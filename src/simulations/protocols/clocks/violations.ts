// The invariants, what their violations say and mark, and how a missing rule causes them.
import {
  type Counterexample,
  type Definition,
  type Invariant,
  type NodeId,
  nodeList,
  phrase,
  type Phrase,
  termRef,
  valueRef,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import { COLUMNS_MIN, markOf, nameOf, plotEvents, type PlottedEvent } from "./plotted-events";
import { areGrantsInOrder } from "./properties";
import { totalOrderOf } from "./protocol";
import {
  causeClock,
  type ClocksTypes,
  type ClocksWorld,
  type EventProperty,
  findProcess,
  processesIn,
  resourceHolders,
  type Rules,
} from "./state";
import { precedes } from "./total-order";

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
    return phrase`${delivery.to} received ${delivery.from}'s message at time ${valueRef(
      clock,
    )}, although it was sent at time ${valueRef(causeClock(delivery.message))}.`;
  return phrase`${event?.node ?? ""} gave two consecutive events the timestamp ${valueRef(clock)}.`;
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

const violations: Readonly<Record<EventProperty, (world: ClocksWorld, event: Event) => Phrase>> = {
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
      ? phrase`${event.node}'s vector clock shows ${vectorRef(process.vector)} instead of ${vectorRef(
          process.history.past.events,
        )}.`
      : [];
  },
  order: (world, event) => {
    const [first] = waitingProcesses(world);
    return first !== undefined && event?.node !== undefined
      ? phrase`${event.node}'s request was granted before ${first}'s, although it was made later.`
      : [];
  },
  "no-anomaly": (world, event) => {
    const message = event?.envelope?.message;
    const caller = message?.type === "call" ? Object.keys(world.states)[message.request.process] : undefined;
    return caller !== undefined && event?.node !== undefined
      ? phrase`${event.node}'s request is ordered before ${caller}'s, which caused it.`
      : clockConditionViolation(world, event);
  },
};

const describeTwoHolders = (world: ClocksWorld): Phrase =>
  phrase`${nodeList(resourceHolders(world))} hold the ${termRef("resource")} at the same time.`;

const describeStuckRequest = (world: ClocksWorld): Phrase => {
  const ids = waitingProcesses(world);
  return phrase`${nodeList(ids)} ${ids.length === 1 ? "is" : "are"} waiting for a free ${termRef("resource")}, with no message in flight.`;
};

export const causes: Readonly<Record<Rules, (run: Counterexample<ClocksTypes>) => Phrase>> = {
  IR1: (last) => {
    const event = last.steps.at(-1);
    const clock = findProcess(last, event?.node)?.clock;
    if (event?.node === undefined || event.envelope || clock === undefined) return [];
    return phrase`${event.node} did not advance its clock between two events, so both have timestamp ${valueRef(clock)} and their order is lost.`;
  },
  IR2: (last) => {
    const step = last.steps.at(-1);
    const delivery = deliveredMessage(last.steps.at(-1));
    const before = step && findProcess(step.previous, delivery?.to);
    const after = findProcess(last, delivery?.to);
    if (!delivery || !before || !after) return [];
    return phrase`${delivery.from} sent a message at time ${valueRef(delivery.message.clock)}. ${delivery.to} ignored that timestamp and merely advanced from ${valueRef(before.clock)} to ${valueRef(after.clock)}, so the message seems to have arrived ${delivery.message.clock === after.clock ? "at the moment" : "before"} it was sent.`;
  },
  merge: (last) => {
    const delivery = deliveredMessage(last.steps.at(-1));
    const after = findProcess(last, delivery?.to);
    if (!delivery || !after) return [];
    return phrase`${delivery.from}'s message carried the vector ${vectorRef(delivery.message.vector)}, but ${delivery.to} incremented only its own entry. The result, ${vectorRef(after.vector)}, omits the events at ${delivery.from} that happened before.`;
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
    return phrase`${delivery.from} requested the ${termRef("resource")} and then acknowledged ${delivery.to}'s request. Without FIFO channels, the ${termRef("acknowledgment")} overtook ${delivery.from}'s request, so ${delivery.to} wrongly concluded that no earlier request was in flight.`;
  },
  arrival: ({ steps }) => {
    const lost = steps.find(({ kind, envelope }) => kind === "drop" && envelope?.message.type === "request")?.envelope;
    if (!lost) return [];
    return phrase`${lost.from}'s request to ${lost.to} was lost, but its later ${termRef("acknowledgment")} arrived. ${lost.to} concluded that there was no earlier request, and both took the ${termRef("resource")}.`;
  },
  acknowledge: (last) => {
    const [first] = waitingProcesses(last);
    const { own, heard = [] } = findProcess(last, first) ?? {};
    const silent = processesIn(last).filter(
      ({ id }, index) => id !== first && (heard[index] ?? 0) <= (own?.clock ?? 0),
    );
    const [other] = silent;
    if (first === undefined || !other) return [];
    return phrase`${first} needs a later message from every other process before it can take the ${termRef("resource")}. Without acknowledgments, ${nodeList(silent.map(({ id }) => id))} had no reason to send one.`;
  },
  "rule-5ii": (last) => {
    const second = last.steps.at(-1)?.node;
    const first = resourceHolders(last).find((id) => id !== second);
    const request = findProcess(last, first)?.own;
    if (first === undefined || second === undefined || !request) return [];
    if (findProcess(last, second)?.queue.some(({ process }) => process === request.process)) return [];
    return phrase`${first} took the ${termRef("resource")} because it knew of no earlier request. ${second} did the same, because ${first}'s request had not reached it yet. Neither waited to hear from the other.`;
  },
  "by-hand": (run) => {
    const event = run.steps.at(-1);
    const message = event?.envelope?.message;
    const own = findProcess(run, event?.node)?.own;
    if (message?.type !== "call" || !own || event?.node === undefined) return [];
    const caller = Object.keys(run.states)[message.request.process] ?? "";
    return phrase`A user requested the ${termRef("resource")} at ${caller} with timestamp ${valueRef(message.request.clock)}, then telephoned a friend, who requested it at ${event.node}. The call carried no timestamp and ${event.node}'s clock was behind, so the friend's request got timestamp ${valueRef(own.clock)}.`;
  },
};

type Marks = Omit<ViolationReport, "sentence">;
type ClocksViolation = Violation<ClocksTypes>;
/** An event's offence, and the earlier event that it is measured against. */
type Offence = readonly [other: PlottedEvent, title: string, text: string] | undefined;

function holderMarks(view: ClocksViolation): Marks {
  const on = resourceHolders(view);
  const title = `${on.slice(0, 2).join(" and ")} both hold the resource`;
  return { on, callout: { title, text: "Each thinks that its own request is first." } };
}

function waiterMarks(view: ClocksViolation): Marks {
  const on = processesIn(view).flatMap(({ id, own }) => (own ? [id] : []));
  const title = `${on[0]} waits for a free resource`;
  return { on, callout: { title, text: "The message that it needs is not on its way." } };
}

function clockOffence(event: PlottedEvent): Offence {
  const { cause, previous, stamp, received } = event;
  if (cause && received?.message.type !== "call" && cause.stamp.clock >= stamp.clock) {
    const when = cause.stamp.clock > stamp.clock ? "before" : "no later than";
    return [cause, `Stamped ${when} it was sent`, `${nameOf(event)} ignored the message's timestamp.`];
  }
  if (!previous || previous.stamp.clock < stamp.clock) return undefined;
  const text = `${nameOf(event)} did not advance its clock, so their order is lost.`;
  return [previous, "Two events in a row share a timestamp", text];
}

const offences: Readonly<
  Record<EventProperty, (event: PlottedEvent, events: readonly PlottedEvent[], view: ClocksViolation) => Offence>
> = {
  "clock-condition": clockOffence,
  "total-order": (event, events, { rules }) => {
    const { clock } = event.stamp;
    const tied = events.find((other) => other.step < event.step && other.stamp.clock === clock);
    if (!tied || rules["tie-break"]) return clockOffence(event);
    return (
      clockOffence(event) ?? [
        tied,
        "Neither event comes first",
        `Both have timestamp ${clock}, and nothing breaks the tie.`,
      ]
    );
  },
  vectors: (event, _, { steps }) => {
    const step = steps[event.step];
    const past = event.past.join(", ");
    const vector = step && findProcess(step, nameOf(event))?.vector.join(", ");
    if (!event.cause || vector === past) return undefined;
    return [event.cause, "The vector clock misses a cause", `${nameOf(event)} has (${vector}) instead of (${past}).`];
  },
  order: () => undefined,
  "no-anomaly": (event, _, view) => {
    const { cause, received, stamp } = event;
    if (!cause || received?.message.type !== "call" || precedes(totalOrderOf(view), cause.stamp, stamp))
      return undefined;
    const text = `${nameOf(cause)}'s request caused ${nameOf(event)}'s, but the call carried no timestamp.`;
    return [cause, "The effect is ordered before its cause", text];
  },
};

/**
 * Points at a visible event that violates a property. The headline names the first, so that is preferred if it is
 * recent enough to be drawn in free play too, where each event has a column of its own. If the latest event is an
 * offending receipt, the situation describes that one instead. A reversed order is preferred to a tie.
 */
function eventMarks(property: EventProperty, view: ClocksViolation): Marks | undefined {
  const recent = plotEvents(view);
  const events = recent.filter(({ column }) => column > (recent.at(-1)?.column ?? 0) - COLUMNS_MIN);
  const newest = recent.slice(-COLUMNS_MIN);
  const receipt = newest.slice(-1).filter(({ received }) => received && received.message.type !== "call");
  const offenders = [...receipt, ...newest].flatMap((event) => {
    const [other] = offences[property](event, events, view) ?? [];
    return other && newest.includes(other) ? { event, isReversed: other.stamp.clock > event.stamp.clock } : [];
  });
  const first = (offenders.find(({ isReversed }) => isReversed) ?? offenders[0])?.event;
  for (const event of first ? [first] : events.toReversed()) {
    const [other, title = "", text] = offences[property](event, events, view) ?? [];
    if (other)
      return { on: [event, other].filter((one) => events.includes(one)).map(markOf), callout: { title, text } };
  }
  return undefined;
}

/**
 * Builds an invariant about single events. `updateHistory` tests each event as it happens and adds any violated
 * property to the process's `broken` list, so the invariant only has to read that list.
 */
const atEachEvent = (claim: EventProperty, title: string): Invariant<ClocksTypes> => ({
  title,
  violated: (_, view) => {
    const sentence = violations[claim](view, view.step);
    const marks = eventMarks(claim, view);
    return marks ? { sentence, ...marks } : sentence;
  },
  holds: (all) => all.every(({ broken }) => !broken.includes(claim)),
});

export const invariants: Definition<ClocksTypes>["invariants"] = {
  "clock-condition": atEachEvent(
    "clock-condition",
    "Clock Condition: if one event happened before another, its timestamp is smaller",
  ),
  "total-order": {
    ...atEachEvent("total-order", "⇒ is a total order that is consistent with →"),
    // With tie-breaking off, two events with the same timestamp are unordered. `stamps` lists the timestamps that a
    // process has used, and is empty while tie-breaking is on.
    holds: (all) => {
      const stamps = all.flatMap((one) => one.stamps);
      return all.every(({ broken }) => !broken.includes("total-order")) && new Set(stamps).size === stamps.length;
    },
  },
  vectors: atEachEvent("vectors", "Vector clocks show exactly which events happened before"),
  exclusion: {
    title: "Mutual exclusion: at most one process holds the resource",
    violated: (_, view) => ({ sentence: describeTwoHolders(view), ...holderMarks(view) }),
    exercised: ({ requests }) => requests > 0,
    holds: (all) => all.filter(({ granted }) => granted).length <= 1,
  },
  order: {
    ...atEachEvent("order", "If one request happened before another (→), it is granted first"),
    holds: areGrantsInOrder,
    exercised: ({ requests }) => requests > 0,
  },
  progress: {
    title: "No process waits for a free resource once no message is in flight",
    violated: (_, view) => ({ sentence: describeStuckRequest(view), ...waiterMarks(view) }),
    exercised: ({ requests }) => requests > 0,
    whenQuiet: true,
    stall: true,
    holds: (all) => all.some(({ granted }) => granted) || !all.some(({ asks }) => asks),
  },
  "no-anomaly": {
    ...atEachEvent("no-anomaly", "No anomaly: a request prompted by a call follows (⇒) the caller's"),
    exercised: ({ calls }) => calls > 0,
    applies: (all) => all.every(({ broken }) => !broken.includes("total-order")),
    exemption: "“After” means nothing once ⇒ contradicts →.",
  },
};
