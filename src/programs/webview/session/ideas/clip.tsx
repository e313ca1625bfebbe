// Loads an idea's clip, and draws its poster.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { clamp } from "#base/numbers";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { linkedClip } from "#simulator/lab-kit/scenes/linked-clip";
import { posterCursor } from "#simulator/lab-kit/story/poster";
import { posterKeyframe } from "#simulator/lab-kit/story/keyframes";
import type { IdeaClip } from "#reading/ideas/idea";
import { StaticDiagram } from "#simulator/views/diagram/shapes-view.tsx";
import { loadLab } from "../../player/code/lab-code";
import { runIndexOf } from "../../player/state/selectors";
import { useLoaded } from "../../ui/use-loaded";

/** Returns undefined while loading, and without a playable clip. Remount the component for another clip. */
export const useClip = (clip: IdeaClip | undefined): Clip | undefined =>
  useLoaded(async () => {
    const lab = clip && (await loadLab(clip.target.lab));
    return clip && lab && lab.kind !== "study" ? linkedClip(lab, clip.target, clip.until) : undefined;
  }).value;

/** A poster is laid out for a card, so that its labels keep their size instead of shrinking with a full picture. */
const posterSize = { width: 360, height: 256 };

export function Poster({ clip }: { readonly clip: Clip | undefined }): JSX.Element {
  const picture = useMemo(() => {
    if (!clip) return undefined;
    const { run, from, to } = clip;
    const { presenter } = clip.lab;
    const diagram = posterKeyframe(clip, clamp(posterCursor(clip), from, to), {
      presenter,
      size: posterSize,
      showsLegend: false,
      asking: false,
      asked: undefined,
    });
    return <StaticDiagram diagram={diagram} tints={runIndexOf(run, presenter).extend(run).tints} />;
  }, [clip]);
  return <div class="idea-poster">{picture}</div>;
}
