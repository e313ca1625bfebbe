// Reads and merges the minutes of each question: a subsection of "## Minutes", linked to its discussion point by a
// comment or by its heading.
import { lettersAndDigits } from "#base/text";
import { unescapeMarkdown } from "../markdown/text-as-markdown";
import {
  type Block,
  fencedLines,
  type Heading,
  readIntendedBlocks,
  splitIntoLines,
  withFenceClosed,
} from "../markdown/block-model";
import { findFrontMatter } from "../markdown/front-matter";
import { mergeNoteBodies } from "../merge-bodies";
import { passesGate } from "../publishing/gate";
import { hasNoteLink } from "../publishing/note-link-labels";
import { hasPrivateTag } from "../publishing/privacy";
import { isMinutesTitle, opensMinutes } from "../publishing/minutes-title";

export interface MinutesEntry {
  readonly text: string;
  readonly answered: boolean;
}

/** Keyed by discussion point id. */
export type Minutes = Readonly<Record<string, MinutesEntry>>;

/** Whatever minutes are filed under: a question, or another stop of the meeting. */
export interface MinutedQuestion {
  readonly id: string;
  readonly text: string;
}

/** An edit of one question's minutes. `base` is the entry from which the edit started. */
export interface MinutesChange extends MinutesEntry {
  readonly question: MinutedQuestion;
  readonly base: MinutesEntry;
}

export const noMinutes: MinutesEntry = { text: "", answered: false };

export const pointComment = /^\s*<!--\s*point:\s*([\w.-]+?)(\s+answered)?\s*-->\s*$/;

/**
 * Whether a text may be shown to the room and written to the minutes. A group's folder refuses the tag even in code,
 * and the label of a link to a note may repeat that note.
 */
export const mayBeMinutes = (text: string): boolean => passesGate(text) && !hasPrivateTag(text) && !hasNoteLink(text);

interface Subsection extends MinutesEntry {
  readonly point: string | undefined;
  readonly heading: string | undefined;
  readonly start: number;
  readonly end: number;
}

interface MinutesSection {
  readonly start: number;
  /** The line after the heading. */
  readonly textStart: number;
  readonly end: number;
  readonly subsections: readonly Subsection[];
}

/** `source` may start with front matter. A section that is called just "Minutes" is preferred to others. */
export function findMinutes(source: readonly string[]): MinutesSection | undefined {
  if (!source.some(isMinutesTitle)) return undefined;
  const bodyLine = findFrontMatter(source.join("\n"))?.bodyLine ?? 0;
  const body = source.map((line, at) => (at < bodyLine ? "" : line.replaceAll("\r", " ")));
  const blocks = readIntendedBlocks(body.join("\n")).flatMap((block) =>
    block.kind === "container" && !isPoint(block) ? block.children : block,
  );
  const titles = blocks.filter(isSectionHeading).filter(({ text }) => opensMinutes(text));
  const title = titles.find(({ text }) => text.toLowerCase() === "minutes") ?? titles[0];
  if (!title) return undefined;
  const below = blocks.slice(blocks.indexOf(title) + 1);
  const end = below.find((block) => isSectionHeading(block) || isPoint(block))?.start ?? source.length;
  const own = below.filter(({ start }) => start < end);
  const headers: (Omit<Subsection, "text" | "end"> & { readonly textStart: number })[] = [];
  for (const [at, block] of own.entries()) {
    const { kind, start } = block;
    const [, point, answered] = (kind === "comment" && pointComment.exec(source[start] ?? "")) || [];
    const next = point === undefined ? block : own[at + 1];
    const heading = next?.kind === "heading" && next.level === 3 ? next : undefined;
    const isTaken = start < (headers.at(-1)?.textStart ?? 0);
    if (isTaken || (point === undefined && heading === undefined)) continue;
    const textStart = (heading ?? block).end;
    headers.push({ point, heading: heading?.text, answered: answered !== undefined, start, textStart });
  }
  const subsections = headers.map(({ textStart, ...header }, at) => {
    const stop = headers[at + 1]?.start ?? end;
    return { ...header, end: stop, text: trimBlankLines(source.slice(textStart, stop).join("\n")) };
  });
  return { start: title.start, textStart: title.end, end, subsections };
}

