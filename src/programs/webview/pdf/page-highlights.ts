// Draws a paper's highlights as boxes over its pages. With CSS highlights, Chromium would repaint all of the
// text whenever anything in the document changes, such as a note's draft or a frame of the simulation.
//
// For the same reason, no ancestor of a text layer may have a custom property that depends on the layout.
import { getOrInsert } from "#base/maps";
import { shareBefore } from "#reading/papers/text/letter-places";
import { batched } from "../platform/batched";
import { boxStyle, htmlElement } from "../platform/html-element";
import { addPainter } from "../platform/paint-highlight";
import { glyphWidthsOn } from "./glyph-widths";
import { type PageView, pixelsPerUnit } from "./page-view";
import type { PageMap } from "./page-map";

interface Mark {
  readonly range: AbstractRange;
  /** Holds a box for each line, once its page has come near the viewport. */
  readonly element: HTMLElement;
  isMeasured: boolean;
}

interface TextPart {
  readonly node: Text;
  readonly from: number;
  readonly to: number;
}

interface MarkedPage {
  readonly layer: HTMLElement;
  /** By the highlight's name. */
  readonly marks: Map<string, readonly Mark[]>;
  /** The scale and the stack for which the boxes were measured. */
  layout: readonly unknown[];
  isNear: boolean;
}

const isSameRange = (one: AbstractRange, other: AbstractRange): boolean =>
  one.startContainer === other.startContainer &&
  one.startOffset === other.startOffset &&
  one.endContainer === other.endContainer &&
  one.endOffset === other.endOffset;

const detach = (layer: Element): void => Element.prototype.remove.call(layer);

export class PageHighlights {
  readonly #scroller: HTMLElement;
  readonly #map: PageMap;
  readonly #pages = new Map<Element, MarkedPage>();
  readonly #nearness: IntersectionObserver;

