// Drafts outlast their window, their release and their session.
import { beforeEach, describe, expect, it, vi } from "vitest";
import type { SessionLibrary } from "#programs/host/library/library";
import type { Drafts } from "#programs/host/notes/drafts";
import { openDrafts, pageDraftsKey } from "#programs/host/notes/drafts-file";
import { findDrafts, showStrandedDraft, strandedDrafts } from "#programs/host/notes/stranded-drafts";
import { hashText } from "#reading/hash";
import type { Draft, DraftRecord } from "#programs/wire/drafts/draft";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";
import { storageOnly } from "../fixtures/bare-personal-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void Object.assign(world, { disk: new MemoryDisk(), folder: Uri.file("/club") }));

const records = "/storage/drafts/records";
const editor = (text: string) => ({ key: text, kind: "note", target: { session: "" }, text }) as const;
const note = (text: string): Draft => ({ type: "note", ...editor(text) });
const record = (id: string, draft = note(id), replaces: string[] = []): DraftRecord => ({ id, at: 0, replaces, draft });
const keysIn = async (drafts: Drafts) => (await drafts.all()).map(({ draft }) => draft.key);
const installed = (version: string): string => `/extensions/idsrg.reading-group-${version}`;

function openWindow(version = "1.0.0", answers: readonly (DraftRecord & { session: string })[] = []): Drafts {
  return openDrafts(storageOnly(), fake(Uri.file(installed(version))), () => undefined, Promise.resolve(answers));
}

describe("a stored draft", () => {
  it("returns in the next window on the same folder, and in no other", async () => {
    await openWindow().keep("s", "", record("first"));
    expect(await keysIn(openWindow())).toEqual(["first"]);
    world.folder = Uri.file("/another club");
    expect(await keysIn(openWindow())).toEqual([]);
  });

  it("follows a built-in session into the next release", async () => {
    const raftIn = (version: string): string => `file://${installed(version)}/sessions/classics/1-raft.md`;
    await openWindow("1.0.0").keep(raftIn("1.0.0"), "", record("first"));
    expect(await openWindow("1.1.0").of(raftIn("1.1.0"))).toMatchObject([{ id: "first" }]);
  });

  it("is read beside files that are torn or not yet in place", async () => {
    await openWindow().keep("s", "", record("first"));
    world.disk.put(`${records}/torn.json`, '{"id":');
    world.disk.put(`${records}/a.tmp`, world.disk.textsUnder(records)["first.json"]!.replaceAll("first", "second"));
    expect(await keysIn(openWindow())).toEqual(["first"]);
  });

  it("may have been removed already, but a failure to remove it is reported", async () => {
    const drafts = openWindow();
    await drafts.keep("s", "", record("first", note("first"), ["gone"]));
    world.disk.readOnly.push(`${records}/first`);
    await expect(drafts.keep("s", "", record("second", note("second"), ["first"]))).rejects.toThrow("NoPermissions");
  });
});

it("the drafts and unsaved answers of an earlier release become records", async () => {
  const released = { at: 1, drafts: [["s", "", [editor("released")]]] };
  world.disk.put(`/storage/drafts/${hashText("file:///club")}.json`, JSON.stringify(released));
  const answer = { ...record("answer", { type: "answer", key: "answer", text: "Half", base: "" }), session: "s" };
  await openWindow("1.0.0", [answer]).all();
  expect((await openWindow().of("s")).map(({ draft }) => draft)).toEqual([note("released"), answer.draft]);
});

it("a page's own copy of its drafts has the key that earlier releases used", () => {
  const entry = { seasonName: "spring", session: { id: "s1" } };
  expect(pageDraftsKey(fake(entry))).toBe(`${hashText("file:///club")}/spring/s1/`);
});

describe("outside its page", () => {
  const entry = { uri: "file:///club/sessions/spring/1-boats.md" };
  const library = fake<SessionLibrary>({ everywhere: async () => [entry] });
  const change = { kind: "delete", id: "n-1" } as const;

  it.each<[string, Draft, string[]]>([
    ["an open note", note("Half"), ["Half"]],
    ["a blank note", note(" \n"), []],
    ["a note that is being saved", { type: "change", key: "a", change, editor: editor("Half") }, ["Half"]],
    ["a change without text", { type: "change", key: "a", change }, []],
    ["an answer", { type: "answer", key: "a", text: "Half", base: "" }, ["Half"]],
    ["a question", { type: "question", key: "a", text: "Half" }, ["Half"]],
    ["a question that has been sent", { type: "question", key: "a", text: "Half", sent: "message" }, []],
  ])("a draft is found by its unsaved text: %s", async (_, draft, texts) => {
    const drafts = openWindow();
    expect(await findDrafts(drafts, library)).toEqual([]);
    await drafts.keep(entry.uri, "oars#1", record("first", draft));
    expect(await findDrafts(drafts, library)).toEqual(
      texts.map((text) => ({ id: "first", replaces: [], draft, text, entry, reading: "oars" })),
    );
  });

  it("a draft whose session is gone is shown, and discarded only on request", async () => {
    const drafts = openWindow();
    await drafts.keep(entry.uri, "", record("current"));
    await drafts.keep("file:///club/sessions/spring/2-removed.md", "", record("stranded"));
    for (const [answer, left] of [
      [undefined, ["current", "stranded"]],
      ["Discard Draft", ["current"]],
    ] as const) {
      world.answer = () => answer;
      for (const draft of await strandedDrafts(drafts, library)) await showStrandedDraft(drafts, draft);
      expect([world.generatedText(), await keysIn(drafts)]).toEqual(["stranded", left]);
    }
  });
});