const isSectionHeading = (block: Block): block is Heading => block.kind === "heading" && block.level <= 2;
const isPoint = (block: Block): boolean => block.kind === "container" && block.name === "point";

/** Returns the lines of each subsection that the meeting view wrote. `end` is exclusive. */
export const typedLineRanges = (source: string): readonly Pick<Subsection, "start" | "end">[] =>
  findMinutes(source.split("\n"))?.subsections.filter(({ point }) => point !== undefined) ?? [];

const trimBlankLines = (text: string): string => text.replace(/^\s*\n/, "").trimEnd();

export function subsectionOf(
  section: MinutesSection | undefined,
  { id, text }: MinutedQuestion,
): Subsection | undefined {
  const all = section?.subsections ?? [];
  return (
    all.find(({ point }) => point === id) ??
    all.find(({ point, heading = "" }) => point === undefined && lettersAndDigits(heading) === lettersAndDigits(text))
  );
}

/** Lists the subsections that have an id, whether or not a discussion point has it too. */
export const minutedQuestions = (source: string): readonly MinutedQuestion[] =>
  (findMinutes(splitIntoLines(source))?.subsections ?? []).flatMap(({ point, heading = "" }) =>
    point === undefined ? [] : { id: point, text: unescapeMarkdown(heading) },
  );

export function readMinutes(source: string, questions: readonly MinutedQuestion[]): Minutes {
  const section = findMinutes(splitIntoLines(source));
  return Object.fromEntries(
    questions.flatMap((question) => {
      const found = subsectionOf(section, question);
      return found ? [[question.id, { text: found.text, answered: found.answered }]] : [];
    }),
  );
}

/**
 * Returns typed text as it is stored: escaped just enough that it cannot end its subsection or run into the next one.
 */
export function escapeMinutes(text: string): string {
  const closed = withFenceClosed(trimBlankLines(text));
  const source = splitIntoLines(closed);
  const fenced = fencedLines(readIntendedBlocks(closed));
  const lines = source.map((line, at) => (fenced.has(at) ? "" : line));
  const contained = source.map((line, at) =>
    lines[at] === ""
      ? line
      : line
          // A single "#" is more often the number sign, as in "# of nodes", than a heading.
          .replace(/^(\s*(?:(?:[-*+>]|\d+[.)])\s+)*)(?=#(?:[ \t]|$))/, "$1\\")
          .replace(/^ {0,3}#{2,3}(?=[ \t]|$)/, "####")
          .replace(/^(\s*)(?=:{3}|<!--\s*point:)/, "$1\\")
          // Markdown would hide "[Mei]: agreed" as the definition of a link.
          .replace(/^[\s>*+-]*(?=\[[^\]^]+\]:\s*[^\s:/]*\s*(?:["'(].*)?$)/, "$&\\")
          .replace(
            /^ {0,3}(?=(?:-+|=+)\s*$)/,
            (indent) => (lines[at - 1]?.trim() && !/^\s*[-*+]( |$)/.test(lines[at - 1] ?? "") ? "\n" : "") + indent,
          ),
  );
  return withFenceClosed(contained.join("\n").trimEnd());
}

/** Returns an entry as it will be read back from its file. */
export const asStored = ({ text, answered }: MinutesEntry): MinutesEntry => ({ text: escapeMinutes(text), answered });

/** Three-way merge, line by line. If both sides changed a line, both versions are kept. */
export function mergeMinutes(base: MinutesEntry, ours: MinutesEntry, theirs: MinutesEntry): MinutesEntry {
  return {
    text: mergeNoteBodies(base.text, ours.text, theirs.text, "\n"),
    answered: ours.answered === base.answered ? theirs.answered : ours.answered,
  };
}
