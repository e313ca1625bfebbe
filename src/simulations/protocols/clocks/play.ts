// Free play: one sentence for any state, and the challenges.
import {
  allRulesOn,
  describeObstacles,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { totalOrderOf } from "./protocol";
import {
  type ClocksEvent,
  type ClocksTypes,
  eventAt,
  findProcess,
  happenedBefore,
  processesIn,
  type Request,
  resourceHolders,
  telephone,
} from "./state";
import { precedes } from "./total-order";
import { markOf } from "./plotted-events";

type ClocksView = PlayView<ClocksTypes>;

/** Returns the last two events among the steps, latest first. */
export function latestEvents(steps: ClocksView["steps"], nodes: readonly NodeId[]): readonly ClocksEvent[] {
  const isEvent = (step: ClocksView["steps"][number]): boolean => eventAt(step, nodes) !== undefined;
  const last = steps.findLast(isEvent);
  return [last, steps.findLast((step) => step !== last && isEvent(step))].flatMap(
    (step) => (step && eventAt(step, nodes)) ?? [],
  );
}

/** A request is granted only after every other process has been heard from, so one failure halts the system. */
const halted = { isUnfinished: true, section: "§ Ordering the Events Totally" } as const;

function resource(view: ClocksView): Outlook<Request> {
  const order = totalOrderOf(view);
  const holders = resourceHolders(view);
  const processes = processesIn(view);
  if (holders.length > 1) return { headline: `${joinList(holders)} hold the resource at the same time.`, tone: "bad" };
  const [next] = processes
    .flatMap(({ id, own, granted, heard }) => (own && !granted ? [{ id, own, heard }] : []))
    .sort((a, b) => Number(precedes(order, b.own, a.own)) - Number(precedes(order, a.own, b.own)));
  const idle = processes.findLast(({ id, own }) => own === null && view.connected(id, id));
  const ask = idle && requestMove(idle.id, { type: "ask" });
  const repair = repairOf(view);
  const isAnyoneWaiting = processes.some(({ id, own, granted }) => own && !granted && view.connected(id, id));
  const [holder] = holders;
  if (holder !== undefined)
    return {
      headline: view.connected(holder, holder)
        ? `${holder} holds the resource.`
        : `${holder} has stopped while holding the resource.`,
      detail: next ? `${next.id} is waiting, with timestamp ${next.own.clock}.` : "Nobody else is waiting for it.",
      offer: repair ?? ask,
      ...(isAnyoneWaiting && repair && { tone: "warning", ...halted }),
    };
  if (!next) return { headline: "The resource is free, and nobody is waiting for it.", offer: ask ?? repair };
  const { id, own, heard } = next;
  const silent = view.nodes.filter(
    (other, process) => other !== id && !precedes(order, own, { clock: heard[process] ?? -1, process }),
  );
  const reason =
    view.rules["rule-5ii"] && silent.length > 0
      ? `It needs a message from ${joinList(silent)} timestamped later than its request.`
      : "Another request in its queue has to be released first.";
  return {
    headline: `The resource is free, but ${id} cannot take it yet.`,
    detail: `${reason}${describeObstacles(view, id, view.nodes)}`,
    ...(repair && { tone: "warning", offer: repair }),
    ...(isAnyoneWaiting && halted),
  };
}

function causality({ steps, nodes, settings: { headStart } }: ClocksView): Outlook<Request> {
  const [event, earlier] = latestEvents(steps, nodes);
  const process = event?.stamp.process ?? 0;
  const name = `P${process}`;
  const offer = requestMove(name, { type: "write", to: `P${(process + 1) % nodes.length}` });
  if (!event)
    return {
      headline:
        headStart > 0 ? `P0's clock starts at ${headStart}.` : "Nothing has happened yet, so every clock shows 0.",
      detail: "Each event is drawn as a circle, numbered by its process's clock. A message carries that number.",
      offer,
    };
  const { clock } = event.stamp;
  const message = event.received?.message;
  const step = steps[event.step];
  if (step && message && message.type !== "call") {
    const before = findProcess(step.previous, name)?.clock ?? 0;
    const headline = `${name} received at ${clock} a message that was sent at ${message.clock}.`;
    if (clock <= message.clock)
      return { headline, detail: "An effect should have a larger timestamp than its cause.", tone: "bad", offer };
    return {
      headline,
      detail:
        clock > before + 1
          ? `Its clock jumped from ${before}, to get past the message's timestamp.`
          : `Its clock already showed ${before}, so it did not have to jump.`,
      offer,
    };
  }
  if (earlier && !happenedBefore(earlier, event))
    return {
      headline: `${name}'s event ${clock} and P${earlier.stamp.process}'s event ${earlier.stamp.clock} are concurrent.`,
      detail: "Neither could have affected the other, whatever their timestamps say.",
      offer,
    };
  return {
    headline: `${name}'s latest event has timestamp ${clock}.`,
    detail: "Only events with a path to it could have affected it.",
    offer,
  };
}

export const situation = (view: ClocksView): Outlook<Request> =>
  view.settings.requests > 0 ? resource(view) : causality(view);

/** A limit of 0 leaves a feature out of the scenario, so it stays. */
const lifted = (limit: number): number => (limit > 0 ? 999 : 0);

export const send = (from: NodeId, to: NodeId): Move<Request> => requestMove(from, { type: "write", to });
const relay = [send("P0", "P1"), send("P1", "P2"), send("P2", "P0")];

function commandOf(node: NodeId, request: Request): string {
  switch (request.type) {
    case "act":
      return `Let ${node} tick`;
    case "write":
      return `Let ${node} tell ${request.to}`;
    case "ask":
      // The buttons lie between the lanes, so each must name its process.
      return `${node} asks`;
    case "call":
      return `Let ${node} call ${request.to}`;
  }
}

function describeSmallerTimestamp({ played, nodes }: ClocksView): WinReport | undefined {
  const [second, first] = latestEvents(played, nodes);
  if (!first || !second) return undefined;
  const reason = happenedBefore(first, second)
    ? ""
    : " No chain of messages links them, so nothing orders their numbers.";
  return {
    title: `${second.stamp.clock} came after ${first.stamp.clock}`,
    text: `P${second.stamp.process}'s event is numbered ${second.stamp.clock}, although it came later in real time than P${first.stamp.process}'s event ${first.stamp.clock}.${reason}`,
    on: [markOf(second)],
  };
}

function describeLockout(view: ClocksView): WinReport {
  const waiting = processesIn(view).flatMap(({ id, own }) => (own !== null && view.connected(id, id) ? id : []));
  return {
    title: "Free, but nobody can take it",
    text: `Nobody holds the resource, yet ${subjectIs(waiting)} left waiting, and no message can arrive.${describeObstacles(view, waiting[0] ?? "", view.nodes)}`,
    on: waiting,
  };
}

export const play: FreePlay<ClocksTypes> = {
  from: "relay#0",
  values: ({ nodes, settings: { events, requests, calls } }) => ({
    askers: nodes.length,
    events: lifted(events),
    requests: lifted(requests),
    calls: lifted(calls),
  }),
  settings: ["processes", "latency", "ties"],
  // Without a resource, nothing ever waits for another process.
  faults: (node, { settings, rules }) =>
    settings.requests === 0 || node === telephone
      ? ["delay"]
      : ["crash", "isolate", "cut", "pause", "delay", ...(rules.arrival ? [] : (["drop"] as const))],
  alwaysConnected: [telephone],
  label: (move) => (move.kind === "request" ? commandOf(move.node, move.request) : undefined),
  challenges: {
    laterSmaller: {
      title: "Give a later event a smaller timestamp",
      hint: "Let the process whose latest number is the lowest tick.",
      opening: relay,
      status: ({ rules, played, nodes }) => {
        const [latest] = latestEvents(played, nodes);
        const caveat = allRulesOn(rules) ? "" : " Only an event that follows a move of yours counts.";
        return (
          latest &&
          `The latest event is P${latest.stamp.process}'s, numbered ${latest.stamp.clock}. Make the very next one get a smaller number.${caveat}`
        );
      },
      reached: ({ played, nodes }) => {
        const [second, first] = latestEvents(played, nodes);
        return first !== undefined && second !== undefined && second.stamp.clock < first.stamp.clock;
      },
      won: describeSmallerTimestamp,
      showMe: [requestMove("P1", { type: "act" })],
    },
    blocked: {
      title: "Keep everyone out of an unused resource",
      hint: "Crash P2, and then let P1 ask.",
      from: "crossing#3",
      opening: [requestMove("P1", { type: "ask" })],
      status: (view) =>
        !repairOf(view) &&
        view.inFlight.length === 0 &&
        processesIn(view).every(({ own }) => own === null) &&
        "Each process keeps a queue of requests, sorted by timestamp. The first in line gets the resource, once it has heard from all the others. Nobody is waiting now.",
      reached: (view) =>
        resourceHolders(view).length === 0 &&
        processesIn(view).some(({ id, own }) => own !== null && view.connected(id, id)) &&
        !view.inFlight.some(({ from, to }) => view.connected(from, to)),
      won: describeLockout,
      showMe: [{ kind: "crash", node: "P2" }, requestMove("P1", { type: "ask" })],
    },
    anomaly: {
      title: "Let a friend jump the queue",
      hint: "Let P2 ask, hold its request to P1, and then let P2 call P1.",
      from: "goal-anomaly#0",
      status: ({ played }) =>
        played.length === 0 &&
        "You ask for the resource at P2, and then telephone a friend, who asks at P1. The call carries no timestamp. Can your friend's request come first?",
      pausesAt: ({ arriving, played }) =>
        arriving.some(({ message }) => message.type === "request") &&
        played.every(({ request }) => request?.type !== "call"),
      reached: ({ violated }) => violated.includes("no-anomaly"),
      showMe: [
        { kind: "isolate", node: "P1" },
        requestMove("P2", { type: "ask" }),
        requestMove("P2", { type: "call", to: "P1" }),
      ],
    },
  },
};
