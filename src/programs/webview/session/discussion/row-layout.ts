// The discussion's rows as passages for the follower.
import type { Layout, Passage } from "../../follow/layout";

/** Rows are short, so they are read higher up than a guide: this many pixels below the top of their column. */
const LINE = 130;

/** `column.anchors` has the extent of each row. The line starts at the top, so that it passes the first rows too. */
export function layoutOfRows(ids: readonly string[], column: Omit<Layout, "passages" | "isCovered">): Layout {
  const { view, anchors, scrollTop } = column;
  return {
    ...column,
    view: { top: view.top, bottom: view.bottom, line: view.top + Math.min(LINE, scrollTop) },
    passages: anchors.map(({ top, bottom }, at): Passage => ({
      id: ids[at] ?? "",
      top,
      bottom,
      start: top,
      phrases: [],
      picture: "still",
    })),
    isCovered: false,
  };
}
