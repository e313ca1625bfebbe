// Finds the pair of runs for one of a guide's switches, whether it is crossed out in the guide, a PDF or the brief.
import type { Lab } from "#simulator/lab-kit/lab";
import { setupFor } from "#simulator/lab-kit/settings";
import { type Clip, clipOf } from "#simulator/lab-kit/story/clip";
import { pairOfSwitch, runOfScene, stepsInCommon } from "#simulator/lab-kit/scenes/guide-runs";
import type { Pair } from "#simulator/lab-kit/story/pair";
import { originOfSwitch, type PlacedSwitch, type Scene, sceneOfRun } from "#reading/model/scene";
import { formatPhrase } from "#simulator/views/presenter";
import type { SeenFailure } from "./showing";

/** Returns the guide's switch for a rule. Of several, it prefers the one with this sentence. */
export function switchFor(scenes: readonly Scene[], lab: Lab, id: string, sentence?: string): PlacedSwitch | undefined {
  const all = scenes
    .flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })))
    .filter(({ rule }) => rule.lab === lab.id && rule.id === id);
  return all.find(({ rule }) => rule.sentence === sentence) ?? all.find(({ rule }) => rule.decisions) ?? all[0];
}

export const guidePair = (lab: Lab, scenes: readonly Scene[], placed: PlacedSwitch | undefined): Pair | undefined =>
  placed && pairOfSwitch(lab, scenes, originOfSwitch(scenes, placed));

const bareSwitch = (scene: Scene, lab: Lab, id: string): PlacedSwitch => ({
  scene,
  rule: { lab: lab.id, id, sentence: "" },
});

/** Returns a switch for a rule on this very scene, if the scene's run goes worse without the rule. */
export function switchOnScene(scene: Scene, lab: Lab, id: string): PlacedSwitch | undefined {
  const placed = switchFor([scene], lab, id) ?? bareSwitch(scene, lab, id);
  return guidePair(lab, [scene], placed) && placed;
}

/**
 * Returns the guide's switch for a rule or, failing that, one on the guide's last scene that lacks the rule. Such a
 * scene may need more steps than the checker can search. Returns undefined if the reader crossed out the paper's
 * sentence and saw a different run.
 */
export function switchInGuide(
  scenes: readonly Scene[],
  lab: Lab,
  id: string,
  seen?: SeenFailure,
): PlacedSwitch | undefined {
  const without = lab.scenarios.filter((scenario) => setupFor(lab, scenario).off.includes(id));
  const scene = scenes.findLast(
    ({ cue }) =>
      cue.kind === "run" && cue.target.lab === lab.id && without.some((each) => each.id === cue.target.scenario),
  );
  const placed = switchFor(scenes, lab, id, seen?.sentence) ?? (scene && bareSwitch(scene, lab, id));
  if (!seen || seen.sentence !== undefined) return placed;
  const pair = guidePair(lab, scenes, placed);
  return pair && continuesScene(lab, sceneOfRun({ target: { lab: lab.id, run: seen.run } }), pair) ? placed : undefined;
}

/** A failure without a rule, for which the same steps with the rule on make no useful comparison. */
export interface LoneFailure {
  readonly clip: Clip;
  readonly harm: string;
}

/** Returns the failure that a switch's scene shows, if its run lacks the rule and violates what the rule protects. */
export function failureInScene(lab: Lab, { scene, rule: { id } }: PlacedSwitch): LoneFailure | undefined {
  const played = runOfScene(lab, scene);
  const protects = lab.rules.find((rule) => rule.id === id)?.protects;
  if (!played?.setup.off.includes(id)) return undefined;
  const { run, from = 0, to } = played;
  const violation = run.violations().find(({ property, step }) => property === protects && step <= to);
  if (!violation) return undefined;
  return {
    clip: clipOf(played, from, to, { harm: { at: to, isStuck: false } }),
    harm: formatPhrase(lab.presenter.violation(violation.property, run, to), lab.presenter),
  };
}

/** Returns whether one side of a pair is the run that a scene shows, as far as both go. */
export function continuesScene(lab: Lab, scene: Scene | undefined, { kept, broken }: Pair): boolean {
  const shown = scene && runOfScene(lab, scene);
  if (!shown) return false;
  return [kept, broken].some(({ scenario, run, to }) => {
    const common = stepsInCommon(shown, { ...shown, run, to });
    return common === Math.min(shown.to, to) && (common > 0 || scenario.id === shown.scenario.id);
  });
}
