// The history variable, and the part of each state that the invariants read.
import type { Assumption, LocalStep, NodeId, Run } from "../lab-kit";
import { totalOrderOf } from "./protocol";
import {
  addEvent,
  areGranted,
  type ClocksNode,
  type ClocksTypes,
  type ClocksWorld,
  type EventProperty,
  type History,
  isEvent,
  type NodeView,
  paperSections,
  processesIn,
  requestsAhead,
  resourceHolders,
} from "./state";

export function updateHistory(history: History, step: LocalStep<ClocksTypes>): History {
  const { before, after } = step;
  if (before.kind !== "process" || after.kind !== "process") return history;
  const seen = { ...step, before, after };
  if (!isEvent(seen)) return history;
  const self = step.nodes.indexOf(step.self);
  const next = addEvent(history, history.clock, seen, self, step.nodes, totalOrderOf(step));
  const ahead = before.own === null ? requestsAhead(next.past.turns, self) : history.ahead;
  const isPresumed = after.granted && !before.granted && !areGranted(ahead, next.past.turns);
  return { ...next, clock: after.clock, presumed: isPresumed ? ahead : history.presumed };
}

export function projectNode(state: ClocksNode, self: NodeId): NodeView {
  if (state.kind === "telephone")
    return { broken: [], stamps: [], presumed: [], turns: 0, asks: false, granted: false, served: false };
  const { broken, stamps, presumed, past } = state.history;
  const served = past.turns.some((count) => count > 1);
  const turns = past.turns[Number(self.slice(1))] ?? 0;
  return { broken, stamps, presumed, turns, asks: state.own !== null, granted: state.granted, served };
}

/** Whether every request that happened before a granted one has been granted too. */
export function areGrantsInOrder(all: readonly NodeView[]): boolean {
  const turns = all.map((view) => view.turns);
  return all.every(({ presumed }) => areGranted(presumed, turns));
}

/** Whether no event so far has violated the property. */
export const propertyHolds = (world: ClocksWorld, claim: EventProperty): boolean =>
  processesIn(world).every(({ history }) => !history.broken.includes(claim));

/** Whether a request is waiting although the resource is free and no message is in flight. */
export const hasStuckRequest = (world: ClocksWorld): boolean =>
  world.inFlight.length === 0 &&
  resourceHolders(world).length === 0 &&
  processesIn(world).some(({ own }) => own !== null);

export const assumptions = ({
  rules,
}: Run<ClocksTypes>): Readonly<Record<string, Assumption<ClocksTypes> | false>> => ({
  delivered: rules.arrival && {
    that: "every message is eventually received",
    section: paperSections.order,
    excludes: ["drop"],
  },
  once: { that: "no message is received twice", excludes: ["duplicate"] },
  running: { that: "no process fails", section: paperSections.order, excludes: ["crash"], invariants: [] },
});
