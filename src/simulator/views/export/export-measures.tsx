// Exports the charts of a run's measures as one SVG.
import type { JSX } from "preact";
import { MarksView } from "../draw/marks-view";
import { formatMeasure } from "../measures/format-measure";
import { columnsForWidth, layOutRunChart } from "../measures/run-chart";
import type { MeasureSeries } from "../measures/series";
import { frameMargin, PictureFrame } from "./picture-frame";

interface DrawnMeasure {
  readonly title: string;
  readonly unit: string;
  readonly series: MeasureSeries;
  /** The paper's statement, and its number if one applies to this run. */
  readonly paper: string | undefined;
  readonly figure: number | undefined;
}

interface MeasuresProps {
  readonly title: string;
  /** Identifies the run, so that it can be reproduced. */
  readonly source: string;
  readonly measures: readonly DrawnMeasure[];
  /** The run's length. */
  readonly steps: number;
}

const chartSize = { width: 640, height: 200 } as const;
const headingHeight = 60;
const captionHeight = 44;

export function MeasuresPicture({ title, source, measures, steps }: MeasuresProps): JSX.Element {
  const width = chartSize.width + 2 * frameMargin;
  const height = headingHeight + measures.length * (chartSize.height + captionHeight) + frameMargin;
  return (
    <PictureFrame
      width={width}
      height={height}
      title={title}
      source={source}
      description={measures
        .map(({ title: name, unit, series }) => `${name}, at the end: ${formatMeasure(series.at(steps), unit)}.`)
        .join(" ")}
    >
      {measures.map(({ title: name, unit, series, paper, figure }, at) => {
        const columns = series.columns(steps + 1, columnsForWidth(chartSize.width));
        return (
          <g transform={`translate(${frameMargin} ${headingHeight + at * (chartSize.height + captionHeight)})`}>
            <text class="measure-title" y={16}>{`${name}: ${formatMeasure(series.at(steps), unit)}`}</text>
            {paper !== undefined && <text class="picture-source" y={31}>{`The paper: ${paper}`}</text>}
            <g transform={`translate(0 ${captionHeight - 6})`}>
              <MarksView
                marks={layOutRunChart({ columns, steps, figure, unit, size: chartSize }).marks}
                size={chartSize}
                label={name}
              />
            </g>
          </g>
        );
      })}
    </PictureFrame>
  );
}
