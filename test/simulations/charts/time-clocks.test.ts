// Checks the pictures beside "Time, Clocks" against the paper's figures, examples and inequalities.
import { describe, expect, it } from "vitest";
import { replicasOf } from "#simulations/charts/happened-before/replicas";
import * as worstCase from "#simulations/charts/happened-before/worst-case";
import { openPicture } from "./drawn-picture";

function open(target: string, at: object = {}) {
  const { picture, data, ...drawn } = openPicture(target, at);
  const watches = Object.entries(picture.watches!(data)).map(([name, watch]) => [
    name,
    [watch?.text.replace("\n", " "), watch?.tone].filter(Boolean).join(", "),
  ]);
  return { ...drawn, watches: Object.fromEntries(watches) as Record<string, string> };
}

describe("the tick lines", () => {
  it("put each event in its row of Figure 3", () => {
    const times = open("happened-before/tick-lines").rows.map(([, time]) => time);
    expect(times.join("")).toBe(["1348", "1356789", "1479"].join(""));
  });

  it("swap p₃ and q₃ as they straighten", () => {
    const headlineAt = (figure: number) => open("happened-before/tick-lines", { figure, show: "swap" }).headline;
    expect([headlineAt(2), headlineAt(3)]).toEqual([
      expect.stringContaining("later than q₃"),
      expect.stringContaining("earlier than q₃"),
    ]);
  });
});

it.each([
  [{ delay: 8, tells: true }, "P₁’s → P₂’s", "II fails, bad"],
  [{ delay: 6, tells: true }, "P₁’s → P₂’s", "II holds, good"],
  [{ delay: 8, tells: false }, "concurrent", "II holds, good"],
])("the scheduler breaks Condition II only if a request overtakes its cause: %o", (at, made, II) => {
  expect(open("central-scheduler/scheduler", at).watches).toMatchObject({
    made: `requests: ${made}`,
    II: `Condition ${II}`,
  });
});

describe("the replicas", () => {
  const stampsAt = (round: number, order: "timestamp" | "arrival" = "timestamp", fails = false) =>
    replicasOf({ round, order, fails }).map(({ executed }) => executed.map(({ stamp }) => stamp).join(""));

  it("execute a command only once no earlier one can arrive", () => {
    expect([0, 1, 2, 3].map((round) => stampsAt(round))).toEqual([
      ["", "", ""],
      ["", "", ""],
      ["1", "12", "1"],
      ["123", "123", "123"],
    ]);
  });

  it("draw the acknowledgments that let them execute the last command", () => {
    const acksAt = (round: number) =>
      open("state-machine/replicas", { round }).texts.filter((text) => /^\d:P.$/.test(text));
    expect([acksAt(2), acksAt(3)]).toEqual([[], ["6:P₂", "6:P₁", "6:P₀", "6:P₂", "6:P₀", "6:P₁"]]);
  });

  it("admit two holders if they execute commands on arrival", () => {
    expect(stampsAt(3, "arrival")).toEqual(["321", "132", "231"]);
    expect(open("state-machine/replicas", { order: "arrival" }).headline).toContain("P₁ and P₂ both hold");
  });

  it("halt when one fails", () => {
    expect(stampsAt(3, "timestamp", true)).toEqual(["", "", ""]);
  });
});

it.each([
  [4, "b: 94.6 < a: 100, bad", "Cᵢ − Cⱼ = −5.4, bad", "9/0.9 = 10 > μ = 4, bad"],
  [10, "b: 100 = a: 100", "Cᵢ − Cⱼ = 0", "9/0.9 = 10 ≤ μ = 10"],
  [14, "b: 103.6 > a: 100, good", "Cᵢ − Cⱼ = 3.6, good", "9/0.9 = 10 ≤ μ = 14, good"],
])(
  "news that takes %i is stamped by a clock that starts at 91 and runs at rate 0.9",
  (mu, stamps, goal, inequality) => {
    expect(open("clock-bounds/news", { mu }).watches).toMatchObject({ stamps, goal, inequality });
  },
);

