// Draws the lanes above a dragged event. The axis is to scale across the handle's range. Later events are drawn
// in order after a break in the axis.
import { type Colour, type Hue, mix, pale } from "#simulator/views/draw/colours";
import { type Box, lerpPoint, type Point, type Rect } from "#simulator/views/draw/geometry";
import { line, type Marks, path, rect, text } from "#simulator/views/draw/marks";
import { measureText } from "#simulator/views/draw/text-metrics";
import type { LaneMessage, LanePhase, Lanes } from "./lanes";
import type { Outcome } from "./outcomes";
import { type LabelSpace, placeLabel, spaceAmong } from "#simulator/views/draw/labels";
import { segmentCrossesBox } from "#simulator/views/draw/segments";
import { toBox, toRect } from "#simulator/views/draw/rects";

export const toneHues: Readonly<Record<Outcome["tone"], Hue>> = {
  good: "green",
  plain: "grey",
  waiting: "yellow",
  bad: "red",
};

export const wordsOn = (hue: Hue): Colour => mix(hue, 0.4, "bright");

export interface LaneFrame {
  /** The lanes' bounding box, including their names. */
  readonly box: Box;
  /** The first and last places that are to scale, and where they are drawn. */
  readonly range: readonly [number, number];
  readonly left: number;
  readonly right: number;
}

const FONT = { size: 12, bold: true } as const;
/** Half the height of a phase's bar. */
const BAR = 8;
const HEAD_HEIGHT = 14;
const BREAK_WIDTH = 18;
/** Space reserved for the name of the last phase to begin. */
const TAIL_WIDTH = 64;
/** Any more messages after the break would be too crowded to tell apart. */
const LATER_MESSAGES_MAX = 6;

export const laneNamesWidth = ({ rows }: Lanes): number =>
  Math.max(...rows.map(({ name }) => measureText(name, { size: 13, bold: true }))) + 12;

export const laneY = ({ rows }: Lanes, { box }: LaneFrame, node: string): number => {
  const top = box.y + HEAD_HEIGHT + BAR;
  const pitch = (box.y + box.height - BAR - top) / Math.max(rows.length - 1, 1);
  return top + rows.findIndex((row) => row.node === node) * pitch;
};

/** Returns a function that maps a place to its x coordinate. `places` lists every place that is drawn. */
function axisOf({ box, range: [first, last], left, right }: LaneFrame, places: readonly number[]) {
  const later = [...new Set(places.filter((place) => place > last))].toSorted((a, b) => a - b);
  const room = Math.max(box.x + box.width - right - BREAK_WIDTH - TAIL_WIDTH, 16);
  return (place: number): number =>
    place <= last
      ? left + (Math.max(place - first, 0) / (last - first)) * (right - left)
      : right + BREAK_WIDTH + (later.indexOf(place) / Math.max(later.length - 1, 1)) * room;
}

function phaseMarks({ name, tone }: LanePhase, bar: Box, obstacles: readonly number[]): Marks {
  if (name === undefined || bar.width < 1) return undefined;
  const width = measureText(name, FONT);
  const x = [bar.x + 5, ...obstacles.map((obstacle) => obstacle + 14)].find(
    (start) =>
      start > bar.x &&
      start + width < bar.x + bar.width &&
      obstacles.every((obstacle) => start > obstacle + 12 || start + width < obstacle - 12),
  );
  const isDown = tone === "down";
  const look = isDown
    ? ({ fill: "paper", stroke: "grey", dash: [3, 3] } as const)
    : { fill: pale(toneHues[tone], 0.24) };
  const colour = isDown ? "muted" : wordsOn(toneHues[tone]);
  return [rect(bar, { ...look, radius: 4 }), x !== undefined && text({ x, y: bar.y + BAR }, name, { ...FONT, colour })];
}

function arrowMarks({ lostAfter, isDragged }: LaneMessage, [from, target]: readonly [Point, Point]): Marks {
  const to = lerpPoint(from, target, lostAfter ?? 1);
  if (lostAfter !== undefined)
    return [
      line(from, to, { stroke: "grey", weight: 1.6 }),
      path("M-4-4l8 8M4-4l-8 8", { ...to, stroke: "ink", weight: 2.2 }),
    ];
  const hue = isDragged ? "bright" : "blue";
  const rotation = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return [
    line(from, to, { stroke: hue, weight: isDragged ? 2.6 : 1.6 }),
    path("M1 0l-9 3.6v-7.2z", { ...to, rotation, fill: hue }),
  ];
}

