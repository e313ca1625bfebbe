// The local clock probe: parsing the output of chronyc 4.3, the error bound from its manual, and the errors when no
// bound is available.
import { describe, expect, it, vi } from "vitest";
import { queryClockErrorBound, explainFailure } from "#programs/host/node/real-programs/clock/read-clock";
import { parseChronyTracking } from "#programs/host/node/real-programs/clock/tracking";
import { clockErrorBound, dispersionGrowthRate } from "#simulator/lab-kit/charts/clock-reading";
import { localClockProbe } from "#simulations/charts/truetime/local-clock";

/**
 * Recorded from a daemon that tracked another on the same computer: three lines between two corrections, and one after
 * the second.
 */
const recorded = [
  [
    1797832621.618,
    "7F000001,127.0.0.1,2,1797832613.650780709,0.000006263,0.000005980,0.000005980,-1.054,0.002,26.787,0.000008687,0.000224392,2.0,Normal\n",
  ],
  [
    1797832624.715,
    "7F000001,127.0.0.1,2,1797832613.650780709,0.000009548,0.000005980,0.000005980,-1.054,0.002,26.787,0.000008687,0.000310970,2.0,Normal\n",
  ],
  [
    1797832627.84,
    "7F000001,127.0.0.1,2,1797832613.650780709,0.000012802,0.000005980,0.000005980,-1.054,0.002,26.787,0.000008687,0.000396744,2.0,Normal\n",
  ],
  [
    1797832630.888,
    "7F000001,127.0.0.1,2,1797832629.596473023,-0.000004037,0.000019619,0.000008407,0.086,0.002,2.052,0.000012838,0.000006452,16.1,Normal\n",
  ],
] as const;
const readings = recorded.map(([at, line]) => parseChronyTracking(line, at));
const [first, second, third, corrected] = readings as [(typeof readings)[0], ...typeof readings] & {
  readonly length: 4;
};

describe("the local clock's error bound", () => {
  it("is |system time| + root dispersion + half of the root delay, as chronyc's manual says", () => {
    expect(clockErrorBound(first!)).toBeCloseTo(0.000006263 + 0.000224392 + 0.000008687 / 2, 12);
    expect(clockErrorBound(corrected!)).toBeCloseTo(0.000004037 + 0.000006452 + 0.000012838 / 2, 12);
  });

  it("grows at chrony's frequency uncertainty plus 1 ppm, with no estimate across a correction", () => {
    expect(1e6 * dispersionGrowthRate([first!, second!, third!])!).toBeCloseTo(26.787 + 0.002 + 1, 0);
    expect(dispersionGrowthRate([first!])).toBeUndefined();
    expect(dispersionGrowthRate(readings)).toBeUndefined();
  });

  it("is plotted against TrueTime's sawtooth and summarised in the verdict", () => {
    const {
      verdict,
      exhibits: [curves],
    } = localClockProbe.compare({ keeper: "truetime", way: 1, poll: 30 }, third!, [first!, second!]);
    expect(verdict).toBe(
      "According to chrony, this clock is at most 414 µs fast or slow. " +
        "Until the next correction, this bound grows by 27.7 µs per second. TrueTime's grows by 200 µs.",
    );
    if (curves?.kind !== "curves") throw new Error("no curves");
    const [model, own] = curves.lines;
    expect([model!.points[0], model!.points.at(-1)![1]]).toEqual([[0, 1], 7]);
    expect(own!.points.map(([x, y]) => [Math.round(x), Number(y.toFixed(3))])).toEqual([
      [0, 0.235],
      [3, 0.325],
      [6, 0.414],
    ]);
  });
});

describe("reading the local clock", () => {
  it.each([
    [
      "has no time source",
      "00000000,,0,0.000000000,0.000000000,0.000000000,0.000000000,0.000,0.000,0.000,1.000000000,1.000000000,0.0,Not synchronised",
      "has no time source yet",
    ],
    [
      "uses only its local reference",
      "7F7F0101,,1,1797832607.115830614,0.000000000,0.000000000,0.000000000,0.000,0.000,0.000,0.000000000,0.000000000,0.0,Normal",
      "no external time source",
    ],
    ["prints an unexpected format", "Reference ID    : 7F000001 (localhost)", "Could not read the answer of chronyc."],
    [
      "reports a value that is not a number",
      recorded[0][1].replace("0.000224392", "nan"),
      "Could not read the answer of chronyc.",
    ],
  ])("fails with an explanation if chrony %s", (_, line, says) =>
    expect(() => parseChronyTracking(line, 0)).toThrow(says),
  );

  it("explains that chrony is missing or unresponsive, or that another service sets the clock", async () => {
    vi.stubEnv("PATH", "/nowhere");
    await expect(queryClockErrorBound().result).rejects.toThrow(
      /^chrony is not installed\.|^This clock is set by systemd-timesyncd/,
    );
    vi.unstubAllEnvs();
    expect(explainFailure({ code: 1 }, true)).toContain("installed but not responding");
    expect(explainFailure({ code: "ENOENT" }, true)).toContain("does not report its accuracy");
    expect(explainFailure({ killed: true }, false)).toContain("within five seconds");
  });

  it("can be cancelled when chrony is missing, without killing other processes", async () => {
    vi.stubEnv("PATH", "/nowhere");
    const running = queryClockErrorBound();
    running.stop(); // Regression: this used to kill the whole process group, including the test runner.
    await expect(running.result).rejects.toThrow("Stopped reading the clock.");
    vi.unstubAllEnvs();
  });
});
