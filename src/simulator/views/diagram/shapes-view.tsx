// Renders a diagram's shapes. The component is stateless, so figures and exports can share it.
import type { JSX } from "preact";
import { themeColour } from "../draw/colours";
import { marksToSvg } from "../draw/marks-svg";
import { toElement } from "../draw/marks-view";
import type { Palette } from "../tint";
import { type Diagram, diagramShapes } from "./diagram";
import { shapeMarks } from "./shape-marks";

/** Renders a diagram without animation or input, for a figure or an export. */
export function StaticDiagram({ diagram, tints }: { readonly diagram: Diagram; readonly tints: Palette }): JSX.Element {
  const { width, height } = diagram.size;
  const { attributes, children } = marksToSvg(shapeMarks(diagramShapes(diagram), tints), themeColour);
  return (
    <svg
      class="scene"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={diagram.description}
    >
      <g class="shapes" {...attributes}>
        {children?.map(toElement)}
      </g>
    </svg>
  );
}
