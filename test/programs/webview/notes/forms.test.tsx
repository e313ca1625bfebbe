// What each form sends, keeps and discards, when one of its fields changes and when its request fails.
import { describe, expect, it, vi } from "vitest";
import type { NotebookItem } from "#reading/export/notebook";
import { Publish } from "#programs/webview/meeting/recap-view.tsx";
import type { Meeting } from "#programs/webview/meeting/use-meeting";
import { MinutesStore } from "#programs/webview/meeting/minutes-store";
import { draftFromNote } from "#programs/webview/notes/note-drafts";
import { NoteEditor } from "#programs/webview/notes/note-editor.tsx";
import { NoteService } from "#programs/webview/notes/note-service";
import { NewQuestion } from "#programs/webview/session/notes/ask-form.tsx";
import { NotebookEntry } from "#programs/webview/session/notes/notebook-entry.tsx";
import { StrayDrafts } from "#programs/webview/session/notes/stray-drafts.tsx";
import { createStore } from "#programs/webview/platform/store";
import { askKey } from "#programs/webview/session/step-props";
import { browserNotes } from "#programs/webview/site/browser-notes";
import type { Note } from "#programs/wire/note";
import { MemoryStorage, openTab } from "./memory-storage";
import { renderForm } from "./rendered-form";

vi.mock("#programs/webview/ui/status", () => ({ announce: () => {}, announceFailure: () => {} }));

const citation = { reading: "raft", page: "3", quotation: "terms" };
const body = "Why?";
const note: Note = {
  id: "n-1",
  kind: "question",
  done: false,
  target: { session: "" },
  body,
  citation,
  created: "",
  modified: "",
};

function openPath() {
  const disk = new MemoryStorage({ "idsrg page notes": JSON.stringify([note]) });
  const saved = browserNotes("page", () => {}, disk);
  const drafts = openTab(new MemoryStorage());
  const notes = new NoteService({
    drafts,
    announce: () => {},
    send: async ({ change }) => ({ note: saved.change(change) }),
  });
  notes.start(saved.all());
  const group = { name: "the club", ask: "club@example.org", canAddToAgenda: true, member: "Noor" };
  const sendQuestion = vi.fn(async (_: object) => ({ outcome: "" }));
  const call = (method: string, params: object) => ({ sendQuestion })[method]!(params);
  const host = { drafts, notes, call, notesView: {}, group: async () => group };
  const props = { host, group, path: { session: "", readings: [], related: [] } } as unknown as Parameters<
    typeof NotebookEntry
  >[0] &
    Parameters<typeof NewQuestion>[0];
  return { ...host, sendQuestion, disk, saved, props, bodies: () => saved.all().map((each) => each.body) };
}

describe("a question in the brief", () => {
  async function begin(action: string) {
    const path = openPath();
    const item: NotebookItem<Note> = { key: note.id, note, heading: "", passage: "terms", text: body };
    const form = renderForm(path.drafts, () => <NotebookEntry {...path.props} item={item} place="" />);
    await form.press(action);
    return { ...path, ...form };
  }

  it.each<[string, readonly (readonly [string, string?])[], object]>([
    ["Add to the agenda", [], { route: "agenda" }],
    ["Send by email", [["Include the passage"]], { route: "message", passage: undefined }],
    [
      "Copy for chat",
      [
        ["Your name", ""],
        ["Ask", "How?"],
      ],
      { route: "copy", by: "", text: "How?" },
    ],
    [
      "Copy for chat",
      [
        ["Ask", "How?"],
        ["Your name", "N"],
      ],
      { route: "copy", by: "N", text: "How?" },
    ],
  ])("leaves by “%s” with just what the form shows after %j", async (route, edits, expected) => {
    const { fill, press, sendQuestion, drafts } = await begin("Ask the group");
    for (const [name, value] of edits) await fill(name, value);
    await press(route);
    const question = { text: "Why?", by: "Noor", passage: "terms", ...expected };
    expect(sendQuestion.mock.calls).toEqual([[question]]);
    expect(drafts.all("question"), "a message may never have left").toMatchObject([{ text: question.text }]);
  });

  it("is not sent if it is cancelled", async () => {
    const { press, sendQuestion, drafts } = await begin("Ask the group");
    await press("Cancel");
    expect([sendQuestion.mock.calls, drafts.state.drafts]).toEqual([[], []]);
  });

  it("keeps its text and takes its answer, which stays a draft until it is saved", async () => {
    const { fill, press, disk, saved, drafts } = await begin("Write your own answer");
    await fill("What is the answer?", "Because");
    disk.setFull(true);
    await press("Mark as answered");
    disk.setFull(false);
    saved.change({ kind: "edit", id: note.id, fields: { body: `Elsewhere\n\n${body}` } });
    await press("Mark as answered");
    expect([saved.all(), drafts.state.drafts]).toMatchObject([
      [{ done: true, body: `Elsewhere\n\n${body}\n\nAnswer: Because` }],
      [],
    ]);
  });
});

