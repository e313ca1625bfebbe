// What a clip or a chart shows for the reader's place in its passage.
import { movesOfStep } from "#simulator/lab-kit/charts/phrase-moves";
import { type Clip, restOf } from "#simulator/lab-kit/story/clip";
import type { LabReference } from "#reading/model/session";
import type { Autoplay } from "../chart/use-autoplay";
import type { ReadingPlace } from "../follow/cursor";
import type { Showing } from "./showing";

export function stateAt(clip: Clip, { phrase }: ReadingPlace): number {
  return phrase < 0 ? clip.from : (clip.staging.phrases?.[phrase]?.state ?? restOf(clip));
}

/** Returns the state in which a scene opens, and the one up to which it plays by itself. */
export function openingState(clip: Clip, { plays, pacing }: Showing): readonly [number, number] {
  const left = pacing?.pausedAt;
  if (left !== undefined) return [left, left];
  if (!pacing || !clip.staging.phrases) return plays ? [clip.from, clip.to] : [restOf(clip), restOf(clip)];
  const state = plays ? clip.from : stateAt(clip, pacing.place.state);
  return [state, state];
}

/** Returns the phrase to light: the text's own while it sets the pace, or else the last that names the clip's state. */
export function litPhrase({ staging: { phrases = [] } }: Clip, state: number, place: ReadingPlace | undefined): number {
  return place && place.phrase !== phrases.length
    ? place.phrase
    : phrases.findLastIndex((phrase) => phrase.state === state);
}

type ChartShowing = Pick<Showing, "scene" | "plays" | "isAsking" | "pacing">;

/** A chart waits for the reader if it asks a question, or is cued at its first step. */
const waits = ({ scene, isAsking }: ChartShowing, target: LabReference): boolean =>
  isAsking || scene.prediction !== undefined || target.step === 0;

/** Returns the number of moves that a chart has made once its passage has been read. */
export function restingMovesOf(showing: ChartShowing, target: LabReference): number {
  const last = showing.pacing && showing.scene.phrases?.at(-1);
  return last ? (movesOfStep(last.step) ?? 0) : waits(showing, target) ? 0 : Infinity;
}

export function autoplayOf(
  showing: ChartShowing,
  target: LabReference,
  { phrase }: ReadingPlace,
): Autoplay | undefined {
  const { scene, plays, pacing } = showing;
  if (pacing?.isPaused) return undefined;
  if (pacing && scene.phrases) {
    const step = phrase < 0 ? "start" : (scene.phrases[phrase] ?? scene.phrases.at(-1))?.step;
    return { moves: movesOfStep(step ?? "") ?? 0, pace: "result" };
  }
  return waits(showing, target) ? undefined : { moves: Infinity, pace: plays && phrase !== 0 ? "playback" : "result" };
}
