// Reads numbers with their units, so that "64 MB" in a guide matches "64MB" or "64 megabytes" in a paper.
import type { Span } from "../papers/quotations/quotations";

export interface Quantity extends Span {
  readonly value: number;
  readonly unit: string | undefined;
}

interface Unit {
  readonly name: string;
  readonly pattern: RegExp;
  /** Matches the unit on its own, as in a table's heading. */
  readonly mention: RegExp;
  /** Units of one dimension can be converted into each other. */
  readonly dimension: string;
  /** In the dimension's base unit. A kilobyte has two sizes. */
  readonly sizes: readonly number[];
}

function defineUnit(name: string, spellings: string, dimension = name, sizes: readonly number[] = [1]): Unit {
  // Only its case tells "Mb" from "MB".
  const flags = dimension === "bits" ? "u" : "iu";
  const pattern = new RegExp(`^[\\s-]*(?:${spellings})(?![\\p{L}\\d])`, flags);
  const mention = new RegExp(`(?<![\\p{L}'’/])(?:${spellings})(?!\\p{L})`, flags);
  return { name, dimension, sizes, pattern, mention };
}

const units: readonly Unit[] = [
  defineUnit("%", "%|per ?cent(?:age)?"),
  defineUnit("times", "[×x]|times|fold"),
  defineUnit("ns", "ns|nanoseconds?", "time", [1e-9]),
  defineUnit("µs", "[µμu] ?s(?:ecs?)?|microseconds?", "time", [1e-6]),
  defineUnit("ms", "ms(?:ecs?)?|milliseconds?", "time", [1e-3]),
  defineUnit("s", "s|secs?|seconds?", "time"),
  defineUnit("min", "mins?|minutes?", "time", [60]),
  defineUnit("h", "h|hrs?|hours?", "time", [3600]),
  defineUnit("days", "days?", "time", [86_400]),
  ...["kilo", "mega", "giga", "tera", "peta"].flatMap((prefix, at) => {
    const letter = prefix.charAt(0).toUpperCase();
    const decimal = 1000 ** (at + 1);
    const binary = 1024 ** (at + 1);
    return [
      defineUnit(`${letter}bit`, `[${letter}${prefix.charAt(0)}]b(?:ps|its?)|${letter}b|${prefix}bits?`, "bits", [
        decimal,
      ]),
      defineUnit(`${letter}B`, `${letter}i?b(?:ytes?|ps)?|${prefix}bytes?`, "bytes", [decimal, binary]),
    ];
  }),
  defineUnit("B", "bytes?|b", "bytes"),
];

const unitOf = ({ unit }: Quantity): Unit | undefined => units.find(({ name }) => name === unit);

/** Whether two quantities have the same number in different units of time or of data, as 64 KB and 64 MB do. */
export function differsInUnit(one: Quantity, other: Quantity): boolean {
  const [first, second] = [one, other].map((each) => unitOf(each)?.dimension.replace("bits", "bytes"));
  return one.value === other.value && one.unit !== other.unit && first !== undefined && first === second;
}

const scales: Readonly<Record<string, number>> = {
  hundred: 100,
  k: 1e3,
  thousand: 1e3,
  m: 1e6,
  million: 1e6,
  billion: 1e9,
};
const smallWords =
  "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen";
const numberWords = new Map([
  ...smallWords.split(" ").map((word, value) => [word, value] as const),
  ..."twenty thirty forty fifty sixty seventy eighty ninety"
    .split(" ")
    .map((word, at) => [word, 20 + 10 * at] as const),
  ["a", 1],
  ["an", 1],
]);
// TeX puts a space after the comma in a formula, as in "5, 000".
const quantityPattern = new RegExp(
  `(?<![\\p{L}\\d]|\\d\\.)(\\d{1,3}(?:,\\d{3}|, 0\\d\\d)+(?!\\d)|(?:\\d*\\.\\d+|\\d+)(?:e[+-]?\\d\\d?)?|(?:${[...numberWords.keys()].join("|")})\\b)` +
    `(?:\\s?(${Object.keys(scales).join("|")})\\b)?`,
  "giu",
);
/** The rest of "100–200 MB" or "5 to 10 ms", whose unit applies to both numbers. */
const rangeEnd = /^\s?(?:[-–−]|to|and|or)\s?[\d.,]*\d/;

