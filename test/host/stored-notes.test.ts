// Notes in the host: completing, reattaching, filtering, searching, export and import, full disks and crashes. Also
// covers attached and downloaded papers.
import * as vscode from "vscode";
import type { SessionEntry } from "../../src/host/library/catalogue";
import { NoteFinder } from "../../src/host/notes/note-finder";
import { NotesTree } from "../../src/host/trees/notes-tree";
import { PaperFiles } from "../../src/host/library/papers/paper-files";
import { searchablePage } from "../../src/reading/finding";
import { quoteOf } from "../../src/reading/notes/anchors";
import type { NoteTarget } from "../../src/reading/notes/note";
import { readAnnotations, writeAnnotations } from "../../src/reading/notes/notes-annotations";
import { assert, assertEqual } from "./assert";
import { LockedFiles } from "./locked-files";
import { closeAll, read, shippedSession, theReader, watchedFolder, write } from "./the-reader";
import { anotherWindow, layoutIn, type WindowNotes } from "./window-notes";

let root: vscode.Uri;
let store: WindowNotes;
let entry: SessionEntry;
const fileIn = (ending: string): vscode.Uri => vscode.Uri.joinPath(root, `2-part-time-parliament.${ending}`);
const paperFiles = async (): Promise<PaperFiles> =>
  new PaperFiles((await theReader()).paperIndexes, layoutIn(root), vscode.Uri.joinPath(root, "downloads"));

/** Returns the target for a passage, quoted as the page would quote it. */
function passage(words: string): NoteTarget {
  const page = searchablePage(entry.page());
  const start = page.text.indexOf(words);
  assert(start >= 0, `the session says “${words}”`);
  return { session: entry.session.id, quote: quoteOf(page.searched, { start, end: start + words.length }) };
}

const gone = {
  exact: "words that never stood there at all",
  prefix: "and nothing before ",
  suffix: " nor after them",
  start: 900,
};

