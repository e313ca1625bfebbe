// Parses the Markdown file of notes into notes and the text between them. The parts add up to the file, byte for byte.
import { runsToMajorHeading } from "./compat/note-extent";
import { anchorOf, type AnchorsFile, type NoteAnchor } from "./anchors-file";
import { blockQuoteLines, parseCitationBlock } from "./citation-block";
import type { Citation } from "../model/note";
import { trimBlankLines } from "./note-body";
import {
  boundariesIn,
  firstForeign,
  isBlank,
  isSiblingItem,
  majorHeadingsIn,
  nestedLines,
  openingLength,
  withoutSharedIndent,
} from "./note-extent";
import { findLabels, type Label } from "./note-labels";
import { splitLead } from "./note-line";
import { unescapeBody } from "./note-text";
import { announcesPassage } from "./notes-heading";
import { quotesSamePassage } from "./quotation-text";

/** A note's lines below its label, in the order of the file. */
interface NoteLines {
  /** Text that the user typed between the label and the quotation. It is part of the body. */
  readonly between: string;
  /** The quoted passage of a guide, and the citation of a paper. */
  readonly passage: string;
  readonly cited: string;
  /** Text that the user typed inside the block quote, below the attribution. It is part of the body. */
  readonly typed: string;
  readonly rest: string;
}

export interface NoteBlock extends NoteLines {
  readonly kind: "note";
  readonly id: string;
  /** The lines above the label that open the callout or list item around it. They are not the note's to change. */
  readonly opening: string;
  /** The label as it is written. */
  readonly title: string;
  /** The label's text, without its markup and the id. */
  readonly heading: string;
  /** Set if the note's lines lie in a list item or a callout. The fields above then lack their margin. */
  readonly nesting: { readonly margin: string; readonly raw: string; readonly unnested: string } | undefined;
  /** Set if `rest` ends in a heading, rule or definition, and what follows it, that may not be the note's own. */
  readonly doubtful: string | undefined;
  /** The Markdown of the passage. That of the paper's words is the citation's `quotation`. */
  readonly quote: string | undefined;
  readonly citation: Citation | undefined;
  /** The text of the parts that the note owns, which follow a note nested in it. It ends the body. */
  readonly later: string;
  /** The label's 0-based line. */
  readonly line: number;
}

/** Text with an `owner` lies in that note's list item, and is part of its body. Any other is the summary's. */
export type Part = NoteBlock | { readonly kind: "text"; readonly raw: string; readonly owner?: string };

export interface NotesFile {
  readonly parts: readonly Part[];
  readonly eol: "\n" | "\r\n";
}

interface Context {
  /** The session's reading ids, by which citations are recognised. */
  readonly readings?: ReadonlySet<string>;
  /** They record which headings were typed into a note's card, and so do not end it. */
  readonly anchors?: AnchorsFile | undefined;
}

export const annotationsHeading = "## Annotations";

export const isAnnotationsHeading = (part: Part | undefined): boolean =>
  part?.kind === "text" && part.raw.trimEnd() === annotationsHeading;

/** A quick test. A link to a note, "[[a#^n-…]]", does not pass it. */
export const mayHaveNotes = (text: string): boolean => /\s\^n-/.test(text);

/** Splits a text into lines that keep their endings. */
export const splitLines = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? [];

const endingOf = (raw: string): string => /\r?\n$/.exec(raw)?.[0] ?? "";

/** A lone carriage return would be a line break to the Markdown parser. */
export function textOfLine(raw: string): string {
  if (raw.includes("\r")) return raw.replace(/\r?\n$/, "").replaceAll("\r", " ");
  return raw.endsWith("\n") ? raw.slice(0, -1) : raw;
}

