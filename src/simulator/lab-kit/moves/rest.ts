// Decides when a run that could go on for ever, with heartbeats or retries, has nothing more to show.
import { deepEqual } from "#simulator/kernel/canonical";
import type { NetStep, Recording } from "#simulator/kernel/recording";
import { HOLD, packetKey } from "#simulator/kernel/timing";
import { isDeliverable } from "#simulator/kernel/world";
import { longestTimer } from "./flights";

/** The run rests after this many of its longest timeouts in which no node's state has changed. */
const STILL_TIMEOUTS = 1.5;
/** If states keep changing, as a counter of attempts does, the run rests after this many timeouts without news. */
const QUIET_TIMEOUTS = 5;

function changesState({ events, worlds }: Recording, index: number): boolean {
  const node = events[index]?.node;
  return node !== undefined && !deepEqual(worlds[index]?.nodes[node], worlds[index + 1]?.nodes[node]);
}

function timerFiredBy({ worlds }: Recording, cursor: number, step: NetStep<unknown> | undefined): string | undefined {
  const fired = worlds[cursor]?.timers.find(({ id }) => step?.action.type === "fire" && id === step.action.timer);
  return fired && `${fired.node} ${fired.timer}`;
}

/** A timer's first expiry is progress, as when an update passes down a long chain, so only a repeat can be futile. */
function isRepeatDue(run: Recording, since: number): boolean {
  const next = timerFiredBy(run, run.length, run.nextEvent());
  return run.steps.some((step, cursor) => cursor >= since && timerFiredBy(run, cursor, step) === next);
}

/** Returns whether every timer and message has had its chance to change something since state `newsAt`. */
export function isQuiet(run: Recording, newsAt: number): boolean {
  const { last, schedule, schedules, model, length } = run;
  const age = (cursor: number): number => schedule.now - (schedules[cursor]?.now ?? 0);
  const longest = longestTimer(run, length);
  if (longest === 0 || age(newsAt) <= STILL_TIMEOUTS * longest) return false;
  const travelTimes = last.packets
    .filter((packet) => isDeliverable(last, packet, model.channels))
    .flatMap(({ id }) => schedule.due.get(packetKey(id)) ?? [])
    .map(({ from, due }) => due - from)
    .filter((time) => time < HOLD);
  const isQuietFor = (timeout: number): boolean => {
    // Prefer to stop with an empty network, but overlapping heartbeats may never leave it empty.
    if (travelTimes.length > 0) return age(newsAt) > (QUIET_TIMEOUTS + 1) * Math.max(timeout, ...travelTimes);
    if (age(newsAt) > QUIET_TIMEOUTS * timeout && isRepeatDue(run, newsAt)) return true;
    let changedAt = length;
    while (changedAt > newsAt && !changesState(run, changedAt - 1)) changedAt--;
    return age(changedAt) > STILL_TIMEOUTS * timeout;
  };
  // Most runs fail this test, and would fail it with a longer timeout too.
  if (!isQuietFor(longest)) return false;
  // A long timer that has just expired may have started something that short timers will finish.
  let timeout = longest;
  for (let cursor = newsAt; cursor < length; cursor++)
    if (run.steps[cursor]?.action.type === "fire") timeout = Math.max(timeout, longestTimer(run, cursor));
  return isQuietFor(timeout);
}
