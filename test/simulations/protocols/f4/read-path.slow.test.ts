// Compares the picture beside the paper with the read paths of its Figure 8.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { f4 } from "#simulations/index";
import { sceneOfRun } from "#reading/model/scene";
import { paperBoard } from "../../paper-board";

it.each([
  ["one-read", "located", { R1: "R1: block 1", R2: "R2: read", KF1: "KF1: the key" }],
  ["one-read", "read", { R2: "R2: 40 KB", R4: undefined, R5: undefined }],
  ["lost-disk", "failed", { R1: undefined, KF1: undefined }],
  ["lost-disk", "asked", { R2: "R2: failed", R4: "R4: decode", R5: "R5: 13 asked" }],
  ["lost-disk", "read", { R4: "R4: 40 KB", R5: "13 asked, 10 used" }],
])("in %s at %s, has the values %o", (scenario, moment, values) => {
  expect(paperBoard(f4 as Lab, scenario, moment).watches).toMatchObject(values);
});

it.each(["rebuild", "deleted", "volume-locks", "datacentre-away"])("leaves %s its own picture", (scenario) => {
  expect(paperBoard(f4 as Lab, scenario).watches).toEqual({});
});

const wordsOf = (scenario: string, moment?: string): string => paperBoard(f4 as Lab, scenario, moment).lines.join("\n");

it.each([
  ["one-cell", "has 10 × 40 KB"],
  ["rebuild", "has 10 × 1 GB"],
  ["racks-fail", "one stripe; others are laid out differently"],
])("in %s, says “%s”", (scenario, words) => {
  expect(wordsOf(scenario)).toContain(words);
});

it("numbers the four failures as §5.5 does, and no others", () => {
  expect(wordsOf("four-failures").match(/failures? \d(?: and \d)?/g)).toEqual([
    "failure 1",
    "failures 2 and 3",
    "failure 4",
  ]);
  expect(wordsOf("bad-batch")).not.toContain("failure");
});

it("still returns the photo if whole blocks are decoded, but at their cost", () => {
  const scene = sceneOfRun({ target: { lab: "f4", scenario: "one-cell" } });
  const pair = pairOfSwitch(f4 as Lab, [scene], { scene, rule: { id: "onlyTheBytes" } })!;
  expect(pair.kept.ending.at(-1)).toMatchObject({ text: "gets it back", isWrong: false });
  expect(pair.broken.ending.at(-1)).toMatchObject({ text: "gets it back, but it took 10 × 1 GB", isWrong: true });
});
