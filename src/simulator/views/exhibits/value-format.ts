// Formats a chart's numbers, so that its axis, its labels and its headline all use the same unit.
import { formatCompact, formatNumber, formatWith } from "#base/format-number";
import type { ChartAxis } from "./exhibit";

export interface ValueFormat {
  /** Formats a measured value, rounded to two or three significant digits. */
  value(amount: number): string;
  /** Prints a tick or a setting, which is exact. */
  exact(amount: number): string;
  /** Returns the amount that `value` prints. */
  round(amount: number): number;
  /** The axis title, with the unit unless every number carries it. */
  readonly title: string;
}

/** Rounds to a whole number from 10 to 1,000, to two significant digits below that, and to three above. */
function roundValue(amount: number): number {
  const size = Math.abs(amount);
  if (size >= 1000) return Number(amount.toPrecision(size >= 1e6 ? 2 : 3));
  return size >= 10 ? Math.round(amount) : Number(amount.toPrecision(2));
}

/** Writes a number without rounding it further: "0.00028", "1,250", "12 million". */
export function writeNumber(amount: number): string {
  const size = Math.abs(amount);
  if (size >= 1e15 || (size > 0 && size < 1e-5)) return formatNumber(amount);
  return size >= 1e6 ? formatCompact(amount) : formatWith(amount, { maximumSignificantDigits: 6 });
}

/** Rounds a percentage, without turning 99.6 % into 100 %. */
const roundPercentage = (amount: number): number =>
  amount < 100 && roundValue(amount) === 100 ? Math.floor(amount * 10) / 10 : roundValue(amount);

/** Keeps two digits of the excess over 1, as in "1.25×". */
const roundFactor = (amount: number): number =>
  amount > 1 && amount < 2 ? Number(amount.toFixed(2)) : roundValue(amount);

/**
 * Chooses the format for an axis. A symbol such as "ms" follows every number, whereas a unit in words goes into the
 * title. Fractions are percentages on a linear scale and odds ("1 in 460,000") on a logarithmic one.
 */
export function valueFormat({ title, unit, scale }: ChartAxis): ValueFormat {
  const format = (round: (amount: number) => number, exact: (amount: number) => string, heading = title) => ({
    value: (amount: number) => exact(round(amount)),
    exact,
    round,
    title: heading,
  });
  const isFraction = unit === "probability" || unit === "share of all";
  if (isFraction && scale === "log")
    return format(
      (amount) => (amount > 0 ? 1 / Number((1 / amount).toPrecision(2)) : 0),
      (amount) => (amount > 0 ? `1 in ${writeNumber(Number((1 / amount).toPrecision(6)))}` : "0"),
    );
  if (isFraction)
    return format(
      (amount) => roundPercentage(100 * amount) / 100,
      (amount) => `${writeNumber(100 * amount)}\u00A0%`,
    );
  const [, symbol, words = ""] = /^(?:(%|×|[mµ]?s|m?J|[kKMGTP]B)(?: |$))?(.*)$/.exec(unit) ?? [];
  const suffix = symbol === undefined ? "" : symbol === "×" ? symbol : `\u00A0${symbol}`;
  const isNamed = words === "" || title.toLowerCase().includes(words.toLowerCase());
  return format(
    symbol === "%" ? roundPercentage : symbol === "×" ? roundFactor : roundValue,
    (amount) => `${writeNumber(amount)}${suffix}`,
    isNamed ? title : words.startsWith("per ") ? `${title} ${words}` : `${title} (${unit})`,
  );
}
