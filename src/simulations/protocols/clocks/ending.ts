// Who gets the resource or, without requests, whether the timestamps put the events in one order, with causes first.
import type { Ending, HandleOutcome, Observation, PlayView } from "../lab-kit";
import { friend } from "./album";
import { totalOrderOf } from "./protocol";
import {
  type ClocksEvent,
  type ClocksTypes,
  eventsOf,
  happenedBefore,
  processesIn,
  resourceHolders,
  resourceUses,
} from "./state";
import { precedes } from "./total-order";

type ClocksView = PlayView<ClocksTypes>;

function personOf(process: number, view: ClocksView): Pick<Observation, "who" | "face"> {
  const who = processesIn(view)[process]?.id ?? "";
  return { who, face: friend(who, process).face };
}

/** Returns the sole holder's request, and a waiting one with the same timestamp. */
function tieWithHolder(view: ClocksView) {
  const processes = processesIn(view);
  const [holder, other] = processes.filter(({ granted }) => granted);
  const rival = processes.find(({ own, granted }) => !granted && own !== null && own.clock === holder?.own?.clock);
  return other ? [] : [holder?.own, rival?.own];
}

/** Counts the messages that it has taken to pass the resource on for the first time. */
function firstTurnCost(view: ClocksView): HandleOutcome | undefined {
  const [use, next] = resourceUses(view);
  if (!use?.granted || next) return undefined;
  const count = view.steps.flatMap(({ sent }) => sent).length;
  const { who } = personOf(use.request.process, view);
  const sentence = `Among ${view.nodes.length} processes, it took ${count} messages to hand ${who} the resource.`;
  return { name: `${count}`, tone: "plain", sentence };
}

function requestObservations(view: ClocksView): readonly Observation[] {
  const [first, second] = resourceUses(view).toSorted((a, b) => a.askedAt - b.askedAt);
  if (!first || !second) return [];
  const one = personOf(first.request.process, view);
  const other = personOf(second.request.process, view);
  if (view.steps.some(({ request }) => request?.type === "call")) {
    const isAhead = precedes(totalOrderOf(view), second.request, first.request);
    const text = `asks after ${one.who}'s call, at ${second.request.clock}, and ${isAhead ? "jumps the queue" : "goes second"}`;
    return [
      { ...one, text: `asks first, at ${first.request.clock}` },
      { ...other, text, isWrong: isAhead },
    ];
  }
  const holders = resourceHolders(view);
  const [winner, loser] = tieWithHolder(view);
  if (winner && loser)
    return [
      { ...personOf(winner.process, view), text: `asked at ${winner.clock}, and holds the resource` },
      { ...personOf(loser.process, view), text: "asked with the same timestamp, and waits" },
    ];
  return [one, other].map((person) => {
    if (!holders.includes(person.who)) return { ...person, text: "does not hold it" };
    const isWrong = holders.indexOf(person.who) > 0;
    return { ...person, text: isWrong ? "holds it at the same time" : "holds the resource", isWrong };
  });
}

const setbackOf = ([cause, effect]: readonly [ClocksEvent, ClocksEvent]): number =>
  cause.stamp.clock - effect.stamp.clock;

function orderObservations(view: ClocksView): readonly Observation[] {
  const events = eventsOf(view).flat();
  const pairs = events.flatMap((a) => events.flatMap((b) => (a === b ? [] : [[a, b] as const])));
  const [reversed] = pairs
    .filter(([a, b]) => happenedBefore(a, b) && a.stamp.clock >= b.stamp.clock)
    .toSorted((one, other) => setbackOf(other) - setbackOf(one));
  const tied = view.rules["tie-break"] ? undefined : pairs.find(([a, b]) => a.stamp.clock === b.stamp.clock);
  const [first, second] = reversed ?? tied ?? [];
  if (!first || !second)
    return [
      { who: "Every effect", text: "is stamped later than its cause" },
      { who: "Everybody", text: "sorts the events in the same order" },
    ];
  const one = personOf(first.stamp.process, view);
  const other = personOf(second.stamp.process, view);
  const { clock } = second.stamp;
  if (clock < first.stamp.clock)
    return [
      { ...one, text: `stamps an event ${first.stamp.clock}` },
      { ...other, text: `stamps its effect ${clock}, which sorts first`, isWrong: true },
    ];
  const text = one.who === other.who ? `stamps two events ${clock}` : `and ${other.who} both stamp an event ${clock}`;
  return [
    { who: one.who, text },
    { who: "Two copies", text: "may sort them differently", isWrong: true },
  ];
}

export const ending: Ending<ClocksTypes> = {
  observe: (view) => (view.settings.requests > 0 ? requestObservations(view) : orderObservations(view)),
  outcome: firstTurnCost,
};
