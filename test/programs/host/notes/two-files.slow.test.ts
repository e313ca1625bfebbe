// A note is stored in two files. What a save or a move leaves in each, when it succeeds and when it stops between them.
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { moveNoteFiles } from "#programs/host/notes/move-files";
import { isSummary, summaryStep } from "#reading/model/note";
import type { AddedNote, NoteChange } from "#reading/notes/note-change";
import { home, Machine, uriOf } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { noteSaying } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const add = (body: string, id: string, fields: Partial<AddedNote> = {}): NoteChange => ({
  kind: "add",
  note: { ...noteSaying(body, id), ...fields },
});
const rewrite = (id: string, body: string): NoteChange => ({ kind: "edit", id, fields: { body } });

/** Opens a session that has the notes "n-1" and "n-2". */
async function start({ isShared = false } = {}) {
  const machine = new Machine({ "/club/sessions/spring/9-test.md": sessionText() });
  const { disk } = machine;
  disk.guides = "none";
  const { library, notes: store, files: cache } = await machine.open("/club");
  onTestFinished(() => machine.close());
  if (isShared) await library.noteFolders.setSharing(uriOf("/club"), { isShared, member: "ada" });
  const entry = (await library.session("s9"))!;
  const files = store.index.destinationOf(entry);
  const save = (change: NoteChange) => store.change(entry, files, change);
  await save(add("First", "n-1"));
  await save(add("Second", "n-2"));
  const textOf = ({ path }: { readonly path: string }): string | undefined => disk.textsUnder("")[path.slice(1)];
  const folderHas = (folder: string, words: string): boolean =>
    Object.values(disk.textsUnder(folder)).some((text) => text.includes(words));
  /** Fails every change to the Markdown file, after running `meanwhile`. */
  const failMarkdown = (meanwhile = (): void => {}): void => {
    disk.beforeRequest = (request) => {
      if (/^(?:stat|read)/.test(request) || !request.endsWith(files.markdown.path)) return;
      meanwhile();
      throw new Error("EIO: i/o error");
    };
  };
  return { disk, store, cache, entry, files, save, textOf, folderHas, failMarkdown };
}

describe("a save", () => {
  it("returns the note that it changed, with its time, and is in progress until the second write", async () => {
    const { save, store, disk, files } = await start();
    const wasSaving = new Set<boolean>();
    disk.beforeRequest = (request) => {
      if (request === `write ${files.markdown.path}`) wasSaving.add(store.isSaving);
    };
    const saved = await save(rewrite("n-2", "Changed"));
    expect(saved).toMatchObject({ id: "n-2", body: "Changed" });
    expect(Date.parse(saved!.modified)).toBeGreaterThan(0);
    expect([...wasSaving, store.isSaving]).toEqual([true, false]);
  });

  it("that cannot write the Markdown restores the anchors", async () => {
    const { save, files, textOf, failMarkdown } = await start();
    const before = textOf(files.anchors);
    failMarkdown();
    await expect(save(add("Third", "n-3"))).rejects.toThrow("note");
    expect(textOf(files.anchors)).toBe(before);
  });

  it.each(["markdown", "anchors"] as const)("restores nothing if another window has changed the %s", async (name) => {
    const { save, disk, files, textOf, failMarkdown } = await start();
    failMarkdown(() => disk.put(files[name].path, `${textOf(files[name])}\n`));
    await expect(save(add("Third", "n-3"))).rejects.toThrow("note");
    expect(textOf(files.anchors)).toContain("n-3");
  });

  it("of the summary is refused over damaged anchors", async () => {
    const { save, disk, files, textOf } = await start();
    const summary = (body: string): NoteChange => add(body, "n-summary-1", { answers: summaryStep });
    expect(await save(summary("In short"))).toMatchObject({ body: "In short" });
    disk.put(files.anchors.path, "{");
    await expect(save(summary("And more"))).rejects.toThrow("anchors");
    expect([textOf(files.anchors), textOf(files.markdown)?.includes("And more")]).toEqual(["{", false]);
  });
});

describe("a deletion", () => {
  it("first records a tag that was typed into another note", async () => {
    const { save, disk, files, textOf } = await start();
    disk.put(files.markdown.path, textOf(files.markdown)!.replace("First", "First #private"));
    await save({ kind: "delete", id: "n-2" });
    expect(textOf(files.anchors)).toContain('"private":true');
  });

  it("is undone by adding the note again, which restores its place in the file", async () => {
    const { save, disk, files, textOf } = await start();
    const before = textOf(files.markdown)!.replace("First", "First\n\n## My own heading\n\nMy own words");
    disk.put(files.markdown.path, before);
    const { body } = (await save({ kind: "edit", id: "n-1", fields: { done: false } }))!;
    await save({ kind: "delete", id: "n-1" });
    expect(textOf(files.markdown)).not.toContain("First");
    await save(add(body, "n-1"));
    expect(textOf(files.markdown)).toBe(before);
  });

  it("of a note that is gone creates no anchors, and spoils no damaged ones", async () => {
    const { save, disk, files, textOf } = await start();
    disk.remove(files.anchors.path);
    await save({ kind: "delete", id: "n-gone" });
    expect(textOf(files.anchors)).toBeUndefined();
    disk.put(files.anchors.path, "{");
    await save({ kind: "delete", id: "n-gone" });
    expect(textOf(files.anchors)).toBe("{");
  });
});

