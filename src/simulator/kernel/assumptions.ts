// What a protocol assumes about faults, and where a run first departs from that.
import { getOrInsert } from "#base/maps";
import type { ScheduleState } from "./timing";
import type { TraceEvent } from "./trace";
import type { World } from "./world";

/** The parts of a `Recording` that assumptions are judged on. */
interface JudgedRun {
  readonly model: { readonly assumptions?: readonly Assumption[] };
  readonly events: readonly TraceEvent[];
  readonly worlds: readonly World[];
  readonly schedules: readonly ScheduleState<unknown>[];
}

export interface Assumption {
  readonly id: string;
  /** A clause, with its section: "no message is lost (§2.1)". */
  readonly text: string;
  /** The kinds of step that break the assumption whenever they occur. */
  readonly excludes: readonly string[];
  /** The ids of the invariants that depend on the assumption. Undefined if all of them do. */
  readonly invariants: readonly string[] | undefined;
  /** Returns whether the step that leads to state `length` breaks the assumption. */
  isBrokenAt(run: JudgedRun, length: number): boolean;
}

export interface BrokenAssumption {
  readonly assumption: Assumption;
  /** Numbered from 1. */
  readonly step: number;
}

/** The results so far, keyed by a run's list of events, which only ever grows. */
const searches = new WeakMap<object, { length: number; readonly found: BrokenAssumption[] }>();

/** Returns each assumption that the first `steps` steps break, with the first step to do so, earliest first. */
export function brokenAssumptions(run: JudgedRun, steps: number): readonly BrokenAssumption[] {
  const { assumptions = [] } = run.model;
  if (assumptions.length === 0) return [];
  const search = getOrInsert(searches, run.events, () => ({ length: 0, found: [] }));
  while (search.length < steps) {
    const step = ++search.length;
    for (const assumption of assumptions)
      if (!search.found.some((one) => one.assumption === assumption) && assumption.isBrokenAt(run, step))
        search.found.push({ assumption, step });
  }
  return search.found.filter(({ step }) => step <= steps);
}

/** Returns the assumptions that an invariant depends on and that the first `steps` steps break. */
export const excusesFor = (run: JudgedRun, invariant: string, steps: number): readonly BrokenAssumption[] =>
  brokenAssumptions(run, steps).filter(({ assumption }) => assumption.invariants?.includes(invariant) ?? true);

export const describeBroken = ({ assumption, step }: BrokenAssumption): string =>
  `Step ${step} broke the assumption that ${assumption.text}.`;