it("a new question that was sent, but could not join the notes, is offered until it has", async () => {
  const { props, drafts, disk, bodies } = openPath();
  void drafts.put({ type: "question", key: askKey(), text: "" });
  const { press, fill, text } = renderForm(drafts, () => (
    <>
      <NewQuestion {...props} />
      <StrayDrafts {...props} notebook={{ open: [], answers: [], notes: [] }} />
    </>
  ));
  disk.setFull(true);
  await fill("Ask", "How?");
  await press("Copy for chat");
  await press("Keep as a note");
  disk.setFull(false);
  await press("Keep as a note");
  expect([bodies(), text().includes("Unsaved drafts")]).toEqual([[body, "How?"], false]);
});

it.each([
  [{ Paper: "paxos" }, { ...citation, reading: "paxos" }],
  [{ Page: "" }, { ...citation, page: "" }],
  [{ Quotation: "" }, { ...citation, quotation: "" }],
  [{ Page: "", Quotation: "" }, undefined],
])("editing %j of a citation leaves the rest", async (edits, expected) => {
  const { notes } = openPath();
  notes.open(draftFromNote(note, notes.locator));
  const actions = { change: (_: unknown, fields: object) => notes.edit(note.id, fields) } as never;
  const papers = ["paxos", "raft"].map((id) => ({ id, title: id, own: true }));
  const { fill } = renderForm(notes, () => <NoteEditor {...notes.state.editors[0]!} {...{ papers, actions }} />);
  for (const [name, value] of Object.entries(edits)) await fill(name, value);
  expect(notes.state.editors.map(({ draft }) => [draft.text, draft.citation])).toEqual([[body, expected]]);
});

describe("in a meeting's recap", () => {
  function openRecap(save?: () => Promise<never>) {
    const drafts = openTab(new MemoryStorage());
    const minutes = new MinutesStore({}, { drafts, save, addNote: () => {}, onChange: () => {} });
    const finish = vi.fn(async () => "");
    const agenda = { file: { slides: "old.pdf", recording: "" } };
    const typedLinks = createStore({}, (_, links: object) => links);
    const meeting = { finish, agenda, minutes, typedLinks } as unknown as Meeting;
    return { finish, show: () => renderForm(drafts, () => <Publish meeting={meeting} />) };
  }

  it("links that were typed outlive the recap, until they are saved", async () => {
    const { finish, show } = openRecap();
    await show().fill("Slides", "new.pdf");
    finish.mockRejectedValueOnce(new Error("That is no web address."));
    const again = show();
    await again.press("Publish");
    expect(again.text()).toContain("That is no web address.");
    await again.press("Publish");
    await again.press("Publish");
    const sent = { slides: "new.pdf", publish: true };
    expect(finish.mock.calls.flat()).toEqual([sent, sent, { publish: true }]);
  });

  it("nothing is published if the minutes cannot be saved", async () => {
    const { finish, show } = openRecap(() => Promise.reject(new Error("The disk is full.")));
    await show().press("Publish");
    expect(finish).not.toHaveBeenCalled();
  });
});
