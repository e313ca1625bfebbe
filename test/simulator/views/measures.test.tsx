import { renderToString } from "preact-render-to-string";
import { describe, expect, it } from "vitest";
import { clocks as logicalClocks } from "#simulations/index";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { setupFor } from "#simulator/lab-kit/settings";
import { MeasuresPicture } from "#simulator/views/export/export-measures.tsx";
import { formatMeasure, measuresCsv } from "#simulator/views/measures/format-measure";
import { columnsForWidth, layOutRunChart, stepPoints } from "#simulator/views/measures/run-chart";
import { MeasureSeries } from "#simulator/views/measures/series";
import { scenarioOf, scenarioRun } from "#test/simulations/scenario-run";

/** A noisy series with one outlier. */
const wild = (state: number): number | undefined =>
  state < 10 ? undefined : state === 70_001 ? -500 : (state * 7919) % 1000;

describe("measure series", () => {
  it("evaluates each state once, even as the run grows", () => {
    const asked: number[] = [];
    const series = new MeasureSeries((state) => {
      asked.push(state);
      return wild(state);
    });
    series.extend(40, 25);
    expect(series.length).toBe(25);
    for (const states of [40, 40, 1000, 700]) {
      series.extend(states).columns(states, 50);
      expect(series.at(12)).toBe(wild(12));
    }
    expect(asked).toEqual(Array.from({ length: 1000 }, (_, state) => state));
    expect([series.at(3), series.at(1000)]).toEqual([undefined, undefined]);
  });

  it("downsamples 100,000 steps to the available width without losing extremes", () => {
    const series = new MeasureSeries(wild).extend(100_001);
    const columns = series.columns(100_001, columnsForWidth(420));
    expect(columns.length).toBeLessThanOrEqual(columnsForWidth(420));
    expect(Math.min(...columns.map(({ low }) => low))).toBe(-500);
    expect(stepPoints(columns).length).toBeLessThan(6 * columns.length);
    for (const { from, to, low, high, first, last } of columns) {
      const all = Array.from({ length: to - from }, (_, at) => wild(from + at)).filter((value) => value !== undefined);
      expect([first, Math.min(...all), Math.max(...all), last]).toEqual([all[0], low, high, all.at(-1)]);
    }
  });

  it("draws a step function that breaks where there is no value", () => {
    const values = [undefined, 2, 4, undefined, 1];
    const columns = new MeasureSeries((state) => values[state]).extend(5).columns(5, 100);
    expect(stepPoints(columns).join(" ")).toBe("1,2 2,2 2,4 2,4 2,NaN 4,1 4,1 4,NaN");
  });

  it("finds the step nearest to a position, even in an empty run", () => {
    const chartOf = (steps: number) =>
      layOutRunChart({ columns: [], steps, figure: 3, unit: "", size: { width: 358, height: 180 } });
    const chart = chartOf(3);
    expect([-1, 1.4, 1.6, 9].map((step) => chart.stateAt(chart.across.at(step)))).toEqual([0, 1, 2, 3]);
    expect(chartOf(0).stateAt(300)).toBe(0);
  });
});

describe("exporting measures", () => {
  const run = scenarioRun(logicalClocks, scenarioOf(logicalClocks, "three-ask"));
  const setup = setupFor(logicalClocks, scenarioOf(logicalClocks, "three-ask"));
  const seriesOf = (measure: (typeof logicalClocks.measures)[number]): MeasureSeries =>
    new MeasureSeries(measure.evaluator(run as never, setup)).extend(run.length + 1);
  const all = logicalClocks.measures.map((measure) => ({
    ...measure,
    figure: undefined,
    paper: measure.paper?.figure,
    series: seriesOf(measure),
  }));

  it("writes one CSV row per state, ending with the values for the whole run", () => {
    const lines = measuresCsv(
      all.map(({ title, series }) => ({ heading: title, series })),
      run.schedules.map(({ now }) => now),
    )
      .trim()
      .split("\r\n");
    expect(lines.length).toBe(run.length + 2);
    expect(lines[0]!.split(",").slice(0, 3)).toEqual(["step", "time", "Messages per use of the resource"]);
    expect(lines.at(-1)!.split(",").slice(2).map(Number)).toEqual(
      logicalClocks.measures.map((measure) => evaluateMeasure(measure, run as never, setup)),
    );
    expect(lines[1]).toBe("0,0,,,,,");
  });

  it("draws every curve in the SVG, with its final value and the paper's figure", () => {
    const svg = renderToString(<MeasuresPicture title="Clocks" source="seed 1" measures={all} steps={run.length} />);
    expect(svg.match(/<path [^>]*stroke="var\(--draw-blue\)"/g)?.length).toBe(
      all.filter(({ series }) => series.at(run.length) !== undefined).length,
    );
    for (const { title, unit, series } of all)
      expect(svg).toContain(`${title}: ${formatMeasure(series.at(run.length), unit)}`);
    expect(svg).toContain("The paper: 3(N − 1)");
  });
});
