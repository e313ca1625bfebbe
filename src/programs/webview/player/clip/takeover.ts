// Turns a state of a clip into a turn that the reader plays on from.
import { stateWithRequests } from "#simulator/lab-kit/play/start";
import { movesFor, turnSource } from "../clicks";
import { stateInClip } from "../state/opening";
import { pause } from "../state/playback";
import type { PlayerState } from "../state/player-state";
import { actOnStory, enterTurn, turnFromPicture } from "../turn/entering";
import type { Takeover } from "./clip-picture";

/** The turn waits for a move, unless the reader has pressed a part of the picture that makes exactly one. */
export function beginTakeover({ clip, state: cursor, target }: Takeover): PlayerState {
  const state = stateInClip(clip, target ? cursor : stateWithRequests({ ...clip, cursor }));
  const turn = turnFromPicture(state);
  const [move, another] = target ? movesFor(turnSource(turn), { kind: "target", target }) : [];
  return move && !another ? actOnStory(state, move, turn) : pause(enterTurn(state, turn));
}
