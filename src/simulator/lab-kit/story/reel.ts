// A *reel* is a clip's picture as a pure function of a position, so that it can be wound in either direction. A whole
// position counts the beats that have been played, and a fraction lies within the next one.
import { getOrInsert } from "#base/maps";
import type { DiagramAnimation } from "#simulator/views/diagram/animation";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import type { Frame } from "#simulator/views/diagram/frame";
import type { Size } from "#simulator/views/draw/geometry";
import { beatsOf, type Clip } from "./clip";
import { beatMotion } from "./keyframes";
import { litShapes } from "./lit-marks";
import { stagedKeyframe } from "./staged-keyframe";
import { beatLeadingTo } from "./story";

export interface Reel {
  keyframe(stop: number): Keyframe;
  /** The marks named in `lit` get a halo, but only at a whole position. */
  frame(position: number, lit?: readonly string[]): Frame;
}

export function reelOf(clip: Clip, size: Size, presenter = clip.lab.presenter): Reel {
  const framing = { presenter, size, showsLegend: false };
  const beats = beatsOf(clip);
  const keyframes = new Map<number, Keyframe>();
  const motions = new Map<number, DiagramAnimation>();
  const keyframe = (stop: number): Keyframe =>
    getOrInsert(keyframes, stop, () =>
      stagedKeyframe(clip, beats[stop - 1] ?? beatLeadingTo(clip, clip.from), framing),
    );
  const frame = (position: number, lit: readonly string[] = []): Frame => {
    const stop = Math.floor(position);
    const beat = beats[stop];
    if (!beat || position === stop) return litShapes(keyframe(stop), lit, presenter);
    const ends = [keyframe(stop), keyframe(stop + 1)] as const;
    const motion = getOrInsert(motions, stop, () => beatMotion(clip, beat, ends, framing, 0));
    return motion.frame(motion.duration * (position - stop));
  };
  return { keyframe, frame };
}
