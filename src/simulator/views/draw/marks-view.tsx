// Renders marks in the theme's colours. Nothing here has state, so pages and exports can share it.
import { type ComponentChild, h, type JSX } from "preact";
import type { Size } from "./geometry";
import { themeColour } from "./colours";
import type { Marks } from "./marks";
import { marksToSvg, type SvgNode } from "./marks-svg";

export const toElement = (node: SvgNode | string): ComponentChild =>
  typeof node === "string" ? node : h(node.tag, { ...node.attributes }, node.children?.map(toElement));

interface MarksProps {
  readonly marks: Marks;
  /** The size at which the marks were laid out. */
  readonly size: Size;
  readonly scale?: number;
  /** The text alternative. */
  readonly label: string;
}

export const MarksView = ({ marks, size: { width, height }, scale = 1, label }: MarksProps): JSX.Element => (
  <svg
    class="chart-marks"
    xmlns="http://www.w3.org/2000/svg"
    width={Math.floor(width * scale)}
    height={Math.floor(height * scale)}
    viewBox={`0 0 ${width} ${height}`}
    role="img"
    aria-label={label}
  >
    {toElement(marksToSvg(marks, themeColour))}
  </svg>
);
