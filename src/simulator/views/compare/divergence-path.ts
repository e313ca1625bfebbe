// SVG paths that mark where two runs diverge, drawn over one run's space-time diagram.
import { eventX, type DiagramGrid, type SpaceTimeLayout } from "../space-time/space-time";
import type { RunComparison, ComparisonSide } from "./comparison";

/** A line along each node's row, from the point at which that node can distinguish the runs. */
export function affectedRowsPath(
  side: ComparisonSide,
  comparison: RunComparison,
  { rows, width, from }: SpaceTimeLayout,
  grid: DiagramGrid,
): string {
  return rows
    .map(({ node, y }) => {
      const at = comparison.firstDistinguishingEvent(side, node);
      const x = at === undefined ? Infinity : Math.max(eventX(grid, from, at) - 14, -20);
      return x >= width ? "" : `M${x} ${y}H${width + 20}`;
    })
    .join("");
}

/** A vertical line after the common prefix, starting below the axis labels. Empty if the runs never diverge. */
export function divergencePath(
  { shared, length }: RunComparison,
  { width, height }: SpaceTimeLayout,
  { stepWidth, top, columns }: DiagramGrid,
): string {
  const x = (shared - (columns?.from ?? 0)) * stepWidth;
  return shared === 0 || shared === length || x < 0 || x > width ? "" : `M${x} ${top - 2}V${height}`;
}
