// Translates between the user's moves and the kernel's actions. Isolating a node is one move but several actions.
import { getOrInsert, memoize } from "#base/maps";
import { deepEqual } from "#simulator/kernel/canonical";
import type { NodeId } from "#simulator/kernel/protocol";
import { HOLD } from "#simulator/kernel/timing";
import {
  allLinks,
  blockedDirection,
  canCut,
  cutOn,
  isDeliverable,
  isRunning,
  type Link,
  type NetAction,
} from "#simulator/kernel/world";
import { nodeStatus, sameLink } from "#simulator/kernel/world";
import { commandPhrase } from "#simulator/views/narration";
import { applyVocabulary, formatPhrase, type Presenter } from "#simulator/views/presenter";
import type { Lab } from "../lab";
import type { Move } from "../contract/contract";
import { heldIds } from "./flights";
import { type PlayPosition, worldAt } from "../lab-play";
import { sidesOf } from "./partition";

type Action = NetAction<unknown>;
type Actions = readonly Action[];

export interface LabPosition extends PlayPosition {
  readonly lab: Lab;
}

export const mayCut = ({ play }: Lab, link: Link): boolean =>
  !link.some((node) => play.alwaysConnected?.includes(node));

function linkActions(at: LabPosition, type: "cut" | "heal", isChosen: (link: Link) => boolean): Actions {
  return allLinks(at.run.model.nodes)
    .filter((link) => isChosen(link) && (type === "heal" ? cutOn(worldAt(at), link) : canCut(worldAt(at), { link })))
    .map((link) => ({ type, link }));
}

const oneWayCutActions = (at: LabPosition, directions: readonly Link[]): Actions =>
  allLinks(at.run.model.nodes).flatMap((link): Actions => {
    const [oneWayFrom] = directions.find((one) => sameLink(one, link)) ?? [];
    return oneWayFrom === undefined || cutOn(worldAt(at), link) ? [] : [{ type: "cut", link, oneWayFrom }];
  });

/** Returns the requests that a node accepts now. */
function requestsAt(at: Pick<PlayPosition, "run" | "cursor">, node: NodeId): readonly object[] {
  const world = worldAt(at);
  return isRunning(world, node) ? (at.run.model.protocol.inputs(world.nodes[node]?.state, node) as object[]) : [];
}

const knownRequests = memoize((_: LabPosition) => new Map<NodeId, readonly object[]>());

/** Returns the requests that free play offers at a node. Cached, because every button and label asks again. */
export const offeredRequests = (at: LabPosition, node: NodeId): readonly object[] =>
  getOrInsert(knownRequests(at), node, () =>
    isRunning(worldAt(at), node) ? (at.lab.play.requests(at, node) ?? requestsAt(at, node)) : [],
  );

/** Returns the actions that make up a move, or none if the move is not possible now. */
export function actionsOf(at: LabPosition, move: Move): Actions {
  const world = worldAt(at);
  const provided = (isPossible: boolean, action: Action): Actions => (isPossible ? [action] : []);
  const packet = "id" in move ? world.packets.find(({ id }) => id === move.id) : undefined;
  if ("node" in move ? !at.run.model.nodes.includes(move.node) : "id" in move && !packet) return [];
  switch (move.kind) {
    case "request": {
      const matches = (request: object): boolean => deepEqual(request, move.request);
      const input = requestsAt(at, move.node).find(matches) ?? offeredRequests(at, move.node).find(matches);
      return provided(input !== undefined, { type: "input", node: move.node, input });
    }
    case "crash":
    case "restart":
      return provided(world.nodes[move.node]?.up === (move.kind === "crash"), { type: move.kind, node: move.node });
    case "pause":
      return provided(isRunning(world, move.node), { type: "pause", node: move.node });
    case "resume":
      return provided(nodeStatus(world, move.node) === "paused", { type: "resume", node: move.node });
    case "isolate":
      return linkActions(at, "cut", (link) => link.includes(move.node) && mayCut(at.lab, link));
    case "reconnect":
      return linkActions(at, "heal", (link) => link.includes(move.node));
    case "cut":
    case "heal":
      if (move.kind === "cut" && move.oneWay) return oneWayCutActions(at, move.links);
      return linkActions(at, move.kind, (link) => move.links.some((one) => sameLink(one, link)));
    case "deliver":
      return packet && isDeliverable(world, packet, at.run.model.channels)
        ? [{ type: "deliver", packet: move.id }]
        : [];
    case "drop":
    case "duplicate":
      return [{ type: move.kind, packet: move.id }];
    case "hold":
      return provided(!heldIds(at.run, at.cursor).includes(move.id), { type: "delay", packet: move.id, by: HOLD });
    case "delay":
      return provided(move.by > 0, { type: "delay", packet: move.id, by: move.by });
    case "timer":
      return world.timers
        .filter(({ node, timer }) => node === move.node && timer === move.timer && isRunning(world, node))
        .map(({ id }) => ({ type: "fire", timer: id }));
    case "clock":
      return [{ type: "skew", node: move.node, by: move.by }];
    case "drift":
      return provided(move.rate > 0, { type: "drift", node: move.node, rate: move.rate });
  }
}

