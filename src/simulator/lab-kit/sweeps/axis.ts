// The values of a swept parameter, either derived from its declaration or parsed from the user's input.
import type { ParameterValue } from "#simulator/kernel/model";
import type { Parameter } from "../lab";
import { asDeclared } from "../settings";

/** The most points on an axis. More would not change the look of the curve. */
const pointsMax = 200;

/** Returns the default values: a few across the whole range. */
export function defaultAxisValues(parameter: Parameter): readonly ParameterValue[] {
  switch (parameter.kind) {
    case "integer":
      return evenlySpaced(parameter, 1);
    case "number":
      return evenlySpaced(parameter, parameter.step);
    case "choice":
      return parameter.options.map(({ value }) => value);
    case "switch":
      return [false, true];
  }
}

/** Divides a range into at most eight intervals. */
function evenlySpaced({ min, max }: { readonly min: number; readonly max: number }, step: number): readonly number[] {
  return steppedRange(min, max, step * roundedUp((max - min) / step / 8));
}

/** Rounds up to 1, 2 or 5 times a power of ten, so that a percentage is swept all the way to 100. */
function roundedUp(count: number): number {
  const unit = 10 ** Math.floor(Math.log10(Math.max(1, count)));
  return unit * ([1, 2, 5].find((times) => times * unit >= count) ?? 10);
}

/** Parses "3..9", "0..1 by 0.25", "2, 4, 8" or "even, steady". Throws for anything else. */
export const parseAxisValues = (text: string, parameter?: Parameter): readonly ParameterValue[] =>
  parseRangeOrList(text).map((value) => asDeclared(parameter, value));

function parseRangeOrList(text: string): readonly ParameterValue[] {
  const [, from, to, by] = /^\s*(-?[\d.]+)\s*\.\.\s*(-?[\d.]+?)(?:\s*(?:by|:)\s*([\d.]+))?\s*$/.exec(text) ?? [];
  if (from === undefined || to === undefined) return parseList(text);
  const low = Number(from);
  const high = Number(to);
  const step = Number(by ?? "1");
  if (![low, high, step].every(Number.isFinite) || step <= 0 || high < low)
    throw new Error(`“${text}” is not a range such as 3..9 or 0..1 by 0.25.`);
  if ((high - low) / step >= pointsMax) throw new Error(`“${text}” has more than ${pointsMax} values.`);
  return steppedRange(low, high, step);
}

function parseList(text: string): readonly ParameterValue[] {
  const words = text.split(",").map((word) => word.trim());
  if (words.includes("")) throw new Error("An axis needs values, such as 3..9 or 2, 4, 8.");
  if (words.length > pointsMax) throw new Error(`An axis has at most ${pointsMax} values.`);
  return words.map((word) =>
    word === "true" || word === "false" ? word === "true" : Number.isFinite(Number(word)) ? Number(word) : word,
  );
}

/** Formats values in the syntax that `parseAxisValues` accepts. */
export const formatAxisValues = (values: readonly ParameterValue[]): string => values.join(", ");

/** Returns evenly spaced values. It multiplies instead of accumulating, to avoid rounding drift. */
const steppedRange = (low: number, high: number, step: number): readonly number[] =>
  Array.from(
    { length: Math.floor((high - low) / step + 1e-9) + 1 },
    (_, index) => Math.round((low + index * step) * 1e9) / 1e9,
  );
