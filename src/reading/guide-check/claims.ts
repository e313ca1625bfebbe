// Compares a passage's references, quotations and numbers with the papers that it is about.
import { getOrInsert } from "#base/maps";
import { collapseWhitespace, ellipsise, joinList, lettersAndDigits } from "#base/text";
import { namesAnotherWork } from "../render/paper-locations-plugin";
import { parseDestination } from "../model/destination";
import { findLocationMentions, parsePaperLocation } from "../papers/references/location";
import type { Problem } from "../model/problem";
import type { ProseBlock } from "./guide-prose";
import {
  agreeingQuantities,
  differsInUnit,
  findPrintedQuantities,
  findStatedQuantities,
  findTicks,
  isDistinctive,
  isMeasurement,
  type Quantity,
} from "./quantities";
import { findQuotations, QuotationFinder, type Span } from "../papers/quotations/quotations";
import { isInSpan, type SourcePaper } from "./source-paper";

/** Something that was looked up in a paper. It has a `problem` if it was not confirmed. */
export interface Claim extends Span {
  readonly kind: "reference" | "quotation" | "number" | "year" | "plan step";
  /** `isAbsent` is set if the paper has the quotation or the number nowhere. */
  readonly problem: (Pick<Problem, "severity" | "message"> & { readonly isAbsent?: true }) | undefined;
}

export const error = (message: string): Claim["problem"] => ({ severity: "error", message });
export const warning = (message: string): Claim["problem"] => ({ severity: "warning", message });

interface Citation {
  readonly place: string;
  /** Undefined for another work, or a reading whose PDF is not at hand. */
  readonly paper: SourcePaper | undefined;
}

interface Reference extends Span, Citation {}

/** What the sentence around a quotation or a number gives as its source. */
interface Attribution {
  readonly papers: readonly SourcePaper[];
  readonly references: readonly Citation[];
  /** Whether the sentence cites or names the paper. */
  readonly isExplicit: boolean;
}

const sentenceEnd = /(?<!\b(?:pp?|Figs?|al|e\.g|i\.e))[.!?]["”’)*]*\s+(?=[\p{Lu}"“*])/gu;
const ownNumbers =
  /\b(?:suppose|imagine|(?:our|my) (?:own )?(?:calculation|estimate|arithmetic|example|numbers|model)|we (?:calculate|compute|estimate)|simulation)/i;
/** Matches the start of a sentence if the next number is supposed ("if…") or estimated ("…, so it holds about"). */
const reasoning = /\b(?:if|would|could|might)\b|, so\b.*\b(?:about|around|roughly|nearly|almost) $/i;
/** A line that holds a label and then two or more numbers, each of which may have a unit. */
const printedRow = /^(.*?\p{L}.*?)(?: +\d[\d.,]*(?: ?[\p{L}/%]+)?){2,} *$/gmu;

/** Returns the claims, with their spans in the passage. `papers` is keyed by reading. */
export function checkPassage(passage: ProseBlock, papers: ReadonlyMap<string, SourcePaper>): readonly Claim[] {
  const { text } = passage;
  const references = findReferences(passage, papers);
  const quotations = findQuotations(text);
  const isExample = ownNumbers.test(text) || passage.links.some(({ href }) => href.startsWith("lab:"));
  const numbers = findStatedQuantities(text).filter(
    ({ start }) => ![...references, ...quotations].some((span) => isInSpan(start, span)),
  );
  return [
    ...references.flatMap(({ paper, place, ...span }): readonly Claim[] =>
      paper ? [{ ...span, kind: "reference", problem: referenceProblem(place, paper) }] : [],
    ),
    ...quotations.flatMap((span): readonly Claim[] => {
      const source = attributionOf(span, passage, references, papers);
      const quotation = collapseWhitespace(text.slice(span.start, span.end));
      const isTitle = / \p{Lu}/u.test(quotation) && !/(?:^| )\p{Ll}{4}/u.test(quotation);
      if (!source || isTitle) return [];
      return [{ ...span, kind: "quotation", problem: quotationProblem(quotation, source) }];
    }),
    ...numbers.flatMap((number): readonly Claim[] => {
      const source = attributionOf(number, passage, references, papers);
      const { start, end } = sentenceAround(number, text);
      if (!source || ownNumbers.test(`${passage.leadIn ?? ""} ${text.slice(start, end)}`)) return [];
      if (reasoning.test(text.slice(start, number.start))) return [];
      if (!source.isExplicit && (isExample || !isMeasurement(text, number))) return [];
      const cited = passage.isRow || isDistinctive(number) ? withOrigin(source, passage, references, papers) : source;
      const problem =
        numberProblem(number, text, cited) ?? (passage.isRow ? rowProblem(number, text, cited) : undefined);
      return [{ start: number.start, end: number.end, kind: "number", problem }];
    }),
  ];
}

