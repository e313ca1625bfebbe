// A tint is a colour and a shape shared by related values, such as all mentions of one ballot, so that colour is never
// the only cue. Tints are assigned in order of first appearance, and never change during a run.
import { roundToHundredth as round } from "#base/numbers";

export const markerShapes = ["circle", "square", "triangle", "diamond", "wedge", "plus", "star", "hourglass"] as const;
type MarkerShape = (typeof markerShapes)[number];

export interface PaletteEntry {
  readonly key: string;
  /** The index in the palette. */
  readonly slot: number;
  readonly className: string;
  readonly shape: MarkerShape;
}

/** Assigns each key a tint on first use, and returns the same one afterwards. */
export class Palette {
  readonly #tints = new Map<string, PaletteEntry>();
  readonly #reserved: ReadonlyMap<string, number>;
  readonly #freeSlots: readonly number[];
  #assignedCount = 0;

  /** `reserved` fixes the slots of some keys. The other keys share the remaining slots. */
  constructor(reserved: ReadonlyMap<string, number> = new Map()) {
    this.#reserved = reserved;
    this.#freeSlots = [...markerShapes.keys()].filter((slot) => ![...reserved.values()].includes(slot));
  }

  of(key: string): PaletteEntry;
  of(key: string | undefined): PaletteEntry | undefined;
  of(key: string | undefined): PaletteEntry | undefined {
    if (key === undefined) return undefined;
    const cached = this.#tints.get(key);
    if (cached) return cached;
    const slot = this.#reserved.get(key) ?? this.#freeSlots[this.#assignedCount++ % this.#freeSlots.length] ?? 0;
    const tint = { key, slot, className: `tint-${slot}`, shape: markerShapes[slot] ?? "circle" };
    this.#tints.set(key, tint);
    return tint;
  }
}

/** Returns the path data of a shape with a radius of about `r`. The shapes are scaled to look equally heavy. */
export function markerPath(shape: MarkerShape, x: number, y: number, r: number): string {
  const points = (list: readonly (readonly [number, number])[]): string =>
    `M${list.map(([px, py]) => `${round(x + px * r)} ${round(y + py * r)}`).join("L")}Z`;
  switch (shape) {
    case "circle": {
      const radius = round(r * 0.95);
      return `M${round(x - r * 0.95)} ${round(y)}a${radius} ${radius} 0 1 0 ${round(r * 1.9)} 0a${radius} ${radius} 0 1 0 ${round(-r * 1.9)} 0Z`;
    }
    case "square":
      return points([
        [-0.85, -0.85],
        [0.85, -0.85],
        [0.85, 0.85],
        [-0.85, 0.85],
      ]);
    case "triangle":
      return points([
        [0, -1.1],
        [1.05, 0.8],
        [-1.05, 0.8],
      ]);
    case "diamond":
      return points([
        [0, -1.2],
        [1.2, 0],
        [0, 1.2],
        [-1.2, 0],
      ]);
    case "wedge":
      return points([
        [0, 1.1],
        [-1.05, -0.8],
        [1.05, -0.8],
      ]);
    case "plus":
      return points([
        [-0.4, -1.1],
        [0.4, -1.1],
        [0.4, -0.4],
        [1.1, -0.4],
        [1.1, 0.4],
        [0.4, 0.4],
        [0.4, 1.1],
        [-0.4, 1.1],
        [-0.4, 0.4],
        [-1.1, 0.4],
        [-1.1, -0.4],
        [-0.4, -0.4],
      ]);
    case "star":
      return points(
        Array.from({ length: 10 }, (_, index) => {
          const angle = (index * Math.PI) / 5 - Math.PI / 2;
          const reach = index % 2 === 0 ? 1.25 : 0.55;
          return [Math.cos(angle) * reach, Math.sin(angle) * reach] as const;
        }),
      );
    case "hourglass":
      return points([
        [-0.95, -1],
        [0.95, -1],
        [0.25, 0],
        [0.95, 1],
        [-0.95, 1],
        [-0.25, 0],
      ]);
  }
}
