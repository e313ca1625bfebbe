// The run of an idea's clip, where it stops, and how long it takes.
import type { Lab } from "../../../lab-kit/lab";
import { captionOf, readingMsOf } from "../../../lab-kit/story/caption";
import { beatAt } from "../../../lab-kit/story/story";
import type { IdeaClip } from "../../../reading/ideas/idea";
import { momentIndices } from "../../player/state/moments";
import type { PlayerState } from "../../player/state/player-state";
import { endingOf } from "../../player/story/ending";
import { openingMs } from "../../player/story/playback";
import { storyOf } from "../../player/story/story";
import { openRun } from "../../player/state/opening";
import type { LabTarget } from "../../../wire/run";

export interface IdeaRun {
  readonly run: PlayerState;
  /** The state at which the clip stops, if that is before the scenario's own ending. */
  readonly until: number | undefined;
  readonly end: number;
}

export function openIdeaRun(lab: Lab, clip: Pick<IdeaClip, "until"> & { readonly target: LabTarget }): IdeaRun {
  const run = openRun(lab, clip.target);
  const keyStep = momentIndices(run).get(clip.until ?? "");
  const end = endingOf(run);
  const until = keyStep !== undefined && keyStep >= run.cursor && keyStep + 1 < end ? keyStep + 1 : undefined;
  return { run, until, end: until ?? end };
}

/** Estimates the playing time from the captions, to the nearest five seconds. */
export function secondsOf({ run, end }: IdeaRun): number {
  const story = storyOf(run);
  const { presenter } = run.lab;
  let ms = run.cursor === 0 ? openingMs(run) : 0;
  for (let beat = beatAt(story, run.cursor); beat && beat.from < end; beat = beatAt(story, beat.to))
    ms += readingMsOf(captionOf(story, beat, presenter), presenter);
  return 5 * Math.max(1, Math.round(ms / 5000));
}
