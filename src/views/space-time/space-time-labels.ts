// Chooses and places the labels of the space-time diagram's arrows, without collisions.
import { addToGroup } from "../../base/maps";
import type { Box, Point } from "../draw/geometry";
import { distanceToSegment, type LabelRequest, type PlacedLabel, placeLabels, segmentCrossesBox } from "../draw/labels";
import { measureText } from "../draw/text-metrics";
import type { Presenter } from "../presenter";
import type { RunIndex } from "../run-index";
import type { MessageArrow, EventDot, SpaceTimeLayout } from "./space-time";

const FONT_SIZE = 11;

export interface ArrowLabel {
  /** The first of the arrows that share this label. */
  readonly arrow: MessageArrow;
  readonly all: readonly MessageArrow[];
  readonly text: string;
}

/** Equal messages from one event share a label. A highlighted arrow gets its own, which is placed first. */
export function arrowLabels(
  layout: SpaceTimeLayout,
  presenter: Presenter,
  highlighted: ReadonlySet<number>,
  index: Pick<RunIndex, "sentBy">,
): readonly PlacedLabel<ArrowLabel>[] {
  const groups = new Map<string, MessageArrow[]>();
  for (const arrow of layout.arrows) {
    const { term, detail } = presenter.message(arrow.packet.message);
    const own = highlighted.has(arrow.packet.id) ? arrow.packet.id : "";
    const key = JSON.stringify([index.sentBy(arrow.packet.id) ?? -1, term, detail, own]);
    addToGroup(groups, key, arrow);
  }
  const requests = [...groups.values()].map((arrows): LabelRequest<ArrowLabel> => labelOf(arrows, layout, presenter));
  requests.sort(
    (a, b) => Number(highlighted.has(b.what.arrow.packet.id)) - Number(highlighted.has(a.what.arrow.packet.id)),
  );
  // Omit a label that a line would cross or that is closer to another arrow, unless its arrow is highlighted.
  const crossings = (box: Box, label: ArrowLabel): number => {
    const count = layout.arrows.reduce((sum, arrow) => (segmentCrossesBox(arrow, box) ? sum + 1 : sum), 0);
    if (highlighted.has(label.arrow.packet.id)) return count;
    return count > 0 || isNearerToOthers(box, label.all, layout.arrows) ? Infinity : 0;
  };
  return placeLabels(
    requests,
    [...obstacles(layout), ...(presenter.stamp ? layout.dots.map(stampBox) : [])],
    crossings,
  );
}

function isNearerToOthers(box: Box, ownArrows: readonly MessageArrow[], all: readonly MessageArrow[]): boolean {
  const distanceTo = (arrow: MessageArrow): number =>
    distanceToSegment(arrow, box.x + box.width / 2, box.y + box.height / 2);
  const nearest = Math.min(...ownArrows.map(distanceTo));
  return all.some((arrow) => distanceTo(arrow) < nearest);
}

/** Prefers the message's name with its contents, and falls back to the name alone. */
function labelOf(
  all: readonly MessageArrow[],
  layout: SpaceTimeLayout,
  presenter: Presenter,
): LabelRequest<ArrowLabel> {
  const arrow = all[0] as MessageArrow;
  const { term, detail } = presenter.message(arrow.packet.message);
  const requestFor = (text: string): LabelRequest<ArrowLabel> => {
    const width = measureText(text, { size: FONT_SIZE });
    const inside = (x: number): boolean => x - width / 2 > 0 && x + width / 2 < layout.width;
    const candidates = [0.5, 0.36, 0.64, 0.24, 0.76, 0.14, 0.86]
      .flatMap((t) => all.flatMap((each) => positionsBeside(each, t, width, FONT_SIZE + 2)))
      .filter(({ x }) => inside(x));
    return { what: { arrow, all, text }, width, height: FONT_SIZE + 2, candidates };
  };
  const name = presenter.word(term);
  return detail === "" ? requestFor(name) : { ...requestFor(`${name} ${detail}`), shorter: requestFor(name) };
}

/** Returns the positions on either side of an arrow at which a label just clears it. */
function positionsBeside(arrow: MessageArrow, t: number, width: number, height: number): readonly Point[] {
  const { x, y } = pointOnArrow(arrow, t);
  if (arrow.bow) return [{ x, y: y - height / 2 - 1 }];
  const dx = arrow.x2 - arrow.x1;
  const dy = arrow.y2 - arrow.y1;
  const length = Math.hypot(dx, dy) || 1;
  const nx = dy / length;
  const ny = -dx / length;
  const clear = Math.abs(nx) * (width / 2 + 3) + Math.abs(ny) * (height / 2 + 2);
  return [
    { x: x + nx * clear, y: y + ny * clear },
    { x: x - nx * clear, y: y - ny * clear },
  ];
}

export function pointOnArrow({ x1, y1, x2, y2, bow }: MessageArrow, t: number): Point {
  const lift = bow ? 4 * t * (1 - t) * selfLoopHeight : 0;
  return { x: x1 + (x2 - x1) * t, y: y1 + (y2 - y1) * t - lift };
}

/** The height of the loop for a message that a node sends to itself. */
export const selfLoopHeight = 14;

/** Returns the area of the small label beside an event, such as its clock value. */
const stampBox = ({ x, y }: EventDot): Box => ({ x: x + 4, y: y - 20, width: 16, height: 14 });

function obstacles({ dots, rows, width, height, top }: SpaceTimeLayout): readonly Box[] {
  return [
    { x: 0, y: 0, width, height: top - 10 },
    { x: 0, y: height, width, height: top },
    ...dots.map(({ x, y, type }) => ({ x: x - 7, y: y - markerRise(type), width: 14, height: markerRise(type) + 7 })),
    ...rows.map(({ y }) => ({ x: 0, y: y - 1, width, height: 2 })),
  ];
}

/** How far an event's marker extends above its row. Requests and timers have an icon on top. */
const markerRise = (type: EventDot["type"]): number => (type === "input" || type === "fire" ? 18 : 7);
