// Applies the filter of 0.13 to one file, and so finds what that release would have published of it.
import { lettersAndDigits } from "#base/text";
import { withLineFeeds } from "#reading/lossless";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { findNamedFile } from "#reading/model/file-names";
import { blankSpans, lineOffsets } from "#reading/markdown/spans";
import { findDoubts, publicComment } from "#reading/publishing/gate";
import { withEmptyReadings } from "#reading/season/moved-text";
import { isRemarksFile } from "#reading/session/remarks-file";
import type { SessionFile } from "#reading/session/session-file";
import { diffIndices } from "node-diff3";
import { extentOf, withNested } from "../check/extent";
import type { CallTest } from "#reading/publishing/calls";
import { callTag } from "./private-blocks";
import { privateFieldLines, privateReadingIds, withoutPrivateParts } from "./private-fields";
import { isPrivateFile, withoutTaggedSeasonText } from "./private-files";
import { hasRangeMark } from "./private-ranges";
import { type HiddenStepTest, publicRemarksText } from "./private-remarks";
import { withheldSpans } from "./private-text";
import type { SeasonSecrets } from "./season-secrets";
import { tagCalls } from "./tag-calls";

export interface OldRules extends SeasonSecrets {
  readonly hasCall: CallTest;
  /** The names of the season's Markdown files. */
  readonly names: readonly string[];
  /** Whether an imported line was published. A call in any other withheld nothing more. */
  readonly isOmitted: (line: string) => boolean;
  readonly isHiddenStep?: HiddenStepTest;
}

/** Private-use characters, which stand for what the filter must leave alone. */
const answerMark = "\uE000";
const anchorMark = "\uE001";

/** Hides the answers to doubts, and the public headings in links within the season, which the filter would remove. */
const protect = (text: string, { names, headings }: OldRules): string =>
  text
    .replace(/<!-- *public *-->/g, answerMark)
    .replace(/(?<=\[\[)([^[\]#|\n]*)#(?!\^|private)(?=([^[\]|\n]*))/g, (link, file: string, heading: string) => {
      const isInSeason = file === "" || findNamedFile(/\.md$/i.test(file) ? file : `${file}.md`, names) !== undefined;
      return isInSeason && !headings.includes(lettersAndDigits(heading)) ? file + anchorMark : link;
    });

const unprotect = (text: string): string =>
  text.replaceAll(answerMark, publicComment).replaceAll(anchorMark, "#").replaceAll(` ${callTag}`, "");

/** Overwrites with spaces whatever is withheld anyway. */
function shownPart({ fileName, source }: SessionFile, { isOmitted }: OldRules): string {
  const { opening = "", yaml = "", bodyOffset = 0 } = findFrontMatter(source) ?? {};
  const readings = privateReadingIds(yaml);
  const offsets = lineOffsets(yaml.split("\n")).map((offset) => opening.length + offset);
  const inBody = withheldSpans(source.slice(bodyOffset), { readings, isRemarks: isRemarksFile({ fileName }) });
  const spans = [
    ...privateFieldLines(yaml, readings).map((line) => ({
      from: offsets[line] ?? 0,
      to: (offsets[line + 1] ?? 0) - 1,
    })),
    ...inBody.map(({ from, to }) => ({ from: bodyOffset + from, to: bodyOffset + to })),
  ];
  const lines = source.split("\n");
  const isSettled = (line = ""): boolean => isOmitted(line) || line.includes(answerMark) || /\s# public\s*$/.test(line);
  return blankSpans(source, spans)
    .split("\n")
    .map((line, at) => (isSettled(lines[at]) ? "" : line))
    .join("\n");
}

const wordedMark = /(?:<!--|%%).*(?:private|confidential|publish|internal|\b(?:next|below|following)\b)/i;

/**
 * The filter removed some marks without the text that they were about, such as a comment that contains an arrow, or
 * "<!-- BEGIN PRIVATE NOTES -->". With its mark gone, nothing would stop that text, so it goes too.
 */
function withoutOverlookedText(source: string, filtered: string): string {
  const lines = source.split("\n");
  const { bodyLine = 0 } = findFrontMatter(source) ?? {};
  const kept = filtered.split("\n");
  const hunks = diffIndices(lines, kept);
  const overlooked = findDoubts(source).flatMap(({ line, kind }) => {
    const text = lines[line] ?? "";
    if (line < bodyLine) return [];
    if (kind === "tag") return /^\s*(?:[-*+]|\d+[.)]) /.test(text) ? withNested(lines, line, lines.length) : [];
    if (kind !== "comment" || hasRangeMark(text)) return [];
    const extent = extentOf(source, line);
    const outside = lines
      .slice(extent.start, extent.end)
      .join("\n")
      .replace(/<!--[^]*?-->/g, "");
    const endsEarly = text.includes("<!--") && outside.includes("-->");
    return endsEarly || wordedMark.test(text) || !/<!--|%/.test(text) ? extent : [];
  });
  const isOverlooked = (line: number): boolean => overlooked.some(({ start, end }) => start <= line && line < end);
  const result: string[] = [];
  let next = 0;
  const copyUpTo = (end: number): void => {
    for (; next < end; next++)
      if (!isOverlooked(next) || (next === lines.length - 1 && lines[next] === "")) result.push(lines[next] ?? "");
  };
  for (const {
    buffer1: [start, length],
    buffer1Content,
    buffer2Content,
  } of hunks) {
    copyUpTo(start);
    const exact = buffer1Content.filter((_, at) => !isOverlooked(start + at));
    // Of a changed stretch, keep only what remains of its other lines.
    const isRemainder = (line: string): boolean =>
      exact.length === length ||
      line.trim() === "" ||
      exact.some((each) => line.split(" ").every((word) => each.includes(word)));
    result.push(...buffer2Content.filter(isRemainder));
    next = start + length;
  }
  copyUpTo(lines.length);
  return result.join("\n");
}

/** The result has line feeds. It is empty for a file that was private as a whole. */
export function oldPublicText({ fileName, source: written }: SessionFile, rules: OldRules): string {
  const original = withLineFeeds(written);
  const source = protect(fileName === "season.md" ? withoutTaggedSeasonText(original) : original, rules);
  if (isPrivateFile(source)) return "";
  const tagged = tagCalls(source, shownPart({ fileName, source }, rules), rules.hasCall);
  // A call in a title is left to its author.
  const text = isPrivateFile(tagged) ? source : tagged;
  const { points, headings } = rules;
  const filtered = isRemarksFile({ fileName })
    ? publicRemarksText(text, rules.isHiddenStep, { points, headings })
    : withoutPrivateParts(text, { points, headings });
  return withEmptyReadings(withoutOverlookedText(original, unprotect(filtered)));
}

/** Removes every section, callout and folded part that has a title such as “Minutes (8 October)”. */
export const withoutOldMinutes = (text: string, rules: OldRules): string =>
  unprotect(withoutPrivateParts(protect(text, rules), { minutes: true }));
