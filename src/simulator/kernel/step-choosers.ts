// Ways to choose the next step of a run: with the seeded scheduler, or by following a script.
import type { NetworkModel } from "./network";
import { isRunning, type NetAction, type World } from "./world";
import type { NetStep, Recording } from "./recording";
import { actionTime } from "./timing";

/** Returns the next step of a recording, or undefined if the run is over. */
export type StepChooser<S, M, I> = (recording: Recording<S, M, I>) => NetStep<I> | undefined;

/** One line of a script. It selects the first enabled action that it matches. */
export interface ScriptCue<S, M, I> {
  matches(action: NetAction<I>, world: World<S, M>, settings?: NetworkModel<S, M, I>["settings"]): boolean;
  /** The time and the random choices of a step that was recorded. By default, the schedule and the seed decide. */
  readonly recorded?: Omit<NetStep<I>, "action">;
}

/** Chooses the earliest due event, unless the timing's fault rates inject a fault first. */
export function chooseBySeed<S, M, I>(recording: Recording<S, M, I>): NetStep<I> | undefined {
  return recording.choose();
}

/** Lists the actions that a script can take: the enabled ones, and a pause of any running node. */
export const scriptableActions = <S, M, I>(
  model: NetworkModel<S, M, I>,
  world: World<S, M>,
): readonly NetAction<I>[] => [
  ...model.enabled(world),
  ...model.nodes.filter((node) => isRunning(world, node)).map((node) => ({ type: "pause", node }) as const),
];

/** Chooses the first scriptable action that matches the cue, or returns undefined if there is none. */
export function chooseByCue<S, M, I>(recording: Recording<S, M, I>, cue: ScriptCue<S, M, I>): NetStep<I> | undefined {
  const { model, last } = recording;
  const action = scriptableActions(model, last).find((candidate) => cue.matches(candidate, last, model.settings));
  if (!action) return undefined;
  const { at = actionTime(recording.schedule, action), picks } = cue.recorded ?? {};
  return { action, at: Math.max(at, recording.schedule.now), ...(picks && { picks }) };
}

/** Appends the chooser's steps until the run ends or has `stepsMax` steps. */
export function simulate<S, M, I>(
  recording: Recording<S, M, I>,
  chooser: StepChooser<S, M, I>,
  stepsMax: number,
): Recording<S, M, I> {
  // Fast path: seeded steps can be taken without being materialised as actions.
  if (chooser === chooseBySeed) recording.run(stepsMax);
  while (recording.length < stepsMax) {
    const step = chooser(recording);
    if (!step) break;
    recording.append(step);
  }
  return recording;
}
