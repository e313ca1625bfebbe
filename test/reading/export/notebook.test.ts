import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { notebookAsMarkdown } from "#reading/export/notebook-markdown";
import { notebookAsHtml, type ExportedNotebook } from "#reading/export/export-notebook";
import { renderNote } from "#reading/render/note-markdown";
import { noteSelections } from "#reading/export/note-selections";
import type { Note } from "#reading/model/note";
import { answerNoteBody, viewKey } from "#reading/path/answer-notes";
import { composeNotebook, exportedItems, placeOf, questionOf } from "#reading/export/notebook";
import { composePage } from "#reading/path/compose-page";
import { renderPath } from "#reading/path/render-path";
import { publicNotebook } from "#reading/export/public-notebook";
import { withSharedQuestions } from "#reading/meeting/agenda-notes";
import { sharedQuestionId } from "#reading/model/point-header";
import { groupFile, groupSessions } from "#test/programs/host/fixtures/group-sessions";
import { shippedSeasons } from "../session/shipped-sessions";

const { season, session } = groupSessions([groupFile(1, ["Raft", "Spanner"])])[0]!;
const path = composePage(renderPath(season, session, knownLabs, "en-GB"), {});
const note = (body: string, fields: Partial<Note> = {}): Note => ({
  id: `n-${body}`,
  kind: "note",
  done: false,
  body,
  target: { session: "s1" },
  created: "",
  modified: "",
  ...fields,
});
const onPage = (page: string, reading = "r1"): Note =>
  note(`${reading} ${page}`, { citation: { reading, page, quotation: "Words" } });

it("keeps what the reader wrote about a question that proposals have replaced", () => {
  const { id } = path.steps.find((step) => step.part === "check" && step.proposals)!;
  const answers = (notes: readonly Note[], drafts: Record<string, string>) =>
    composeNotebook(path, notes, { drafts }).answers.map(({ heading, text }) => [heading, text]);
  expect(answers([note("Why?\n\nBecause.", { answers: id })], {})).toEqual([["", "Why?\n\nBecause."]]);
  expect(answers([], { [id]: "Half" })).toEqual([["An earlier question", "Half"]]);
});

it("lists each of the reader's notes once, in the order of the papers", () => {
  const [first, second] = path.steps.filter((step) => step.part === "check").filter((step) => !step.proposals);
  const notes = [
    onPage("1", "r2"),
    onPage("10"),
    onPage("9"),
    note("Another member's", { author: "ada" }),
    note(answerNoteBody(first!.ask, "Perhaps."), { answers: first!.id, kind: "question" }),
    note("A deleted question?\n\nIts answer.", { answers: "check:gone" }),
    note("An earlier wording?\n\nMy view.", {
      answers: viewKey({ id: "", text: "An earlier wording?" }),
      target: { session: "s1", point: "s1.members.1" },
    }),
  ];
  const brief = composeNotebook(path, notes, { drafts: { [second!.id]: "Half" } });
  expect(Object.values(brief).map((items) => items.map(({ text }) => text))).toEqual([
    ["Perhaps."],
    ["A deleted question?\n\nIts answer.", "Half", "My view."],
    ["r1 9", "r1 10", "r2 1"],
  ]);
  expect(placeOf(notes[0], path)).toBe("Spanner, p. 1");
});

it.each([
  ["s3", "santry-elephant", "Elephant, p. 1"],
  ["s4", "lamport-clocks", "Lamport, p. 1"],
  ["s4", "corbett-spanner", "Spanner, p. 1"],
])("names a paper in %s that is related or has not been chosen: %s", (id, reading, place) => {
  const summer = shippedSeasons[0]!.season;
  const full = renderPath(
    summer,
    summer.sessions.find((each) => each.id === id)!,
    knownLabs,
    "en-GB",
  );
  expect(placeOf(onPage("1", reading), composePage(full, {}))).toBe(place);
});

const asHtml = (brief: ExportedNotebook, linkBase = ""): string =>
  notebookAsHtml(publicNotebook(brief), {
    css: "",
    linkBase,
    renderNote: ({ body }, options) =>
      renderNote(body, { groups: [], registry: knownLabs, home: () => undefined, ...options }),
  });

