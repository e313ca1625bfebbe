// A search with `timerDrift` rounds each timer's window outwards to the model's `times`, so it can find a path that no
// real clock allows. The timers along a path form a system of difference constraints, whose solutions are the real
// times at which its steps can happen.
import type { NetworkModel } from "#simulator/kernel/network";
import { Recording } from "#simulator/kernel/recording";
import { driftedDuration } from "#simulator/kernel/timer-window";
import { zeroFaultRates } from "#simulator/kernel/timing";
import type { SearchAction } from "../encoding/node-states";
import { replayPath } from "./replay-path";

type Path<M, I> = readonly SearchAction<M, I>[];

/** Step `to` happens at least `gap` after step `from`. Step 0 is the start, and a negative gap is a deadline. */
interface Constraint {
  readonly from: number;
  readonly to: number;
  readonly gap: number;
}

const tolerance = 1e-9;
/** The precisions to try, in subdivisions of a time unit. Coarser ones come first, because they are easier to read. */
const resolutions = [1, 100, 1e6];

/**
 * Returns the same steps at times that respect every timer and still decide `property`, or undefined if there are none.
 * A path that is already possible is returned unchanged.
 */
export function withExactTimes<S, M, I>(
  model: NetworkModel<S, M, I>,
  path: Path<M, I>,
  property: string,
): Path<M, I> | undefined {
  const { times: [start] = [], timerDrift } = model;
  if (start === undefined || timerDrift === undefined) return path;
  const run = replay(model, path);
  const constraints = constraintsOf(run, timerDrift);
  const searched = [start, ...run.events.map(({ at }) => at)];
  // Stay close to the searched times if possible, because a handler may have read its clock.
  for (const floors of [searched, searched.map(() => start)])
    for (const resolution of resolutions) {
      const times = earliestTimes(constraints, floors, resolution);
      if (times === undefined) continue;
      if (times.every((time, step) => time === searched[step])) return path;
      const retimed = atTimes(path, times);
      if (decides(model, retimed, property)) return retimed;
    }
  return undefined;
}

const replay = <S, M, I>(model: NetworkModel<S, M, I>, path: Path<M, I>): Recording<S, M, I> =>
  replayPath(
    new Recording(model, { latency: { kind: "constant", each: 1 }, faults: zeroFaultRates, plan: [] }, 1),
    path,
  );

function constraintsOf<S, M, I>({ events, worlds }: Recording<S, M, I>, drift: number): readonly Constraint[] {
  const armedAt = new Map<number, number>();
  return events.flatMap(({ action }, previous) => {
    const step = previous + 1;
    const timerConstraints = (worlds[previous]?.timers ?? []).flatMap(({ id, after }) => {
      const armed = armedAt.get(id) ?? previous;
      armedAt.set(id, armed);
      const [shortest, longest] = driftedDuration(after, drift);
      const deadline = { from: step, to: armed, gap: -longest };
      const isFired = action.type === "fire" && action.timer === id;
      return isFired ? [deadline, { from: armed, to: step, gap: shortest }] : [deadline];
    });
    return [{ from: previous, to: step, gap: 0 }, ...timerConstraints];
  });
}

/** Returns the least solution above `floors` (Bellman–Ford), or undefined if there is none with the same start. */
function earliestTimes(
  constraints: readonly Constraint[],
  floors: readonly number[],
  resolution: number,
): readonly number[] | undefined {
  const times = [...floors];
  for (let round = 0; round <= times.length; round++) {
    let isSolved = true;
    for (const { from, to, gap } of constraints) {
      const earliest = (times[from] as number) + gap - tolerance;
      if ((times[to] as number) >= earliest) continue;
      if (to === 0) return undefined;
      times[to] = Math.ceil(earliest * resolution) / resolution;
      isSolved = false;
    }
    if (isSolved) return times;
  }
  return undefined;
}

const atTimes = <M, I>(path: Path<M, I>, times: readonly number[]): Path<M, I> =>
  path
    .filter(({ action }) => action.type !== "wait")
    .flatMap((step, previous): Path<M, I> => {
      const until = times[previous + 1] as number;
      return until === times[previous] ? [step] : [{ action: { type: "wait", until }, picks: [] }, step];
    });

/**
 * Returns whether the retimed path still respects every timer and violates or reaches the property. A handler that
 * reads its clock may act differently at the new times, and may even make a later step impossible.
 */
function decides<S, M, I>(model: NetworkModel<S, M, I>, path: Path<M, I>, id: string): boolean {
  try {
    const run = replay(model, path);
    const times = [model.times?.[0] ?? 0, ...run.events.map(({ at }) => at)];
    const isMet = ({ from, to, gap }: Constraint): boolean =>
      (times[to] as number) >= (times[from] as number) + gap - 2 * tolerance;
    return (
      constraintsOf(run, model.timerDrift ?? 0).every(isMet) &&
      run.verdicts().some(({ property, decidedAt }) => property === id && decidedAt !== undefined)
    );
  } catch {
    return false;
  }
}
