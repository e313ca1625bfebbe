// What a page's extracted text leaves out of its formulas. That text must not change, because notes are anchored to it,
// so the right symbols are kept beside it.
import type { TextSpan } from "../../anchors/searchable-text";
import type { PaperText } from "../text/paper-text";
import { negation } from "./tex-glyphs";
import { normalizeGlyphs } from "../text/text-piece";

/** Where a glyph is printed, in PDF units. `size` is comparable only with that of the same font. */
export interface GlyphPlace {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly size: number;
  /** Set if it stands for several glyphs that share no baseline. */
  readonly isUneven?: boolean;
}

export interface PrintedGlyph {
  readonly place: GlyphPlace;
  /** The text that is extracted for it, and the text that it stands for. */
  readonly text: string;
  readonly meaning: string;
  /** Set if it follows the previous glyph without a space, in the same font. */
  readonly isJoined: boolean;
}

/** A thin horizontal line, such as a fraction's, in PDF units. */
export interface Bar {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

export interface PageFormulas {
  /** The right text for each wrong code unit, by its offset in the paper's text. */
  readonly corrections: ReadonlyMap<number, string>;
  /** The glyph of each code unit, by its offset. One text piece may hold glyphs of several sizes and heights. */
  readonly places: ReadonlyMap<number, GlyphPlace>;
  readonly bars: readonly Bar[];
  /** Set if images cover much of the page, as they do in a scan. */
  readonly isImage: boolean;
}

export interface PrintedPage extends Pick<PageFormulas, "bars" | "isImage"> {
  readonly glyphs: readonly PrintedGlyph[];
}

/** By page. It has only the pages whose glyphs have been read. */
export type Formulas = ReadonlyMap<number, PageFormulas>;

/** Returns a span of the paper's text, or of a text with the same offsets, with its symbols corrected. */
export function correctedText(text: string, { start, end }: TextSpan, formulas: Formulas): string {
  const units = text.slice(start, end).split("");
  for (const { corrections } of formulas.values())
    for (const [at, symbol] of corrections) if (start <= at && at < end) units[at - start] = symbol;
  return units.join("");
}

const signsByHalves: Readonly<Record<string, string>> = {
  "˓→": "↪",
  "↪→": "↪",
  "←˒": "↩",
  "▷◁": "⋈",
  "|=": "⊨",
  "=⇒": "⟹",
  "⇐=": "⟸",
  "⇐⇒": "⟺",
  "−→": "⟶",
  "←−": "⟵",
  "←→": "⟷",
};
/** In PDF units. The halves of a sign overlap, unlike the same glyphs in "|x|=1". */
const overlapMin = 0.7;

/** Gives the first half of each sign the meaning and the place of the whole. */
function withHalvesJoined(glyphs: readonly PrintedGlyph[]): readonly PrintedGlyph[] {
  const result = [...glyphs];
  for (const [at, next] of glyphs.entries()) {
    const first = result[at - 1];
    const meaning = first && signsByHalves[first.meaning + next.meaning];
    if (!first || !meaning) continue;
    const { x, width } = first.place;
    const place = joinedPlace(first.place, next.place);
    if (!place.isUneven && x <= next.place.x && next.place.x < x + width - overlapMin)
      result.splice(at - 1, 2, { ...first, meaning, place }, { ...next, meaning: "" });
  }
  return result;
}

/** Combines the symbols that TeX builds from several glyphs. */
function composed(printed: readonly PrintedGlyph[]): readonly PrintedGlyph[] {
  const glyphs = withHalvesJoined(printed);
  const result = [...glyphs];
  for (const [at, glyph] of glyphs.entries()) {
    const next = glyphs[at + 1];
    const pair = glyph.meaning + next?.meaning;
    const meaning =
      glyph.meaning === negation && /^[\p{Sm}\p{So}\ufffd]$/u.test(next?.meaning ?? "")
        ? `${next?.meaning}${negation}`.normalize("NFC")
        : { "/∈": "∉", "∈/": "∉", "↦→": "↦", "↦⟶": "⟼", "c◯": "©", "◯c": "©" }[pair];
    if (next && meaning) result.splice(at, 2, { ...glyph, meaning: "" }, { ...next, meaning });
  }
  return result;
}

const visiblePart = (text: string): string => text.replaceAll(/[\s\p{Cf}]/gu, "");

/** How far beyond its piece a glyph may seem to be, in PDF units. */
const placeTolerance = 5;

/** Returns each glyph's offset in the paper's text. A glyph has none if it was dropped, as white space is. */
function offsetsOf(glyphs: readonly PrintedGlyph[], paper: PaperText, page: number): ReadonlyMap<number, number> {
  const owners = glyphs.flatMap(({ text }, at) =>
    visiblePart(text)
      .split("")
      .map(() => at),
  );
  const stream = visiblePart(glyphs.map(({ text }) => text).join(""));
  const offsets = new Map<number, number>();
  let cursor = 0;
  for (let piece = 0, source; (source = paper.pieceOf({ page, piece })); piece++) {
    const { text, x, y, width } = source;
    const visible = visiblePart(text);
    if (visible === "") continue;
    // A short piece also occurs by chance elsewhere on the page, or in a running head.
    const isAtPiece = (at: number): boolean => {
      const place = glyphs[owners[at] ?? 0]?.place;
      return place !== undefined && Math.hypot(place.x - x, place.y - y) < width + placeTolerance;
    };
    let at = stream.indexOf(visible, cursor);
    while (at >= 0 && !isAtPiece(at)) at = stream.indexOf(visible, at + 1);
    if (at < 0) continue;
    for (const { 0: character, index: offset } of text.matchAll(/[^\s\p{Cf}]/gu)) {
      const owner = owners[at] ?? 0;
      if (!offsets.has(owner)) offsets.set(owner, paper.offsetOf({ page, piece, offset }));
      at += character.length;
    }
    cursor = at;
  }
  return offsets;
}

/** Joins the places of the glyphs that share one offset. */
function joinedPlace(first: GlyphPlace | undefined, next: GlyphPlace): GlyphPlace {
  if (!first) return next;
  const isUneven = first.isUneven === true || Math.abs(first.y - next.y) > 0.5;
  return { ...first, width: Math.max(first.width, next.x + next.width - first.x), isUneven };
}

/** In PDF units: an underscore's greatest width and distance from the baseline, and the least width of a space. */
const underscore = { widthMax: 8, riseMax: 1.2, spaceMin: 1.5 };

/** LaTeX draws an underscore as a rule, which leaves only a space in the text. Returns those between two glyphs. */
function underscoresBetween(one: GlyphPlace, other: GlyphPlace, bars: readonly Bar[]) {
  const from = one.x + one.width;
  const own = bars.filter(
    ({ left, right, y }) =>
      left > from - 0.5 &&
      right < other.x + 0.5 &&
      right - left < underscore.widthMax &&
      Math.min(Math.abs(y - one.y), Math.abs(y - other.y)) < underscore.riseMax,
  );
  const first = own[0];
  const last = own.at(-1);
  if (!first || !last) return undefined;
  const spaceOf = (gap: number): string => (gap > underscore.spaceMin ? " " : "");
  const marks = own.map(({ left }, at) => `${spaceOf(left - (own[at - 1]?.right ?? from))}_`);
  const beside = Math.abs(first.y - one.y) < Math.abs(first.y - other.y) ? one : other;
  return {
    text: marks.join("") + spaceOf(other.x - last.right),
    place: { x: first.left, y: beside.y, width: last.right - first.left, size: beside.size },
  };
}

/** Compares a page's glyphs, in the order in which they are drawn, with its extracted text. */
export function matchGlyphs(
  { glyphs: printed, bars, isImage }: PrintedPage,
  paper: PaperText,
  page: number,
): PageFormulas {
  const corrections = new Map<number, string>();
  const places = new Map<number, GlyphPlace>();
  const glyphs = composed(printed.filter(({ meaning }) => meaning.trim() !== ""));
  const offsets = offsetsOf(glyphs, paper, page);
  const replace = (start: number, end: number, text: string): void => {
    for (let at = start; at < end; at++) corrections.set(at, at === start ? text : "");
  };
  /** The glyphs that were dropped as white space since the last one in the text. */
  let dropped = "";
  let droppedPlace: GlyphPlace | undefined;
  let end = paper.pages[page - 1] ?? 0;
  for (const [at, { text, meaning, isJoined, place }] of glyphs.entries()) {
    const start = offsets.get(at);
    const space = isJoined ? "" : " ";
    if (start === undefined) {
      if (meaning !== "") droppedPlace = joinedPlace(dropped === "" ? undefined : droppedPlace, place);
      dropped = visiblePart(text) !== "" ? "" : meaning === "" ? dropped : dropped + space + meaning;
      continue;
    }
    const extracted = normalizeGlyphs(text);
    const hasGap = start > end && paper.text.slice(end, start).trim() === "";
    if (dropped !== "" && hasGap) replace(end, start, dropped + space);
    if (dropped !== "" && hasGap && droppedPlace) places.set(end, droppedPlace);
    const before = dropped === "" && paper.text.slice(end, start) === " " ? places.get(end - 1) : undefined;
    const drawn = before && underscoresBetween(before, place, bars);
    if (drawn) {
      replace(end, start, drawn.text);
      places.set(end, drawn.place);
    }
    const isMerged = dropped !== "" && !hasGap;
    const right = (isMerged ? dropped : "") + normalizeGlyphs(meaning);
    end = start + extracted.length;
    if (right !== extracted) replace(start, end, right);
    for (let unit = start; unit < end; unit++)
      places.set(unit, joinedPlace(isMerged ? droppedPlace : undefined, place));
    dropped = "";
  }
  if (dropped !== "" && paper.text[end] === "\n") corrections.set(end, `${dropped}\n`);
  return { corrections, places, bars, isImage };
}
