// Explains why a request has not been executed.
import { describeObstacles, reachableFrom, runningNodes, type Situation, type Wait } from "../lab-kit";
import type { PbftTypes } from "./state";

export function waiting(_: unknown, world: Situation<PbftTypes>): Wait | undefined {
  const { nodes, settings } = world;
  const live = runningNodes(world);
  const [client] = live.find(([, state]) => state.role === "client" && state.asked && state.result === null) ?? [];
  const executed = Object.values(world.states).filter((state) => state.role === "replica" && state.executed !== null);
  const [backup] =
    live.find(
      ([, state]) => state.role === "replica" && state.executed === null && (state.accepted !== null || !state.active),
    ) ?? [];
  const waiter = client ?? (executed.length < 2 ? backup : undefined);
  if (waiter === undefined) return undefined;
  const who = `${waiter} is waiting for ${client ? "two matching replies" : "a request to commit"}.${describeObstacles(world, waiter, nodes)}`;
  const correct = nodes.filter((id) => id !== settings.liar);
  const tolerated = Math.floor((nodes.length - 1) / 3);
  const isAvailable = correct.some((id) => reachableFrom(world, id, correct).length >= nodes.length - tolerated);
  if (!isAvailable || reachableFrom(world, waiter, nodes).length <= tolerated)
    return {
      who,
      blocks: true,
      section: "§3",
      reason:
        "Progress requires 2f + 1 correct replicas that can reach each other and the client. A crash counts as one of the f faults.",
    };
  return {
    who,
    blocks: false,
    section: "§4.5.2",
    reason: `Replicas would retransmit and change views until the request commits. Here, views end at ${settings.views}.`,
  };
}
