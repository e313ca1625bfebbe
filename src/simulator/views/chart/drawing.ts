// A finished chart, and how it is fitted into the space that a page or a file has for it.
import { clamp } from "#base/numbers";
import type { Watches } from "../diagram/board/contract";
import { fitBetween } from "../diagram/scale";
import type { TableData } from "../exhibits/exhibit-table";
import type { Size } from "../draw/geometry";
import { group, type Marks, paragraph } from "../draw/marks";
import type { Headline } from "../draw/rich-text";
import { type ChartView, isNarrow } from "./chart-view";

/** The button that takes a picture onwards, and the moves that it appends to the picture's input. */
export interface NextMove {
  readonly label: string;
  readonly move: string;
}

/** What a lesson's card adds to the headline, which is its text. */
export interface LessonCard {
  readonly title: string;
  readonly status: "open" | "won" | "lost";
  /** The moves on offer beside the next one. */
  readonly others: readonly NextMove[];
  readonly progress?: { readonly made: number; readonly count: number };
  readonly hint?: string;
  /** The paragraphs that follow the headline. */
  readonly more?: readonly Headline[];
  /** The answers to the card's question, which are offered in place of the next move. */
  readonly options?: readonly NextMove[];
  /** The verdict on the prediction that led to this frame. */
  readonly verdict?: {
    readonly answer: string;
    readonly isWrong: boolean;
    readonly text: string;
    readonly reply: string;
  };
}

export interface Drawing {
  readonly card?: LessonCard | undefined;
  /** Stands in for the headline until the animation has ended. */
  readonly interim?: string | undefined;
  /** Set while a picture that is played move by move is unfinished. */
  readonly next?: NextMove | undefined;
  readonly headline: Headline;
  /** The text alternative. */
  readonly description: string;
  readonly table: TableData;
  readonly watches?: Watches | undefined;
  /** Set for an illustration of a single run, which needs more space than a line or bar chart. */
  readonly isPicture?: boolean;
  /** See `StudyPicture.isFluid`. */
  readonly isFluid?: boolean | undefined;
  draw(view: ChartView): Marks;
}

/** The smallest sizes at which charts are laid out. Less space scales them down, so that their parts do not collide. */
const minSizes = {
  plot: { width: 240, height: 240 },
  narrowPicture: { width: 328, height: 480 },
  picture: { width: 480, height: 540 },
} as const;

/** More space than this magnifies a chart, including its type. */
const designSize = { width: 640, height: 620 };

/** Returns the size at which to lay out a chart, and the factor by which it then fills `space`. */
export function fitChart(space: Size, isPicture = false, zoom = 1): { readonly size: Size; readonly scale: number } {
  const width = Math.max(space.width, 1);
  const height = Math.max(space.height, 1);
  const fit = (size: Size): number => Math.min(width / size.width, height / size.height);
  const within = (minSize: Size): number => Math.min(fit(minSize), Math.max(fit(designSize), zoom));
  const narrowScale = within(isPicture ? minSizes.narrowPicture : minSizes.plot);
  const scale =
    isPicture && !isNarrow({ width: Math.round(width / narrowScale) }) ? within(minSizes.picture) : narrowScale;
  return {
    size: { width: Math.round(width / scale), height: Math.round(Math.min(height, width * 1.6) / scale) },
    scale,
  };
}

export interface StillOptions {
  readonly showsHeadline: boolean;
  /** Magnifies a chart that has space to spare, for an image that will be displayed small. */
  readonly zoom?: number;
}

/** Draws the last frame of a chart's animation so that it fills `space`. */
export function drawStill(drawing: Drawing, space: Size, { showsHeadline, zoom }: StillOptions): Marks {
  const size = Math.round(Math.min(space.width / 20, Math.max(Math.min(space.width / 30, space.height / 24), 17)));
  const style = { size, bold: true, colour: "bright" } as const;
  const headline = paragraph({ x: 0, y: size * 0.6 }, showsHeadline ? drawing.headline : "", space.width, style);
  const y = headline.height === 0 ? 0 : headline.height + size * 0.6;
  const fitted = fitChart({ width: space.width, height: space.height - y }, drawing.isPicture, zoom);
  return [headline.marks, group(drawing.draw({ ...fitted.size, progress: 1 }), { y, scale: fitted.scale })];
}

/** A narrow layout needs at least this much room. It is the only one that suits a low space. */
const lowPicture = { width: 328, height: 320 };
const narrowWidthMax = 479;
/** A picture is squeezed down to this height before its smallest text, of 12 px, shrinks below 11 px. */
const squeezedHeight = 290;
const legibleScale = 0.92;

/** Like `fitChart`, but lays a picture out in less height than it was designed for, rather than shrink its text. */
export function fitChartLegibly(space: Size, isPicture: boolean): ReturnType<typeof fitChart> {
  const usual = fitChart(space, isPicture);
  if (usual.scale >= 1 || !isPicture) return usual;
  const heightFit = clamp(legibleScale, space.height / lowPicture.height, space.height / squeezedHeight);
  const fit = Math.min(space.width / lowPicture.width, heightFit);
  const scale = Math.min(fit, Math.max(space.width / narrowWidthMax, 1));
  const width = Math.min(Math.round(space.width / scale), narrowWidthMax);
  return { size: { width, height: Math.round(space.height / scale) }, scale };
}

/** More space than this magnifies a fluid picture. */
const fluidDesignSize = { width: 720, height: 500 };

/** Lays a picture out in the whole of `space`, at its natural size unless that space is tiny or very large. */
export const fitFluidChart = (space: Size): ReturnType<typeof fitChart> =>
  fitBetween(space, lowPicture, fluidDesignSize);
