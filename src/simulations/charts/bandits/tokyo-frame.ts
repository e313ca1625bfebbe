// What the pictures of Tokyo share: their data, and the call that is being animated.
import { formatCount, lerp, type PictureView, type TableData } from "../chart-kit";
import type { Call } from "./simulation";
import { countCalls, peers } from "./tokyo";
import type { Rivals } from "./tokyo-game";

export interface Tokyo {
  readonly calls: readonly Call[];
  /** Whether the caption is about the last call, which is then animated and marked. */
  readonly isAboutLast: boolean;
  /** Set in the reader's game, which hides the peers' names until `rivals` are shown. `order` lists the arms by row. */
  readonly game?: {
    readonly order: readonly number[];
    readonly news: readonly number[];
    readonly rivals: Rivals | undefined;
  };
  /** The number of calls that the history has room for. */
  readonly length?: number;
  /** The arms whose links are slow. */
  readonly slow?: readonly number[];
  /** The same run with a moving average. */
  readonly forgetful?: readonly Call[] | undefined;
}

export type View = PictureView<Tokyo>;

export const score = (reward: number): string => reward.toFixed(2);
export const total = (reward: number): string => reward.toFixed(1);
export const milliseconds = (time: number): string => `${Math.round(time)} ms`;

export const averageAfter = (call: Call | undefined, arm: number): string => score(call?.estimates[arm] ?? 0);

export function earningsOf({ reward, forSpeed }: Call): string {
  if (reward === 0) return "There is nothing to swap, so you earn nothing.";
  const speed = forSpeed === 0 ? "but nothing" : `and ${score(forSpeed)}`;
  return `You earn ${score(reward - forSpeed)} for swapping updates, ${speed} for speed.`;
}

export const letterOf = (arm: number, order: readonly number[]): string =>
  String.fromCodePoint(65 + order.indexOf(arm));

export function describePeers({ calls, game, slow }: Tokyo): string {
  const bars = peers.map(({ name }, arm) => {
    const shown = game && !game.rivals ? letterOf(arm, game.order) : name;
    const waiting = game ? ` (${formatCount(game.news[arm] ?? 0, "update")} waiting)` : "";
    const average = countCalls(calls, arm) === 0 ? "not tried" : averageAfter(calls.at(-1), arm);
    return `${shown} ${average}${waiting}${slow?.includes(arm) ? " (slow link)" : ""}`;
  });
  return `Average rewards: ${bars.join(", ")}.`;
}

export const peerTable = ({ calls, game }: Tokyo): TableData => ({
  columns: ["Peer", "Calls", "Average reward"],
  rows: peers.map(({ name }, arm) => [
    game && !game.rivals ? letterOf(arm, game.order) : name,
    countCalls(calls, arm),
    averageAfter(calls.at(-1), arm),
  ]),
});

/** A link is as thick as its share of this many of the latest calls. */
const RECENT_CALLS = 12;

export const linkWeight = (calls: readonly Call[], arm: number): number =>
  1.2 + (9 * countCalls(calls.slice(-RECENT_CALLS), arm)) / RECENT_CALLS;

interface Instant {
  readonly done: readonly Call[];
  /** The call in progress, and its own progress from 0 to 1. */
  readonly call?: Call | undefined;
  readonly at: number;
}

/** Returns the calls that the animation has reached. It skims those before the last, which it plays in full. */
export function instantOf({ calls, isAboutLast }: Tokyo, { previous, progress }: View): Instant {
  const from = Math.min(previous?.calls.length ?? calls.length, calls.length);
  const last = isAboutLast ? calls.length - 1 : calls.length;
  let skimming = 0;
  if (from < last) skimming = isAboutLast ? 0.3 : 1;
  if (progress < skimming) return { done: calls.slice(0, Math.floor(lerp(from, last, progress / skimming))), at: 1 };
  const at = from === calls.length || skimming === 1 ? 1 : (progress - skimming) / (1 - skimming);
  return { done: calls.slice(0, last), call: calls[last], at };
}
