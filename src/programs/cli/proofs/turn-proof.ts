// The proof of a turn: where it starts, and where “Show me” wins it.
import type { Lab } from "#simulator/lab-kit/lab";
import { allChallenges, findChallenge } from "#simulator/lab-kit/play/challenges";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { clipOf } from "#simulator/lab-kit/story/clip";
import { applyVocabulary } from "#simulator/views/presenter";
import { clipPanels } from "#programs/proofs/panels";
import { emptyProof, error, type Proof } from "#programs/proofs/proof";
import { verdictOf, winOf } from "#simulator/lab-kit/play/win";

export function turnProof(lab: Lab, id: string, headline: string): Proof {
  const challenge = findChallenge(lab, id);
  if (!challenge) {
    const ids = allChallenges(lab).map((each) => each.id);
    const message = `The simulation has no challenge "${id}"; it has ${ids.join(", ") || "none"}.`;
    return { ...emptyProof, faults: [error(message)] };
  }
  const { title, hint, property } = challenge;
  const words = [`Goal: ${title}`, `Hint: ${hint}`];
  const notes = words.map((note) => applyVocabulary(note, lab.presenter));
  const start = startChallenge(lab, id);
  const opening = clipPanels(clipOf(start, start.cursor, start.cursor, { live: true }), headline, "last");
  if (challenge.reached(start))
    return { panels: opening, notes, faults: [error("This challenge is won before the reader has made a move.")] };
  // A scenario's goal may be impossible on purpose, which the reader proves with the checker.
  if (property !== undefined) return { panels: opening, notes: [...notes, "This goal was not solved."], faults: [] };
  const end = demonstrate(startDemonstration(lab, id));
  const win = winOf(end);
  return {
    panels: [...opening, ...clipPanels(clipOf(end, end.from, end.cursor, { live: true }), "Show me", "last")],
    notes: win ? [...notes, applyVocabulary(`Once won: ${verdictOf(win, lab.presenter)}`, lab.presenter)] : notes,
    faults: end.showing === undefined ? [] : [error("The challenge's own “showMe” does not win it.")],
  };
}
