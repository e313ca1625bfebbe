// Who is said to have judged a drafted simulation's departure from its paper.
import { expect, it } from "vitest";
import { contradictionOf, isMinorDeparture, judgedDeparture, withAttributedOpinion } from "#reading/model/departures";
import type { VariedSearch } from "#reading/model/drafted-lab-report";

const searches: readonly VariedSearch[] = [
  { variation: "reordering", condition: "messages are reordered", verdict: "holds", counterexample: [] },
  { variation: "duplicates", condition: "a message is duplicated", verdict: "undecided", counterexample: [] },
  { variation: "loss", condition: "a message is lost", verdict: "holds", counterexample: [] },
  { variation: "amnesia", condition: "R1 forgets", verdict: "fails", counterexample: [] },
];
const found = "The checker found that the property";

it.each([
  {
    text: "Differs from the paper: messages between two nodes arrive in order.",
    claim: "Safety depends on it (reordering).",
    verdict: `${found} still holds if messages are reordered, although the model thinks that safety depends on it.`,
    isWrong: true,
    isMinor: true,
  },
  {
    text: "Differs from the paper: a replica that restarts keeps its state.",
    claim: "Safety depends on it (amnesia).",
    verdict: `${found} fails if R1 forgets.`,
    isWrong: false,
    isMinor: false,
  },
  {
    text: "Left out: 磁盘和重传。",
    claim: "It affects only speed or progress (loss, amnesia).",
    verdict: `${found} fails if R1 forgets, and still holds if a message is lost, although the model thinks that it affects only speed or progress.`,
    isWrong: true,
    isMinor: false,
  },
  {
    text: "Left out: retries, because no message is ever lost.",
    claim: "Only the real protocol needs it (loss).",
    verdict: `${found} still holds if a message is lost. The model thinks that this story never needs it, but the real protocol does.`,
    isWrong: false,
    isMinor: true,
  },
  {
    text: "Left out: the detection of duplicates.",
    claim: "Only the real protocol needs it.",
    verdict: "The model thinks that this story never needs it, but the real protocol does.",
    isWrong: false,
    isMinor: true,
  },
  {
    text: "Left out: later views, so only the lengths of logs are compared.",
    claim: "Safety does not depend on it.",
    verdict: "The model thinks that this story does not depend on it, though the real protocol may.",
    isWrong: false,
    isMinor: true,
  },
  {
    text: "The paper is silent: entries are applied in order, and safety depends on that.",
    claim: "",
    verdict: "The model thinks that safety depends on it.",
    isWrong: false,
    isMinor: false,
  },
  {
    text: "Left out: state transfer, which a replica needs if messages arrive out of order (reordering).",
    claim: "Safety depends on it.",
    verdict: "The model thinks that safety depends on it.",
    isWrong: false,
    isMinor: false,
  },
  {
    text: "Left out: recovery. Safety depends on it (after message loss).",
    claim: "",
    verdict: "The model thinks that safety depends on it.",
    isWrong: false,
    isMinor: false,
  },
  {
    text: "Differs from the paper: the network is reliable.",
    claim: "Safety depends on it (loss and duplicates).",
    verdict: `${found} still holds if a message is lost. The model thinks that safety depends on it.`,
    isWrong: false,
    isMinor: false,
  },
  {
    text: "Left out: leases, on which the paper's safety depends only for local reads.",
    claim: "It affects only speed or progress.",
    verdict: "The model thinks that it affects only speed or progress.",
    isWrong: false,
    isMinor: true,
  },
  {
    text: "Left out: batching.",
    claim: "Safety never depends on it.",
    verdict: "The model thinks that this story does not depend on it, though the real protocol may.",
    isWrong: false,
    isMinor: true,
  },
])("$text $claim", ({ text, claim, verdict, isWrong, isMinor }) => {
  const written = `${text} ${claim}`.trim();
  const judged = judgedDeparture(written, searches);
  expect(judged).toBe(`${text} ${verdict}`);
  expect([contradictionOf(written, searches) !== undefined, isMinorDeparture(judged)]).toEqual([isWrong, isMinor]);
  expect(withAttributedOpinion(judged)).toBe(judged);
});
