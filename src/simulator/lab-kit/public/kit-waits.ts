// Helpers for a simulation's `waiting` and `situation` functions, which describe faults. The contract documents them.
import { joinList } from "#base/text";
import type { Move, NodeId, Types, World } from "../contract/contract";

export const runningNodes = <T extends Types>(world: World<T>): readonly (readonly [NodeId, T["state"]])[] =>
  Object.entries(world.states).filter(([id]) => world.connected(id, id));

export const reachableFrom = (world: World<Types>, node: NodeId, nodes: readonly NodeId[]): readonly NodeId[] =>
  nodes.filter((other) => world.connected(node, other));

export const subjectIs = (nodes: readonly NodeId[]): string =>
  `${joinList(nodes)} ${nodes.length === 1 ? "is" : "are"}`;

export function describeObstacles(
  { down, paused, connected }: World<Types>,
  node: NodeId,
  nodes: readonly NodeId[],
): string {
  const groups = [
    ["down", nodes.filter((id) => down.includes(id))],
    ["paused", nodes.filter((id) => paused.includes(id))],
    [`cut off from ${node}`, nodes.filter((id) => connected(node, node) && connected(id, id) && !connected(node, id))],
  ] as const;
  const clauses = groups.flatMap(([status, ids]) => (ids.length > 0 ? [`${subjectIs(ids)} ${status}`] : []));
  const last = clauses.pop();
  if (last === undefined) return "";
  return clauses.length > 0 ? ` ${clauses.join(", ")}, and ${last}.` : ` ${last}.`;
}

export function repairAmong(world: World<Types>, nodes: readonly NodeId[]): Move<never> | undefined {
  const [down, paused] = [world.down, world.paused].map((ids) => ids.find((id) => nodes.includes(id)));
  if (down !== undefined) return { kind: "restart", node: down };
  if (paused !== undefined) return { kind: "resume", node: paused };
  const cutOff = nodes.filter((id) => reachableFrom(world, id, nodes).length < nodes.length);
  // Either end of a cut link would do, so name the more isolated one.
  const reach = cutOff.map((id) => reachableFrom(world, id, Object.keys(world.states)).length);
  const node = cutOff[reach.indexOf(Math.min(...reach))];
  return node === undefined ? undefined : { kind: "reconnect", node };
}

export const repairOf = (world: World<Types>): Move<never> | undefined => repairAmong(world, Object.keys(world.states));
