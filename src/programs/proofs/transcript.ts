// Everything that a clip or a chart says, as text for claims to be matched against.
import { beatsOf, type Clip, lineOf } from "#simulator/lab-kit/story/clip";
import { wordReplacer } from "#simulator/lab-kit/word-replacer";
import { splitWords } from "#reading/words";
import type { Drawing } from "#simulator/views/chart/drawing";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import type { Marks } from "#simulator/views/draw/marks";
import { plainText } from "#simulator/views/draw/rich-text";
import { joinNarration, narrate } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import { clipPicture } from "./panels";

export interface Transcript {
  /** One line for each step, with its reason, and then "Violated: ID" for each violated invariant. */
  readonly narration: readonly string[];
  /** The stage's own lines, each of which may cover several steps. */
  readonly captions: readonly string[];
  /** The labels in the last picture, one on each line. */
  readonly picture: string;
}

export const labelsIn = (marks: Marks): readonly string[] =>
  placeMarks(marks).flatMap((mark) => (mark.kind === "text" ? mark.text : []));

/** Narrates the steps from state `from` to state `to`, and then names the violated invariants. */
export function narrationOf(
  { lab, setup, run, to }: Pick<Clip, "lab" | "setup" | "run" | "to">,
  from: number,
): readonly string[] {
  const { presenter } = lab;
  const steps = run.events.slice(from, to).map((event) => {
    const before = run.worlds[event.index] ?? run.last;
    const summary = lab.summarizeStep?.(event, run.worlds[event.index + 1] ?? run.last, before, setup);
    const phrases = summary
      ? [summary.phrase, summary.reason ?? []]
      : [joinNarration(narrate(event, run.worlds, presenter))];
    return phrases.map((phrase) => formatPhrase(phrase, presenter)).join(" ");
  });
  return [...steps, ...run.violations().flatMap(({ property, step }) => (step <= to ? `Violated: ${property}` : []))];
}

export const clipTranscript = (clip: Clip, from = clip.from): Transcript => ({
  narration: narrationOf(clip, from),
  captions: beatsOf(clip).map((beat) => lineOf(clip, beat)),
  picture: labelsIn(clipPicture(clip)).join("\n"),
});

export function chartTranscript(frames: readonly Drawing[]): Transcript {
  const captions = frames.map(({ headline }) => plainText(headline));
  return { narration: captions, captions, picture: frames.at(-1)?.description ?? "" };
}

export const allWordsOf = ({ narration, captions, picture }: Transcript): string =>
  [...narration, ...captions, picture].join("\n");

/** Returns the words that carry a text's meaning, without their endings, so that "refuses" matches "refused". */
export const stemsOf = (text: string): ReadonlySet<string> =>
  new Set(
    splitWords(text)
      .filter((word) => !/^(?:the|an?|its?|is|has|to|of|and|for|in|on|at|as|by|with|from|that|his|her|s)$/.test(word))
      .map((word) => (word.length > 3 ? word.replace(/(?:e?s|ed|ing|e)$/, "") : word)),
  );

export const mentions = (text: string, name: string): boolean => wordReplacer({ [name]: "\0" })(text).includes("\0");
