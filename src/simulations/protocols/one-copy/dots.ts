// Linearization points that the reader places by hand, and what a single copy would answer at each.
import { type Call, type Config, isWaiting, isWrite, type State, type Who } from "./state";

/** The setting that places the dot of each client's latest call, as a percentage of its bar. */
export const dotSettings = { Ann: "annsDot", Ben: "bensDot", Cat: "catsDot" } as const satisfies Record<Who, string>;

export interface Dot {
  readonly call: Call;
  readonly time: number;
  /** The score that a single copy holds after serving this dot. */
  readonly held: number;
}

export const isByHand = ({ settings }: Config): boolean => settings.workload === "overlap" && settings.byHand;

export const latestCallOf = (who: Who, { calls }: State): Call | undefined =>
  calls.findLast((call) => call.who === who);

/** Returns the dots from left to right. That of an earlier call lies in the middle of its bar. */
export function dotsOf(state: State, { settings }: Config): readonly Dot[] {
  const placed = state.calls
    .filter((call) => !isWaiting(call))
    .map((call) => {
      const percent = call === latestCallOf(call.who, state) ? settings[dotSettings[call.who]] : 50;
      return { call, time: call.from + (((call.to ?? state.now) - call.from) * percent) / 100 };
    })
    .toSorted((a, b) => a.time - b.time);
  return placed.map((dot, at) => ({
    ...dot,
    held: placed.slice(0, at + 1).findLast(({ call }) => isWrite(call))?.call.value ?? 0,
  }));
}

/** Returns the dots of the reads to which a single copy would have given another answer. */
export const contradictedDots = (dots: readonly Dot[]): readonly Dot[] =>
  dots.filter(({ call, held }) => call.value !== held);
