// Parses and edits the Markdown file of notes, preserving every byte outside the change. A note starts at a line
// that ends in its id, and extends to the next note or the next heading of level one or two.
import { collapseWhitespace } from "../../base/text";
import { fencedLines, mayHaveFence, readIntendedBlocks, withFenceClosed } from "../markdown/block-model";
import { formatCitationBlock, toBlockQuote as quoted, parseCitationBlock, blockQuoteLines } from "./citation-block";
import { type Citation, type Note, type NoteContent, sameCitation } from "./note";
import { trimBlankLines, trimBody } from "./note-body";
import { formatNoteLine, type NoteLine, parseNoteLine, splitLines } from "./note-line";
import { type NamedTarget, parseNoteHeading, updateNoteHeading, formatNoteHeading, withoutPage } from "./notes-heading";

export interface NoteBlock {
  readonly kind: "note";
  readonly id: string;
  /**
   * The raw text of the first line, the quoted passage and the citation. `rest` is the remaining text of the note.
   */
  readonly title: string;
  readonly passage: string;
  readonly cited: string;
  /** Text that the user typed inside the block quote, below the attribution. It is part of the body. */
  readonly typed: string;
  readonly rest: string;
  /** The first line's text, without its markup and the id. */
  readonly heading: string;
  readonly quote: string | undefined;
  readonly citation: Citation | undefined;
  readonly line: number;
}

type Part = NoteBlock | { readonly kind: "text"; readonly raw: string };

export interface NotesFile {
  readonly parts: readonly Part[];
  readonly eol: "\n" | "\r\n";
}

const topHeading = /^#{1,2}([ \t]|$)/;
const annotationsHeading = "## Annotations";
/** Matches the heading that we put above the first note, at the end of a text. */
export const annotationsHeadingAtEnd = new RegExp(String.raw`(?<=^|\n)${annotationsHeading}\r?\n\s*$`);
const noReadings: ReadonlySet<string> = new Set();

/** `readings` are the session's reading ids, by which citations are recognised. */
export function parseNotesFile(text: string, readings: ReadonlySet<string> = noReadings): NotesFile {
  const lines = splitLines(text);
  const parts: Part[] = [];
  const candidates = lines.map((raw) => parseNoteLine(withoutLineEnding(raw)));
  const markedIds = new Set(candidates.flatMap((each) => (each && !each.isPlain ? each.id : [])));
  const isFenced = fenceTest(lines, candidates);
  let start = 0;
  let startLine = 0;
  let firstLine: NoteLine | undefined;
  const flush = (end: number): void => {
    const raw = lines.slice(start, end);
    if (end > start) parts.push(parsePart(raw, firstLine, startLine, readings));
    startLine += raw.length + (raw[0]?.trimEnd().match(/\n/g)?.length ?? 0);
    start = end;
  };
  lines.forEach((raw, index) => {
    const line = withoutLineEnding(raw);
    const candidate = candidates[index];
    const isNote = candidate !== undefined && !(candidate.isPlain && (markedIds.has(candidate.id) || isFenced(index)));
    if (isNote || (topHeading.test(line) && !isFenced(index))) {
      flush(index);
      firstLine = isNote ? candidate : undefined;
    }
  });
  flush(lines.length);
  const windows = /\r\n/.test(text) && !/(^|[^\r])\n/.test(text);
  return { parts, eol: windows ? "\r\n" : "\n" };
}

/**
 * Returns a test of whether a line lies in a code fence, to be called with ascending lines. The text between two labels
 * is parsed by itself and on demand, so one missing fence cannot swallow later notes, and most notes need no parse.
 */
