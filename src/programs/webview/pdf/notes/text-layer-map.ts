// Maps between a paper's text and the text layers of the pages that are currently rendered.
import { getOrInsert } from "#base/maps";
import { type SearchableText, type TextSpan, expandToWords } from "#reading/anchors/searchable-text";
import type { Quote } from "#reading/model/note";
import { findUnchanged, type FollowedPassage, followPassage } from "#reading/papers/quotations/follow-passage";
import type { CharacterPosition } from "#reading/papers/text/paper-text";
import type { PassageFinder, PieceSpan } from "#reading/papers/quotations/passages";
import type { Passage } from "../../notes/note-location";
import type { PassageText } from "../../notes/note-slots";
import { trimSpan } from "../../notes/page-text";
import { linesOf } from "../page-highlights";
import type { RenderedPage } from "../viewer";

export class TextLayerMap implements PassageText {
  readonly #renderedPages = new Map<number, RenderedPage>();
  /** Cached so that a range keeps its identity until a page is rendered again. */
  readonly #ranges = new Map<string, readonly StaticRange[]>();
  readonly #spanCache = new Map<string, TextSpan | undefined>();
  readonly #followed = new Map<string, FollowedPassage>();

  constructor(readonly passages: PassageFinder) {}

  get searched(): SearchableText {
    return this.passages.searched;
  }

  passageAt(span: TextSpan): Passage {
    const page = this.passages.paper.characterAt(span.start)?.page ?? 1;
    return { kind: "passage", page, quote: this.passages.quote(span) };
  }

  /** Registers a page whose text layer was just rendered. */
  addPage(page: RenderedPage): void {
    this.#renderedPages.set(page.number, page);
    // `isConnected` would not do, because the whole paper is detached while another part of the session is shown.
    for (const [number, { element }] of this.#renderedPages)
      if (!element.parentNode) this.#renderedPages.delete(number);
    this.#ranges.clear();
  }

  /** Returns the element of a text piece or, since empty pieces have none, of a neighbour. */
  elementNear(page: number, piece: number): HTMLElement | undefined {
    const { words = [] } = this.#renderedPages.get(page) ?? {};
    return [words[piece], words[piece - 1], words[piece + 1]].find((word) => word?.isConnected);
  }

  /** Finds an unedited quotation, looking first on the page that it cites. */
  locate(quote: Quote, page: number): TextSpan | undefined {
    const key = `${page} ${quote.start} ${quote.exact}`;
    if (!this.#spanCache.has(key)) this.#spanCache.set(key, findUnchanged(this.passages, quote, page));
    return this.#spanCache.get(key);
  }

  /** Finds a quotation even if it has been reworded, which may be slow. */
  follow({ quote, page = 1, isSameFile }: Passage): FollowedPassage {
    const key = `${page} ${quote.start} ${isSameFile} ${quote.exact}`;
    return getOrInsert(this.#followed, key, () => followPassage(this.passages, quote, page, isSameFile));
  }

  /** Returns the character at an offset in a text node of a text layer. */
  characterAt(node: Node, offset: number): CharacterPosition | undefined {
    const { number: page = 0, words = [] } =
      [...this.#renderedPages.values()].find(({ element }) => element.contains(node)) ?? {};
    const piece = words.findIndex((word) => word.contains(node));
    const word = words[piece];
    return word && { page, piece, offset: offsetIn(word, node, offset) };
  }

  /** Returns the whole words that a DOM range touches; undefined if there are none. */
  span(range: Range): TextSpan | undefined {
    const span = this.exactSpan(range);
    return span && expandToWords(this.passages.paper.text, span);
  }

  /** Returns the characters that a DOM range covers, without surrounding white space. */
  exactSpan(range: Range): TextSpan | undefined {
    const touched = this.#wordsIn(range);
    const first = touched[0];
    const last = touched.at(-1);
    if (!first || !last) return undefined;
    const { paper } = this.passages;
    const offset = (word: HTMLElement, node: Node, at: number, otherwise: number): number =>
      word.contains(node) ? offsetIn(word, node, at) : otherwise;
    const start = paper.offsetOf({ ...first, offset: offset(first.word, range.startContainer, range.startOffset, 0) });
    const end = paper.offsetOf({ ...last, offset: offset(last.word, range.endContainer, range.endOffset, Infinity) });
    return trimSpan(paper.text, { start, end });
  }

  /** Returns the words in a DOM range that are no part of a span, such as those of a figure that interrupts it. */
  wordsBesides(range: Range, span: TextSpan): readonly HTMLElement[] {
    const own = new Set(this.passages.piecesOf(span).map(({ page, piece }) => `${page} ${piece}`));
    return this.#wordsIn(range).flatMap(({ page, piece, word }) => (own.has(`${page} ${piece}`) ? [] : word));
  }

  #wordsIn(range: Range): readonly { readonly page: number; readonly piece: number; readonly word: HTMLElement }[] {
    return [...this.#renderedPages.values()]
      .filter(({ element }) => range.intersectsNode(element))
      .toSorted((one, other) => one.number - other.number)
      .flatMap(({ number, words }) =>
        words.flatMap((word, piece) =>
          word.isConnected && word.textContent !== "" && range.intersectsNode(word)
            ? [{ page: number, piece, word }]
            : [],
        ),
      );
  }

  /** Returns the DOM ranges of a span on the rendered pages: one per page, and more if a figure interrupts it. */
  ranges(span: TextSpan): readonly StaticRange[] {
    const key = `${span.start} ${span.end}`;
    return getOrInsert(this.#ranges, key, () => this.passages.parts(span).flatMap((part) => this.#rangesOf(part)));
  }

  /** Returns the boxes of a span in the window, on the rendered pages. */
  boxes(span: TextSpan): readonly DOMRect[] {
    return this.ranges(span).flatMap((range) => linesOf(range));
  }

  #rangesOf(part: TextSpan): readonly StaticRange[] {
    const pieces = this.passages.piecesOf(part);
    const inOrder = [...this.#renderedPages.values()].toSorted((one, other) => one.number - other.number);
    return inOrder.flatMap(({ number, element, words }) => {
      const pagePieces = pieces.filter(({ page, piece }) => page === number && element.contains(words[piece] ?? null));
      const boundary = (each: PieceSpan | undefined, side: "from" | "to"): Boundary | undefined => {
        const word = each && words[each.piece];
        return each && word && boundaryAt(word, each[side]);
      };
      const start = boundary(pagePieces[0], "from");
      const end = boundary(pagePieces.at(-1), "to");
      if (!start || !end) return [];
      const [startContainer, startOffset] = start;
      const [endContainer, endOffset] = end;
      return [new StaticRange({ startContainer, startOffset, endContainer, endOffset })];
    });
  }
}

function offsetIn(word: HTMLElement, node: Node, offset: number): number {
  const range = document.createRange();
  range.selectNodeContents(word);
  range.setEnd(node, offset);
  return range.toString().length;
}

type Boundary = readonly [node: Text, offset: number];

const boundaryAt = ({ firstChild: text }: HTMLElement, offset: number): Boundary | undefined =>
  text instanceof Text ? [text, Math.min(offset, text.length)] : undefined;