/** Returns the numbers of a text, in digits or in words, except those of citations such as "[12]". */
export function findQuantities(source: string): readonly Quantity[] {
  const text = source.replaceAll(/\[\d{1,3}(?:[,–-]\s?\d{1,3})*\]/g, (citation) => " ".repeat(citation.length));
  return [...text.matchAll(quantityPattern)].map(({ 0: whole, 1: number = "", 2: scale = "", index: start }) => {
    const end = start + whole.length;
    const after = text.slice(end, end + 40);
    const found = units.find(({ pattern }) => pattern.test(after.replace(rangeEnd, "")));
    const base = numberWords.get(number.toLowerCase()) ?? Number(number.replaceAll(/, ?/g, ""));
    return {
      start,
      end: end + (found?.pattern.exec(after)?.[0].length ?? 0),
      value: Number((base * (scales[scale.toLowerCase()] ?? 1)).toPrecision(15)),
      unit: found?.name,
    };
  });
}

/** Returns the numbers of a guide that are worth looking up. Small counts, years and parts of names are not. */
export const findStatedQuantities = (text: string): readonly Quantity[] =>
  findQuantities(text).filter(({ start, end, value, unit }) => {
    const written = text.slice(start, end);
    if (/^an?\b|^one\b|^(?:19|20)\d\ds?$/i.test(written)) return false;
    if (/(?:\p{L}[-/]|[=#^]| ['’]|section |version )$/u.test(text.slice(Math.max(0, start - 8), start))) return false;
    return value > 10 || !Number.isInteger(value) || (unit !== undefined && (unit !== "times" || /\d/.test(written)));
  });

/** Whether a number measures or counts something, unlike the timestamp in "at 108, the lease ends". */
export const isMeasurement = (text: string, { end, value, unit }: Quantity): boolean =>
  unit !== undefined ||
  value >= 1000 ||
  !Number.isInteger(value) ||
  /^(?:-|(?: [\p{L}-]+)? \p{L}{3,}s\b)/u.test(text.slice(end));

/** Whether a number is too specific to be a count in a passing example, such as "fifty rounds" or "4 times". */
export const isDistinctive = ({ value, unit }: Quantity): boolean =>
  (unit !== undefined && unit !== "times") || value >= 1000 || !Number.isInteger(value);

/** Returns the numbers of a paper, with the percentages that "four 9s" and "the 99th percentile" stand for. */
export function findPrintedQuantities(text: string): readonly Quantity[] {
  const percentages = (pattern: RegExp, valueOf: (written: string) => number): readonly Quantity[] =>
    [...text.matchAll(pattern)].map(({ 0: whole, 1: written = "", index: start }) => ({
      start,
      end: start + whole.length,
      value: Number(valueOf(written).toPrecision(10)),
      unit: "%",
    }));
  return [
    ...findQuantities(text),
    ...percentages(
      /\b(three|four|five|six)\s(?:9s|nines)\b/g,
      (word) => 100 - 100 / 10 ** (numberWords.get(word) ?? 0),
    ),
    ...percentages(/\b(9\d(?:\.\d+)?) ?(?:th)?\spercentile/g, (rank) => 100 - Number(rank)),
  ];
}

/** Fewer evenly spaced numbers may be a coincidence. */
const ticksMin = 4;

/** Returns the numbers that are part of an evenly spaced run, on a linear or a logarithmic scale, as on an axis. */
export function findTicks<T extends Quantity>(numbers: readonly T[]): readonly T[] {
  const isEven = (values: readonly number[]): boolean => {
    const gaps = new Set(values.slice(1).map((value, at) => Number((value - (values[at] ?? 0)).toPrecision(6))));
    return gaps.size === 1 && !gaps.has(0) && !gaps.has(NaN);
  };
  return [
    ...new Set(
      numbers.flatMap((_, at) => {
        const run = numbers.slice(at, at + ticksMin);
        const values = run.map(({ value }) => value);
        return run.length === ticksMin && (isEven(values) || isEven(values.map(Math.log))) ? run : [];
      }),
    ),
  ];
}

/** How far "about 1,800" may be from the paper's number, as a share of it. */
const tolerance = 0.05;
/** How far "under 1.5" may be above the paper's number, as a share of it. */
const boundTolerance = 0.1;
const approximation = /(?:about|around|roughly|nearly|almost|approximately|some|over|under|than|[~≈])\s*$/i;
const upperBound = /\b(?:under|less than)\s*$/i;
/** How many characters may separate a number in a table or chart from the heading that gives its unit or scale. */
const headingDistance = 1500;

/** Returns those of a paper's numbers that agree with one in a guide, which may round it or convert its unit. */
export function agreeingQuantities(
  stated: Quantity,
  guideText: string,
  printed: readonly Quantity[],
  paperText: string,
): readonly Quantity[] {
  const before = guideText.slice(0, stated.start);
  const margin = approximation.test(before) ? tolerance * stated.value : 0;
  const marginBelow = upperBound.test(before) ? boundTolerance * stated.value : margin;
  const decimals = String(stated.value).split(".")[1]?.length ?? 0;
  const mayBeRounded = decimals > 0 || stated.value > 10;
  const isClose = (value: number): boolean =>
    (value >= stated.value - marginBelow && value <= stated.value + margin) ||
    (mayBeRounded && Number(value.toFixed(decimals)) === stated.value);
  return printed.filter((each) => {
    // "175B" may mean billions instead of bytes.
    if (each.unit === "B" && stated.unit === undefined && isClose(1e9 * each.value)) return true;
    if (each.unit !== undefined)
      return (stated.unit ?? each.unit) === each.unit ? isClose(each.value) : isConversion(stated, each);
    if (stated.unit === "%" && each.value < 1 && isClose(100 * each.value)) return true;
    if (stated.unit === undefined && stated.value === 1000 * each.value && isInThousands(paperText, each)) return true;
    return (
      isClose(each.value) &&
      (stated.unit === undefined || stated.unit === "times" || isTabulatedIn(unitOf(stated), paperText, each))
    );
  });
}

/** A conversion must be exact, or it would match too many unrelated numbers. */
function isConversion(stated: Quantity, printed: Quantity): boolean {
  const to = unitOf(stated);
  const from = unitOf(printed);
  if (!to || !from || to.dimension !== from.dimension) return false;
  return to.sizes.some((size, at) => {
    const converted = (printed.value * (from.sizes[at] ?? from.sizes[0] ?? 1)) / size;
    return Number(converted.toPrecision(12)) === stated.value;
  });
}

const lineAround = (text: string, { start, end }: Span): string =>
  text.slice(text.lastIndexOf("\n", start) + 1, text.indexOf("\n", end));

/** Whether a line is mostly numbers, as in a table or on an axis, whose unit is printed elsewhere. */
const isTabulated = (line: string): boolean =>
  (line.match(/\p{L}{2,}/gu)?.length ?? 0) <= 2 * (line.match(/\d[\d.,]*/g)?.length ?? 0);

const surroundings = (text: string, { start, end }: Span): string =>
  text.slice(Math.max(0, start - headingDistance), end + headingDistance);

/** A heading at the top of a page can be lost as a running header, so another, such as "(ms)", stands in for it. */
function isTabulatedIn(unit: Unit | undefined, text: string, number: Quantity): boolean {
  if (!unit || !isTabulated(lineAround(text, number))) return false;
  const headings = text.match(/\([^\s\d()]{1,12}\)/g) ?? [];
  return [surroundings(text, number), ...headings].some((each) => unit.mention.test(each));
}

const isInThousands = (text: string, number: Quantity): boolean =>
  isTabulated(lineAround(text, number)) && /\bK ?(?:ops|reqs?|\/s)|\bthousands\b/i.test(surroundings(text, number));
