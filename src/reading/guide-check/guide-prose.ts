// Extracts the prose of a session file, from its front matter and its text. Markup is overwritten with spaces instead
// of being removed, so that every word keeps its offset in the file.
import { isMap, isScalar, isSeq, type ParsedNode } from "yaml";
import { allBlocks, type Block, linesOfBlock, readBlocks } from "../markdown/block-model";
import { isLink, markupOf, readInlines } from "../markdown/inline-model";
import { blankSpans, lineOffsets, replaceSpans, sliceOf } from "../markdown/spans";
import { isClosing } from "../markdown/text-sections";
import { findMinutes } from "../minutes/minutes";
import { findComments } from "../publishing/comments";
import { parseCue } from "../scenes/scene-syntax";
import { parseYaml, splitFrontMatter } from "../markdown/yaml/front-matter";
import { Problems } from "../model/problem";
import { readingDepths, type Session } from "../model/session";
import type { Span } from "../papers/quotations/quotations";

/** A paragraph, a list item, a table's row or a field's value. */
export interface ProseBlock {
  /** The offset in the file. */
  readonly start: number;
  readonly text: string;
  /** The id of the reading that its references point into. */
  readonly reading: string | undefined;
  /** The spans are those of the links' labels within `text`. */
  readonly links: readonly (Span & { readonly href: string })[];
  /** The offsets of the marks of footnotes that cite another work. */
  readonly footnotes: readonly number[];
  /** For a table's row, the paragraph that introduces the table. */
  readonly leadIn?: string | undefined;
  /** The text that says where in the paper the passage comes from: a plan step's section, or a table's caption. */
  readonly origin?: string | undefined;
  /** Set for a table's row. */
  readonly isRow: boolean;
  /** Set for a question, a prediction or a footnote, which may make up its own example. */
  readonly isExercise: boolean;
}

/** The name of a section in a reading's plan, with its span in the file. */
export interface PlanEntry extends Span {
  readonly name: string;
}

/** The span is the value's, in the file. */
export interface Field extends Span {
  /** The keys that lead to the value, such as "readings.plan.text". */
  readonly path: string;
  readonly value: string;
  readonly reading: string | undefined;
  /** The section of the plan step, or the caption of the question, that holds the field. */
  readonly origin: string | undefined;
}

const statements = /^(?:standfirst|recap|readings\.(?:why|recap|plan\.text)|check\.(?:answer|figure|caption|table))$/;

const blank = (text: string): string => text.replaceAll(/[^\n]/g, " ");

/** Returns the text values of the front matter. `source` has been normalised. */
export function findFields(source: string, session: Session): readonly Field[] {
  const { yaml = "" } = splitFrontMatter(source, new Problems());
  const offset = source.indexOf(yaml);
  const visit = (node: ParsedNode | null, path: string, owner: Pick<Field, "reading" | "origin">): readonly Field[] => {
    if (isSeq(node)) return node.items.flatMap((item) => visit(item, path, owner));
    if (isMap(node)) {
      const textOf = (...keys: readonly string[]): string | undefined =>
        keys.map((key): unknown => node.get(key)).find((value) => typeof value === "string");
      const reading = textOf(path === "readings" ? "id" : "reading") ?? owner.reading;
      const origin = textOf(...readingDepths, "caption");
      return node.items.flatMap(({ key, value }) =>
        visit(value, path === "" ? String(key) : `${path}.${String(key)}`, { reading, origin }),
      );
    }
    if (!isScalar(node)) return [];
    const isQuoted = node.type === "QUOTE_DOUBLE" || node.type === "QUOTE_SINGLE";
    const start = offset + node.range[0] + (node.type === "PLAIN" ? 0 : 1);
    return [{ ...owner, path, value: node.source, start, end: offset + node.range[1] - (isQuoted ? 1 : 0) }];
  };
  return visit(parseYaml(yaml, 0, new Problems()).root, "", { reading: session.paper, origin: undefined });
}

export const findPlanEntries = (fields: readonly Field[]): readonly PlanEntry[] =>
  fields
    .filter(({ path }) => readingDepths.some((depth) => path === `readings.plan.${depth}`))
    .map(({ value, start, end }) => ({ name: value, start, end }));

