// What a chart is drawn for: its space, its animation and the user's selection.
import { clamp } from "#base/numbers";
import type { Size } from "../draw/geometry";
import type { SettingValue } from "../draw/rich-text";

/** The space and the state in which a chart is drawn. */
export interface ChartView extends Size {
  /** The progress of the animation, from 0 to 1. Static images use 1. */
  readonly progress: number;
  /** The id of the target that has the pointer or the keyboard focus. */
  readonly pointed?: string | undefined;
  /** The id of the target that was last clicked. */
  readonly selected?: string | undefined;
  /** The value of the slider that has no parameter, once the user has moved it. */
  readonly cursor?: SettingValue | undefined;
}

/** Whether a chart must use its narrow layout, where text may be 12 px instead of 13. */
export const isNarrow = ({ width }: Pick<Size, "width">): boolean => width < 480;

/** Returns the eased progress of the part of an animation that lasts from `start` to `end`. */
export function phase(progress: number, start: number, end: number): number {
  const share = progress >= end ? 1 : clamp((progress - start) / (end - start), 0, 1);
  return share * share * (3 - 2 * share);
}
