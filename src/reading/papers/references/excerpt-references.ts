// Finds the words that cite an equation or a statement. The PDF's own link decides which one is meant, if there is one.
import { escapeRegExp } from "#base/text";
import type { TextSpan } from "../../anchors/searchable-text";
import { equationNumber, findEquations } from "../structure/equations";
import type { Excerpt } from "../structure/excerpt";
import type { InternalLink, PaperText } from "../text/paper-text";
import { isInOtherWork } from "./reference";
import { findStatements, kindNamed, statementKind, statementNumber } from "../structure/statements";

interface Citation extends TextSpan, Pick<Excerpt, "of" | "number"> {
  /** Set for a number in brackets that nothing calls an equation. */
  readonly isBare: boolean;
  /** Where the list or range that it is in starts. */
  readonly listStart: number;
}

interface ExcerptReference extends TextSpan {
  readonly target: Excerpt;
}

const eitherCase = (pattern: string): string =>
  pattern.replaceAll(/(?<=^|\|)[a-z]/g, (first) => `[${first}${first.toUpperCase()}]`);
const separator = "(?:,? (?:and|or|&) |, ?| ?[–-] ?| to | through )";
const equationWord = eitherCase(String.raw`equations?|eqn?s?(?:\.|\b)|formula[se]?|inequality|inequalities`);
const statementList = new RegExp(
  String.raw`\b(${eitherCase(statementKind)}) ?(${statementNumber}(?:${separator}${statementNumber})*)`,
  "gu",
);
const equationList = new RegExp(
  String.raw`\b(${equationWord}) ?(\(?${equationNumber}\b\)?(?:${separator}\(?${equationNumber}\b\)?)*)|(?<![\p{L}\d)\]∆∇*∗′])\(${equationNumber}(?:–${equationNumber}\)|\)(?: ?[–-] ?\(${equationNumber}\))?)`,
  "gu",
);
const rangeMax = 6;
const linksMin = 3;

/** Returns the numbers in a list. The dash of "3–6" stands for 4 and 5. `offset` is where the list starts. */
function numbersIn(list: string, pattern: string, offset: number): readonly (TextSpan & { readonly number: string })[] {
  return [...list.matchAll(new RegExp(String.raw`\(?(${pattern})\)?`, "gu"))].flatMap((match, at, all) => {
    const { 0: printed, 1: number = "", index } = match;
    const start = offset + index;
    const own = { number, start, end: start + (printed.startsWith("(") ? printed : number).length };
    const previous = all[at - 1];
    const from = (previous?.index ?? 0) + (previous?.[0].length ?? 0);
    const [, stem = "", first] = /^(.*?)(\d+)$/.exec(previous?.[1] ?? "") ?? [];
    const count = Number(number.slice(stem.length)) - Number(first) - 1;
    if (!/[–-]|to|through/.test(list.slice(from, index)) || !(count > 0 && count <= rangeMax)) return [own];
    const between = (_: unknown, step: number) => ({
      number: stem + (Number(first) + step + 1),
      start: offset + from,
      end: start,
    });
    return [...Array.from({ length: count }, between), own];
  });
}

/** After a singular, as in "by Equation 1, 2 lamps do", only a number in brackets continues the list. */
function citationsOf(
  { 0: whole, 1: word = "", 2: list = whole, index }: RegExpExecArray,
  of: string,
): readonly Citation[] {
  const isPlural = /(?:s|ata|ae)\.?$/.test(word) && word.toLowerCase() !== "hypothesis";
  const offset = index + whole.length - list.length;
  return numbersIn(list, of === "equation" ? equationNumber : statementNumber, offset)
    .filter(
      ({ start }, at) =>
        at === 0 ||
        isPlural ||
        /^\([^)]*$/.test(list.slice(0, start - offset)) ||
        /^(?:[ –-]*\()/.test(list.slice(start - offset)) ||
        list.slice(0, start - offset).endsWith(" and "),
    )
    .map((each, at) => ({ ...each, start: at === 0 ? index : each.start, of, isBare: word === "", listStart: index }));
}

const citationsIn = (text: string): readonly Citation[] => [
  ...[...text.matchAll(statementList)].flatMap((match) => citationsOf(match, kindNamed(match[1] ?? "") ?? "")),
  ...[...text.matchAll(equationList)].flatMap((match) => citationsOf(match, "equation")),
];

const citingWord = /\b(?:by|in|into|from|of|using|use[sd]?|see|to|with|via|cf\.) $/iu;
const listingWord = /\b(?:steps?|lines?|cases?|items?|parts?|rules?|phases?|tasks?|points?|rows?|columns?) $/i;
const functionName = /(?:(?:^|[^\p{L}])(?:[^\p{Ll}\s,.;:)–-]|[b-z]|log|ln|exp)\d?) $/u;
/** How far apart two items of a list within a paragraph may be, in characters. */
const itemLengthMax = 600;

