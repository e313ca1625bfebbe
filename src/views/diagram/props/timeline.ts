// The one time axis of a tableau, which always runs from left to right below the props.
import { clamp, sum } from "../../../base/numbers";
import { type Colour, pale } from "../../draw/colours";
import { type Box, boxesOverlap, lerp, lerpPoint, type Point } from "../../draw/geometry";
import type { MarkStyle } from "../../draw/marks";
import type { Timeline, TimelineItem } from "../board/contract";
import { drawPhoto, drawSign, PHOTO_RATIO } from "./art";
import { grow, type Lettering, type Pen } from "./pen";

type Item<K> = Extract<TimelineItem, { kind: K }>;

/** Returns the height that a timeline would like, for text of this size. */
export const heightOf = ({ lanes, now, spread = 0 }: Timeline, size: number): number =>
  size *
  ((sum(lanes.map(({ height = 1 }) => height)) + spread) * 2.5 +
    (now?.text || spread ? 1.5 : 0) +
    (spread ? 3.3 : 2.1));

export interface TimeScale {
  /** The size of its text. */
  readonly size: number;
  x(time: number): number;
  /** The middle of a lane. */
  y(lane: number): number;
}

export function drawTimeline(pen: Pen, timeline: Timeline, room: Box): TimeScale {
  const { time, lanes, now, spread = 0, ticks = [] } = timeline;
  const items = timeline.items.filter((item) => item !== false && item !== undefined);
  const every = <K extends TimelineItem["kind"]>(kind: K) =>
    items.filter((item): item is Item<K> => item.kind === kind);
  const { size } = pen;
  const names = lanes.flatMap(({ name = "", detail = "" }) => [
    pen.width(name, { bold: true }),
    pen.width(detail, small),
  ]);
  const left = room.x + Math.max(...names) + 12;
  const right = room.x + room.width - 2;
  const foot = ticks.length > 0 ? size * 2.1 : 4;
  const top = room.y + (now?.text || spread ? size * 1.5 : 0);
  const axis = room.y + room.height - foot;
  const lines = sum(lanes.map(({ height = 1 }) => height));
  const unit = spread ? size * 1.5 : (axis - top) / lines;
  const between = spread ? (axis - size * 1.3 - top - unit * lines) / (lanes.length - 1) : 0;
  const heights = lanes.map(({ height = 1 }) => height * unit);
  const x = (at: number): number => lerp(left, right, clamp((at - time[0]) / (time[1] - time[0]), 0, 1));
  const y = (lane: number): number => top + sum(heights.slice(0, lane)) + lane * between + (heights[lane] ?? 0) / 2;
  const thickness = (lane: number): number => (heights[lane] ?? unit) - Math.max(unit * 0.2, 5);

  /** The places of the words so far. Later words take the first of their places that is free. */
  const taken: Box[] = [];
  const write = (key: string, places: readonly Point[], words: string, font: Lettering, always = false): void => {
    const width = pen.width(words, font);
    const height = font.size ?? size;
    const boxes = places.map((at) => ({
      x: clamp(at.x - width / 2, room.x, right - width),
      y: at.y - height / 2,
      width,
      height,
    }));
    const box = boxes.find((one) => !taken.some((other) => boxesOverlap(grow(one, 2), other))) ?? (always && boxes[0]);
    if (!box || words === "") return;
    taken.push(box);
    if (always) pen.box(`${key} halo`, grow(box, 1.5), 4, { fill: "paper", opacity: 0.88 });
    pen.text(key, { x: box.x + width / 2, y: box.y + height / 2 }, words, font);
  };

  for (const [nth, { id, name = "", detail, line }] of lanes.entries()) {
    // In a low lane, the last word of the detail stands beside the name: “A1 fast”.
    const isLow = (heights[nth] ?? 0) < 28;
    const lift = detail && !isLow ? size * 0.5 : 0;
    const font = { bold: true, colour: "bright", align: "start" } as const;
    pen.text(`lane ${nth} name`, { x: room.x + 2, y: y(nth) - lift }, name, font);
    const after = { x: room.x + 2 + (isLow ? pen.width(name, font) + 4 : 0), y: y(nth) + lift + 0.5 };
    const words = (isLow ? detail?.split(" ").at(-1) : detail) ?? "";
    if (after.x + pen.width(words, small) < left - 2)
      pen.text(`lane ${nth} detail`, after, words, { ...small, align: "start" });
    const [from, to] = [left, right].map((end) => ({ x: end, y: y(nth) })) as [Point, Point];
    if (line) pen.line(`lane ${nth}`, from, to, { stroke: "faint", weight: 1.2 }, false, pen.ground);
    pen.part(id, { x: room.x + 2, y: y(nth) - size * 0.9, width: left - room.x - 12, height: size * 1.8 });
    if (id !== undefined && timeline.ports !== undefined) pen.part(`${id} now`, dotAt(x(timeline.ports), y(nth)));
  }
  if (ticks.length > 0)
    pen.line("axis", { x: left, y: axis + 2 }, { x: right, y: axis + 2 }, { stroke: "grey" }, false, pen.ground);

  const spans = every("span").map((span) => {
    const height = span.look === "bar" ? Math.min(size * 0.62, 9) : thickness(span.lane);
    const width = Math.max(x(span.to) - x(span.from), span.look === "bar" ? height : 2);
    const box = { x: x(span.from), y: y(span.lane) - height / 2, width, height };
    pen.box(`${span.id} box`, box, Math.min(6, height / 2), spanStyle(span), pen.ground);
    pen.part(span.id, box);
    return { span, box };
  });

  if (now) {
    const end = { x: x(now.at), y: now.lane === undefined ? axis + 2 : y(now.lane) + thickness(now.lane) / 2 + 3 };
    pen.line("now", { x: end.x, y: top }, end, { stroke: "bright", weight: 2 });
    write("now text", [{ x: end.x, y: room.y + size * 0.65 }], now.text ?? "", { bold: true, colour: "bright" });
  }

  // Two tags lean away from each other, so that the earlier one is always on the left.
  const poles = every("pole").toSorted((a, b) => a.at - b.at);
  for (const [nth, { id, at, lane, text, hue, isPending }] of poles.entries()) {
    const font = { bold: true, colour: isPending ? hue : "paper" } as const;
    const width = pen.width(text, font) + size;
    const height = size * 1.55;
    const lean = poles.length === 1 ? 0.5 : nth === 0 ? 1 : 0;
    const start = clamp(x(at) - width * lean + (lean - 0.5) * 2.5, room.x, right - width);
    const tag = { x: start, y: axis + size * 0.45, width, height };
    const dash = isPending ? ([3, 5] as const) : undefined;
    const from = { x: x(at), y: y(lane) - thickness(lane) / 2 };
    pen.line(`${id} pole`, from, { x: from.x, y: tag.y + 4 }, { stroke: hue, weight: 2.5, dash });
    pen.box(`${id} tag`, tag, 4, isPending ? { fill: "paper", stroke: hue, weight: 1.3, dash: [3, 3] } : { fill: hue });
    pen.text(`${id} text`, { x: tag.x + width / 2, y: tag.y + height / 2 }, text, font);
    pen.part(id, tag);
    taken.push(grow(tag, 3), ...(spread ? [{ ...from, width: 1, height: tag.y - from.y }] : []));
  }

  for (const { id, at, lane, photo, align = "start" } of every("photo")) {
    const height = thickness(lane) - (photo.state === "wrong" ? 8 : 6);
    const width = height * PHOTO_RATIO;
    const start = Math.min(x(at) + (align === "start" ? 6 : -width / 2), right - width - 2);
    const box = drawPhoto(pen, id, photo, { x: start, y: y(lane) - height / 2, width, height });
    pen.part(id, box);
    taken.push(box);
  }

  const uprights = [
    ...poles.map((pole) => ({ ...pole, to: lanes.length })),
    ...(now ? [{ ...now, lane: 0, to: now.lane ?? 99 }] : []),
  ];
  for (const { span, box } of spans) {
    const { id, text = "", sign, hue, look, lane } = span;
    if (text === "") continue;
    const colour: Colour =
      look === "solid" ? "paper" : look === "plain" ? "muted" : look === "wrong" ? "red" : "bright";
    const font = { bold: look !== "plain", colour, size: pen.sizeToFit(text, box.width - 8, size) };
    const indent = sign ? size * 1.5 : 0;
    const width = pen.width(text, font) + indent;
    if (width > box.width - 2) continue;
    // Words keep clear of the photos, and of the lines that cross their lane.
    const crossing = uprights.filter((one) => one.lane <= lane && lane <= one.to).map(({ at }) => x(at));
    const slack = box.width - width;
    const starts = [0.5, 0.65, 0.35, 0.8, 0.2, 0.93, 0.07].map((share) => box.x + slack * share);
    const isFree = (start: number): boolean =>
      !taken.some((other) => boxesOverlap(other, { x: start - 3, y: y(lane) - 2, width: width + 6, height: 4 }));
    const isClear = (start: number): boolean => crossing.every((at) => at < start - 2 || at > start + width + 2);
    const start = starts.find((one) => isFree(one) && isClear(one)) ?? starts.find(isFree);
    if (start === undefined) continue;
    const plate = { x: start - 1, y: y(lane) - size * 0.6, width: width + 2, height: size * 1.2 };
    if (!isClear(start)) pen.box(`${id} plate`, plate, 2, { fill: spanStyle(span).fill });
    if (sign)
      drawSign(pen, id, sign, { x: start + size * 0.55, y: y(lane) - 1 }, size * 1.25, look === "plain" ? "grey" : hue);
    pen.text(`${id} text`, { x: start + indent, y: y(lane) }, text, { ...font, align: "start" });
  }

  for (const { id, at, lane } of every("point")) pen.part(id, dotAt(x(at), y(lane)));
  const arrows = every("arrow").map((arrow) => {
    const [from, to] = [arrow.from, arrow.to].map(([at, lane]) => ({ x: x(at), y: y(lane) })) as [Point, Point];
    const gap = 7 / Math.hypot(to.x - from.x, to.y - from.y);
    pen.line(
      `${arrow.id} arrow`,
      lerpPoint(from, to, gap),
      lerpPoint(to, from, gap),
      { stroke: arrow.hue, weight: 2 },
      true,
    );
    return { ...arrow, from, to };
  });
  for (const { id, at, lane, text = "", hue, sign, side } of every("event")) {
    const place = { x: x(at), y: y(lane) };
    const radius = sign ? size * 0.72 : size * 0.36;
    pen.dot(`${id} backing`, place, radius + 1.5, { fill: "paper" });
    if (sign) drawSign(pen, id, sign, place, radius * 2.1, hue);
    else pen.dot(`${id} dot`, place, radius, { fill: hue });
    const font = { bold: true, colour: hue === "grey" ? "ink" : hue } as const;
    const reach = pen.width(text, font) / 2;
    const rise = (side === "above" ? -1 : 1) * size * 1.42;
    const isFollowed = every("event").some(
      (next) => next.lane === lane && next.at > at && x(next.at) - place.x < reach + 12,
    );
    const places =
      side === "left" || side === "right"
        ? [{ ...place, x: place.x + (side === "left" ? -1 : 1) * (reach + radius + 5) }]
        : (isFollowed ? [-1.15, 0] : [0, 1, -1, 1.3, -1.3]).map((shift) => ({
            x: place.x + shift * (reach - 6),
            y: place.y + rise,
          }));
    write(`${id} text`, places, text, font, true);
    pen.part(id, grow({ ...place, width: 0, height: 0 }, Math.max(radius - 3, 2)));
  }
  for (const { id, from, to, text, hue } of arrows) {
    const font = { colour: hue === "grey" ? "muted" : hue, bold: hue !== "grey" } as const;
    const reach = pen.width(text, font) / 2;
    // A label goes beside its arrow if it would cross no other there, and otherwise on it.
    const along = [0.5, 0.72, 0.28].map((share) => lerpPoint(from, to, share));
    const offset = reach + 7 + (Math.abs((to.x - from.x) / (to.y - from.y)) * size) / 2;
    const beside = (place: Point): readonly Point[] =>
      (to.y > from.y ? [1, -1] : [-1, 1])
        .map((side) => ({ ...place, x: place.x + side * offset }))
        .filter((at) => at.x - reach > room.x && at.x + reach < right)
        .filter((at) => !arrows.some((other) => crosses(other, at, reach + (other.id === id ? 0 : 10))));
    const places = along.flatMap((place) => [...beside(place), place]);
    write(`${id} text`, places, text, font, true);
  }
  for (const { at, text } of ticks) {
    pen.line(`tick ${at}`, { x: x(at), y: axis + 2 }, { x: x(at), y: axis + 6 }, { stroke: "grey" }, false, pen.ground);
    write(`tick ${at} text`, [{ x: x(at), y: axis + size * 1.25 }], text, small);
  }
  return { size, x, y };
}

/** Whether an arrow between two lanes passes within `reach` of a point, to its left or right. */
const crosses = ({ from, to }: Record<"from" | "to", Point>, at: Point, reach: number): boolean =>
  Math.abs(lerp(from.x, to.x, (at.y - from.y) / (to.y - from.y)) - at.x) < reach;

const small = { size: 12, colour: "muted" } as const;
const dotAt = (x: number, y: number): Box => ({ x: x - 1, y: y - 1, width: 2, height: 2 });

function spanStyle({ look, hue }: Item<"span">): MarkStyle {
  switch (look) {
    case "solid":
    case "bar":
      return { fill: hue };
    case "soft":
      return { fill: pale(hue, 0.2), stroke: hue, weight: 1.2 };
    case "pending":
      return { fill: pale(hue, 0.08), stroke: hue, weight: 1.3, dash: [4, 4] };
    case "plain":
      return { fill: pale("ink", 0.07) };
    case "wrong":
      return { fill: pale("red", 0.2), stroke: "red", weight: 1.5 };
  }
}
