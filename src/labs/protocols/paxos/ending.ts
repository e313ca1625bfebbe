// The decree that each successful ballot has chosen, in the order in which they succeeded.
import type { Ending, World } from "../lab-kit";
import { allBallots, type Ballot, isSuccessful, priestViews } from "./properties";
import type { Synod } from "./state";

const isChosenIn = (world: World<Synod>, { number, president }: Ballot): boolean =>
  allBallots(priestViews(world)).some(
    (one) => one.number === number && one.president === president && isSuccessful(one),
  );

export const ending: Ending<Synod> = {
  observe(view) {
    const priests = priestViews(view);
    const chosenAt = (ballot: Ballot): number => view.steps.findIndex((step) => isChosenIn(step, ballot));
    const chosen = allBallots(priests)
      .filter(isSuccessful)
      .toSorted((a, b) => chosenAt(a) - chosenAt(b));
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
