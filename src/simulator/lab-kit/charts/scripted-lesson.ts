// A chart's written lesson: a series of stops, each of which describes the run so far and offers the moves that lead to
// the next. A click in the picture that a stop does not expect starts a detour, which the reader can leave at any time.
import type { LessonCard, NextMove } from "#simulator/views/chart/drawing";
import type { Headline } from "#simulator/views/draw/rich-text";
import { verdictOn } from "../prediction";

interface StopOffer {
  readonly label: string;
  /** All the moves of the run that it leads to. */
  readonly moves: string;
  /** The number of stops that it skips. */
  readonly skips?: number;
  /** What would have followed from this prediction, for a reader who makes it and is wrong. */
  readonly reply?: string;
}

interface StopWords {
  readonly title: string;
  readonly paragraphs: readonly Headline[];
}

interface Stop extends StopWords {
  /** Several offers make a question. The conclusion has none. */
  readonly offers: readonly StopOffer[];
  /** The offer of the previous stop that the run has borne out, if those were predictions. */
  readonly answer?: string;
  /** Returns whether a click in the picture leads to the next stop, as the offer does. */
  accepts?(move: string): boolean;
}

export type LessonStop<D> = (run: D, moves: string) => Stop;

interface LessonScript<D> {
  readonly stops: readonly LessonStop<D>[];
  /** No move may be a capital letter, "." or "<", which stand for the lesson's own buttons. */
  isMove(move: string): boolean;
  play(moves: string): D;
  /** Describes the latest move of a detour, and offers further ones. */
  detour(run: D): StopWords & { readonly others: readonly NextMove[] };
}

export interface LessonFrame {
  readonly card: LessonCard;
  readonly text: Headline;
  readonly next?: NextMove | undefined;
}

/** Takes a stop's first offer, without making a prediction. */
const ONWARD = ".";
const RETURN = "<";
const optionMove = (index: number): string => String.fromCodePoint(65 + index);

interface Position {
  readonly at: number;
  readonly moves: string;
  /** The moves that the reader has made since leaving the stop. */
  readonly detour: string;
  readonly picked?: StopOffer | undefined;
}

function stopAt<D>(script: LessonScript<D>, { at, moves }: Position): Stop {
  const stop = script.stops[at];
  if (!stop) throw new Error(`The lesson has no stop ${at}.`);
  return stop(script.play(moves), moves);
}

/** Ignores a move that is not on offer, which a link may contain. */
function advance<D>(script: LessonScript<D>, position: Position, move: string): Position {
  const { at, moves, detour } = position;
  const strayed = script.isMove(move) ? { at, moves, detour: detour + move } : position;
  if (detour !== "") return move === RETURN ? { at, moves, detour: "" } : strayed;
  const stop = stopAt(script, position);
  const picked = stop.offers.find((_, index) => optionMove(index) === move);
  // A click that begins the only offer makes the rest of its moves too.
  const clicked = stop.offers.length === 1 ? stop.offers.find((one) => one.moves.startsWith(moves + move)) : undefined;
  const offer = move === ONWARD ? stop.offers[0] : (picked ?? clicked);
  if (offer) return { at: at + 1 + (offer.skips ?? 0), moves: offer.moves, detour, picked };
  return script.isMove(move) && stop.accepts?.(move) ? { at: at + 1, moves: moves + move, detour } : strayed;
}

/** Returns the run and the words that the reader's input leads to. */
export function lessonFrameOf<D>(script: LessonScript<D>, input: string): D & LessonFrame {
  const start: Position = { at: 0, moves: "", detour: "" };
  const position = input.split("").reduce((now, move) => advance(script, now, move), start);
  const { at, moves, detour, picked } = position;
  const run = script.play(moves + detour);
  const progress = { made: at, count: script.stops.length - 1 };
  const status = at === progress.count ? "won" : "open";
  const frame = (words: StopWords, next: NextMove | undefined, card: Partial<LessonCard>): D & LessonFrame => {
    const [text = [], ...more] = words.paragraphs;
    return { ...run, text, next, card: { title: words.title, status, others: [], progress, more, ...card } };
  };
  if (detour !== "") {
    const { others, ...words } = script.detour(run);
    const label = at === 0 ? "Start the lesson" : "Resume the lesson";
    return frame(words, status === "won" ? undefined : { label, move: RETURN }, { others });
  }
  const { offers, answer, ...words } = stopAt(script, position);
  const options = offers.length > 1 ? offers.map(({ label }, index) => ({ label, move: optionMove(index) })) : [];
  const next = offers[0] && { label: options.length > 0 ? "Play on" : offers[0].label, move: ONWARD };
  const verdict = picked && answer !== undefined && { answer, ...verdictOn(picked.label, answer, picked.reply) };
  return frame(words, next, { options, ...(verdict && { verdict }) });
}
