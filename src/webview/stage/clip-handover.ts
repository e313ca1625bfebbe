// Turns a state of a clip into a turn that the reader plays on from.
import { createContext } from "preact";
import { useContext, useEffect } from "preact/hooks";
import type { Clip } from "../../lab-kit/story/clip";
import type { LabTarget } from "../../wire/run";
import { movesFor, turnSource } from "../player/clicks";
import type { Takeover } from "../player/clip/clip-picture";
import { type RulesInPlay, rulesInPlay } from "../player/rules-in-play";
import { runForLink } from "../player/share/share";
import { stateInClip } from "../player/state/opening";
import type { PlayerState } from "../player/state/player-state";
import { actOnStory, enterTurn, turnFromPicture } from "../player/turn/entering";
import { useHandover } from "./handover";
import { linkToClip } from "./clip-link";

/** The turn waits for a move, unless the reader has pressed a part of the picture that makes exactly one. */
export function beginTakeover({ clip, state: cursor, target }: Takeover): PlayerState {
  const state = stateInClip(clip, cursor);
  const turn = turnFromPicture(state);
  const [move, another] = target ? movesFor(turnSource(turn), { kind: "target", target }) : [];
  return move && !another ? actOnStory(state, move, turn) : { ...enterTurn(state, turn), playing: false };
}

export function linkToTakeover(takeover: Takeover): LabTarget {
  const state = beginTakeover(takeover);
  return { ...runForLink(state), ...(state.playing && { play: true }) };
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
