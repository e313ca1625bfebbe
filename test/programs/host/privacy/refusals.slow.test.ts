// Each refusal by which the editor protects privacy. `npm test` always runs this file. Downloads are covered by
// private-addresses.test.ts, and the consent to use notes by text-from-notes.test.ts.
import { describe, expect, it, vi } from "vitest";
import { addToCalendar } from "#programs/host/commands/authoring/export-season";
import { draftGuide } from "#programs/host/commands/guides/draft-guide";
import { confirmContents } from "#programs/host/commands/publish-review";
import { saveExport } from "#programs/host/library/save-export";
import { applyChanges } from "#programs/host/library/session-file";
import { FileRepairs } from "#programs/host/notes/file-repairs";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { chooseHomeFolder } from "#programs/host/notes/home-folder";
import { checkSource } from "#programs/host/panels/planner/import-files";
import { writeWhole } from "#programs/host/platform/group-gate";
import { SharedTextFiles } from "#programs/host/platform/shared-text-file";
import type { AddedNote, NoteBase } from "#reading/notes/note-change";
import { home, uriOf, sharingAs } from "#test/support/stand-in/window";
import { clubFiles, movedFiles, noteSaying, offer, openBoats, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const withPrivateText = { [sessionFile]: `${clubFiles[sessionFile]}\n- The SECRET rent has doubled. #private\n` };
const quoting = (exact: string, suffix = ""): AddedNote => ({
  ...noteSaying("Noted"),
  target: { session: "s1", quote: { exact, prefix: "", suffix, start: 0 } },
});
const onPrivateText = quoting("The SECRET rent has doubled.");

async function start(options: Parameters<typeof openClub>[0] = {}) {
  const club = await openClub({ settings: sharingAs("ada"), ...options });
  const { notes, library } = club.services;
  const entry = (await library.session("spring/s1"))!;
  const gathered = new GatheredNotes(notes, library);
  return {
    ...club,
    entry,
    gathered,
    add: (note: AddedNote, audience: AddedNote["audience"] = "personal", page = entry) =>
      gathered.change(page, { kind: "add", note: { ...note, audience } }),
    share: (base?: NoteBase) =>
      gathered.change(entry, { kind: "edit", id: "n-1", fields: { audience: "group" }, base }),
    leaks: () => club.filesWith("SECRET", "/club/notes"),
  };
}

describe("a note is not shared", () => {
  it("from another session", async () => {
    const { add, share, leaks, services } = await start({
      files: { "/club/sessions/work/1-boats.md": clubFiles[sessionFile] },
    });
    await add(noteSaying("SECRET"), "personal", await services.library.session("work/s1"));
    await expect(share()).rejects.toThrow("not on a session of the open group");
    expect(leaks()).toEqual([]);
  });

  it("with text that the reader has not seen", async () => {
    const { add, share } = await start();
    await add(noteSaying("Seen\n\nSECRET"));
    await expect(share({ kind: "note", body: "Seen" })).rejects.toThrow("its text has changed");
  });

  it.each([
    ["with a tag", noteSaying("SECRET #private")],
    ["on private text", onPrivateText],
  ])("%s", async (_, note) => {
    const { add, share, leaks } = await start({ files: withPrivateText });
    await add(note);
    await expect(share()).rejects.toThrow("This note stays personal, because it is private");
    expect(leaks()).toEqual([]);
  });

  it("while a copy tags it", async () => {
    const { add, share, disk, settle } = await start();
    await add(noteSaying("SECRET"));
    const text = disk.textsUnder(home)["spring (club)/1-boats.md"]!;
    disk.put(`${home}/spring (club)/1-boats 2.md`, text.replace("SECRET", "SECRET #private"));
    await settle();
    await expect(share()).rejects.toThrow("it is private");
  });

  it("without the member's name", async () => {
    const { add } = await start({ settings: {} });
    await expect(add(noteSaying("SECRET"), "group")).rejects.toThrow("needs your name");
  });

  it("by being written for the group on private text", async () => {
    const { add, leaks } = await start({ files: withPrivateText });
    expect([(await add(onPrivateText, "group"))?.audience, leaks()]).toEqual(["personal", []]);
  });

  it("with the private text beside its passage", async () => {
    const { add, leaks } = await start({ files: movedFiles(withPrivateText[sessionFile], clubFiles[sessionFile]) });
    const saved = await add(quoting("Words.", "\nThe SECRET rent has doubled."), "group");
    expect([saved?.audience, leaks()]).toEqual(["group", []]);
  });

  it("by being merged into the group's file", async () => {
    const { services, entry, leaks } = await start({ files: withPrivateText });
    await services.notes.addTo(entry, services.notes.index.groupFilesOf(entry)!, [
      { ...onPrivateText, created: "", modified: "" },
    ]);
    expect(leaks()).toEqual([]);
  });
});

it("another member's private note is not shown", async () => {
  const text = "**Note** ^n-1\n\nPlain\n\n**Note** ^n-2\n\nSECRET #private\n";
  const { gathered, entry } = await start({ files: { "/club/notes/spring/1-boats.bo.md": text } });
  expect((await gathered.all(entry)).map(({ body }) => body)).toEqual(["Plain"]);
});

describe("the group's folder takes no", () => {
  const uri = uriOf("/club/a.md");
  const season = uriOf("/club/sessions/spring");
  const text = "SECRET #private";

  it.each<[string, () => Promise<unknown>]>([
    ["new file with a tag", () => writeWhole(uri, text)],
    ["edit with a tag", () => new SharedTextFiles().change(uri, () => text)],
    [
      "part of a refused change",
      () =>
        applyChanges(
          season,
          ["SECRET", text].map((each, at) => ({ name: `${at}.md`, change: () => each })),
        ),
    ],
    [
      "schedule with a tag",
      () =>
        checkSource(
          { folder: uriOf("/reader"), file: "a.csv", name: "a.csv", written: text, text, privateLines: 0 },
          season,
        ),
    ],
    [
      "personal export",
      () =>
        saveExport({ name: "a", filters: {}, isPersonal: true, to: uri, render: () => [{ uri, content: "SECRET" }] }),
    ],
  ])("%s", async (_, write) => {
    const { filesWith } = await openClub();
    await expect(write()).rejects.toThrow("cannot go in the group's folder");
    expect(filesWith("SECRET")).toEqual([]);
  });

  it.each([
    ["located file that is private", noteSaying("SECRET"), "private: true\n"],
    ["located file on private text", onPrivateText, ""],
    ["located file with a tag", noteSaying(text), ""],
  ])("%s", async (_, note, property) => {
    const { add, services, entry, disk } = await start({ files: withPrivateText });
    await add(note);
    const { notes, library } = services;
    const { markdown, anchors } = notes.index.personalFilesOf(entry);
    disk.put("/reader/a.md", (await services.files.read(markdown)).replace(/^idsrg.*\n/m, property));
    const file = notes.index.groupFilesOf(entry)!.markdown;
    const files = { markdown: file, anchors, id: { folder: "spring", session: "s1", member: "ada" }, isMissing: true };
    const missing = { file, files, folder: library.noteFolders.groupFolderOf(entry)!, noteIds: ["n-1"] };
    await expect(
      new FileRepairs(notes, services.files).adopt(entry, missing, uriOf("/reader/a.md"), file),
    ).rejects.toThrow("cannot go in the group's folder");
  });

  it("personal folder", async () => {
    const { services } = await openClub({ user: () => "/club/mine" });
    await expect(chooseHomeFolder(services)).rejects.toThrow("The group can read that folder");
  });

  it("progress", async () => {
    const { services, entry, filesWith } = await start({ settings: { "idsrg.notes.home": "/club/mine" } });
    await services.paperProgress.change(entry, [{ field: "done", key: "SECRET", value: true }]);
    expect(filesWith("SECRET")).toEqual([]);
  });

  it("path to the reader's own PDF", async () => {
    const { services, entry, filesWith } = await start();
    await services.paperFiles.attach(entry, "boats", uriOf(offer));
    expect(filesWith("Downloads")).toEqual([]);
  });

  it("link from a note to the reader's own PDF", async () => {
    const { services, entry, add, filesWith } = await start();
    await services.paperFiles.attach(entry, "boats", uriOf(offer));
    await add(noteSaying("Plain"), "group");
    expect(filesWith("Downloads")).toEqual([]);
  });
});

it.each(["exportSession", "addToCalendar", "exportCalendar", "exportPage"])(
  "%s stops at private text, with its file and line, and quotes nothing",
  async (name) => {
    const { services, screen, disk, settle } = await openClub({
      files: withPrivateText,
      user: ({ choices }) => choices[0],
    });
    await openBoats(services);
    await settle();
    const before = disk.textsUnder("");
    await services.run(`idsrg.${name}`, undefined);
    await settle();
    expect(screen.errors).toEqual([expect.stringContaining("1-boats.md:11: This is tagged as private.")]);
    expect([screen.errors.join().includes("SECRET"), disk.textsUnder("")]).toEqual([false, before]);
  },
);

it("a calendar with a call that Git does not have stays out of the group's folder", async () => {
  const withCall = clubFiles[sessionFile].replace("\nnumber:", "\ncall: https://zoom.us/j/5551234567$&");
  const { services, screen, disk } = await openClub({ files: { [sessionFile]: withCall } });
  await openBoats(services);
  for (const path of ["/club/a.ics", "/reader/a.ics"]) await services.run("idsrg.addToCalendar", { to: uriOf(path) });
  expect(screen.errors).toEqual([expect.stringContaining("cannot go in the group's folder")]);
  expect(["/club", "/reader"].map((folder) => "a.ics" in disk.textsUnder(folder))).toEqual([false, true]);
});

it("an export that fills the disk leaves the file that it was to replace, and says what to do", async () => {
  const { disk, filesWith } = await start({ files: { "/reader/a.html": "The whole of the earlier export" } });
  disk.beforeRequest = (request) => {
    if (request.startsWith("finish /reader/")) throw new Error("ENOSPC: no space left on device");
  };
  const uri = uriOf("/reader/a.html");
  const render = () => [{ uri, content: "The new export" }];
  await expect(saveExport({ name: "a", filters: {}, isPersonal: false, to: uri, render })).rejects.toThrow(
    /no disk space left for .*a\.html\. Free some space/,
  );
  expect([filesWith("whole of the earlier", "/reader"), filesWith("The new", "/reader")]).toEqual([["a.html"], []]);
});

describe("a private session is not exported", () => {
  const files = { [sessionFile]: clubFiles[sessionFile].replace("id: s1", "$&\nprivate: true") };
  const refusal = expect.stringContaining("This whole session is private");

  it("as a document", async () => {
    const { services, entry, screen } = await start({ files });
    await services.run("idsrg.exportSession", { session: entry.uri });
    expect(screen.errors).toEqual([refusal]);
  });

  it("as a brief", async () => {
    const { services, screen, settle } = await start({ files });
    await (await openBoats(services)).call("exportNotebook", { title: "", subtitle: "", lists: [] });
    await settle();
    expect(screen.errors).toEqual([refusal]);
  });

  it("to a calendar", async () => {
    const { services, entry } = await start({ files });
    await expect(addToCalendar(services, { session: entry.uri })).rejects.toMatchObject({ message: refusal });
  });
});

it("a private question is not sent", async () => {
  const { call } = await openBoats((await openClub()).services);
  await expect(call("sendQuestion", { text: "SECRET? #private", by: "", route: "copy" })).rejects.toThrow("private");
});

it("a session opens no PDF outside its own folder", async () => {
  const files = { [sessionFile]: clubFiles[sessionFile].replace("../../boats.pdf", `../../..${offer}`) };
  const { services, entry } = await start({ files });
  expect(await services.paperFiles.find(entry, "boats")).toBeUndefined();
});

it("an assistant gets no paper without consent", async () => {
  const offered: string[] = [];
  const { services, entry, screen } = await start({
    user: ({ choices }) => (offered.push(...choices), choices.find((choice) => choice === "Use Another Assistant")),
  });
  await draftGuide(services, { session: entry.uri, reading: "boats" });
  expect([offered, screen.tabs]).toEqual([expect.arrayContaining(["Share Paper"]), []]);
});

it("an assistant gets no paper without trust", async () => {
  const { services, entry } = await start({ isTrusted: false });
  await expect(draftGuide(services, { session: entry.uri })).rejects.toThrow("trusted workspace");
});

it("new text is not published without consent", async () => {
  await openClub();
  const lists = { published: [], withheld: [], warnings: [], unseen: [{ place: "", lines: ["New"] }] };
  expect(await confirmContents({ ...lists, audience: "public", hasOwnCode: false, leaving: [] }, true)).toBe(false);
});

it("a page gets no image from outside its season", async () => {
  const { call } = await openBoats((await openClub({ files: { "/club/sessions/a.png": "out" } })).services);
  await expect(call("image", { path: "../a.png" })).rejects.toThrow("no file");
});

it("withdrawing a note leaves the reader's other shared notes, and other members', in the group's folder", async () => {
  const files = { "/club/notes/spring/1-boats.ada.md": "## Note ^n-ada\n\nAda's\n" };
  const { services, filesWith } = await openClub({ files, settings: sharingAs("bo") });
  const { change } = await openBoats(services);
  for (const body of ["Stays", "Leaves"]) await change({ kind: "add", note: noteSaying(body, `n-${body.length}`) });
  await change({ kind: "edit", id: "n-6", fields: { audience: "personal" } });
  expect(["Stays", "Ada's", "Leaves"].map((words) => filesWith(words).length)).toEqual([1, 1, 0]);
});
