// A *picture* illustrates a single run of a numerical simulation (a *study*), such as the text that a model generates,
// whereas a chart shows statistics over many runs.
import type { ChartView } from "#simulator/views/chart/chart-view";
import type { LessonCard, NextMove } from "#simulator/views/chart/drawing";
import type { Watch, Watches } from "#simulator/views/diagram/board/contract";
import type { Marks } from "#simulator/views/draw/marks";
import type { Headline } from "#simulator/views/draw/rich-text";
import type { TableData } from "#simulator/views/exhibits/exhibit-table";

/** A piece of text and its token count, which exceeds 1 if a character is split across tokens. */
export interface TokenChunk {
  readonly text: string;
  readonly tokens: number;
}

/** The contents of a picture's text field, or the moves that the reader has played. */
export interface PictureInput {
  readonly text: string;
  /** The text as GPT-2 splits it, if the field asks for that and is not empty. */
  readonly tokens?: readonly TokenChunk[];
}

/** A text input. It counts towards the limit of two controls below a picture. */
export interface PictureField {
  readonly label: string;
  /** The text that the field starts with. */
  readonly initial?: string;
  /** Set if the picture needs `PictureInput.tokens`, for which the page loads a large tokenizer. */
  readonly needsTokens?: true;
  readonly placeholder?: string;
  readonly maxLength: number;
}

export interface PictureView<D> extends ChartView {
  /** The data from before a control changed, while that change is being animated. */
  readonly previous?: D | undefined;
}

/**
 * Computes and draws a picture. Every function is pure, and `D` must be plain data because it is computed in a worker.
 */
export interface StudyPicture<P, D> {
  /** The seed that the picture opens with. Defaults to 1. */
  readonly seed?: number;
  readonly field?: PictureField;
  /** Set if the study's settings do not affect the picture, so that none are offered with it. */
  readonly ignoresSettings?: true;
  /** Set if the picture suits any shape of at least 328 × 320 px, so that a page gives it all of its space. */
  readonly isFluid?: true;
  /** The durations in milliseconds of the opening animation, and of the animation after a control changes the data. */
  readonly motion?: { readonly opening?: number; readonly change?: number };
  compute(settings: P, seed: number, input: PictureInput): D;
  /** Improves on the first data, for example with means over more seeds. `share` is the work done, from 0 to 1. */
  refine?(first: D, settings: P, seed: number): Iterable<{ readonly data: D; readonly share: number }>;
  /**
   * Makes the picture one that the reader plays, with one character of the input for each move. Returns undefined once
   * it is finished.
   */
  next?(data: D): NextMove | undefined;
  /** Set if the moves are the reader's own choices, so that an article does not make them. */
  readonly isGame?: true;
  /** Set if `next` never suggests a move, so that there is nothing to play or step through. */
  readonly isUnscripted?: true;
  /** Makes the picture a lesson or a goal. */
  card?(data: D): LessonCard;
  /** Returns the moves that bring the study's lesson to the frame after `moves`, on taking the controls. */
  lessonMoves?(moves: string, seed: number): string | undefined;
  /** Says what is being animated, if the headline would give away how it ends. */
  interim?(data: D, previous: D | undefined): string | undefined;
  headline(data: D): Headline;
  draw(data: D, view: PictureView<D>): Marks;
  /** Returns the text alternative. */
  describe(data: D): string;
  table(data: D): TableData;
  watches?(data: D): Watches;
}

/** Erases the type of a picture's data, which only the picture itself reads. */
export const definePicture = <P, D>(picture: StudyPicture<P, D>): StudyPicture<P, unknown> => picture;

/** Yields each frame that the onward button leads through, with its input. A picture that is not played has one. */
export function* playScript<P>(
  picture: StudyPicture<P, unknown>,
  settings: P,
  seed = picture.seed ?? 1,
): Generator<{ readonly text: string; readonly data: unknown }, void, void> {
  for (let text = picture.field?.initial ?? ""; ;) {
    const data = picture.compute(settings, seed, { text });
    yield { text, data };
    const next = picture.next?.(data);
    if (!next) return;
    text += next.move;
  }
}

export const framesOf = <P>(picture: StudyPicture<P, unknown>, settings: P, seed?: number): unknown[] =>
  Array.from(playScript(picture, settings, seed), ({ data }) => data);

/** Computes a picture's data, yielding each intermediate result. Without an input, that is its last frame. */
export function* computePicture<P>(
  picture: StudyPicture<P, unknown>,
  settings: P,
  seed = picture.seed ?? 1,
  input?: PictureInput,
): Generator<{ readonly data: unknown; readonly share: number }, unknown, void> {
  let data = input ? picture.compute(settings, seed, input) : framesOf(picture, settings, seed).at(-1);
  if (!picture.refine) return data;
  yield { data, share: 0 };
  for (const draft of picture.refine(data, settings, seed)) {
    data = draft.data;
    yield draft;
  }
  return data;
}

/** Returns a watch whose tone shows whether its condition holds. */
export const verdictWatch = (text: string, holds: boolean): Watch => ({ text, tone: holds ? "good" : "bad" });
