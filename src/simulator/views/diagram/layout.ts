// The click targets of a laid-out diagram.
import type { PictureTarget } from "../selection";
import type { Rect } from "../draw/geometry";

/** A rectangle that can be clicked or reached by keyboard. Later targets lie on top of earlier ones. */
export interface HitTarget extends PictureTarget {
  readonly rect: Rect;
  /** The text of the button that a turn shows for the target. */
  readonly prompt?: string;
  /** Set if that button takes the target's own place instead: tinted on a phone, and plain in an unused cell. */
  readonly inPlace?: { readonly tint: string | undefined } | "plain";
}