it("an exported brief keeps the reader's text as text, and omits a picture that is more than shapes", () => {
  const lists = [
    { title: "Questions", items: [{ context: "<u>", text: "Is <b> a tag?" }] },
    { title: "Notes", items: [] },
  ];
  const brief = { title: "T", subtitle: "", svg: '<svg><a href="x"></a></svg>', lists };
  expect(asHtml(brief)).toContain('<li><i>&lt;u&gt;</i><div class="note-body"><p>Is &lt;b&gt; a tag?</p></div></li>');
  expect(asHtml(brief)).not.toMatch(/<svg|Notes/);
  expect(notebookAsMarkdown(publicNotebook(brief), "")).toBe("# T\n\n## Questions\n\n> \\<u\\>\n\nIs \\<b> a tag?\n");
});

it("an export includes private notes, or those from elsewhere, only by a choice that says so", () => {
  const own = note("Own");
  const gathered = note("Theirs", { origin: "Autumn" });
  const secret = note("#private");
  expect(noteSelections([own, gathered, secret])).toMatchObject([
    { notes: [own], detail: "Leaves out 1 note from Autumn and 1 private note." },
    { notes: [own, gathered], detail: "Includes 1 note from Autumn. Leaves out 1 private note." },
    { notes: [own, gathered, secret], detail: "Includes 1 note from Autumn and 1 private note." },
  ]);
  expect(noteSelections([own])).toMatchObject([{ notes: [own], detail: "" }]);
});

it.each([
  ["an unsaved answer", "Too slow #private", undefined, 0],
  ["an answer whose tag is not saved yet", "Too slow #private", "Too slow", 0],
  ["a note whose tag is outside the shown text", "Too slow", "Too slow\n\n#private", 0],
  ["nothing else", "Too slow, and not private", "Too slow", 1],
])("the exported brief withholds %s", (_, text, saved, count) => {
  const item = { key: "check:problem", heading: "", passage: "", text, note: saved ? note(saved) : undefined };
  expect(exportedItems([item], () => "")).toHaveLength(count);
});

it("heads a note on a section with its paper and section, and says when a passage is in the guide", () => {
  const step = path.readings[1]!.steps[0]!;
  const { notes } = composeNotebook(path, [], { drafts: { [step.id]: "Half" } });
  expect(notes.map(({ heading }) => heading)).toEqual([`Spanner · ${step.name}`]);
  const quote = { exact: "Words", prefix: "", suffix: "", start: 0 };
  expect([placeOf(note("A", { target: { session: "s1", quote } }), path), placeOf(note("A"), path)]).toEqual([
    "in the guide",
    "",
  ]);
});

it("an exported brief links to a run in both formats", () => {
  const items = [{ context: "", text: "It failed.", link: "/run?lab=raft&off=oneVote" }];
  const brief = { title: "T", subtitle: "", lists: [{ title: "What I broke", items }] };
  expect(asHtml(brief, "vscode://x")).toContain('<a href="vscode://x/run?lab=raft&amp;off=oneVote">Replay</a>');
  expect(notebookAsMarkdown(publicNotebook(brief), "vscode://x")).toContain(
    "[Replay](<vscode://x/run?lab=raft&off=oneVote>)",
  );
});

it.each([
  ["A claim[^a]\n\n[^a]: Its source", ""],
  ["A claim\n\n[^a]: Its source", "Leaves out 1 note with another note’s footnote."],
  ["A claim %%dull%%", "Leaves out 1 private note."],
  ["See [[Diary#Ann]]", "Leaves out 1 note with a link to a private file, a heading or a private note."],
])("an export names what it leaves out of %j", (body, detail) =>
  expect(noteSelections([note(body)])[0]?.detail).toBe(detail),
);

it("a view on a question that was shared as a note shows that question, but neither stores nor exports it", () => {
  const question = { id: sharedQuestionId("n-1"), text: "Why SECRET?", by: "ada" };
  const withShared = composePage(withSharedQuestions(renderPath(season, session, knownLabs, "en-GB"), [question]), {});
  const { answers } = composeNotebook(withShared, [], { drafts: { [viewKey(question)]: "Because." } });
  expect(answers).toMatchObject([{ heading: "My view · Why SECRET?", text: "Because." }]);
  const exported = exportedItems(answers, () => "");
  expect(exported).toMatchObject([{ text: "Because." }]);
  expect(JSON.stringify([exported, questionOf(answers[0]!.prompt!)])).not.toContain("SECRET");
});