/** Returns the bare numbers that are the items of a list: "(1) this, and (2) that". */
function listItemsAmong(text: string, bare: readonly Citation[]): ReadonlySet<Citation> {
  const after = ({ end }: Citation): string => text.slice(end, end + 8);
  const before = ({ start }: Citation): string => text.slice(Math.max(start - 8, 0), start);
  const openers = bare.filter((each) => /^ (?!(?:and|or|to|in|into|with) \()[^,.;:)]/.test(after(each)));
  const items = new Set(openers.filter((each) => /[:;.] $/.test(before(each)) && /^ \p{Lu}/u.test(after(each))));
  for (const [at, item] of openers.entries()) {
    const previous = openers[at - 1];
    const isNext =
      previous && Number(item.number) === Number(previous.number) + 1 && item.start - previous.end < itemLengthMax;
    const isSeparated = /(?:[:;,.]|\band|\bor) $/.test(before(item)) || /^ \p{Lu}/u.test(after(item));
    if (isNext && isSeparated && (previous.number === "1" || items.has(previous))) items.add(previous).add(item);
  }
  return items;
}

/** How far below a link's destination its equation or statement may be, and how far above, in PDF units. */
const landing = { below: 200, above: 30 };

/** TeX leaves a destination at the foot of a column if what it marks has moved to the next. */
function excerptAt({ to }: InternalLink, candidates: readonly Excerpt[]): Excerpt | undefined {
  const isBelow = ({ line }: Excerpt): boolean =>
    to.top === undefined || (line.top < to.top + landing.above && line.top > to.top - landing.below);
  const onPage = candidates.filter(({ line }) => line.page === to.page);
  return onPage.find(isBelow) ?? onPage[0] ?? candidates.find(({ line }) => line.page === to.page + 1);
}

/** Returns the span of the paper's text that a link covers. It is widened, since letters differ in width. */
function spanOfLink(paper: PaperText, { page, left, right, top, bottom }: InternalLink): TextSpan | undefined {
  const offsets: number[] = [];
  for (let at = 0, piece; (piece = paper.pieceOf({ page, piece: at })); at++) {
    const { x, y, width, text } = piece;
    if (y < bottom - 1.5 || y > top - 2 || x > right - 1.5 || x + width < left + 1.5 || text.trim() === "") continue;
    const slack = 1 + text.length / 15;
    const offsetAt = (place: number, by: number): number =>
      paper.offsetOf({ page, piece: at, offset: Math.max(Math.round((text.length * (place - x)) / width + by), 0) });
    offsets.push(offsetAt(left, -slack), offsetAt(right, slack));
  }
  return offsets.length > 0 ? { start: Math.min(...offsets), end: Math.max(...offsets) } : undefined;
}

