// Computes each measure's values along a run, in time slices and cached per recording, and exports them.
import { useEffect, useState } from "preact/hooks";
import { getOrInsert } from "#base/maps";
import type { Recording } from "#simulator/kernel/recording";
import type { Measure } from "#simulator/lab-kit/lab";
import { MeasureSeries } from "#simulator/views/measures/series";
import { type PlayerState, recordingOf } from "../state/player-state";
import { h, type JSX } from "preact";
import { MeasuresPicture } from "#simulator/views/export/export-measures.tsx";
import { measuresCsv } from "#simulator/views/measures/format-measure";
import { formatExportSubtitle } from "#simulator/views/export/export-metadata";
import { renderToSvg } from "../share/draw-picture";
import { exportMetadataOf, exportFileName, type SharePort } from "../share/share";

type RunSettings = Pick<PlayerState, "lab" | "setup">;

const cache = new WeakMap<Recording, ReadonlyMap<Measure, MeasureSeries>>();

function seriesOf(recording: Recording, { lab, setup }: RunSettings): ReadonlyMap<Measure, MeasureSeries> {
  return getOrInsert(
    cache,
    recording,
    () => new Map(lab.measures.map((measure) => [measure, new MeasureSeries(measure.evaluator(recording, setup))])),
  );
}

/** The number of states evaluated per slice, which takes a few milliseconds. */
const STATES_PER_SLICE = 2_000;

/** Returns each measure's series for the first `states` states, as far as computed. Re-renders until all are done. */
export function useMeasureSeries(
  recording: Recording,
  ran: RunSettings,
  states: number,
): { readonly series: ReadonlyMap<Measure, MeasureSeries>; readonly read: number } {
  const series = seriesOf(recording, ran);
  for (const each of series.values()) each.extend(states, STATES_PER_SLICE);
  const evaluatedCount = Math.min(states, ...[...series.values()].map(({ length }) => length));
  const [, draw] = useState(0);
  useEffect(() => {
    if (evaluatedCount >= states) return undefined;
    const timer = setTimeout(() => draw((count) => count + 1));
    return () => clearTimeout(timer);
  }, [evaluatedCount, states]);
  return { series, read: evaluatedCount };
}

export async function exportMeasures(state: PlayerState, kind: "svg" | "csv", port: SharePort): Promise<string> {
  const all = [...seriesOf(recordingOf(state), state)].map(([measure, series]) => ({
    ...measure,
    series: series.extend(state.length + 1),
  }));
  const data = kind === "csv" ? tableOf(state, all) : renderToSvg(pictureOf(state, all));
  return (await port.exportAs({ kind, data, name: `${exportFileName(state)}-measures` })).said;
}

type Measured = Measure & { readonly series: MeasureSeries };

const tableOf = (state: PlayerState, all: readonly Measured[]): string =>
  measuresCsv(
    all.map(({ title, unit, series }) => ({ heading: `${title} (${unit})`, series })),
    recordingOf(state)
      .schedules.slice(0, state.length + 1)
      .map(({ now }) => now),
  );

function pictureOf(state: PlayerState, all: readonly Measured[]): JSX.Element {
  const { setup, length } = state;
  const metadata = exportMetadataOf(state);
  return h(MeasuresPicture, {
    title: metadata.title,
    source: formatExportSubtitle({ ...metadata, span: [0, length], axis: "physical" }),
    steps: length,
    measures: all.map(({ title, unit, series, paper }) => ({
      title,
      unit,
      series,
      figure: paper?.value?.(setup),
      paper: paper && `${paper.figure} (${paper.source})`,
    })),
  });
}
