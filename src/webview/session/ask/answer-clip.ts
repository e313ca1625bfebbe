// Cuts the clip that plays below an answer, with a stop at each step that the answer cites.
import { continuesLinkChange } from "../../../lab-kit/direct/link-changes";
import type { Lab } from "../../../lab-kit/lab";
import { moveLabel, moveOf } from "../../../lab-kit/moves/moves";
import { replayRun } from "../../../lab-kit/runs/replay";
import type { SavedRun } from "../../../lab-kit/runs/run";
import { beatsOf, type Clip, clipOf } from "../../../lab-kit/story/clip";
import type { CitedSteps } from "../../../reading/ask/step-citations";

/** Of a longer run, the clip has the end and the cited steps. */
const stepsMax = 500;
/** A clip with more beats than this fast-forwards the stretches that the answer does not cite. */
const toldBeatsMax = 30;

export interface AnswerClip {
  readonly clip: Clip;
  /** The state that the run was saved in. */
  readonly step: number;
  /** How the run differs from the one that was saved, if its simulation has changed. */
  readonly changes: readonly string[];
}

/** A partition takes a step for each link, and its beat's usual caption would name only one of them. */
export function partitionCaption(clip: Clip, state: number): string | undefined {
  const { from = state } = beatsOf(clip).find(({ to }) => to === state) ?? {};
  const actions = clip.run.steps.slice(from, state).map(({ action }) => action);
  const isPartition =
    actions.length > 1 && actions.every(({ type }) => type === actions[0]?.type && /^(?:cut|heal)$/.test(type));
  const at = { ...clip, cursor: from };
  const move = isPartition ? moveOf(at, actions) : undefined;
  return move && `${moveLabel(at, move)}.`;
}

export function answerClip(lab: Lab, saved: SavedRun, cited: readonly CitedSteps[]): AnswerClip {
  const { scenario, setup, recording: run, changes } = replayRun(lab, saved);
  const step = Math.max(0, Math.min(saved.step ?? run.length, run.length));
  // A cited step gets a beat to itself, so that the caption is about that step. A partition stays whole.
  const before = cited.flatMap(({ first, last }) => [first - 1, last - 1]);
  const states = [
    step,
    saved.turn?.from ?? 0,
    ...before.filter((state) => !continuesLinkChange(run, state)),
    ...cited.map(({ last }) => last),
  ];
  const stops = [...new Set(states)].filter((state) => state > 0 && state <= run.length);
  const phrases = stops.map((state) => ({ step: String(state), marks: [], state }));
  const from = Math.min(Math.max(run.length - stepsMax, 0), ...stops);
  const clip = clipOf({ lab, scenario, setup, run }, from, run.length, {
    phrases,
    kept: [],
    live: saved.turn !== undefined,
  });
  const inFull = { ...clip, lapses: [] };
  return { clip: run.length <= stepsMax && beatsOf(inFull).length <= toldBeatsMax ? inFull : clip, step, changes };
}
