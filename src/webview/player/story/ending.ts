// Decides where a run that plays beside a text should stop, and what it concludes there.
import { momentIndices } from "../state/moments";
import { type PlayerState, storyIn } from "../state/player-state";
import { type Headline, headlineOf } from "./headline";
import { storyOf } from "./story";

interface Ending {
  readonly until: number;
  /** Undefined if the last step's own caption says it all, as that of a violation does. */
  readonly conclusion?: Headline | undefined;
}

export function endingOf(run: PlayerState): Ending {
  const found = storyIn(run)?.found;
  const end = found ? run.length : Math.max(Math.min(run.scenario.steps, run.length), run.cursor);
  const last = headlineOf({ ...run, cursor: end, playing: false, animation: undefined }, run.lab.presenter);
  if (found) return { until: end, conclusion: found.isDeadEnd ? last : undefined };
  if (last.kind !== "conclusion") return { until: end };
  const keySteps = [...momentIndices(run).values()].map((event) => event + 1);
  // The steps after the last key step only tidy up, unless something goes wrong in them.
  const until = Math.min(end, Math.max(...keySteps, ...storyOf(run).violations));
  return { until: until > run.cursor ? until : end, conclusion: last };
}
