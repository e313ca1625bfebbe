// Decides what the pane shows beside the lines of a paper that are in view.
import { uniqueBy } from "#base/maps";
import { sum } from "#base/numbers";
import type { Size } from "#simulator/views/draw/geometry";
import { isExcerpt } from "../structure/excerpt";
import { isTallListing } from "../structure/listing";
import type { CitedItem, FigureMention, Mention, Mentions } from "./mentions";
import { isInRange, type LineRange } from "../plans/plan-anchors";

/** A term that the paper coins. */
export interface DefinedTerm {
  readonly term: string;
  /** The sentence that defines it, and the index of the line on which it does. */
  readonly text: string;
  readonly line: number;
  /** The indexes of the lines that use it. */
  readonly uses: readonly number[];
}

/** What the lines in view cite. Each thing is listed once, and the figure that is most likely wanted comes first. */
export interface InView extends Mentions {
  /** Whether the paragraph that is being read cites the first figure. */
  readonly isDiscussed: boolean;
  readonly terms?: readonly DefinedTerm[];
}

export const nothingInView: InView = { figures: [], acronyms: [], works: [], isDiscussed: false };

/** A mention this many lines ahead of the reader counts as reached. */
const lookahead = 2;
/** A mention this many lines off the screen is still near it. That is about one screenful. */
const reach = 30;

/** `visible` and `reading` are indexes of lines. What the text states in view is not repeated. */
export function citedInView(all: Mentions, visible: readonly number[], reading: number): InView {
  const isVisible = ({ line }: { readonly line: number }): boolean => visible.includes(line);
  const once = <T extends Mention<unknown>>(mentions: readonly T[]): readonly T[] =>
    uniqueBy(mentions, ({ target }) => target);
  const nearestFirst = all.figures
    .filter(({ target }) => !isExcerpt(target) || !visible.includes(target.index))
    .toSorted((a, b) => Math.abs(a.line - reading) - Math.abs(b.line - reading));
  const isReached = ({ line }: FigureMention): boolean => line <= reading + lookahead;
  const discussed = nearestFirst.filter(
    (each) =>
      Math.abs(each.line - reading) <= lookahead ||
      (isInRange(reading, each.paragraph) && (isReached(each) || isVisible(each))),
  );
  const near = [...discussed.filter(isReached), ...discussed, ...nearestFirst.filter(isVisible)];
  // For a while, a section goes on about its last figure without naming it again, or leads up to its first.
  const floats = nearestFirst.filter(
    ({ target, line }) => !isExcerpt(target) && visible.some((at) => Math.abs(at - line) <= reach),
  );
  const inSection = floats.filter(({ section }) => isInRange(reading, section));
  // The reader may still be in the previous section for as long as that is at the top.
  const atTop = floats.filter(({ section }) => isInRange(visible[0] ?? reading, section));
  const implied = [...inSection, ...atTop].find(isReached) ?? inSection[0];
  return {
    // Equations that are printed together are one picture.
    figures:
      near.length > 0
        ? uniqueBy(near, ({ target }) => (isExcerpt(target) ? target.text : target))
        : implied
          ? [implied]
          : [],
    isDiscussed: discussed.length > 0,
    acronyms: once(all.acronyms.filter((each) => isVisible(each) && !isVisible(each.target))),
    works: once(all.works.filter(isVisible)),
  };
}

/** What an annotated paper's pane says, and what its page shows. */
interface Words {
  /** The names of the figures on the page. */
  readonly onScreen: readonly string[];
  /** A mention of each figure that the words name. */
  readonly named: readonly FigureMention[];
  /** The lines that the words are on, if they are a remark's. */
  readonly passage: LineRange | undefined;
  /** Otherwise the words make way for a figure that the paragraph being read cites. */
  readonly isFixed: boolean;
}

/** Keeps only the figures that go with the pane's words, and are not on the page already. */
export function besideWords(inView: InView, { onScreen, named, passage, isFixed }: Words): InView {
  const own = [
    ...named.map((each) => inView.figures.find(({ target }) => target === each.target) ?? each),
    ...inView.figures.filter(({ line }) => passage && named.length === 0 && isInRange(line, passage)),
  ];
  const discussed = !isFixed && inView.isDiscussed ? inView.figures.slice(0, 1) : [];
  const figures = uniqueBy([...discussed, ...own], ({ target }) => target);
  const shown = figures.filter(({ target }) => !onScreen.includes(target.name));
  return { ...inView, figures: shown, isDiscussed: inView.isDiscussed && shown.length > 0, works: [] };
}

/** A figure, with the words that cite it if there are any. */
export type ShownFigure = Pick<FigureMention, "target"> & Partial<FigureMention>;

