// Tests what a text claims about a run or a chart. A claim is matched or parsed, and never evaluated as code.
import { escapeRegExp, joinList } from "#base/text";
import { chartSeedCount, defaultSeedCount } from "#simulator/lab-kit/charts/study";
import type { Answer, RunClaim } from "#reading/model/scene";
import { valueOf } from "./chart-values";
import type { OpenFinding } from "#programs/proofs/panels";
import { error, type Fault, warning } from "#programs/proofs/proof";
import type { Quoted } from "./subjects";
import { allWordsOf, stemsOf, type Transcript } from "#programs/proofs/transcript";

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

/** Tests the answers of a prediction, which are on `lines`, against the scene that follows it. */
export const answerFaults = (
  answers: readonly Answer[],
  lines: readonly number[],
  evidence: Evidence,
): readonly Fault[] =>
  answers.flatMap(({ text, isRight, claims }, at) => {
    const report = (message: string): Fault => ({ ...error(message), line: lines[at] });
    const faults = claimFaults(claims, evidence);
    if (isRight) return faults.map(({ message }) => report(`The ticked answer is “${text}” ${message}`));
    return claims && faults.length === 0 ? report(`The run bears out “${text}”, which is not the ticked answer.`) : [];
  });

/** Reports a prediction whose own scene, which is narrated in `asked`, has already played the ticked answer. */
export function giveawayFaults(answers: readonly Answer[], asked: readonly string[]): readonly Fault[] {
  const shown = answers.find(({ isRight }) => isRight)?.claims?.filter(({ kind }) => kind === "shows") ?? [];
  const isPlayed = shown.length > 0 && shown.every(({ text }) => firstMissing(text, asked.join("\n")) === undefined);
  const words = joinList(shown.map(({ text }) => `“${text}”`));
  return isPlayed
    ? [
        warning(
          `This scene already plays its prediction's answer, ${words}. End it earlier, or make the claim more exact.`,
        ),
      ]
    : [];
}

function whyNotValue(words: string, quantity: string, chart: OpenFinding | undefined): string | undefined {
  const [written, decimals = ""] = /-?\d[\d,]*(?:\.(\d+))?/.exec(words.replace("−", "-")) ?? [];
  if (!chart || written === undefined) return `“${words}” needs a number in digits, and a chart to take it from.`;
  const value = valueOf(chart, quantity, chartSeedCount(chart.study));
  const isRounded = Math.abs(value - Number(written.replaceAll(",", ""))) <= 0.5 * 10 ** -decimals.length;
  return isRounded ? undefined : `The text says “${words}”, but “${quantity}” is ${roughly(value)}.`;
}

/**
 * A run has many small numbers, so a bare one may occur by chance. It counts only in a line that has a word in common
 * with its sentence, and as an amount of money only if the sentence has the same sign.
 */
function whyUnrelated({ words, sentence }: Quoted, transcript: Transcript): string | undefined {
  if (!/^[\d.,]+$/.test(words)) return undefined;
  const lines = allWordsOf(transcript)
    .split("\n")
    .filter((line) => patternOf(words).test(line));
  const isMoney = (text: string): boolean => new RegExp(`\\p{Sc}${escapeRegExp(words)}(?!\\d)`, "u").test(text);
  const stems = [...stemsOf(sentence)].filter((stem) => !/^\d/.test(stem));
  const isRelated = (line: string): boolean =>
    (isMoney(sentence) || !isMoney(line)) && stems.some((stem) => stemsOf(line).has(stem));
  if (lines.some(isRelated)) return undefined;
  const places = joinList([...new Set(lines)].slice(0, 3).map((line) => `“${line.trim()}”`));
  return `The run seems to show ${words} only in another sense, as in ${places}. If the number is right, put a neighbouring word of the run in its link.`;
}

/** Tests the words and numbers that a text takes from its run. */
export const quotedFaults = (all: readonly Quoted[], evidence: Evidence): readonly Fault[] =>
  all.flatMap((quoted) => {
    const { words, quantity, line } = quoted;
    const mistake =
      quantity === undefined ? whyNotShown(words, evidence.transcript()) : whyNotValue(words, quantity, evidence.chart);
    if (mistake !== undefined) return { ...error(mistake), line };
    const doubt = evidence.chart ? undefined : whyUnrelated(quoted, evidence.transcript());
    return doubt === undefined ? [] : { ...warning(doubt), line };
  });

const numbersIn = (text: string): readonly string[] =>
  (text.match(/(?<![\p{L}\d.])\d+(?:,\d{3})*(?:\.\d+)?/gu) ?? []).map((number) => number.replaceAll(",", ""));

/** Returns the numbers in a text that do not occur in `shown`. A sentence that cites a paper is skipped. */
export function numbersMissingFrom(shown: string, text: string): readonly string[] {
  const known = new Set(shown.replaceAll(/(?<=\d),(?=\d{3})/g, "").match(/\d+(?:\.\d+)?/g));
  const sentences = text.replaceAll(/^\s*\d+[.)] /gm, "").split(/(?<=[.?!]\**)\s+(?=[\p{Lu}*])/u);
  const own = sentences.filter((sentence) => !/§|\b(?:Figure|Table|pp?\.) ?\d|\[\^/.test(sentence));
  return [...new Set(own.flatMap(numbersIn))].filter((number) => !known.has(number));
}
