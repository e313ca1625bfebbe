// Converts between places in the PDF and pixels, which are relative to the scrolled content. It hides whether a page
// is whole, cropped or cut into columns. It keeps the positions of the pages and the viewport, so that asking for a
// place never makes the browser lay out the screen.
import type { PDFViewer } from "pdfjs-dist/web/pdf_viewer.mjs";
import type { PdfBox } from "#reading/model/pdf-box";
import { heightOf, type PageBox, widthOf } from "#reading/papers/layout/page-box";
import type { PagePoint } from "#reading/papers/layout/page-geometry";
import {
  clampTo,
  cropPage,
  fromStack,
  legibleScale,
  piecesInStack,
  placedGaps,
  placeIn,
  type Stack,
  toStack,
} from "#reading/papers/layout/stack";
import { type PageView, pixelsPerUnit, sizeOf, toPageBox, toPdfBox } from "./page-view";
import type { PageStacks } from "./stream/page-stacks";

/** A point's vertical position and the edges of its page, in pixels. */
export interface PagePosition {
  readonly top: number;
  readonly left: number;
  readonly right: number;
  readonly nearer: "left" | "right";
}

/** A part of a page, and where it is shown. */
export interface PageArea {
  readonly page: number;
  readonly box: PdfBox;
  readonly rect: DOMRect;
}

/** A page's element, in pixels. */
interface PageFrame {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The visible part of the scrolled content, in pixels. */
interface VisibleArea extends PageFrame {
  readonly bottom: number;
}

const nowhere: PageFrame = { left: 0, top: 0, width: 0, height: 0 };

/** The first page's opening part is taken for the title and authors if it ends within this share of the page. */
const titleShare = 0.3;

/** The share of a marked line that lies above its baseline. */
const ascent = 0.76;

export class PageMap {
  readonly #viewer: PDFViewer;
  /** Undefined until the paper has been measured, and for a document without running text. */
  stacks: PageStacks | undefined;
  /** Changes whenever the pages have been laid out. Until then, places in pixels need not be measured again. */
  layoutCount = 0;
  #frames: readonly (PageFrame & Pick<PageView, "viewport">)[] | undefined;
  #visible: VisibleArea | undefined;

  constructor(viewer: PDFViewer) {
    this.#viewer = viewer;
  }

  /** Call this whenever a page or the viewport may have changed size. */
  forgetLayout(): void {
    this.#frames = undefined;
    this.#visible = undefined;
  }

