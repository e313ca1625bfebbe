// The clip that the player shows for a proposal: a still before the guess, and then the run that backs the verdict.
import type { JSX } from "preact";
import type { Presenter } from "#simulator/views/presenter";
import { ClipControls } from "../clip/clip-controls";
import { ClipPicture } from "../clip/clip-picture";
import { useClipPlayback } from "../clip/clip-playback";
import type { ProposalJob } from "./use-proposal";

interface Props extends Pick<ProposalJob, "clip" | "takeOver"> {
  readonly presenter: Presenter;
  readonly speed: number;
}

export function ProposalPicture({ clip, takeOver, presenter, speed }: Props): JSX.Element {
  const [playback] = useClipPlayback(clip);
  playback.speed = speed;
  return (
    <div class="proposal-clip">
      <ClipPicture {...{ playback, presenter, takeOver }} />
      {clip.from < clip.to && <ClipControls {...{ playback, presenter }} />}
    </div>
  );
}
