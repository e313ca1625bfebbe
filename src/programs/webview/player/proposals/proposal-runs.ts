// The runs that accompany a proposal. None of those before the guess shows a failure.
import type { ProposalResult } from "#simulator/lab-kit/check-results";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import { proposalClips } from "#simulator/lab-kit/scenes/proposal-clips";
import { type Clip, clipOf } from "#simulator/lab-kit/story/clip";
import { openTurn } from "../state/opening";
import { pause } from "../state/playback";
import type { PlayerState } from "../state/player-state";
import { turnWithout } from "../turn/entering";

/** `result` is undefined until the reader has guessed. Without a run, the changed protocol stands still. */
export function proposalClip(lab: Lab, proposal: LabProposal, result: ProposalResult | undefined): Clip {
  const known = result ?? proposal.result;
  const clips = known && proposalClips(lab, proposal, known);
  if (clips) return result ? clips.answered : clips.asked;
  const turn = turnWithout(lab, [proposal.id]);
  return clipOf(turn, turn.cursor, turn.cursor, { hidden: [] });
}

/** Free play with the change. It waits for the reader, because left to itself it might fail. */
export const trialRun = (lab: Lab, { id }: LabProposal): PlayerState => pause(openTurn(turnWithout(lab, [id])));
