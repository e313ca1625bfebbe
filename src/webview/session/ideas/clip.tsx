// Loads an idea's clip, and draws its poster.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { clamp } from "../../../base/numbers";
import { posterCursor } from "../../../lab-kit/story/poster";
import { posterKeyframe } from "../../../lab-kit/story/keyframes";
import type { IdeaClip } from "../../../reading/ideas/idea";
import { StaticDiagram } from "../../../views/diagram/shapes-view";
import { loadLab } from "../../player/code/lab-code";
import { recordingOf } from "../../player/state/player-state";
import { runIndexOf } from "../../player/state/selectors";
import { storyOf } from "../../player/story/story";
import { useLoaded } from "../../ui/use-loaded";
import { type IdeaRun, openIdeaRun } from "./idea-run";

/** Returns undefined while loading, and without a playable clip. Remount the component for another clip. */
export const useClip = (clip: IdeaClip | undefined): IdeaRun | undefined =>
  useLoaded(async () => {
    const lab = clip && (await loadLab(clip.target.lab));
    return clip && lab && lab.kind !== "study" ? openIdeaRun(lab, clip) : undefined;
  }).value;

/** A poster is laid out for a card, so that its labels keep their size instead of shrinking with a full picture. */
const posterSize = { width: 360, height: 256 };

export function Poster({ clip }: { readonly clip: IdeaRun | undefined }): JSX.Element {
  const picture = useMemo(() => {
    if (!clip) return undefined;
    const { run, end } = clip;
    const story = storyOf(run);
    const recording = recordingOf(run);
    const { presenter } = run.lab;
    const cursor = clamp(posterCursor(story), run.cursor, end);
    const diagram = posterKeyframe(story, cursor, {
      presenter,
      size: posterSize,
      showsLegend: false,
      asking: false,
      asked: undefined,
    });
    return <StaticDiagram diagram={diagram} tints={runIndexOf(recording, presenter).extend(recording).tints} />;
  }, [clip]);
  return <div class="idea-poster">{picture}</div>;
}
