// Reads and merges the minutes of each question: a subsection of "## Minutes", linked to its discussion point by a
// comment or by its heading.
import { lettersAndDigits } from "../../base/text";
import { unescapeMarkdown } from "../export/text-as-markdown";
import { mergeNoteBodies } from "../notes/merge-bodies";
import { withoutNewPrivateLines } from "../publishing/private-lines";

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

const minutesHeading = /^ {0,3}##?[ \t]+minutes[ \t#]*$/i;
const sectionBoundary = /^ {0,3}(?:##?[ \t]|:{3,}[ \t]*point\b)/;
const subheading = /^ {0,3}###[ \t]+(.*)$/;
const pointComment = /^\s*<!--\s*point:\s*([\w.-]+)(\s+answered)?\s*-->\s*$/;

/** Blanks the lines of code blocks, so that they are not taken for structure. `open` is an unclosed block's fence. */
function outsideCode(lines: readonly string[]): { readonly lines: readonly string[]; readonly open: string } {
  let open = "";
  const kept = lines.map((line) => {
    const [, mark = "", info = ""] = /^ {0,3}(`{3,}(?=[^`]*$)|~{3,})(.*)$/.exec(line) ?? [];
    if (open === "" && mark === "") return line;
    open = open === "" ? mark : mark.startsWith(open) && info.trim() === "" ? "" : open;
    return "";
  });
  return { lines: kept, open };
}

interface Subsection extends MinutesEntry {
  readonly point: string | undefined;
  readonly heading: string | undefined;
  readonly start: number;
  readonly end: number;
}

interface MinutesSection {
  readonly start: number;
  readonly end: number;
  readonly subsections: readonly Subsection[];
}

export function findMinutes(source: readonly string[]): MinutesSection | undefined {
  const { lines } = outsideCode(source);
  const bodyStart = /^\uFEFF?---\s*$/.test(source[0] ?? "")
    ? source.findIndex((line, at) => at > 0 && /^---\s*$/.test(line))
    : 0;
  const start = lines.findIndex((line, at) => at >= bodyStart && minutesHeading.test(line));
  if (start < 0) return undefined;
  const next = lines.findIndex((line, at) => at > start && sectionBoundary.test(line));
  const end = next < 0 ? lines.length : next;
  const headers: (Omit<Subsection, "text" | "end"> & { readonly textStart: number })[] = [];
  for (let at = start + 1; at < end; at++) {
    const [, point, answered] = pointComment.exec(lines[at] ?? "") ?? [];
    // Formatters put a blank line between the comment and the heading.
    const headingLine = point === undefined ? at : source[at + 1]?.trim() === "" ? at + 2 : at + 1;
    const heading = subheading.exec(lines[headingLine] ?? "")?.[1];
    if (point === undefined && heading === undefined) continue;
    const last = heading === undefined ? at : headingLine;
    headers.push({ point, heading, answered: answered !== undefined, start: at, textStart: last + 1 });
    at = last;
  }
  const subsections = headers.map(({ textStart, ...header }, at) => {
    const stop = headers[at + 1]?.start ?? end;
    return { ...header, end: stop, text: trimBlankLines(source.slice(textStart, stop).join("\n")) };
  });
  return { start, end, subsections };
}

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
  (findMinutes(source.split(/\r?\n/))?.subsections ?? []).flatMap(({ point, heading = "" }) =>
    point === undefined ? [] : { id: point, text: unescapeMarkdown(heading) },
  );

export function readMinutes(source: string, questions: readonly MinutedQuestion[]): Minutes {
  const section = findMinutes(source.split(/\r?\n/));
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
  const source = trimBlankLines(text).split(/\r?\n/);
  const { lines, open } = outsideCode(source);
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
          )
          .replace(/^(\s*)(?=<!--)/, (indent) => (source.slice(at).join("").includes("-->") ? indent : `${indent}\\`)),
  );
  return [...contained, ...(open === "" ? [] : [open])].join("\n");
}

/** Returns the part of an edit that goes to the session's file, which takes no new line tagged #private. */
export const sharedMinutes = ({ text, answered, base }: MinutesChange): MinutesEntry => ({
  text: escapeMinutes(withoutNewPrivateLines(text, base.text)),
  answered,
});

/** Three-way merge, line by line. If both sides changed a line, both versions are kept. */
export function mergeMinutes(base: MinutesEntry, ours: MinutesEntry, theirs: MinutesEntry): MinutesEntry {
  return {
    text: mergeNoteBodies(base.text, ours.text, theirs.text, "\n"),
    answered: ours.answered === base.answered ? theirs.answered : ours.answered,
  };
}