export function parseNotesFile(text: string, { readings = new Set(), anchors }: Context = {}): NotesFile {
  const raw = splitLines(text);
  const lines = raw.map(textOfLine);
  const labels = findLabels(lines);
  const parts: Part[] = [];
  const addText = (start: number, end: number): void => {
    if (end === start) return;
    // Each major section is a part, so that new notes can go between two of them.
    const starts = majorHeadingsIn(lines.slice(start, end)).map((line) => start + line);
    for (const [at, from] of [start, ...starts].entries()) {
      const to = starts[at] ?? end;
      if (to > from) parts.push({ kind: "text", raw: raw.slice(from, to).join("") });
    }
  };
  const openingOf = (label: Label | undefined, earliest: number): number =>
    label ? label.start - openingLength(lines.slice(earliest, label.start), lines[label.start] ?? "") : lines.length;
  let start = openingOf(labels[0], 0);
  addText(0, start);
  for (const [at, label] of labels.entries()) {
    const next = labels[at + 1];
    const source = { label, anchor: anchors && anchorOf(anchors, label.id), readings };
    const readUpTo = (end: number): NoteReading =>
      readNote(source, lines[label.start] ?? "", raw.slice(label.end, end), lines.slice(label.end, end));
    const whole = readUpTo(next?.start ?? lines.length);
    const nextStart = openingOf(next, label.end + whole.certainLength);
    const { fields, length } = nextStart < label.end + whole.length ? readUpTo(nextStart) : whole;
    parts.push({
      kind: "note",
      id: label.id,
      heading: label.heading,
      line: label.start,
      later: "",
      opening: raw.slice(start, label.start).join(""),
      title: raw.slice(label.start, label.end).join(""),
      ...fields,
    });
    addText(label.end + length, nextStart);
    start = nextStart;
  }
  const isWindows = /\r\n/.test(text) && !/(^|[^\r])\n/.test(text);
  return { parts, eol: isWindows ? "\r\n" : "\n" };
}

interface NoteSource {
  readonly label: Label;
  readonly anchor: NoteAnchor | undefined;
  readonly readings: ReadonlySet<string>;
}

interface NoteReading {
  readonly fields: NoteLines & Pick<NoteBlock, "nesting" | "doubtful" | "quote" | "citation">;
  /** How many lines below the label are the note's, and how many of those cannot open the next one's container. */
  readonly length: number;
  readonly certainLength: number;
}

/**
 * Reads the lines `below` a label, which `lines` holds without their endings. If the label is in a list or a callout,
 * the rest of its note may be there or not.
 */
function readNote(source: NoteSource, title: string, below: readonly string[], lines: readonly string[]): NoteReading {
  const lead = splitLead(title);
  const flat = readLines(source, title, below, lines);
  if (lead.margin === "" && lead.bullet === "") return flat;
  const nested = nestedLines(lead, lines);
  if (nested) {
    const unnested = nested.lines.map((line, at) => line + endingOf(below[at] ?? ""));
    const inner = readLines(source, title, unnested, nested.lines);
    const isNested = inner.certainLength > 0 || (lead.margin !== "" && flat.certainLength === 0);
    if (isNested) {
      // The blank lines that follow a callout are outside it.
      const after = inner.length < unnested.length ? 0 : leadingBlankLines(lines.slice(inner.length));
      const length = inner.length + after;
      const raw = below.slice(0, length).join("");
      const nesting = { margin: nested.margin, raw, unnested: joinLines(inner.fields) };
      return { fields: { ...inner.fields, nesting }, length, certainLength: length };
    }
  }
  // The user's own items may continue the list that a label is in.
  const gap = lines.findIndex(isBlank);
  const sibling = lines.slice(0, gap < 0 ? undefined : gap).findIndex((line) => isSiblingItem(line, lead.margin));
  const endsAtSibling = lead.bullet !== "" && sibling >= 0 && flat.certainLength === 0;
  return endsAtSibling ? readLines(source, title, below.slice(0, sibling), lines.slice(0, sibling)) : flat;
}

function leadingBlankLines(lines: readonly string[]): number {
  const first = lines.findIndex((line) => !isBlank(line));
  return first < 0 ? lines.length : first;
}

/** Reads lines that have no margin, up to the boundary that ends their note. */
function readLines(source: NoteSource, title: string, raw: readonly string[], lines: readonly string[]): NoteReading {
  const { anchor } = source;
  const boundaries = boundariesIn(lines);
  const foreign = firstForeign(boundaries, anchor?.ownBlocks ?? [])?.line ?? lines.length;
  const { length: certainLength, ...head } = readHead(source, raw.slice(0, foreign));
  const major = boundaries.find(({ isMajor }) => isMajor)?.line ?? lines.length;
  const length = runsToMajorHeading(anchor, title) ? major : foreign;
  const rest = raw.slice(certainLength, length).join("");
  const doubtful = length > foreign ? raw.slice(foreign, length).join("") : undefined;
  return { fields: { rest, doubtful, nesting: undefined, ...head }, length, certainLength };
}

type NoteHead = Omit<NoteLines, "rest"> & Pick<NoteBlock, "quote" | "citation"> & { readonly length: number };

const noHead: NoteHead = {
  between: "",
  passage: "",
  cited: "",
  typed: "",
  quote: undefined,
  citation: undefined,
  length: 0,
};

