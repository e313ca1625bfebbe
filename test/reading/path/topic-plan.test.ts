// A plan that names topics follows the sections of the reader's PDF.
import { expect, it } from "vitest";
import { outlineSteps } from "#reading/path/outline";
import { parseSession } from "#reading/session/parse-session";
import { known } from "../session/known-labs";

const { session } = parseSession(
  `---
id: s
number: 1
title: S
when: soon
readings:
  - id: r
    role: primary
    kind: paper
    title: Old Logs
    authors: []
    plan:
      - { read: the proof, headings: [correctness] }
      - { read: the measurements, headings: [evaluation, experiment] }
---
`,
  "1-s.md",
  known,
);

it("gives each topic the section that has its word, under the id that its ticks and notes have", () => {
  const sections = ["Introduction", "Experiments"].map((title, at) => ({
    depth: "read" as const,
    number: `${at + 1}`,
    title,
  }));
  const steps = outlineSteps(session, { plans: { r: [{ depth: "read", minutes: 0 }, ...sections] } });
  expect(steps.filter(({ part }) => part === "read").map(({ id, name }) => [id, name])).toEqual([
    ["read:r/1", "§1, Introduction"],
    ["read:r/the measurements", "§2, Experiments"],
    ["read:r/the proof", "the proof"],
  ]);
});
