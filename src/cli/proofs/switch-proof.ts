// The proof of a switch: its run with the rule and without it.
import type { Lab } from "../../lab-kit/lab";
import { pairOfSwitch, startsOff } from "../../lab-kit/story/guide-runs";
import type { Pair, Side } from "../../lab-kit/story/pair";
import { originOfSwitch, type PlacedSwitch, type Scene, type Switch } from "../../reading/scenes/scene";
import { splitWords } from "../../reading/words";
import { applyVocabulary } from "../../views/presenter";
import { describeEnding } from "../../views/diagram/board/props/ending";
import { numbersMissingFrom } from "./claims";
import { checkLabels } from "./label-faults";
import { clipPanels, clipPicture } from "./panels";
import { emptyProof, error, type Fault, type Frames, type Proof, warning } from "./proof";
import { allWordsOf, clipTranscript, labelsIn } from "./transcript";

export function switchProof(lab: Lab, scenes: readonly Scene[], placed: PlacedSwitch, frames: Frames): Proof {
  const words = placed.rule;
  const rule = lab.rules.find(({ id }) => id === words.id);
  if (!rule) {
    const ids = lab.rules.map(({ id }) => id).join(", ") || "none";
    return { ...emptyProof, faults: [error(`The simulation has no rule "${words.id}"; it has ${ids}.`)] };
  }
  const state = startsOff(lab, placed.scene, words) ? "off" : "on";
  const statement = `Starts ${state}. The simulation's rule: ${applyVocabulary(rule.statement, lab.presenter)}`;
  const origin = originOfSwitch(scenes, placed);
  if (origin.rule !== words)
    return { ...emptyProof, notes: [statement, `Plays the same runs as “${origin.rule.sentence}”`] };
  const pair = pairOfSwitch(lab, scenes, origin);
  // A switch without a title promises nothing about its scene's run.
  const report = words.decisions ? error : warning;
  if (!pair) {
    const message = "This switch changes the outcome of no run in the guide, so the checker has to search for one.";
    return { ...emptyProof, notes: [statement], faults: [report(message)] };
  }
  const { kept, broken, harm, isOwn } = pair;
  const shown = frames === "all" ? frames : "last";
  const failsAnyway = kept.run.violations().some(({ property, step }) => property === rule.protects && step <= kept.to);
  const borrowed = `This switch does not change the outcome of its scene's run, so “${kept.scenario.id}” is played.`;
  return {
    panels: [
      ...clipPanels(kept, `With the rule: ${kept.decision}`, shown),
      ...clipPanels(broken, `Without it: ${broken.decision}`, shown),
    ],
    notes: [
      statement,
      `Ending with the rule: ${describeEnding(kept.ending)}`,
      `Ending without it: ${describeEnding(broken.ending)}`,
      `${harm.property === undefined ? "Stuck" : "Harm"}: ${harm.headline}`,
      `Cause: ${harm.cause}`,
    ],
    faults: [
      ...(isOwn ? titleFaults(pair, words) : [report(borrowed)]),
      ...(failsAnyway ? [error("The run fails with the rule too.")] : []),
      ...[kept, broken].flatMap((side) => checkLabels(side, "").faults),
    ],
    nodes: kept.run.model.nodes.map((node) => lab.presenter.word(node)),
  };
}

/** Ignores endings, so that "refuses" matches "refused". */
const stemsOf = (text: string): ReadonlySet<string> =>
  new Set(splitWords(text).map((word) => (word.length > 4 ? word.replace(/(?:e?s|ed|ing|e)$/, "") : word)));

/** Returns what a side says and shows from its decision on. */
const wordsOf = (side: Side, from = Math.max(side.decidedAt - 1, 0)): string =>
  [allWordsOf(clipTranscript({ ...side, from })), ...labelsIn(clipPicture(side, side.decidedAt))].join(" ");

/** One word on the wrong side is often chance, as in "Ann does not wait". */
const swappedWordsMin = 2;

function titleFaults({ kept, broken }: Pair, { decisions }: Switch): readonly Fault[] {
  if (!decisions) return [];
  const [withRule, withoutRule] = decisions;
  const keptStems = stemsOf(wordsOf(kept));
  const brokenStems = stemsOf(wordsOf(broken));
  /** Counts the words that only this label has: 1 for each that only the kept side shows, and -1 for the other side. */
  const leaning = (label: string, other: string): number =>
    [...stemsOf(label)]
      .filter((stem) => !stemsOf(other).has(stem) && !/^(?:the|an?|it|its|is|to|of|and|for|in|on|at)$/.test(stem))
      .reduce((total, stem) => total + Number(keptStems.has(stem)) - Number(brokenStems.has(stem)), 0);
  const first = leaning(withRule, withoutRule);
  const second = leaning(withoutRule, withRule);
  const looksSwapped = first <= 0 && second >= 0 && second - first >= swappedWordsMin;
  const unshown = numbersMissingFrom(`${wordsOf(kept, 0)} ${wordsOf(broken, 0)}`, decisions.join("\n"));
  return [
    ...(looksSwapped ? [`Judging by their words, “${withRule}” and “${withoutRule}” are the wrong way round.`] : []),
    ...unshown.map((number) => `The switch's title says ${number}, which neither run shows.`),
  ].map(warning);
}
