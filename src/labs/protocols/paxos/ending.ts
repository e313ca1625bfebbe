// The decree that each successful ballot has chosen.
import type { Ending } from "../lab-kit";
import { allBallots, isSuccessful, priestViews } from "./properties";
import type { Synod } from "./state";

export const ending: Ending<Synod> = {
  observe(view) {
    const priests = priestViews(view);
    const chosen = allBallots(priests).filter(isSuccessful);
    const [first] = chosen;
    const isDisputed = chosen.some(({ decree }) => decree !== first?.decree);
    const recorded = isDisputed ? [] : priests.filter(({ outcome }) => outcome !== null);
    return [
      ...chosen.map(({ president, decree }) => ({
        who: president,
        text: `gets ${decree} chosen`,
        isWrong: decree !== first?.decree,
      })),
      ...recorded.map(({ id, outcome }) => ({
        who: id,
        text: `has recorded ${outcome}`,
        isWrong: outcome !== first?.decree,
      })),
    ];
  },
};
