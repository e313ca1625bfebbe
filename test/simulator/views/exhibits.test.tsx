import { renderToString } from "preact-render-to-string";
import { describe, expect, it } from "vitest";
import { buildScale, niceTicks } from "#simulator/views/draw/scales";
import { formatAmount, formatNumber } from "#base/format-number";
import type { Exhibit, ExhibitOf } from "#simulator/views/exhibits/exhibit";
import { exhibitCsv, describeExhibit, exhibitAsTable } from "#simulator/views/exhibits/exhibit-table";
import { ExhibitView } from "#simulator/views/exhibits/exhibit-view.tsx";
import { layOutMatrix, matrixCellAt } from "#simulator/views/exhibits/matrix-view.tsx";
import { Palette } from "#simulator/views/tint";
import { samples } from "./exhibit-samples";

const drawn = (exhibit: Exhibit, width = 560): string =>
  renderToString(<ExhibitView exhibit={exhibit} tints={new Palette()} width={width} />);

describe("exhibits", () => {
  it.each(samples.map((sample) => [sample.kind, sample] as const))(
    "renders a %s at narrow and wide sizes, with a text description, a table and CSV",
    (_, exhibit) => {
      for (const width of [240, 400, 1200]) expect(drawn(exhibit, width)).not.toMatch(/NaN|Infinity|undefined/);
      expect(describeExhibit(exhibit)).toContain(exhibit.title);
      expect(exhibitAsTable(exhibit).rows.length).toBeGreaterThan(0);
      expect(exhibitCsv(exhibit).split("\r\n").length).toBe(exhibitAsTable(exhibit).rows.length + 2);
    },
  );

  it.each(samples.map(({ kind }) => kind))("renders an empty %s without invalid values", (kind) => {
    const empty: Readonly<Record<Exhibit["kind"], Exhibit>> = {
      table: { kind: "table", title: "T", columns: ["a"], rows: [], none: "Nothing yet." },
      matrix: { kind: "matrix", title: "T", rows: [], columns: [], unit: "", cells: [] },
      bars: { kind: "bars", title: "T", unit: "", bars: [] },
      curves: { kind: "curves", title: "T", x: { title: "x", unit: "" }, y: { title: "y", unit: "" }, lines: [] },
    };
    expect(drawn(empty[kind])).not.toMatch(/NaN|Infinity|undefined/);
  });

  it("narrows a table's column gaps to fit, and falls back to lists when very narrow", () => {
    const rows = [["discount", { text: "reserved", mark: "faint" }, "unknown"]] as const;
    const table: Exhibit = { kind: "table", title: "T", columns: ["Order", "Schema", "Shop"], rows };
    const [wide, narrow, least] = [560, 215, 120].map((width) =>
      Number(/--gap:\s*(\d+)px/.exec(drawn(table, width))?.[1]),
    );
    expect(narrow).toBeLessThan(wide ?? 0);
    expect(least).toBeNaN();
    expect(drawn(table, 120)).toContain("<dt>Schema</dt>");
  });

  it("marks a published value with a symbol and a label, not only with colour", () => {
    const bars = samples.find((sample): sample is ExhibitOf<"bars"> => sample.kind === "bars")!;
    expect(drawn(bars)).toMatch(/◆ Authors: 3\.6/);
    expect(describeExhibit(bars)).toMatch(/the paper 3.6/);
  });

  it("uses the singular unit for a value of one", () => {
    expect([
      formatAmount(1.001, "days"),
      formatAmount(2, "days"),
      formatAmount(1, "times"),
      formatAmount(1, "ms"),
    ]).toEqual(["1 day", "2 days", "1 times", "1 ms"]);
  });

  it("formats a small probability as “1 in N”", () => {
    expect([1 / 460_000, 8e-8, 4.6e-12, 4e-17].map((value) => formatAmount(value, "probability"))).toEqual([
      "1 in 460,000",
      "1 in 13 million",
      "1 in 220 billion",
      "1 in 2.5 × 10¹⁶",
    ]);
  });

  it("keeps the axis non-negative when only a confidence interval dips below zero", () => {
    const lost = (values: readonly [number, number]): string =>
      drawn({
        kind: "curves",
        title: "Lost",
        x: { title: "Failures", unit: "%" },
        y: { title: "Calls lost", unit: "" },
        lines: [
          {
            title: "",
            points: [
              [0, values[0]],
              [20, values[1]],
            ],
            intervals: [
              [-8, 9],
              [180, 200],
            ],
          },
        ],
      });
    expect(lost([0, 190])).not.toMatch(/>[-−]\d+</);
    expect(lost([-90, 190])).toMatch(/>[-−]\d+</);
  });

  it("draws a 45 × 45 matrix with at most ten paths, and hit-tests its cells", () => {
    const matrix = samples.find((sample): sample is ExhibitOf<"matrix"> => sample.kind === "matrix")!;
    expect(drawn(matrix).match(/<path/g)!.length).toBeLessThanOrEqual(10);
    const layout = layOutMatrix(matrix, 500);
    expect(matrixCellAt(matrix, layout, layout.left + layout.side * 3.5, layout.top + layout.side * 7.5)).toEqual({
      row: 7,
      column: 3,
    });
    expect(matrixCellAt(matrix, layout, layout.left - 1, layout.top + 1)).toBeUndefined();
  });
});

describe("chart axes", () => {
  it("ticks a logarithmic axis at powers of ten, with zero at its low end", () => {
    const { at, ticks } = buildScale({ values: [8e-8, 0, 0.3], scale: "log", from: 100, to: 0, most: 5 });
    expect(ticks.map(({ text }) => text)).toEqual(["0", "10⁻⁶", "10⁻⁴", "0.01"]);
    expect(at(0)).toBe(100);
    expect(at(8e-8)).toBeGreaterThan(at(0.3));
  });

  it("chooses round ticks that cover the range", () => {
    expect(niceTicks(0, 97, 5)).toEqual([0, 20, 40, 60, 80, 100]);
    expect(niceTicks(0, 0.003, 3)).toEqual([0, 0.001, 0.002, 0.003]);
    expect(niceTicks(-4, 7, 4)).toEqual([-5, 0, 5, 10]);
  });

  it("uses only integer ticks for integer data", () => {
    expect(
      buildScale({ values: [3, 4, 5], scale: "linear", from: 0, to: 600, most: 9, zero: false }).ticks.map(
        ({ text }) => text,
      ),
    ).toEqual(["3", "4", "5"]);
  });

  it("formats numbers with thousands separators or scientific notation", () => {
    expect([0, 8.07e-8, 0.042, 14.2857, 1_250_000, 1e12].map(formatNumber)).toEqual([
      "0",
      "8.07 × 10⁻⁸",
      "0.042",
      "14.3",
      "1,250,000",
      "10¹²",
    ]);
  });
});
