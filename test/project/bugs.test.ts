// The fixed set of bugs names tests that exist, and `npm run bugs` counts only a failure of the named test as a catch.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parseBug, planRounds, readBugs, testOfStep } from "#test/tools/bugs/bug";
import { outcomeOf } from "#test/tools/bugs/outcome";
import { projectRoot } from "#test/editor/paths";

it("every bug's recorded test exists", () => {
  const orphans = readBugs().filter(({ testFile, title }) => {
    const path = join(projectRoot, testFile);
    return !existsSync(path) || !readFileSync(path, "utf8").includes(`"${title}"`);
  });
  const advice = "Keep the check that catches each of these, and update the lines File and Test in its patch";
  expect(
    orphans.map(({ name }) => `test/tools/bugs/${name}.patch`),
    advice,
  ).toEqual([]);
});

const bugIn = (source: string, file = "a.test.ts") =>
  parseBug(source, `Harm: Some.\nFile: ${file}\nTest: keeps (%s)\nCase: ink\n\n+++ b/${source}\n`);

it.each([
  ["failed", "a note > keeps (ink) (a.test.ts)", "failed"],
  ["passed", "keeps (ink) (a.test.ts)", "passed"],
  ["failed", "keeps (paper) (a.test.ts)", "not run"],
  ["failed", "keeps (ink) dry (a.test.ts)", "not run"],
  ["failed", "keeps (ink) (b.test.ts)", "not run"],
  ["failed", "a.test.ts", "not run"],
] as const)("the result %s for “%s” counts as %s", (is, title, kind) => {
  expect(outcomeOf(bugIn("src/a/one.ts"), [{ is, title, message: "" }]).kind).toBe(kind);
});

it("bugs share a round only if they share neither a folder nor a test file", () => {
  const bugs = [bugIn("a/1"), bugIn("a/2", "b.test.ts"), bugIn("b/3"), bugIn("c/4", "c.test.ts")];
  expect(planRounds(bugs).map((round) => round.map(({ name }) => name).join())).toEqual(["a/1,c/4", "a/2,b/3"]);
});

it.each([
  ["shared", "%s"],
  ["first", "a visit"],
  ["second", "on a %s"],
  ["a visit", "a visit"],
])("the record “%s” runs the test “%s”", (name, title) => {
  const source = [
    'const helper = () => step("shared", run);',
    'test("a visit", () => step("first", run));',
    'test.each(["paper"])("on a %s", () => step("second", run));',
  ].join("\n");
  expect(testOfStep(source, name)).toBe(title);
});
