// Converts a random run to a search path and removes unnecessary steps (“delta debugging”, Zeller and Hildebrandt,
// 2002).
import { deepEqual } from "#simulator/kernel/canonical";
import type { NetworkModel } from "#simulator/kernel/network";
import type { Packet } from "#simulator/kernel/world";
import type { LocalAction, SearchAction } from "../encoding/node-states";
import { withExactTimes } from "../search/exact-times";
import { resolveSearchAction } from "../search/replay-path";
import { RandomRun } from "./random-run";
import { similarMessageAction, type SearchPath, type RandomAction } from "./run-steps";

/** Replays the first `steps` steps of a seed's run and returns them as a path. */
export function replaySeed<S, M, I>(run: RandomRun<S, M, I>, seed: number, steps: number): SearchPath<M, I> {
  const path: SearchAction<M, I>[] = [];
  run.start(seed);
  while (path.length < steps) {
    const chosen = run.choose();
    if (!chosen) throw new Error(`Replaying seed ${seed} gave a different run. The model must be deterministic.`);
    const action = toSearchAction(run, chosen);
    run.take(chosen);
    path.push({ action, picks: run.picks });
  }
  return path;
}

/** Removes steps, in large chunks first, for as long as `isReached` still becomes true along the path. */
export function shrinkPath<S, M, I>(
  run: RandomRun<S, M, I>,
  path: SearchPath<M, I>,
  isReached: () => boolean,
): SearchPath<M, I> {
  let shortest = path;
  for (let chunkSize = path.length >> 1; chunkSize > 0;) {
    const lengthBefore = shortest.length;
    for (let at = shortest.length - chunkSize; at > -chunkSize; at -= chunkSize) {
      const rest = shortest.toSpliced(Math.max(0, at), chunkSize + Math.min(0, at));
      shortest = replayUntil(run, rest, isReached) ?? shortest;
    }
    // Retry the same chunk size after a removal, which may have made others possible.
    if (shortest.length === lengthBefore) chunkSize >>= 1;
    else chunkSize = Math.min(chunkSize, shortest.length);
  }
  return shortest;
}

/**
 * Replays a counterexample in a model with other settings, skipping any impossible steps, and shrinks it.
 * Returns undefined if it no longer violates the invariant.
 */
export function adaptPath<S, M, I>(
  model: NetworkModel<S, M, I>,
  path: SearchPath<M, I>,
  property: string,
): SearchPath<M, I> | undefined {
  const run = new RandomRun(model);
  const invariant = model.properties.find(({ id }) => id === property);
  const isViolated = (): boolean => invariant?.holds(run.world) === false;
  const replayed = replayUntil(run, path, isViolated);
  return replayed && withExactTimes(model, shrinkPath(run, replayed, isViolated), property);
}

/** Replays the steps that are still enabled until `isReached` is true. Returns undefined if it never is. */
function replayUntil<S, M, I>(
  run: RandomRun<S, M, I>,
  path: SearchPath<M, I>,
  isReached: () => boolean,
): SearchPath<M, I> | undefined {
  const taken: SearchAction<M, I>[] = [];
  run.start(0);
  for (const step of path) {
    const action =
      step.action.type === "wait"
        ? step.action
        : (resolveSearchAction(run.world, step.action) ?? similarMessageAction(run.world, step.action));
    if (!action || !isEnabledRequest(run, action)) continue;
    const searchAction = toSearchAction(run, action);
    if (!run.tryTake(action, step.picks)) continue;
    taken.push({ action: searchAction, picks: step.picks });
    if (isReached()) return taken;
  }
  return undefined;
}

/**
 * Returns false for a request that its node would not accept now. Other actions pass, because the transition function
 * itself rejects them if they are disabled.
 */
function isEnabledRequest<S, M, I>(run: RandomRun<S, M, I>, action: RandomAction<I>): boolean {
  if (action.type !== "input") return true;
  return run.enabledRequests(action.node).some(({ input }) => deepEqual(input, action.input));
}

function toSearchAction<S, M, I>(
  { world: { packets, timers } }: RandomRun<S, M, I>,
  action: RandomAction<I>,
): LocalAction<M, I> {
  switch (action.type) {
    case "deliver":
    case "drop":
    case "duplicate": {
      const { id, from, to, message } = packets.find((packet) => packet.id === action.packet) as Packet<M>;
      const equalPackets = packets.filter(
        (other) => other.from === from && other.to === to && deepEqual(other.message, message),
      );
      return {
        type: action.type,
        envelope: { from, to, message },
        nth: equalPackets.findIndex((other) => other.id === id),
      };
    }
    case "fire": {
      const timer = timers.find(({ id }) => id === action.timer);
      return { type: "fire", node: timer?.node ?? "", timer: timer?.timer ?? "" };
    }
    case "delay":
    case "skew":
    case "drift":
    case "suspect":
    case "pause":
    case "resume":
      throw new Error("Random runs have no delays, clock faults or pauses.");
    default:
      return action;
  }
}
