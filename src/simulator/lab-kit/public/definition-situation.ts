// Converts a definition's `situation` to `Lab.situation`.
import type { Lab } from "../lab";
import type { AnyDefinition, ConfigOf } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import { playViewAt } from "./play-view";
import { validOutlook } from "./validate-play";

export const adaptSituation = (
  { situation }: AnyDefinition,
  configOf: ConfigOf,
  calls: CallGuard,
): Pick<Lab, "situation" | "explainsWaits"> => ({
  explainsWaits: situation !== undefined,
  situation: (at, isAtRest) => {
    if (!situation) return undefined;
    const view = playViewAt(at, configOf, isAtRest);
    return callWithFallback(calls, () => validOutlook(situation(view)), undefined);
  },
});