describe.each([1, 2, 3])("the worst case over %i hops", (hops) => {
  const { KAPPA, MU, NU, TAU, XI } = worstCase;
  const horizon = hops * (TAU + NU);

  /** Applies PC1 and IR2′ in steps of one unit, from long before time 0. Returns the readings before any reset. */
  function simulate(): ReadonlyMap<number, readonly number[]> {
    const start = -10 * TAU;
    const history = new Map<number, readonly number[]>();
    let clocks = Array.from({ length: hops + 1 }, (_, process) => (1 + KAPPA) * start - 100 * process);
    for (let time = start; time <= horizon; time++) {
      history.set(time, clocks);
      clocks = clocks.map((clock, process) => {
        const stamp = (time - process * NU) % TAU === 0 ? history.get(time - NU)?.[process - 1] : undefined;
        return Math.max(clock, (stamp ?? -Infinity) + MU) + (process === 0 ? 1 + KAPPA : 1 - KAPPA);
      });
    }
    return history;
  }

  it("obeys IR2′", () => {
    for (const [time, clocks] of simulate())
      if (time >= 0)
        for (const [process, clock] of clocks.entries())
          expect(worstCase.readingBefore(process, time), `C${process + 1}(${time})`).toBeCloseTo(clock);
  });

  it("ends between the floor and the ceiling of (10), within 2% of the theorem's ε", () => {
    const clocks = simulate().get(horizon)!;
    const [floor, ceiling] = [(1 - KAPPA) * horizon - hops * XI, (1 + KAPPA) * horizon];
    expect([worstCase.floorAt(horizon, hops), worstCase.ceilingAt(horizon)]).toEqual([floor, ceiling]);
    expect(Math.min(...clocks)).toBeGreaterThan(floor);
    expect(Math.max(...clocks)).toBeCloseTo(ceiling);
    expect((Math.max(...clocks) - Math.min(...clocks)) / worstCase.skewBoundOf(hops)).toBeCloseTo(1.014, 2);
  });
});

describe("the proof's picture", () => {
  const times = Array.from({ length: 21 }, (_, at) => 10 + 10 * at);

  it("labels both bounds, and a loss of ξ on each hop", () => {
    const { texts } = open("clock-bounds/skew", { stage: "gap" });
    expect(texts.filter((text) => /^(floor|ceiling|ξ)$/.test(text))).toEqual(["floor", "ceiling", "ξ", "ξ"]);
  });

  it("keeps two clocks within ε only if they are reset", () => {
    const fails = (stage: string) =>
      times.filter((t) => open("clock-bounds/skew", { stage, t }).watches["PC2"]!.endsWith("bad"));
    expect([fails("resets"), fails("drift")]).toEqual([[], [200, 210]]);
  });

  it("claims the floor only once the reading has been relayed", () => {
    const floorAt = (t: number) => open("clock-bounds/skew", { stage: "floor", t }).watches["floor"];
    expect([110, 120, 210].map(floorAt)).toEqual([
      "C₃ has not heard",
      "C₃: 111.8 ≥ 111.6, good",
      "C₃: 200 ≥ 199.8, good",
    ]);
  });

  it("has inequality (3) hold from the moment of receipt", () => {
    const { headline, watches } = open("clock-bounds/skew", { stage: "hop", t: 5 });
    expect(headline).toBe("C₂ reads 2, and the floor is 1.9.");
    expect(watches).toMatchObject({ received: "t₂ = 5", reset: "C₂: 2 ≥ 2, good", hop: "unreset 2 ≥ 1.9, good" });
  });

  it("draws a message's clock under the ceiling", () => {
    expect(open("clock-bounds/skew", { stage: "ceiling" }).texts).toContain("Cₘ");
  });
});
