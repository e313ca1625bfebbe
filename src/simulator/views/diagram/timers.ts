// Adds timers to a diagram. Each is a ring around its node that empties exactly when the timer fires in this run,
// because a script or the checker may fire timers in any order, whatever their sampled durations.
import { type DueTime, timerKey } from "#simulator/kernel/timing";
import type { Timer } from "#simulator/kernel/world";
import type { RunTrace } from "../run-trace";
import type { Diagram } from "./diagram";

/** The number of steps before and after the displayed one that are searched to find whether a timer fires. */
const WINDOW = 200;
/** An overdue timer that never fires is drawn with a duration of this factor times its actual lifetime. */
const SLACK = 1.3;

/**
 * Shows each running node's next timer. Unless `showsAll` is set, a kind of timer that never fires in this part of the
 * run is omitted as irrelevant. A simulation's diagram may also name the timers to show.
 */
export function withTimers(diagram: Diagram, run: RunTrace, cursor: number, showsAll: boolean): Diagram {
  const timers = run.worlds[cursor]?.timers ?? [];
  if (timers.length === 0) return diagram;
  const fired = new Set(
    run.events
      .slice(Math.max(cursor - WINDOW, 0), cursor + WINDOW)
      .map(
        ({ action, index }) =>
          action.type === "fire" && run.worlds[index]?.timers.find(({ id }) => id === action.timer)?.timer,
      ),
  );
  const nodes = diagram.nodes.map((node) => {
    const isShown = ({ timer }: Timer): boolean =>
      node.timerName === true ? showsAll || fired.has(timer) : timer === node.timerName;
    const own = timers.filter((timer) => timer.node === node.node && isShown(timer));
    const [timer] = own.flatMap((one) => dueTimeOf(one, run, cursor) ?? []).toSorted((a, b) => a.due - b.due);
    return { ...node, timer: node.paused || !timer || timer.due <= timer.from ? undefined : timer };
  });
  return { ...diagram, nodes };
}

function dueTimeOf({ id }: Timer, { events, worlds, schedules }: RunTrace, cursor: number): DueTime | undefined {
  const planned = schedules[cursor]?.due.get(timerKey(id));
  if (!planned) return undefined;
  const ahead = events.slice(cursor, cursor + WINDOW);
  const last = ahead.find(({ index }) => !worlds[index + 1]?.timers.some((timer) => timer.id === id)) ?? ahead.at(-1);
  const { from } = planned;
  const now = schedules[cursor]?.now ?? 0;
  const endsAt = last?.at ?? now;
  // A timer that is due right now keeps a sliver of its ring until the step in which it fires.
  if (last?.action.type === "fire" && last.action.timer === id)
    return { from, due: endsAt > now ? endsAt : from + (now - from) * 1.03 };
  return endsAt < planned.due ? planned : { from, due: from + (endsAt - from) * SLACK };
}
