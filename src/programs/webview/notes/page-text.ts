// Flattens the page's text into one string, and maps between DOM ranges and spans of that string. Content that the
// page's script adds (notes, players, controls) is excluded, so it does not affect offsets.
import { bisect } from "#base/binary-search";
import { quoteOf } from "#reading/anchors/anchors";
import { type SearchableText, searchableText, type TextSpan } from "#reading/anchors/searchable-text";
import { hashedAnchor } from "#reading/model/anchor";
import { nonTextClasses, formerAnchorClass, sideNoteClass } from "#reading/anchors/page-words";
import type { Passage } from "./note-location";

const nonTextSelector = nonTextClasses.map((name) => `.${name}`).join(", ");

export interface PageText {
  readonly searched: SearchableText;
  /**
   * Returns the ranges of a span in document order, skipping side notes in between. They are static because thousands
   * of live ranges would slow down every DOM change.
   */
  ranges(span: TextSpan): readonly StaticRange[];
  /** Returns the part of a range that lies in the text, or undefined if none does. */
  span(range: Range): TextSpan | undefined;
  /** Returns a quote of the span's visible text, with the enclosing discussion point or section. */
  passageAt(span: TextSpan): Passage;
  /** Returns the span of a passage's discussion point or section. */
  enclosingSpan(passage: Passage): TextSpan | undefined;
}

interface Segment {
  readonly node: Text;
  readonly start: number;
  /** The enclosing side note. */
  readonly sideNote: Element | undefined;
  /**
   * Whether a range must be split before this segment: at a side note, or at a block boundary, where notes may be
   * inserted.
   */
  readonly apart: boolean;
  readonly block: Element | null;
  /** The offset in the main text. For a side note, this is the offset of its mark. */
  readonly home: number;
}

interface Region extends TextSpan {
  readonly id: string;
  readonly kind: "point" | "section";
}

export function indexPageText(body: Element): PageText {
  const segments = segmentsOf(body);
  const text = segments.map(({ node }) => node.data).join("");
  const mainSegments = segments.filter(({ sideNote }) => sideNote === undefined);
  const regions = regionsOf(
    body,
    mainSegments,
    mainSegments.reduce((sum, { node }) => sum + node.length, 0),
  );
  const at = (kind: Region["kind"], { start, end }: TextSpan): string | undefined =>
    regions.findLast((region) => region.kind === kind && region.start <= start && end <= region.end)?.id;
  const page = searchableText(text);
  return {
    searched: page,
    ranges: (span) => toRanges(segments, span),
    span: (range) => toSpan(segments, text, range),
    passageAt: (whole) => {
      const pieces = visiblePieces(segments, text, whole);
      const span = { start: pieces[0]?.start ?? whole.start, end: pieces.at(-1)?.end ?? whole.end };
      const quote = quoteOf(page, span);
      const exact = pieces.map(({ start, end }) => text.slice(start, end)).join("\n") || quote.exact;
      const first = segments[indexAt(segments, span.start)];
      const mainTextSpan = first?.sideNote ? { start: first.home, end: first.home } : span;
      const point = at("point", mainTextSpan);
      const section = at("section", mainTextSpan);
      const location = point === undefined ? (section === undefined ? {} : { section }) : { point };
      return { kind: "passage", ...location, quote: { ...quote, exact } };
    },
    enclosingSpan: ({ point, section }) => regions.find(({ id }) => id === (point ?? resolveSection(body, section))),
  };
}

/** A cue is left to the stage. A formula is never split, although its source is not rendered. */
function isHidden({ node: { parentElement: element, data } }: Segment): boolean {
  if (!element || data.trim() === "") return false;
  return element.closest(".with-stage [data-cue]") !== null || !(element.closest("math") ?? element).checkVisibility();
}

/** Splits a span at its hidden text, which it omits. */
function visiblePieces(segments: readonly Segment[], text: string, { start, end }: TextSpan): readonly TextSpan[] {
  const hidden = segments.slice(indexAt(segments, start), indexAt(segments, end - 1) + 1).filter(isHidden);
  if (hidden.length === 0) return [{ start, end }];
  const starts = [start, ...hidden.map((segment) => segment.start + segment.node.length)];
  return starts.flatMap((from, at) => trimSpan(text, { start: from, end: hidden[at]?.start ?? end }) ?? []);
}

/** Collects the text nodes, with those of side notes last. The order must match `page-words`. */
function segmentsOf(body: Element): readonly Segment[] {
  const segments: Segment[] = [];
  const sideNoteNodes: { readonly node: Text; readonly sideNote: Element; readonly home: number }[] = [];
  let end = 0;
  let passed: Element | undefined;
  const push = (node: Text, sideNote: Element | undefined, mainOffset: number): void => {
    const block = node.parentElement?.closest("[data-block]") ?? null;
    const before = segments.at(-1);
    segments.push({
      node,
      start: end,
      sideNote,
      home: mainOffset,
      block,
      apart: passed !== undefined || sideNote !== before?.sideNote || block !== before?.block,
    });
    end += node.length;
  };
  const walker = document.createTreeWalker(body, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT, (node) => {
    if (node instanceof Element)
      return node.matches(nonTextSelector) ? NodeFilter.FILTER_REJECT : NodeFilter.FILTER_SKIP;
    return NodeFilter.FILTER_ACCEPT;
  });
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (!(node instanceof Text)) continue;
    const sideNote = sideNoteOf(node);
    if (sideNote) sideNoteNodes.push({ node, sideNote, home: end });
    else push(node, undefined, end);
    passed = sideNote;
  }
  passed = undefined;
  for (const { node, sideNote, home } of sideNoteNodes) push(node, sideNote, home);
  return segments;
}

