// What the host stores, refuses and restores when a page or a command changes notes and drafts.
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { labBacklinks, sessionBacklinks } from "#programs/host/notes/backlinks";
import { describeNoteTarget } from "#programs/host/notes/note-previews";
import { versionUri } from "#programs/host/notes/versions/version-file-system";
import { inverseChange, type NoteChange } from "#reading/notes/note-change";
import type { Draft } from "#programs/wire/drafts/draft";
import type { Note } from "#programs/wire/note";
import { choosing } from "#test/support/stand-in/prompts";
import { TabInputTextDiff, window, world } from "#test/support/stand-in/vscode";
import { home, Machine, openSession, pause, storage } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(async () => {
  // A version that is still being written would land on the next test’s disk.
  await pause(1000);
  vi.useRealTimers();
});

const note = { id: "n-1", kind: "note", done: false, target: { session: "" }, body: "First" } as const;
const add = (fields: Partial<Note> = {}): NoteChange => ({ kind: "add", note: { ...note, ...fields } });
const rewrite = (body: string): NoteChange => ({ kind: "edit", id: note.id, fields: { body } });
const editor: Draft = { type: "note", key: "session", kind: "note", target: { session: "" }, text: "Half" };

/** Opens a session that has one note. */
async function start(settings: Record<string, unknown> = {}) {
  const machine = new Machine({ "/club/sessions/spring/9-test.md": sessionText() }, settings);
  machine.disk.guides = "none";
  const services = await machine.open("/club");
  const entry = (await services.library.session("s9"))!;
  const { call } = await openSession(services, entry);
  const save = async (change: NoteChange, records: string[] = []) => {
    const { note: saved } = await call("changeNote", { change, records });
    await pause(1000);
    return saved;
  };
  await save(add());
  const files = services.notes.index.destinationOf(entry);
  const folder = services.versions.folderOf(files.markdown);
  const textOf = ({ path }: { readonly path: string }): string => machine.disk.textsUnder("")[path.slice(1)] ?? "";
  const notes = () => services.notes.index.notesOf(entry);
  return {
    machine,
    services,
    entry,
    call,
    save,
    files,
    folder,
    textOf,
    notes,
    bodies: async () => (await notes()).map(({ body }) => body),
    versions: () => services.versions.list(folder),
  };
}