/** Labels each message where there is room, the dragged one first. */
function labelMessages(
  messages: readonly LaneMessage[],
  endsOf: (message: LaneMessage) => readonly [Point, Point],
  space: LabelSpace,
): Marks {
  const arrows = messages.map(endsOf).map(([from, to]) => ({ x1: from.x, y1: from.y, x2: to.x, y2: to.y }));
  const crossings = (spot: Rect): number => 10 * arrows.filter((one) => segmentCrossesBox(one, toBox(spot))).length;
  return messages
    .toSorted((a, b) => Number(b.isDragged) - Number(a.isDragged))
    .map((message) => {
      const width = measureText(message.text, FONT) + 4;
      const spots = [0.5, 0.25, 0.75, 0.15, 0.85].flatMap((share, rank) => {
        const { x, y } = lerpPoint(...endsOf(message), share);
        return [0, 1, -1].map((side) => ({ x: x + side * (width / 2 + 7), y, width, height: FONT.size, cost: rank }));
      });
      const spot = placeLabel(spots, space, crossings);
      return (
        spot && [
          rect(toBox(spot), { fill: "paper", radius: 3 }),
          text(spot, message.text, { ...FONT, align: "middle" }),
        ]
      );
    });
}

/** `event` is where the dragged event's own mark will be drawn. */
export function laneMarks(lanes: Lanes, frame: LaneFrame, event: Point): Marks {
  const { box, left, right, range } = frame;
  const [first, last] = range;
  const end = box.x + box.width;
  const messages = [
    ...lanes.messages.filter(({ sentAt, dueAt }) => sentAt <= last && dueAt >= first),
    ...lanes.messages.filter(({ sentAt }) => sentAt > last).slice(0, LATER_MESSAGES_MAX),
  ];
  const places = [
    ...messages.flatMap(({ sentAt, dueAt }) => [sentAt, dueAt]),
    ...lanes.rows.flatMap(({ phases }) => phases.map(({ at }) => at)),
  ];
  const xOf = axisOf(frame, places);
  const yOf = (node: string): number => laneY(lanes, frame, node);
  const endsOf = ({ from, to, sentAt, dueAt }: LaneMessage): readonly [Point, Point] => {
    const inset = Math.sign(yOf(to) - yOf(from)) * BAR;
    return [
      { x: xOf(sentAt), y: yOf(from) + inset },
      { x: xOf(dueAt), y: yOf(to) - inset },
    ];
  };
  const bars = lanes.rows.map(({ node }) => ({ x: box.x, y: yOf(node) - BAR, width: box.width, height: 2 * BAR }));
  const crosses = messages.flatMap((message) => {
    const { x, y } = lerpPoint(...endsOf(message), message.lostAfter ?? 0);
    return message.lostAfter === undefined ? [] : [{ x: x - 5, y: y - 5, width: 10, height: 10 }];
  });
  const rows = lanes.rows.map(({ node, name, phases }): Marks => {
    const y = yOf(node);
    const obstacles = [
      ...(y >= event.y ? [event.x] : []),
      ...crosses.filter((cross) => Math.abs(cross.y + 5 - y) < BAR + 4).map((cross) => cross.x + 5),
      right + BREAK_WIDTH / 2,
    ];
    return [
      text({ x: left - 12, y }, name, { size: 13, bold: true, align: "end" }),
      line({ x: left, y }, { x: end, y }, { stroke: "faint", weight: 2 }),
      phases.map((phase, nth) => {
        const x = xOf(phase.at);
        const next = phases[nth + 1];
        const width = (next ? xOf(next.at) : end) - x - 1;
        return phaseMarks(phase, { x, y: y - BAR, width, height: 2 * BAR }, obstacles);
      }),
      path("M6 11l6-22", { x: right, y, stroke: "paper", weight: 6 }),
    ];
  });
  const note = { size: 12, colour: "muted" } as const;
  return [
    text({ x: left, y: box.y + 6 }, "time →", note),
    text({ x: right + BREAK_WIDTH, y: box.y + 6 }, "later", note),
    rows,
    messages.map((message) => arrowMarks(message, endsOf(message))),
    line(event, { x: event.x, y: box.y + box.height + 8 }, { stroke: "bright", weight: 2 }),
    labelMessages(messages, endsOf, spaceAmong([...bars, ...crosses].map(toRect), toRect(box))),
  ];
}
