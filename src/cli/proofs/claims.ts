// Tests what a text claims about a run or a chart. A claim is matched or parsed, and never evaluated as code.
import { escapeRegExp } from "../../base/text";
import { chartSeedCount, defaultSeedCount } from "../../lab-kit/charts/study";
import type { Answer, RunClaim } from "../../reading/scenes/scene";
import { valueOf } from "./chart-values";
import type { OpenFinding } from "./panels";
import { error, type Fault } from "./proof";
import type { Quoted } from "./subjects";
import type { Transcript } from "./transcript";

/** What claims are tested against. A chart's transcript is slow to compute. */
export interface Evidence {
  transcript(): Transcript;
  readonly chart?: OpenFinding;
}

const normalise = (text: string): string =>
  text.toLowerCase().replaceAll("’", "'").replaceAll(/["“”]/g, "").replaceAll(/\s+/g, " ");

/** Matches whole words and whole numbers, so that "7" is found in neither "72" nor "7.5". */
function patternOf(words: string): RegExp {
  const before = /^[\p{L}\p{N}]/u.test(words) ? String.raw`(?<![\p{L}\p{N}]|\d[.,](?=\d))` : "";
  const after = /[\p{L}\p{N}]$/u.test(words) ? String.raw`(?![\p{L}\p{N}]|(?<=\d)[.,]\d)` : "";
  return new RegExp(before + escapeRegExp(words) + after, "u");
}

/** Returns the first part of `words` that does not follow the earlier ones in `text`. An ellipsis separates parts. */
function firstMissing(words: string, text: string): string | undefined {
  let rest = normalise(text);
  for (const part of words.split(/…|\.\.\./).map((each) => each.trim())) {
    const found = patternOf(normalise(part)).exec(rest);
    if (!found) return part;
    rest = rest.slice(found.index + found[0].length);
  }
  return undefined;
}

function whyNotShown(words: string, { narration, captions, picture }: Transcript): string | undefined {
  const [inNarration, inCaptions] = [narration, captions].map((lines) =>
    firstMissing(words, [...lines, picture].join("\n")),
  );
  if (inNarration === undefined || inCaptions === undefined) return undefined;
  const part = inNarration === words ? "" : ` It lacks “${inNarration}”, or has it too early.`;
  return `The run does not show “${words}”.${part}`;
}

const roughly = (value: number): number => Number(value.toPrecision(4));

function whyOutOfRange(text: string, chart: OpenFinding | undefined): string | undefined {
  const [, quantity, low, high] = /^(.+) is (-?[\d.e-]+) to (-?[\d.e-]+)$/.exec(text) ?? [];
  if (quantity === undefined) throw new Error(`Write “value: ${text}” as “MEASURE at SETTING=VALUE is LOW to HIGH”.`);
  if (!chart) throw new Error(`“value:” is for a chart. For a run, write “shows:”.`);
  const value = valueOf(chart, quantity, chart.study.seeds ?? defaultSeedCount);
  const isWithin = Number(low) <= value && value <= Number(high);
  return isWithin ? undefined : `“${quantity}” is ${roughly(value)}, and not ${low} to ${high}.`;
}

/** Returns undefined if the claim holds. Throws if it is malformed. */
function whyFalse({ kind, text }: RunClaim, evidence: Evidence): string | undefined {
  switch (kind) {
    case "shows":
      return whyNotShown(text, evidence.transcript());
    case "never": {
      const { narration, captions } = evidence.transcript();
      const line = [...narration, ...captions].find((each) => firstMissing(text, each) === undefined);
      return line && `The run should never show “${text}”, but it says: ${line.trim()}`;
    }
    case "value":
      return whyOutOfRange(text, evidence.chart);
  }
}

export const claimFaults = (claims: readonly RunClaim[] | undefined, evidence: Evidence): readonly Fault[] =>
  (claims ?? []).flatMap((claim) => whyFalse(claim, evidence) ?? []).map(error);

/** Tests the answers of a prediction against the scene that follows it. */
export const answerFaults = (answers: readonly Answer[], evidence: Evidence): readonly Fault[] =>
  answers.flatMap(({ text, isRight, claims }) => {
    const faults = claimFaults(claims, evidence);
    if (isRight) return faults.map(({ message }) => error(`The ticked answer is “${text}” ${message}`));
    return claims && faults.length === 0 ? error(`The run bears out “${text}”, which is not the ticked answer.`) : [];
  });

/** Tests the words and numbers that a text takes from its run. */
export const quotedFaults = (all: readonly Quoted[], evidence: Evidence): readonly Fault[] =>
  all
    .flatMap(({ words, quantity }) => {
      if (quantity === undefined) return whyNotShown(words, evidence.transcript()) ?? [];
      const { chart } = evidence;
      const [written, decimals = ""] = /-?\d[\d,]*(?:\.(\d+))?/.exec(words.replace("−", "-")) ?? [];
      if (!chart || written === undefined) return `“${words}” needs a number in digits, and a chart to take it from.`;
      const value = valueOf(chart, quantity, chartSeedCount(chart.study));
      const isRounded = Math.abs(value - Number(written.replaceAll(",", ""))) <= 0.5 * 10 ** -decimals.length;
      return isRounded ? [] : `The text says “${words}”, but “${quantity}” is ${roughly(value)}.`;
    })
    .map(error);

const numbersIn = (text: string): readonly string[] =>
  (text.match(/(?<![\p{L}\d.])\d+(?:,\d{3})*(?:\.\d+)?/gu) ?? []).map((number) => number.replaceAll(",", ""));

/** Returns the numbers in a text that do not occur in `shown`. A sentence that cites a paper is skipped. */
export function numbersMissingFrom(shown: string, text: string): readonly string[] {
  const known = new Set(shown.replaceAll(/(?<=\d),(?=\d{3})/g, "").match(/\d+(?:\.\d+)?/g));
  const sentences = text.replace(/^\d+\. /, "").split(/(?<=[.?!]\**)\s+(?=[\p{Lu}*])/u);
  const own = sentences.filter((sentence) => !/§|\b(?:Figure|Table|pp?\.) ?\d|\[\^/.test(sentence));
  return [...new Set(own.flatMap(numbersIn))].filter((number) => !known.has(number));
}
