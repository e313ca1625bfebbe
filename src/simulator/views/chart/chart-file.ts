// Writes a chart as a self-contained SVG document.
import { type FileOptions, marksToFile, svgMargin } from "../draw/svg-file";
import { type Drawing, drawStill, type StillOptions } from "./drawing";
import { group } from "../draw/marks";

/** The default size of a file, in pixels. Every chart fits under its headline without being scaled down. */
export const chartFileSize = { width: 832, height: 680 } as const;

export function chartToSvg(drawing: Drawing, options: FileOptions & StillOptions): string {
  const { size } = options;
  const space = { width: size.width - 2 * svgMargin, height: size.height - 2 * svgMargin };
  const marks = group(drawStill(drawing, space, options), { x: svgMargin, y: svgMargin });
  return marksToFile(marks, drawing.description, options);
}
