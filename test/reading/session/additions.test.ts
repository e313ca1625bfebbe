// Commands that insert into a session produce valid text in the expected position, and select the placeholder.
import { describe, expect, it } from "vitest";
import { seasonFiles } from "#reading/importer/session-files";
import { readGroupPage } from "#reading/importer/read-page";
import {
  questionInsertion,
  simulationInsertion,
  type SessionInsertion,
  questionGroups,
} from "#reading/session/insertions";
import { writeRunFence } from "#programs/wire/run-text";
import { parse, sessionText, told } from "./session-text";

/** Applies an addition, and returns the new text and the selection. */
function after(
  source: string,
  { edits, selected }: SessionInsertion,
): { readonly text: string; readonly selected: string } {
  const lines = source.split("\n");
  for (const { line, from, to, text } of edits.toSorted((one, other) => other.line - one.line))
    lines[line] = `${(lines[line] ?? "").slice(0, from)}${text}${(lines[line] ?? "").slice(to)}`;
  const text = lines.join("\n");
  return { text, selected: (text.split("\n")[selected.line] ?? "").slice(selected.from, selected.to) };
}

function withQuestion(source: string, group?: string): string {
  const { session } = parse(source);
  const id = group ?? questionGroups(session)[0]?.id ?? "";
  const { text, selected } = after(source, questionInsertion(source.split("\n"), session, id));
  expect(selected).toBe("Write your question here.");
  return text;
}

const caption = 'A "quiet" day';
const fence = writeRunFence({ lab: "paxos", scenario: "one-president" }, caption);

function withSimulation(source: string, cursor?: string): string {
  const line = cursor === undefined ? undefined : source.split("\n").findIndex((text) => text.includes(cursor));
  const addition = simulationInsertion(source.split("\n"), parse(source).session, { fence, caption }, line);
  const { text, selected } = after(source, addition);
  expect(JSON.parse(`"${selected}"`)).toBe(caption);
  expect(parse(text).session.embeds.map(({ reference }) => reference)).toEqual([
    { lab: "paxos", scenario: "one-president" },
  ]);
  return text;
}

describe("questionInsertion", () => {
  const empty = { groups: "[]" };
  const ids = (source: string): readonly string[] => parse(source).session.points.map(({ id }) => id);

  it("starts the discussion in an imported session, and appends a second question", () => {
    const page = "## Session 1: Clocks\n\n**Date**: June 16, 2031\n\n**Location**: Room 1\n\n**Motto**:\nNo slides\n";
    const source = seasonFiles(readGroupPage(page, "page.md")).find(({ name }) => name === "1-clocks.md")?.text ?? "";
    expect([ids(source), told(parse(source))]).toEqual([[], []]);
    const once = withQuestion(source);
    expect([ids(once), told(parse(once))]).toEqual([["s1.questions.1"], []]);
    expect(once).toContain("## Discussion\n\n::: point s1.questions.1\nWrite your question here.\n:::\n\n## ");
    expect(ids(withQuestion(once))).toEqual(["s1.questions.1", "s1.questions.2"]);
  });

  it("declares a group whether `groups` is empty, null or missing", () => {
    for (const groups of ["[]", "[] # none yet", "null", "", undefined]) {
      const text = withQuestion(sessionText({ groups }, "## Discussion\n"));
      expect([ids(text), told(parse(text))], String(groups)).toEqual([["s9.questions.1"], []]);
    }
  });

  it("adds a Discussion section if there is none, even to a file without a final newline", () => {
    const text = withQuestion(sessionText(empty, "## The idea\n\nOne."));
    expect(text).toMatch(/\n\nOne\.\n\n## Discussion\n\n::: point s9\.questions\.1\n.*\n:::\n$/);
  });

  it("appends to its group, with a number that no current or retired question has", () => {
    const groups = "\n  - { id: first, title: First }\n  - { id: second, title: Second }";
    const retired = "\n  - { id: s9.first.4, text: Was it? }";
    const point = (id: string): string => `::: point ${id}\nIs it?\n\n::: more Material\nIt is.\n:::\n:::\n`;
    const text = withQuestion(
      sessionText({ groups, retired }, `${point("s9.first.1")}${point("s9.second.1")}`),
      "first",
    );
    expect([ids(text), told(parse(text))]).toEqual([["s9.first.1", "s9.first.5", "s9.second.1"], []]);
  });
});

describe("simulationInsertion", () => {
  const source = sessionText(
    {},
    [
      "## Before you read",
      "What to know, and what to look for.",
      "## The idea",
      "The paper in one paragraph.",
      "## Discussion",
      "::: point s9.first.1\nIs it?",
      "Material to think with: an experiment where there is one.\n:::\n",
    ].join("\n\n"),
  );

  it("inserts before the discussion by default", () => {
    expect(withSimulation(source)).toContain(`one paragraph.\n\n${fence}\n## Discussion`);
    expect(withSimulation(sessionText({}, "One.\n\n::: point s9.first.1\nIs it?\n:::\n"))).toContain(
      `One.\n\n${fence}\n::: point`,
    );
  });

  it("inserts after the paragraph or code block at the cursor, staying inside a point", () => {
    expect(withSimulation(source, "What to know")).toContain(`look for.\n\n${fence}\n## The idea`);
    expect(withSimulation(source, "Material to think")).toContain(`there is one.\n\n${fence}\n:::\n`);
    const code = "```js\nlet one;\n\nsecond\n```\n\nOne.\n\n::: point s9.first.1\nIs it?\n:::\n";
    expect(withSimulation(sessionText({}, code), "let one")).toContain(`second\n\`\`\`\n\n${fence}\nOne.`);
    expect(withSimulation(source, "number: 9"), "the fields").toBe(withSimulation(source));
  });
});
