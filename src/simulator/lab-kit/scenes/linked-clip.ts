// Cuts the clip that a link or an idea plays beside a paper.
import type { Lab } from "../lab";
import type { SavedRun } from "../runs/run";
import { type Clip, clipOf } from "../story/clip";
import { playCue } from "../story/cue-run";
import { tellRun } from "../story/story";

/**
 * Plays on from the step that `target` names, as far as the key step `until` or else the run's ending. If nothing
 * follows that step, the clip leads up to it instead.
 */
export function linkedClip(lab: Lab, target: SavedRun, until?: string): Clip {
  const played = playCue(lab, target, { from: target.moment ?? target.step?.toString(), until });
  const { from = 0, run } = played;
  const { keySteps, violations } = tellRun(played);
  // The steps after a scenario's last key step only tidy up, unless something goes wrong in them.
  const ending = target.steps ? run.length : Math.max(...keySteps.keys(), ...violations);
  const to = Math.min(run.length, ...[played.to, ending].filter((state) => state > from));
  return clipOf(played, from < to ? from : 0, to);
}
