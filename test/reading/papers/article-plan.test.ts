// Anchoring a plan in a saved article, whose headings are marked.
import { expect, it } from "vitest";
import type { PaperLine } from "#reading/papers/text/lines";
import { anchorPlan } from "#reading/papers/plans/plan-anchors";

it("matches a shortened title to a page's, although a subsection has the same words", () => {
  const headings = [
    ["Questions", 1],
    ["Why send ferries over the night tide?", 2],
    ["Ferries on the night tide in history", 1],
  ] as const;
  const box = { top: 700, left: 0, right: 300, height: 12, font: "bold", pieces: [0, 0] } as const;
  const lines = headings.map(([text, heading], at): PaperLine => ({ ...box, page: at + 1, text, heading }));
  expect(anchorPlan([{ title: "Ferries on the night tide" }], lines)).toEqual([{ start: 2, end: 3 }]);
});