export const isPossible = (at: LabPosition, move: Move): boolean => actionsOf(at, move).length > 0;

/** Returns the move that consists of these actions, if the user can make one. */
export function moveOf(at: LabPosition, actions: Actions): Move | undefined {
  const [first] = actions;
  switch (first?.type) {
    case undefined:
    case "suspect":
      return undefined;
    case "input":
      return { kind: "request", node: first.node, request: first.input as object };
    case "crash":
    case "restart":
    case "pause":
    case "resume":
      return { kind: first.type, node: first.node };
    case "cut":
    case "heal": {
      const directions = actions.map((action) => (action.type === "cut" ? blockedDirection(action) : undefined));
      if (directions.every((one) => one !== undefined)) return { kind: "cut", links: directions, oneWay: true };
      const kind = first.type === "cut" ? "isolate" : "reconnect";
      const node = first.link.find((end) => deepEqual(actionsOf(at, { kind, node: end }), actions));
      return node !== undefined && actions.length > 1
        ? { kind, node }
        : { kind: first.type, links: actions.flatMap((action) => ("link" in action ? [action.link] : [])) };
    }
    case "deliver":
    case "drop":
    case "duplicate":
      return { kind: first.type, id: first.packet };
    case "delay":
      return first.by >= HOLD ? { kind: "hold", id: first.packet } : { kind: "delay", id: first.packet, by: first.by };
    case "fire": {
      const timer = worldAt(at).timers.find(({ id }) => id === first.timer);
      return timer && { kind: "timer", node: timer.node, timer: timer.timer };
    }
    case "skew":
      return { kind: "clock", node: first.node, by: first.by };
    case "drift":
      return { kind: "drift", node: first.node, rate: first.rate };
  }
}

/** Returns a presenter that names each message by its label in the picture, where the user has to find it. */
export const asPictured = (presenter: Presenter): Presenter => ({
  ...presenter,
  message: (message) => {
    const look = presenter.message(message);
    return look.says ? { ...look, term: `“${look.says.replaceAll(/[“”]/g, "")}”`, detail: "" } : look;
  },
});

/** Names a move that is possible at this position, as a command: “Isolate S1”. */
export function moveLabel(at: LabPosition, move: Move, presenter: Presenter = at.lab.presenter): string {
  const own = at.lab.play.label(move);
  if (own !== undefined) return applyVocabulary(own, presenter);
  if (move.kind === "isolate") return `Isolate ${presenter.word(move.node)}`;
  if (move.kind === "reconnect") return `Reconnect ${presenter.word(move.node)}`;
  const sides = move.kind === "cut" && !move.oneWay ? sidesOf(at.run.model.nodes, move.links) : undefined;
  if (sides) return `Split ${sides.map((side) => side.map((node) => presenter.word(node)).join(", ")).join(" from ")}`;
  const [first, ...others] = actionsOf(at, move);
  if (others.length > 0) return `${move.kind === "cut" ? "Cut" : "Restore"} ${others.length + 1} links`;
  return first ? formatPhrase(commandPhrase(first, worldAt(at), asPictured(presenter)), presenter) : "";
}
