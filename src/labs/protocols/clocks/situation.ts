// One sentence for any state: about the resource if there is one, and otherwise about the latest event.
import { describeObstacles, joinList, type Move, type NodeId, type Outlook, type PlayView, repairOf } from "../lab-kit";
import { type ClocksEvent, eventAt, happenedBefore } from "./events";
import { type ClocksTypes, findProcess, processesIn, resourceHolders } from "./history-variables";
import { type Request, totalOrderOf } from "./protocol";
import { precedes } from "./total-order";

type ClocksView = PlayView<ClocksTypes>;

export const requestAt = (node: NodeId, request: Request): Move<Request> => ({ kind: "request", node, request });

/** Returns the last two events among the steps, latest first. */
export function latestEvents(steps: ClocksView["steps"], nodes: readonly NodeId[]): readonly ClocksEvent[] {
  const isEvent = (step: ClocksView["steps"][number]): boolean => eventAt(step, nodes) !== undefined;
  const last = steps.findLast(isEvent);
  return [last, steps.findLast((step) => step !== last && isEvent(step))].flatMap(
    (step) => (step && eventAt(step, nodes)) ?? [],
  );
}

/** A request is granted only after every other process has been heard from, so one failure halts the system. */
const halted = { blocks: true, section: "§ Ordering the Events Totally" } as const;

function resource(view: ClocksView): Outlook<Request> {
  const [order, holders, processes] = [totalOrderOf(view), resourceHolders(view), processesIn(view)];
  if (holders.length > 1) return { headline: `${joinList(holders)} hold the resource at the same time.`, tone: "bad" };
  const [next] = processes
    .flatMap(({ id, own, granted, heard }) => (own && !granted ? [{ id, own, heard }] : []))
    .sort((a, b) => Number(precedes(order, b.own, a.own)) - Number(precedes(order, a.own, b.own)));
  const idle = processes.findLast(({ id, own }) => own === null && view.connected(id, id));
  const [ask, repair] = [idle && requestAt(idle.id, { type: "ask" }), repairOf(view)];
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
  if (!next) return { headline: "The resource is free, and nobody has asked for it.", offer: ask ?? repair };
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

function causality({ steps, nodes }: ClocksView): Outlook<Request> {
  const [event, earlier] = latestEvents(steps, nodes);
  const process = event?.stamp.process ?? 0;
  const name = `P${process}`;
  const offer = requestAt(name, { type: "write", to: `P${(process + 1) % nodes.length}` });
  if (!event) return { headline: "Nothing has happened yet, so every clock shows 0.", offer };
  const [{ clock }, message, step] = [event.stamp, event.received?.message, steps[event.step]];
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
