// Measures a range of lines on the pages. Lengths are in pixels, relative to the scrolled content.
import { getOrInsert, memoize } from "#base/maps";
import type { PaperLine } from "#reading/papers/text/lines";
import { lineBlocks, type LineRange } from "#reading/papers/plans/plan-anchors";
import type { Extent } from "../../follow/layout";
import type { PageMap } from "../page-map";

/** Finding a range's blocks reads all of the paper's lines, which is too slow to repeat while scrolling. */
const blocksOf = memoize((_: readonly PaperLine[]) => new Map<LineRange, ReturnType<typeof lineBlocks>>());

export const lineBox = (map: PageMap, line: PaperLine): DOMRect =>
  map.rectangle(line.page, { ...line, bottom: line.top - line.height });

/** The part of a passage that lies in one column, and the margin in which its marks stand. */
export interface PassageBox extends Extent {
  readonly side: "left" | "right";
  /** The edge of the page on that side. */
  readonly edge: number;
}

export function marginOf(map: PageMap, { page, left, top }: Pick<PaperLine, "page" | "left" | "top">) {
  const position = map.position(page, left, top);
  const side = !map.isStream && map.stacks?.hasColumns ? position.nearer : "right";
  return { side, edge: position[side] } as const;
}

export function passageBoxes(map: PageMap, lines: readonly PaperLine[], range: LineRange): readonly PassageBox[] {
  const first = lines[range.start];
  const last = lines[range.end - 1];
  if (!first || !last) return [];
  if (map.isStream) {
    const ends = [lineBox(map, first), lineBox(map, last)];
    const top = Math.min(...ends.map((box) => box.top));
    return [{ top, bottom: Math.max(...ends.map((box) => box.bottom)), ...marginOf(map, first) }];
  }
  return getOrInsert(blocksOf(lines), range, () => lineBlocks(lines, range)).flatMap((block) =>
    map
      .rectangles(block.page, { ...block, right: block.left + 1 })
      .map(({ top, bottom }) => ({ top, bottom, ...marginOf(map, block) })),
  );
}
