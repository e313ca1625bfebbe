// Exports a line or bar chart as SVG, headed by its title and the settings that reproduce it.
import type { JSX } from "preact";
import type { Exhibit } from "../exhibits/exhibit";
import { ExhibitBody } from "../exhibits/exhibit-view";
import type { Palette } from "../tint";
import { frameMargin, PictureFrame } from "./picture-frame";

interface ExhibitPictureProps {
  readonly exhibit: Exhibit;
  readonly tints: Palette;
  readonly title: string;
  readonly source: string;
}

const width = 680;
const height = 420;
const headingHeight = 58;

/** Supports only line and bar charts, which always fit a page. */
export const ExhibitPicture = ({ exhibit, tints, title, source }: ExhibitPictureProps): JSX.Element => (
  <PictureFrame
    width={width + 2 * frameMargin}
    height={height + headingHeight + 2 * frameMargin}
    title={title}
    source={source}
  >
    <g transform={`translate(${frameMargin} ${headingHeight + frameMargin})`}>
      <ExhibitBody exhibit={exhibit} tints={tints} width={width} height={height} />
    </g>
  </PictureFrame>
);