function fenceTest(lines: readonly string[], labels: readonly (NoteLine | undefined)[]): (line: number) => boolean {
  const isLabel = (line: number): boolean => labels[line]?.isPlain === false;
  let start = 0;
  let end = 0;
  let fenced: ReadonlySet<number> = new Set();
  return (line) => {
    if (line >= end) {
      for (start = line; start > 0 && !isLabel(start - 1);) start--;
      for (end = line + 1; end < lines.length && !isLabel(end);) end++;
      fenced = fencedLinesOf(lines.slice(start, end).map((raw) => withoutLineEnding(raw).replace(/[\r\n]/g, " ")));
    }
    return fenced.has(line - start);
  };
}

function fencedLinesOf(lines: readonly string[]): ReadonlySet<number> {
  const text = lines.join("\n");
  return fencedLines(mayHaveFence(text) ? readIntendedBlocks(text) : []);
}

export function serializeNotesFile(file: NotesFile): string {
  return file.parts.map(rawTextOf).join("");
}

/** Returns a part's raw text. */
export function rawTextOf(part: Part): string {
  return part.kind === "note" ? part.title + part.passage + part.cited + part.typed + part.rest : part.raw;
}

export function noteBlocks(file: NotesFile): readonly NoteBlock[] {
  return file.parts.filter((each) => each.kind === "note");
}

export function bodyOf(block: NoteBlock): string {
  const typed = block.typed.replaceAll(/^> ?/gm, "").trim();
  const rest = trimBlankLines(unescapeBody(block.rest.replaceAll("\r\n", "\n")));
  return typed === "" || rest === "" ? typed + rest : `${typed}\n\n${rest}`;
}

/** Replaces a note's body. No other lines change. */
export function withBody(file: NotesFile, id: string, body: string): NotesFile {
  return updateBlock(file, id, (block) => {
    if (trimBody(body) === bodyOf(block)) return block;
    const text = serializeBody(body, file.eol);
    const after = block === file.parts.at(-1) ? file.eol : file.eol + file.eol;
    return {
      ...block,
      ...closedHead(block, file.eol),
      typed: "",
      rest: text === "" ? (after === file.eol ? "" : file.eol) : file.eol + text + after,
    };
  });
}

/** Replaces a note's kind, its citation and, if given, its target. Only the affected lines change. */
export function withNoteHeader(file: NotesFile, id: string, note: Omit<NoteContent, "body"> & NamedTarget): NotesFile {
  const { eol } = file;
  return updateBlock(file, id, (before) => {
    const typed = before.typed === "" ? {} : { typed: "", rest: eol + serializeBody(bodyOf(before), eol) + eol + eol };
    const block = { ...before, ...closedHead(before, eol), ...typed };
    const quote = note.target?.quote;
    const isSame = sameCitation(note.citation, block.citation);
    const heading = updateNoteHeading(isSame ? block.heading : withoutPage(block.heading), note);
    const title = titleWith(block, heading, eol);
    const passage =
      quote === undefined || quote.exact === block.quote || !parseNoteHeading(heading).passage
        ? block.passage
        : `${eol}${quoted(quote.exact, eol)}${eol}`;
    const cited = isSame ? block.cited : note.citation ? eol + formatCitationBlock(note.citation, eol) : "";
    return { ...block, title, passage, cited };
  });
}

/** Returns a note's first line with another text. A heading stays a heading. */
export function titleWith({ id, title, heading: before }: NoteBlock, heading: string, eol: string): string {
  if (heading === before) return title;
  return title.startsWith("#") ? title.replace(before, () => heading) : formatNoteLine(heading, id) + eol;
}

/** `remainder` takes the note's place. Also removes the heading above the notes, if it would be left empty. */
export function withoutNote(file: NotesFile, id: string, remainder = ""): NotesFile {
  const at = file.parts.findIndex((each) => each.kind === "note" && each.id === id);
  if (at < 0) return file;
  if (remainder !== "") return { ...file, parts: file.parts.with(at, { kind: "text", raw: remainder }) };
  const isAlone = isAnnotationsHeading(file.parts[at - 1]) && file.parts[at + 1]?.kind !== "note";
  return { ...file, parts: isAlone ? file.parts.toSpliced(at - 1, 2) : file.parts.toSpliced(at, 1) };
}

