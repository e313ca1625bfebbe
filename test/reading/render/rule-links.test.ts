// `[A sentence.](rule:LAB/RULE)` marks the sentence that states a rule of a simulation.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { renderMarkdownExport } from "#reading/export/export-markdown";
import { renderMarkdown } from "#reading/render/markdown";
import { renderNote } from "#reading/render/note-markdown";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { readSeason } from "#reading/season/read-season";
import { referencedLabIds } from "#reading/model/referenced-labs";
import { readHtml, textOf, withClass } from "../page/read-html";
import { parse, sessionText, told } from "../session/session-text";

const context = { groups: [], registry: knownLabs, home: () => undefined };
const sentence = "[Each *process* advances its clock.](rule:clocks/IR1)";
const point = "::: point s9.first.1\nA\n:::\n\n";

it("renders the sentence as prose, with its glossary terms", () => {
  const glossary = "<!-- key -->\n| Term | Meaning |\n|--|--|\n| clock | a counter |\n\n";
  const [marked] = withClass(readHtml(renderMarkdown(glossary + sentence, context)), "rule-sentence");
  expect(marked).toMatchObject({ attributes: { "data-rule-lab": "clocks", "data-rule": "IR1" } });
  expect(textOf(marked!)).toBe("Each process advances its clock.");
  expect(withClass(marked!, "key-word").map(textOf)).toEqual(["clock"]);
});

it("leaves plain text in a note, in an export and for an unknown rule", () => {
  const plain = "<p><span>Each <em>process</em> advances its clock.</span></p>";
  const content = { session: "s9", readings: [], notes: [], pictures: [] };
  expect(renderNote(sentence, context)).toBe(plain);
  expect(renderMarkdown(sentence.replace("IR1", "IR9"), context)).toContain(plain.slice(3));
  const { season } = readSeason(undefined, "x", [{ fileName: "9.md", source: sessionText({}, sentence) }], knownLabs);
  const options = { content, locale: "en-GB", pictureFile: () => undefined, drawingFile: () => undefined };
  expect(renderMarkdownExport(publicSeason(season), publicSession(season.sessions[0]!), knownLabs, options)).toMatch(
    /^Each \*process\* advances its clock\.$/m,
  );
});

it("exports a phrase as its words", () => {
  const content = { session: "s9", readings: [], notes: [], pictures: [] };
  const source = sessionText({}, "Then [Lima votes](step:chosen#Lima).");
  const { season } = readSeason(undefined, "x", [{ fileName: "9.md", source }], knownLabs);
  const options = { content, locale: "en-GB", pictureFile: () => undefined, drawingFile: () => undefined };
  expect(renderMarkdownExport(publicSeason(season), publicSession(season.sessions[0]!), knownLabs, options)).toMatch(
    /^Then Lima votes\.$/m,
  );
});

it("reports an unknown simulation or rule, and offers the closest", () => {
  const parsed = parse(sessionText({}, `${point}[a](rule:clock/IR1) [b](rule:clocks/IR11) [c](rule:clocks)\n`));
  expect(told(parsed)).toEqual([
    '15: Unknown simulation "clock".',
    expect.stringContaining('15: The simulation "clocks" has no rule "IR11"; it has '),
    '15: Name a rule after the simulation, as in "rule:clocks/RULE".',
  ]);
  for (const { fixes } of parsed.problems.slice(0, 2)) expect(fixes?.[0]?.edits[0]?.text).toBe("rule:clocks/IR1");
});

it("counts the simulation among those that the session needs", () => {
  expect(referencedLabIds(parse(sessionText({}, point + sentence)).session)).toContain("clocks");
});
