// When each message of a run travels, and where it ends. Free play draws its traffic and paces its clock from these.
import { getOrInsert } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Recording } from "#simulator/kernel/recording";
import { type DueTime, HOLD, packetKey, timerKey } from "#simulator/kernel/timing";
import { isCut, isRunning, type Packet, type World } from "#simulator/kernel/world";

export interface Flight extends DueTime {
  readonly packet: Packet<unknown>;
  /** Whether it repeats the previous message on its channel, with the same fate: a heartbeat or a futile retry. */
  readonly isRoutine: boolean;
  /** The fraction of its route at which an obstacle stops it, or undefined if the way is clear. */
  readonly stopsAt: number | undefined;
  /** Whether the user has caught it. It then waits until they deliver or drop it. */
  readonly isHeld: boolean;
}

const isHold = (times: DueTime | undefined): boolean => times !== undefined && times.due - times.from >= HOLD;

/** Just short of the cross in the middle of a cut link. */
const AT_CUT = 0.42;

const obstacleOf = (world: World, { from, to }: Packet<unknown>): number | undefined =>
  isCut(world, from, to) ? AT_CUT : world.nodes[to]?.up ? undefined : 1;

const repeats = new WeakMap<Recording, { length: number; ids: Set<number>; latest: Map<string, string> }>();

function routineIds(run: Recording): ReadonlySet<number> {
  const known = getOrInsert(repeats, run, () => ({ length: 0, ids: new Set<number>(), latest: new Map() }));
  for (const { sent, index } of run.events.slice(known.length))
    for (const packet of sent) {
      const channel = canonicalJson([packet.from, packet.to]);
      const content = canonicalJson([packet.message, obstacleOf(run.worlds[index] ?? run.last, packet) ?? null]);
      if (known.latest.get(channel) === content) known.ids.add(packet.id);
      known.latest.set(channel, content);
    }
  known.length = run.length;
  return known.ids;
}

export function flightsAt(run: Recording, cursor: number): readonly Flight[] {
  const world = run.worlds[cursor];
  const schedule = run.schedules[cursor];
  const routine = routineIds(run);
  if (!world || !schedule) return [];
  return world.packets.flatMap((packet) => {
    const times = schedule.due.get(packetKey(packet.id));
    if (!times) return [];
    const isHeld = isHold(times);
    return [{ ...times, packet, isHeld, isRoutine: routine.has(packet.id), stopsAt: obstacleOf(world, packet) }];
  });
}

export const heldIds = ({ worlds, schedules }: Recording, cursor: number): readonly number[] =>
  (worlds[cursor]?.packets ?? []).map(({ id }) => id).filter((id) => isHold(schedules[cursor]?.due.get(packetKey(id))));

/** Returns the share of its way that a held message had covered. */
export function caughtAt({ steps, schedules }: Recording, cursor: number, id: number): number {
  const index = steps.findLastIndex(({ action }, at) => at < cursor && action.type === "delay" && action.packet === id);
  const { from = 0, due = 1 } = schedules[index]?.due.get(packetKey(id)) ?? {};
  return ((steps[index]?.at ?? 0) - from) / (due - from || 1);
}

/** Returns the duration of the longest timer that can expire, or 0 if there is none. */
export function longestTimer(run: Recording, cursor: number): number {
  const world = run.worlds[cursor];
  const schedule = run.schedules[cursor];
  const durations = world?.timers.map(({ id, node }) => {
    const times = schedule?.due.get(timerKey(id));
    return times && isRunning(world, node) ? times.due - times.from : 0;
  });
  return Math.max(0, ...(durations ?? []));
}

/** How long each of these takes on screen, in milliseconds. */
const ON_SCREEN = { message: 1500, routine: 800, timer: 2200 };

/**
 * Returns the simulated time that passes in a real millisecond. Time is elastic: it slows down while a message travels,
 * and speeds up while the nodes only wait.
 */
export function paceAt(run: Recording, cursor: number, now: number): number {
  const moving = flightsAt(run, cursor).filter(
    ({ from, due, stopsAt = 1, isHeld }) => now < from + (due - from) * stopsAt && !isHeld,
  );
  if (moving.length === 0) return longestTimer(run, cursor) / ON_SCREEN.timer || Infinity;
  const news = moving.filter(({ isRoutine }) => !isRoutine);
  const hasNews = news.length > 0;
  const flights = hasNews ? news : moving;
  const onScreen = hasNews ? ON_SCREEN.message : ON_SCREEN.routine;
  return flights.reduce((total, { from, due }) => total + due - from, 0) / flights.length / onScreen;
}
