// What free play offers: the possible moves, limited to the faults that the simulation covers, and a few settings.
import { clockFaultActions, isClockFault } from "#simulator/kernel/clocks";
import type { NodeId } from "#simulator/kernel/protocol";
import { HOLD, packetKey } from "#simulator/kernel/timing";
import { allLinks, cutOn, type Link, mayCrash, type Packet } from "#simulator/kernel/world";
import { faultParameters } from "../fault-parameters";
import type { Lab, Parameter } from "../lab";
import { isUserLab } from "../user-lab";
import type { Move, PlayFault } from "../contract/contract";
import { worldAt } from "../lab-play";
import { isPossible, type LabPosition, mayCut, moveOf, offeredRequests } from "./moves";

/** A position at which moves are offered. `faults` replaces the selection that free play offers. */
export type OfferPosition = LabPosition & { readonly faults?: readonly PlayFault[] };

/** Returns the faults that the protocol tolerates, or that break only the assumptions in `waived`. */
export function toleratedFaults({ run: { model } }: LabPosition, waived: readonly string[] = []): readonly PlayFault[] {
  const excluded = (model.assumptions ?? []).flatMap(({ id, excludes }) => (waived.includes(id) ? [] : excludes));
  return playFaults
    .filter((fault) => !excluded.includes(fault === "isolate" ? "cut" : fault))
    .filter((fault) => fault !== "pause" || model.hasTimers || model.readsClocks);
}

/** Returns the faults that a run's budget allows, and delays, which every run may have. */
function modelledFaults({ model }: LabPosition["run"], node: NodeId): readonly PlayFault[] {
  const { budget } = model.init;
  return playFaults.filter((fault) => {
    if (fault === "delay") return true;
    if (fault === "isolate" || fault === "cut") return budget.cut + budget.oneWayCut > 0;
    if (fault === "pause") return budget.crash > 0 && (model.hasTimers || model.readsClocks);
    return budget[fault] > 0 && (fault !== "crash" || mayCrash(model, node));
  });
}

function faultsAt({ lab, setup, run, faults: chosen }: OfferPosition, node: NodeId): readonly PlayFault[] {
  const { model } = run;
  if (chosen && !lab.presenter.alone) return chosen;
  const declared = lab.play.faults(node, setup);
  if (declared || lab.presenter.alone) return declared ?? [];
  // Surviving a fault that it was never checked against would suggest that the protocol tolerates it.
  if (isUserLab(lab)) return modelledFaults(run, node);
  const faults: PlayFault[] = ["isolate", "cut", "drop", "delay"];
  if (mayCrash(model, node)) faults.push("crash");
  // Without timers or clocks, a pause is indistinguishable from slow messages.
  if (model.hasTimers || model.readsClocks) faults.push("pause");
  if (model.init.budget.duplicate > 0) faults.push("duplicate");
  return faults;
}

export const playFaults: readonly PlayFault[] = ["crash", "isolate", "pause", "cut", "drop", "delay", "duplicate"];

function offered(at: OfferPosition, nodes: readonly NodeId[], moves: readonly Move[]): readonly Move[] {
  const allowed = nodes.map((node) => faultsAt(at, node));
  const excluded: readonly string[] = playFaults.filter((fault) => !allowed.every((faults) => faults.includes(fault)));
  return moves.filter((move) => !excluded.includes(move.kind) && isPossible(at, move));
}

/** Returns a node's requests, its faults and repairs, and its timers, in that order. */
export function nodeMoves(at: OfferPosition, node: NodeId): readonly Move[] {
  const kinds = ["crash", "restart", "isolate", "reconnect", "pause", "resume"] as const;
  const timers = worldAt(at).timers.filter((timer) => timer.node === node);
  const others: readonly Move[] = [
    ...kinds.map((kind) => ({ kind, node })),
    ...timers.map(({ timer }): Move => ({ kind: "timer", node, timer })),
  ];
  return [
    ...offeredRequests(at, node).map((request): Move => ({ kind: "request", node, request })),
    ...offered(at, [node], others),
  ];
}

export const isCuttable = (at: OfferPosition, link: Link): boolean =>
  mayCut(at.lab, link) && link.every((node) => faultsAt(at, node).includes("cut"));

/** Returns the links that exist at the cursor. */
export const linksAt = (at: LabPosition): readonly Link[] =>
  at.lab.links?.(at.setup, worldAt(at)) ?? allLinks(at.run.model.nodes);

export const linkMoves = (at: OfferPosition, link: Link): readonly Move[] =>
  offered(at, link, [
    { kind: "cut", links: mayCut(at.lab, link) ? [link] : [] },
    { kind: "heal", links: [link] },
  ]);

