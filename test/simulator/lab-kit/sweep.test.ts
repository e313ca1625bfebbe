// Parameter sweeps: samples match individual runs, shards merge into the full sweep, and invalid files are rejected.
import { describe, expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { clocks as logicalClocks, paxos } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { parseAxisValues, defaultAxisValues } from "#simulator/lab-kit/sweeps/axis";
import { summarizeSamples, studentT } from "#simulator/lab-kit/sweeps/estimate";
import type { Shard } from "#simulator/lab-kit/work-shard";
import {
  mergeSweeps,
  mergeCompleteSweep,
  scenarioForMeasure,
  setupAtPoint,
  type Sweep,
  runSweep,
  type SweepPlan,
} from "#simulator/lab-kit/sweeps/sweep";
import { parseSweep, sweepCsv, serializeSweep } from "#simulator/lab-kit/sweeps/sweep-file";
import { endlessLab } from "#test/pages/player/endless";

const lab: Lab = paxos;
const scenario = lab.scenarios.find(({ schedule }) => schedule.length > 0)!;
const plan: SweepPlan = {
  lab: "paxos",
  scenario: scenario.id,
  parameters: setupFor(paxos, scenario).parameters,
  off: [],
  axis: { parameter: "priests", values: [3, 5] },
  measure: "messages",
  seeds: { first: 1, count: 12 },
  steps: 500,
};

function swept(of: SweepPlan, shard?: Shard): Sweep {
  const running = runSweep(paxos, of, shard);
  for (;;) {
    const step = running.next();
    if (step.done) return step.value;
  }
}

describe("a sweep", () => {
  const all = swept(plan);

  it("samples every seed at every value, matching a standalone run", () => {
    const seeds = Array.from({ length: 12 }, (_, index) => index + 1);
    expect(all.samples.map((own) => own.map(([seed]) => seed))).toEqual([seeds, seeds]);
    const measure = lab.measures.find(({ id }) => id === "messages")!;
    const run = simulate(openScenario(paxos, scenario, setupAtPoint(plan, 5, 7)), chooseBySeed, 500);
    expect(all.samples[1]![6]).toEqual([7, evaluateMeasure(measure, run, setupAtPoint(plan, 5, 7))]);
    expect(mergeCompleteSweep([all])).toEqual(all);
  });

  it("shows that five priests send more messages than three", () => {
    const [three, five] = all.samples.map((own) => summarizeSamples(own));
    expect(three!.band![1]).toBeLessThan(five!.band![0]);
  });

  it("merges shards in any order into the full sweep, also after serialisation", () => {
    const parts = [3, 1, 2].map((part) => swept(plan, { part, of: 3 }));
    expect(mergeCompleteSweep(parts)).toEqual(all);
    expect(serializeSweep(mergeCompleteSweep(parts.map((part) => parseSweep(serializeSweep(part)))))).toBe(
      serializeSweep(all),
    );
    expect(mergeSweeps([all, ...parts])).toEqual(all);
  });

  it("assigns seeds to shards as the first release did, so that old and new shards merge", () => {
    const seedsOf = (part: number) => swept(plan, { part, of: 4 }).samples[0]!.map(([seed]) => seed);
    expect([1, 2, 3, 4, 0].map(seedsOf)).toEqual([
      [1, 5, 9],
      [2, 6, 10],
      [3, 7, 11],
      [4, 8, 12],
      [4, 8, 12],
    ]);
  });

  it("accepts shards numbered from 0 or 1, and names missing ones in the same numbering", () => {
    const parts = (...numbers: readonly number[]) =>
      numbers.map((part) => parseSweep(serializeSweep(swept(plan, { part, of: 4 }))));
    expect(mergeCompleteSweep(parts(0, 1, 2, 3))).toEqual(all);
    expect(mergeCompleteSweep(parts(1, 2, 3, 4))).toEqual(all);
    expect(() => mergeCompleteSweep(parts(0, 2))).toThrow("incomplete: parts 1/4, 3/4 are missing");
    expect(() => mergeCompleteSweep(parts(4, 1, 2))).toThrow("incomplete: part 3/4 is missing");
    expect(() => mergeCompleteSweep(parts(1, 3))).toThrow("incomplete: parts 2/4, 4/4 (or 0/4) are missing");
  });

  it("counts a run that never yields the measure, but excludes it from the mean", () => {
    const short = swept({ ...plan, measure: "passed", steps: 3 });
    expect(short.samples[0]!.every(([, measured]) => measured === null)).toBe(true);
    expect(summarizeSamples(short.samples[0]!)).toEqual({ runs: 12, reached: 0, mean: undefined, band: undefined });
  });

  it("reports progress after every run", () => {
    const running = runSweep(paxos, plan);
    running.next();
    const { value } = running.next();
    expect(value).toMatchObject({ done: 2, all: 24 });
  });

  it.each([
    [{ measure: "nonsense" }, "no measure “nonsense”"],
    [{ axis: { parameter: "nonsense", values: [1] } }, "no parameter “nonsense”"],
    [{ axis: { parameter: "priests", values: [3, 99] } }, "must be a whole number from"],
    [{ axis: { parameter: "priests", values: [] } }, "no values"],
    [{ scenario: "nonsense" }, "no scenario “nonsense”"],
    [{ off: ["nonsense"] }, "no rule"],
    [{ seeds: { first: 1, count: 0 } }, "at least one seed"],
  ])("rejects an invalid plan: %o", (change, sentence) => {
    expect(() => swept({ ...plan, ...change } as SweepPlan)).toThrow(sentence);
  });

  it("refuses to merge shards of different sweeps or with conflicting samples", () => {
    expect(() => mergeSweeps([all, { ...all, plan: { ...plan, measure: "chosen" } }])).toThrow(
      "they differ in “measure”",
    );
    const wrong = all.samples.map((own) => own.map(([seed, measured]) => [seed, (measured ?? 0) + 1] as const));
    expect(() => mergeSweeps([all, { plan, samples: wrong }])).toThrow("disagree about seed 1 at 3");
  });

  it("stops each run at the `until` time, and records that time in its file", () => {
    const until = 40;
    const all = swept({ ...plan, until });
    const run = simulate(openScenario(paxos, scenario, setupAtPoint(plan, 5, 7)), chooseBySeed, 500);
    const sent = run.events
      .filter((_, at) => run.steps[at]!.at <= until)
      .reduce((sum, event) => sum + event.sent.length, 0);
    expect(all.samples[1]![6]).toEqual([7, sent]);
    expect(parseSweep(serializeSweep(all)).plan.until).toBe(until);
    expect(() => mergeSweeps([all, swept(plan)])).toThrow("they differ in “until”");
    expect(() => swept({ ...plan, until: -1 })).toThrow("greater than 0");
  });

  it("finds a scenario to measure in a simulation without planned inputs", () => {
    const alone = endlessLab(50);
    expect(scenarioForMeasure(alone, "sent", undefined)?.id).toBe("long");
    expect(scenarioForMeasure(alone, "sent", alone.scenarios[0])?.id).toBe("long");
  });

  it("reproduces Lamport's 3(N − 1) messages per critical section for N = 2 to 4", () => {
    const measure = logicalClocks.measures.find(({ paper }) => paper?.value)!;
    const shared = scenarioForMeasure(logicalClocks, measure.id, undefined)!;
    const running = runSweep(logicalClocks, {
      ...plan,
      lab: "clocks",
      scenario: shared.id,
      parameters: setupFor(logicalClocks, shared).parameters,
      measure: measure.id,
      axis: { parameter: "processes", values: [2, 3, 4] },
      seeds: { first: 1, count: 3 },
      steps: 1000,
    });
    let step = running.next();
    while (!step.done) step = running.next();
    for (const [at, own] of step.value.samples.entries()) {
      const figure = measure.paper!.value!(setupAtPoint(step.value.plan, at + 2, 1));
      expect(figure).toBe(3 * (at + 1));
      expect(summarizeSamples(own).mean).toBeCloseTo(figure!, 9);
    }
  });
});

describe("confidence intervals", () => {
  it("use Student's t: 2.5 ± 2.0541 for the samples 1, 2, 3, 4", () => {
    const { mean, band } = summarizeSamples([
      [1, 1],
      [2, 2],
      [3, 3],
      [4, 4],
    ]);
    expect(mean).toBe(2.5);
    expect(band![0]).toBeCloseTo(0.4459, 3);
    expect(band![1]).toBeCloseTo(4.5541, 3);
  });

  it("use Wilson's interval for proportions, staying within 0 to 100%", () => {
    const share = (yes: number, of: number, each: number): readonly [number, number] =>
      summarizeSamples(
        Array.from({ length: of }, (_, seed) => [seed, seed < yes ? each : 0] as const),
        each,
      ).band!;
    // Computed by hand with z = 1.959964: 97 of 100, 0 of 100 and 10 of 10.
    expect(share(97, 100, 100).map((end) => end.toFixed(2))).toEqual(["91.55", "98.97"]);
    expect(share(0, 100, 1).map((end) => end.toFixed(4))).toEqual(["0.0000", "0.0370"]);
    expect(share(10, 10, 1).map((end) => end.toFixed(4))).toEqual(["0.7225", "1.0000"]);
  });

  it("match the tabulated critical values of t", () => {
    for (const [degrees, t] of [
      [1, 12.7062],
      [5, 2.5706],
      [10, 2.2281],
      [20, 2.086],
      [30, 2.0423],
      [120, 1.9799],
    ] as const) {
      expect(studentT(degrees)).toBeCloseTo(t, 3);
    }
  });

  it("are omitted for a single sample", () => {
    expect(
      summarizeSamples([
        [1, 5],
        [2, null],
      ]),
    ).toEqual({ runs: 2, reached: 1, mean: 5, band: undefined });
  });
});

describe("axis values", () => {
  it.each([
    ["3..6", [3, 4, 5, 6]],
    ["0..1 by 0.25", [0, 0.25, 0.5, 0.75, 1]],
    ["0..1:0.5", [0, 0.5, 1]],
    ["2, 4,8", [2, 4, 8]],
    ["reliable, hostile", ["reliable", "hostile"]],
    ["true,false", [true, false]],
    ["-2..2 by 2", [-2, 0, 2]],
  ])("are parsed from %s", (text, values) => {
    expect(parseAxisValues(text)).toEqual(values);
  });

  it.each([
    ["", "needs values"],
    [" , ", "needs values"],
    ["9..3", "is not a range"],
    ["0..1 by 0", "is not a range"],
    ["1..2..3..", "is not a range"],
    ["0..1 by .", "is not a range"],
    ["0..9999", "more than 200 values"],
  ])("are rejected for %o, with the reason", (text, reason) => {
    expect(() => parseAxisValues(text)).toThrow(reason);
  });

  it("number at most 12 by default, and can be parsed back", () => {
    for (const lab of [paxos, logicalClocks])
      for (const parameter of lab.parameters) {
        const values = defaultAxisValues(parameter);
        expect(values.length).toBeLessThanOrEqual(12);
        expect(parseAxisValues(values.join(", "))).toEqual(values);
      }
  });

  it("default to round numbers that span a 0 to 100 range", () => {
    const share = { kind: "integer", id: "share", title: "Share", help: "", min: 0, max: 100, initial: 0 } as const;
    expect(defaultAxisValues(share)).toEqual([0, 20, 40, 60, 80, 100]);
  });
});

describe("a sweep file", () => {
  const part = swept(plan, { part: 1, of: 4 });

  it("is rejected with a message if it is malformed", () => {
    for (const text of ["", "{", "[]", "{}", "null", '{"kind":"sweep"}', '{"kind":"sweep","version":2}']) {
      expect(() => parseSweep(text)).toThrow(/\.$/);
    }
    const whole = JSON.parse(serializeSweep(part)) as Record<string, unknown>;
    for (const key of ["plan", "samples"])
      expect(() => parseSweep(JSON.stringify({ ...whole, [key]: 1 }))).toThrow(/\.$/);
    for (const key of Object.keys(whole["plan"] as object)) {
      expect(() =>
        parseSweep(JSON.stringify({ ...whole, plan: { ...(whole["plan"] as object), [key]: null } })),
      ).toThrow(/\.$/);
    }
    expect(() => parseSweep(JSON.stringify({ ...whole, samples: [[[1, "x"]], []] }))).toThrow("Each sample must be");
  });

  it("exports as CSV with one row per axis value", () => {
    const lines = sweepCsv(part).trim().split("\r\n");
    expect(lines[0]).toBe("priests,messages,low,high,runs,reached");
    expect(lines.slice(1).map((line) => line.split(",")[0])).toEqual(["3", "5"]);
    expect(lines[1]!.split(",").slice(4)).toEqual(["3", "3"]);
  });
});
