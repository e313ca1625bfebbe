// Find in an open paper and in the cards on its pages: marks the matches, and steps through them.
import { collapseWhitespace } from "#base/text";
import type { TextSpan } from "#reading/anchors/searchable-text";
import { findText, hasSymbol } from "#reading/papers/quotations/find-text";
import { selectedRange } from "../notes/page-text";
import { paintHighlight } from "../platform/paint-highlight";
import { phraseRanges } from "./notes/card-text";
import type { PaperNavigation } from "./paper-navigation";
import type { PaperParts } from "./paper-parts";
import type { SearchMatch, SearchState } from "./paper-state";
import { readFormulas } from "./read-formulas";

/** Matches are marked on this many pages on either side of the current one. */
const nearPages = 3;
const queryLengthMax = 200;

export class PaperFind {
  readonly #paper: PaperParts;
  readonly #navigation: PaperNavigation;
  /** The offset of the selection from which the next search starts. */
  #selectedAt: number | undefined;
  #query = "";

  constructor(paper: PaperParts, navigation: PaperNavigation) {
    this.#paper = paper;
    this.#navigation = navigation;
  }

  get current(): SearchMatch | undefined {
    const { search } = this.#paper.state;
    return search?.matches[search.current];
  }

  /** The current match, unless it is in a card. */
  get match(): TextSpan | undefined {
    return this.current?.note === undefined ? this.current : undefined;
  }

  /** Opens the field, with the selected words if there are a few. */
  open(): void {
    const { store, state } = this.#paper;
    const range = selectedRange();
    const span = range && state.content?.textLayers.exactSpan(range);
    const words = span && span.end - span.start <= queryLengthMax && state.content?.passages.plainText(span);
    this.#selectedAt = words ? span.start : undefined;
    store.dispatch({ kind: "switched", data: { find: { query: collapseWhitespace(words || "") } } });
  }

  /** Goes to the first match from the selection or the top of the page on. An empty query clears the matches. */
  search(query: string): void {
    this.#query = query;
    this.#find(query);
    if (hasSymbol(query)) void this.#findInFormulas(query);
  }

  /** Searches again once the pages' glyphs have been read. */
  async #findInFormulas(query: string): Promise<void> {
    const { content } = this.#paper.state;
    if (!content) return;
    const isWanted = (): boolean => query === this.#query && this.#paper.state.search !== undefined;
    const { size } = content.passages.formulas;
    for (const start of content.passages.paper.pages)
      if (isWanted()) await readFormulas(content.pdf, content.passages, { start, end: start + 1 });
    if (isWanted() && content.passages.formulas.size > size) this.#find(query);
  }

  #find(query: string): void {
    const { state, viewer, notes } = this.#paper;
    const passages = state.content?.passages;
    if (!passages || query.trim() === "") return this.#show(undefined);
    // Back returns to where the search began, however many matches it has visited.
    if (!state.search) this.#navigation.recordPosition();
    const matches = [...findText(passages, query), ...notes.cardsContaining(query)].toSorted(
      (one, other) => one.start - other.start,
    );
    const from = this.#selectedAt ?? passages.paper.pages[viewer.view.page - 1] ?? 0;
    this.#selectedAt = undefined;
    const next = matches.findIndex(({ start }) => start >= from);
    this.#show({ matches, current: Math.max(next, 0) });
  }

  step(by: 1 | -1): void {
    const { matches = [], current = 0 } = this.#paper.state.search ?? {};
    if (matches.length > 0) this.#show({ matches, current: (current + by + matches.length) % matches.length });
  }

  /** Call this after a text layer has been rendered, and after the state has changed. */
  paint(): void {
    const { search, content, currentPage } = this.#paper.state;
    const pages = content?.passages.paper.pages ?? [];
    const from = pages[currentPage - 1 - nearPages] ?? 0;
    const to = pages[currentPage + nearPages] ?? Infinity;
    const { current } = this;
    const near = search?.matches.filter((each) => each !== current && each.start >= from && each.start < to) ?? [];
    paintHighlight(
      "find",
      near.flatMap((match) => this.#rangesOf(match)),
    );
    paintHighlight("find-current", current ? this.#rangesOf(current) : []);
  }

  #rangesOf(match: SearchMatch): readonly StaticRange[] {
    const { state, elements } = this.#paper;
    if (match.note === undefined) return state.content?.textLayers.ranges(match) ?? [];
    const selector = `[data-note="${CSS.escape(match.note)}"] > .note-body`;
    const body = elements.inline.querySelector(selector) ?? elements.notes.querySelector(selector);
    return body ? phraseRanges(body, this.#query) : [];
  }

  #show(search: SearchState | undefined): void {
    const { store, viewer, notes } = this.#paper;
    store.dispatch({ kind: "switched", data: { search } });
    const { current, match } = this;
    notes.showFound(current?.note);
    if (current && !match) {
      this.paint();
      // A long note's match may be far below the top of its card.
      const words = this.#rangesOf(current)[0]?.startContainer.parentElement;
      if (words?.closest(".inline-notes")) words.scrollIntoView({ block: "nearest", behavior: "instant" });
    }
    const { content } = store.state;
    if (!match || !content) return;
    const rendered = content.textLayers.ranges(match)[0]?.startContainer.parentElement;
    if (rendered?.isConnected) return viewer.reveal(rendered);
    const position = content.passages.paper.characterAt(match.start);
    const piece = position && content.passages.paper.pieceOf(position);
    if (position && piece) viewer.goToPage(position.page, { left: piece.x, top: piece.y + piece.height }, 0.3);
  }
}
