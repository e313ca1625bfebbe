// Decides where a run that plays beside a text should stop.
import { momentIndices } from "../state/moments";
import type { PlayerState } from "../state/player-state";
import { headlineOf } from "./headline";
import { storyOf } from "./story";

export function endingOf(run: PlayerState): number {
  const end = Math.max(Math.min(run.scenario.steps, run.length), run.cursor);
  const last = headlineOf({ ...run, cursor: end, playing: false, animation: undefined }, run.lab.presenter);
  if (last.kind !== "conclusion") return end;
  const keySteps = [...momentIndices(run).values()].map((event) => event + 1);
  // The steps after the last key step only tidy up, unless something goes wrong in them.
  const until = Math.min(end, Math.max(...keySteps, ...storyOf(run).violations));
  return until > run.cursor ? until : end;
}
