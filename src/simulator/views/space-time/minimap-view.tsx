// A minimap of the whole run: a row per node, darker where it is busier, above a row of faults. It uses one path per
// shade, whatever the run's length.
import type { JSX } from "preact";
import { roundToHundredth } from "#base/numbers";
import { shadeCount, type MinimapColumns } from "./minimap";

interface MinimapProps {
  readonly columns: MinimapColumns;
  readonly width: number;
  readonly height: number;
}

/** The height of the fault row. */
const FAULT_ROW_HEIGHT = 4;

export function MinimapView({ columns: { count, rows, faults }, width, height }: MinimapProps): JSX.Element {
  const column = width / count;
  const row = (height - FAULT_ROW_HEIGHT) / rows.length;
  const thick = Math.max(row - 1, 1);
  const box = (at: number, length: number, y: number, high: number): string =>
    `M${roundToHundredth(at * column)} ${roundToHundredth(y)}h${roundToHundredth(Math.max(length * column, 1))}v${roundToHundredth(high)}h${roundToHundredth(-Math.max(length * column, 1))}z`;
  const grade = (level: number): string =>
    rows
      .flatMap((levels, at) => runsOf(levels, level).map(([from, length]) => box(from, length, at * row, thick)))
      .join("");
  return (
    <svg class="minimap" width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {Array.from({ length: shadeCount }, (_, at) => (
        <path class={`grade-${at + 1}`} d={grade(at + 1)} />
      ))}
      <path
        class="faults"
        d={runsOf(faults, true)
          .map(([from, length]) => box(from, length, height - FAULT_ROW_HEIGHT + 0.5, FAULT_ROW_HEIGHT - 0.5))
          .join("")}
      />
    </svg>
  );
}

/** Returns the runs of consecutive items that equal `value`. */
function runsOf<T>(list: readonly T[], value: T): readonly (readonly [from: number, length: number])[] {
  const runs: (readonly [number, number])[] = [];
  let from = -1;
  for (let at = 0; at <= list.length; at++) {
    if (at < list.length && list[at] === value) {
      if (from < 0) from = at;
    } else if (from >= 0) {
      runs.push([from, at - from]);
      from = -1;
    }
  }
  return runs;
}
