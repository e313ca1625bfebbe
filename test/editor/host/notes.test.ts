// Notes through the editor's own file system, watchers and text editors. The stand-in's tests cover their logic.
import * as vscode from "vscode";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { NoteFolderList } from "#programs/host/library/note-folders";
import { NoteStore } from "#programs/host/notes/note-store";
import { versionUri } from "#programs/host/notes/versions/version-file-system";
import { FileCache } from "#programs/host/platform/file-cache";
import { assert, assertEqual } from "./assert";
import {
  addNote,
  shareGuides,
  closeAll,
  eventually,
  inWorkspace,
  read,
  shippedSession,
  theReader,
  typed,
  watchedFolder,
  write,
} from "./the-reader";
import { ReadingFingerprints } from "#programs/host/library/papers/reading-fingerprints";

/** Returns the store of another window, which shares only the files and does not watch them. */
async function anotherWindow(uri: vscode.Uri): Promise<NoteStore> {
  const { log, versions, linkBase } = await theReader();
  const folders: NoteFolderList = [{ uri, kind: "elsewhere", member: "" }];
  const layout = {
    usedRoots: new Set<string>(),
    isApart: () => false,
    placeOf: (folder: vscode.Uri) => folder,
    home: folders[0].uri,
    roots: [],
    foldersOf: () => folders,
    groupFolderOf: () => undefined,
    audienceOf: () => "personal" as const,
    onDidChange: () => new vscode.Disposable(() => {}),
  };
  return new NoteStore({
    files: new FileCache(log),
    layout,
    versions,
    log,
    linkBase,
    prepare: async (entry) => entry,
    pdfOf: async () => undefined,
    fingerprints: new ReadingFingerprints(async () => undefined),
  });
}

const isRefused = (request: Thenable<unknown>): Thenable<boolean> =>
  request.then(
    () => false,
    () => true,
  );

/** Each test takes the notes of another session, so that none sees another's files. */
async function notesOn(number: number) {
  const { notes } = await theReader();
  const entry = await shippedSession(number);
  return { entry, file: notes.index.destinationOf(entry).markdown, add: (body: string) => addNote(notes, entry, body) };
}

/** Waits until the Notes view lists exactly these notes for a session. */
async function expectListed({ uri }: SessionEntry, ...bodies: readonly string[]): Promise<void> {
  const { notesTree } = await theReader();
  await eventually(`the notes ${bodies.join()}`, async () =>
    (await notesTree.getChildren()).find(
      (row) =>
        row.kind === "notes" && row.entry.uri === uri && row.notes.map(({ body }) => body).join() === bodies.join(),
    ),
  );
}

describe("notes", () => {
  let folder: vscode.Uri;
  before(async () => {
    folder = await watchedFolder("notes", "summer-2021");
    await shareGuides("notes");
  });
  afterEach(closeAll);

  it("reach their file, follow a change to it, and are restored from a read-only version", async () => {
    const { notes, versions, run } = await theReader();
    const { entry, file, add } = await notesOn(1);
    await add("As written");
    const names = (await vscode.workspace.fs.readDirectory(folder)).map(([name]) => name.replace(/^[^.]*/, ""));
    assertEqual(names.toSorted(), [".anchors.json", ".json", ".md"], "the files");
    await expectListed(entry, "As written");
    await notes.history.record(file);
    const history = versions.folderOf(file);
    const version = versionUri(versions, history, (await versions.list(history)).at(-1)!);

    await write(file, (await read(file)).replace("As written", "By hand"));
    await expectListed(entry, "By hand");

    assert((await read(version)).includes("As written"), "the version's text");
    assert(await isRefused(write(version, "Changed")), "a version cannot be written");
    assert(await isRefused(vscode.workspace.fs.delete(version)), "a version cannot be deleted");
    await vscode.commands.executeCommand("vscode.diff", version, file);
    await run("idsrg.bringBackVersion", undefined);
    await expectListed(entry, "As written");
  });

  it("merge with unsaved edits in an open editor", async () => {
    const { file, add } = await notesOn(3);
    await add("First");
    const editor = await vscode.window.showTextDocument(file);
    await typed(editor, (edit) => edit.insert(new vscode.Position(editor.document.lineCount, 0), "\nHalf a sentence"));
    await add("Second");
    assert(/First[^]*Half a sentence[^]*Second/.test(await read(file)), `the file: ${await read(file)}`);
  });

  it("are all kept when two windows write concurrently", async () => {
    const { entry } = await notesOn(4);
    const windows = [await anotherWindow(folder), await anotherWindow(folder)];
    const wanted = Array.from({ length: 12 }, (_, index) => `Thought ${index}`);
    await Promise.all(wanted.map((body, index) => addNote(windows[index % 2]!, entry, body)));
    const saved = await (await anotherWindow(folder)).index.notesOf(entry);
    assertEqual(saved.map(({ body }) => body).toSorted(), wanted.toSorted(), "the notes");
    assert(
      saved.every(({ created }) => created !== ""),
      "every note has its anchor",
    );
  });

  it("are refused, with the reason, if a file blocks their folder", async () => {
    await write(inWorkspace("in-the-way"), "A file.");
    const store = await anotherWindow(inWorkspace("in-the-way/below"));
    const outcome = await addNote(store, await shippedSession(5), "New").then(() => "saved", String);
    assert(outcome.includes("Could not save the note"), outcome);
    assertEqual(await read(inWorkspace("in-the-way")), "A file.", "the file in the way");
  });
});