describe("a note", () => {
  it("is added once however often it is sent, and an empty one does not hold up those sent with it", async () => {
    const { save, bodies } = await start();
    const changes = [add({ body: "Again" }), add({ id: "n-2", body: " " }), add({ id: "n-3", body: "Third" })];
    const outcomes = await Promise.allSettled(changes.map((change) => save(change)));
    expect(outcomes).toMatchObject([
      { value: { body: "First" } },
      { reason: { message: expect.stringContaining("empty") } },
      { value: { body: "Third", html: expect.stringContaining("Third") } },
    ]);
    expect(await bodies()).toEqual(["First", "Third"]);
  });

  it("is deleted with its anchor and nothing else, and can then be deleted again but not edited", async () => {
    const { save, files, textOf } = await start();
    await save(add({ id: "n-2", body: "Second" }));
    for (let times = 0; times < 2; times++) await save({ kind: "delete", id: note.id, seenBody: note.body });
    await expect(save(rewrite("Late"))).rejects.toThrow("no longer exists");
    expect(textOf(files.markdown).match(/\bn-\d/g)).toEqual(["n-2"]);
    expect(JSON.parse(textOf(files.anchors)).notes).toEqual({
      "n-1": { deleted: expect.any(String) },
      "n-2": expect.objectContaining({ target: expect.anything() }),
      end: null,
    });
  });

  it("keeps its text and anchor if it was changed since the reader chose to delete it", async () => {
    const { save, machine } = await start();
    const before = machine.disk.textsUnder(home);
    await expect(save({ kind: "delete", id: note.id, seenBody: "Older" })).rejects.toThrow("changed elsewhere");
    expect(machine.disk.textsUnder(home)).toEqual(before);
  });

  it("merges an edit with what was written since its editor opened", async () => {
    const { save } = await start();
    await save(rewrite("First\n\nTheirs"));
    const base = { kind: "note", body: "First" } as const;
    const saved = await save({ kind: "edit", id: note.id, fields: { body: "Mine\n\nFirst" }, base });
    expect(saved?.body).toBe("Mine\n\nFirst\n\nTheirs");
  });

  it("yields to a later edit of the same field, instead of writing over it again", async () => {
    const { save, machine, files, textOf, bodies } = await start();
    machine.disk.beforeRequest = () => {
      const text = textOf(files.markdown);
      if (text.includes("Mine")) machine.disk.put(files.markdown.path, text.replace("Mine", "Later"));
    };
    expect([(await save(rewrite("Mine")))?.body, await bodies()]).toEqual(["Later", ["Later"]]);
  });

  it.each([
    ["a Git conflict", "markdown", "<<<<<<< ours\na\n=======\nb\n>>>>>>> theirs\n", "Git conflict"],
    ["damaged anchors", "anchors", "{", "anchors file"],
    ["another encoding", "markdown", "\xE9\n", "UTF-8"],
  ] as const)("is never written over %s", async (_, file, appended, reason) => {
    const { save, call, machine, files, textOf } = await start();
    machine.disk.put(
      files[file].path,
      Buffer.concat([Buffer.from(textOf(files[file])), Buffer.from(appended, "latin1")]),
    );
    const before = machine.disk.textsUnder(home);
    for (const change of [add({ id: "n-2" }), rewrite("New"), { kind: "delete", id: note.id } as const])
      await expect(save(change)).rejects.toThrow(reason);
    await expect(call("addNotes", { notes: [{ ...note, id: "n-2" }] })).rejects.toThrow(reason);
    expect(machine.disk.textsUnder(home)).toEqual(before);
  });

  it("is imported once, and keeps its author even if it is deleted and restored", async () => {
    const { call, save, notes } = await start();
    const imported = { ...note, id: "n-2", creator: "A reviewer", created: "2020-01-02T03:04:05.000Z" };
    expect(await call("addNotes", { notes: [{ ...note, body: "Again" }, imported] })).toEqual({ added: 1 });
    expect(await notes()).toMatchObject([{ body: "First" }, { ...imported, target: { session: "s9" } }]);
    const deletion = { kind: "delete", id: "n-2" } as const;
    const before = (await notes())[1];
    await save(deletion);
    expect(await save(inverseChange(deletion, before))).toMatchObject({ creator: "A reviewer" });
  });

  it("opens in its file at its own heading", async () => {
    const { call, save, files, textOf } = await start();
    await save(add({ id: "n-2", body: "Second" }));
    await call("openNote", { id: "n-2" });
    const line = textOf(files.markdown)
      .split("\n")
      .findIndex((text) => text.endsWith("^n-2"));
    expect(world.opened).toEqual([`${files.markdown.path}:${line + 1}`]);
  });

  it("is deleted from the sidebar only once confirmed, and only as it was shown", async () => {
    const { services, entry, notes, save, bodies } = await start();
    const row = async () => ({ kind: "note", entry, note: (await notes())[0] });
    const stale = await row();
    await services.run("idsrg.deleteNote", stale);
    await save(rewrite("More"));
    world.answer = choosing(["Delete"]);
    await services.run("idsrg.deleteNote", stale).catch(() => {});
    expect(await bodies()).toEqual(["More"]);
    await services.run("idsrg.deleteNote", await row());
    expect(await bodies()).toEqual([]);
  });

  it("is described by its passage, point or page, and is listed where it links to", async () => {
    const { entry, save } = await start();
    const point = "s9.first.1";
    const body = `See [this](point:${point}) and [that](lab:raft).`;
    const quote = { exact: "It is", prefix: "", suffix: "", start: 0 };
    const notes = [
      (await save(add({ id: "n-2", body, target: { session: "", point } })))!,
      (await save(add({ id: "n-3", body, target: { session: "", quote } })))!,
      (await save(add({ id: "n-4", citation: { reading: "one", page: "7", quotation: "Words" } })))!,
    ];
    expect(notes.map((each) => describeNoteTarget(each, entry))).toEqual(["Is it?", "“It is”", "“Words”, One, p. 7"]);
    expect(sessionBacklinks(entry, [[entry, notes]])).toMatchObject([
      { anchor: point, note: expect.stringContaining("n-3") },
    ]);
    expect(["raft", "paxos"].map((lab) => labBacklinks(lab, [[entry, notes]]).length)).toEqual([2, 0]);
  });
});

