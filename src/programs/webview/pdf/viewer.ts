// Wraps the pdf.js viewer, which renders the pages near the viewport and discards the others.
import { AnnotationEditorType, AnnotationMode, type PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
// The legacy build of the library brings the polyfills. That of the viewer would only test for them all again.
import { EventBus, LinkTarget, PDFViewer } from "pdfjs-dist/web/pdf_viewer.mjs";
import { clamp } from "#base/numbers";
import type { ChapterExtent } from "#reading/papers/books/chapter-extent";
import type { PaperFloat } from "#reading/papers/structure/floats";
import type { MeasuredPaper } from "#reading/papers/layout/page-content";
import { measurePaper, type PagePoint } from "#reading/papers/layout/page-geometry";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { type PaperViewport, topOfPage } from "#programs/wire/paper-viewport";
import { debounce } from "../platform/debounce";
import { onResolutionChange } from "../platform/resolution";
import { markFigures } from "./dark-figures";
import { extractSample } from "./extract-text";
import { Links } from "./links";
import { PageMap } from "./page-map";
import { nameAnnotations, namePage, noTranslator } from "./page-names";
import { isRendered, type PageView, sizeOf } from "./page-view";
import type { PaintedPage } from "./painter/messages";
import { isBlank, PagesInView } from "./pages-in-view";
import { layoutKey, recallLayout, rememberLayout } from "./stream/layout-memory";
import { PageStacks, type WantedGap } from "./stream/page-stacks";
import { prefersStream, streamChoice } from "./stream/stream-choice";
import { moveCommentsWithAnnotations, moveLayers, scaleLayers } from "./stream/move-layers";
import { stickyNotesOn } from "./stream/read-ink";
import { recordDensity } from "./stream/show-stack";
import { keepingSelection, steadySelection } from "./steady-selection";
import { adaptTextLayer, linkAnnotationsToText } from "./text-layer";

interface ViewerEvents {
  /** The scroll position or zoom level has changed. */
  readonly moved: (currentPage: number) => void;
  /** The scroll position has changed, other than through a change of size. */
  readonly scrolled: () => void;
  /** A point is about to be scrolled into view. */
  readonly aimed: (point: PagePoint) => void;
  /** A link within the PDF was clicked. */
  readonly linked: (destination: string | readonly unknown[]) => void;
  /** The pages have changed size or position. */
  readonly laidOut: () => void;
  /** The reader has tried to zoom into a column that already fills the viewport. */
  readonly filled: () => void;
  /** A page's text layer has been rendered. */
  readonly drawn: (page: RenderedPage) => void;
}

export interface RenderedPage {
  /** 1-based. */
  readonly number: number;
  readonly element: HTMLElement;
  /** The element of each text piece, in pdf.js's order. */
  readonly words: readonly HTMLElement[];
}

/** A point that is held at a fixed distance, in pixels, from the viewport's corner. Without `top`, it is the page's. */
interface Anchor {
  readonly page: number;
  readonly left: number;
  readonly top: number | undefined;
  readonly above: number;
  readonly before: number;
}

interface PageEvent {
  readonly source: PageView;
  readonly isDetailView?: boolean;
}

interface RenderingQueue {
  /** Returns the page to draw next. */
  getHighestPriority(visible: { readonly ids: ReadonlySet<number> }, ...rest: readonly unknown[]): PageView | null;
}

const zoomStep = 1.15;
/** The limits of pdf.js's own zoom. */
const scaleRange = [0.1, 25] as const;
/** The scroll distance that zooms by a factor of e. */
const wheelPixels = 300;
/** The most that one wheel event can count for, in pixels. */
const wheelMax = 60;
/** The height of a line, for wheel events that are measured in lines. */
const linePixels = 20;

/** Smaller images, in PDF units, are glyphs or ornaments. */
const figureSizeMin = 24;

const pixelsPerUnit = 96 / 72;
/** The space left above a destination, in pixels. */
const headroom = 20;
/** The height of a long sentence, in pixels. */
const passageHeight = 130;
/** The size beyond which the type of a fitted column does not grow, in pixels. */
const columnTextSizeMax = 21;
/** Changes of width that are closer together than this are one drag, and the pages are redrawn when it ends. */
const dragPauseMs = 150;
const firstPage = topOfPage(1);
/** The longest that a page's text layer and measurement wait for the other visible pages. */
const neighbourWaitMs = 500;

export class PaperViewer {
  readonly map: PageMap;
  readonly inView: PagesInView;
  events: Partial<ViewerEvents> = {};
  readonly #bus = new EventBus();
  readonly #links: Links;
  readonly #viewer: PDFViewer;
  readonly #container: HTMLElement;
  #view: PaperViewport;
  #floats: readonly PaperFloat[] = [];
  /** Whether the zoom level follows the container's width. */
  #isFitted = true;
  /** A column's lines cannot wrap, so it grows only until it fills the viewport. */
  #scaleMax = Infinity;
  #streamChoice = streamChoice.get();
  #hasGuide: boolean | undefined;
  #layoutKey = "";
  /** The document that `show` was last given. */
  #opening: PDFDocumentProxy | undefined;
  /** The pages whose content has yet to follow their gaps. */
  readonly #outdated = new WeakSet<PageView>();
  #isResizing = false;
  /** Set while `#relayout` runs, which reports all of its changes together. */
  #isLayingOut = false;
  /** The last anchor, which holds for as long as the reader stays at the scroll position that it produced. */
  #held: { readonly anchor: Anchor; readonly scrollTop: number; readonly height: number } | undefined;
  /** The scroll position that the last change of size produced. */
  #fittedTop: number | undefined;
  /** Wheel movement that has not been applied yet, in pixels. */
  #pendingWheelDelta = 0;
  /** Resolves when the first page of the current document has been rendered. */
  firstDrawn: Promise<void> = Promise.resolve();

  /** `container` must have a child element, which receives the pages. */
  constructor(container: HTMLDivElement, view: PaperViewport | undefined) {
    this.#view = view ?? firstPage;
    this.#container = container;
    this.#links = new Links({ eventBus: this.#bus, externalLinkTarget: LinkTarget.NONE, ignoreDestinationZoom: true });
    this.#links.linked = (destination) => this.events.linked?.(destination);
    this.#viewer = new PDFViewer({
      container,
      eventBus: this.#bus,
      linkService: this.#links,
      l10n: noTranslator,
      annotationMode: AnnotationMode.ENABLE,
      annotationEditorMode: AnnotationEditorType.DISABLE,
      imagesRightClickMinSize: figureSizeMin,
      removePageBorders: true,
      enableAutoLinking: false,
      // pdf.js would draw the selection where the text is printed, not where the stream shows it.
      enableSelectionRendering: false,
      // Our stylesheet draws the icons of sticky notes, so nothing is fetched.
      imageResourcesPath: "data:,",
    });
    // pdf.js drops the selection whenever it rescales, which it does unasked as the pages are fitted.
    this.#viewer.clearSelection = () => {};
    this.#links.setViewer(this.#viewer);
    this.map = new PageMap(this.#viewer);
    this.inView = new PagesInView(this.map);
    this.#drawVisiblePagesFirst();
    this.#listen();
    steadySelection(container);
    moveCommentsWithAnnotations(container);
    this.#followSize();
    container.addEventListener("scroll", () => {
      this.map.forgetScroll();
      if (!container.isConnected || container.scrollTop === this.#fittedTop) return;
      this.#fittedTop = undefined;
      this.#viewer.update();
      this.events.scrolled?.();
    });
    container.addEventListener("wheel", (event) => this.#zoomBy(event), { passive: false });
    onResolutionChange(() => this.#viewer.refresh());
  }

  /** pdf.js starts on the next page as soon as the visible ones are rendered, which is before they are sliced. */
  #drawVisiblePagesFirst(): void {
    const queue = this.#viewer.renderingQueue as RenderingQueue;
    const next = queue.getHighestPriority.bind(queue);
    let retry: Promise<void> | undefined;
    queue.getHighestPriority = (visible, ...rest) => {
      const view = next(visible, ...rest);
      if (!view || visible.ids.has(view.id)) return view;
      // After a change of size, a page's stretched slices do until it is in view.
      if (view.div.querySelector(".slices")) return null;
      if (this.inView.areSharp) return view;
      retry ??= this.inView.untilSharp().then(() => {
        retry = undefined;
        if (this.inView.areSharp) this.#viewer.update();
      });
      return null;
    };
  }

  #followSize(): void {
    let width = 0;
    let isDragging = false;
    const endDrag = debounce(() => {
      const isStale = this.#isResizing;
      isDragging = false;
      this.#isResizing = false;
      if (isStale) this.#relayout();
    }, dragPauseMs);
    // pdf.js resizes a page without an event when it learns that page's own size.
    new ResizeObserver(() => this.map.forgetLayout()).observe(this.#viewer.viewer ?? this.#container);
    new ResizeObserver(() => {
      this.map.forgetLayout();
      const before = width;
      width = this.#container.offsetWidth;
      // The viewer is detached from the document while its page shows something else.
      if (!this.#container.isConnected) return;
      if (before > 0 && width !== before) {
        this.#isResizing = isDragging;
        isDragging = true;
        endDrag();
      }
      this.#relayout();
    }).observe(this.#container, { box: "border-box" });
  }

  get pages(): number {
    return this.#viewer.pagesCount;
  }
  get isFitted(): boolean {
    return this.#isFitted;
  }
  get view(): PaperViewport {
    return this.#view;
  }

  /**
   * Shows a document at the current position, or at the start of `chapter` if that is outside it. Resolves when its
   * pages have been laid out.
   */
  async show(document: PDFDocumentProxy, chapter?: ChapterExtent): Promise<void> {
    const view = chapter && !chapter.pages.includes(this.view.page) ? startOfChapter(chapter) : this.view;
    this.#opening = document;
    // The document may have been drawn before anybody was listening.
    if (document === this.#viewer.pdfDocument)
      return this.map.views.forEach((page) => page.div.querySelector(".endOfContent") && this.#reportText(page));
    const once = (event: string): Promise<void> =>
      new Promise((resolve) => {
        this.#bus.on(event, () => resolve(), { once: true });
      });
    const key = await layoutKey(document, chapter);
    const layout = recallLayout(key);
    const stacks = layout?.pages.some(({ page }) => page === view.page)
      ? new PageStacks(layout.geometry, layout.pages)
      : await sampleStacks(document, Math.min(view.page, document.numPages), chapter);
    if (document !== this.#opening) return;
    this.#floats = [];
    this.map.stacks = undefined;
    this.#held = undefined;
    const sized = once("pagesinit");
    this.firstDrawn = once("pagerendered");
    this.#links.setDocument(document);
    this.#viewer.setDocument(document);
    await sized;
    if (document !== this.#opening) return;
    this.#layoutKey = key;
    this.#hasGuide ??= layout?.hasGuide;
    this.map.stacks = stacks;
    // A book's pages load as they come into view, and until then have the size of its cover.
    const own = chapter ? this.map.views.slice(chapter.first - 1, chapter.last) : [];
    await Promise.allSettled(own.map(async (page) => page.pdfPage ?? page.setPdfPage(await document.getPage(page.id))));
    this.goTo(view);
  }

  /** Stores the layout of the pages around the viewport, so that the paper reopens as it is. */
  rememberLayout(): void {
    const { stacks, views } = this.map;
    const { page } = this.#view;
    const pages = views.slice(Math.max(page - 2, 0), page + 2).flatMap((view) => stacks?.memoryOf(view) ?? []);
    if (!stacks || pages.length === 0) return;
    const geometry = { ...stacks.geometry, middles: [...stacks.geometry.middles] };
    rememberLayout(this.#layoutKey, { geometry, pages, hasGuide: this.#hasGuide === true });
  }

  /** Moves the pages to another element, and restores the position and the selection, which a move resets. */
  moveInto(parent: HTMLElement): void {
    const { isConnected, scrollTop, scrollLeft } = this.#container;
    keepingSelection(this.#container, () => parent.append(this.#container));
    this.map.forgetLayout();
    // A file that opened while the pages were detached was never laid out.
    if (!isConnected) {
      this.goTo(this.#view);
      return this.map.views.forEach(linkAnnotationsToText);
    }
    this.scrollTo(scrollTop, scrollLeft);
    this.#relayout();
  }

  goTo({ page, left, top, scale, offset = 0 }: PaperViewport): void {
    this.#view = { page, left, top, scale, ...(offset !== 0 && { offset }) };
    if (this.pages === 0 || !this.#container.isConnected) return;
    const point = { page: Math.min(page, this.pages), left, top };
    this.#isFitted = scale === "page-width";
    if (scale !== "page-width") this.#viewer.currentScale = scale;
    this.#fit();
    this.map.forgetLayout();
    this.events.aimed?.(point);
    this.#hold({ ...point, top: top === firstPage.top ? undefined : top, above: -offset, before: 0 });
    this.#reportLayout();
  }

  /** Scrolls to the top of a page, or to a point on it. `lead` is the share of the viewport to leave above that. */
  goToPage(
    page: number,
    { left = 0, top }: { readonly left?: number; readonly top?: number | undefined } = {},
    lead = 0,
  ): void {
    this.events.aimed?.({ page, left, top: top ?? Infinity });
    const above = top === undefined ? 0 : headroom + lead * this.#container.clientHeight;
    this.#hold({ page, left, top, above, before: headroom });
  }

  /** Keeps a point at its present height in the viewport when the pages are next rearranged. */
  holdInPlace({ page, left, top }: PagePoint): void {
    const { scrollTop, scrollLeft } = this.#container;
    const { x, y } = this.map.rectangle(page, { left, right: left, top, bottom: top });
    this.#hold({ page, left, top, above: y - scrollTop, before: x - scrollLeft });
  }

  #hold(anchor: Anchor): void {
    const { page, left, top, above, before } = anchor;
    const { x } = this.map.rectangle(page, { left, right: left, top: top ?? 0, bottom: top ?? 0 });
    const y = this.map.position(page, left, top).top - above;
    // Setting the position, even to its current value, would interrupt smooth scrolling.
    if (this.#isFitted && Math.abs(y - this.#container.scrollTop) < 1) this.#viewer.update();
    else this.scrollTo(y, x - before);
    this.#held = { anchor, scrollTop: this.#container.scrollTop, height: this.#container.clientHeight };
  }

  /** Returns the point that must stay in place: the last destination, or else whatever is at the top. */
  #anchor(changing: PageView | undefined): Anchor {
    const { scrollTop, scrollLeft, clientHeight } = this.#container;
    const held = this.#held?.scrollTop === scrollTop ? this.#held : undefined;
    // A viewport that has become shorter must still show the point, and the passage that starts there.
    const aboveMax = held && clientHeight < held.height ? Math.max(clientHeight - passageHeight, 4) : Infinity;
    if (held) return { ...held.anchor, above: Math.min(held.anchor.above, aboveMax) };
    this.#viewer.update();
    const { page, left, top } = this.#view;
    const own = this.map.viewOf(page)?.div;
    const isOwnBlank = own !== undefined && isBlank(own);
    // A reader who scrolls up into a page that is still being measured is looking at the page below it.
    const next = changing?.id === page || isOwnBlank ? this.map.viewOf(page + 1)?.div : undefined;
    if (next && next.offsetTop < scrollTop + clientHeight)
      return { page: page + 1, left, top: undefined, above: next.offsetTop - scrollTop, before: 0 };
    // A blank page has no text to hold, and the point may turn out to be in a figure that moves down the column.
    if (isOwnBlank) return { page, left, top: undefined, above: own.offsetTop - scrollTop, before: 0 };
    const { x, y } = this.map.rectangle(page, { left, right: left, top, bottom: top });
    return {
      page,
      left,
      top: scrollTop === 0 ? undefined : top,
      above: scrollTop && y - scrollTop,
      before: x - scrollLeft,
    };
  }

  /** Makes a change to the pages' sizes, or to that of one page, and refits them without moving the text. */
  #relayout(change?: () => void, changing?: PageView): void {
    const anchor = this.pages > 0 && this.#container.isConnected ? this.#anchor(changing) : undefined;
    const { scrollTop } = this.#container;
    this.#isLayingOut = true;
    try {
      change?.();
      if (!anchor) return;
      if (!this.#isResizing) this.#fit();
    } finally {
      this.#isLayingOut = false;
      this.map.forgetLayout();
    }
    this.#hold(anchor);
    if (this.#container.scrollTop !== scrollTop) this.#fittedTop = this.#container.scrollTop;
    this.#reportLayout();
  }

  #reportLayout(): void {
    this.map.layoutCount++;
    this.events.laidOut?.();
  }

  /** Takes pixels. Fitted pages are not scrolled sideways. */
  scrollTo(top: number, left = this.#container.scrollLeft): void {
    this.#container.scrollTo({ top, left: this.#isFitted ? 0 : left, behavior: "instant" });
    this.map.forgetScroll();
    // pdf.js would note the position only in the next frame, and a change of scale before then restores the old one.
    this.#viewer.update();
  }

  /** Scrolls to an element of a text layer, unless it is in view. */
  reveal(element: Element): void {
    const view = this.map.viewHolding(element);
    if (!view) return;
    if (this.#outdated.has(view)) this.#showPage(view);
    const box = element.getBoundingClientRect();
    const visible = this.#container.getBoundingClientRect();
    const middle = box.left + box.width / 2;
    const isInView =
      box.top > visible.top && box.bottom < visible.bottom && middle > visible.left && middle < visible.right;
    const { x, y } = view.div.getBoundingClientRect();
    const isProvisional = this.map.isStream && !this.map.stacks?.isMeasured(view);
    if (!isInView || isProvisional) this.goToPage(view.id, this.map.pointAt(view, box.left - x, box.top - y), 0.3);
  }

  zoom(to: "in" | "out" | "page-width"): void {
    if (to === "in" && this.#viewer.currentScale >= this.#scaleMax) return this.events.filled?.();
    this.#relayout(() => {
      const scale = this.#viewer.currentScale * (to === "in" ? zoomStep : 1 / zoomStep);
      this.#isFitted = to === "page-width";
      // Rounding must not leave a last step that is too small to see.
      if (!this.#isFitted)
        this.#viewer.currentScale = scale > 0.99 * this.#scaleMax ? this.#scaleMax : clamp(scale, ...scaleRange);
    });
  }

  /** Zooms in beyond a column's width, which takes whole pages. */
  magnifyPages(): void {
    this.#streamChoice = false;
    this.#scaleMax = Infinity;
    this.zoom("in");
  }

  /** Zooms around the pointer on Ctrl+wheel, which is also how browsers report a pinch. */
  #zoomBy(event: WheelEvent): void {
    if (!event.ctrlKey || this.pages === 0) return;
    event.preventDefault();
    const pixels = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? event.deltaY : event.deltaY * linePixels;
    this.#pendingWheelDelta += clamp(pixels, -wheelMax, wheelMax);
    const scaleFactor = Math.exp(-this.#pendingWheelDelta / wheelPixels);
    // The scale changes in steps of 0.01, so smaller movements accumulate.
    if (Math.abs(scaleFactor - 1) * this.#viewer.currentScale < 0.01) return;
    this.#pendingWheelDelta = 0;
    if (scaleFactor > 1 && this.#viewer.currentScale >= this.#scaleMax) return this.events.filled?.();
    if (this.map.isStream) this.#isFitted = false;
    if (this.#isFitted) this.#relayout(() => (this.#isFitted = false));
    this.#viewer.updateScale({ scaleFactor, drawingDelay: 400, origin: [event.clientX, event.clientY] });
  }

  /** Arranges the pages for the viewport's width, and fits them to it unless the user has chosen a zoom level. */
  #fit(): void {
    const { stacks } = this.map;
    const { clientWidth, classList } = this.#container;
    const view = this.map.viewOf(this.#viewer.currentPageNumber);
    if (!view || clientWidth === 0) return;
    // An article has no pages to show, so its column may also grow beyond the viewport.
    const isArticle = stacks?.geometry.isArticle === true;
    const isStream =
      stacks !== undefined &&
      (isArticle || (this.#streamChoice ?? prefersStream(stacks.geometry, clientWidth, this.#hasGuide === true)));
    classList.toggle("stream", isStream);
    // Reading the width after arranging would lay the pages out at a scale that is about to be replaced.
    const available = this.#viewer.viewer?.clientWidth ?? clientWidth;
    const arrangement = isStream ? "stream" : this.#isFitted ? "cropped" : "pages";
    if (stacks && stacks.arrangement !== arrangement) {
      stacks.arrange(arrangement);
      for (const each of this.map.views) this.#showPage(each);
    }
    const scaleOf = (unit: number): number =>
      Math.floor((1000 * unit) / (pixelsPerUnit * view.viewport.userUnit)) / 1000;
    const filling = scaleOf(available / (stacks?.width ?? sizeOf(view).width));
    const fitted = Math.min(filling, isStream ? scaleOf(columnTextSizeMax / stacks.geometry.textSize) : Infinity);
    this.#scaleMax = isStream && !isArticle ? filling : Infinity;
    const isFull = this.#viewer.currentScale >= this.#scaleMax;
    this.#isFitted ||= isFull && fitted === filling;
    if (this.#isFitted || isFull) this.#viewer.currentScale = this.#isFitted ? fitted : filling;
  }

  /** Supplies the layout and the figures of the current document, once they have been read. */
  setPaper(paper: MeasuredPaper | undefined, floats: readonly PaperFloat[]): void {
    this.#relayout(() => {
      this.#floats = floats;
      if (!paper) return this.#showWholePages();
      this.map.stacks ??= new PageStacks(paper.geometry);
      this.map.stacks.setPaper(paper, this.map.views);
      if (this.map.stacks.arrangement !== "pages") for (const view of this.map.views) this.#showPage(view);
    });
    for (const view of this.map.views.filter(isRendered)) void this.#measure(view);
  }

  /** Gives up a layout that a few pages suggested, if the document as a whole has too little running text for one. */
  #showWholePages(): void {
    if (!this.map.stacks) return;
    this.map.stacks.arrange("pages");
    for (const view of this.map.views) this.#showPage(view);
    this.map.stacks = undefined;
  }

  /** Shows this paper and later ones as one stream, or as pages. A zoom level suits only one of the two. */
  chooseStream(isOn: boolean): void {
    streamChoice.set(isOn);
    this.#streamChoice = isOn;
    this.zoom("page-width");
  }

  /** Whether a guide takes the place of the margin, which favours one stream. */
  setHasGuide(hasGuide: boolean): void {
    if (hasGuide !== this.#hasGuide) this.#relayout(() => (this.#hasGuide = hasGuide));
  }

  /** Sets classes that change the room beside the pages, and refits the pages without moving the text. */
  setMargins(classes: Readonly<Record<string, boolean>>): void {
    const { classList } = this.#container;
    const changed = Object.entries(classes).filter(([name, isOn]) => classList.contains(name) !== isOn);
    if (changed.length > 0) this.#relayout(() => changed.map(([name]) => classList.toggle(name)));
  }

  /** Opens these gaps in the stream, by page, and closes all others. */
  setGaps(wanted: ReadonlyMap<number, readonly WantedGap[]>): void {
    const { stacks } = this.map;
    if (!stacks) return;
    const keyOf = (gaps: readonly WantedGap[] = []): string => gaps.map(({ id, pixels }) => `${id} ${pixels}`).join();
    const changed = [...new Set([...stacks.gaps.keys(), ...wanted.keys()])].filter(
      (page) => keyOf(wanted.get(page)) !== keyOf(stacks.gaps.get(page)),
    );
    for (const page of changed) stacks.gaps.set(page, wanted.get(page) ?? []);
    if (changed.length > 0) this.#relayout(() => this.#resizePages(changed));
  }

  /** Makes room for these pages' gaps. The content of each moves once it is near the viewport. */
  #resizePages(pages: Iterable<number>): void {
    for (const view of [...pages].flatMap((page) => this.map.viewOf(page) ?? [])) {
      this.map.stacks?.resize(view);
      this.#outdated.add(view);
    }
    this.map.forgetLayout();
  }

  #showOutdatedNearby(): void {
    const { top, bottom, height } = this.map.visible;
    for (const page of this.map.pagesBetween(top - height, bottom + height)) {
      const view = this.map.viewOf(page);
      if (view && this.#outdated.has(view)) this.#showPage(view);
    }
  }

  async #measure(view: PageView): Promise<void> {
    const { stacks } = this.map;
    // A page that is only drawn again keeps its layout.
    if (stacks?.hasReadInk(view)) return this.#showPage(view);
    // A small page is rendered again for its ink. Outside the stream it is legible already, so visible pages go first.
    if (stacks && !this.map.isStream && !(view.pdfPage as PaintedPage | null)?.paintedInk)
      await this.inView.untilSharp(neighbourWaitMs);
    await stacks?.measure(view);
    if (stacks === this.map.stacks && view === this.map.viewOf(view.id))
      this.#relayout(() => this.#showPage(view), view);
  }

  #showPage(view: PageView): void {
    this.#outdated.delete(view);
    const before = this.map.stacks?.stackOf(view);
    this.map.stacks?.show(view);
    if (before !== this.map.stacks?.stackOf(view)) this.map.forgetLayout();
    if (view.canvas) markFigures(view, this.map.stackOf(view), this.#floats);
    this.inView.check();
  }

  #reportText({ id, div, textLayer }: PageView): void {
    this.events.drawn?.({ number: id, element: div, words: textLayer?.highlighter?.textDivs ?? [] });
  }

  #listen(): void {
    this.#bus.on("updateviewarea", ({ location }: { readonly location: { readonly pageNumber: number } }) => {
      const view = this.map.viewOf(location.pageNumber);
      if (!view || !this.#container.isConnected) return;
      this.map.forgetScroll();
      const { left: scrollLeft, top: scrollTop } = this.map.visible;
      const corner = this.map.position(view.id, 0, undefined);
      const point = this.map.pointAt(view, scrollLeft - corner.left, scrollTop - corner.top);
      const offset = this.map.isStream
        ? Math.round(scrollTop - this.map.position(view.id, point.left, point.top).top)
        : 0;
      this.#view = {
        ...point,
        ...(offset !== 0 && { offset }),
        scale: this.#isFitted ? "page-width" : this.#viewer.currentScale,
      };
      if (!this.#isLayingOut) this.#showOutdatedNearby();
      this.events.moved?.(this.#viewer.currentPageNumber);
      this.inView.check();
    });
    this.#bus.on("scalechanging", () => {
      this.map.forgetLayout();
      const rescale = (): void => {
        // A note keeps its size in pixels, so its gap changes in the page's units.
        this.#resizePages((this.map.isStream && this.map.stacks?.gaps.keys()) || []);
        for (const view of this.map.views) scaleLayers(view);
      };
      if (this.#isLayingOut) rescale();
      else this.#relayout(rescale);
    });
    this.#bus.on("pagesinit", () => {
      this.map.forgetLayout();
      this.map.views.forEach(namePage);
    });
    this.#bus.on("annotationlayerrendered", ({ source }: PageEvent) => nameAnnotations(source));
    // Until then, every page is assumed to have the size of the first.
    this.#bus.on("pagesloaded", () => {
      this.map.forgetLayout();
      this.#relayout(() => {
        for (const view of this.map.views) if (!view.canvas) this.#showPage(view);
      });
    });
    this.#bus.on("pagerender", ({ source }: PageEvent) => {
      // The source may be the sharper canvas of a magnified page.
      if (this.map.viewOf(source.id) !== source) return;
      this.map.checkSize(source);
      recordDensity(source);
      adaptTextLayer(source, () => this.inView.untilSharp(neighbourWaitMs));
      // A later request would queue behind the page's text, which would then have to be placed twice.
      if (source.pdfPage) void stickyNotesOn(source.pdfPage);
    });
    this.#bus.on("pagerendered", ({ source, isDetailView }: PageEvent) => {
      if (!isDetailView) void this.#measure(source);
      this.inView.check();
    });
    for (const event of ["annotationlayerrendered", "textlayerrendered"])
      this.#bus.on(event, ({ source }: PageEvent) => {
        moveLayers(source, this.map.stacks?.stackOf(source));
        linkAnnotationsToText(source);
      });
    this.#bus.on("textlayerrendered", ({ source }: PageEvent) => this.#reportText(source));
  }
}

/** Lays a paper out by the text of a few pages, so that it opens as it will stay. */
async function sampleStacks(
  document: PDFDocumentProxy,
  page: number,
  chapter: ChapterExtent | undefined,
): Promise<PageStacks | undefined> {
  const [text, { rotate }] = await Promise.all([extractSample(document, page, chapter?.last), document.getPage(1)]);
  const geometry = rotate === 0 ? measurePaper(text) : undefined;
  return geometry && PageStacks.ofSample({ text, geometry, labels: inferPageLabels(text, undefined) });
}

function startOfChapter({ first, headings: [heading] }: ChapterExtent): PaperViewport {
  const view = topOfPage(first);
  return heading?.top === undefined ? view : { ...view, left: heading.left, top: heading.top, offset: -headroom };
}