/** The reader's request: a figure, or the guide's simulation. */
export type Choice = ShownFigure | "scene";

interface Situation {
  readonly inView: InView;
  readonly choice: Choice | undefined;
  readonly pinned: CitedItem | undefined;
  /** What the pane's words are on, if their author gave them a picture: a remark's passage, or the whole section. */
  readonly scene: "remark" | "section" | undefined;
}

export type PanePicture =
  /** `list` has only the acronyms and works, which also follow any figures. */
  | { readonly kind: "scene" | "list" }
  /** The first `required` figures are always shown, and the others if there is room. */
  | { readonly kind: "figures"; readonly figures: readonly ShownFigure[]; readonly required: number };

/** The reader's request comes first, and then whatever belongs to the shortest passage. */
export function choosePicture({ inView, choice, pinned, scene }: Situation): PanePicture {
  if (choice === "scene" && scene) return { kind: choice };
  const isChosen = typeof choice === "object";
  const cited = isChosen ? [choice] : inView.figures;
  if (pinned) {
    const kept = cited.find(({ target }) => target === pinned) ?? { target: pinned };
    return { kind: "figures", figures: [kept, ...cited.filter((each) => each !== kept)], required: 2 };
  }
  if (!isChosen && (scene === "remark" || (scene && !inView.isDiscussed))) return { kind: "scene" };
  return cited.length > 0 ? { kind: "figures", figures: cited, required: 1 } : { kind: "list" };
}

/** In CSS pixels per PDF unit. */
const scales = { legible: 1.15, max: 2 };
/** The smallest letters, in CSS pixels. A sentence is hard to read while scrolling sideways, so it may be smaller. */
const letterMin = { cell: 10, sentence: 8 };

/** A picture's size in PDF units, and the scale below which it scrolls instead of shrinking. */
export interface FigureSize extends Size {
  readonly scaleMin: number;
  /** Set for a drawing, which may shrink further to fit the pane's height. */
  readonly isDrawing: boolean;
  /** Set for a tall listing, which takes the pane's width and scrolls vertically. */
  readonly isListing?: boolean;
}

export function legibilityOf(item: CitedItem): Omit<FigureSize, keyof Size> {
  const isListing = !isExcerpt(item) && isTallListing(item);
  if (item.of === "figure" && !isListing) return { scaleMin: scales.legible, isDrawing: true };
  const heights = isExcerpt(item) ? [item.line.height] : item.content.map(({ height }) => height);
  const height = heights.toSorted((one, other) => one - other)[heights.length >> 1];
  const pixels = isListing || (isExcerpt(item) && item.of !== "equation") ? letterMin.sentence : letterMin.cell;
  return { scaleMin: height ? Math.min(pixels / height, scales.max) : scales.legible, isDrawing: false, isListing };
}

/** A drawing that nearly fits is shown whole, since scrolling would hide a part of it to little gain. */
const drawingShareMin = 0.8;

export function widestScale({ width, scaleMin, isDrawing, isListing }: Omit<FigureSize, "height">, room: Size): number {
  const fitting = Math.min(
    room.width / width,
    isDrawing || isListing ? scales.max : Math.max(1.5 * scaleMin, scales.legible),
    scales.max,
  );
  return fitting < (isDrawing ? drawingShareMin : 1) * scaleMin ? scaleMin : fitting;
}

/** Returns the height that a tall listing may take, with its buttons, if `count` figures must share the room. */
export const listingHeight = (room: Size, count: number): number => room.height / count;

/**
 * Returns the scale of each figure that is shown, one under another, in `room`. An optional figure is left out if it
 * would make any illegible. `spacing` is the height that each takes besides its own.
 */
export function fitFigures(
  sizes: readonly FigureSize[],
  required: number,
  room: Size,
  spacing: number,
): readonly number[] {
  const scaleAt = (size: FigureSize, limit: number): number =>
    size.isListing
      ? widestScale(size, room)
      : Math.max(Math.min(widestScale(size, room), limit), size.isDrawing ? 0 : size.scaleMin);
  const heightAt = (limit: number): number =>
    sum(
      sizes.map((size) => {
        const height = size.height * scaleAt(size, limit) + spacing;
        return size.isListing ? Math.min(height, listingHeight(room, required)) : height;
      }),
    );
  if (sizes.length > required && heightAt(scales.legible) > room.height)
    return fitFigures(sizes.slice(0, -1), required, room, spacing);
  const limits = Array.from({ length: 32 }, (_, at) => scales.max * 0.95 ** at);
  const limit = limits.find((each) => heightAt(each) <= room.height) ?? Math.min(...limits);
  return sizes.map((size) => scaleAt(size, limit));
}
