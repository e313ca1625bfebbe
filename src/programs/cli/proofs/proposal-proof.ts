// The proof of a proposal: its stated verdict beside the checker's.
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { judgeProposal } from "#simulator/lab-kit/checks/proposals";
import type { Lab } from "#simulator/lab-kit/lab";
import { describeSearches, verdictHeadings } from "#simulator/lab-kit/proposal-result";
import { proposalClips } from "#simulator/lab-kit/scenes/proposal-clips";
import { applyVocabulary } from "#simulator/views/presenter";
import { clipPanels } from "#programs/proofs/panels";
import { emptyProof, error, type Fault, type Panel, type Proof, warning } from "#programs/proofs/proof";

/** A guide has several proposals, and an assistant waits only a minute. `idsrg check --proposals` searches further. */
const bounds = { ...defaultSearchBounds, statesMax: 500_000 };

export function proposalProof(lab: Lab, id: string): Proof {
  const declared = lab.proposals.find((each) => each.id === id);
  if (!declared) {
    const ids = lab.proposals.map((each) => each.id).join(", ") || "none";
    return { ...emptyProof, faults: [error(`The simulation has no proposal "${id}"; it has ${ids}.`)] };
  }
  const result = declared.result ?? runToEnd(judgeProposal(lab, declared, bounds));
  const { text, verdict, reason } = declared;
  const found = `${verdictHeadings[result.verdict]} ${describeSearches(result)}`;
  const faults = (): readonly Fault[] => {
    if (result.verdict === verdict) return [];
    const report = result.verdict === "undecided" ? warning : error;
    return [report(`The proposal "${id}" states the verdict "${verdict}". ${found}`)];
  };
  const panels = (): readonly Panel[] => {
    const clips = proposalClips(lab, declared, result);
    if (!clips) return [];
    return [
      ...clipPanels(clips.asked, "Before the guess", "last"),
      ...clipPanels(clips.answered, "The checker's run", "last"),
    ];
  };
  const notes = [`Proposal: ${text}`, `Stated: ${verdict}. ${reason}`, `Checker: ${found}`];
  return { panels: panels(), notes: notes.map((note) => applyVocabulary(note, lab.presenter)), faults: faults() };
}
