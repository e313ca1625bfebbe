import { expect, it } from "vitest";
import { findSkip, hasOneRing } from "#simulations/protocols/chord/properties";
import type { ChordNode } from "#simulations/protocols/chord/state";
import { play, verdictOn } from "../../played-verdict";

it.each(["crash N32", "crash N26"])("judges a wrong answer when it is given, despite a later “%s”", (fault) => {
  const after = ["0:cut N21 N32", "1:Run stabilize at N21", "4:Let N26 join the ring", `8:${fault}`];
  expect(verdictOn(play("chord/join", { parameters: { repair: false } }, after), "answer")).toBe(
    "violated after step 8",
  );
});

/** Members with these successor lists, and N26, which is joining. */
const withNewcomer = (lists: Record<string, readonly string[]>): Record<string, ChordNode> => ({
  ...Object.fromEntries(
    Object.entries(lists).map(([id, successors]) => [id, { joined: true, successors } as ChordNode]),
  ),
  N26: { joined: false, joining: true, successors: [] } as unknown as ChordNode,
});

it("does not let a pointer to a newcomer hide a second ring, or a ring that is out of order", () => {
  const pair = { N1: ["N14"], N14: ["N1"] };
  expect(hasOneRing(withNewcomer({ ...pair, N8: ["N14"], N21: ["N26", "N8"] }))).toBe(true);
  expect(hasOneRing(withNewcomer({ ...pair, N8: ["N21"], N21: ["N26", "N8"] }))).toBe(false);
  expect(findSkip(withNewcomer({ N1: ["N21"], N21: ["N26", "N8"], N8: ["N1"] }))).toMatchObject({ skipped: "N8" });
});
