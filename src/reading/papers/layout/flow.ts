// In a stream of columns, figures and footnotes would interrupt the sentence that runs on into the next column. This
// moves each of these *inserts* to the end of the paragraph that cites it. Nothing leaves its page.
import { cutUnder } from "./gaps";
import type { InkRows } from "./ink";
import { boundsOf, centreOf, widthOf, grow, heightOf, holds, overlaps, type PageBox } from "./page-box";
import { type Slice, slicePadding } from "./slices";

/** A line of running text, down to its baseline. */
export interface FlowLine extends PageBox {
  /** The largest unit that ends with this line. */
  readonly ends: "section" | "paragraph" | "sentence" | undefined;
}

/** The line that cites an insert, or else whether an earlier or a later page does. A licence is `front` matter. */
export type Citer = PageBox | "earlier" | "later" | "front" | undefined;

export interface PageFlow {
  readonly ink: readonly PageBox[];
  /** Their lines. Only the first of each footnote has a `citer`. */
  readonly footnotes: readonly (PageBox & { readonly citer: Citer })[];
  /** The floats whose edges are known. Any other float stays where it was printed. */
  readonly floats: readonly (PageBox & { readonly citer: Citer })[];
  readonly lines: readonly FlowLine[];
  /** Whether the page continues a paragraph from an earlier one. */
  readonly startsMidParagraph: boolean;
  /** Undefined in a paper with one column. */
  readonly middle: number | undefined;
}

/** The blank paper that text keeps where a float was taken out: within a paragraph, and between two. */
const blankKept = { within: 2, between: 6 };
/** A crop's border may take in this much of its neighbours. */
const floatFringe = 8;
/** Fewer lines than this may all be short, and do not show how wide their column is. */
const columnLinesMin = 6;

const isInsert = ({ kind }: Slice): boolean => kind === "footnotes" || kind === "float";
const isColumn = ({ kind }: Slice, { middle }: PageFlow): boolean =>
  kind === "left" || kind === "right" || (kind === "page" && middle === undefined);
const endsParagraph = (line: FlowLine | undefined): boolean => line?.ends === "paragraph" || line?.ends === "section";
const within = <T extends PageBox>(slice: PageBox, boxes: readonly T[]): readonly T[] =>
  boxes.filter((box) => holds(slice, box)).toSorted((one, other) => one.bottom - other.bottom);
const linesIn = (slice: Slice, page: PageFlow): readonly FlowLine[] =>
  isColumn(slice, page) ? within(slice, page.lines) : [];

/** Takes a page's slices as they are printed, and returns them as they are read. */
export function placeInserts(printed: readonly Slice[], content: PageFlow, rows: InkRows): readonly Slice[] {
  const page = { ...content, floats: content.floats.reduce(withFloat, []) };
  const slices = page.floats
    .reduce((all, float) => all.flatMap((slice) => detachFloat(slice, float, page)), printed)
    .map((slice) => withoutOverhang(slice, printed, page))
    .flatMap((slice) => detachFootnotes(slice, page, rows));
  const text = slices.filter((slice) => !isInsert(slice));
  const flow = text.flatMap((slice) => linesIn(slice, page).map((line) => ({ slice, line })));
  const canBreak = (at: number): boolean => {
    const own = flow[at];
    return !own || own.slice !== flow[at + 1]?.slice || cleanCut(own.line, own.slice, page, rows) !== undefined;
  };
  const places = placesOf(slices, page, canBreak);
  const insertsAfter = (at: number): readonly Slice[] =>
    [...places].flatMap(([slice, place]) => (place === at ? slice : []));
  return slices.flatMap((slice) => {
    if (places.has(slice)) return [];
    const parts = slice === flow[0]?.slice ? [...insertsAfter(-1)] : [];
    let { top } = slice;
    flow.forEach(({ slice: own, line }, at) => {
      if (own !== slice || insertsAfter(at).length === 0) return;
      const bottom = (slice === flow[at + 1]?.slice ? cleanCut(line, slice, page, rows) : undefined) ?? slice.bottom;
      if (bottom > top) parts.push({ ...slice, top, bottom });
      parts.push(...insertsAfter(at));
      top = Math.max(top, bottom);
    });
    return top < slice.bottom ? [...parts, { ...slice, top }] : parts;
  });
}

