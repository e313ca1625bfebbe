// Draws a *board* in a chart, so that a chart can use props and lanes, and look like the run that it follows.
import { drawArrowLabels, drawArrows } from "../diagram/board/arrows";
import { blankCanvas, type Canvas } from "../diagram/board/canvas";
import type { Board, PropMark } from "../diagram/board/contract";
import { present } from "../diagram/board/draw";
import { layOutBoard } from "../diagram/board/layout";
import { allPlaced } from "../diagram/board/placed";
import { drawMark } from "../diagram/board/marks";
import { narrowMetrics } from "../diagram/board/metrics";
import { fromEdges, toBox } from "../draw/rects";
import { shapeMarks } from "../diagram/shape-marks";
import { tintHues } from "../draw/colours";
import type { Box, Point, Size } from "../draw/geometry";
import { group, type Marks } from "../draw/marks";
import { Palette } from "../tint";
import { isNarrow } from "./chart-view";
import { breakLines } from "../diagram/board/line-gaps";

interface DrawnBoard {
  readonly marks: Marks;
  /** The size of its small text. */
  readonly fontSize: number;
  /** Returns the bounds of the mark with this id. */
  boxOf(id: string): Box;
  /** Converts the coordinates of the board's first plot, ring or lanes to pixels. */
  at(x: number, y: number): Point;
}

/** The hue of each tint. */
type Hues = Readonly<Record<string, (typeof tintHues)[number]>>;

/** A board's smallest text is 12 px, and a wide chart's is 13. */
const ENLARGEMENT = 13 / 12;

const scaled = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x * by,
  y: y * by,
  width: width * by,
  height: height * by,
});

function marksOf({ ground, bodies }: Canvas, hues: Hues): Marks {
  const slots = Object.entries(hues).map(([tint, hue]) => [tint, tintHues.indexOf(hue)] as const);
  return shapeMarks(breakLines([...ground, ...bodies]), new Palette(new Map(slots)));
}

/** Draws one prop in a box of the chart's own choosing. */
export function propMarks(mark: PropMark, box: Box, hues: Hues = {}): Marks {
  const { x, y, width, height } = scaled(box, 1 / ENLARGEMENT);
  const canvas = blankCanvas(narrowMetrics, { width: x + width, height: y + height });
  drawMark({ mark, rect: fromEdges(x, y, x + width, y + height), children: [] }, canvas);
  return group(marksOf(canvas, hues), { scale: ENLARGEMENT });
}

/** A chart places its own handles and buttons with the result's `boxOf` and `at`. */
export function boardMarks(
  { root: tree, arrows }: Pick<Board, "root" | "arrows">,
  view: Size,
  hues: Hues = {},
): DrawnBoard {
  const scale = isNarrow(view) ? 1 : ENLARGEMENT;
  const size = { width: view.width / scale, height: view.height / scale };
  const { root, metrics } = layOutBoard(tree, size);
  const canvas = blankCanvas(metrics, size);
  drawMark(root, canvas);
  for (const drawLater of canvas.deferred) drawLater();
  drawArrowLabels(drawArrows(present(arrows), canvas), canvas);
  const projection = allPlaced(root).find((placed) => placed.projection)?.projection;
  return {
    marks: group(marksOf(canvas, hues), { scale }),
    fontSize: metrics.small * scale,
    boxOf(id) {
      const rect = canvas.subjects.get(id)?.rect;
      if (!rect) throw new Error(`The board has no mark with the id “${id}”.`);
      return scaled(toBox(rect), scale);
    },
    at(x, y) {
      if (!projection) throw new Error("The board has no plot, ring or lanes.");
      const point = projection.at(x, y);
      return { x: point.x * scale, y: point.y * scale };
    },
  };
}
