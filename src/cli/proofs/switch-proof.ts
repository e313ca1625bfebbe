// The proof of a switch: its run with the rule and without it.
import type { Lab } from "../../lab-kit/lab";
import { pairOfSwitch, startsOff } from "../../lab-kit/story/guide-runs";
import type { Pair, Side } from "../../lab-kit/story/pair";
import { originOfSwitch, type PlacedSwitch, type Scene, type Switch } from "../../reading/scenes/scene";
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

const wordsOf = (side: Side): string =>
  [allWordsOf(clipTranscript({ ...side, from: 0 })), ...labelsIn(clipPicture(side, side.decidedAt))].join(" ");

const titleFaults = ({ kept, broken }: Pair, { decisions }: Switch): readonly Fault[] =>
  numbersMissingFrom(`${wordsOf(kept)} ${wordsOf(broken)}`, decisions?.join("\n") ?? "").map((number) =>
    warning(`The switch's title says ${number}, which neither run shows.`),
  );
