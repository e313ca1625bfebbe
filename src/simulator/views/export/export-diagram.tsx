// Exports the diagram of one state (a `Diagram`) as SVG, with a title.
import type { JSX } from "preact";
import type { Size } from "../draw/geometry";
import type { Diagram } from "../diagram/diagram";
import { StaticDiagram } from "../diagram/shapes-view";
import type { Palette } from "../tint";
import { frameMargin, PictureFrame } from "./picture-frame";

interface DiagramPictureProps {
  readonly diagram: Diagram;
  readonly tints: Palette;
  readonly title: string;
  readonly source: string;
}

const HEADING_HEIGHT = 48;

export const exportedDiagramSize = { width: 840, height: 420 };
export const diagramPictureSize: Size = {
  width: exportedDiagramSize.width + 2 * frameMargin,
  height: exportedDiagramSize.height + HEADING_HEIGHT + 2 * frameMargin,
};

export const DiagramPicture = ({ diagram, tints, title, source }: DiagramPictureProps): JSX.Element => (
  <PictureFrame {...diagramPictureSize} title={title} source={source} description={diagram.description}>
    <g transform={`translate(${frameMargin} ${frameMargin + HEADING_HEIGHT})`}>
      <StaticDiagram diagram={diagram} tints={tints} />
    </g>
  </PictureFrame>
);
