import { describe, expect, it } from "vitest";
import { type DurationDistribution, sampleDuration, sampleTimerDuration } from "#simulator/kernel/duration";
import { sampleLatency } from "#simulator/kernel/latency";
import { exp, ln, normalQuantile } from "#simulator/kernel/portable-math";
import { keyedRandom, randomPurpose } from "#simulator/kernel/random";

const draws = Array.from({ length: 4000 }, (_, index) => keyedRandom(7, randomPurpose.packet, index));
const sample = (of: DurationDistribution): readonly number[] =>
  draws.map((drawn) => sampleDuration(of, drawn)).sort((a, b) => a - b);
const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

describe("portable maths functions", () => {
  it("match Math.log and Math.exp to within rounding error", () => {
    for (const x of [2 ** -33, 1e-6, 0.1, 0.5, 0.8, 1, 1.5, 2.7, 1000, 123456.789]) {
      expect(Math.abs(ln(x) - Math.log(x))).toBeLessThanOrEqual(4e-15 * Math.max(1, Math.abs(Math.log(x))));
    }
    for (const x of [-30, -2.5, -0.3, 0, 0.1, 1, 2, 10.5, 40])
      expect(Math.abs(exp(x) / Math.exp(x) - 1)).toBeLessThan(2e-14);
  });

  it("give the standard normal quantiles in both tails", () => {
    for (const [p, z] of [
      [0.5, 0],
      [0.8413447460685429, 1],
      [0.975, 1.959963984540054],
      [0.99865010196837, 3],
      [0.999, 3.090232306167813],
    ] as const) {
      expect(normalQuantile(p)).toBeCloseTo(z, 7);
      expect(normalQuantile(1 - p)).toBeCloseTo(-z, 7);
    }
  });
});

describe("sampled durations", () => {
  it("have the mean, median and bounds of their distribution", () => {
    expect(new Set(sample({ kind: "constant", each: 3 }))).toEqual(new Set([3]));
    const uniform = sample({ kind: "uniform", min: 2, max: 6 });
    expect([uniform[0]! >= 2, uniform.at(-1)! < 6]).toEqual([true, true]);
    expect(mean(uniform)).toBeCloseTo(4, 0);
    expect(mean(sample({ kind: "exponential", mean: 5 }))).toBeGreaterThan(4.7);
    expect(mean(sample({ kind: "exponential", mean: 5 }))).toBeLessThan(5.3);
    const long = sample({ kind: "log-normal", median: 10, sigma: 1 });
    expect(long[2000]! / 10).toBeCloseTo(1, 1);
    // A log-normal's mean is its median times exp(σ² / 2).
    expect(mean(long) / (10 * Math.exp(0.5))).toBeGreaterThan(0.93);
    expect(mean(long) / (10 * Math.exp(0.5))).toBeLessThan(1.07);
  });

  it("are finite and non-negative for the smallest and largest random numbers", () => {
    for (const drawn of [0, 1 - 2 ** -32]) {
      for (const of of [
        { kind: "exponential", mean: 1 },
        { kind: "log-normal", median: 1, sigma: 2 },
      ] as const) {
        expect(Number.isFinite(sampleDuration(of, drawn))).toBe(true);
        expect(sampleDuration(of, drawn)).toBeGreaterThanOrEqual(0);
      }
    }
  });

  it("accept a range as well as a distribution for timers", () => {
    expect(sampleTimerDuration([10, 20], 0.5)).toBe(15);
    expect(sampleTimerDuration({ kind: "constant", each: 4 }, 0.5)).toBe(4);
  });
});

describe("regional latency", () => {
  const regions = {
    kind: "regions",
    home: { A: "east", B: "west" },
    between: { east: { east: 1, west: 40 }, west: { east: 44, west: 1 } },
    sigma: 0,
  } as const;

  it("uses the configured value for each direction", () => {
    expect([
      sampleLatency(regions, "A", "B", 0.3),
      sampleLatency(regions, "B", "A", 0.3),
      sampleLatency(regions, "A", "A", 0.9),
    ]).toEqual([40, 44, 1]);
  });

  it("varies around the configured value, and throws for a node without a region", () => {
    expect(sampleLatency({ ...regions, sigma: 0.5 }, "A", "B", 0.9)).toBeGreaterThan(60);
    expect(sampleLatency({ ...regions, sigma: 0.5 }, "A", "B", 0.1)).toBeLessThan(30);
    expect(() => sampleLatency(regions, "A", "C", 0.5)).toThrow("no latency from A to C");
  });
});
