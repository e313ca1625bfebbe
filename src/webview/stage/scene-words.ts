// The words above and below a scene's picture, which never say more than the picture shows.
import type { Scene } from "../../reading/model/scene";
import type { ComputedDrawing } from "../chart/use-drawings";
import type { PlaybackStatus } from "../player/clip/clip-playback";
import type { Showing } from "./showing";

/**
 * Returns the title of a picture that has yet to bear its headline out, or undefined if the headline need not wait: a
 * question claims nothing, and a guide's first headline is the title of its cover.
 */
export function interimTitle(
  scenes: readonly Scene[],
  { scene, topic }: Pick<Showing, "scene" | "topic">,
  simulation: string,
): string | undefined {
  if (scenes.indexOf(scene) <= 0 || scene.headline.endsWith("?")) return undefined;
  return topic && topic !== scene.headline ? topic : simulation;
}

/** A title that stood in for no longer than this would only flicker. */
const SHORT_MOTION_MS = 2000;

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