/** Finds a note's quotations. They follow its label, unless the user has typed something in between. */
function readHead(source: NoteSource, raw: readonly string[]): NoteHead {
  const { label, anchor } = source;
  // A card leaves a blank line below the label, so its own text never counts as typed there.
  const touchesLabel = !isBlank(raw[0] ?? "");
  const isAnchoredPassage = (quote: string): boolean => quotesSamePassage(quote, anchor?.target.quote?.exact ?? "");
  let first: NoteHead | undefined;
  for (let start = 0; start < raw.length; start++) {
    const isQuoteStart = raw[start]?.startsWith(">") === true && !raw[start - 1]?.startsWith(">");
    if (!isQuoteStart) continue;
    let from = start;
    while (from > 0 && isBlank(raw[from - 1] ?? "")) from--;
    const head = readQuotations(source, raw, from);
    if (head.length === from) continue;
    const isKnown =
      head.quote === undefined
        ? anchor?.cited !== undefined || head.cited.includes(`&note=${label.id}`)
        : isAnchoredPassage(head.quote);
    if (isKnown || (from === 0 && head.quote === undefined)) return head;
    if (from === 0 || touchesLabel) first ??= head;
  }
  return first ?? noHead;
}

/** Reads the passage and the citation that start at line `from`. */
function readQuotations({ label, readings }: NoteSource, raw: readonly string[], from: number): NoteHead {
  const afterPassage = announcesPassage(label.heading) ? endOfQuote(raw, from) : from;
  const afterCited = endOfQuote(raw, afterPassage);
  const quoted = raw.slice(afterPassage, afterCited).join("");
  const cited = quoted === "" ? undefined : parseCitationBlock(quoted, isBlank(raw[afterCited] ?? ""), readings);
  const passage = raw.slice(from, afterPassage).join("");
  return {
    between: raw.slice(0, from).join(""),
    passage,
    cited: quoted.slice(0, cited?.length ?? 0),
    typed: cited ? quoted.slice(cited.length) : "",
    quote: blockQuoteLines(passage).join("\n") || undefined,
    citation: cited?.citation,
    length: cited ? afterCited : afterPassage,
  };
}

/** Returns the index after the next block quote, or `start` if other text comes first. */
function endOfQuote(raw: readonly string[], start: number): number {
  let at = start;
  while (at < raw.length && isBlank(raw[at] ?? "")) at++;
  if (!raw[at]?.startsWith(">")) return start;
  while (raw[at]?.startsWith(">")) at++;
  return at;
}

const joinLines = ({ between, passage, cited, typed, rest }: NoteLines): string =>
  between + passage + cited + typed + rest;

/** Returns a part's text as it appears in the file. */
export function rawTextOf(part: Part): string {
  if (part.kind === "text") return part.raw;
  const { opening, title, nesting } = part;
  const own = joinLines(part);
  if (!nesting) return opening + title + own;
  if (own === nesting.unnested) return opening + title + nesting.raw;
  const lines = splitLines(own.trimEnd()).map((line) =>
    isBlank(line) ? nesting.margin.trimEnd() + endingOf(line) : nesting.margin + line,
  );
  // The note keeps the lines that separated it from the next, within the container or not.
  const gap = /\r?\n[\s>]*$/.exec(nesting.raw)?.[0] ?? "";
  return opening + title + (lines.length === 0 ? gap.replace(/^\r?\n/, "") : lines.join("") + gap);
}

export const serializeNotesFile = (file: NotesFile): string => file.parts.map(rawTextOf).join("");

export const noteBlocks = (file: NotesFile): readonly NoteBlock[] => file.parts.filter((each) => each.kind === "note");

/** Returns the text that was typed above a note's quotation. */
export const textAbove = ({ between }: NoteBlock): string =>
  between === "" ? "" : trimBlankLines(withoutSharedIndent(splitLines(between).map(textOfLine)).join("\n"));

/** Returns the text below a note's quotation. */
export function textBelow(block: NoteBlock): string {
  const typed = block.typed.replaceAll(/(?<=^|\n)> ?/g, "").trim();
  const rest = block.rest.replaceAll("\r\n", "\n");
  const touchesLabel = block.passage === "" && block.cited === "";
  return joinParagraphs(typed, unescapeBody(trimBlankLines(touchesLabel ? withFirstLinesUnindented(rest) : rest)));
}

/** Lines that are indented directly below a task continue it, and are not code. */
function withFirstLinesUnindented(text: string): string {
  const lines = text.split("\n");
  const gap = lines.findIndex(isBlank);
  const continued = withoutSharedIndent(gap < 0 ? lines : lines.slice(0, gap));
  return [...continued, ...lines.slice(continued.length)].join("\n");
}

export const joinParagraphs = (...texts: readonly string[]): string => texts.filter((text) => text !== "").join("\n\n");

export const bodyOf = (block: NoteBlock): string => joinParagraphs(textAbove(block), textBelow(block), block.later);
