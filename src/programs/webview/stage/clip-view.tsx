// A clip in the stage's frame: its picture, a caption and a slider. It offers the pictured state to the pane.
import type { ComponentChildren, JSX } from "preact";
import { useStore } from "../platform/store";
import { ClipControls } from "../player/clip/clip-controls";
import { ClipPicture } from "../player/clip/clip-picture";
import type { ClipPlayback } from "../player/clip/clip-playback";
import { Caption, Frame, type FrameProps } from "./frame";
import { useClipHandover } from "./clip-handover";
import { useCaption } from "./use-caption";
import type { Paced } from "./use-pacing";

interface ClipProps extends Omit<FrameProps, "kind"> {
  readonly playback: ClipPlayback;
  /** Replaces the narration. */
  readonly caption?: string | undefined;
  /** Whether a question is open. Playing on would answer it, so the clip cannot be taken over. */
  readonly isAsking?: boolean;
  /** Present if a passage moves the clip. */
  readonly paced?: Paced;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export function ClipView({ playback, caption, isAsking, paced, children, ...heading }: ClipProps): JSX.Element {
  const { state } = useStore(playback.status);
  const { clip } = playback;
  const { lit, marked, isAdvancing = false, pause } = paced ?? {};
  const stepCaption = useCaption(playback);
  const hasFailed = clip.staging.harm !== undefined && state === clip.to;
  const takeOver = useClipHandover(isAsking ? undefined : clip, state, hasFailed);
  return (
    <Frame kind="run" {...heading}>
      <ClipPicture {...{ playback, lit, takeOver }} />
      <Caption>{caption ?? stepCaption}</Caption>
      <ClipControls {...{ playback, marked, isAdvancing, children }} onTouch={pause} />
    </Frame>
  );
}
