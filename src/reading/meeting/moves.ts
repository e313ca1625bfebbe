// What Page Down and Page Up do within a stop.
import type { Detour } from "./detour";
import { type Stop, type View, viewsOf } from "./running-order";
import { closeUpsOf } from "./spots";

/** What the leader has done at a stop. */
export interface Position {
  /** An index into the stop's views. */
  readonly step: number;
  /** 1-based: the close-up of a tall figure that is shown. 0 or absent for the whole figure. */
  readonly closeUp?: number;
  /** 0-based: the page of the stop's words that is shown. */
  readonly page?: number | undefined;
  readonly detour?: Detour | undefined;
}

/** Returns the current view, and the run or the spot that is on the stage. */
export function stageAt(stop: Stop, charts: readonly string[], { step, closeUp = 0, detour }: Position) {
  const view: View = viewsOf(stop, charts)[step] ?? { shows: "subject", isRevealed: false };
  const { spot, run } = detour ?? stop;
  if (run && (detour ? !spot : view.shows === "run")) return { view, run };
  // Half of a quotation would mislead, so one that continues in another column is set as text.
  return { view, spot: spot && (detour || !spot.isPartial) ? (closeUpsOf(spot)[closeUp - 1] ?? spot) : undefined };
}

/** Returns undefined if the stop has nothing more to show. `pageCount` counts the pages of the words on screen. */
export function stepForward(
  stop: Stop,
  charts: readonly string[],
  position: Position,
  pageCount = 1,
): { readonly label: string; readonly to: Position } | undefined {
  const { step, closeUp = 0, page = 0, detour } = position;
  if (!detour && page + 1 < pageCount) return { label: "More", to: { step, page: page + 1 } };
  const { spot, view } = stageAt(stop, charts, { step, detour });
  if (spot && (detour || !view.isRevealed) && closeUp < closeUpsOf(spot).length)
    return { label: closeUp === 0 ? "Look closer" : "Further down", to: { step, detour, closeUp: closeUp + 1 } };
  if (detour?.spot && detour.run) return { label: "Run it", to: { step, detour: { ...detour, spot: undefined } } };
  const next = viewsOf(stop, charts)[step + 1];
  if (!next) return undefined;
  const hasAnswer = Boolean(stop.answer ?? stop.question?.answerHtml ?? stop.question?.hands);
  const label = next.isRevealed && hasAnswer ? "Reveal" : view.shows === "run" ? "Play the rest" : "Run it";
  return { label: next.without ? "Break the rule" : label, to: { step: step + 1, detour: undefined, closeUp: 0 } };
}

/** A stop that still had something to show when questions came from the floor. */
export interface Interruption {
  readonly stop: string;
  readonly position: Position;
  /** The ids of those questions. */
  readonly questions: readonly string[];
}

/** Returns the stop that follows `stops[at]`. After the questions from the floor, an interrupted stop resumes. */
export function stopAfter(
  stops: readonly Stop[],
  at: number,
  interruption: Interruption | undefined,
): { readonly stop: Stop; readonly position?: Position } | undefined {
  const isFromFloor = (stop: Stop | undefined): boolean => interruption?.questions.includes(stop?.id ?? "") === true;
  const interrupted = stops.find(({ id }) => id === interruption?.stop);
  if (interruption && interrupted && isFromFloor(stops[at]))
    return { stop: interrupted, position: interruption.position };
  const next = stops.slice(at + 1).find((stop) => !isFromFloor(stop));
  return next && { stop: next };
}

/** Returns undefined at the start of a stop. */
export function stepBack({ step, closeUp = 0, page = 0, detour }: Position): Position | undefined {
  if (detour) return { step, detour: undefined, closeUp: 0 };
  if (page > 0) return { step, page: page - 1 };
  if (closeUp > 0) return { step, closeUp: closeUp - 1 };
  return step > 0 ? { step: step - 1 } : undefined;
}
