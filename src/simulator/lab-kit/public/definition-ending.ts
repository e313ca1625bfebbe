// Converts a definition's `ending` to `Lab.ending`.
import type { Lab } from "../lab";
import type { AnyDefinition, ConfigOf } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type { Observation } from "../contract/contract";
import { playViewAt } from "./play-view";
import { validHandleOutcome, validMove, validObservation, validPhase } from "./validate-play";

const malformed = "“ending.observe” must return a list of { who, text }.";

export function adaptEnding({ ending }: AnyDefinition, configOf: ConfigOf, calls: CallGuard): Pick<Lab, "ending"> {
  if (!ending) return {};
  return {
    ending: {
      observe: (at, telling) => {
        const view = Object.assign(playViewAt(at, configOf), { telling });
        const observe = (): readonly Observation[] => {
          const list = ending.observe(view);
          if (!Array.isArray(list as unknown)) throw new Error(malformed);
          return list.flatMap((one) => (one ? validObservation(one, malformed) : []));
        };
        return callWithFallback(calls, observe, []);
      },
      outcome: (at) =>
        callWithFallback(calls, () => validHandleOutcome(ending.outcome?.(playViewAt(at, configOf))), undefined),
      phase: (state, self) =>
        callWithFallback(calls, () => validPhase(ending.phase?.(state as object, self)), undefined),
      followUp: (at) =>
        callWithFallback(calls, () => validMove(ending.followUp?.(playViewAt(at, configOf))), undefined),
    },
  };
}