describe("in a group's folder", () => {
  const startShared = () => start({ isShared: true });

  it("a note that is tagged leaves alone, with its anchor", async () => {
    const { save, folderHas } = await startShared();
    await save(rewrite("n-2", "Second #private"));
    expect(["First", "Second", "n-2"].map((words) => folderHas("/club", words))).toEqual([true, false, false]);
    expect(["First", "Second #private"].map((words) => folderHas(home, words))).toEqual([false, true]);
  });

  it("only the imported notes that are private stay out, even by the words around their passage", async () => {
    const { store, entry, files, folderHas } = await startShared();
    const target = { session: "s9", quote: { exact: "It is.", prefix: "#private ", suffix: "", start: 7 } };
    const imported = [noteSaying("Plain", "n-3"), { ...noteSaying("Beside", "n-4"), target }];
    await store.addTo(
      entry,
      files,
      imported.map((note) => ({ ...note, created: "", modified: "" })),
    );
    const placesOf = (words: string): readonly boolean[] => ["/club", home].map((folder) => folderHas(folder, words));
    expect([placesOf("Plain"), placesOf("Beside")]).toEqual([
      [true, false],
      [false, true],
    ]);
  });

  it("a summary is taken back like a note, and a copy leaves the original", async () => {
    const { save, store, entry, files, folderHas } = await startShared();
    await save(add("In short", "n-summary-1", { answers: summaryStep }));
    const notes = await store.index.notesOf(entry);
    await store.copyToPersonalFolder(
      entry,
      notes.filter(({ id }) => id === "n-1"),
    );
    await store.moveToPersonalFolder(entry, files, notes.filter(isSummary));
    expect(["First", "In short"].map((words) => folderHas("/club", words))).toEqual([true, false]);
    expect(["First", "In short"].map((words) => folderHas(home, words))).toEqual([true, true]);
  });

  it.each([
    ["n-2", false],
    ["n-1", true],
  ])("text that may continue a private note stays behind when %s leaves: %s", async (id, stays) => {
    const { store, cache, disk, entry, files, textOf, folderHas } = await startShared();
    disk.put(
      files.markdown.path,
      textOf(files.markdown)!.replace("Second", "Second #private\n\n## Draft\n\nContinued"),
    );
    await cache.update(files.markdown);
    const leaving = (await store.index.notesOf(entry)).filter((note) => note.id === id);
    await store.moveToPersonalFolder(entry, files, leaving);
    expect(["/club", home].map((folder) => folderHas(folder, "Continued"))).toEqual([stays, !stays]);
  });

  it("a pasted picture follows its note there", async () => {
    const { save, store, disk, entry, files } = await startShared();
    const name = "n-abc.pasted.png";
    const pictures = store.index.pictureFolderOf(entry, store.index.personalFilesOf(entry).markdown);
    disk.put(`${pictures.path}/${name}`, "PICTURE");
    await save(add(`![](../pictures/${name})`, "n-3"));
    expect(disk.textsUnder(store.index.pictureFolderOf(entry, files.markdown).path)).toEqual({ [name]: "PICTURE" });
  });
});

describe("a move", () => {
  const to = { markdown: uriOf(`${home}/moved.md`), anchors: uriOf(`${home}/moved.anchors.json`) };

  it("takes both files and gives them the new id, even over an empty file", async () => {
    const { cache, disk, files, textOf } = await start();
    disk.put(to.markdown.path, "");
    await moveNoteFiles(cache, files, to, "new-id");
    expect([files.markdown, files.anchors].map(textOf)).toEqual([undefined, undefined]);
    for (const file of [to.markdown, to.anchors]) expect(textOf(file)).toMatch(/new-id[^]*n-1[^]*n-2/);
    expect(await cache.read(files.markdown)).toBe("");
  });

  it.each(["markdown", "anchors"] as const)("keeps the %s file, if that stays in its place", async (staying) => {
    const { cache, files, textOf } = await start();
    const pair = { ...to, [staying]: files[staying] };
    await moveNoteFiles(cache, files, pair, "new-id");
    for (const file of [pair.markdown, pair.anchors]) expect(textOf(file)).toMatch(/new-id[^]*n-1[^]*n-2/);
  });

  it("replaces no other notes", async () => {
    const { cache, disk, files } = await start();
    disk.put(to.markdown.path, "Other notes");
    const before = disk.textsUnder(home);
    await expect(moveNoteFiles(cache, files, to, "new-id")).rejects.toThrow("moved.md");
    expect(disk.textsUnder(home)).toEqual(before);
  });

  it("creates no anchors for notes that have none", async () => {
    const { cache, disk, files, textOf } = await start();
    disk.remove(files.anchors.path);
    await moveNoteFiles(cache, files, to, "new-id");
    expect(textOf(to.anchors)).toBeUndefined();
  });

  it.each([false, true])("that fails removes the new anchors, unless some were there before: %s", async (wereThere) => {
    const { cache, disk, files, textOf } = await start();
    if (wereThere) disk.put(to.anchors.path, '{ "version": 1, "notes": {} }');
    disk.beforeRequest = (request) => {
      if (request === `move ${files.markdown.path}`) throw new Error("EIO: i/o error");
    };
    await expect(moveNoteFiles(cache, files, to, "new-id")).rejects.toThrow("EIO");
    expect([textOf(to.anchors) !== undefined, textOf(files.anchors)?.includes("n-1")]).toEqual([wereThere, true]);
  });
});
