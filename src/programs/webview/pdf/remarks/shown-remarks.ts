// The remarks on an open paper, as its pages need them.
import type { LineRange } from "#reading/papers/plans/plan-anchors";
import type { LocatedRemark } from "#reading/remarks/locate-remarks";
import type { RemarkPacing } from "./remark-pacing";

export interface NumberedRemark extends LocatedRemark {
  /** Its position among all of the reading's remarks, from 1. */
  readonly number: number;
  readonly lines: LineRange;
  readonly pacing: RemarkPacing;
}

export interface ShownRemarks {
  /** Those whose passages this copy has. */
  readonly placed: readonly NumberedRemark[];
  /** The remark that has the pane, if its passage is in this copy. */
  readonly current: NumberedRemark | undefined;
  /** The ids of those that the reader has had open. */
  readonly seen: readonly string[];
  readonly pacing: RemarkPacing;
  /** Gives the pane to a remark. The page stays where it is, and so does the focus, by default. */
  readonly choose: (remark: NumberedRemark, focus?: "pane" | "pages") => void;
  /** Does so too, unless the reader is busy with what the pane shows. */
  readonly point: (remark: NumberedRemark) => void;
}

export const markerId = ({ number }: NumberedRemark, reading: string): string =>
  `remark-${number}-${encodeURIComponent(reading)}`;

/** The pointer opens a passage or a title on which it rests for this long, and none that it merely crosses. */
export const REST_MS = 280;
