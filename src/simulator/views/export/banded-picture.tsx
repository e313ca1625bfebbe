// The frame of an exported space-time diagram: a heading, a legend, and the steps wrapped into page-wide bands.
import type { JSX } from "preact";
import { clamp } from "#base/numbers";
import type { Size } from "../draw/geometry";
import { measureText } from "../draw/text-metrics";
import type { ExportMetadata } from "./export-metadata";
import { frameMargin, PictureFrame } from "./picture-frame";
import { legendEntries, legendEntryWidth, legendRowHeight, legendRows, LegendView } from "./picture-legend";

export const stepWidth = 46;
const stepsPerBand = 40;
const headingHeight = 62;

export interface Bands {
  readonly metadata: ExportMetadata;
  readonly subtitle: string;
  /** The half-open range of columns to wrap. */
  readonly span: ExportMetadata["span"];
  /** The width of the nodes' names, and of any other text in a band. */
  readonly labelsWidth: number;
  readonly textWidth?: number;
  /** Includes the gap below a band. */
  readonly bandHeight: number;
}

function layOutBands({ metadata, subtitle, span: [from, to], labelsWidth, textWidth = 0, bandHeight }: Bands) {
  const entries = legendEntries(metadata);
  const inner = Math.max(
    labelsWidth + clamp(to - from, 6, stepsPerBand) * stepWidth,
    textWidth,
    measureText(metadata.title, { size: 16, bold: true }),
    measureText(subtitle, { size: 12 }),
    ...entries.map(legendEntryWidth),
  );
  const legend = legendRows(entries, inner);
  const top = headingHeight + legend.length * legendRowHeight;
  const count = Math.max(1, Math.ceil((to - from) / stepsPerBand));
  const size = { width: Math.ceil(inner + 2 * frameMargin), height: top + count * bandHeight + frameMargin };
  return { size, legend, top, count };
}

export const bandedSize = (bands: Bands): Size => layOutBands(bands).size;

interface BandedProps {
  readonly bands: Bands;
  readonly description: string;
  /** Draws the columns in [`from`, `to`), with the band's top left corner at the origin. */
  readonly children: (from: number, to: number) => JSX.Element;
}

export function BandedPicture({ bands, description, children: drawBand }: BandedProps): JSX.Element {
  const { size, legend, top, count } = layOutBands(bands);
  const [from, to] = bands.span;
  return (
    <PictureFrame {...size} title={bands.metadata.title} source={bands.subtitle} description={description}>
      <g transform={`translate(${frameMargin} ${headingHeight - 4})`}>
        <LegendView rows={legend} />
      </g>
      {Array.from({ length: count }, (_, band) => (
        <g transform={`translate(${frameMargin} ${top + band * bands.bandHeight})`}>
          {drawBand(from + band * stepsPerBand, Math.min(from + (band + 1) * stepsPerBand, to))}
        </g>
      ))}
    </PictureFrame>
  );
}
