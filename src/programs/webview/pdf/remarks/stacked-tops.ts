// Places the values in a page's margins, so that none touches another.

interface ValueBox {
  readonly side: "left" | "right";
  /** The middle of the line that it belongs to. In pixels, as is its height. */
  readonly middle: number;
  readonly height: number;
}

const GAP = 3;

/** Returns the top of each box. It is centred on its line, or else pushed just below the box above it. */
export function stackedTops(boxes: readonly ValueBox[]): readonly number[] {
  const tops = new Map<ValueBox, number>();
  const free = { left: -Infinity, right: -Infinity };
  for (const box of boxes.toSorted((a, b) => a.middle - b.middle)) {
    const top = Math.max(box.middle - box.height / 2, free[box.side]);
    tops.set(box, top);
    free[box.side] = top + box.height + GAP;
  }
  return boxes.map((box) => tops.get(box) ?? 0);
}