/** Floats that no blank paper divides move together. */
function withFloat(floats: PageFlow["floats"], float: PageFlow["floats"][number]): PageFlow["floats"] {
  const joined = floats.find((other) => overlaps(grow(other, -floatFringe), grow(float, -floatFringe)));
  return joined
    ? floats.map((each) => (each === joined ? { ...each, ...boundsOf([each, float]) } : each))
    : [...floats, float];
}

/** Returns the index of the line that each insert follows, or -1 for the top of the page. One that stays is omitted. */
function placesOf(
  slices: readonly Slice[],
  page: PageFlow,
  canBreak: (at: number) => boolean,
): ReadonlyMap<Slice, number> {
  const inSlices = slices.map((slice) => linesIn(slice, page));
  const lines = inSlices.flat();
  if (lines.length === 0) return new Map();
  const endsOf = (test: (line: FlowLine) => boolean): readonly number[] =>
    lines.flatMap((line, at) => (test(line) ? at : []));
  const paragraphs = [...(page.startsMidParagraph ? [] : [-1]), ...endsOf(endsParagraph)];
  const sentences = endsOf(({ ends }) => ends !== undefined);
  const next = (ends: readonly number[], from: number) => ends.find((at) => at >= from && canBreak(at));
  const previous = (ends: readonly number[], from: number) => ends.findLast((at) => at <= from && canBreak(at));
  const indexOf = (citer: Citer): number =>
    typeof citer === "object" ? lines.findIndex((line) => holds(line, citer)) : -1;
  const places = new Map<Slice, number>();
  const place = (
    kind: Slice["kind"],
    find: (citer: Citer, printedAt: number, slice: Slice) => number | undefined,
  ): void =>
    slices.forEach((slice, index) => {
      if (slice.kind !== kind) return;
      const citers = within(slice, kind === "float" ? page.floats : page.footnotes).flatMap(({ citer }) => citer ?? []);
      const at = find(citers.at(kind === "float" ? 0 : -1), inSlices.slice(0, index).flat().length - 1, slice);
      if (at !== undefined) places.set(slice, at);
    });
  const nearest = (from: number) =>
    next(paragraphs, from) ?? previous(paragraphs, from) ?? next(sentences, from) ?? previous(sentences, from);
  place("footnotes", (citer, printedAt) => {
    const mark = indexOf(citer);
    // If the paragraph runs on overleaf, and no later line ends a sentence, the footnote goes above the paragraph.
    if (mark >= 0)
      return (
        next(paragraphs, mark) ??
        previous(
          sentences.filter((at) => at >= mark),
          Infinity,
        ) ??
        Math.max(previous(paragraphs, mark) ?? previous(sentences, mark) ?? lines.length - 1, ...places.values())
      );
    if (citer === "front")
      return (
        previous(
          endsOf(({ ends }) => ends === "section"),
          printedAt,
        ) ?? nearest(printedAt)
      );
    // The rest of a footnote follows its start, which is in the previous column or on the previous page.
    if (citer === "earlier") return [...places.values()].at(-1) ?? nearest(-1);
    // Its mark was not recognised, and may be anywhere above it.
    return next(paragraphs, printedAt) ?? next(sentences, printedAt) ?? previous(sentences, printedAt);
  });
  place("float", (citer, printedAt) => {
    const mention = indexOf(citer);
    return nearest(mention >= 0 ? mention : citer === "earlier" ? -1 : citer === "later" ? Infinity : printedAt);
  });
  return places;
}

/** Returns undefined unless the cut goes through blank paper, and divides the text where it divides the ink. */
function cleanCut(line: PageBox, slice: Slice, page: PageFlow, rows: InkRows): number | undefined {
  const { at } = cutUnder(line, slice, rows);
  const isStranded = (other: PageBox): boolean =>
    other.bottom > line.bottom + heightOf(line) / 2 && holds({ ...slice, bottom: at }, other);
  const isClean = at < slice.bottom && rows(Math.floor(at), slice) === 0;
  return isClean && !page.lines.some(isStranded) && !page.footnotes.some(isStranded) ? at : undefined;
}

