// The decree that each successful ballot has chosen, in the order in which they succeeded, and why the last one has it.
import { type Ending, joinList, type PlayView, type World } from "../lab-kit";
import { attemptsIn, latestReport } from "./attempts";
import { allBallots, type Ballot, isSuccessful, priestViews } from "./properties";
import type { Synod } from "./state";

const isChosenIn = (world: World<Synod>, { number, president }: Ballot): boolean =>
  allBallots(priestViews(world)).some(
    (one) => one.number === number && one.president === president && isSuccessful(one),
  );

/** Returns the successful ballots, in the order in which they succeeded. */
function chosenIn(view: PlayView<Synod>): readonly Ballot[] {
  const chosenAt = (ballot: Ballot): number => view.steps.findIndex((step) => isChosenIn(step, ballot));
  return allBallots(priestViews(view))
    .filter(isSuccessful)
    .toSorted((a, b) => chosenAt(a) - chosenAt(b));
}

export const ending: Ending<Synod> = {
  outcome(view) {
    const attempt = attemptsIn(view).at(-1);
    if (!attempt) return undefined;
    const chosen = [...new Set(chosenIn(view).map(({ decree }) => decree))];
    const dispute = chosen.length > 1 ? joinList(chosen) : undefined;
    if (!attempt.ballot) {
      if (dispute) return { name: dispute, sentence: `Both ${dispute} have been chosen.` };
      const sentence = `${attempt.president} has not heard from a majority, so it can propose nothing.`;
      return { name: "no reply", tone: "waiting", sentence };
    }
    const {
      president,
      heard,
      replies,
      ballot: { decree },
    } = attempt;
    const report = latestReport(attempt);
    const hears = `${president} hears from ${joinList([...heard.filter((priest) => priest !== president), "itself"])}`;
    const reports = new Set(heard.flatMap((priest) => replies.get(priest)?.ballot ?? []));
    const source =
      report && `${report.decree} from ballot ${report.ballot}${reports.size > 1 ? ", the higher number" : ""}`;
    const action = report?.decree === decree ? `copies ${source}` : `ignores ${source}, and proposes ${decree}`;
    const sentence = report
      ? `${hears}. It ${action}.`
      : `${hears}. No earlier value is reported, so it is free to propose ${decree}.`;
    return dispute
      ? { name: dispute, sentence: `${sentence} Both are chosen.` }
      : { name: decree, tone: "plain", sentence };
  },
  observe(view) {
    const priests = priestViews(view);
    const chosen = chosenIn(view);
    const [first] = chosen;
    const isDisputed = chosen.some(({ decree }) => decree !== first?.decree);
    const recorded = isDisputed ? [] : priests.filter(({ outcome }) => outcome !== null);
    const attempts = isDisputed ? [] : attemptsIn(view);
    return [
      ...chosen.map(({ number, president, decree }) => {
        const wish = attempts.find((one) => one.number === number && one.president === president)?.wish ?? decree;
        return {
          who: president,
          text: wish === decree ? `gets ${decree} chosen` : `wanted ${wish}, but gets ${decree} chosen`,
          isWrong: decree !== first?.decree,
        };
      }),
      ...recorded.map(({ id, outcome }) => ({
        who: id,
        text: `has recorded ${outcome}`,
        isWrong: outcome !== first?.decree,
      })),
    ];
  },
};
