// Writes a diagram as a self-contained SVG document.
import type { Size } from "../draw/geometry";
import { group, text } from "../draw/marks";
import { type FileOptions, marksToFile, svgMargin } from "../draw/svg-file";
import { wrapText } from "../draw/text-metrics";
import type { Palette } from "../tint";
import { fitDiagram } from "./scale";
import { type Diagram, diagramShapes } from "./diagram";
import { shapeMarks } from "./shape-marks";

interface DiagramFileOptions extends FileOptions {
  readonly tints: Palette;
  /** Written in large type below the picture. */
  readonly headline?: string | undefined;
}

/** Returns the document. `layOut` is called once, with the size that the diagram has before it is scaled. */
export function diagramToSvg(layOut: (size: Size) => Diagram, options: DiagramFileOptions): string {
  const { size, tints, headline = "" } = options;
  const width = size.width - 2 * svgMargin;
  const font = { size: Math.round(Math.max(Math.min(size.width / 28, size.height / 19), 10)), bold: true };
  const rows = wrapText(headline, width, font);
  const height = size.height - 2 * svgMargin - (rows.length === 0 ? 0 : (rows.length * 1.25 + 0.6) * font.size);
  const { size: diagramSize, scale } = fitDiagram({ width, height });
  const diagram = layOut(diagramSize);
  const picture = group(shapeMarks(diagramShapes(diagram), tints), { x: svgMargin, y: svgMargin, scale });
  const words = rows.map((row, at) => {
    const centre = { x: size.width / 2, y: svgMargin + height + (at + 1) * 1.25 * font.size };
    return text(centre, row, { ...font, colour: "bright", align: "middle" });
  });
  return marksToFile([picture, words], diagram.description, options);
}
