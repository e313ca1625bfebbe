// Linear and logarithmic scales from values to pixels, with their ticks.
import { clamp } from "#base/numbers";
import { formatNumber, formatWith } from "#base/format-number";
import type { Tick } from "./axis";

interface ScaleTick extends Tick {
  readonly value: number;
}

export interface Scale {
  /** Returns a value's pixel position. On a logarithmic axis, values of 0 or less go at the low end, labelled 0. */
  at(value: number): number;
  readonly ticks: readonly ScaleTick[];
}

interface ScaleOptions {
  readonly values: readonly number[];
  readonly scale: "linear" | "log" | undefined;
  readonly from: number;
  readonly to: number;
  /** The most tick marks that fit. */
  readonly most: number;
  /** Whether a linear axis includes 0. Defaults to true; turn it off for values such as years. */
  readonly zero?: boolean;
}

export function buildScale(options: ScaleOptions): Scale {
  const values = options.values.filter((value) => Number.isFinite(value));
  const positive = values.filter((value) => value > 0);
  return options.scale === "log" && positive.length > 0
    ? logarithmic({ ...options, values: positive }, positive.length < values.length)
    : linear({ ...options, values });
}

function linear({ values, from, to, most, zero = true }: ScaleOptions): Scale {
  const all = zero || values.length === 0 ? [0, ...values] : values;
  const low = Math.min(...all);
  const high = Math.max(...all);
  // Integer data, such as counts of nodes, gets integer ticks only.
  const wholes = values.length > 0 && values.every(Number.isInteger) && high - low >= 1;
  const rows = niceTicks(
    low,
    high === low ? low + 1 : high,
    wholes ? Math.min(Math.max(most, 2), high - low) : Math.max(most, 2),
  );
  // Without 0, the axis spans exactly the data, and ticks outside it are dropped.
  const [first, last] = zero ? [rows[0] ?? 0, rows.at(-1) ?? 1] : [low, high === low ? low + 1 : high];
  const at = linearScale(first, last, from, to);
  return {
    at,
    ticks: rows
      .filter((row) => row >= first && row <= last)
      .map((row) => ({ value: row, at: at(row), text: formatTick(row, rows) })),
  };
}

function logarithmic({ values, from, to, most }: ScaleOptions, hasZero: boolean): Scale {
  const low = Math.log10(Math.min(...values));
  const high = Math.log10(Math.max(...values));
  const [least, last] = high - low < 1e-9 ? [Math.floor(low), Math.floor(low) + 1] : [floorTo(low), ceilTo(high)];
  // Reserve space below the smallest value for 0, which has no logarithm.
  const first = hasZero ? least - 0.12 * (last - least) : least;
  const at = (value: number): number => {
    const share = value > 0 ? (Math.log10(value) - first) / (last - first) : 0;
    return from + clamp(share, 0, 1) * (to - from);
  };
  const every = Math.max(1, Math.ceil((last - first) / Math.max(most, 2)));
  const times = (last - first) * 3 <= most ? [1, 2, 5] : [1];
  const powers = Array.from(
    { length: Math.ceil(last) - Math.floor(first) + 1 },
    (_, index) => Math.floor(first) + index,
  );
  const ticks = powers
    .filter((power) => power % every === 0)
    .flatMap((power) => times.map((time) => time * 10 ** power))
    .filter((value) => Math.log10(value) >= least - 1e-9 && Math.log10(value) <= last + 1e-9);
  const zero = hasZero ? [0] : [];
  return { at, ticks: [...zero, ...ticks].map((value) => ({ value, at: at(value), text: formatNumber(value) })) };
}

/** A logarithmic axis ends at 1, 2 or 5 times a power of ten. */
const steps = [0, Math.log10(2), Math.log10(5), 1];
const floorTo = (exponent: number): number =>
  Math.floor(exponent) + (steps.findLast((step) => step <= exponent - Math.floor(exponent) + 1e-9) ?? 0);
const ceilTo = (exponent: number): number =>
  Math.floor(exponent) + (steps.find((step) => step >= exponent - Math.floor(exponent) - 1e-9) ?? 1);

/** Maps [`low`, `high`] linearly onto [`from`, `to`], without clamping. */
export const linearScale =
  (low: number, high: number, from: number, to: number) =>
  (value: number): number =>
    from + ((value - low) / (high - low)) * (to - from);

/** Rounds up to 1, 2 or 5 times a power of ten. */
export function niceStep(rough: number): number {
  const power = 10 ** Math.floor(Math.log10(rough));
  return ([1, 2, 5, 10].find((times) => times * power >= rough * (1 - 1e-9)) ?? 10) * power;
}

/** Returns round values that cover [`low`, `high`] in about `most` steps or fewer. */
export function niceTicks(low: number, high: number, most: number): readonly number[] {
  const step = niceStep(Math.max(high - low, 1e-9) / most);
  const first = Math.floor(low / step + 1e-9);
  const last = Math.ceil(high / step - 1e-9);
  return Array.from({ length: last - first + 1 }, (_, index) => Number(((first + index) * step).toPrecision(12)));
}

/** Formats a tick with just enough decimals to distinguish it from its neighbours. */
function formatTick(value: number, rows: readonly number[]): string {
  const step = (rows[1] ?? 1) - (rows[0] ?? 0);
  return formatWith(value, { maximumFractionDigits: Math.max(0, Math.ceil(-Math.log10(step) - 1e-9)) });
}
