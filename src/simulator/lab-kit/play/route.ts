// A *route* is a run that is known to reach a challenge's goal. While a turn keeps to it, the route's ordinary
// deliveries happen by themselves, and its requests, faults, timeouts and reorderings are offered as hints.
import { deepEqual } from "#simulator/kernel/canonical";
import type { NetStep } from "#simulator/kernel/recording";
import { isDeliverable, type Packet } from "#simulator/kernel/world";
import { type LabChallenge, type PlayPosition, type Route, type RouteStep, worldAt } from "../lab-play";
import { type LabPosition, moveOf } from "../moves/moves";

/** Returns the older messages to the same node that stay in flight when the step is taken. */
function overtakenBy(at: PlayPosition, { action }: NetStep<unknown>): readonly Packet<unknown>[] {
  const world = worldAt(at);
  const { node } = at.run.events[at.cursor] ?? {};
  const limit = action.type === "deliver" ? action.packet : Infinity;
  return world.packets.filter((packet) => packet.to === node && packet.id < limit && isDeliverable(world, packet));
}

/** Turns the steps before the cursor into a route. At least one of them is left to the user. */
export function routeOf(end: LabPosition): Route {
  const overtaken = new Set<string>();
  const route: RouteStep[] = [];
  const kindOf = ({ message }: Packet<unknown>): string => end.lab.presenter.message(message).term;
  for (const [cursor, step] of end.run.steps.slice(0, end.cursor).entries()) {
    const at = { ...end, cursor };
    const { type } = step.action;
    // A message that has been held back once can stay so without another hint, until one of its kind overtakes it.
    const delivered = end.run.events[cursor]?.packet;
    const keyOf = (packet: Packet<unknown>): string =>
      `${packet.id} ${delivered !== undefined && kindOf(packet) === kindOf(delivered)}`;
    const passed = overtakenBy(at, step).filter((packet) => !overtaken.has(keyOf(packet)));
    for (const packet of passed) overtaken.add(keyOf(packet));
    const isOrdinary = type === "drift" || (type === "deliver" && passed.length === 0);
    const isLastChance = cursor === end.cursor - 1 && !route.some(({ move }) => move);
    const move = isOrdinary && !isLastChance ? undefined : moveOf(at, [step.action]);
    route.push({
      step,
      move,
      before: type === "deliver" || type === "input" || type === "fire" ? passed[0] : undefined,
    });
  }
  return route;
}

/** Returns how many of the steps before the cursor follow the route. */
export function stepsAlong(route: Route, { run, cursor }: PlayPosition): number {
  const first = route.findIndex(({ step }, index) => index >= cursor || !deepEqual(step, run.steps[index]));
  return first < 0 ? route.length : first;
}

/** Returns what the route does next, or undefined if the run has left it or has reached its end. */
export const nextAlong = (route: Route | undefined, at: PlayPosition): RouteStep | undefined =>
  route && stepsAlong(route, at) === at.cursor ? route[at.cursor] : undefined;

/** Returns the parts of a challenge that its route determines. */
export const following = (route: Route): Pick<LabChallenge, "route" | "showMe"> => ({
  route,
  showMe: (at) => nextAlong(route, at)?.move,
});

/** Returns the latest state up to `cursor` in which the route has a hint, or else the first such state. */
export function hintedState(route: Route, cursor: number): number {
  const latest = route.findLastIndex(({ move }, index) => move !== undefined && index <= cursor);
  return latest < 0 ? route.findIndex(({ move }) => move !== undefined) : latest;
}
