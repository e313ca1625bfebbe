// Cuts the clip of an answer's run, with a stop at each step that the answer cites.
import { continuesLinkChange } from "#simulator/lab-kit/direct/link-changes";
import type { Lab } from "#simulator/lab-kit/lab";
import { moveLabel, moveOf } from "#simulator/lab-kit/moves/moves";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { beatsOf, type Clip, clipOf } from "#simulator/lab-kit/story/clip";
import type { ScenarioRun, Staging } from "#simulator/lab-kit/story/story";
import type { CitedSteps } from "#reading/ask/step-citations";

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

const faults: ReadonlySet<string> = new Set(["crash", "cut", "drop", "duplicate", "pause"]);

/** Returns the faults that a clip fast-forwards. A partition counts as one. */
const skippedFaults = ({ run, lapses }: Clip): readonly CitedSteps[] =>
  lapses
    .flatMap(({ from, to }) => run.events.slice(from, to))
    .filter(({ action, index }) => faults.has(action.type) && !continuesLinkChange(run, index + 1))
    .map(({ index }) => ({
      first: run.events.findLastIndex((_, at) => at <= index && !continuesLinkChange(run, at)) + 1,
      last: index + 1,
    }));

/** Cuts a clip of a whole run that stops in each of `states`, at each cited step and at each fault. */
export function citedClip(
  played: ScenarioRun,
  states: readonly number[],
  cited: readonly CitedSteps[],
  staging: Staging,
): Clip {
  const { run } = played;
  const cutAt = (steps: readonly CitedSteps[], start: number): Clip => {
    // A cited step gets a beat to itself, so that the caption is about that step. A partition stays whole.
    const before = steps.flatMap(({ first, last }) => [first - 1, last - 1]);
    const all = [
      ...states,
      ...before.filter((state) => !continuesLinkChange(run, state)),
      ...steps.map(({ last }) => last),
    ];
    const stops = [...new Set(all)].filter((state) => state > 0 && state <= run.length);
    const phrases = stops.map((state) => ({ step: String(state), marks: [], state }));
    return clipOf(played, Math.min(start, ...stops), run.length, { ...staging, phrases, kept: [] });
  };
  const clip = cutAt(cited, Math.max(run.length - stepsMax, 0));
  const inFull = { ...clip, lapses: [] };
  if (run.length <= stepsMax && beatsOf(inFull).length <= toldBeatsMax) return inFull;
  const skipped = skippedFaults(clip).filter(({ first }) => first > clip.from);
  return skipped.length > 0 ? cutAt([...cited, ...skipped], clip.from) : clip;
}

export function answerClip(lab: Lab, saved: SavedRun, cited: readonly CitedSteps[]): AnswerClip {
  const { scenario, setup, recording: run, changes } = replayRun(lab, saved);
  const step = Math.max(0, Math.min(saved.step ?? run.length, run.length));
  const states = [step, saved.turn?.from ?? 0];
  const clip = citedClip({ lab, scenario, setup, run }, states, cited, { live: saved.turn !== undefined });
  return { clip, step, changes };
}