export function findPassages(source: string, fields: readonly Field[], session: Session): readonly ProseBlock[] {
  const { body } = splitFrontMatter(source, new Problems());
  const sourced = sourcedFootnotes(body);
  const inFields = fields
    .filter(({ path }) => statements.test(path) || path === "check.ask")
    .map(({ path, start, end, reading, origin }) => ({
      ...withoutMarkup(source.slice(start, end).replaceAll(/\\n|\\(?=")/g, blank), sourced),
      start,
      reading,
      origin: path === "readings.plan.text" || path === "check.table" ? origin : undefined,
      isRow: path === "check.table",
      isExercise: path === "check.ask",
    }));
  const offset = source.length - body.length;
  const inBody = passagesOf(body, session.paper).map((each) => ({ ...each, start: offset + each.start }));
  return [...inFields, ...inBody];
}

/** Returns the prose of Markdown without front matter. `paper` is the id of the reading that it is about. */
export function passagesOf(body: string, paper: string | undefined): readonly ProseBlock[] {
  const sourced = sourcedFootnotes(body);
  const blocks = readBlocks(body);
  const prose = proseOf(body, blocks);
  const marks = readingMarks(body, blocks);
  // A block continues until a blank line, a list item, a table's row or a heading.
  const inBody = [...prose.matchAll(/\S.*(?:\n(?! *(?:$|[-*+] |\d+\. |[|#])).*)*/gm)].map(({ 0: text, index }) => ({
    ...withoutMarkup(text, sourced),
    start: index,
    reading: marks.findLast(({ offset }) => offset < index)?.reading ?? paper,
    isRow: text.startsWith("|"),
    isExercise: /^(?:\[\^|[-*+] \[[ xX]\] )/.test(text),
  }));
  const leadInOf = (row: ProseBlock): string | undefined =>
    inBody.findLast((each) => each.start < row.start && !each.isRow)?.text;
  return inBody.map((each) => (each.isRow ? { ...each, leadIn: leadInOf(each) } : each));
}

/** Blanks code, formulas, comments, containers' marks, and the minutes, which record what the group said. */
function proseOf(body: string, blocks: readonly Block[]): string {
  const lines = body.split("\n");
  const minutes = findMinutes(lines);
  const verbatim = allBlocks(blocks).filter(({ kind }) => kind === "fence" || kind === "formula");
  const omitted = new Set([...verbatim, ...(minutes ? [minutes] : [])].flatMap(linesOfBlock));
  const text = lines.map((line, at) =>
    omitted.has(at) ? blank(line) : line.replace(/^:{3,} *(?:point.*|more)?/, blank),
  );
  return findComments(body, blocks).reduce(
    (prose, { from, to }) => prose.slice(0, from) + blank(prose.slice(from, to)) + prose.slice(to),
    text.join("\n"),
  );
}

/** Returns the offsets from which the sections are marked with a reading. A closing section ends the mark. */
function readingMarks(body: string, blocks: readonly Block[]): readonly { offset: number; reading?: string }[] {
  const lines = body.split("\n");
  const offsets = lineOffsets(lines);
  return allBlocks(blocks).flatMap((block) => {
    const offset = offsets[block.start] ?? 0;
    if (block.kind === "heading") return block.level === 2 && isClosing({ title: block.text }) ? { offset } : [];
    const id = block.kind === "comment" ? /^<!--[ \t]*reading:(.*?)-->/.exec(lines[block.start] ?? "")?.[1] : undefined;
    if (id === undefined) return [];
    return id.trim() === "all" ? { offset } : { offset, reading: id.trim() };
  });
}

/** Returns the marks, such as "[^study]", of the footnotes that give a URL or a work's year. */
const sourcedFootnotes = (body: string): ReadonlySet<string> =>
  new Set(body.match(/^\[\^[^\]\s]+\](?=:.*(?:https?:\/\/|\((?:19|20)\d\d\b))/gm));

/** Keeps emphasis marks, and the labels of links. */
function withoutMarkup(
  markdown: string,
  sourced: ReadonlySet<string>,
): Pick<ProseBlock, "text" | "links" | "footnotes"> {
  const inlines = readInlines(markdown);
  // What the text takes from a run is checked against the run, and not against the paper.
  const markup = inlines.filter(isLink).flatMap((link) => (link.href.startsWith("run:") ? link : markupOf(link)));
  // A rule's sentence and a remark are checked like any other prose.
  const links = inlines.filter(isLink).filter(({ href }) => !/^(?:run|rule|beside|step):/.test(href));
  // A cue is written as a block quote, but its headline is the guide's own.
  const isCue = links.some((link) => parseCue(link.href) && blankSpans(markdown, [link]).trim() === ">");
  const skipped = inlines.filter(({ kind }) => kind === "code" || kind === "formula" || kind === "address");
  // An ellipsis makes a quotation skip the code or the formula.
  const prose = replaceSpans(markdown, skipped, (span) => `…${blank(sliceOf(markdown, span).slice(1))}`);
  const marks = [...markdown.matchAll(/\[\^[^\]\s]+\]/g)].filter(([mark]) => sourced.has(mark));
  return {
    text: blankSpans(isCue ? prose.replace(">", " ") : prose, markup)
      .replaceAll(/\[\^[^\]\s]+\]:?|^\d+\. /g, blank)
      .replaceAll(/\n>?/g, (lineBreak) => " ".repeat(lineBreak.length)),
    links: links.map(({ label, href }) => ({ start: label.from, end: label.to, href })),
    footnotes: marks.map(({ index }) => index),
  };
}
