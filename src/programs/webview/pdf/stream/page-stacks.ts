// Decides how each page is arranged. A page's ink is measured once it has been rendered; until then its arrangement is
// remembered from the last visit, or estimated from the paper's text.
import { getOrInsert } from "#base/maps";
import type { PdfBox } from "#reading/model/pdf-box";
import { articleSlice } from "#reading/papers/layout/article-page";
import { cutUnder } from "#reading/papers/layout/gaps";
import { baselineDrop, type InkRows } from "#reading/papers/layout/ink";
import { isScanned } from "#reading/papers/layout/page-layout";
import { boundsOf, grow, type PageBox } from "#reading/papers/layout/page-box";
import { type MeasuredPaper, pageContent } from "#reading/papers/layout/page-content";
import type { PaperGeometry } from "#reading/papers/layout/page-geometry";
import { pagesRead, type PaperText } from "#reading/papers/text/paper-text";
import { placeInserts } from "#reading/papers/layout/flow";
import { type Slice, slicePage } from "#reading/papers/layout/slices";
import { cropPage, partAt, type Stack, stackSlices, withGaps } from "#reading/papers/layout/stack";
import { type PageView, pixelsPerUnit, sizeOf, toPageBox } from "../page-view";
import { ignoring } from "#programs/wire/failures";
import type { RememberedPage } from "./layout-memory";
import { inkOf, stickyNotesOn } from "./read-ink";
import { moveLayers } from "./move-layers";
import { copySlices, renderingOf, shapePage } from "./show-stack";

/** Whole pages, pages without their blank side margins, or one stream of columns. */
type Arrangement = "pages" | "cropped" | "stream";

/** Asks for room under a line, or else above the page. */
export interface WantedGap {
  readonly id: string;
  readonly box?: PdfBox | undefined;
  /** If the line is the foot of a figure, its caption. */
  readonly caption?: PdfBox | undefined;
  readonly pixels: number;
}

interface Measurement {
  /** The ink that a gap must not cut through. */
  readonly rows: InkRows | undefined;
  /** Undefined for a blank page. */
  readonly ink: PageBox | undefined;
  /** Computed on first use, because cropping does not need them. */
  readonly slices: () => PageSlices;
}

/** A page's parts in reading order: as they are printed, and with figures and footnotes between paragraphs. */
type PageSlices = Readonly<Record<"printed" | "streamed", readonly Slice[]>>;

/** The blank paper that a crop keeps beside the outermost ink, in PDF units. */
const inkMargin = 3;
/** The share of a page's height that is assumed to be blank at either end. */
const usualMargin = 0.05;

/** Renderings at two sizes may put an edge this far apart, in PDF units. */
const jitter = 1.5;
/** A sample's width stands if the whole paper's is within this distance, because a change would redraw the pages. */
const widthJitter = 4;

/** Keeps the boxes of the last visit if the new ones are the same but for jitter, so that nothing moves. */
function steadied<T extends PageBox>(now: readonly T[], before: readonly T[] | undefined): readonly T[] {
  const isSame = (box: T, at: number): boolean =>
    (["left", "top", "right", "bottom"] as const).every(
      (edge) => Math.abs(box[edge] - (now[at]?.[edge] ?? 0)) <= jitter,
    );
  return before?.length === now.length && before.every(isSame) ? before : now;
}

export class PageStacks {
  /** At first this is at most a sample of a few pages. No page is measured before its text has been read. */
  #paper: MeasuredPaper | undefined;
  #geometry: PaperGeometry;
  readonly #remembered: Map<number, RememberedPage>;
  #isSample = false;
  readonly #measurements = new Map<number, Measurement>();
  readonly #requests = new Map<number, Promise<void>>();
  readonly #stacks = new Map<number, Stack>();
  #arrangement: Arrangement = "pages";
  /** By page. A change takes effect with `show`. */
  readonly gaps = new Map<number, readonly WantedGap[]>();

  constructor(geometry: PaperGeometry, remembered: readonly RememberedPage[] = []) {
    this.#geometry = geometry;
    this.#remembered = new Map(remembered.map((each) => [each.page, each]));
    for (const { page, gaps } of remembered) this.gaps.set(page, gaps);
  }

  static ofSample(sample: MeasuredPaper): PageStacks {
    const stacks = new PageStacks(sample.geometry);
    stacks.#paper = sample;
    stacks.#isSample = true;
    return stacks;
  }

