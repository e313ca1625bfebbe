import type { BoardFocus } from "./contract";

/** A callout as it is drawn: the picture's own, or that of a violated invariant. */
export interface ShownFocus extends BoardFocus {
  /** A "conflict" also joins the first two marks with a ≠. */
  readonly violation?: "fault" | "conflict" | undefined;
}
