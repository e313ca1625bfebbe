// The proof of a switch: its run with the rule and without it.
import type { Lab } from "#simulator/lab-kit/lab";
import { describeEnding } from "#simulator/lab-kit/story/ending";
import { handlesOfScene, pairOfSwitch, startsOff } from "#simulator/lab-kit/scenes/guide-runs";
import type { Pair, Side } from "#simulator/lab-kit/story/pair";
import { originOfSwitch, type PlacedSwitch, type Scene, type Switch } from "#reading/model/scene";
import { applyVocabulary } from "#simulator/views/presenter";
import { numbersMissingFrom } from "./claims";
import { flippedHandleProof } from "./handle-proof";
import { checkLabels, marginFaults, sameOutcomeFaults } from "#programs/proofs/label-faults";
import { clipPanels, clipPicture } from "#programs/proofs/panels";
import { emptyProof, error, type Fault, type Frames, type Proof, warning } from "#programs/proofs/proof";
import { allWordsOf, clipTranscript, labelsIn, narrationOf, stemsOf } from "#programs/proofs/transcript";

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
    const message = `Switching off “${rule.id}” changes the outcome of no run in the guide, so the checker has to search for one.`;
    return { ...emptyProof, notes: [statement], faults: [report(message)] };
  }
  const { kept, broken, harm, isOwn } = pair;
  const shown = frames === "all" ? frames : "last";
  const failsAnyway = kept.run.violations().some(({ property, step }) => property === rule.protects && step <= kept.to);
  const borrowed = `Switching off “${rule.id}” does not change the outcome of this scene's run, so the scenario “${kept.scenario.id}” is played instead. Check the rule and the scene's cue.`;
  // The pair is still played in the paper's margin and in the brief.
  const handled = handlesOfScene(lab, origin.scene);
  const strips = handled ? flippedHandleProof(handled, rule, frames) : emptyProof;
  return {
    panels: [
      ...strips.panels,
      ...clipPanels(kept, `With the rule: ${kept.line}`, shown),
      ...clipPanels(broken, `Without it: ${broken.line}`, shown),
    ],
    notes: [
      statement,
      ...strips.notes,
      `Ending with the rule: ${describeEnding(kept.ending)}`,
      `Ending without it: ${describeEnding(broken.ending)}`,
      `${harm.property === undefined ? "Stuck" : "Harm"}: ${harm.headline}`,
      `Cause: ${harm.cause}`,
    ],
    faults: [
      ...strips.faults,
      ...(isOwn ? [...titleFaults(pair, words), ...orderFaults(pair, words)] : [report(borrowed)]),
      ...sameOutcomeFaults(rule.id, clipPicture(kept), clipPicture(broken)),
      ...(failsAnyway ? [error(`The run fails with “${rule.id}” too.`)] : []),
      ...[kept, broken].flatMap((side) => checkLabels(side, "").faults),
      ...[kept, broken].flatMap((side) => marginFaults(side)),
    ],
    nodes: kept.run.model.nodes.map((node) => lab.presenter.word(node)),
  };
}

const wordsOf = (side: Side): string =>
  [allWordsOf(clipTranscript({ ...side, from: 0 })), ...labelsIn(clipPicture(side, side.decidedAt))].join(" ");

const titleFaults = ({ kept, broken }: Pair, { decisions }: Switch): readonly Fault[] =>
  numbersMissingFrom(`${wordsOf(kept)} ${wordsOf(broken)}`, decisions?.join("\n") ?? "").map((number) =>
    warning(`The switch's title says ${number}, which neither run shows.`),
  );

const stemsAtDecision = (side: Side): ReadonlySet<string> =>
  stemsOf(narrationOf({ ...side, to: side.decidedAt }, Math.max(side.decidedAt - 1, 0)).join(" "));

/**
 * Guesses that the decisions are swapped if the second has words that only the side with the rule says. The first is no
 * evidence alone, because a step without the rule often says what should have happened.
 */
function orderFaults({ kept, broken }: Pair, { decisions }: Switch): readonly Fault[] {
  if (!decisions) return [];
  const [withRule, withoutRule] = decisions;
  const keptStems = stemsAtDecision(kept);
  const brokenStems = stemsAtDecision(broken);
  /** For each word that only this decision has: 1 if only the side with the rule says it, and -1 if only the other. */
  const leanings = (decision: string, other: string): readonly number[] =>
    [...stemsOf(decision)]
      .filter((stem) => !stemsOf(other).has(stem))
      .map((stem) => Number(keptStems.has(stem)) - Number(brokenStems.has(stem)));
  const first = leanings(withRule, withoutRule);
  const second = leanings(withoutRule, withRule);
  const secondFitsRule = second.includes(1) && !second.includes(-1);
  const firstFitsRule = first.reduce((total, each) => total + each, 0) > 0;
  // The first word that differs is usually the verb, which outweighs the others.
  const verbsAreSwapped = second[0] === 1 && first[0] !== 1;
  if (!secondFitsRule || (firstFitsRule && !verbsAreSwapped)) return [];
  return [warning(`Judging by its words, “${withoutRule}” is what happens with the rule, which a title names first.`)];
}
