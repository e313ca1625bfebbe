// The root element of an exported picture, with its title, subtitle and text alternative.
import type { ComponentChildren, JSX } from "preact";
import type { Size } from "../draw/geometry";

export const frameMargin = 20;

interface FrameProps extends Size {
  readonly title: string;
  readonly source: string;
  readonly description?: string;
  readonly children: ComponentChildren;
}

export const PictureFrame = ({ width, height, title, source, description, children }: FrameProps): JSX.Element => (
  <svg
    class="picture"
    xmlns="http://www.w3.org/2000/svg"
    width={width}
    height={height}
    viewBox={`0 0 ${width} ${height}`}
    role="img"
  >
    <title>{title}</title>
    {description !== undefined && <desc>{description}</desc>}
    <rect class="ground" width={width} height={height} />
    <text class="picture-title" x={frameMargin} y={frameMargin + 12}>
      {title}
    </text>
    <text class="picture-source" x={frameMargin} y={frameMargin + 32}>
      {source}
    </text>
    {children}
  </svg>
);
