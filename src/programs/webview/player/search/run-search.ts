// Dispatches the player's requests for checks, in a worker or in the page.
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import { searchSafety, type SafetyRequest, type SafetyResult } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { type LabLivenessResult, searchLabLiveness, type LivenessRequest } from "#simulator/lab-kit/checks/liveness";
import { plainCheck, type PlainCheckProgress } from "#simulator/lab-kit/checks/plain-check";
import type { PlainCheckRequest, PlainCheckResult } from "#simulator/lab-kit/checks/plain-check";
import { judgeProposal } from "#simulator/lab-kit/checks/proposals";
import type { ProposalResult } from "#simulator/lab-kit/check-results";
import { type AttackRequest, type AttackResult, searchAttack } from "#simulator/lab-kit/invent/search-attack";

interface ProposalRequest {
  /** The id of the proposal to judge. */
  readonly proposal: string;
  readonly bounds: SearchBounds;
}

export type SearchRequest = SafetyRequest | LivenessRequest | PlainCheckRequest | ProposalRequest | AttackRequest;
export type SearchResultFor<Q extends SearchRequest> = Q extends LivenessRequest
  ? LabLivenessResult
  : Q extends PlainCheckRequest
    ? PlainCheckResult
    : Q extends ProposalRequest
      ? ProposalResult
      : Q extends AttackRequest
        ? AttackResult
        : SafetyResult;
export type CheckProgress = SearchProgress & Partial<PlainCheckProgress>;

export function runSearch(lab: Lab, request: SearchRequest): Generator<CheckProgress, unknown, void> {
  if ("proposal" in request) {
    const proposal = lab.proposals.find(({ id }) => id === request.proposal);
    if (!proposal) throw new Error(`${lab.title} has no proposal “${request.proposal}”.`);
    return judgeProposal(lab, proposal, request.bounds);
  }
  if ("design" in request) return searchAttack(lab, request);
  if ("plain" in request) return plainCheck(lab, request.bounds, () => performance.now());
  return "goals" in request ? searchLabLiveness(lab, request) : searchSafety(lab, request);
}