  /** Takes effect with `show`. Pages that were cut by a sample keep their layout until they are measured again. */
  setPaper(paper: MeasuredPaper, views: readonly PageView[]): void {
    for (const memory of views.flatMap((view) => this.memoryOf(view) ?? [])) this.#remembered.set(memory.page, memory);
    this.#measurements.clear();
    this.#requests.clear();
    this.#paper = paper;
    this.#isSample = false;
    const { width, columnWidth } = this.#geometry;
    const isAlike =
      Math.abs(paper.geometry.width - width) < widthJitter &&
      (paper.geometry.columnWidth === undefined) === (columnWidth === undefined);
    this.#geometry = isAlike ? { ...paper.geometry, width, columnWidth } : paper.geometry;
  }

  /** Returns the paper, unless this page's text has yet to be read. */
  #paperWith({ id }: PageView): MeasuredPaper | undefined {
    return this.#paper && this.#isSample && !pagesRead(this.#paper.text).includes(id) ? undefined : this.#paper;
  }

  get text(): PaperText | undefined {
    return this.#paper?.text;
  }

  get geometry(): PaperGeometry {
    return this.#geometry;
  }

  /** Returns what is needed to show a page like this again; undefined if its layout is only an estimate. */
  memoryOf(view: PageView): RememberedPage | undefined {
    const { id: page } = view;
    const measured = this.#measurements.get(page);
    const stack = this.#stacks.get(page);
    if (!measured) return this.#remembered.get(page);
    return {
      page,
      label: this.#labelOf(view),
      ink: measured.ink,
      slices: stack?.isCut ? [...measured.slices().streamed] : undefined,
      gaps: [...(this.gaps.get(page) ?? [])],
      cuts: stack?.parts.flatMap(({ gaps = [] }) => gaps) ?? [],
    };
  }

  #labelOf({ id }: PageView): string {
    return this.#paper?.labels.labelOf(id) ?? this.#remembered.get(id)?.label ?? String(id);
  }

  get hasColumns(): boolean {
    return this.#geometry.columnWidth !== undefined;
  }

  get arrangement(): Arrangement {
    return this.#arrangement;
  }

  /** The common width of all stacks, in PDF units. */
  get width(): number {
    const { width, columnWidth = width } = this.#geometry;
    return this.#arrangement === "stream" ? columnWidth : width;
  }

  arrange(arrangement: Arrangement): void {
    this.#arrangement = arrangement;
    this.#stacks.clear();
  }

  /** Returns how far a scan's print lies below a baseline of its hidden text; 0 for any other paper. */
  printOffset({ id }: PageView, baseline: PageBox): number {
    const rows = this.#measurements.get(id)?.rows;
    return rows && this.#paper && isScanned(this.#paper.text.lines) ? baselineDrop(rows, baseline.top, baseline) : 0;
  }

  hasReadInk({ id }: PageView): boolean {
    return this.#measurements.has(id);
  }

  /** Whether a page's slices are known, from its ink or from the last visit. */
  isMeasured({ id }: PageView): boolean {
    return this.#measurements.has(id) || this.#remembered.get(id)?.slices !== undefined;
  }

  /** Never rejects: a page that cannot be measured stays whole. The result takes effect with `show`. */
  measure(view: PageView): Promise<void> {
    const paper = this.#paperWith(view);
    if (!paper) return Promise.resolve();
    return getOrInsert(this.#requests, view.id, async () => {
      const { id, pdfPage, viewport } = view;
      const { width, height } = sizeOf(view);
      const whole: Slice = { kind: "page", left: 0, top: 0, right: width, bottom: height };
      const reading = pdfPage && Promise.all([inkOf(pdfPage, renderingOf(view)), stickyNotesOn(pdfPage)]);
      const [read, icons = []] =
        (await reading?.catch(ignoring("a page whose ink cannot be read is shown whole"))) ?? [];
      if (paper !== this.#paper) return this.measure(view);
      const ink = read && [...read.boxes, ...icons];
      const remembered = this.#remembered.get(id);
      const cut = (): PageSlices => {
        if (!read || !ink || viewport.rotation !== 0) return { printed: [whole], streamed: [whole] };
        if (paper.geometry.isArticle) return { printed: [articleSlice(height)], streamed: [articleSlice(height)] };
        const content = pageContent(paper, id, viewport.viewBox, ink);
        const printed = slicePage(content);
        return { printed, streamed: steadied(placeInserts(printed, content, read.rows), remembered?.slices) };
      };
      let slices: PageSlices | undefined;
      this.#measurements.set(id, {
        rows: read?.rows,
        ink: ink
          ? ink.length > 0
            ? steadied([grow(boundsOf(ink), inkMargin)], remembered?.ink && [remembered.ink])[0]
            : undefined
          : whole,
        slices: () => (slices ??= cut()),
      });
    });
  }

  /** Returns the parts of a page in reading order. */
  slicesOf(view: PageView): readonly Slice[] {
    const order = this.#arrangement === "stream" ? "streamed" : "printed";
    const measured = this.#measurements.get(view.id)?.slices()[order] ?? this.#remembered.get(view.id)?.slices;
    if (measured) return measured;
    const { left, right } = this.#textArea(view);
    const { height } = sizeOf(view);
    if (this.#geometry.isArticle) return [articleSlice(height)];
    const top = usualMargin * height;
    const middle = (left + right) / 2;
    const bottom = (1 - usualMargin) * height;
    if (!this.hasColumns || view.viewport.rotation !== 0) return [{ kind: "page", left, right, top, bottom }];
    return [
      { kind: "left", left, right: middle, top, bottom },
      { kind: "right", left: middle, right, top, bottom },
    ];
  }

  /** Returns the arrangement that the page's element has; undefined for whole pages. */
  stackOf({ id }: PageView): Stack | undefined {
    return this.#stacks.get(id);
  }

  /** Brings a page's element up to date, which may change its height. */
  show(view: PageView): void {
    const stack = this.resize(view);
    const label = this.#geometry.isArticle ? "" : this.#labelOf(view);
    if (stack?.isCut && this.isMeasured(view)) copySlices(view, stack, label);
    moveLayers(view, stack);
  }

  /** Updates only a page's stack and its size. Its content follows with `show`. */
  resize(view: PageView): Stack | undefined {
    const before = this.#stacks.get(view.id);
    const now = this.#arrangement === "pages" ? undefined : this.#stack(view);
    // An unchanged stack keeps its identity, so that nothing is moved or copied again.
    const stack = JSON.stringify(now) === JSON.stringify(before) ? before : now;
    if (stack) this.#stacks.set(view.id, stack);
    shapePage(view, stack);
    return stack;
  }

  #stack(view: PageView): Stack {
    // A page that cannot be measured yet is shown whole, rather than left blank.
    const isCut =
      this.#arrangement === "stream" &&
      (this.#paperWith(view) !== undefined || this.isMeasured(view)) &&
      view.viewport.rotation === 0;
    const stack = isCut ? stackSlices(this.slicesOf(view), this.width) : undefined;
    if (stack) return this.#withGaps(view, stack);
    const text = this.#textArea(view);
    const ink = (this.#measurements.get(view.id) ?? this.#remembered.get(view.id))?.ink;
    const page = sizeOf(view);
    if (!ink) return cropPage(page, text.left, text.right, this.width);
    // Ink on one side first uses up the spare room on the other, and only then shrinks the page.
    const left = Math.min(ink.left, Math.max(text.left, ink.right - (text.right - text.left)));
    return cropPage(page, left, Math.max(ink.right, left + text.right - text.left), this.width);
  }

  #withGaps(view: PageView, stack: Stack): Stack {
    const rows = this.#measurements.get(view.id)?.rows;
    const cuts = rows ? [] : this.#remembered.get(view.id)?.cuts;
    const wanted = (this.gaps.get(view.id) ?? []).map(({ box, caption = box, ...gap }) => ({
      ...gap,
      holder: caption && toPageBox(view, caption),
      line: box && toPageBox(view, box),
    }));
    return withGaps(stack, (part) =>
      wanted
        .filter(({ holder }) => part === (holder ? partAt(stack, holder) : stack.parts[0]))
        .map(({ id, line, pixels }) => {
          const { top } = part.slice;
          const { at, textAt } =
            cuts?.find((cut) => cut.id === id) ?? (line ? cutUnder(line, part.slice, rows) : { at: top, textAt: top });
          return { id, at, textAt, height: pixels / pixelsPerUnit(view) };
        }),
    );
  }

  #textArea(view: PageView): Pick<PageBox, "left" | "right"> {
    const { middles, width } = this.#geometry;
    if (view.viewport.rotation !== 0) return { left: 0, right: sizeOf(view).width };
    const middle = (middles[view.id - 1] ?? 0) - (view.viewport.viewBox[0] ?? 0);
    return { left: middle - width / 2, right: middle + width / 2 };
  }
}
