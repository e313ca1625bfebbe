// The leases of a run as spans of time: those that the master has granted, and those that each client believes in.
import type { BoardSpan, Extent, View } from "../lab-kit";
import { type ChubbyTypes, clients, formatSeconds, graceEnd, longestLease, type State } from "./state";

type Facts = View<ChubbyTypes>;

/** A picture shows at most this many milliseconds, and scrolls in a longer run. */
const visibleMs = 60_000;

export const lock = (generation: number, tint: string) => ({ icon: "padlock", badge: `${generation}`, tint }) as const;

export const isDisputed = ({ stateOf }: Pick<Facts, "stateOf">): boolean =>
  clients.every((id) => stateOf(id).phase === "holding");

export const leaseEnd = (states: Facts["states"]): number => states["Master"]?.until ?? 0;

/** Returns a stretch of time that reaches just past `latest`. */
export function visibleTime(latest: number, view: Facts): Extent {
  const end = Math.max(latest, view.now, longestLease) + 1000;
  const from = Math.max(0, Math.min(end, view.now + longestLease) - visibleMs);
  return [from, Math.min(end, from + visibleMs)];
}

/** Splits the run into the periods for which `keyOf` stays the same and is defined. Each has its latest state. */
function periods(node: string, keyOf: (state: State, isDown: boolean) => string | undefined, { steps }: Facts) {
  const found: { key: string; from: number; ended: number | undefined; state: State }[] = [];
  for (const { at, stateOf, down } of steps) {
    const state = stateOf(node);
    const last = found.at(-1);
    const key = keyOf(state, down.includes(node));
    const open = last?.ended === undefined ? last : undefined;
    if (open && open.key === key) open.state = state;
    else if (open) open.ended = at;
    if (key !== undefined && open?.key !== key) found.push({ key, from: at, ended: undefined, state });
  }
  return found;
}

export function masterLane(view: Facts): BoardSpan[] {
  const keyOf = (s: State, isDown: boolean) => (isDown ? "down" : s.holder ? `${s.generation}` : undefined);
  return periods("Master", keyOf, view).map(({ key, from, ended, state: { holder, generation, until } }, nth, all) => {
    const id = `lease ${nth}`;
    if (key === "down" || !holder)
      return { id, from, to: ended ?? view.now, state: "empty", text: "no master", short: "×" };
    const span = {
      ...lock(generation, holder.client),
      id,
      from,
      text: `${holder.client}'s lease`,
      short: holder.client,
    };
    if (ended === undefined) return { ...span, to: until, detail: `until ${formatSeconds(until)}` };
    // A master that crashes forgets the lease, but does not free the lock.
    const next = all[nth + 1]?.from === ended ? all[nth + 1] : undefined;
    return {
      ...span,
      to: ended,
      detail: `${next?.key === "down" ? "forgotten" : "ended"} at ${formatSeconds(ended)}`,
      state: "context",
      icon: next ? "padlock" : "open padlock",
    };
  });
}

/** Returns the time from which a client counts a lease that it began to rely on at `arrival`. */
function countedFrom(client: string, arrival: number, { steps, rules }: Facts): number {
  const { message } =
    steps.find((step) => step.at === arrival && step.node === client && step.message?.type === "Granted") ?? {};
  return rules.conservative && message?.type === "Granted" ? Math.min(message.sent, arrival) : arrival;
}

export function clientLane(client: string, view: Facts): BoardSpan[] {
  const keyOf = ({ phase }: State) => (phase === "holding" || phase === "jeopardy" ? phase : undefined);
  if (view.down.includes(client)) return [];
  return periods(client, keyOf, view).map(({ key, from, ended = Infinity, state }, nth) => {
    const span = { id: `${client} estimate ${nth}`, tint: client, from };
    return key === "holding"
      ? {
          ...span,
          from: countedFrom(client, from, view),
          to: Math.min(ended, state.until),
          state: "context",
          text: isDisputed(view) ? `${client} thinks it has the lock` : `${client}'s local lease`,
          short: client,
        }
      : { ...span, to: Math.min(ended, graceEnd(state, view)), state: "pending", text: "in jeopardy", short: "waits" };
  });
}
