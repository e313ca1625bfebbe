// A show of hands goes into a question's minutes without disturbing what the group has typed.
import { expect, it } from "vitest";
import { type Hands, isInMinutes, withShowOfHands } from "#programs/webview/meeting/hands-minutes";

const count = "Hands: 0 for “it works”, 3 for “it breaks”, 1 for “it gets stuck”.";
const entry = `- “Skip it?” ${count} It breaks.`;
const recount = entry.replace("3", "2");
const picture = "```lab\nlab: raft\n```";

it.each([
  ["starts empty minutes", "", entry],
  ["follows what was typed", "- Typed\n", `- Typed\n${entry}`],
  ["follows an earlier picture", picture, `${picture}\n\n${entry}`],
  ["is not added twice", `${entry} We agreed.\n`, `${entry} We agreed.\n`],
  ["keeps an earlier count", recount, `${recount}\n${entry}`],
])("a show of hands %s", (_, minutes, expected) =>
  expect(withShowOfHands(minutes, "Skip it?", [0, 3, 1], "It breaks.")).toBe(expected),
);

it.each<[Hands, string]>([
  [[], "- “Skip it?” No."],
  [[0], "- “Skip it?” No."],
  [[0, 3, 1], `- “Skip it?” ${count} No.`],
])("the hands %j are recorded as %s", (hands, expected) =>
  expect(withShowOfHands("", "Skip it?", hands, "No.")).toBe(expected),
);

it("notation stays text, and the question is recognised afterwards", () => {
  const minutes = withShowOfHands("", "Use *f* nodes?", [], "No, <b> fails.");
  expect(minutes).toBe("- “Use \\*f\\* nodes?” No, \\<b\\> fails.");
  expect([isInMinutes(minutes, "Use *f* nodes?"), isInMinutes(minutes, "Use")]).toEqual([true, false]);
});