/** Returns the two one-way cuts of a link. Like partitions, they appear in menus but not in `allMoves`. */
export const oneWayMoves = (at: OfferPosition, [a, b]: Link): readonly Move[] =>
  offered(
    at,
    [a, b],
    mayCut(at.lab, [a, b])
      ? [
          { kind: "cut", links: [[a, b]], oneWay: true },
          { kind: "cut", links: [[b, a]], oneWay: true },
        ]
      : [],
  );

/** Returns the clock faults that the run's settings include, and the repair of a drifting clock. */
export function clockMoves(at: LabPosition, node: NodeId): readonly Move[] {
  const { model, schedules } = at.run;
  if (at.lab.presenter.alone) return [];
  return clockFaultActions(node, schedules[at.cursor]?.clocks[node]?.rate ?? 1, model.readsClocks)
    .filter((action) => !isClockFault(action) || model.init.budget[action.type] > 0)
    .flatMap((action) => moveOf(at, [action]) ?? []);
}

/** With more nodes than this, only runs of neighbours are offered as one side of a partition. */
const ANY_SIDE_NODES_MAX = 7;

/** Returns the partitions that put a node on the smaller side, with at least one other node. */
export function partitionMoves(at: OfferPosition, node: NodeId): readonly Move[] {
  const nodes = at.run.model.nodes.filter((one) => mayCut(at.lab, [one, one]) && faultsAt(at, one).includes("cut"));
  const index = nodes.indexOf(node);
  if (index < 0) return [];
  const others = [...nodes.slice(index + 1), ...nodes.slice(0, index)];
  const companions =
    nodes.length > ANY_SIDE_NODES_MAX
      ? others.map((_, last) => others.slice(0, last + 1))
      : others.reduce<NodeId[][]>((sets, one) => [...sets, ...sets.map((set) => [...set, one])], [[]]);
  return companions
    .map((set) => [node, ...set])
    .filter(({ length }) => length >= 2 && 2 * length <= nodes.length)
    .toSorted((a, b) => a.length - b.length)
    .map((side): Move => ({
      kind: "cut",
      links: allLinks(nodes).filter(([a, b]) => side.includes(a) !== side.includes(b)),
    }))
    .filter((move) => isPossible(at, move));
}

/** Returns the move that restores every cut link, if there are several. */
export function healingMoves(at: LabPosition): readonly Move[] {
  const links = allLinks(at.run.model.nodes).filter((link) => cutOn(worldAt(at), link));
  return links.length > 1 ? [{ kind: "heal", links }] : [];
}

/** A delay doubles the message's travel time. */
export function messageMoves(at: OfferPosition, { id, from, to }: Packet<unknown>): readonly Move[] {
  const times = at.run.schedules[at.cursor]?.due.get(packetKey(id));
  const by = Math.max(times ? Math.round((times.due - times.from) * 100) / 100 : 0, 1);
  const moves: readonly Move[] = [
    { kind: "deliver", id },
    ...(by < HOLD ? [{ kind: "delay", id, by } as const] : []),
    { kind: "drop", id },
    { kind: "duplicate", id },
  ];
  return offered(at, [from, to], moves);
}

/** Offers to hold a message wherever delays are offered or tolerated. Like partitions, this is not in `allMoves`. */
export function holdMoves(at: OfferPosition, packet: Packet<unknown>): readonly Move[] {
  const hold: Move = { kind: "hold", id: packet.id };
  const isOffered = [packet.from, packet.to].every((node) => faultsAt(at, node).includes("delay"));
  return (isOffered || toleratedFaults(at).includes("delay")) && !at.lab.presenter.alone && isPossible(at, hold)
    ? [hold]
    : [];
}

/** Returns the moves that the simulation adds to those of nodes, links and messages. */
export const extraMoves = (at: LabPosition): readonly Move[] =>
  at.lab.play.moves(at).filter((move) => isPossible(at, move));

export function allMoves(at: OfferPosition): readonly Move[] {
  const world = worldAt(at);
  const { nodes } = at.run.model;
  return [
    ...extraMoves(at),
    ...nodes.flatMap((node) => nodeMoves(at, node)),
    ...linksAt(at).flatMap((link) => linkMoves(at, link)),
    ...world.packets.flatMap((packet) => messageMoves(at, packet)),
  ];
}

/** Returns the settings to show: those that the simulation names, or else all but the fault budget. */
export function playSettings({ play, parameters }: Lab): readonly Parameter[] {
  const budgets = Object.values(faultParameters).map(([id]) => id);
  return (
    play.settings?.flatMap((name) => parameters.filter(({ id }) => id === name)) ??
    parameters.filter(({ id }) => !budgets.includes(id))
  );
}
