// The notes files belong to the user: other content is preserved, no note is lost and every failure is explained.
import * as vscode from "vscode";
import type { SessionEntry } from "../../src/host/library/catalogue";
import type { NoteContent } from "../../src/reading/notes/note";
import { assert, assertEqual } from "./assert";
import { LockedFiles } from "./locked-files";
import {
  closeAll,
  eventually,
  problemsOf,
  read,
  shippedSession,
  theReader,
  watchedFolder,
  workspaceFolder,
  write,
} from "./the-reader";
import { anotherWindow, theNotes, type WindowNotes } from "./window-notes";

const folder = (): vscode.Uri => vscode.Uri.joinPath(workspaceFolder(), "notes/summer-2021");
const markdown = (): vscode.Uri => vscode.Uri.joinPath(folder(), "2-part-time-parliament.md");
const saying = (body: string): NoteContent => ({ kind: "note", done: false, body });
const bodies = async (store: WindowNotes, entry: SessionEntry): Promise<readonly string[]> =>
  (await store.notesOf(entry)).map(({ body }) => body);

describe("notes", () => {
  before(async () => {
    await watchedFolder("notes", "summer-2021");
  });
  beforeEach(async () => {
    for (const [name] of await vscode.workspace.fs.readDirectory(folder()))
      await vscode.workspace.fs.delete(vscode.Uri.joinPath(folder(), name));
  });
  after(closeAll);

  it("carry their author's name when they are in another member's file", async () => {
    const entry = await shippedSession(2);
    const [ada, mine] = [await anotherWindow(folder(), "ada"), await theNotes()];
    await ada.add(entry, { session: "s2" }, saying("Hers"));
    await mine.add(entry, { session: "s2" }, saying("Mine"));
    const shown = (await mine.notesOf(entry)).map(({ author = "me", body }) => `${author}: ${body}`);
    assertEqual(shown.join(", "), "me: Mine, ada: Hers", "the authors");
  });

  it("are stored as Markdown in the workspace and read back by another window", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    const quote = { exact: "Safety always", prefix: "", suffix: ", progress", start: 12 };
    const note = await notes.add(
      entry,
      { session: "s2", point: "s2.log.1", quote },
      saying("Is *entropy* the right word?\n\nPerhaps."),
    );
    assert((await read(markdown())).includes("Is *entropy* the right word?\n\nPerhaps."), "the body is in the file");
    const store = await anotherWindow(folder());
    assertEqual(await store.notesOf(entry), [note], "what another window reads");
    assertEqual(note.target, { session: "s2", point: "s2.log.1", quote }, "what it is about");
  });

  it("leave only the Markdown and anchors files behind", async () => {
    const notes = await theNotes();
    await notes.add(await shippedSession(2), { session: "s2" }, saying("One"));
    const files = (await vscode.workspace.fs.readDirectory(folder())).map(([name]) => name).toSorted();
    assertEqual(files, ["2-part-time-parliament.anchors.json", "2-part-time-parliament.md"], "files");
  });

  it("by other members are read from and edited in those members' files", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    const theirs = vscode.Uri.joinPath(folder(), "2-part-time-parliament.grace.md");
    await write(theirs, "## Note on s2.log.1 ^n-grace\n\nOf hers.\n");
    await notes.add(entry, { session: "s2" }, saying("Of mine"));
    assertEqual((await bodies(notes, entry)).toSorted(), ["Of hers.", "Of mine"], "what is read");
    assert(!(await read(markdown())).includes("Of hers"), "each in its own file");
    await notes.edit(entry, { id: "n-grace", body: "Of hers, edited." });
    assert((await read(theirs)).includes("Of hers, edited."), "an edit goes to the file of the note");
  });

  it("are found and edited in their old file after their session's file is renamed", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    const { id } = await notes.add(entry, { session: "s2" }, saying("Before"));
    for (const end of [".md", ".anchors.json"]) {
      await vscode.workspace.fs.rename(
        vscode.Uri.joinPath(folder(), `2-part-time-parliament${end}`),
        vscode.Uri.joinPath(folder(), `2-paxos${end}`),
      );
    }
    assertEqual(await bodies(notes, entry), ["Before"], "notes of the renamed session");
    assertEqual(await bodies(notes, await shippedSession(3)), [], "notes of another");
    await notes.edit(entry, { id, body: "After" });
    assert((await read(vscode.Uri.joinPath(folder(), "2-paxos.md"))).includes("After"), "the edit is in the old file");
  });

  it("are found after their season's folder was renamed", async () => {
    const { library } = await theReader();
    const notes = await theNotes();
    const sessions = vscode.Uri.joinPath(workspaceFolder(), "sessions");
    const inFolder = async (name: string): Promise<SessionEntry> => {
      await library.refresh();
      const entry = (await library.catalogue()).find((season) => season.name === name)?.sessions[0];
      assert(entry !== undefined, `a session in ${name}`);
      return entry;
    };
    await write(vscode.Uri.joinPath(sessions, "spring/season.md"), "---\nid: spring\ntitle: Spring\n---\n");
    await write(
      vscode.Uri.joinPath(sessions, "spring/1-trial.md"),
      "---\nid: s1\nnumber: 1\ntitle: A trial\nreadings: []\n---\n\nWords.\n",
    );
    await notes.add(await inFolder("spring"), { session: "s1" }, saying("Before"));
    await vscode.workspace.fs.rename(vscode.Uri.joinPath(sessions, "spring"), vscode.Uri.joinPath(sessions, "first"));
    assertEqual(await bodies(notes, await inFolder("first")), ["Before"], "notes of the renamed season");
    for (const made of [sessions, vscode.Uri.joinPath(workspaceFolder(), "notes/spring")])
      await vscode.workspace.fs.delete(made, { recursive: true });
  });

  it("in a Git conflict are all shown, flagged on the line and not overwritten", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    const text =
      "## Note ^n-a\n\nBefore.\n\n<<<<<<< HEAD\n## Note ^n-b\n\nMine.\n=======\n## Note ^n-c\n\nTheirs.\n>>>>>>> theirs\n";
    await write(markdown(), text);
    assertEqual(
      (await notes.notesOf(entry)).map(({ id }) => id),
      ["n-a", "n-b", "n-c"],
      "the notes of both versions",
    );
    const problem = await problemsOf(markdown(), (problems) => problems[0]);
    assertEqual([problem.range.start.line, problem.severity], [4, vscode.DiagnosticSeverity.Error], "the problem");
    const refusal = await notes.add(entry, { session: "s2" }, saying("New")).then(
      () => "kept",
      (error: unknown) => String(error),
    );
    assert(refusal.includes("Unresolved Git conflict"), `the refusal says why: ${refusal}`);
    assertEqual(await read(markdown()), text, "the file");
    await write(markdown(), text.replace(/<{7}.*\n/, "").replace(/={7}\n[^]*/, ""));
    await notes.notesOf(entry);
    await problemsOf(markdown(), (problems) => (problems.length === 0 ? true : undefined));
  });

  it("preserve hand-written content in their file", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    const own =
      "---\nmood: curious\n---\n\n# My own title\n\nA paragraph of mine.   \n\n- a list\n\n<!-- and a comment -->\n";
    await write(markdown(), own);
    const { id } = await notes.add(entry, { session: "s2" }, saying("Added"));
    assert((await read(markdown())).startsWith(own), "what was there is untouched");
    await notes.edit(entry, { id, body: "Changed" });
    assertEqual(await bodies(notes, entry), ["Changed"], "the note");
    await notes.delete(entry, id);
    assertEqual(await bodies(notes, entry), [], "after deleting");
    assert((await read(markdown())).startsWith(own), "what was there is still untouched");
  });

  it("reflect manual edits to their file", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    await notes.add(entry, { session: "s2" }, saying("As written"));
    await write(markdown(), (await read(markdown())).replace("As written", "As mended by hand"));
    assertEqual(await bodies(notes, entry), ["As mended by hand"], "the note");
  });

  it("merge with unsaved edits in an open editor", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    await notes.add(entry, { session: "s2" }, saying("First"));
    const editor = await vscode.window.showTextDocument(markdown());
    await eventually("the edit to be taken", async () =>
      (await editor.edit((edit) => edit.insert(new vscode.Position(editor.document.lineCount, 0), "\nHalf a sentence")))
        ? true
        : undefined,
    );
    await notes.add(entry, { session: "s2" }, saying("Second"));
    const text = await read(markdown());
    for (const words of ["First", "Half a sentence", "Second"])
      assert(text.includes(words), `“${words}” is in the file`);
  });

  it("are all kept when two windows write concurrently", async () => {
    const entry = await shippedSession(2);
    const windows = [await anotherWindow(folder()), await anotherWindow(folder())];
    const wanted = Array.from({ length: 12 }, (_, index) => `Thought ${index}`);
    await Promise.all(wanted.map((body, index) => windows[index % 2]?.add(entry, { session: "s2" }, saying(body))));
    const reader = await anotherWindow(folder());
    assertEqual((await bodies(reader, entry)).toSorted(), wanted.toSorted(), "notes");
    assert(
      (await reader.notesOf(entry)).every(({ created }) => created !== ""),
      "every note has its place and time",
    );
  });

  it("added in quick succession are saved in order, even if one is rejected", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    const made = ["One", "", "Two", "Three"].map((body) => notes.add(entry, { session: "s2" }, saying(body)));
    const states = (await Promise.allSettled(made)).map(({ status }) => status);
    assertEqual(states, ["fulfilled", "rejected", "fulfilled", "fulfilled"], "what came of each");
    assertEqual(await bodies(notes, entry), ["One", "Two", "Three"], "notes");
  });

  it("are recovered from the temporary file after a crash during a write", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(2);
    await notes.add(entry, { session: "s2" }, saying("Nearly lost"));
    // Simulate a crash between deleting the file and renaming its replacement.
    await vscode.workspace.fs.rename(
      markdown(),
      vscode.Uri.joinPath(folder(), ".2-part-time-parliament.md.abcdefgh.tmp"),
    );
    // Several views read at once, and all of them try to recover the file.
    const reads = await Promise.all(Array.from({ length: 8 }, () => bodies(notes, entry)));
    for (const found of reads) assertEqual(found, ["Nearly lost"], "the note");
    assert((await read(markdown())).includes("Nearly lost"), "the file is back");
  });

  it("cannot be edited once they no longer exist", async () => {
    const notes = await theNotes();
    await assertRefused(
      notes.edit(await shippedSession(2), { id: "n-nothing", body: "x" }),
      "This note no longer exists in the notes file.",
    );
  });

  it("notify the views when another window changes them", async () => {
    const { notesTree } = await theReader();
    const notes = await theNotes();
    const entry = await shippedSession(2);
    await notes.notesOf(entry);
    let told = false;
    const listening = notes.store.onDidChange(() => {
      told = true;
    });
    await (await anotherWindow(folder())).add(entry, { session: "s2" }, saying("From elsewhere"));
    await eventually("word of the change", () => (told ? true : undefined));
    listening.dispose();
    // The anchors are written first, so the first notice may precede the note.
    await eventually("the note in the view", async () => {
      const [group] = await notesTree.getChildren();
      return (group?.kind === "notes" && group.notes.length === 1) || undefined;
    });
  });

  it("stay in their session's folder after that folder leaves the workspace", async () => {
    const left: SessionEntry = {
      ...(await shippedSession(2)),
      origin: "workspace",
      folder: "file:///left/sessions/summer-2021",
      uri: "file:///left/sessions/summer-2021/2-part-time-parliament.md",
    };
    const place = (await theReader()).notes.destinationOf(left);
    assertEqual(place.markdown.path, "/left/notes/summer-2021/2-part-time-parliament.md", "where new notes go");
  });
});