describe("a draft", () => {
  it("is discarded once its change is saved, and not if that fails", async () => {
    const { call, save, machine, services } = await start();
    for (const id of ["sent", "other"])
      await call("keepDraft", { id, at: 0, replaces: [], draft: { ...editor, key: id } });
    const ids = async () => (await services.drafts.all()).map(({ id }) => id).toSorted();
    machine.disk.readOnly.push(home);
    await expect(save(rewrite("New"), ["sent"])).rejects.toThrow("read-only");
    expect(await ids()).toEqual(["other", "sent"]);
    machine.disk.readOnly.pop();
    await save(rewrite("New"), ["sent"]);
    expect(await ids()).toEqual(["other"]);
    expect(Object.keys(machine.disk.textsUnder(`${home}/.idsrg/drafts/records`))).toEqual(["other.json"]);
  });

  it("returns to its page in the next window, and an unconfirmed change is completed there", async () => {
    const { call, machine, entry } = await start();
    await call("keepDraft", { id: "open", at: 0, replaces: [], draft: editor });
    await call("keepDraft", { id: "paper", at: 0, replaces: [], draft: editor, reading: "one" });
    await call("keepDraft", {
      id: "sent",
      at: 1,
      replaces: [],
      draft: { type: "change", key: "k", change: rewrite("New") },
    });
    expect(await (await machine.open()).drafts.all()).toEqual([]);
    const services = await machine.open("/club");
    await pause(1000);
    const page = await openSession(services, (await services.library.session(entry.uri))!);
    expect(await page.call("ready", {})).toMatchObject({ notes: [{ body: "New" }], drafts: [{ id: "open" }] });
  });

  it("that cannot be stored is reported to the page", async () => {
    const { call, machine } = await start();
    machine.disk.readOnly.push(storage, home);
    await expect(call("keepDraft", { id: "open", at: 0, replaces: [], draft: editor })).rejects.toThrow(
      "NoPermissions",
    );
  });
});

