// Grades a user's protocol from the result of a search.
import { formatPathLength } from "#simulator/checker/search/replay-path";
import type { Property } from "#simulator/kernel/model";
import { phraseToText } from "#simulator/kernel/phrase";
import { type SafetyResult, runFromPath } from "./ablation";
import { noErrorsPropertyId, type UserLab, todoErrorPrefix } from "../user-lab";

type Path = SafetyResult["violations"][number]["path"];

export type Grade =
  /** `path` is a shortest counterexample, and `what` describes the violation. */
  | { readonly kind: "violated"; readonly property: Property<never>; readonly path: Path; readonly what: string }
  /** No invariant fails, but a `reachable` goal is never reached. */
  | { readonly kind: "too careful"; readonly property: Property<never> }
  /** An invariant failed only because the search rounded timers; the run is impossible with exact durations. */
  | { readonly kind: "undecided" }
  /** The search stopped at a limit. */
  | { readonly kind: "unfinished"; readonly states: number }
  | { readonly kind: "correct"; readonly states: number };

/** Grades the result of a search. `setup` must be the one that was searched. */
export function gradeExercise(lab: UserLab, setup: Parameters<UserLab["build"]>[0], result: SafetyResult): Grade {
  const { properties } = lab.build(setup);
  const { states, complete, violations, witnesses } = result;
  const [shortest] = violations.toSorted((a, b) => a.path.length - b.path.length);
  const violated = properties.find(({ id }) => id === shortest?.property);
  if (shortest && violated) {
    const run = runFromPath(lab, setup, shortest.path);
    const what = phraseToText(lab.presenter.violation(violated.id, run, run.length));
    return { kind: "violated", property: violated, path: shortest.path, what: what || violated.title };
  }
  if (result.undecided) return { kind: "undecided" };
  if (!complete) return { kind: "unfinished", states };
  const missed = properties.find(
    ({ id, kind }) => kind === "reachable" && !witnesses.some(({ property }) => property === id),
  );
  return missed ? { kind: "too careful", property: missed } : { kind: "correct", states };
}

export function describeGrade(grade: Grade): string {
  switch (grade.kind) {
    case "violated":
      if (grade.what.startsWith(todoErrorPrefix)) return `not written yet: ${grade.what.slice(todoErrorPrefix.length)}`;
      return `${grade.property.id === noErrorsPropertyId ? "stopped" : "violated"} in ${formatPathLength(grade.path)}: ${grade.what}`;
    case "too careful":
      return `too careful: no run reaches “${grade.property.title}”`;
    case "undecided":
      return "undecided: times too coarse";
    case "unfinished":
      return `no violation in ${grade.states.toLocaleString("en")} states, and there are more`;
    case "correct":
      return `correct in all ${grade.states.toLocaleString("en")} states`;
  }
}
