// The run that accompanies a proposal, divided at the point where the reader is asked for a verdict.
import type { ProposalResult } from "../check-results";
import { explainViolation } from "../story/explain-violation";
import type { Lab, LabProposal } from "../lab";
import { withResult } from "../proposal-result";
import { beatsBefore, type Clip, clipOf } from "../story/clip";
import { playCue } from "../story/cue-run";
import { tellRun } from "../story/story";

export interface ProposalClips {
  /** A still of the cluster that the proposal describes. It shows no failure. */
  readonly asked: Clip;
  /** The rest of the run, which backs the verdict. */
  readonly answered: Clip;
}

/** The number of beats that the question leaves for the answer. */
const ANSWER_BEATS = 2;

/** Returns undefined if the result has no run. */
export function proposalClips(lab: Lab, declared: LabProposal, result: ProposalResult): ProposalClips | undefined {
  const proposal = withResult(declared, result);
  if (!proposal.scenario) return undefined;
  const proposals = lab.proposals.map((each) => (each.id === proposal.id ? proposal : each));
  const played = playCue({ ...lab, proposals }, { lab: lab.id, scenario: proposal.scenario.id }, {});
  const { run, to } = played;
  const story = tellRun(played);
  const end = Math.min(to, ...story.violations);
  // A short run has too few beats, and its first state is an empty picture.
  const latest = beatsBefore(story, end, ANSWER_BEATS) || Math.ceil((end - 1) / 2);
  const decisive = result.run && explainViolation(run, proposal, lab.presenter)?.steps.findLast(({ missed }) => missed);
  // The picture waits just before the new rule acts, unless that is the empty first state.
  const actsAt = result.nearMiss ? result.nearMiss.changeAt + 1 : decisive?.step;
  const waitsAt = actsAt ? Math.min(Math.max(actsAt - 1, 1), result.nearMiss ? to : latest) : latest;
  const harm = result.run && { at: to, isStuck: result.verdict === "stuck" };
  return {
    asked: clipOf(played, waitsAt, waitsAt, { hidden: [] }),
    answered: clipOf(played, Math.min(waitsAt, latest), to, { harm }),
  };
}
