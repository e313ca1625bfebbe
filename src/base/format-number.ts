// Formats numbers and amounts for charts and tables.
import { getOrInsert } from "./maps";

const formats = new Map<string, Intl.NumberFormat>();

/** Like `toLocaleString` in English, which is slow with options because it builds a new format for every call. */
export const formatWith = (value: number, options: Intl.NumberFormatOptions): string =>
  getOrInsert(formats, JSON.stringify(options), () => new Intl.NumberFormat("en", options)).format(value);

const superscripts = "⁰¹²³⁴⁵⁶⁷⁸⁹";
const raised = (power: number): string =>
  `${power < 0 ? "⁻" : ""}${[...String(Math.abs(power))].map((digit) => superscripts[Number(digit)]).join("")}`;

/** Formats a number with three significant digits, or whole from 100 up: "0.042", "1,250,000", "8.07 × 10⁻⁸". */
export function formatNumber(value: number): string {
  const size = Math.abs(value);
  if (size !== 0 && Number.isFinite(value) && (size < 0.001 || size >= 1e9)) {
    const [digits = "", power = "0"] = value.toExponential(2).split("e");
    const short = String(Number(digits));
    return short === "1" ? `10${raised(Number(power))}` : `${short} × 10${raised(Number(power))}`;
  }
  return size >= 100
    ? formatWith(value, { maximumFractionDigits: 0 })
    : formatWith(value, { maximumSignificantDigits: 3 });
}

/** Makes a unit singular for the value 1: "1 day", "2 days". "times" is left unchanged. */
export const inflectUnit = (value: unknown, unit: string): string =>
  value === 1 ? unit.replace(/^(?!times$)([a-z ]{3,})s$/, "$1") : unit;

/** Formats a value with its unit. Shares become percentages, and small probabilities "1 in 460,000". */
export function formatAmount(value: number, unit: string): string {
  if (unit === "share of all") return `${formatNumber(100 * value)} %`;
  if (unit !== "probability")
    return `${formatNumber(value)} ${inflectUnit(Number(formatNumber(value)), unit)}`.trimEnd();
  if (value <= 0 || value >= 0.01) return `${formatNumber(100 * value)} %`;
  const among = Number((1 / value).toPrecision(2));
  return `1 in ${among < 1e6 ? among.toLocaleString("en") : among < 1e15 ? formatCompact(among) : formatNumber(among)}`;
}

/** Formats large numbers as "12 million" or "220 billion". */
export const formatCompact = (value: number): string =>
  formatWith(value, { notation: "compact", compactDisplay: "long" });

/**
 * Formats a count as "1,250". Small ones avoid `Intl`, whose first use in a page takes about 15 ms, as long as laying
 * out a picture.
 */
export const formatInteger = (count: number): string =>
  Number.isInteger(count) && Math.abs(count) < 1000 ? String(count) : count.toLocaleString("en");
