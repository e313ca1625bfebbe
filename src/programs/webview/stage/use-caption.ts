// The caption of the last event that a clip has drawn.
import { useLayoutEffect, useState } from "preact/hooks";
import { captionAt } from "#simulator/lab-kit/story/clip";
import { useStore } from "../platform/store";
import type { ClipPlayback } from "../player/clip/clip-playback";
import { captionedState } from "./scene-words";

export function useCaption({ clip, position, status, stops }: ClipPlayback): string {
  // The position changes on every frame, but only a whole stop needs a render.
  const [, setStop] = useState(Math.floor(position.state));
  useLayoutEffect(() => position.subscribe(() => setStop(Math.floor(position.state))), [position]);
  const state = captionedState(useStore(status), stops[Math.floor(position.state)]);
  return state === undefined ? "" : captionAt(clip, state);
}
