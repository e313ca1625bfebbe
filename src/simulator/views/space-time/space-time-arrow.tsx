// Draws one message: solid once delivered, dashed in flight, and faint ahead of the playhead. The line and its head
// share a path where possible, because a long run has many arrows.
import type { JSX } from "preact";
import { roundToTenth } from "#base/numbers";
import { arrowHeadPath } from "../draw/arrow-head";
import type { CausalRelation } from "../causal";
import { memo } from "../memo";
import type { MessageArrow } from "./space-time";
import { selfLoopHeight } from "./space-time-labels";
import type { PaletteEntry } from "../tint";

interface ArrowProps {
  readonly arrow: MessageArrow;
  /** The playhead's position, clamped to the arrow's ends so that most arrows need no re-render. */
  readonly playX: number;
  readonly tint: PaletteEntry | undefined;
  readonly isHighlighted: boolean;
  readonly relation: CausalRelation | undefined;
}

export const ArrowView = memo(({ arrow, playX, tint, isHighlighted, relation }: ArrowProps): JSX.Element => {
  const { x1, x2, end, bow } = arrow;
  const names = ["arrow", end === "lost" && "lost", bow && "bow", tint?.className, relation, isHighlighted && "lit"]
    .filter(Boolean)
    .join(" ");
  const line = wholePath(arrow);
  const head = end === "delivered" ? headPath(arrow) : "";
  // A curved line would be filled along with its head, so the head gets its own path.
  const strokes = (phase: string): JSX.Element =>
    bow ? (
      <>
        <path class={`${names}${phase}`} d={line} />
        {head !== "" && <path class={`${names.replace(" bow", "")}${phase} tip`} d={head} />}
      </>
    ) : (
      <path class={`${names}${phase}`} d={line + head} />
    );
  if (x1 >= playX) return strokes(" ahead");
  if (x2 <= playX && end !== "under way") return strokes("");
  if (bow) return strokes(" waiting");
  const t = x2 === x1 ? 1 : Math.min((playX - x1) / (x2 - x1), 1);
  const px = roundToTenth(x1 + (x2 - x1) * t);
  const py = roundToTenth(arrow.y1 + (arrow.y2 - arrow.y1) * t);
  return (
    <>
      <path class={`${names} waiting`} d={`M${x1} ${arrow.y1}L${px} ${py}`} />
      {t < 1 && <path class={`${names} ahead`} d={`M${px} ${py}L${arrow.x2} ${arrow.y2}${head}`} />}
    </>
  );
});

function wholePath({ x1, y1, x2, y2, bow }: MessageArrow): string {
  return bow ? `M${x1} ${y1}Q${(x1 + x2) / 2} ${y1 - 2 * selfLoopHeight} ${x2} ${y2}` : `M${x1} ${y1}L${x2} ${y2}`;
}

/** The tip touches the edge of the event's marker. */
const headPath = ({ x1, y1, x2, y2, bow }: MessageArrow): string =>
  arrowHeadPath(bow ? [(x1 + x2) / 2, y2 - 2 * selfLoopHeight] : [x1, y1], [x2, y2], {
    gap: 6.5,
    length: 6.5,
    half: 2.8,
  });