describe("a failed note write", () => {
  const kept = "# Mine\n\n## Note ^n-old\n\nKept long ago.\n";
  let registered: vscode.Disposable;
  before(() => {
    registered = vscode.workspace.registerFileSystemProvider(
      "locked",
      new LockedFiles({ "/notes/2-part-time-parliament.md": kept }),
    );
  });
  after(() => registered.dispose());

  it("reports a read-only folder and keeps the existing notes", async () => {
    const entry = await shippedSession(2);
    const store = await anotherWindow(vscode.Uri.parse("locked:/notes"));
    await assertRefused(store.add(entry, { session: "s2" }, saying("New")), "is read-only");
    await assertRefused(store.edit(entry, { id: "n-old", body: "New" }), "is read-only");
    await assertRefused(store.delete(entry, "n-old"), "is read-only");
    assertEqual(await bodies(store, entry), ["Kept long ago."], "the old note");
  });

  it("reports a file that blocks the notes folder, and leaves it intact", async () => {
    const place = vscode.Uri.joinPath(workspaceFolder(), "in-the-way");
    await write(place, "I am a file.");
    const store = await anotherWindow(vscode.Uri.joinPath(place, "below"));
    await assertRefused(
      store.add(await shippedSession(2), { session: "s2" }, saying("New")),
      "Could not save the note",
    );
    assertEqual(await read(place), "I am a file.", "the file in the way");
  });

  it("reports a damaged anchors file and modifies neither file", async () => {
    const root = vscode.Uri.joinPath(workspaceFolder(), "damaged");
    await write(vscode.Uri.joinPath(root, "2-part-time-parliament.md"), kept);
    await write(vscode.Uri.joinPath(root, "2-part-time-parliament.anchors.json"), "{ not json");
    const store = await anotherWindow(root);
    await assertRefused(
      store.add(await shippedSession(2), { session: "s2" }, saying("New")),
      "Could not read the anchors file",
    );
    assertEqual(
      await read(vscode.Uri.joinPath(root, "2-part-time-parliament.anchors.json")),
      "{ not json",
      "the places",
    );
    assertEqual(await read(vscode.Uri.joinPath(root, "2-part-time-parliament.md")), kept, "the notes");
  });
});

async function assertRefused(work: Promise<unknown>, words: string): Promise<void> {
  const outcome = await work.then(
    () => "it was kept",
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );
  assert(outcome.includes(words), `expected a sentence with “${words}”, got: ${outcome}`);
}