const isAnnotationsHeading = (part: Part | undefined): boolean =>
  part?.kind === "text" && part.raw.trimEnd() === annotationsHeading;

/** Puts a heading between the summary and the first note. */
export function withAnnotationsHeading({ parts, eol }: NotesFile): NotesFile {
  const first = parts.findIndex(({ kind }) => kind === "note");
  if (first < 0 || isAnnotationsHeading(parts[first - 1])) return { parts, eol };
  return { parts: parts.toSpliced(first, 0, { kind: "text", raw: annotationsHeading + eol + eol }), eol };
}

/** A new note, and the id of the note to insert it before. Without an id it follows the last note. */
interface AddedNote {
  readonly note: Pick<Note, "id" | "target"> & NoteContent & Pick<NamedTarget, "label">;
  readonly before: string | undefined;
}

/** Inserts notes in order. `title` becomes the heading of an empty file. */
export function withNotes(file: NotesFile, added: readonly AddedNote[], title: string): NotesFile {
  const { eol } = file;
  const parts = [...file.parts];
  for (const { note, before } of added) {
    const at = before === undefined ? -1 : parts.findIndex((each) => each.kind === "note" && each.id === before);
    const split = at < 0 ? parts.findLastIndex(({ kind }) => kind === "note") + 1 || parts.length : at;
    const end = parts
      .slice(Math.max(0, split - 2), split)
      .map(rawTextOf)
      .join("");
    const gap = gapAfter(end, eol, parts.length === 0 ? `# ${collapseWhitespace(title)}${eol}${eol}` : "");
    const block = parseNotesFile(blockOf(note, eol, split === parts.length)).parts;
    const last = parts[split - 1];
    parts.splice(Math.max(0, split - 1), last ? 1 : 0, ...withTrailingGap(last, gap), ...block);
  }
  return noteBlocks(file).length === 0 ? withAnnotationsHeading({ parts, eol }) : { parts, eol };
}

/** Returns the separator needed before a new note. */
function gapAfter(end: string, eol: string, title: string): string {
  if (end === "") return title;
  if (/(^|\n)[ \t]*\r?\n$/.test(end)) return "";
  return end.endsWith("\n") ? eol : eol + eol;
}

function blockOf(note: AddedNote["note"], eol: string, isLast: boolean): string {
  const { quote } = note.target;
  const sections = [
    ...(quote ? [`${quoted(quote.exact, eol)}${eol}`] : []),
    ...(note.citation ? [formatCitationBlock(note.citation, eol)] : []),
    ...(note.body.trim() === "" ? [] : [`${serializeBody(note.body, eol)}${eol}`]),
  ];
  const heading = formatNoteLine(formatNoteHeading(note.kind, note.done, note.target, note.label), note.id) + eol;
  return [heading, ...sections].join(eol) + (isLast ? "" : eol);
}

/** Appends blank lines to a part. */
function withTrailingGap(part: Part | undefined, gap: string): readonly Part[] {
  if (part === undefined) return gap === "" ? [] : [{ kind: "text", raw: gap }];
  return [part.kind === "note" ? { ...part, rest: part.rest + gap } : { kind: "text", raw: part.raw + gap }];
}

