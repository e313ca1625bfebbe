// The links, pictures and code spans of a Markdown text, with their ranges. They come from the renderer's own rules, so
// code that redacts or edits a text treats all spellings of a link alike. Where an author may have meant a link that a
// page would not show, such as in a comment or an indented block, the model has it too, because privacy depends on it.
import { allBlocks, type Block, fencedLines, linesOfBlock, readIntendedBlocks, splitIntoLines } from "./block-model";
import {
  type Destination,
  type Link,
  type ParsedInline,
  parseDefinition,
  parseInlines,
  type References,
  renderedWords,
} from "./inline-parser";
import { blankSpans, byPosition, contains, lineOffsets, replaceSpans, sliceOf, type Span } from "./spans";
import { findWikiLinks, type WikiLink } from "./wiki-links";

interface LinkDefinition extends Span, Destination {
  readonly kind: "definition";
  readonly reference: string;
}

export type Inline = ParsedInline | WikiLink | LinkDefinition;

interface Context {
  /** For an excerpt, the definitions of the text that it comes from. */
  readonly references?: References | undefined;
  /** The text's `readIntendedBlocks`, if the caller has them. */
  readonly blocks?: readonly Block[] | undefined;
}

const mayHaveInline = (text: string): boolean => /[[`<$]|:\/\/|%%|\\\(/.test(text);

/** Returns the inlines in the order of the text. Those in a link's label follow that link. */
export function readInlines(markdown: string, context: Context = {}): readonly Inline[] {
  if (!mayHaveInline(markdown)) return [];
  const { source, paragraphs, definitions } = splitIntoParagraphs(markdown, context.blocks);
  const references = { ...context.references, ...toReferences(definitions) };
  const inlines = paragraphs.flatMap((paragraph) => {
    const whole = inlinesWithin(source, paragraph, references);
    const inCells =
      paragraph.isRow && cellsOf(source, paragraph).flatMap((cell) => inlinesWithin(source, cell, references));
    const parsed = inCells ? eitherReading(whole, inCells) : whole;
    const wikiLinks = findWikiLinks(sliceOf(source, paragraph)).map((link) => shifted(link, paragraph.from));
    const code = parsed.filter(({ kind }) => kind === "code");
    return [...parsed, ...wikiLinks.filter(({ from }) => !code.some((span) => contains(span, from)))];
  });
  return [...definitions, ...inlines].toSorted(byPosition);
}

/**
 * A bar ends a table's cell even in code or a link, which its author may not have meant. So a link counts if either
 * reading has it, and code, which hides marks, only if both do.
 */
function eitherReading(one: readonly ParsedInline[], other: readonly ParsedInline[]): readonly ParsedInline[] {
  const isIn = (some: readonly Span[], span: Span): boolean => some.some((each) => byPosition(each, span) === 0);
  return [
    ...one.filter((inline) => inline.kind !== "code" || isIn(other, inline)),
    ...other.filter((inline) => inline.kind !== "code" && !isIn(one, inline)),
  ];
}

export const isLink = (inline: Inline): inline is Link => inline.kind === "link" || inline.kind === "picture";

/** Returns the links and pictures that have a label and a destination. */
export const readLinks = (markdown: string, references?: References): readonly Link[] =>
  /\[|<img/i.test(markdown) ? readInlines(markdown, { references }).filter(isLink) : [];

export const readReferences = (markdown: string): References =>
  markdown.includes("]:") ? toReferences(splitIntoParagraphs(markdown).definitions) : {};

/** Of two definitions with one name, the first counts. */
const toReferences = (definitions: readonly LinkDefinition[]): References =>
  Object.fromEntries(definitions.toReversed().map((definition) => [definition.reference, definition]));

/** Writes an inline link. `label` is Markdown. */
export const writeLink = (label: string, href: string): string =>
  `[${label}](${href.replace(/[ \t\n()<>\\]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`)})`;

/** Returns what surrounds a link's label: its brackets and its destination. */
export const markupOf = ({ from, to, label }: Link): readonly Span[] => [
  { from, to: label.from },
  { from: label.to, to },
];

/** Returns the line breaks that go with a link's destination, for a replacement that must keep the text's lines. */
export const lineBreaksIn = (markdown: string, link: Link | LinkDefinition): string =>
  markdown
    .slice(link.kind === "definition" ? link.from : link.label.to, link.to)
    .match(/\r?\n[ \t>]*/g)
    ?.join("") ?? "";

/** Replaces links and pictures with their labels. */
export const withLabelsOnly = (markdown: string, links = readLinks(markdown)): string =>
  replaceSpans(markdown, links.flatMap(markupOf), () => "");

/** Returns a text with the letters and digits that a page shows, for comparison. Some of its markup stays. */
export function shownWords(markdown: string): string {
  if (!/[[<&\\%]/.test(markdown)) return markdown;
  const { source, paragraphs, definitions } = splitIntoParagraphs(markdown);
  const references = toReferences(definitions);
  const wordsIn = (text: string): string => {
    const inlines = text.includes("[") ? parseInlines(text, references) : [];
    const unshown = inlines.flatMap((inline) =>
      inline.kind === "footnote" ? inline : isLink(inline) && inline.isMalformed ? markupOf(inline) : [],
    );
    return renderedWords(
      replaceSpans(text, unshown, () => ""),
      references,
    );
  };
  return replaceSpans(source, paragraphs, (paragraph) => wordsIn(sliceOf(source, paragraph)));
}

export const readCodeSpans = (markdown: string, blocks?: readonly Block[]): readonly Span[] =>
  markdown.includes("`") ? readInlines(markdown, { blocks }).filter(({ kind }) => kind === "code") : [];

/** Returns a text's lines, with spaces for its code spans and nothing for the lines of its fences. */
export function linesWithoutCode(markdown: string, blocks = readIntendedBlocks(markdown)): readonly string[] {
  const fenced = fencedLines(blocks);
  const lines = splitIntoLines(blankSpans(markdown, readCodeSpans(markdown, blocks)));
  return lines.map((line, at) => (fenced.has(at) ? "" : line));
}

const shifted = <S extends Span>(span: S, offset: number): S => ({
  ...span,
  from: span.from + offset,
  to: span.to + offset,
});

function inlinesWithin(source: string, span: Span, references: References, isNested = false): readonly ParsedInline[] {
  const text = sliceOf(source, span);
  if (!mayHaveInline(text)) return [];
  return parseInlines(text, references).flatMap((found) => {
    const inline = shifted(isLink(found) ? { ...found, label: shifted(found.label, span.from) } : found, span.from);
    const content = isNested ? undefined : skippedContentOf(inline);
    const nested = content ? inlinesWithin(source, content, references, true) : [];
    return [inline, ...nested.filter(({ kind }) => kind !== "code" && kind !== "formula")];
  });
}

/** Returns the part of an inline in which the parser records nothing. */
function skippedContentOf(inline: ParsedInline): Span | undefined {
  if (inline.kind === "comment" || inline.kind === "formula") return { from: inline.from + 1, to: inline.to - 1 };
  // A bare URL swallows a link or a footnote's mark that touches it.
  if (inline.kind === "address" && inline.href.includes("["))
    return { from: inline.from + inline.href.indexOf("["), to: inline.to };
  return undefined;
}

interface Paragraphs {
  /** The text with spaces for its quotation marks and carriage returns, and so with the same offsets. */
  readonly source: string;
  /** The stretches that no inline can leave: paragraphs, headings, rows and the titles of containers. */
  readonly paragraphs: readonly (Span & { readonly isRow?: boolean })[];
  readonly definitions: readonly LinkDefinition[];
}

function splitIntoParagraphs(markdown: string, blocks = readIntendedBlocks(markdown)): Paragraphs {
  const source = markdown
    .replace(/\r\n?/g, (ending) => "\n".padStart(ending.length))
    .replace(/^[ \t>]+/gm, (marks) => " ".repeat(marks.length));
  const lines = source.split("\n");
  const offsets = lineOffsets(lines);
  const spanOf = ({ start, end }: Pick<Block, "start" | "end">): Span => ({
    from: offsets[start] ?? 0,
    to: (offsets[end - 1] ?? 0) + (lines[end - 1] ?? "").trimEnd().length,
  });
  const lineSpan = (start: number): Span => spanOf({ start, end: start + 1 });
  // A `page` fence holds imported prose. It is read line by line, as is anything that lies in no leaf.
  const leaves = allBlocks(blocks).filter(
    (block) => block.children.length === 0 && !(block.kind === "fence" && block.info === "page"),
  );
  const inLeaves = new Set(leaves.flatMap(linesOfBlock));
  const prose = leaves.filter(({ kind }) => kind !== "fence" && kind !== "definition");
  const otherLines = [...lines.keys()].filter((line) => !inLeaves.has(line) && lines[line] !== "");
  // To the parser, a definition that follows text without a blank line is more text.
  const strays = [...prose.flatMap(linesOfBlock), ...otherLines].filter((at) =>
    /^ *\[(?!\^).*\]:/.test(lines[at] ?? ""),
  );
  return {
    source,
    paragraphs: [
      ...prose.map((block) => ({ ...spanOf(block), isRow: block.kind === "row" })),
      ...otherLines.map(lineSpan),
    ],
    definitions: [...leaves.filter(({ kind }) => kind === "definition").map(spanOf), ...strays.map(lineSpan)].flatMap(
      (span) => definitionIn(source, span) ?? [],
    ),
  };
}

function cellsOf(source: string, row: Span): readonly Span[] {
  const bars = [...sliceOf(source, row).matchAll(/(?<!\\)\|/g)];
  const ends = [...bars.map(({ index }) => row.from + index), row.to];
  return ends.map((to, at) => ({ from: (ends[at - 1] ?? row.from - 1) + 1, to }));
}

function definitionIn(source: string, { from: start, to }: Span): LinkDefinition | undefined {
  const from = source.indexOf("[", start);
  const text = source.slice(from, to);
  const definition = parseDefinition(text);
  const [opening = ""] = /^[^\]]*\]: *\S*#\S+/.exec(text) ?? [];
  // Words after an anchor make it no definition, but it still spells out that anchor.
  if (!definition && opening !== "" && opening !== text)
    return definitionIn(source, { from, to: from + opening.length });
  return definition && { kind: "definition", from, to, ...definition };
}
