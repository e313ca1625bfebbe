// What the transport offers under a picture that is played move by move (`StudyPicture.next`).
import type { NextMove } from "#simulator/views/chart/drawing";
import type { TransportProps } from "../ui/transport";

export interface PlayedPicture {
  readonly moves: string;
  readonly next: NextMove | undefined;
  /** Whether `next` belongs to an earlier frame, because the one for `moves` is still being computed. */
  readonly isStale: boolean;
  /** The input of each frame of the picture's one course. Undefined if the moves are the reader's own choices. */
  readonly script: readonly string[] | undefined;
  /** Whether the picture ever suggests a move. */
  readonly hasSteps: boolean;
  /** Given while the moves are being made for the reader. */
  readonly pause: (() => void) | undefined;
  /** Replaces the moves that have been made. */
  readonly show: (moves: string) => void;
  /** Does the same, and then makes the remaining moves. */
  readonly playFrom: (moves: string) => void;
}

export function transportOf(picture: PlayedPicture): TransportProps {
  const { moves, next, isStale, script, hasSteps, pause, show, playFrom } = picture;
  const onward = next && !isStale ? moves + next.move : moves;
  const position = script?.findLastIndex((each) => moves.startsWith(each)) ?? -1;
  const previous = script?.[position] === moves ? script[position - 1] : undefined;
  const back = { press: moves === "" ? undefined : () => show(previous ?? moves.slice(0, -1)) };
  const forward = hasSteps ? { label: next?.label ?? "Go on", press: next && (() => show(onward)) } : undefined;
  if (!script) return { play: { action: "replay", press: back.press && (() => show("")) }, back, forward };
  const play: TransportProps["play"] = pause
    ? { action: "pause", press: pause }
    : { action: next || moves === "" ? "play" : "replay", press: () => playFrom(next ? onward : "") };
  const timeline = { position, last: script.length - 1, seek: (step: number) => show(script[step] ?? "") };
  return { play, back, timeline, forward };
}