describe("stored notes", () => {
  before(async () => {
    root = await watchedFolder("kept-notes");
    entry = await shippedSession(2);
    store = await anotherWindow(root);
  });
  beforeEach(async () => {
    for (const [name] of await vscode.workspace.fs.readDirectory(root))
      await vscode.workspace.fs.delete(vscode.Uri.joinPath(root, name));
    await store.files.revalidate();
  });
  after(async () => {
    store.store.dispose();
    await closeAll();
  });

  it("can be marked done and reattached to another passage", async () => {
    const note = await store.add(entry, { session: "s2", quote: gone }, { kind: "todo", done: false, body: "Ask" });
    const ticked = await store.edit(entry, { id: note.id, done: true });
    assertEqual([ticked.done, ticked.body], [true, "Ask"], "ticked");
    const target = passage("two rounds");
    const moved = await store.edit(entry, { id: note.id, target });
    assertEqual(moved.target.quote, target.quote, "its passage");
    assert((await read(fileIn("md"))).includes("## [x] To-do on a passage"), "the box in the file");
    assert((await read(fileIn("md"))).includes("> two rounds\n"), "the passage in the file");
  });

  it("are grouped as unattached in the Notes view when their passage is gone, and can be filtered", async () => {
    const { library } = await theReader();
    const finder = new NoteFinder(library, store.store);
    const memory = new Map<string, unknown>();
    const memento: vscode.Memento = {
      keys: () => [...memory.keys()],
      get: <T>(key: string) => memory.get(key) as T,
      update: async (key, value) => void memory.set(key, value),
    };
    const tree = new NotesTree(library, store.store, finder, memento);
    await store.add(entry, { session: "s2", quote: gone }, { kind: "question", done: false, body: "Where? #lost" });
    await store.add(entry, passage("two rounds"), { kind: "note", done: false, body: "Found" });
    const groups = async (): Promise<readonly (readonly [string, number])[]> =>
      (await tree.getChildren()).map((node) => [node.kind, "notes" in node ? node.notes.length : 1] as const);
    assertEqual(
      await groups(),
      [
        ["lost", 1],
        ["notes", 1],
      ],
      "the groups",
    );
    await tree.setFilter(["tag:lost"]);
    assertEqual(await groups(), [["lost", 1]], "by its tag");
    await tree.setFilter(["kind:note", "open:todo"]);
    assertEqual(await groups(), [["notes", 1]], "by its kind");
    tree.dispose();
  });

  it("are included in search along with session text", async () => {
    const { library } = await theReader();
    await store.add(
      entry,
      { session: "s2", point: "s2.log.1" },
      { kind: "note", done: false, body: "The xylophone of consensus" },
    );
    const search = await new NoteFinder(library, store.store).search(new vscode.CancellationTokenSource().token);
    assertEqual(
      search("xyloph").map(({ place }) => place.kind),
      ["note"],
      "the note",
    );
    assert(
      search("quorum majority").some(({ place }) => place.kind !== "note"),
      "the text",
    );
  });

  it("round-trip through annotations, and are not duplicated by a second import", async () => {
    await store.add(entry, passage("two rounds"), { kind: "highlight", done: false, body: "" });
    await store.add(entry, { session: "s2" }, { kind: "note", done: false, body: "All of it" });
    const notes = await store.notesOf(entry);
    const text = writeAnnotations(entry.session, notes, { season: entry.season.id, member: "" });
    for (const ending of ["md", "anchors.json"]) await vscode.workspace.fs.delete(fileIn(ending));
    await store.files.revalidate();
    const back = readAnnotations(text, "")?.notes ?? [];
    assertEqual(await store.store.addAll(entry, back), 2, "added");
    assertEqual(await store.store.addAll(entry, back), 0, "added again");
    assertEqual(await store.notesOf(entry), notes, "notes");
  });

  it("ignore a partial temporary file left by a crash", async () => {
    await store.add(entry, { session: "s2" }, { kind: "note", done: false, body: "Whole" });
    await write(vscode.Uri.joinPath(root, ".2-part-time-parliament.md.deadbeef.tmp"), "# Not");
    assertEqual(
      (await store.notesOf(entry)).map(({ body }) => body),
      ["Whole"],
      "notes",
    );
    await store.add(entry, { session: "s2" }, { kind: "note", done: false, body: "More" });
    assertEqual(
      (await store.notesOf(entry)).map(({ body }) => body),
      ["Whole", "More"],
      "notes",
    );
  });

  it("report a full disk and keep the existing notes", async () => {
    const kept = "# Mine\n\n## Note ^n-old\n\nKept long ago.\n";
    const full = new LockedFiles(
      { "/notes/2-part-time-parliament.md": kept },
      "ENOSPC: no space left on device, write",
    );
    const registered = vscode.workspace.registerFileSystemProvider("full", full);
    const other = await anotherWindow(vscode.Uri.parse("full:/notes"));
    const said = await other.add(entry, { session: "s2" }, { kind: "note", done: false, body: "New" }).then(
      () => "kept",
      (error: Error) => error.message,
    );
    assert(said.includes("no disk space left"), said);
    assertEqual(
      (await other.notesOf(entry)).map(({ body }) => body),
      ["Kept long ago."],
      "the old note",
    );
    registered.dispose();
  });
});

describe("an attached paper", () => {
  it("is recorded in papers.json with a relative path and a fingerprint, and can be detached", async () => {
    const papers = await paperFiles();
    const reading = entry.session.readings[0]?.id ?? "";
    const file = vscode.Uri.joinPath(root, "../paper.pdf");
    await write(file, "%PDF-1.4\n");
    await papers.attach(entry, reading, file);
    const { fingerprints, ...index } = JSON.parse(await read(vscode.Uri.joinPath(root, "papers.json"))) as {
      readonly fingerprints: object;
    };
    assertEqual(Object.keys(fingerprints), [reading], "the fingerprinted readings");
    assertEqual(index, { version: 1, papers: { [reading]: "../paper.pdf" } }, "the index");
    assertEqual((await papers.attachedFiles(entry)).get(reading)?.toString(), file.toString(), "the file");
    await papers.attach(entry, reading, undefined);
    assertEqual((await papers.attachedFiles(entry)).size, 0, "files after detaching");
    await vscode.workspace.fs.delete(file);
  });
});

describe("a downloaded paper", () => {
  it("is found again after its season's folder was renamed", async () => {
    const papers = await paperFiles();
    const reading = entry.session.readings[0]?.id ?? "";
    const [before, after] = [
      { ...entry, seasonName: "spring" },
      { ...entry, seasonName: "first" },
    ];
    await papers.storeDownload(before, reading, new TextEncoder().encode("%PDF-1.4\n"));
    assertEqual(await papers.find(after, reading), undefined, "the paper of another season");
    const found = await papers.find({ ...after, formerSeasonName: "spring" }, reading);
    assertEqual(found?.toString(), (await papers.find(before, reading))?.toString(), "the file");
  });
});
