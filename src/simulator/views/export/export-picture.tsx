// Exports a space-time diagram as one SVG, wrapped into page-wide bands, with its overlays, title and legend.
import type { JSX } from "preact";
import type { Size } from "../draw/geometry";
import { clamp } from "#base/numbers";
import { causalCone } from "../causal";
import type { RenderContext } from "../phrase-view";
import type { Presenter } from "../presenter";
import { RunIndex } from "../run-index";
import { type DiagramGrid, layOutSpaceTime } from "../space-time/space-time";
import { SpaceTimePicture } from "../space-time/space-time-picture";
import { rowLabelsWidth, RowLabels } from "../space-time/space-time-view";
import { spaceTimeAltText } from "../static-space-time";
import type { RunTrace } from "../run-trace";
import { BandedPicture, bandedSize, type Bands, stepWidth } from "./banded-picture";
import { formatExportAltText, type ExportMetadata, formatExportSubtitle } from "./export-metadata";

export interface DiagramExportProps {
  readonly trace: RunTrace;
  readonly presenter: Presenter;
  readonly metadata: ExportMetadata;
}

const grid: DiagramGrid = { stepWidth, rowHeight: 56, top: 34 };
const bandGap = 18;

/** The most steps to export. A longer run is cropped around the displayed step. */
const stepsMax = 600;

/** Returns the range of steps to export. */
export function exportedStepRange(length: number, cursor: number): readonly [from: number, to: number] {
  const from = clamp(cursor - stepsMax / 2, 0, length - stepsMax);
  return [from, Math.min(length, from + stepsMax)];
}

const bandsOf = ({ trace: { model }, presenter, metadata }: DiagramExportProps): Bands => ({
  metadata,
  subtitle: formatExportSubtitle(metadata),
  span: metadata.span,
  labelsWidth: rowLabelsWidth(model.nodes, presenter),
  bandHeight: grid.top + model.nodes.length * grid.rowHeight + bandGap,
});

export const diagramExportSize = (props: DiagramExportProps): Size => bandedSize(bandsOf(props));

export function DiagramExport(props: DiagramExportProps): JSX.Element {
  const { trace, presenter, metadata } = props;
  const { selected, layers, axis } = metadata;
  const [from, to] = metadata.span;
  const bands = bandsOf(props);
  const index = new RunIndex(presenter).extend(trace);
  const context: RenderContext = { presenter, tints: index.tints };
  const cone = selected === undefined ? undefined : causalCone(trace.events, index, trace.model.nodes, selected);
  const description = `${formatExportAltText(metadata)} ${spaceTimeAltText(trace, presenter, to, from)}`;
  return (
    <BandedPicture bands={bands} description={description}>
      {(start, end) => {
        const layout = layOutSpaceTime(trace, index, start, end, grid);
        return (
          <>
            <RowLabels layout={layout} width={bands.labelsWidth} context={context} />
            <g transform={`translate(${bands.labelsWidth} 0)`}>
              {/* Put the playhead past the end, so that it is not drawn and no step is dimmed. */}
              <SpaceTimePicture
                trace={trace}
                layout={layout}
                grid={grid}
                index={index}
                context={context}
                cursor={trace.events.length + 1}
                selected={selected}
                cone={cone}
                layers={layers}
                axis={axis}
                label={`Steps ${start + 1} to ${end}`}
              />
            </g>
          </>
        );
      }}
    </BandedPicture>
  );
}
