// Finds the labels that start the notes in a notes file.
import { allBlocks, fencedLines, mayHaveFence, readBlocks, readIntendedBlocks } from "../markdown/block-model";
import { type NoteLine, parseNoteLine, splitLead, startsLikeLabel } from "./note-line";

export interface Label extends NoteLine {
  /** 0-based lines. `end` is exclusive. */
  readonly start: number;
  readonly end: number;
}

/** The most lines into which a formatter may wrap a label. */
const wrappedLinesMax = 6;

/** Takes lines without their endings. */
export function findLabels(lines: readonly string[]): readonly Label[] {
  const candidates = lines.map((_, at) => labelEndingAt(lines, at)).filter((label) => label !== undefined);
  const marked = candidates.filter(({ isPlain }) => !isPlain);
  const markedIds = new Set(marked.map(({ id }) => id));
  const isFenced = fenceTest(lines, marked);
  const labels: Label[] = [];
  for (const label of candidates) {
    const last = labels.at(-1);
    // Keeping both sides of a Git conflict leaves two versions of a label, one below the other.
    if (last?.id === label.id && last.end === label.start) labels[labels.length - 1] = { ...label, start: last.start };
    else if (!label.isPlain || !(markedIds.has(label.id) || isFenced(label.start))) labels.push(label);
  }
  return labels;
}

function labelEndingAt(lines: readonly string[], at: number): Label | undefined {
  const line = lines[at];
  if (!line?.includes("^n-")) return undefined;
  const start = wrappedLabelStart(lines, at) ?? at;
  const found = parseNoteLine(start === at ? line : unwrapped(lines.slice(start, at + 1)));
  return found && { start, end: at + 1, ...found };
}

const unwrapped = ([first, ...others]: readonly string[]): string =>
  [first, ...others.map((line) => line.slice(splitLead(line).margin.length))].join(" ");

/** Returns the first line of the paragraph that ends in an id on line `at`, if it starts as our labels do. */
function wrappedLabelStart(lines: readonly string[], at: number): number | undefined {
  const last = lines[at] ?? "";
  // Text that merely starts like a label may end in a power, "2 ^n-1".
  if (startsLikeLabel(last) || last.startsWith("\\") || /\^n-\d{1,3}\b/.test(last)) return undefined;
  for (let start = at - 1; start > at - wrappedLinesMax; start--) {
    const line = lines[start] ?? "";
    if (splitLead(line).text === "" || line.includes("^n-")) return undefined;
    if (startsLikeLabel(line)) return isOneParagraph(lines.slice(start, at + 1)) ? start : undefined;
  }
  return undefined;
}

function isOneParagraph(lines: readonly string[]): boolean {
  const blocks = allBlocks(readBlocks(lines.map((line) => line.trimStart()).join("\n")));
  return blocks.some(({ kind, start, end }) => kind === "paragraph" && end - start === lines.length);
}

/**
 * Returns a test of whether a line lies in a code fence, to be called with ascending lines. The text between two labels
 * is parsed by itself and on demand, so one missing fence cannot swallow later notes, and most notes need no parse.
 */
function fenceTest(lines: readonly string[], labels: readonly Label[]): (line: number) => boolean {
  let next = 0;
  let start = 0;
  let end = 0;
  let fenced: ReadonlySet<number> = new Set();
  return (line) => {
    if (line >= end) {
      while ((labels[next]?.start ?? Infinity) < line) next++;
      start = labels[next - 1]?.end ?? 0;
      end = labels[next]?.start ?? lines.length;
      fenced = fencedLinesOf(lines.slice(start, end));
    }
    return fenced.has(line - start);
  };
}

export function fencedLinesOf(lines: readonly string[]): ReadonlySet<number> {
  const text = lines.join("\n");
  return fencedLines(mayHaveFence(text) ? readIntendedBlocks(text) : []);
}