describe("an earlier version", () => {
  it.each([
    [undefined, ["First", "Second", "By hand"]],
    ["misspelt", ["First", "Second", "By hand"]],
    ["one", ["By hand"]],
  ])("is kept as the setting %s asks", async (policy, kept) => {
    const { save, machine, files, folder, textOf, services, versions } = await start({
      "idsrg.notes.versions": policy,
    });
    await save(rewrite("Second"));
    machine.disk.put(files.markdown.path, textOf(files.markdown).replace("Second", "By hand"));
    await pause(1000);
    const texts = await Promise.all((await versions()).map((version) => services.versions.read(folder, version)));
    expect(texts.flatMap((text) => /First|Second|By hand/.exec(text) ?? [])).toEqual(kept);
  });

  it("is restored with its anchors, but not if the current notes cannot be backed up", async () => {
    const { save, machine, folder, services, versions, notes, bodies } = await start();
    await save({ kind: "edit", id: note.id, fields: { colour: "pink" } });
    const uri = versionUri(services.versions, folder, (await versions()).at(-1)!);
    machine.disk.readOnly.push(services.versions.root.path, `${home}/.idsrg`);
    await save({ kind: "delete", id: note.id });
    await services.run("idsrg.bringBackVersion", uri).catch(() => {});
    expect(await bodies()).toEqual([]);
    machine.disk.readOnly.length = 0;
    await services.run("idsrg.bringBackVersion", uri);
    expect(await notes()).toMatchObject([{ body: "First", colour: "pink" }]);
  });

  it("is restored by the button above a comparison, to which the editor passes the current file", async () => {
    const { save, files, folder, services, versions, bodies } = await start();
    const original = versionUri(services.versions, folder, (await versions()).at(-1)!);
    await save(rewrite("Second"));
    window.tabGroups.activeTabGroup = { activeTab: { input: new TabInputTextDiff(original) } };
    onTestFinished(() => void (window.tabGroups.activeTabGroup = {}));
    await services.run("idsrg.bringBackVersion", files.markdown);
    expect(await bodies()).toEqual(["First"]);
  });

  it("is restored with the anchors of its own time, however many changes have followed", async () => {
    const { save, folder, services, versions, notes } = await start();
    await save({ kind: "edit", id: note.id, fields: { colour: "pink" } });
    const before = await notes();
    const uri = versionUri(services.versions, folder, (await versions()).at(-1)!);
    await save({ kind: "delete", id: note.id });
    await save(add({ id: "n-2", body: "Later" }));
    await services.run("idsrg.bringBackVersion", uri);
    // Only the anchors hold a note's times.
    expect(await notes()).toEqual(before);
  });

  it("is restored with its anchors if a sync program removed those just before the note", async () => {
    const { machine, save, folder, services, versions, files, textOf, notes } = await start();
    await save(add({ id: "n-2", body: "Second" }));
    await save({ kind: "edit", id: note.id, fields: { colour: "pink" } });
    const before = await notes();
    const uri = versionUri(services.versions, folder, (await versions()).at(-1)!);
    for (const file of [files.anchors, files.markdown]) {
      machine.disk.put(file.path, textOf(file).replaceAll("n-2", "n-3"));
      await pause(1000);
    }
    await services.run("idsrg.bringBackVersion", uri);
    expect(await notes()).toEqual(before);
  });

  it("is restored with its anchors if their first change on this computer was a deletion", async () => {
    const { machine, folder, notes, entry } = await start();
    const before = await notes();
    machine.disk.removeFolder(`${home}/.idsrg`);
    const services = await machine.open("/club");
    const { call } = await openSession(services, (await services.library.session("s9"))!);
    machine.disk.beforeRequest = () => void vi.setSystemTime(Date.now() + 1);
    await call("changeNote", { change: { kind: "delete", id: note.id }, records: [] });
    await pause(1000);
    const [first] = await services.versions.list(folder);
    await services.run("idsrg.bringBackVersion", versionUri(services.versions, folder, first!));
    expect(await services.notes.index.notesOf(entry)).toEqual(before);
  });

  it("is restored without losing the anchors of later notes, so that restoring can be undone", async () => {
    const { save, folder, services, versions, files, textOf, bodies } = await start();
    const uri = versionUri(services.versions, folder, (await versions()).at(-1)!);
    for (const id of ["n-2", "n-3"]) await save(add({ id, body: "Later" }));
    await services.run("idsrg.bringBackVersion", uri);
    expect([await bodies(), textOf(files.anchors)]).toEqual([["First"], expect.stringContaining("n-3")]);
  });

  it("is refused if it is damaged, or if its address leaves the versions' folder", async () => {
    const { machine, folder, services, versions } = await start();
    const version = (await versions()).at(-1)!;
    const uri = versionUri(services.versions, folder, version);
    expect(new TextDecoder().decode(await services.versionFiles.readFile(uri))).toContain("First");
    const [, hash, , ...rest] = uri.path.split("/");
    const climbing = uri.with({ path: ["", hash, "..", ...rest].join("/") });
    const requests = machine.disk.requests.length;
    await expect(services.versionFiles.readFile(climbing)).rejects.toMatchObject({ code: "FileNotFound" });
    expect(machine.disk.requests).toHaveLength(requests);
    machine.disk.put(`${folder.path}/${version.name}`, "Torn");
    await expect(services.versionFiles.readFile(uri)).rejects.toThrow("damaged");
  });
});
