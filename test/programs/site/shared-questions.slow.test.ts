// A question that was shared as a note is on the agenda, but a website has it only if it publishes the notes.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { sharedQuestions } from "#reading/meeting/shared-questions";
import { noMinutes } from "#reading/minutes/minutes";
import { writeMinutes } from "#reading/minutes/write-minutes";
import { sharedQuestionId } from "#reading/model/point-header";
import { publicNotes } from "#reading/publishing/public-notes";
import { allPublished, goneFrom } from "#reading/publishing/withheld-passages";
import { prepareSite } from "#programs/site/publishing";
import { createLabRegistry } from "#programs/site/read/read-labs";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { installationIn } from "#test/support/installation";
import { folderWith, moveLosingNothing, publishableAfterMove } from "./publishable";

const session = (number: number): string => `---
id: s${number}
number: ${number}
title: Boats
meeting: 2001-03-1${number}T17:00:00Z
readings: [{ id: tides, role: primary, kind: paper, title: Tides ${number}, authors: [] }]
---

Words.
`;

const asked = "- [ ] **Question** ^n-member0001\n\n  Why QUESTION?\n";

/** The question has been minuted and left open, so the next meeting starts with it. */
const project = (settings: string, note = asked): string =>
  folderWith({
    "sessions/club/season.md": `---\nid: club\ntitle: Club\n${settings}\n---\n`,
    "sessions/club/1-a.md": writeMinutes(session(1), {
      question: { id: sharedQuestionId("n-member0001"), text: "Why QUESTION?" },
      text: "- Open: MINUTES",
      answered: false,
      base: noMinutes,
    }),
    "sessions/club/2-b.md": session(2),
    "notes/club/1-a.ASKER.md": `# Notes\n\n${note}`,
  });

async function wordsOnSite(root: string): Promise<readonly string[]> {
  const out = join(root, "site");
  const folders = [join(root, "sessions/club")];
  await moveLosingNothing(folders[0]!);
  await (await prepareSite({ folders, out, installation: installationIn(root) })).write();
  const files = readdirSync(out, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const text = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8")).join(" ");
  return [...new Set(text.match(/ASKER|MINUTES|QUESTION/g))].toSorted();
}

it.each([
  ["audience: public", []],
  ["audience: public\npublish: [minutes, names]", ["MINUTES"]],
  ["audience: internal", ["MINUTES"]],
  ["audience: internal\npublish: [notes]", ["ASKER", "MINUTES", "QUESTION"]],
])("a site with %j has only %j", async (settings, expected) => {
  expect(await wordsOnSite(project(settings))).toEqual(expected);
});

it.each([
  ["is answered", asked.replace("[ ]", "[x]"), ["MINUTES"]],
  ["is tagged as private", asked.replace("?", "? #private"), []],
  ["has left the group's folder", "", []],
])("a site follows a question that %s with its minutes", async (_, note, expected) => {
  expect(await wordsOnSite(project("audience: internal", note))).toEqual(expected);
});

it("a site has no view on a question that was shared only as a note", async () => {
  const root = project("audience: internal\npublish: [notes]", "");
  const source = await readSeasonFolder(join(root, "sessions/club"), createLabRegistry([]));
  const view = {
    id: "n-view",
    kind: "note",
    done: false,
    body: "Why QUESTION?\n\nMy view.",
    answers: "point:1",
    target: { session: "s1" },
    created: "",
    modified: "",
  } as const;
  expect(publicNotes([view], { ...allPublished, isGone: goneFrom(source.season.sessions[0]!) })).toEqual([]);
});

it.each([
  ["[notes]", undefined],
  ["[notes, names]", "ASKER"],
])("the agenda of a public site that publishes %s names %s", async (publish, by) => {
  const { content } = await publishableAfterMove(
    join(project(`audience: public\npublish: ${publish}`), "sessions/club"),
  );
  const questions = sharedQuestions(content.notes.get("s1") ?? [], []);
  expect(questions.map((question) => [question.text, question.by])).toEqual([["Why QUESTION?", by]]);
});
