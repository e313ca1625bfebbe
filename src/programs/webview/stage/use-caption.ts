// The caption of the last event that a clip has drawn.
import { captionAt } from "#simulator/lab-kit/story/clip";
import { useSelected, useStore } from "../platform/store";
import type { ClipPlayback } from "../player/clip/clip-playback";
import { captionedState } from "./scene-words";

export function useCaption({ clip, position, status, stops }: ClipPlayback): string {
  // The position changes on every frame, but only a whole stop needs a render.
  const stop = useSelected(position, Math.floor);
  const state = captionedState(useStore(status), stops[stop]);
  return state === undefined ? "" : captionAt(clip, state);
}
