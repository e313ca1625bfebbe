// Places the labels of every picture: those of messages, arrows, callouts and curves. Each picture offers its labels in
// order of importance. A label takes the cheapest of its candidate spots, and is left out if all of them hide text.
import { inflateRect, type Rect } from "./geometry";
import { bottom, left, overlap, right, top } from "./rects";

export interface Obstacle {
  readonly rect: Rect;
  /** The price of covering one pixel of it. From 1 upwards it is text, or must be kept as clear as text. */
  readonly cost: number;
}

export interface LabelSpace {
  /** Grows as labels are placed. */
  readonly occupied: Obstacle[];
  /** The area that labels must stay in. */
  readonly bounds?: Rect;
}

/** A place that a label could take. */
export interface Spot extends Rect {
  /** The penalty for this place, before obstacles are counted. Of two that cost the same, the earlier wins. */
  readonly cost?: number;
}

export interface Choice<T extends Spot> {
  readonly spot: T;
  /** The share of the label that lies on obstacles, weighted by their costs. */
  readonly covers: number;
  readonly hidesText: boolean;
}

/** Coming closer to an obstacle than this many pixels counts as covering it, but not as hiding it. */
const MARGIN = 2;
const COVER_COST = 12;
const HIDING_COST = 1000;
const LABEL_COST = 3;

export const isWithin = (rect: Rect, bounds: Rect): boolean =>
  left(rect) >= left(bounds) &&
  right(rect) <= right(bounds) &&
  top(rect) >= top(bounds) &&
  bottom(rect) <= bottom(bounds);

/** Returns whether a rectangle is within bounds, and clear of every obstacle that costs at least `costMin`. */
export const isClear = (rect: Rect, { occupied, bounds }: LabelSpace, costMin = 1): boolean =>
  (!bounds || isWithin(rect, bounds)) &&
  occupied.every((other) => other.cost < costMin || overlap(other.rect, rect) === 0);

/** Returns the best spot, even if it hides text. `rate` adds a cost that is slow to compute, and Infinity forbids. */
export function chooseSpot<T extends Spot>(
  spots: readonly T[],
  { occupied, bounds }: LabelSpace,
  rate?: (spot: T) => number,
): Choice<T> | undefined {
  let best: Choice<T> | undefined;
  let lowest = Infinity;
  for (const spot of spots.toSorted((a, b) => (a.cost ?? 0) - (b.cost ?? 0))) {
    let cost = spot.cost ?? 0;
    if (cost >= lowest) break;
    if (bounds && !isWithin(spot, bounds)) continue;
    const padded = inflateRect(spot, MARGIN);
    let covers = 0;
    let hidesText = false;
    for (const obstacle of occupied) {
      const share = (overlap(padded, obstacle.rect) * obstacle.cost) / (spot.width * spot.height || 1);
      if (share === 0) continue;
      covers += share;
      hidesText ||= obstacle.cost >= 1 && overlap(spot, obstacle.rect) > 0;
      cost = (spot.cost ?? 0) + covers * COVER_COST + (hidesText ? HIDING_COST : 0);
      if (cost >= lowest) break;
    }
    if (rate && cost < lowest) cost += rate(spot);
    if (cost >= lowest) continue;
    best = { spot, covers, hidesText };
    lowest = cost;
  }
  return best;
}

/** Takes the best spot that hides no text, so that later labels keep off it. Returns undefined if there is none. */
export function placeLabel<T extends Spot>(
  spots: readonly T[],
  space: LabelSpace,
  rate?: (spot: T) => number,
): T | undefined {
  const choice = chooseSpot(spots, space, rate);
  if (!choice || choice.hidesText) return undefined;
  space.occupied.push({ rect: choice.spot, cost: LABEL_COST });
  return choice.spot;
}

/** Returns a space in which labels must keep off all of these rectangles. */
export const spaceAmong = (rects: readonly Rect[], bounds?: Rect): LabelSpace => ({
  occupied: rects.map((rect) => ({ rect, cost: 1 })),
  ...(bounds && { bounds }),
});

/** Names several equal labels at once. */
export const mergedLabel = (text: string, count: number): string => (count > 1 ? `${text} ×${count}` : text);
