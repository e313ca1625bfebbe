// Plots a study's measure against a parameter: sampled or exact, as curves or bars, alongside the paper's values.
import { describe, expect, it } from "vitest";
import { defineStudy } from "#simulator/lab-kit/charts/study";
import {
  sampleCurves,
  curveChart,
  axisValues,
  curveRequestFor,
  type CurveSamples,
  type CurveRequest,
} from "#simulator/lab-kit/charts/study-curves";

type Settings = { readonly coin: number; readonly side: string };
const tosses = defineStudy<Settings>({
  id: "tosses",
  title: "Tosses",
  session: "s1",
  paper: "no paper",
  summary: "Tosses a coin.",
  simplifications: [],
  guide: [],
  parameters: {
    coin: {
      kind: "number",
      title: "Heads",
      help: "How often it shows heads.",
      min: 0,
      max: 1,
      step: 0.1,
      initial: 0.5,
    },
    side: {
      kind: "choice",
      title: "Side",
      help: "Which side is counted.",
      initial: "heads",
      options: [
        { value: "heads", title: "Heads" },
        { value: "tails", title: "Tails" },
      ],
    },
  },
  measures: {
    shown: {
      title: "Shown",
      unit: "%",
      yes: 100,
      paper: {
        figure: "the coin's own share",
        source: "§1",
        value: ({ coin, side }) => 100 * (side === "heads" ? coin : 1 - coin),
      },
      of: ({ coin, side }, chance) =>
        chance([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]) < 10 * coin === (side === "heads") ? 100 : 0,
    },
    faces: { title: "Faces", unit: "", exact: true, of: () => 2 },
  },
  findings: {
    fair: {
      title: "Fair",
      claim: "Half are heads.",
      at: {},
      over: { parameter: "coin", measure: "shown", by: "side" },
      headline: ({ print }) => print(),
      holds: () => true,
    },
  },
});

const question = curveRequestFor(tosses, tosses.findings[0]!.over!, {}, 200);

function answered(asked: CurveRequest): CurveSamples {
  const search = sampleCurves(tosses, asked);
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

describe("study curves", () => {
  it("cover every point with one seed before sampling the next", () => {
    const search = sampleCurves(tosses, question);
    const places = question.over.values.length * 2;
    let progress = search.next();
    for (let n = 1; n < places; n++) progress = search.next();
    expect(progress.value).toMatchObject({ done: places, all: places * 200 });
    expect(
      (progress.value as { readonly answer: CurveSamples }).answer.numbers.flat().every((own) => own.length === 1),
    ).toBe(true);
  });

  it("have one line per choice, with confidence intervals and the paper's line", () => {
    const curves = curveChart(tosses, answered(question));
    if (curves.kind !== "curves") throw new Error("These are no curves.");
    expect(curves.lines.map(({ title, from }) => [title, from])).toEqual([
      ["Heads", undefined],
      ["Paper: Heads", "paper"],
      ["Tails", undefined],
      ["Paper: Tails", "paper"],
    ]);
    const [heads, paper] = curves.lines;
    // With 95% intervals, more than two of the eleven points are unlikely to miss.
    const hits = heads!.intervals!.filter(
      (interval, at) => interval![0] <= paper!.points[at]![1] && interval![1] >= paper!.points[at]![1],
    );
    expect(hits.length).toBeGreaterThanOrEqual(heads!.points.length - 2);
    expect(heads!.intervals!.flat().every((end) => end! >= 0 && end! <= 100)).toBe(true);
    expect(curves.here).toBe(0.5);
  });

  it("include the current setting among the values that a finding lists", () => {
    const over = { parameter: "coin", measure: "shown", values: [0, 0.5, 1] };
    expect(curveRequestFor(tosses, over, { coin: 0.7 }, 200).over.values).toEqual([0, 0.5, 0.7, 1]);
  });

  it("compare only the choices that a finding names", () => {
    expect(
      curveRequestFor(tosses, { parameter: "coin", measure: "shown", by: "side", among: ["tails"] }, {}, 200).by
        ?.values,
    ).toEqual(["tails"]);
  });

  it("become bars over a choice parameter, and compute an exact measure once", () => {
    const bars = curveChart(
      tosses,
      answered(curveRequestFor(tosses, { parameter: "side", measure: "faces" }, {}, 200)),
    );
    expect(bars).toMatchObject({
      kind: "bars",
      title: "Faces",
      says: "Side:",
      bars: [
        { name: "Heads", value: 2 },
        { name: "Tails", value: 2 },
      ],
    });
    expect(answered(curveRequestFor(tosses, { parameter: "side", measure: "faces" }, {}, 200)).numbers).toEqual([
      [[2], [2]],
    ]);
  });

  it("sample a wide range more densely at its low end, keep integers whole and include the current value", () => {
    const places = axisValues(
      { kind: "integer", id: "life", title: "", help: "", min: 100, max: 20_000, initial: 100 },
      1234,
    );
    expect(places).toEqual(expect.arrayContaining([100, 1234, 20_000]));
    expect(places.filter((place) => Number(place) < 1500).length).toBeGreaterThan(places.length / 3);
    expect(axisValues({ kind: "integer", id: "n", title: "", help: "", min: 2, max: 5, initial: 2 }, 2)).toEqual([
      2, 3, 4, 5,
    ]);
  });

  it.each([
    [{ measure: "nonsense" }, "no measure “nonsense”"],
    [{ settings: { coin: 7, side: "heads" }, over: { parameter: "side", values: ["heads"] } }, "from 0 to 1"],
    [{ over: { parameter: "nonsense", values: [1] } }, "no parameter “nonsense”"],
    [{ over: { parameter: "coin", values: [] } }, "no values"],
  ])("reject an invalid request: %o", (change, sentence) => {
    expect(() => answered({ ...question, by: undefined, ...change } as never)).toThrow(sentence);
  });
});
