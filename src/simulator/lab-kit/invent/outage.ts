// The last round of “Invent it”. A safe design meets an *outage*, which attacks its availability.
//
// The checker's attacks test only safety, so an outage is scripted, and is replayed to judge each remedy.
import type { Lab } from "../lab";
import type { MoveChooser } from "../lab-play";
import { isPossible } from "../moves/moves";
import { startTurn } from "../play/start";
import { act, advance, isAtRest, movesOf, type Turn } from "../play/turn";
import type { OutageVerdict } from "../contract/contract";
import { type Design, offIn } from "./design";
import type { LabOutage, LabRemedy } from "../lab-invention";

export interface PlayedOutage {
  readonly turn: Turn;
  /** Undefined if the run came to none. */
  readonly verdict: OutageVerdict | undefined;
  /** The state in which the remedy made its move, if it made one. */
  readonly followedUpAt?: number;
}

const STEPS_MAX = 200;

function playToVerdict(start: Turn, outage: LabOutage, moves?: MoveChooser): PlayedOutage {
  let turn = start;
  while (turn.cursor - start.cursor < STEPS_MAX) {
    const verdict = outage.verdict(turn, isAtRest(turn));
    if (verdict) return { turn, verdict };
    const move = moves?.(turn, movesOf(turn).length, isAtRest(turn));
    if (move && isPossible(turn, move)) turn = act(turn, move);
    else if (isAtRest(turn)) break;
    else turn = advance(turn);
  }
  return { turn, verdict: undefined };
}

/** Plays an outage against a design, and against a remedy if one is given. */
export function playOutage(lab: Lab, outage: LabOutage, design: Design, remedy?: LabRemedy): PlayedOutage {
  const off = [...new Set([...offIn(lab, design), ...(remedy?.off ?? [])])];
  const parameters = { ...lab.invention?.parameters, ...outage.parameters, ...remedy?.parameters };
  const played = playToVerdict(startTurn(lab, { off, parameters }), outage, outage.moves);
  const move = played.verdict?.isHarmful ? remedy?.followUp(played.turn) : undefined;
  return move ? { ...playToVerdict(act(played.turn, move), outage), followedUpAt: played.turn.cursor } : played;
}
