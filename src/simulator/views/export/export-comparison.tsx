// Exports a comparison as one SVG: both space-time diagrams on a shared axis, wrapped into page-wide bands.
import type { JSX } from "preact";
import type { Size } from "../draw/geometry";
import { clamp } from "#base/numbers";
import { causalCone } from "../causal";
import type { RunComparison, ComparisonSide } from "../compare/comparison";
import { divergencePath, affectedRowsPath } from "../compare/divergence-path";
import { describeDivergence, describeAffectedNodes } from "../compare/divergence";
import { measureText } from "../draw/text-metrics";
import type { RenderContext } from "../phrase-view";
import type { Presenter } from "../presenter";
import type { ComputedLayer } from "../space-time/layers";
import { type DiagramGrid, layOutSpaceTime } from "../space-time/space-time";
import { SpaceTimePicture } from "../space-time/space-time-picture";
import { rowLabelsWidth, RowLabels } from "../space-time/space-time-view";
import type { RunTrace } from "../run-trace";
import { BandedPicture, bandedSize, type Bands, stepWidth } from "./banded-picture";
import { exportedStepRange } from "./export-picture";
import { formatExportAltText, type ExportMetadata, settingLabels } from "./export-metadata";

interface ComparedRun {
  readonly trace: RunTrace;
  readonly title: string;
  readonly layers: readonly ComputedLayer[];
}

export interface ComparisonProps {
  readonly comparison: RunComparison;
  readonly here: ComparedRun;
  readonly there: ComparedRun;
  readonly presenter: Presenter;
  /** Describes the current run. */
  readonly metadata: ExportMetadata;
}

const baseGrid: DiagramGrid = { stepWidth, rowHeight: 48, top: 34 };
const titleHeight = 22;
const bandGap = 26;

const sideTitle = (side: ComparisonSide, { title: runTitle }: ComparedRun): string =>
  `${side === "here" ? "This run" : "Other run"}: ${runTitle}`;
const sideHeight = ({ model }: RunTrace): number =>
  titleHeight + baseGrid.top + model.nodes.length * baseGrid.rowHeight;

function bandsOf({ comparison, presenter, here, there, metadata }: ComparisonProps): Bands {
  const span = exportedStepRange(comparison.length, comparison.stateAt("here", metadata.step));
  const titles = [sideTitle("here", here), sideTitle("there", there)];
  return {
    metadata,
    subtitle: subtitleOf(metadata, comparison, span),
    span,
    labelsWidth: rowLabelsWidth([...here.trace.model.nodes, ...there.trace.model.nodes], presenter),
    textWidth: Math.max(...titles.map((title) => measureText(title, { size: 12, bold: true }))),
    bandHeight: sideHeight(here.trace) + sideHeight(there.trace) + bandGap,
  };
}

export const comparisonSize = (props: ComparisonProps): Size => bandedSize(bandsOf(props));

/** Returns the subtitle: the range shown and the settings. */
const subtitleOf = (
  metadata: ExportMetadata,
  { here, there, shared, length }: RunComparison,
  [from, to]: Bands["span"],
): string =>
  [
    `${here.trace.events.length} steps in this run, ${there.trace.events.length} in the other`,
    ...(to - from === length ? [] : [`columns ${from + 1} to ${to} of ${length}`]),
    ...(shared === 0 || shared === length ? [] : [`the same up to step ${shared}`]),
    ...settingLabels(metadata),
  ].join(" · ");

export function ComparisonPicture(props: ComparisonProps): JSX.Element {
  const { comparison, presenter, metadata } = props;
  const bands = bandsOf(props);
  const description = `${formatExportAltText(metadata)} ${describeDivergence(comparison, presenter)} ${describeAffectedNodes(comparison, presenter)}`;
  return (
    <BandedPicture bands={bands} description={description}>
      {(from, to) => (
        <>
          <SideOfBand {...props} side="here" labelsWidth={bands.labelsWidth} from={from} to={to} />
          <g transform={`translate(0 ${sideHeight(props.here.trace)})`}>
            <SideOfBand {...props} side="there" labelsWidth={bands.labelsWidth} from={from} to={to} />
          </g>
        </>
      )}
    </BandedPicture>
  );
}

interface SideProps extends ComparisonProps {
  readonly side: ComparisonSide;
  readonly labelsWidth: number;
  /** The range of columns. */
  readonly from: number;
  readonly to: number;
}

function SideOfBand({ comparison, presenter, metadata, side, labelsWidth, from, to, ...runs }: SideProps): JSX.Element {
  const run = runs[side];
  const { trace, layers } = run;
  const { index } = comparison[side];
  // Use the current run's colours for both, as the panel does.
  const context: RenderContext = { presenter, tints: comparison.here.index.tints };
  const grid: DiagramGrid = {
    ...baseGrid,
    columns: {
      from,
      to,
      length: comparison.length,
      ofEvent: (event) => comparison.columnOf(side, event),
      ofState: (at) => comparison.stateAt(side, at),
    },
  };
  const first = comparison.stepsBefore(side, from);
  const end = Math.min(comparison.stepsBefore(side, to), trace.events.length);
  const layout = layOutSpaceTime(trace, index, Math.min(first, end), end, grid);
  const selected =
    side === "here" || (metadata.selected ?? Infinity) < comparison.shared ? metadata.selected : undefined;
  const sharedWidth = clamp(comparison.shared - from, 0, to - from) * stepWidth;
  return (
    <>
      <text class="picture-side" x={0} y={14}>
        {sideTitle(side, run)}
      </text>
      <g transform={`translate(0 ${titleHeight})`}>
        {sharedWidth > 0 && comparison.shared < comparison.length && (
          <rect class="common-ground" x={labelsWidth} width={sharedWidth} height={layout.height} />
        )}
        <RowLabels layout={layout} width={labelsWidth} context={context} />
        <g transform={`translate(${labelsWidth} 0)`}>
          <SpaceTimePicture
            trace={trace}
            layout={layout}
            grid={grid}
            index={index}
            context={context}
            cursor={trace.events.length + 1}
            playhead={Infinity}
            selected={selected}
            cone={selected === undefined ? undefined : causalCone(trace.events, index, trace.model.nodes, selected)}
            layers={layers}
            axis={metadata.axis}
            label={`${sideTitle(side, run)}, columns ${from + 1} to ${to}`}
          >
            <path class={`telling ${side}`} d={affectedRowsPath(side, comparison, layout, grid)} />
            <path class="divergence" d={divergencePath(comparison, layout, grid)} />
          </SpaceTimePicture>
        </g>
      </g>
    </>
  );
}