  /** A book's page has the size of the cover until pdf.js is about to draw it. */
  checkSize(view: PageView): void {
    if (this.#frames?.[view.id - 1]?.viewport !== view.viewport) this.forgetLayout();
  }

  forgetScroll(): void {
    this.#visible = undefined;
  }

  /** A scroll that the viewer did not make counts from its event. */
  get visible(): VisibleArea {
    if (this.#visible) return this.#visible;
    const { scrollLeft: left, scrollTop: top, clientWidth: width, clientHeight: height } = this.#viewer.container;
    this.#visible = { left, top, width, height, bottom: top + height };
    return this.#visible;
  }

  #frameOf(page: number): PageFrame | undefined {
    this.#frames ??= this.views.map(({ div, viewport }) => ({
      viewport,
      left: div.offsetLeft,
      top: div.offsetTop,
      width: div.offsetWidth,
      height: div.offsetHeight,
    }));
    return this.#frames[page - 1];
  }

  get isStream(): boolean {
    return this.stacks?.arrangement === "stream";
  }

  get views(): readonly PageView[] {
    return Array.from({ length: this.#viewer.pagesCount }, (_, index) => this.viewOf(index + 1) ?? []).flat();
  }

  viewOf(page: number): PageView | undefined {
    return this.#viewer.getPageView(page - 1) as PageView | undefined;
  }

  stackOf(view: PageView): Stack {
    return this.stacks?.stackOf(view) ?? cropPage(sizeOf(view));
  }

  /** Without `top`, returns the top of the page. */
  position(page: number, left: number, top: number | undefined): PagePosition {
    const frame = this.#frameOf(page) ?? nowhere;
    const { x, y } = this.rectangle(page, { left, right: left, top: top ?? 0, bottom: top ?? 0 });
    return {
      top: top === undefined ? frame.top : y,
      left: frame.left,
      right: frame.left + frame.width,
      nearer: this.isStream || x - frame.left < frame.width * 0.48 ? "left" : "right",
    };
  }

  /** For a point or a line. A larger box may be cut into several `rectangles`. */
  rectangle(page: number, box: PdfBox): DOMRect {
    return this.converter(page)(box);
  }

  /** Like `rectangle`, for many boxes. It is valid until the next layout. */
  converter(page: number): (box: PdfBox) => DOMRect {
    const view = this.viewOf(page);
    if (!view) return () => new DOMRect();
    const stack = this.stackOf(view);
    return (box) => this.#toPixels(view, toStack(stack, toPageBox(view, box)));
  }

  /** Returns the pages that reach between two heights, which should be near the viewport. */
  pagesBetween(top: number, bottom: number): readonly number[] {
    const topOf = (page: number): number => this.#frameOf(page)?.top ?? Infinity;
    let page = this.#viewer.currentPageNumber;
    while (page > 1 && topOf(page) > top) page--;
    const pages: number[] = [];
    for (; topOf(page) < bottom; page++) if (topOf(page + 1) > top) pages.push(page);
    return pages;
  }

  /** The pages that the viewport shows. Unlike `pagesBetween`, this does not count the margin below a page. */
  get visibleViews(): readonly PageView[] {
    const { top, bottom } = this.visible;
    return this.pagesBetween(top + 1, bottom - 1).flatMap((page) => {
      const frame = this.#frameOf(page) ?? nowhere;
      return frame.top + frame.height > top + 1 ? (this.viewOf(page) ?? []) : [];
    });
  }

  rectangles(page: number, box: PdfBox): readonly DOMRect[] {
    const view = this.viewOf(page);
    return view
      ? piecesInStack(this.stackOf(view), toPageBox(view, box)).map((piece) => this.#toPixels(view, piece))
      : [];
  }

  gapTop(page: number, id: string): number | undefined {
    const view = this.viewOf(page);
    const gap = (view ? this.stackOf(view).parts : []).flatMap(placedGaps).find((each) => each.id === id);
    return view && gap && (this.#frameOf(page) ?? nowhere).top + pixelsPerUnit(view) * gap.y;
  }

  /** Returns the point at an offset in pixels from the upper left corner of a page's element. */
  pointAt(view: PageView, x: number, y: number): PagePoint {
    const { left, top } = toPdfBox(view, this.#fromPixels(view, new DOMRect(x, y)));
    return { page: view.id, left, top };
  }

  /** Moves a line of hidden text, given relative to its page's element, onto its printed letters. */
  ontoPrint(view: PageView, { x, y, width, height }: DOMRect): DOMRect {
    const baseline = this.#fromPixels(view, new DOMRect(x, y + ascent * height, width, 0));
    return new DOMRect(x, y + pixelsPerUnit(view) * (this.stacks?.printOffset(view, baseline) ?? 0), width, height);
  }

  /** Converts a rectangle in the window to a box on the page under its centre, clipped to that page or column. */
  areaAt({ left, top, right, bottom }: DOMRect): { readonly page: number; readonly area: PdfBox } | undefined {
    const elements = document.elementsFromPoint((left + right) / 2, (top + bottom) / 2);
    const view = this.viewHolding(elements.find((element) => element.matches(".page")));
    if (!view) return undefined;
    const { x, y } = view.div.getBoundingClientRect();
    const { width, height } = sizeOf(view);
    const onPage = this.#fromPixels(view, new DOMRect(left - x, top - y, right - left, bottom - top));
    const box = toPdfBox(view, clampTo({ left: 0, top: 0, right: width, bottom: height }, onPage));
    const { floor, ceil } = Math;
    return {
      page: view.id,
      area: { left: floor(box.left), bottom: floor(box.bottom), right: ceil(box.right), top: ceil(box.top) },
    };
  }

  viewHolding(element: Element | undefined): PageView | undefined {
    return this.viewOf(Number(element?.closest(".page")?.getAttribute("data-page-number")));
  }

  /** Returns a page's columns and wide parts in reading order; none if the paper's layout is unknown. */
  blocks(page: number): readonly PageArea[] {
    const view = this.viewOf(page);
    if (!view || !this.stacks) return [];
    return this.stacks
      .slicesOf(view)
      .filter(({ kind }) => kind !== "stamp")
      .map((slice) => ({
        page,
        box: toPdfBox(view, slice),
        rect: this.#toPixels(view, toStack(this.stackOf(view), slice)),
      }));
  }

  /** Returns the parts of the pages around `page` that the stream has shrunk, other than the title. */
  shrunkNear(page: number): readonly PageArea[] {
    return [page - 1, page, page + 1].flatMap((number) => {
      const view = this.viewOf(number);
      if (!view || !this.isStream || !this.stacks?.isMeasured(view)) return [];
      const { parts, isCut } = this.stackOf(view);
      return parts
        .filter(({ slice, scale }) => isCut && scale < legibleScale && slice.kind !== "stamp")
        .filter(({ slice }) => number > 1 || slice.bottom > titleShare * sizeOf(view).height)
        .map((part) => ({
          page: number,
          box: toPdfBox(view, part.slice),
          rect: this.#toPixels(view, placeIn(part, part.slice)),
        }));
    });
  }

  #fromPixels(view: PageView, { left, top, right, bottom }: DOMRect): PageBox {
    const unit = pixelsPerUnit(view);
    const box = { left: left / unit, top: top / unit, right: right / unit, bottom: bottom / unit };
    return fromStack(this.stackOf(view), box);
  }

  #toPixels(view: PageView, box: PageBox): DOMRect {
    const { left, top } = this.#frameOf(view.id) ?? nowhere;
    const unit = pixelsPerUnit(view);
    return new DOMRect(left + unit * box.left, top + unit * box.top, unit * widthOf(box), unit * heightOf(box));
  }
}
