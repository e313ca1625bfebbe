// Which file stores a note, and who can read it, when a group's session and the reader's own PDF are on the same paper.
import { describe, expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { noteChoices } from "#programs/host/commands/note-choices";
import { Drafts, draftScope } from "#programs/host/notes/drafts";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { saveUnfinishedNotes } from "#programs/host/notes/unfinished-notes";
import type { NoteAudience } from "#reading/model/note";
import { type AddedNote, inverseChange, type NoteFields } from "#reading/notes/note-change";
import { visibleRows } from "#test/support/stand-in/large-library";
import { highlight, home, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";
import { MemoryFolder } from "../../webview/notes/memory-storage";
import { boats, clubFiles, noteSaying, openBoats, openClub, sessionFile } from "../fixtures/club";
import type { User } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const ownFile = `${home}/pdfs/${boats}.md`;
const sessionsOwnFile = `${home}/spring (club)/1-boats.md`;
const groupFile = "/club/notes/spring/1-boats.ada.md";

async function start({ isShared = true, user = (() => undefined) as User } = {}) {
  const club = await openClub({ files: { "/reader/mine.pdf": pdfSaying("my edition") }, user });
  const { services, disk, settle, filesWith } = club;
  const { library, notes: store } = services;
  if (isShared) await library.noteFolders.setSharing(uriOf("/club"), { isShared, member: "ada" });
  await openPdf(services, "/reader/mine.pdf", { title: boats, authors: ["Ann Author"] });
  await services.run("idsrg.addPaper", undefined);
  const pdf = (await library.standalone())[0]!;
  const group = (await library.session("spring/s1"))!;
  const gathered = new GatheredNotes(store, library);
  const noteOn = (page: SessionEntry, body: string, id = `n-${body}`): AddedNote =>
    highlight(id, page.session.paper!, "the tide", body);
  return {
    ...club,
    pdf,
    group,
    gathered,
    noteOn,
    add: (page: SessionEntry, body: string, audience?: NoteAudience) =>
      gathered.change(page, { kind: "add", note: { ...noteOn(page, body), audience } }),
    edit: (page: SessionEntry, id: string, fields: NoteFields) => gathered.change(page, { kind: "edit", id, fields }),
    /** Writes a copy of note n-1 to a session's default file. */
    plant: (page: SessionEntry, body: string) =>
      store.change(page, store.index.destinationOf(page), { kind: "add", note: noteOn(page, body, "n-1") }),
    shown: async (page: SessionEntry) =>
      (await gathered.all(page)).map(({ body, audience }) => `${body}: ${audience}`).toSorted(),
    where: (words: string) =>
      [home, "/club"]
        .flatMap((root) => filesWith(words, root).map((path) => `${root}/${path}`))
        .filter((path) => path.endsWith(".md")),
    setSession: async (text: string | undefined) => {
      if (text === undefined) disk.remove(sessionFile);
      else disk.put(sessionFile, text);
      await library.refresh();
      await settle();
    },
  };
}

describe("a paper's notes", () => {
  it("start as personal in the PDF's own tab, and keep to one personal file with one citation key", async () => {
    const { pdf, group, add, where, services } = await start();
    await add(pdf, "first");
    await add(group, "second", "personal");
    await add(group, "third");
    expect(["first", "second", "third", "citekey:", "aliases:"].flatMap(where)).toEqual([
      ownFile,
      ownFile,
      groupFile,
      ownFile,
      ownFile,
    ]);
    expect(await noteChoices(services, group)).toMatchObject([{ label: "With my notes", description: "3" }]);
  });

  it.each(["with", "without"])(
    "outlast their session in files %s a list of papers, and are edited there",
    async (list) => {
      const { pdf, group, add, edit, shown, where, setSession, disk, services } = await start();
      await add(group, "ours");
      await add(group, "mine", "personal");
      for (const path of list === "with"
        ? []
        : [sessionsOwnFile, groupFile].map((each) => each.replace(/md$/, "anchors.json")))
        disk.put(path, disk.textsUnder("")[path.slice(1)]!.replace(/ {2}"papers".*\n/, ""));
      await setSession(undefined);
      expect(await shown(pdf)).toEqual(["mine: personal", "ours: group"]);
      expect(await visibleRows(services.notesTree)).toEqual(expect.arrayContaining([boats, "  mine", "  ours"]));

      const before = disk.textsUnder("")[sessionsOwnFile.slice(1)]!;
      await edit(pdf, "n-mine", { body: "revised" });
      expect(disk.textsUnder("")[sessionsOwnFile.slice(1)]).toBe(before.replace("\nmine\n", "\nrevised\n"));
      await add(pdf, "later");
      await edit(pdf, "n-ours", { audience: "personal" });
      expect(["later", "ours"].flatMap(where)).toEqual([sessionsOwnFile, sessionsOwnFile]);
    },
  );

  it("stay on it when the session's reading becomes another paper", async () => {
    const { pdf, group, add, shown, setSession, services } = await start();
    await add(group, "old");
    await setSession(clubFiles[sessionFile].replace(boats, "Counting Ferries on a Long River"));
    await add((await services.library.session("spring/s1"))!, "new");
    expect(await shown(pdf)).toEqual(["old: group"]);
  });

  it.each(["boats", "ferries"])(
    "include a summary and a section's note, which stay when the reading becomes %s",
    async (id) => {
      const { pdf, group, gathered, add, shown, where, setSession, services } = await start({ isShared: false });
      await add(group, "cited");
      for (const [body, answers] of [
        ["gist", "summary"],
        ["section", "read:mine/2"],
      ] as const)
        await gathered.change(pdf, { kind: "add", note: { ...noteSaying(body, `n-${body}`), answers } });
      expect(["gist", "section"].flatMap(where)).toEqual([sessionsOwnFile, sessionsOwnFile]);
      await setSession(
        clubFiles[sessionFile].replace(boats, "Counting Ferries on a River").replace("id: boats", `id: ${id}`),
      );
      for (const body of ["new", "newer"]) await add((await services.library.session("spring/s1"))!, body);
      expect(await shown(pdf)).toEqual(["cited: personal", "gist: personal", "section: personal"]);
    },
  );

  it("are listed by their file if nothing matches them", async () => {
    const { group, add, setSession, services, disk } = await start();
    await services.run("idsrg.removePaper", undefined);
    await add(group, "mine", "personal");
    disk.put("/club/notes/spring/7-typed.md", "**Note** ^n-aaaaaaaaaa\n\nBy hand.\n");
    await setSession(undefined);
    expect((await visibleRows(services.notesTree)).toSorted()).toEqual(["  7-typed", `  ${boats}`, "Other notes"]);
  });
});

describe("changing a note's audience", () => {
  it.each([
    ["personal", "group"],
    ["group", "personal"],
  ] as const)("from %s to %s loses nothing and tells the truth, whichever write fails", async (from, to) => {
    const { group, add, edit, shown, where, disk } = await start();
    await add(group, "words", from);
    for (let allowed = 0, hasFailed = true; hasFailed; allowed++) {
      let writes = 0;
      disk.beforeRequest = (request) => {
        if (/^write (?!\/reader\/storage)/.test(request) && writes++ >= allowed) throw new Error("ENOSPC");
      };
      hasFailed = await edit(group, "n-words", { audience: to }).then(
        () => false,
        () => true,
      );
      disk.beforeRequest = () => {};
      disk.advanceClock(60_000);
      expect(await shown(group)).toEqual([`words: ${where("words").includes(groupFile) ? "group" : "personal"}`]);
      await edit(group, "n-words", { audience: to });
      expect(where("words")).toEqual([to === "group" ? groupFile : sessionsOwnFile]);
      await edit(group, "n-words", { audience: from });
    }
  });

  it("takes its pictures along, which the group gets no sooner", async () => {
    const { group, noteOn, edit, services, filesWith } = await start();
    const { call, change } = await openBoats(services);
    const bytes = new TextEncoder().encode("PIXELS");
    const area = await call("savePicture", { reading: "boats", id: "n-1", bytes });
    const pasted = await call("pastePicture", { bytes });
    const note = noteOn(group, `![Picture](${pasted.path})`, "n-1");
    await change({
      kind: "add",
      note: { ...note, audience: "personal", citation: { ...note.citation!, picture: area.path } },
    });
    expect(filesWith("PIXELS")).toEqual([]);
    await edit(group, "n-1", { audience: "group" });
    expect(filesWith("PIXELS")).toHaveLength(2);
    await edit(group, "n-1", { audience: "personal" });
    expect([filesWith("PIXELS").length, filesWith("PIXELS", home).length]).toEqual([0, 2]);
  });

  it("moves a summary", async () => {
    const { group, gathered, edit, where } = await start();
    const shared = await gathered.change(group, {
      kind: "add",
      note: { ...noteSaying("In short"), answers: "summary" },
    });
    const personal = await edit(group, shared!.id, { audience: "personal" });
    expect(where("In short")).toEqual([sessionsOwnFile]);
    await edit(group, personal!.id, { audience: "group" });
    expect(where("In short")).toEqual([groupFile]);
  });

  it("is not undone if that would share text that was added since", async () => {
    const { group, gathered, add, edit, where } = await start();
    const withdrawal = { kind: "edit", id: "n-mild", fields: { audience: "personal" } } as const;
    const undo = inverseChange(withdrawal, await add(group, "mild"));
    await gathered.change(group, withdrawal);
    await edit(group, "n-mild", { body: "mild, then frank" });
    await expect(gathered.change(group, undo)).rejects.toThrow("its text has changed");
    expect(where("frank")).toEqual([sessionsOwnFile]);
  });

  it("refuses to share a private note", async () => {
    const { group, add, edit, where } = await start();
    await add(group, "doubts", "personal");
    await expect(edit(group, "n-doubts", { body: "doubts #private", audience: "group" })).rejects.toThrow(
      "stays personal",
    );
    expect(where("doubts")).toEqual([sessionsOwnFile]);
  });
});

it("keeps a personal note out of the group's files when its deletion is undone there, even after a reload", async () => {
  const { pdf, group, gathered, plant, where, services } = await start();
  await plant(pdf, "Mine");
  const deletion = { kind: "delete", id: "n-1" } as const;
  const undo = inverseChange(deletion, (await gathered.all(group))[0]);
  for (const page of [gathered, new GatheredNotes(services.notes, services.library)]) {
    await gathered.change(group, deletion);
    expect(where("Mine")).toEqual([]);
    await page.change(group, undo);
    expect(where("Mine")).toEqual([ownFile]);
  }
});

it("does not store a PDF's note twice when it is resent after a restart", async () => {
  const { pdf, noteOn, where, services } = await start();
  const notesOn = (reading: string | undefined) => new GatheredNotes(services.notes, services.library, reading);
  const drafts = new Drafts(new MemoryFolder(), "", Promise.resolve([]));
  const change = { kind: "add", note: { ...noteOn(pdf, "Mine"), audience: "group" } } as const;
  await drafts.keep(pdf.uri, draftScope("mine", 1), {
    id: "r",
    at: 0,
    replaces: [],
    draft: { type: "change", key: "k", change },
  });
  await notesOn("mine").change(pdf, change);
  await saveUnfinishedNotes(drafts, notesOn, services.library, { warn: expect.unreachable });
  expect([where("Mine"), await drafts.all()]).toEqual([[groupFile], []]);
});

it.each([
  ["an identical copy", "Mine", []],
  ["no copy that says something else", "Mine, and more", ["Mine, and more: group"]],
])("deleting a note deletes %s", async (_, body, left) => {
  const { pdf, group, gathered, plant, shown } = await start();
  await plant(pdf, "Mine");
  await plant(group, body);
  await gathered.change(group, { kind: "delete", id: "n-1", seenBody: "Mine" });
  expect(await shown(group)).toEqual(left);
});

it.each([
  ["has changed since the reader saw it", "Mine, and more", [], "changed elsewhere"],
  ["has a copy that cannot be deleted", "Mine", ["/club"], "read-only"],
])("deletes nothing if the note %s", async (_, body, readOnly, reason) => {
  const { pdf, group, gathered, plant, where, disk } = await start();
  await plant(pdf, body);
  await plant(group, "Mine");
  disk.readOnly.push(...readOnly);
  await expect(gathered.change(group, { kind: "delete", id: "n-1", seenBody: "Mine" })).rejects.toThrow(reason);
  expect(where("Mine")).toEqual([ownFile, groupFile]);
});

it("lists a draft whose session has gone, until it is discarded", async () => {
  const { group, services, setSession } = await start({
    user: ({ choices }) => choices.find((each) => each === "Discard Draft"),
  });
  const draft = { type: "note", key: "k", kind: "note", target: { session: "" }, text: "Half a thought" } as const;
  await services.drafts.keep(group.uri, "boats", { id: "r", at: 0, replaces: [], draft });
  expect(await visibleRows(services.notesTree)).toEqual([]);
  await setSession(undefined);
  expect(await visibleRows(services.notesTree)).toEqual(["Other notes", "  Half a thought"]);
  await services.run("idsrg.openNote", { draft: "r" });
  expect(await visibleRows(services.notesTree)).toEqual([]);
});

it("lists sessions in their season's order, whichever was annotated or opened last", async () => {
  const { group, gathered, services, disk, settle } = await start();
  const { library, notesTree } = services;
  disk.put("/club/sessions/spring/2-oars.md", "---\nid: s2\nnumber: 2\ntitle: Oars\n---\n");
  await library.refresh();
  const second = (await library.session("spring/s2"))!;
  for (const page of [group, second]) await gathered.change(page, { kind: "add", note: noteSaying("Mine") });
  await settle();
  notesTree.follow(second);
  expect((await notesTree.getChildren()).map((node) => notesTree.getTreeItem(node))).toMatchObject([
    { label: "1. Boats", description: "1 note" },
    { label: "2. Oars", description: "1 note" },
  ]);
});
