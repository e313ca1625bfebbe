// Checks that a scene's cue and phrases name steps of its run, and marks of those steps' pictures.
import { movesOfStep } from "#simulator/lab-kit/charts/phrase-moves";
import { type Clip, stopAt } from "#simulator/lab-kit/story/clip";
import { conclusionAt, isAtScenarioEnd } from "#simulator/lab-kit/story/conclusion";
import type { CueRun } from "#simulator/lab-kit/story/cue-run";
import { keepsSomething } from "#simulator/lab-kit/story/figure";
import { findMarks } from "#simulator/lab-kit/story/lit-marks";
import { narrationAt } from "#simulator/lab-kit/story/phrases";
import { reelOf } from "#simulator/lab-kit/story/reel";
import type { Scene } from "#reading/model/scene";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { pictureSize } from "./panels";
import { error, type Fault, warning } from "./proof";

export function cueFaults(played: CueRun, { cue, from, handles }: Scene): readonly Fault[] {
  const { run, scenario, problems } = played;
  const step = cue.kind === "run" ? (cue.target.step ?? 0) : 0;
  const end = { ...played, cursor: played.to };
  const hasLostConclusion =
    !handles && scenario.claim !== "" && isAtScenarioEnd(end) && conclusionAt(end) === undefined;
  return [
    ...problems,
    ...(step > run.length ? [`The run ends at step ${run.length}, so it has no step ${step}.`] : []),
    ...((played.from ?? 0) > played.to ? [`“from: ${from}” comes after the place at which the scene ends.`] : []),
    ...(hasLostConclusion ? [`The run does not bear out its scenario's conclusion: ${scenario.claim}`] : []),
  ].map(error);
}

function describeSteps(clip: Clip): string {
  const states = Array.from({ length: clip.to - clip.from }, (_, at) => clip.from + at + 1);
  return states.map((state) => `${state}: ${narrationAt(clip, state)}`).join(" ") || "none.";
}

export const namesSettings = (step: string): boolean => step.includes("=");

/** `frames` counts the chart's first frame, and one for each move. */
export function chartPhraseFaults({ phrases = [] }: Scene, frames: number): readonly Fault[] {
  return phrases.flatMap(({ step, marks }) => {
    const moves = movesOfStep(step);
    if (namesSettings(step)) return marks.map((mark) => error(`A chart cannot light “${mark}”.`));
    if (frames < 2) return error(`This picture has no steps, so it has no step “${step}”.`);
    if (moves === undefined || (moves >= frames && step !== "end"))
      return error(`This chart has no step “${step}”. Write “start”, “end” or a number of moves up to ${frames - 1}.`);
    return marks.map((mark) => error(`A chart cannot light “${mark}”.`));
  });
}

export const keepFaults = (clip: Clip): readonly Fault[] =>
  (clip.staging.kept ?? [])
    .filter((item) => !keepsSomething(clip, item))
    .map(({ step, marks }) => error(`“keep: ${[step, ...marks].join("#")}” names no message or cell of this run.`));

/** With `restsAtEnd`, the reader sees the last step without a phrase for it. */
export function phraseFaults(clip: Clip, restsAtEnd = false): readonly Fault[] {
  const { phrases } = clip.staging;
  if (!phrases) return [];
  const reel = reelOf(clip, fitDiagram(pictureSize).size);
  const faults = phrases.flatMap(({ step, marks, state }) => {
    if (state === undefined) return error(`This scene has no step “${step}”. Its steps are ${describeSteps(clip)}`);
    const keyframe = reel.keyframe(stopAt(clip, state));
    const ids = [...keyframe.subjects.keys()].map((id) => id.replaceAll(" ", "-")).join(", ");
    return marks
      .filter((mark) => findMarks(keyframe, mark, clip.lab.presenter).length === 0)
      .map((mark) =>
        error(`The picture at “${step}” has no mark “${mark}”. Name a label, a message or one of ${ids}.`),
      );
  });
  // A question holds the reader until its situation has been shown.
  const isEndShown = restsAtEnd || clip.staging.askedAt !== undefined || phrases.some(({ state }) => state === clip.to);
  const unseen = warning("No phrase names the scene's last step, so a reader may scroll on without seeing it.");
  return faults.length > 0 || isEndShown ? faults : [unseen];
}