/** Rewrites "Section 4" as "§4" and joins the lines, without changing any offsets. */
const withSectionSigns = (text: string): string =>
  text.replaceAll("\n", " ").replaceAll(/\bSection (?=\d)/g, (word) => "§".padStart(word.length));

/** Rewrites "on page 4" as "on p. 4", and "pp. 4–9" as two references. Other pages may be a cache's or a B-tree's. */
function findPlaces(text: string): ReturnType<typeof findLocationMentions> {
  const abbreviated = text.replaceAll(/(?<=\b(?:on|see) |\(|, )pages? (?=\d)/gi, (word) => "p. ".padStart(word.length));
  const rangeEnds = [...abbreviated.matchAll(/(?<=\bpp?\. ?\d{1,4}[-–])\d{1,4}\b/g)].map(({ 0: page, index }) => ({
    start: index,
    end: index + page.length,
    place: `p. ${page}`,
  }));
  return [...findLocationMentions(abbreviated), ...rangeEnds];
}

function findReferences(
  { text, links, reading = "" }: ProseBlock,
  papers: ReadonlyMap<string, SourcePaper>,
): readonly Reference[] {
  const abbreviated = withSectionSigns(text);
  const mentioned = findPlaces(abbreviated).flatMap((mention) => {
    const link = links.find((each) => isInSpan(mention.start, each));
    if (link?.href.startsWith("reading:")) return [];
    const isForeign = link ? !link.href.startsWith("lab:") : namesAnotherWork(abbreviated.slice(0, mention.start));
    return [{ ...mention, paper: isForeign ? undefined : papers.get(reading) }];
  });
  const linked = links.flatMap(({ href, ...span }) => {
    const to = parseDestination(href);
    return to.kind === "reading" && to.place !== undefined
      ? [{ ...span, place: to.place, paper: papers.get(to.id) }]
      : [];
  });
  return [...mentioned, ...linked];
}

function sentenceAround({ start, end }: Span, text: string): Span {
  const ends = [...text.matchAll(sentenceEnd)].map(({ 0: mark, index }) => index + mark.length);
  return { start: ends.findLast((at) => at <= start) ?? 0, end: ends.find((at) => at >= end) ?? text.length };
}

/** Returns undefined if the source is something other than the papers at hand. */
function attributionOf(
  span: Span,
  { text, links, footnotes, reading = "", isExercise }: ProseBlock,
  all: readonly Reference[],
  papers: ReadonlyMap<string, SourcePaper>,
): Attribution | undefined {
  const sentence = sentenceAround(span, text);
  const references = all.filter(({ start }) => isInSpan(start, sentence));
  const webLinks = links.filter(({ href }) => parseDestination(href).kind === "web").map(({ start }) => start);
  const namesSource = [...webLinks, ...footnotes].some((offset) => isInSpan(offset, sentence));
  if (namesSource || references.some(({ paper }) => !paper)) return undefined;
  if (references.length > 0)
    return {
      papers: [...new Set(references.flatMap(({ paper }) => paper ?? []))],
      references: withRanges(references, text),
      isExplicit: true,
    };
  const isExplicit = /^>|\bthe (?:paper|authors?)\b/i.test(text.slice(sentence.start, sentence.end));
  const citesOthers =
    all.some(({ paper }) => !paper) ||
    links.some(({ href }) => {
      const to = parseDestination(href);
      return to.kind === "web" || to.kind === "session" || (to.kind === "reading" && !papers.has(to.id));
    });
  if (!papers.has(reading) || (!isExplicit && (isExercise || citesOthers))) return undefined;
  return { papers: [...papers.values()], references, isExplicit };
}

/** Gives a sentence that cites nothing the places that its plan step or its table's caption names. */
function withOrigin(
  source: Attribution,
  { origin = "", reading = "" }: ProseBlock,
  all: readonly Reference[],
  papers: ReadonlyMap<string, SourcePaper>,
): Attribution {
  const named = findLocationMentions(origin).map((mention) => ({ ...mention, paper: papers.get(reading) }));
  if (source.references.length > 0 || named.length === 0) return source;
  return { ...source, references: [...withRanges(named, origin), ...all] };
}

/** Adds the sections that lie within a range such as "§5.3 to §5.5". */
function withRanges(references: readonly Reference[], text: string): readonly Citation[] {
  return references.flatMap((first, at): readonly Citation[] => {
    const { paper } = first;
    const last = references[at + 1];
    if (!paper || !last || !/^\s*(?:to|[-–])\s*$/.test(text.slice(first.end, last.start))) return [first];
    const [from = Infinity, to = 0] = [first, last].map(({ place }) => spanOf(place, paper)?.start);
    const between = paper.sections.filter(({ start, number }) => start > from && start < to && number);
    return [first, ...between.map(({ number }) => ({ place: `§${number}`, paper }))];
  });
}

interface PaperIndex {
  readonly quotations: QuotationFinder;
  readonly quantities: readonly Quantity[];
  /** The quantities that are probably marks on a chart's axis. */
  readonly ticks: ReadonlySet<Quantity>;
  readonly spans: Map<string, Span | undefined>;
}

const indexes = new WeakMap<SourcePaper, PaperIndex>();
const indexOf = (paper: SourcePaper): PaperIndex =>
  getOrInsert(indexes, paper, () => {
    const quantities = findPrintedQuantities(paper.text);
    const ticks = new Set(findTicks(quantities).filter(({ unit }) => unit === undefined));
    return { quotations: new QuotationFinder(paper.text), quantities, ticks, spans: new Map() };
  });

const isFigure = (place: string): boolean => parsePaperLocation(place)?.kind === "caption";

const spanOf = (place: string, paper: SourcePaper): Span | undefined =>
  getOrInsert(indexOf(paper).spans, place, () => {
    const location = parsePaperLocation(place);
    return location && paper.spanOf(location);
  });

/** Returns the offsets at which the paper itself refers to a place. */
function mentionsOf(place: string, { text }: SourcePaper): readonly number[] {
  const key = JSON.stringify(parsePaperLocation(place));
  return findLocationMentions(withSectionSigns(text))
    .filter((mention) => JSON.stringify(parsePaperLocation(mention.place)) === key)
    .map(({ start }) => start);
}

function referenceProblem(place: string, paper: SourcePaper): Claim["problem"] {
  if (spanOf(place, paper)) return undefined;
  const kind = parsePaperLocation(place)?.kind;
  if (kind === "page")
    return error(`This PDF has no ${place}. Its pages are ${paper.pages[0]?.label} to ${paper.pages.at(-1)?.label}.`);
  if (mentionsOf(place, paper).length > 0)
    return warning(`The paper mentions ${place}, but it could not be located, so a link to it may not open.`);
  if (kind !== "caption" && paper.sections.length === 0)
    return warning(`${place} could not be checked, because no headings were recognised in this PDF.`);
  return error(`${place} was not found in the paper.`);
}

/** Checks that the places in `citation` exist, and that one of them holds the text at `offset`, which `name` names. */
export function citationProblem(citation: string, name: string, offset: number, paper: SourcePaper): Claim["problem"] {
  const references = findPlaces(withSectionSigns(citation)).map((mention) => ({ ...mention, paper }));
  const source = { papers: [paper], references: withRanges(references, citation), isExplicit: true };
  return (
    references.map(({ place }) => referenceProblem(place, paper)).find(Boolean) ??
    lookUp(name, source, undefined, warning, () => [offset])
  );
}

function quotationProblem(quotation: string, source: Attribution): Claim["problem"] {
  const name = `“${ellipsise(quotation, 60)}”`;
  const missing = source.isExplicit
    ? error(`The quotation ${name} was not found in the paper. Copy it exactly, or remove the quotation marks.`)
    : warning(`${name} looks like a quotation, but was not found in the paper.`);
  const found = new Map(source.papers.map((paper) => [paper, indexOf(paper).quotations.occurrencesOf(quotation)]));
  const negations = [...found.values()].flat().map(({ hiddenNegation }) => hiddenNegation);
  if (negations.length > 0 && negations.every(Boolean))
    return error(`The quotation ${name} leaves out the paper's “${negations[0]}”, which may reverse its meaning.`);
  return lookUp(name, source, missing, error, (paper) =>
    (found.get(paper) ?? []).flatMap(({ offset, hiddenNegation }) => (hiddenNegation ? [] : [offset])),
  );
}

function numberProblem(number: Quantity, text: string, source: Attribution): Claim["problem"] {
  const name = `“${collapseWhitespace(text.slice(number.start, number.end))}”`;
  const missing = warning(
    `${name} was not found in the paper. Correct it, link to its source, or call it “our estimate”.`,
  );
  // An axis has every round number, so it supports only a measurement that is said to be read from a figure.
  const acceptsTicks = number.unit === undefined || source.references.some(({ place }) => isFigure(place));
  const problem = lookUp(name, source, missing, warning, (paper) =>
    agreeingQuantities(number, text, indexOf(paper).quantities, paper.text)
      .filter((each) => acceptsTicks || !indexOf(paper).ticks.has(each))
      .map(({ start }) => start),
  );
  return problem && (unitProblem(name, number, source) ?? problem);
}

/** Reports a cited place that has the same number with another unit. */
function unitProblem(name: string, number: Quantity, { references }: Attribution): Claim["problem"] {
  for (const { place, paper } of references) {
    const span = paper && spanOf(place, paper);
    if (!span) continue;
    const printed = indexOf(paper).quantities.find((each) => isInSpan(each.start, span) && differsInUnit(number, each));
    const written = printed && collapseWhitespace(paper.text.slice(printed.start, printed.end));
    if (written) return warning(`${name} was not found in ${place}, which has “${written}”.`);
  }
  return undefined;
}

/** Reports a number in a table's row if the cited place has a row with the same label, and that row lacks it. */
function rowProblem(number: Quantity, row: string, { references }: Attribution): Claim["problem"] {
  const [cell = "", label = ""] = /^\|?([^|]*)\|/.exec(row) ?? [];
  if (number.start < cell.length || !/\p{L}{3}/u.test(label)) return undefined;
  const verdicts = references.flatMap(({ place, paper }) => {
    const span = paper && spanOf(place, paper);
    if (!span) return [];
    const agreeing = agreeingQuantities(number, row, indexOf(paper).quantities, paper.text);
    return [...paper.text.slice(span.start, span.end).matchAll(printedRow)]
      .filter(([, printed = ""]) => lettersAndDigits(printed) === lettersAndDigits(label))
      .map(({ 0: line, index }) =>
        agreeing.some(({ start }) => isInSpan(start - span.start, { start: index, end: index + line.length })),
      );
  });
  return verdicts.length === 0 || verdicts.includes(true)
    ? undefined
    : warning(`“${row.slice(number.start, number.end)}” is not in the paper's row for “${label.trim()}”.`);
}

/**
 * Returns `missing` if `find` finds nothing. If what it finds is outside the places that are cited, returns
 * `onWrongPage` for a page, and otherwise a warning, because the extent of a section is only a guess.
 */
function lookUp(
  name: string,
  { papers, references }: Attribution,
  missing: Claim["problem"],
  onWrongPage: (message: string) => Claim["problem"],
  find: (paper: SourcePaper) => readonly number[],
): Claim["problem"] {
  const found = papers.flatMap((paper) => find(paper).map((offset) => ({ paper, offset })));
  const [first] = found;
  if (!first) return missing && { ...missing, isAbsent: true };
  const isCited = references.some(({ paper, place }) => {
    const spans = paper ? citedSpans(place, paper) : [];
    return found.some((each) => each.paper === paper && spans.some((span) => isInSpan(each.offset, span)));
  });
  if (isCited || references.length === 0) return undefined;
  const cited = joinList([...new Set(references.map(({ place }) => place))], "or");
  const page = `p. ${first.paper.pageAt(first.offset)}`;
  if (references.some(({ place }) => parsePaperLocation(place)?.kind === "page"))
    return onWrongPage(`${name} was not found in ${cited}. It first appears on ${page}.`);
  const actual = first.paper.sectionAt(first.offset)?.name ?? page;
  return warning(`${name} was not found in ${cited}. It first appears in ${actual}.`);
}

/**
 * Figures float, so a figure includes the sections that mention it. A section includes the figures that it mentions,
 * and those that the introduction of an enclosing section mentions.
 */
function citedSpans(place: string, paper: SourcePaper): readonly Span[] {
  const span = spanOf(place, paper);
  // A missing place has been reported already.
  if (!span) return [{ start: 0, end: Infinity }];
  if (isFigure(place)) return [span, ...mentionsOf(place, paper).flatMap((offset) => paper.sectionAt(offset) ?? [])];
  const introductions = paper.sections.flatMap((section, at) =>
    isInSpan(span.start, section) ? [{ start: section.start, end: paper.sections[at + 1]?.start ?? section.end }] : [],
  );
  const mentions = [span, ...introductions].flatMap(({ start, end }) =>
    findLocationMentions(paper.text.slice(start, end).replaceAll("\n", " ")),
  );
  return [span, ...mentions.flatMap((each) => (isFigure(each.place) ? (spanOf(each.place, paper) ?? []) : []))];
}
