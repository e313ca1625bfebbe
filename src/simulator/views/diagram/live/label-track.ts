// Gives a message's label a *track*: a stretch of its route along which it covers nothing. The label waits at the start
// of its track, travels with the message, and waits again at the end, so that it never jumps or collides.
import { clamp } from "#base/numbers";
import { distanceToRect, inflateRect, lerp, type Point, type Rect, type Size } from "../../draw/geometry";
import { boundsOf, overlap } from "../../draw/rects";
import { lengthOf, pointOnRoute, type Route } from "../board/router";
import { nearestFree, occupy, type Space } from "./free-space";
import { isClear, type LabelSpace, placeLabel } from "../../draw/labels";

export interface Track {
  readonly route: Route;
  readonly size: Size;
  /** Shares of the route. */
  readonly start: number;
  readonly end: number;
  /** The label's displacement from the route. */
  readonly offset: Point;
}

/** The distance between tested positions, and the margin that covers the positions between them. */
const SAMPLE_STEP = 6;
const MARGIN = 2;
/** More than any screen needs, but a picture may put a mark far beyond its edge. */
const SAMPLES_MAX = 1000;
const FIRST_SHARE = 0.1;
const LAST_SHARE = 0.9;
const BEYOND_CUT = 0.85;
const ARROWHEAD = 10;
export const DOT = { width: 12, height: 12 };

export function labelRectAt({ route, size, start, end, offset }: Track, share: number): Rect {
  const { x, y } = pointOnRoute(route, clamp(share, start, end));
  return { ...size, x: x + offset.x, y: y + offset.y };
}

function samplesOf(route: Route, start: number, end: number): readonly number[] {
  const count = Math.min(Math.ceil((lengthOf(route) * (end - start)) / SAMPLE_STEP) || 0, SAMPLES_MAX);
  return Array.from({ length: count + 1 }, (_, at) => lerp(start, end, count === 0 ? 0 : at / count));
}

/** Returns rectangles that cover the label wherever it is on its track. */
export const sweptBy = (track: Track): readonly Rect[] =>
  samplesOf(track.route, track.start, track.end).map((share) => inflateRect(labelRectAt(track, share), MARGIN / 2));

/** Returns the first and last index of the longest run of true values, preferring the middle. */
function longestRun(flags: readonly boolean[], lengthMax: number): readonly [number, number] | undefined {
  const middle = (flags.length - 1) / 2;
  let best: { readonly run: readonly [number, number]; readonly score: number } | undefined;
  let first = 0;
  for (const [last, isSet] of flags.entries()) {
    first = isSet ? Math.max(first, last - lengthMax) : last + 1;
    const score = last - first - Math.abs((first + last) / 2 - middle) / flags.length;
    if (isSet && (!best || score > best.score)) best = { run: [first, last], score };
  }
  return best?.run;
}

interface TrackRequest extends Pick<Track, "route" | "size"> {
  /** The share of the route at which the message stops. */
  readonly stopsAt: number;
  /** The longest track, in pixels. Short tracks leave room for more labels. */
  readonly lengthMax: number;
  /** Whether to do without a label rather than place it far from its route. */
  readonly isOptional: boolean;
  /** How far from its route the label may stand if there is no room beside it, in pixels. */
  readonly reach: number;
}

/** Returns a track of no length, in a queue before the end of a route, or undefined if that is full. */
export function findStopAtEnd(route: Route, size: Size, space: Space): Track | undefined {
  const { y } = pointOnRoute(route, 1);
  const side = Math.sign(pointOnRoute(route, LAST_SHARE).y - y) || -1;
  return [0.5, 1.5, 2.5]
    .map((row) => ({
      route,
      size,
      start: 1,
      end: 1,
      offset: { x: 0, y: side * (row * (size.height + 2 * MARGIN) + ARROWHEAD) },
    }))
    .find((track) => isClear(inflateRect(labelRectAt(track, 1), MARGIN), space, 0));
}

/** Prefers the route itself, then a lane beside it, then the nearest free spot. Undefined if the diagram is full. */
export function findTrack(request: TrackRequest, whole: Space): Track | undefined {
  const { route, size, stopsAt, lengthMax, isOptional, reach } = request;
  // Beyond a cut, a label would suggest that its message had got through.
  const beyond = stopsAt < 1 ? samplesOf(route, BEYOND_CUT, 1) : [];
  const space = { ...whole, occupied: [...whole.occupied] };
  occupy(
    space,
    beyond.map((share) => ({ ...size, ...pointOnRoute(route, share) })),
  );
  const shares = samplesOf(route, FIRST_SHARE, Math.min(stopsAt, LAST_SHARE));
  const rects = shares.map((share) => inflateRect({ ...size, ...pointOnRoute(route, share) }, MARGIN));
  const across = size.width / 2 + 10;
  const down = size.height + 2 * MARGIN;
  const area = inflateRect(boundsOf(rects), Math.max(across, down));
  const near = { ...space, occupied: space.occupied.filter(({ rect }) => overlap(rect, area) > 0) };
  const offsets = [
    [0, 0],
    [0, -down],
    [0, down],
    [across, 0],
    [-across, 0],
  ] as const;
  for (const isStrict of [true, false])
    for (const [x, y] of isOptional ? offsets.slice(0, isStrict ? 3 : 1) : offsets) {
      const flags = rects.map((rect) => isClear({ ...rect, x: rect.x + x, y: rect.y + y }, near, isStrict ? 0 : 1));
      const run = longestRun(flags, Math.floor(lengthMax / SAMPLE_STEP));
      if (run) return { route, size, start: shares[run[0]] ?? 0, end: shares[run[1]] ?? 0, offset: { x, y } };
    }
  if (isOptional) return undefined;
  const share = Math.min(stopsAt, 0.5);
  const point = pointOnRoute(route, share);
  const spot = nearestFree(inflateRect({ ...point, ...size }, MARGIN), point, space);
  if (!spot || distanceToRect(spot, point) > reach) return undefined;
  return { route, size, start: share, end: share, offset: { x: spot.x - point.x, y: spot.y - point.y } };
}

/** Returns the share of its route, as near to halfway as possible, at which a message's dot hides nothing. */
export function findRest(route: Route, stopsAt: number, space: LabelSpace): number | undefined {
  const spots = samplesOf(route, FIRST_SHARE, Math.min(stopsAt, LAST_SHARE)).map((share) => ({
    ...pointOnRoute(route, share),
    ...DOT,
    share,
    cost: Math.abs(share - 0.5),
  }));
  return placeLabel(spots, space)?.share;
}
