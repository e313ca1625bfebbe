// Connects the transport to a clip.
import type { ComponentChildren, JSX } from "preact";
import { captionAt } from "#simulator/lab-kit/story/clip";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { useStore } from "../../platform/store";
import { Transport } from "../../ui/transport";
import type { ClipPlayback } from "./clip-playback";

interface ControlsProps {
  readonly playback: ClipPlayback;
  /** Describes the position in another vocabulary. */
  readonly presenter?: Presenter;
  /** The states that get a tick on the slider. Defaults to all at which the clip can rest. */
  readonly marked?: readonly number[] | undefined;
  /** Whether a text is moving the clip. The button then offers a pause, which `onTouch` must bring about. */
  readonly isAdvancing?: boolean;
  /** Called when the reader presses a control. */
  readonly onTouch?: (() => void) | undefined;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export function ClipControls({
  playback,
  presenter,
  marked,
  isAdvancing,
  onTouch,
  children,
}: ControlsProps): JSX.Element {
  const { clip, stops } = playback;
  const { state, isPlaying } = useStore(playback.status);
  const position = stops.indexOf(state);
  const last = stops.length - 1;
  const action = isPlaying || isAdvancing ? "pause" : position === last ? "replay" : "play";
  const caption = captionAt(clip, state);
  const toggle = (): void => {
    onTouch?.();
    if (isPlaying || !isAdvancing) playback.toggle();
  };
  const seek = (stop: number): void => {
    onTouch?.();
    playback.windTo(stops[stop] ?? clip.to);
  };
  if (last === 0) return <Transport>{children}</Transport>;
  return (
    <Transport
      play={{ action, press: toggle }}
      back={{ press: position > 0 ? () => seek(position - 1) : undefined }}
      timeline={{
        position,
        last,
        seek,
        marked: marked?.map((each) => stops.indexOf(each)),
        caption: presenter ? applyVocabulary(caption, presenter) : caption,
      }}
      forward={{ press: position < last ? () => seek(position + 1) : undefined }}
    >
      {children}
    </Transport>
  );
}
