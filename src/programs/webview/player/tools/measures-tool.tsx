// “Measure this run”: each measure's value at the current step and its curve over the run, next to the published value.
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { Measure } from "#simulator/lab-kit/lab";
import { MarksView } from "#simulator/views/draw/marks-view.tsx";
import { formatMeasure } from "#simulator/views/measures/format-measure";
import { columnsForWidth, layOutRunChart, type RunChart } from "#simulator/views/measures/run-chart";
import type { MeasureSeries } from "#simulator/views/measures/series";
import { useSize } from "../../ui/use-size";
import { seek } from "../state/moves";
import { pause } from "../state/playback";
import { type PlayerState, recordingOf } from "../state/player-state";
import { ExportButtons } from "./export-buttons";
import { exportMeasures, useMeasureSeries } from "./measure-series";
import type { ToolProps } from "./tool-props";

export function MeasuresTool({ state, setState, context, port }: ToolProps): JSX.Element {
  const recording = recordingOf(state);
  const { series, read } = useMeasureSeries(recording, state, state.length + 1);
  // The hovered step is shared by all charts, so that their values can be compared.
  const [hoveredStep, setHoveredStep] = useState<number>();
  const at = hoveredStep === undefined ? state.cursor : Math.min(hoveredStep, state.length);
  const describeStep = (step: number): string =>
    [
      step === 0 ? "at the start" : `after step ${step.toLocaleString("en")}`,
      context.presenter.time(recording.schedules[step]?.now ?? 0),
    ]
      .filter((part) => part !== "")
      .join(", ");
  const go = (to: number): void => setState((prev) => pause(seek(prev, to)));
  return (
    <>
      <p class="hint measures-when" role={read <= state.length ? "status" : undefined}>
        {read <= state.length
          ? `Computing: ${read.toLocaleString("en")} of ${state.length.toLocaleString("en")} steps.`
          : `Values ${describeStep(at)}${hoveredStep === undefined ? ". Hover over a curve to see other values. Click to go to that step." : "."}`}
      </p>
      <div class="measure-charts">
        {[...series].map(([measure, values]) => (
          <MeasureFigure
            key={measure.id}
            measure={measure}
            series={values}
            read={read}
            state={state}
            at={at}
            when={describeStep(state.cursor)}
            point={setHoveredStep}
            go={go}
          />
        ))}
      </div>
      {port && <ExportButtons exportAs={(kind) => exportMeasures(state, kind, port)} disabled={read <= state.length} />}
    </>
  );
}

interface FigureProps {
  readonly measure: Measure;
  readonly series: MeasureSeries;
  /** The number of states evaluated so far. */
  readonly read: number;
  readonly state: PlayerState;
  /** The index of the state whose value is shown: the hovered one, or else the current one. */
  readonly at: number;
  /** A description of the current step and its time. */
  readonly when: string;
  readonly point: (state: number | undefined) => void;
  readonly go: (state: number) => void;
}

const HEIGHT = 180;

function MeasureFigure({
  measure,
  series,
  read,
  state: { setup, length, cursor },
  at,
  when,
  point,
  go,
}: FigureProps): JSX.Element {
  const [ref, { width }] = useSize<HTMLDivElement>({ width: 420, height: HEIGHT });
  const { title, unit, paper } = measure;
  const size = useMemo(() => ({ width, height: HEIGHT }), [width]);
  const chart = useMemo(
    () =>
      layOutRunChart({
        columns: series.columns(Math.min(read, length + 1), columnsForWidth(width)),
        steps: length,
        figure: paper?.value?.(setup),
        unit,
        size,
      }),
    [series, read, length, size, setup],
  );
  const picture = useMemo(() => <MarksView marks={chart.marks} size={size} label={title} />, [chart]);
  const stateAt = (event: MouseEvent): number =>
    chart.stateAt(event.clientX - (ref.current?.getBoundingClientRect().left ?? 0));
  const value = formatMeasure(series.at(at), unit);
  return (
    <figure class="measure">
      <figcaption>
        <b>{title}</b> <span class={series.at(at) === undefined ? "measure-value open" : "measure-value"}>{value}</span>
      </figcaption>
      {/* The player's shortcuts change the step. The slider role makes screen readers announce the value. */}
      <div
        ref={ref}
        class="measure-chart"
        role="slider"
        tabIndex={0}
        aria-label={`${title}, over the run`}
        aria-valuemin={0}
        aria-valuemax={length}
        aria-valuenow={cursor}
        aria-valuetext={`${formatMeasure(series.at(cursor), unit)}, ${when}`}
        onPointerMove={(event) => point(stateAt(event))}
        onPointerLeave={() => point(undefined)}
        onClick={(event) => go(stateAt(event))}
      >
        <svg width={width} height={HEIGHT} aria-hidden="true">
          {picture}
          <ChartCursor chart={chart} state={cursor} value={series.at(cursor)} kind="playhead" />
          {at !== cursor && <ChartCursor chart={chart} state={at} value={series.at(at)} kind="pointed" />}
        </svg>
      </div>
      {paper && <p class="quiet-text measure-paper">{`Published value: ${paper.figure} (${paper.source})`}</p>}
    </figure>
  );
}

interface CursorProps {
  readonly chart: RunChart;
  readonly state: number;
  readonly value: number | undefined;
  readonly kind: "playhead" | "pointed";
}

/** Marks the playhead or the hovered state. It is separate so that stepping does not redraw the curve. */
const ChartCursor = ({ chart: { across, up, top, bottom }, state, value, kind }: CursorProps): JSX.Element => (
  <g class={`chart-place ${kind}`}>
    <path d={`M${across.at(state)} ${top - 6}V${bottom}`} />
    {value !== undefined && <circle cx={across.at(state)} cy={up.at(value)} r={3.5} />}
  </g>
);
