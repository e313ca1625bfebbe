// Animations, as pure functions from time to a frame.
import { clamp } from "#base/numbers";
import { type Frame, flattenFrame } from "./frame";
import type { Shape } from "./shapes";
import { tween } from "./tween";

export interface DiagramAnimation {
  /** In milliseconds. */
  readonly duration: number;
  frame(time: number): Frame;
}

export const easeInOut = (share: number): number => share * share * (3 - 2 * share);

/** Wraps `draw` so that it returns its last result for as long as it is called with the same numbers. */
export function whileUnchanged<A extends readonly number[], R>(draw: (...inputs: A) => R): (...inputs: A) => R {
  let last: { readonly inputs: A; readonly result: R } | undefined;
  return (...inputs) => {
    if (!last?.inputs.every((input, at) => input === inputs[at])) last = { inputs, result: draw(...inputs) };
    return last.result;
  };
}

const CROSS_FADE_MS = 180;

/** Cross-fades between two frames, for going back and for jumps. */
export function crossFade(from: Frame, to: readonly Shape[]): DiagramAnimation {
  const shapes = tween(flattenFrame(from), to);
  return { duration: CROSS_FADE_MS, frame: (time) => shapes(easeInOut(clamp(time / CROSS_FADE_MS, 0, 1))) };
}

/** Squeezes `count` animations into equal parts of `duration`. Each is built when it is first needed. */
export function timeLapse(
  count: number,
  partAt: (index: number) => DiagramAnimation,
  duration: number,
): DiagramAnimation {
  const parts: DiagramAnimation[] = [];
  const frame = (time: number): Frame => {
    const position = (time / duration) * count;
    const index = Math.min(Math.floor(position), count - 1);
    const part = (parts[index] ??= partAt(index));
    return part.frame((position - index) * part.duration);
  };
  return { duration, frame };
}
