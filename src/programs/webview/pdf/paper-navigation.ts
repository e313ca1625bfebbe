// Takes the reader to a place in a paper, as soon as it can be found, and back again.
import { bisect } from "#base/binary-search";
import { addToGroup, memoize } from "#base/maps";
import type { FoundIdea } from "#reading/ideas/find-ideas";
import { firstLook } from "#reading/papers/plans/first-look";
import { floatWithCaptionAt, linesInFloats } from "#reading/papers/structure/floats";
import type { PdfBox } from "#reading/model/pdf-box";
import { findFootnotes } from "#reading/papers/structure/footnotes";
import type { PaperLine } from "#reading/papers/text/lines";
import { withoutLabels } from "#reading/papers/plans/plan-anchors";
import { canonicalFloatName } from "#reading/papers/references/reference";
import { ignoring } from "#programs/wire/failures";
import type { PaperRequest } from "#programs/wire/paper";
import { type HistoryDirection, navigateHistory } from "../platform/page-history";
import { announce, announceFailure } from "../ui/status";
import type { OutlineNode } from "./bookmarks";
import type { PaperParts } from "./paper-parts";

type Destination = Omit<PaperRequest, "reading" | "fromOtherPanel"> & {
  /** Whether the reader comes from another screen or panel, to which Back then returns. */
  readonly isArrival?: boolean;
  readonly idea?: FoundIdea;
  readonly link?: OutlineNode["target"];
  /** An index in the paper's lines. */
  readonly line?: number;
};

/** A line this close to the bottom of the viewport, in pixels, does not count as visible. */
const fringe = 48;
/** The reader is assumed to be this far down the viewport. */
const readingShare = 0.45;

const indexedLines = memoize((lines: readonly PaperLine[]) => {
  const pages = new Map<number, { readonly index: number; readonly box: PdfBox }[]>();
  for (const [index, line] of lines.entries()) {
    const { page, left, right, top, height } = line;
    if (!findFootnotes(lines).has(line))
      addToGroup(pages, page, { index, box: { left, right, top, bottom: top - height } });
  }
  return pages;
});

export class PaperNavigation {
  readonly #paper: PaperParts;
  /** The parts of the latest request that are waiting for the file, its text or the screen. */
  #pending: Destination = {};

  constructor(paper: PaperParts) {
    this.#paper = paper;
  }

  get isPending(): boolean {
    return (this.#pending.place ?? this.#pending.note ?? this.#pending.idea ?? this.#pending.line) !== undefined;
  }

  /** Goes to a location such as "§2.3", to a note, an idea or a search, so that Back can undo it. */
  show(destination: Destination): void {
    const { place, note, idea, isArrival = false } = destination;
    if (isArrival || (place ?? note ?? idea) !== undefined) this.recordPosition(isArrival);
    if (destination.query === "") this.#find("");
    this.#pending = { ...this.#pending, ...destination };
    announceFailure(this.resume());
  }

  /** Carries out as much of the pending request as has become possible. */
  async resume(): Promise<void> {
    const { elements, notes, viewer, state } = this.#paper;
    if (!elements.scroller.isConnected) return;
    const { page, link, ...rest } = this.#pending;
    if (state.resolver) {
      this.#pending = rest;
      if (page !== undefined) viewer.goToPage(Math.min(page, state.pages));
      const found = link && (await state.resolver.destination(link));
      const float = found && floatWithCaptionAt(state.content?.passages.floats ?? [], found);
      if (found) viewer.goToPage(found.page, float ? float.box : found);
    }
    await this.#goToPlace();
    if (!this.#paper.state.content || this.#pending.place !== undefined) return;
    const { note, query, idea, line } = this.#pending;
    this.#pending = {};
    if (line !== undefined) this.scrollToLine(line, 0.35);
    if (idea) {
      this.scrollToLine(idea.firstUse.line, 0.2);
      this.#paper.store.dispatch({ kind: "switched", data: { openIdea: { ...idea, at: idea.firstUse } } });
    }
    if (note !== undefined && !notes.reveal(note)) this.#showInList(note);
    if (query) this.#find(query);
  }

  #showInList(note: string): void {
    const { notes, store } = this.#paper;
    const { state } = notes.service;
    if (state.notes.some(({ id }) => id === note) || state.editors.some(({ draft }) => draft.key === note))
      store.dispatch({ kind: "switched", data: { listed: { note } } });
    else announce("This note no longer exists.");
  }

  #find(query: string): void {
    this.#paper.store.dispatch({ kind: "switched", data: { find: { query } } });
  }

