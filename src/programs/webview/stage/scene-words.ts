// The words above and below a scene's picture, which never say more than the picture shows.
import { deepEqual } from "#simulator/kernel/canonical";
import type { Outcome } from "#simulator/lab-kit/handles/outcomes";
import type { Clip } from "#simulator/lab-kit/story/clip";
import type { Scene } from "#reading/model/scene";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { hasScript, questionOf, type StudyState } from "../chart/study-state";
import type { ComputedDrawing } from "../chart/use-drawings";
import type { PlaybackStatus } from "../player/clip/clip-playback";
import type { FrameProps } from "./frame";
import type { Showing } from "./showing";

/** What takes the place of a scene's headline. It is empty while the headline holds. */
type StandIn = Pick<FrameProps, "interim" | "isWithdrawn">;

type Setting = Pick<Showing, "scene" | "topic" | "pacing">;

/** A question or an invitation holds whatever the picture shows. */
const claimsNothing = (headline: string): boolean => /^$|\?$|^(?:Your turn|Try to|Drag)\b/.test(headline);

/** A guide's first headline is the title of its cover, so it does not wait for a picture that plays by itself. */
const isUntouchedCover = (scenes: readonly Scene[], { scene, pacing }: Setting): boolean =>
  scene === scenes[0] && !pacing?.isPaused;

/** Returns the question of the prediction that a scene answers. */
function askedBefore(scenes: readonly Scene[], { scene }: Setting): string | undefined {
  const before = scenes[scenes.indexOf(scene) - 1];
  return before?.prediction && before.headline.endsWith("?") ? before.headline : undefined;
}

const topicOf = ({ scene, topic }: Setting): string | undefined => (topic === scene.headline ? undefined : topic);

/** A run's headline describes its last frame. */
export function runTitle(
  scenes: readonly Scene[],
  showing: Setting,
  { lab, scenario }: Clip,
  isOver: boolean,
): StandIn {
  if (isOver || claimsNothing(showing.scene.headline) || isUntouchedCover(scenes, showing)) return {};
  const own = applyVocabulary(scenario.question ?? lab.title, lab.presenter);
  return { interim: askedBefore(scenes, showing) ?? topicOf(showing) ?? own };
}

/** The headline of a scene with handles describes the outcome at their starting position. */
export function handleTitle({ headline }: Scene, start: Outcome, now: Outcome, presenter: Presenter): StandIn {
  if (claimsNothing(headline) || deepEqual(start, now)) return {};
  return { interim: `Another case: ${applyVocabulary(now.name, presenter)}`, isWithdrawn: true };
}

/** Titles one side of a comparison, until it reaches its outcome. */
export const sideTitle = (hasRule: boolean, isSameRun = true): string =>
  `${isSameRun ? "The same run" : "Another run"}, ${hasRule ? "with" : "without"} the rule`;

export interface ChartCase {
  /** The state in which the text opens the chart, and the number of suggested moves after which it rests. */
  readonly described: StudyState;
  readonly restingMoves: number;
  readonly state: StudyState;
  /** See `useScript`. */
  readonly script: readonly string[] | undefined;
  readonly shown: ComputedDrawing | undefined;
  /** Whether an animation has yet to reach the result. */
  readonly isPending: boolean;
  /** Whether the reader has dragged the picture's cursor back from its end. */
  readonly isRewound: boolean;
}

function hasLeftCase({ described, restingMoves, state, script, isRewound }: ChartCase): boolean {
  const initial = state.finding.picture?.field?.initial ?? "";
  const input = state.input?.text ?? initial;
  const hasOwnInput = hasScript(state)
    ? input.length > restingMoves || script?.at(-1)?.startsWith(input) === false
    : input !== initial;
  return isRewound || hasOwnInput || !deepEqual(state.settings, described.settings);
}

/** A chart's headline describes its finished results, under the text's own settings and moves. */
export function chartTitle(scenes: readonly Scene[], showing: Setting, chart: ChartCase): StandIn {
  const { state, shown, restingMoves } = chart;
  const isWithdrawn = hasLeftCase(chart);
  const hasNext = hasScript(state) && (!shown?.drawing || shown.drawing.next !== undefined);
  const isEarly = hasNext && (state.input?.text.length ?? 0) < restingMoves;
  const isUnfinished = isEarly || chart.isPending || shown?.isProvisional || shown?.run.isStale;
  if (claimsNothing(showing.scene.headline)) return {};
  if (!isWithdrawn && (!isUnfinished || isUntouchedCover(scenes, showing))) return {};
  const question = askedBefore(scenes, showing) ?? questionOf(state.finding);
  return { interim: question ?? topicOf(showing) ?? state.study.title, isWithdrawn };
}

/** A title that stood in for no longer than this would only flicker. */
export const SHORT_MOTION_MS = 2000;

/**
 * Returns whether a chart has yet to animate its way to the result: in its opening, or in a change whose own caption
 * withholds the result. A picture that is still being computed counts too, or its headline would flash up first.
 */
export function isResultPending(
  { drawing, motion, run }: ComputedDrawing,
  openingMs: number,
  isMoving: boolean,
): boolean {
  if (!motion) return openingMs > SHORT_MOTION_MS && run.failed === undefined;
  return isMoving && motion.durationMs > SHORT_MOTION_MS && (motion.isOpening || drawing?.interim !== undefined);
}

/** Returns the state whose caption is due. A clip that is winding passes its states too quickly for any. */
export function captionedState(
  { state, isMoving, isPlaying }: PlaybackStatus,
  drawn: number | undefined,
): number | undefined {
  return isPlaying ? drawn : isMoving ? undefined : state;
}
