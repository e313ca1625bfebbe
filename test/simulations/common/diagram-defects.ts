// Finds layout defects in a run's space-time diagram.
import type { Lab } from "#simulator/lab-kit/lab";
import { measureText } from "#simulator/views/draw/text-metrics";
import { RunIndex } from "#simulator/views/run-index";
import { distanceToSegment, segmentCrossesBox } from "#simulator/views/draw/segments";
import {
  type MessageArrow,
  type DiagramGrid,
  layOutSpaceTime,
  type SpaceTimeLayout,
} from "#simulator/views/space-time/space-time";
import { arrowLabels } from "#simulator/views/space-time/space-time-labels";
import { StepSpacing } from "#simulator/views/space-time/spacing";
import type { RunTrace } from "#simulator/views/run-trace";

/** Lays out a whole run with the page's spacing. */
export function laidOut(lab: Lab, run: RunTrace) {
  const index = new RunIndex(lab.presenter).extend(run);
  const count = run.events.length;
  const spacing = new StepSpacing(run.model.nodes).extend(run.events, index);
  const grid: DiagramGrid = { stepWidth: 46, rowHeight: 60, top: 34, columns: spacing.columns(0, count, count) };
  return { index, layout: layOutSpaceTime(run, index, 0, count, grid) };
}

/** Counts the delivered messages whose line passes within 6 pixels of an event on an intermediate node. */
function throughOthers({ arrows, dots }: SpaceTimeLayout, { events }: RunTrace): number {
  const atNodes = dots.filter(({ event }) => events[event]?.node !== undefined);
  return arrows.filter(
    ({ x1, y1, x2, y2, end, bow }) =>
      end === "delivered" &&
      !bow &&
      atNodes.some(({ x, y }) => {
        const share = (y - y1) / (y2 - y1);
        return share > 0.01 && share < 0.99 && Math.abs(x1 + (x2 - x1) * share - x) < 6;
      }),
  ).length;
}

export function diagramDefects(lab: Lab, run: RunTrace): readonly string[] {
  if (run.events.length === 0) return [];
  const { index, layout } = laidOut(lab, run);
  const labelDefects = arrowLabels(layout, lab.presenter, new Set(), index).flatMap(({ text, all, x, y }) => {
    const width = measureText(text, { size: 11 });
    const box = { x: x - width / 2, y: y - 6, width, height: 12 };
    const nearest = (arrows: readonly MessageArrow[]): number =>
      Math.min(...arrows.map((one) => distanceToSegment(one, x, y)));
    const isCrossed = layout.arrows.some((arrow) => !arrow.bow && segmentCrossesBox(arrow, box));
    return [
      ...(isCrossed ? [`“${text}” lies under a message`] : []),
      ...(nearest(layout.arrows) < nearest(all) - 0.01
        ? [`“${text}” is closer to another message than to its own`]
        : []),
    ];
  });
  const looksRelayed = throughOthers(layout, run) > 0;
  return [...labelDefects, ...(looksRelayed ? ["a message passes through another node's event, like a relay"] : [])];
}