  async #goToPlace(): Promise<void> {
    const { place } = this.#pending;
    const { resolver } = this.#paper.state;
    if (place === undefined || !resolver) return;
    const found = await resolver.find(place).catch(ignoring("it is reported like a place that is not found"));
    const { viewer, state } = this.#paper;
    // Abandon the result if the file has since been replaced, or the reader has asked for another location.
    if (resolver !== state.resolver || this.#pending.place !== place) return;
    this.#pending = { ...this.#pending, place: undefined };
    const float = state.content?.passages.floats.find(({ name }) => name === canonicalFloatName(place));
    if (float) viewer.goToPage(float.line.page, float.box);
    else if (found) viewer.goToPage(found.page, found, found.caption ? 0.7 : 0);
    else announce(`${place} was not found in this PDF.`);
  }

  /** Follows a bookmark or a link within the PDF. */
  follow(link: OutlineNode["target"]): void {
    this.recordPosition();
    this.show({ link });
  }

  goToPage(page: number): void {
    this.recordPosition();
    this.#paper.viewer.goToPage(page);
  }

  /** `lead` is the share of the viewport to leave above the line. */
  scrollToLine(index: number, lead = 0): void {
    const line = this.#paper.state.content?.passages.paper.lines[index];
    if (line) this.#paper.viewer.goToPage(line.page, line, lead);
  }

  /** Returns the indexes of the lines on screen, except for footnotes and the labels of figures. */
  visibleLines(): readonly number[] {
    const { viewer, state } = this.#paper;
    const { top: scrollTop, left: scrollLeft, height: clientHeight, width: clientWidth } = viewer.map.visible;
    const lines = state.content?.passages.paper.lines ?? [];
    const visible = viewer.map.pagesBetween(scrollTop, scrollTop + clientHeight).flatMap((page) => {
      const rectangleOf = viewer.map.converter(page);
      return (indexedLines(lines).get(page) ?? []).flatMap(({ index, box }) => {
        const { top, left, width } = rectangleOf(box);
        const x = left + width / 2 - scrollLeft;
        const y = top - scrollTop;
        return (viewer.isFitted || (x > 0 && x < clientWidth)) && y > 0 && y < clientHeight - fringe ? [index] : [];
      });
    });
    return withoutLabels(lines, visible);
  }

  /**
   * Also omits captions and tables, whose place in the file says little about what is being read. `reading` is the line
   * that the reader is assumed to have reached.
   */
  proseInView(): { readonly visible: readonly number[]; readonly reading: number | undefined } {
    const { viewer, state } = this.#paper;
    const text = state.content?.passages.paper;
    const lines = text?.lines ?? [];
    const all = this.visibleLines();
    const visible = all.filter((at) => !linesInFloats(lines).has(lines[at]) && !lines[at]?.isInMargin);
    if (text && visible.length === 0) {
      // A figure that fills the screen belongs with the line on its page that cites it.
      const figure = firstLook(text).figures.find(({ captionLines, content }) =>
        [...captionLines, ...content].some((line) => line === lines[all[0] ?? -1]),
      );
      const citing = figure?.mentions.find((at) => lines[at]?.page === figure.line.page);
      return { visible: citing === undefined ? all : [citing], reading: citing ?? all[0] };
    }
    const level = viewer.map.visible.top + readingShare * viewer.map.visible.height;
    const isBeyond = (at: number): boolean => {
      const line = lines[visible[at] ?? -1];
      return !line || viewer.map.position(line.page, line.left, line.top).top > level;
    };
    return { visible, reading: visible[bisect(0, Math.max(visible.length - 1, 0), isBeyond)] };
  }

  recordPosition(fromElsewhere = false): void {
    this.#paper.store.dispatch({ kind: "jumped", from: this.#paper.viewer.view, fromElsewhere });
  }

  /** Returns false if there is no history in that direction. */
  retrace(direction: HistoryDirection): boolean {
    const { store, viewer, host } = this.#paper;
    return navigateHistory(
      {
        history: store.state.history,
        setHistory: (history) => store.dispatch({ kind: "retraced", history }),
        here: () => viewer.view,
        goTo: (view) => viewer.goTo(view),
        goBeyond: host.goBeyond,
      },
      direction,
    );
  }
}
