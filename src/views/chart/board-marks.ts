// Draws a *board* in a chart, so that a chart can use props and lanes, and look like the run that it follows.
import { drawArrow, drawArrowLabel } from "../diagram/board/arrows";
import { blankCanvas } from "../diagram/board/canvas";
import type { Board } from "../diagram/board/contract";
import { present } from "../diagram/board/draw";
import { allPlaced, layOutBoard } from "../diagram/board/layout";
import { drawMark } from "../diagram/board/marks";
import { left, top } from "../diagram/board/rects";
import { shapeMarks } from "../diagram/shape-marks";
import { tintHues } from "../draw/colours";
import type { Box, Point, Size } from "../draw/geometry";
import type { Marks } from "../draw/marks";
import { Palette } from "../tint";

interface DrawnBoard {
  readonly marks: Marks;
  /** The size of its small text. */
  readonly fontSize: number;
  /** Returns the bounds of the mark with this id. */
  boxOf(id: string): Box;
  /** Converts the coordinates of the board's first plot, ring or lanes to pixels. */
  at(x: number, y: number): Point;
}

/** `hues` gives tints their hues. A chart places its own handles and buttons with the result's `boxOf` and `at`. */
export function boardMarks(
  { root: tree, arrows }: Pick<Board, "root" | "arrows">,
  size: Size,
  hues: Readonly<Record<string, (typeof tintHues)[number]>> = {},
): DrawnBoard {
  const { root, metrics } = layOutBoard(tree, size);
  const canvas = blankCanvas(metrics, size);
  drawMark(root, canvas);
  for (const drawLater of canvas.deferred) drawLater();
  const routes = present(arrows).map((arrow) => ({ arrow, route: drawArrow(arrow, canvas) }));
  for (const { arrow, route } of routes) if (route) drawArrowLabel(arrow, route, canvas);
  const slots = Object.entries(hues).map(([tint, hue]) => [tint, tintHues.indexOf(hue)] as const);
  const projection = allPlaced(root).find((placed) => placed.projection)?.projection;
  return {
    marks: shapeMarks([...canvas.ground, ...canvas.bodies], new Palette(new Map(slots))),
    fontSize: metrics.small,
    boxOf(id) {
      const rect = canvas.subjects.get(id)?.rect;
      if (!rect) throw new Error(`The board has no mark with the id “${id}”.`);
      return { ...rect, x: left(rect), y: top(rect) };
    },
    at(x, y) {
      if (!projection) throw new Error("The board has no plot, ring or lanes.");
      return projection.at(x, y);
    },
  };
}