function parsePart(
  raw: readonly string[],
  first: NoteLine | undefined,
  line: number,
  readings: ReadonlySet<string>,
): Part {
  if (!first) return { kind: "text", raw: raw.join("") };
  const { heading, id } = first;
  const afterPassage = parseNoteHeading(heading).passage ? endOfQuote(raw, 1) : 1;
  const afterCited = endOfQuote(raw, afterPassage);
  const isSeparated = withoutLineEnding(raw[afterCited] ?? "").trim() === "";
  const quotedLines = raw.slice(afterPassage, afterCited).join("");
  const cited = parseCitationBlock(quotedLines, isSeparated, readings);
  const quote = blockQuoteLines(raw.slice(1, afterPassage).join("")).join("\n");
  return {
    kind: "note",
    id,
    heading,
    line,
    citation: cited?.citation,
    title: raw[0] ?? "",
    passage: raw.slice(1, afterPassage).join(""),
    cited: quotedLines.slice(0, cited?.length ?? 0),
    typed: cited ? quotedLines.slice(cited.length) : "",
    rest: raw.slice(cited ? afterCited : afterPassage).join(""),
    quote: quote === "" ? undefined : quote,
  };
}

/** Returns the index after the next block quote, or `start` if other text comes first. */
function endOfQuote(raw: readonly string[], start: number): number {
  const blank = (at: number): boolean => at < raw.length && withoutLineEnding(raw[at] ?? "").trim() === "";
  let at = start;
  while (blank(at)) at++;
  if (!(raw[at] ?? "").startsWith(">")) return start;
  while ((raw[at] ?? "").startsWith(">")) at++;
  return at;
}

function updateBlock(file: NotesFile, id: string, change: (block: NoteBlock) => NoteBlock): NotesFile {
  const block = noteBlocks(file).find((each) => each.id === id);
  return block ? { ...file, parts: file.parts.map((each) => (each === block ? change(block) : each)) } : file;
}

/** Terminates each part of a block's header with a line break, which the last line of a file may lack. */
function closedHead({ title, passage, cited }: NoteBlock, eol: string): Pick<NoteBlock, "title" | "passage" | "cited"> {
  const closed = (text: string): string => (text === "" || text.endsWith("\n") ? text : text + eol);
  return { title: closed(title), passage: closed(passage), cited: closed(cited) };
}

/** Serialises a body: escapes headings that would end the note, and closes an open fence. */
function serializeBody(body: string, eol: string, needsEscape = endsNote): string {
  const lines = trimBody(body).split("\n");
  const close = (text: readonly string[]): readonly string[] => withFenceClosed(text.join("\n")).split("\n");
  let written = close(lines);
  // Escaping a heading can change which of the lines below it are code, so this repeats until nothing changes.
  for (let pass = 0; pass <= lines.length; pass++) {
    const fenced = fencedLinesOf(written);
    const escaped = close(lines.map((line, at) => (needsEscape(line, fenced.has(at)) ? `\\${line}` : line)));
    if (escaped.join("\n") === written.join("\n")) break;
    written = escaped;
  }
  return written.join(eol);
}

function unescapeBody(text: string, needsEscape = endsNote): string {
  if (!/^\\/m.test(text)) return text;
  const lines = text.split("\n");
  const fenced = fencedLinesOf(lines);
  return lines
    .map((line, at) => (line.startsWith("\\") && needsEscape(line, fenced.has(at)) ? line.slice(1) : line))
    .join("\n");
}

/** Whether a line, ignoring leading backslashes, would end the note or start another. */
function endsNote(line: string, inCode: boolean): boolean {
  return startsNote(line) || (!inCode && topHeading.test(line.replace(/^\\+/, "")));
}

const startsNote = (line: string): boolean => parseNoteLine(line.replace(/^\\+/, "")) !== undefined;

/** Serialises text that lies outside the notes, and so may have headings. */
export const escapeProse = (text: string): string => serializeBody(text, "\n", startsNote);
export const unescapeProse = (text: string): string => unescapeBody(text, startsNote);

/** Splits escaped prose before each heading that would end a note. The first piece has no heading, and may be empty. */
export function splitAtHeadings(prose: string): readonly string[] {
  const pieces = parseNotesFile(prose).parts.map(rawTextOf);
  return topHeading.test(prose.split("\n", 1)[0] ?? "") ? ["", ...pieces] : pieces;
}

function withoutLineEnding(raw: string): string {
  return raw.replace(/\r?\n$/, "");
}
