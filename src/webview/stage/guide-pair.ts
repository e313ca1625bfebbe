// Finds the pair of runs for one of a guide's switches, whether it is crossed out in the guide, a PDF or the brief.
import type { Lab } from "../../lab-kit/lab";
import { pairOfSwitch } from "../../lab-kit/story/guide-runs";
import type { Pair } from "../../lab-kit/story/pair";
import { originOfSwitch, type PlacedSwitch, type Scene } from "../../reading/scenes/scene";

/** Returns the guide's switch for a rule. Of several, it prefers the one with this sentence. */
export function switchFor(scenes: readonly Scene[], lab: Lab, id: string, sentence?: string): PlacedSwitch | undefined {
  const all = scenes
    .flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })))
    .filter(({ rule }) => rule.lab === lab.id && rule.id === id);
  return all.find(({ rule }) => rule.sentence === sentence) ?? all.find(({ rule }) => rule.decisions) ?? all[0];
}

export const guidePair = (lab: Lab, scenes: readonly Scene[], placed: PlacedSwitch | undefined): Pair | undefined =>
  placed && pairOfSwitch(lab, scenes, originOfSwitch(scenes, placed));
