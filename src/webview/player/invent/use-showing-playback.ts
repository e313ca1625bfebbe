// Plays an attack in a player's state of its own, which starts afresh with each showing.
import { useCallback, useMemo, useRef, useState } from "preact/hooks";
import type { Showing } from "../../../lab-kit/invent/showing";
import { animationOf } from "../state/animation";
import { openClip } from "../state/opening";
import type { PlayerState, SetState, StateProps } from "../state/player-state";
import { usePlayback } from "../story/use-playback";

interface ShowingPlayback extends StateProps {
  /** Whether the end has been reached once. It stays set if the user goes back. */
  readonly hasEnded: boolean;
}

function openingOf({ clip, start }: Showing): PlayerState {
  const mode = { kind: "clip", start: 0, end: clip.to, conceals: false, story: clip } as const;
  return { ...openClip(clip), mode, cursor: start, playing: start < clip.to };
}

export function useShowingPlayback(showing: Showing, vocabulary: string | undefined, speed: number): ShowingPlayback {
  const opening = useMemo(() => openingOf(showing), [showing]);
  const [changed, setChanged] = useState<{ readonly from: PlayerState; readonly state: PlayerState }>();
  const setState = useCallback<SetState>(
    (change) => setChanged((prev) => ({ from: opening, state: change(prev?.from === opening ? prev.state : opening) })),
    [opening],
  );
  const played = changed?.from === opening ? changed.state : opening;
  const state = useMemo(() => ({ ...played, vocabulary }), [played, vocabulary]);
  usePlayback({ state, setState, speed });
  const ended = useRef<Showing>(undefined);
  if (state.cursor === showing.clip.to && !animationOf(state)) ended.current = showing;
  return { state, setState, hasEnded: ended.current === showing };
}
