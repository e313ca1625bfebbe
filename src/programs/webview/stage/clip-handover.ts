// Offers a clip's pictured state to the pane, as a link to a turn.
import { createContext } from "preact";
import { useContext, useEffect } from "preact/hooks";
import type { Clip } from "#simulator/lab-kit/story/clip";
import type { LabTarget } from "#programs/wire/run";
import { beginTakeover } from "../player/clip/takeover";
import type { Takeover } from "../player/clip/clip-picture";
import { type RulesInPlay, rulesInPlay } from "../player/rules-in-play";
import { runForLink } from "../player/share/share";
import { stateInClip } from "../player/state/opening";
import { useHandover } from "./handover";
import { linkToClip } from "./clip-link";
import { isPlaying } from "../player/state/playback";

export function linkToTakeover(takeover: Takeover): LabTarget {
  const state = beginTakeover(takeover);
  return { ...runForLink(state), ...(isPlaying(state) && { play: true }) };
}

/** Receives the rules that a clip applies as it plays. */
export const RulesListener = createContext<((rules: RulesInPlay) => void) | undefined>(undefined);

/** Offers a clip's pictured state to the pane. Returns the handler for a press on the picture, if there is a pane. */
export function useClipHandover(
  clip: Clip | undefined,
  state: number,
  hasFailed = false,
): ((takeover: Takeover) => void) | undefined {
  const port = useHandover(
    clip && {
      lab: clip.lab.id,
      hasFailed,
      target: () => (hasFailed ? linkToClip(clip) : linkToTakeover({ clip, state })),
    },
  );
  const listener = useContext(RulesListener);
  useEffect(() => clip && listener?.(rulesInPlay(stateInClip(clip, state))), [clip, state]);
  return port && ((takeover) => port.touch(linkToTakeover(takeover)));
}