function sideNoteOf(node: Text): Element | undefined {
  return node.parentElement?.closest(`.${sideNoteClass}`) ?? undefined;
}

/** Resolves the anchor of a former section to the section that replaced it. */
function resolveSection(body: Element, anchor: string | undefined): string | undefined {
  const former =
    anchor &&
    body.querySelector(
      [anchor, hashedAnchor(anchor)].map((id) => `.${formerAnchorClass}[id="${CSS.escape(id)}"]`).join(),
    );
  return former ? former.parentElement?.id : anchor;
}

/**
 * Returns the span of each discussion point (its element) and each section (from its heading to the next). A
 * simulation's entry spans only its element, and the section around it goes on.
 */
function regionsOf(body: Element, segments: readonly Segment[], end: number): readonly Region[] {
  const starts = [...body.querySelectorAll<HTMLElement>("[data-point], :is(h2, h3, h4, h5, h6)[id]")].flatMap(
    (element) => {
      const entry = element.closest(".entry");
      const inside = segments.filter(({ node }) => (entry ?? element).contains(node));
      const first = inside[0];
      const last = inside.at(-1);
      return first && last ? [{ element, entry, start: first.start, end: last.start + last.node.length }] : [];
    },
  );
  const headings = starts.filter(({ element, entry }) => element.dataset["point"] === undefined && !entry);
  return starts.map(({ element, entry, ...span }): Region => {
    const point = element.dataset["point"];
    if (point !== undefined) return { id: point, kind: "point", ...span };
    if (entry) return { id: element.id, kind: "section", ...span };
    return {
      id: element.id,
      kind: "section",
      start: span.start,
      end: headings.find(({ start }) => start > span.start)?.start ?? end,
    };
  });
}

function toRanges(segments: readonly Segment[], { start, end }: TextSpan): readonly StaticRange[] {
  const ranges: StaticRange[] = [];
  let first: Segment | undefined;
  const covered = end <= start ? [] : segments.slice(indexAt(segments, start), indexAt(segments, end - 1) + 1);
  for (const [index, segment] of covered.entries()) {
    first ??= segment;
    const next = covered[index + 1];
    if (next && !next.apart) continue;
    ranges.push(
      new StaticRange({
        startContainer: first.node,
        startOffset: Math.max(0, start - first.start),
        endContainer: segment.node,
        endOffset: Math.min(segment.node.length, end - segment.start),
      }),
    );
    first = undefined;
  }
  return ranges;
}

/** Returns the index of the last segment that starts at or before offset `at`. */
function indexAt(segments: readonly Segment[], at: number): number {
  return Math.max(0, bisect(0, segments.length, (index) => (segments[index]?.start ?? 0) > at) - 1);
}

function toSpan(segments: readonly Segment[], text: string, range: Range): TextSpan | undefined {
  const all = segments.filter(({ node }) => range.intersectsNode(node));
  // Side note text counts only if the whole selection lies in that one side note.
  const touched = all.every(({ sideNote }) => sideNote !== undefined && sideNote === all[0]?.sideNote)
    ? all
    : all.filter(({ sideNote }) => sideNote === undefined);
  const first = touched[0];
  const last = touched.at(-1);
  if (!first || !last) return undefined;
  const start = first.start + (range.startContainer === first.node ? range.startOffset : 0);
  const end = last.start + (range.endContainer === last.node ? range.endOffset : last.node.length);
  return trimSpan(text, { start, end });
}

/** Returns a span without its surrounding white space, or undefined if nothing is left. */
export function trimSpan(text: string, { start, end }: TextSpan): TextSpan | undefined {
  while (start < end && /\s/.test(text[start] ?? "")) start++;
  while (end > start && /\s/.test(text[end - 1] ?? "")) end--;
  return start < end ? { start, end } : undefined;
}

/** Converts a static range to a live one, which can be selected or measured. */
export function toLiveRange({ startContainer, startOffset, endContainer, endOffset }: StaticRange): Range {
  const range = document.createRange();
  range.setStart(startContainer, startOffset);
  range.setEnd(endContainer, endOffset);
  return range;
}

/** Returns the selection, unless it is empty. */
export function selectedRange(): Range | undefined {
  const selection = getSelection();
  return selection && !selection.isCollapsed && selection.rangeCount > 0 ? selection.getRangeAt(0) : undefined;
}