  constructor(scroller: HTMLElement, map: PageMap) {
    this.#scroller = scroller;
    this.#map = map;
    const follow = (entries: readonly IntersectionObserverEntry[]): void => {
      for (const { target, isIntersecting } of entries) {
        const page = this.#pages.get(target);
        if (page) page.isNear = isIntersecting;
      }
      this.refresh();
    };
    this.#nearness = new IntersectionObserver(follow, { root: scroller, rootMargin: "20%" });
    addPainter((name, ranges, priority) => this.#paint(name, ranges, priority));
  }

  #paint(name: string, ranges: readonly AbstractRange[], priority: number): readonly AbstractRange[] {
    const byPage = Map.groupBy(ranges, ({ startContainer }) => {
      const sheet = startContainer.parentElement?.closest(".page");
      return sheet && this.#scroller.contains(sheet) ? sheet : undefined;
    });
    for (const sheet of new Set([...this.#pages.keys(), ...byPage.keys()]))
      if (sheet) this.#setMarks(sheet, name, byPage.get(sheet) ?? [], priority);
    this.refresh();
    return byPage.get(undefined) ?? [];
  }

  #setMarks(sheet: Element, name: string, ranges: readonly AbstractRange[], priority: number): void {
    const { layer, marks } = getOrInsert(this.#pages, sheet, (): MarkedPage => {
      this.#nearness.observe(sheet);
      const element = htmlElement("div", { className: "highlights" });
      // pdf.js would remove the layer at every zoom, and a page that loses a child lays out all of its text again.
      element.remove = () => {};
      return { layer: element, marks: new Map(), layout: [], isNear: false };
    });
    const before = marks.get(name) ?? [];
    if (before.length === ranges.length && before.every(({ range }, at) => isSameRange(range, ranges[at] ?? range)))
      return;
    for (const { element } of before) element.remove();
    const now = ranges.map((range) => {
      const element = layer.appendChild(htmlElement("div", {}));
      Object.assign(element.dataset, {
        highlight: name,
        text: piecesOf(range)
          .map(({ node, from, to }) => node.data.slice(from, to))
          .join(""),
      });
      element.style.zIndex = String(priority);
      return { range, element, isMeasured: false };
    });
    if (now.length > 0) marks.set(name, now);
    else marks.delete(name);
    if (marks.size > 0) return;
    detach(layer);
    this.#nearness.unobserve(sheet);
    this.#pages.delete(sheet);
  }

  /** Brings the boxes up to date before the next paint. Call this when the text may have moved within its pages. */
  readonly refresh = batched(() => {
    // Measuring everything first lays the pages out only once.
    const measured = [...this.#pages].flatMap(([sheet, page]) => this.#measure(sheet, page));
    for (const { element, boxes } of measured) element.replaceChildren(...boxes);
  });

  /** Returns where some of a piece's letters are printed, if their widths are known. */
  #printedBox({ id: page, pdfPage, textLayer }: PageView, { node, from, to }: TextPart): DOMRect | undefined {
    const word = node.parentElement;
    if (to - from === node.length || !pdfPage || pdfPage.rotate !== 0 || word?.dir !== "ltr") return undefined;
    const piece = this.#map.stacks?.text?.pieceOf({
      page,
      piece: textLayer?.highlighter?.textDivs?.indexOf(word) ?? -1,
    });
    const widths = piece && !piece.rotated && glyphWidthsOn(pdfPage)?.get(piece.font);
    const [start, end] = widths ? [from, to].map((at) => shareBefore({ ...piece, text: node.data }, at, widths)) : [];
    if (start === undefined || end === undefined) return undefined;
    const { x, y, width, height } = boxOf({ node, from: 0, to: node.length });
    return new DOMRect(x + start * width, y, (end - start) * width, height);
  }

  #measure(sheet: Element, page: MarkedPage) {
    const view = this.#map.viewHolding(sheet);
    const text = sheet.querySelector<HTMLElement>(".textLayer");
    if (!text) detach(page.layer);
    if (!view || !text || !sheet.isConnected) return [];
    // Inserting the layer anywhere but last would restyle the whole page.
    if (!page.layer.parentNode) sheet.append(page.layer);
    const marks = [...page.marks.values()].flat();
    const layout = [pixelsPerUnit(view), this.#map.stacks?.stackOf(view)];
    if (layout.some((each, at) => each !== page.layout[at])) for (const mark of marks) mark.isMeasured = false;
    page.layout = layout;
    const stale = page.isNear ? marks.filter(({ isMeasured }) => !isMeasured) : [];
    if (stale.length === 0) return [];
    const corner = sheet.getBoundingClientRect();
    return stale.map((mark) => {
      mark.isMeasured = true;
      const boxes = linesOf(mark.range, (part) => this.#printedBox(view, part)).map(({ x, y, width, height }) => {
        const box = htmlElement("div", {});
        Object.assign(
          box.style,
          boxStyle(this.#map.ontoPrint(view, new DOMRect(x - corner.x, y - corner.y, width, height))),
        );
        return box;
      });
      return { element: mark.element, boxes };
    });
  }
}

/** Returns the part of each text node that a range covers. Its ends must be in text nodes of one layer. */
function piecesOf({ startContainer, startOffset, endContainer, endOffset }: AbstractRange) {
  const walker = document.createTreeWalker(
    startContainer.parentElement?.closest(".textLayer") ?? startContainer,
    NodeFilter.SHOW_TEXT,
  );
  walker.currentNode = startContainer;
  const pieces: TextPart[] = [];
  for (
    let node: Node | null = startContainer;
    node instanceof Text;
    node = node === endContainer ? null : walker.nextNode()
  )
    pieces.push({
      node,
      from: node === startContainer ? startOffset : 0,
      to: node === endContainer ? endOffset : node.length,
    });
  return pieces;
}

/** Shared, because every range that has not been collected slows down changes to the document. */
let ruler: Range | undefined;

function boxOf({ node, from, to }: TextPart): DOMRect {
  ruler ??= new Range();
  ruler.setStart(node, from);
  ruler.setEnd(node, to);
  return ruler.getBoundingClientRect();
}

/** Returns one box in the window for each line of a range. `locate` may know better than the invisible text. */
export function linesOf(range: AbstractRange, locate?: (part: TextPart) => DOMRect | undefined): readonly DOMRect[] {
  const lines: DOMRect[] = [];
  for (const part of piecesOf(range)) {
    if (part.node.data.trim() === "" || part.node.parentElement?.matches(".left-out")) continue;
    const box = locate?.(part) ?? boxOf(part);
    const last = lines.at(-1);
    const middle = box.y + box.height / 2;
    if (last && last.top < middle && middle < last.bottom && Math.abs(box.left - last.right) < 2 * last.height)
      last.width = Math.max(last.right, box.right) - last.left;
    else lines.push(box);
  }
  return lines;
}