/** `text` is the running text on one line, and `offsetOf` leads from it to the paper's. */
export function findExcerptReferences(
  paper: PaperText,
  { text, offsetOf }: { readonly text: string; readonly offsetOf: (at: number) => number },
  links: readonly InternalLink[],
): readonly ExcerptReference[] {
  const all = [...findStatements(paper), ...findEquations(paper)];
  const byNumber = Map.groupBy(all, ({ number }) => number);
  const startOf = ({ line: { page, pieces } }: Excerpt): number =>
    paper.offsetOf({ page, piece: pieces[0], offset: 0 });
  const endOf = ({ line: { page, pieces } }: Excerpt): number =>
    paper.offsetOf({ page, piece: pieces[1], offset: Infinity });
  const linked = (all.length > 0 ? links : []).flatMap((link) => {
    const span = spanOfLink(paper, link);
    return span ? [{ ...span, link }] : [];
  });
  const used = new Set<InternalLink>();
  const citations = citationsIn(text).flatMap((citation) => {
    const { of, number } = citation;
    const start = offsetOf(citation.start);
    const end = offsetOf(citation.end - 1) + 1;
    // "(4)" may cite a group whose parts are 4a and 4b, and the other way round.
    const numbered =
      byNumber.get(number) ?? byNumber.get(`${number}a`) ?? byNumber.get(number.replace(/[a-z]$/, "")) ?? [];
    const candidates = numbered.filter((each) => each.of === of);
    const isLabel = (each: Excerpt): boolean =>
      (start >= startOf(each) && start < startOf(each) + 3) ||
      (of === "equation" && start > startOf(each) && Math.abs(end - endOf(each)) < 2);
    if (candidates.some(isLabel)) return [];
    const own = linked.filter((each) => each.start < end && each.end >= end - 1).map(({ link }) => link);
    // An author may call a lemma a theorem.
    const targetOf = (link: InternalLink): Excerpt | undefined =>
      excerptAt(link, candidates) ?? (of === "equation" ? undefined : landedOn(link, numbered));
    const link = own.find(targetOf);
    if (link) used.add(link);
    const nearest = candidates.findLast((each) => startOf(each) < start) ?? candidates[0];
    return [{ citation, start, end, nearest, linkTarget: link && targetOf(link), hasLink: own.length > 0 }];
  });
  const items = listItemsAmong(
    text,
    citations.flatMap(({ citation }) => (citation.isBare ? [citation] : [])),
  );
  // Where equations are linked, a number without a link needs a word such as "by" before it.
  const areLinked = citations.filter(({ linkTarget }) => linkTarget?.of === "equation").length >= linksMin;
  const isMeant = (citation: Citation, hasLink: boolean, isAhead: boolean): boolean => {
    if (!citation.isBare) return !isInOtherWork(text, citation.start, citation.end);
    const before = text.slice(Math.max(citation.listStart - 24, 0), citation.listStart);
    // Before the page of its equation, a number is more likely to mean an item of an earlier list.
    if (isAhead && [...items].some(({ number, start }) => number === citation.number && start < citation.start))
      return false;
    if (hasLink || items.has(citation) || listingWord.test(before) || functionName.test(before)) return false;
    return !areLinked || citingWord.test(before);
  };
  const named = citations.flatMap(({ citation, start, end, nearest, linkTarget, hasLink }) => {
    const isAhead = nearest !== undefined && (paper.pages[nearest.line.page - 1] ?? 0) > start;
    const target = linkTarget ?? (isMeant(citation, hasLink, isAhead) ? nearest : undefined);
    return target ? [{ start, end, target }] : [];
  });
  // A link needs no word that we know.
  const unnamed = linked.flatMap(({ start, end, link }) => {
    const words = paper.text.slice(start, end);
    const indexOf = ({ number }: Excerpt): number =>
      words.search(new RegExp(`(?<![\\d.[])${escapeRegExp(number)}(?!\\.?\\d)`));
    const near = used.has(link) ? [] : all.filter((each) => landedOn(link, [each]));
    const target = near.find((each) => indexOf(each) >= 0);
    if (!target) return [];
    const from = start + indexOf(target);
    const isTaken =
      named.some((each) => each.start <= from && from < each.end) ||
      otherPlace.test(paper.text.slice(Math.max(from - 14, 0), from));
    return isTaken ? [] : [{ start: from, end: from + target.number.length, target }];
  });
  return [...named, ...unnamed];
}

const otherPlace = /(?:\b(?:sec|subsec|fig|tab|alg|app|chap|line|step|page|foot)\p{L}*\.?|§)\s*$/iu;

/** Returns the candidate that starts right at a link's destination. */
export const landedOn = ({ to }: Pick<InternalLink, "to">, candidates: readonly Excerpt[]): Excerpt | undefined =>
  candidates.find(({ line }) => line.page === to.page && Math.abs(line.top - (to.top ?? Infinity)) < landing.above);
