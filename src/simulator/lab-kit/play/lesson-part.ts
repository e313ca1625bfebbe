// A derived lesson is made of *parts*. Each follows one run, and stops in a few of its states to say something.
import type { Move, Prompt } from "../contract/contract";
import type { Route } from "../lab-play";
import { isPossible, moveOf } from "../moves/moves";
import type { ScenarioRun } from "../story/story";

export interface LessonStop {
  /** The state that the prompt describes. */
  readonly at: number;
  readonly prompt: Prompt;
}

export interface LessonPart extends ScenarioRun {
  /** The label of the button that leads to it from the previous part. */
  readonly label: string;
  readonly from: number;
  readonly route: Route;
  /** In order. The last one is at the end of the route. */
  readonly stops: readonly LessonStop[];
}

/** Returns the move that takes a run's step, if the user could make it. */
export function moveAt(played: ScenarioRun, cursor: number): Move | undefined {
  const at = { ...played, from: 0, cursor };
  const step = played.run.steps[cursor];
  const move = step && moveOf(at, [step.action]);
  return move && isPossible(at, move) ? move : undefined;
}

/** Returns whether a step is a request or a fault. One of several cuts in a row stands for them all. */
export function isUsersStep({ run }: ScenarioRun, index: number): boolean {
  const { type } = run.steps[index]?.action ?? {};
  if (type === "cut" || type === "heal") return run.steps[index - 1]?.action.type !== type;
  // After a cut or a crash, messages are lost without anybody's help.
  if (type === "drop") return !run.steps.slice(0, index).some(({ action }) => ["cut", "crash"].includes(action.type));
  return type !== "deliver" && type !== "fire" && type !== "drift" && type !== "suspect";
}

/** Returns the indices of the steps between two states. */
export const stepsBetween = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from }, (_, nth) => from + nth);

/** Joins stops into a part. Each but the last gets the move that takes the run's next step. */
export function partAlong(played: ScenarioRun, label: string, given: readonly LessonStop[]): LessonPart {
  const { lab, scenario, setup, run } = played;
  const to = given.at(-1)?.at;
  const stops = given.map(({ at, prompt }) => ({
    at,
    prompt: at === to ? prompt : { ...prompt, move: moveAt(played, at) },
  }));
  const route = run.steps
    .slice(0, to)
    .map((step, index) => ({ step, move: stops.find(({ at }) => at === index)?.prompt.move, before: undefined }));
  return { lab, scenario, setup, run, label, from: given[0]?.at ?? 0, route, stops };
}