/** A bar in the margin, which marks changed text. It may be cut anywhere. */
const isBar = (box: PageBox, slice: Slice): boolean =>
  widthOf(box) < 10 && heightOf(box) > 100 && (box.left < slice.left + 5 || box.right > slice.right - 5);

/** Leaves the slice whole unless it has all of the float, and blank paper runs across it above and below. */
function detachFloat(slice: Slice, float: PageBox, page: PageFlow): readonly Slice[] {
  if (!holds(slice, float) || (slice.kind === "page" && !isColumn(slice, page))) return [slice];
  if (page.ink.some((box) => holds(grow(float, -floatFringe), box) && !holds(slice, box))) return [slice];
  const band = { ...slice, top: float.top, bottom: float.bottom };
  const ink = page.ink.filter((box) => holds(slice, box) && (holds(float, box) || !isBar(box, slice)));
  const own = ink.filter((box) => holds(band, box));
  if (own.length === 0) return [slice];
  const bounds = { ...boundsOf(own), left: slice.left, right: slice.right };
  // A scan's hidden lines may lie off their ink, and must stay with the text too.
  const rest = [
    ...ink.filter((box) => !holds(band, box)),
    ...within(slice, page.lines).map(centreOf),
    ...within(slice, page.floats)
      .filter((other) => heightOf(boundsOf([band, other])) > heightOf(band))
      .map((other) => grow(other, -floatFringe)),
  ];
  if (rest.some((box) => overlaps(bounds, box))) return [slice];
  const above = Math.max(...rest.flatMap(({ bottom }) => (bottom <= bounds.top ? bottom : [])));
  const below = Math.min(...rest.flatMap(({ top }) => (top >= bounds.bottom ? top : [])));
  const top = Math.max(slice.top, bounds.top - blankKept.within, (above + bounds.top) / 2);
  const bottom = Math.min(slice.bottom, bounds.bottom + blankKept.within, (below + bounds.bottom) / 2);
  const kept = blankKept[endsParagraph(linesIn({ ...slice, bottom: top }, page).at(-1)) ? "between" : "within"];
  return [
    ...(above > -Infinity ? [{ ...slice, bottom: Math.min(above + kept, top) }] : []),
    { ...slice, top, bottom, kind: "float" },
    ...(below < Infinity ? [{ ...slice, top: Math.max(below - kept, bottom) }] : []),
  ];
}

/** Narrows a column to its text once the floats are gone, so that a wide table neither shifts nor shrinks it. */
function withoutOverhang(slice: Slice, printed: readonly Slice[], page: PageFlow): Slice {
  const column = printed.find((each) => each !== slice && each.kind === slice.kind && holds(each, slice));
  if (!column || (slice.kind !== "left" && slice.kind !== "right")) return slice;
  const isText = (box: PageBox): boolean => holds(column, box) && !page.floats.some((float) => holds(float, box));
  const { left, right } = grow(
    boundsOf([...page.ink.filter(isText), ...page.ink.filter((box) => holds(slice, box)), centreOf(slice)]),
    slicePadding,
  );
  const narrowed = { ...slice, left: Math.max(left, slice.left), right: Math.min(right, slice.right) };
  return within(column, page.lines).length >= columnLinesMin ? narrowed : slice;
}

/** Gives each footnote a slice of its own, as far as clean cuts allow. */
function detachFootnotes(slice: Slice, page: PageFlow, rows: InkRows): readonly Slice[] {
  const notes = within(slice, page.footnotes);
  const [first] = notes;
  if (!first || !isColumn(slice, page)) return [slice];
  const last = linesIn(slice, page).findLast((line) => line.bottom < first.top);
  const start = last ? cleanCut(last, slice, page, rows) : undefined;
  if (start === undefined) return [slice];
  const cuts = notes.flatMap((line, at) => (notes[at + 1]?.citer ? (cleanCut(line, slice, page, rows) ?? []) : []));
  const tops = [...new Set([start, ...cuts])].toSorted((one, other) => one - other);
  return [
    { ...slice, bottom: start },
    ...tops.map((top, at): Slice => ({ ...slice, top, bottom: tops[at + 1] ?? slice.bottom, kind: "footnotes" })),
  ];
}
