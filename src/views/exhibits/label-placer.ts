// Places a chart's labels one by one, each at the cheapest of its candidate positions.
import type { Point, Rect } from "../draw/geometry";

export type Polyline = readonly Point[];

export interface LabelCandidate extends Rect {
  /** The penalty for this position, before obstacles are counted. */
  readonly cost: number;
}

const overlaps = (a: Rect, b: Rect): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

/** Returns the vertical extent of a left-to-right polyline between two x positions, if it passes there. */
export function extentBetween(line: Polyline, left: number, right: number): readonly [number, number] | undefined {
  let top = Infinity;
  let bottom = -Infinity;
  for (const [index, to] of line.entries()) {
    const from = line[index - 1] ?? to;
    if (to.x < left) continue;
    if (from.x > right) break;
    const yAt = (x: number): number => from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x);
    const ends = [from.x < left ? yAt(left) : from.y, to.x > right ? yAt(right) : to.y];
    top = Math.min(top, ...ends);
    bottom = Math.max(bottom, ...ends);
  }
  return top <= bottom ? [top, bottom] : undefined;
}

/** Returns the vertical distance between a box and a polyline: 0 if the line crosses it. */
export function clearance(line: Polyline, { x, y, width, height }: Rect): number {
  const extent = extentBetween(line, x - width / 2, x + width / 2);
  return extent ? Math.max(extent[0] - y - height / 2, y - height / 2 - extent[1], 0) : Infinity;
}

const crossingCost = 30;

export class LabelPlacer {
  readonly #taken: Rect[] = [];
  readonly #bounds: Rect;
  readonly #lines: readonly Polyline[];

  /** `bounds` is the area that labels must stay in, and `lines` are the curves that they should not cross. */
  constructor(bounds: Rect, lines: readonly Polyline[]) {
    this.#bounds = bounds;
    this.#lines = lines;
  }

  /** Reserves an area that later labels must not cover. */
  reserve(rect: Rect): void {
    this.#taken.push(rect);
  }

  /** Takes the cheapest candidate that covers nothing. Returns undefined if there is none. */
  place<T extends LabelCandidate>(candidates: readonly T[]): T | undefined {
    let best: { readonly candidate: T; readonly cost: number } | undefined;
    for (const candidate of candidates) {
      if (candidate.cost >= (best?.cost ?? Infinity) || !this.#isFree(candidate)) continue;
      const cost = candidate.cost + crossingCost * this.#lines.filter((line) => clearance(line, candidate) < 2).length;
      if (cost < (best?.cost ?? Infinity)) best = { candidate, cost };
    }
    if (best) this.reserve(best.candidate);
    return best?.candidate;
  }

  #isFree(rect: Rect): boolean {
    const { x, y, width, height } = this.#bounds;
    return (
      Math.abs(rect.x - x) <= (width - rect.width) / 2 &&
      Math.abs(rect.y - y) <= (height - rect.height) / 2 &&
      !this.#taken.some((taken) => overlaps(taken, rect))
    );
  }
}
