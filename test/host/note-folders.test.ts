// Where notes go when no setting names a folder, and how notes in folders that are not open are found.
import * as vscode from "vscode";
import { GatheredNotes } from "../../src/host/notes/gathered-notes";
import { exists } from "../../src/host/platform/files";
import { assert, assertEqual } from "./assert";
import { read, shippedSession, theReader, workspaceFolder, write } from "./the-reader";
import { theNotes } from "./window-notes";

const at = (path: string): vscode.Uri => vscode.Uri.joinPath(workspaceFolder(), path);
const set = (name: string, value: string | undefined): Thenable<void> =>
  vscode.workspace.getConfiguration("idsrg.notes").update(name, value, vscode.ConfigurationTarget.Global);
const noteFile = (body: string): string => `# Notes\n\n## Note ^n-${body.toLowerCase()}\n\n${body}\n`;
const knownKey = `idsrg.noteFolders ${vscode.env.remoteName ?? "local"}`;
const paxosNotes = "summer-2021/2-part-time-parliament.md";

/** Pretends that folders beside the workspace were opened earlier. */
async function remember(...folders: readonly string[]): Promise<void> {
  const { context, files, library } = await theReader();
  const known = folders.map((folder) => ({ notes: at(`${folder}/notes`).toString(), group: at(folder).toString() }));
  await context.globalState.update(knownKey, known);
  await files.revalidate();
  await library.refresh();
}

async function clear(): Promise<void> {
  for (const path of ["notes", "sessions", "../home", "../club", "../project"])
    await vscode.workspace.fs.delete(at(path), { recursive: true }).then(undefined, () => {});
  await remember();
}

describe("notes folders", () => {
  before(async () => {
    await set("folder", undefined);
    await set("home", at("../home").fsPath);
  });
  beforeEach(clear);
  after(async () => {
    await set("folder", "notes");
    await clear();
  });

  it("leave an unrelated project untouched", async () => {
    const notes = await theNotes();
    await notes.add(await shippedSession(2), { session: "" }, { kind: "note", done: false, body: "Mine" });
    assert((await read(at(`../home/${paxosNotes}`))).includes("Mine"), "the note is at home");
    assertEqual(await exists(at("notes")), false, "a notes folder in the project");
  });

  it("delete a note from both clones that hold it", async () => {
    const notes = await theNotes();
    for (const clone of ["notes", "../club/notes"]) await write(at(`${clone}/${paxosNotes}`), noteFile("Twice"));
    await remember("../club");
    const entry = await shippedSession(2);
    await notes.delete(entry, "n-twice", "Twice");
    assertEqual(await notes.notesOf(entry), [], "the notes");
    assert(!(await read(at(`../club/notes/${paxosNotes}`))).includes("Twice"), "the other clone's copy is gone");
  });

  it("that are not open contribute the reader's own notes on a paper, which are edited in place", async () => {
    const { library } = await theReader();
    const notes = await theNotes();
    const reading = "{ id: it, role: primary, kind: paper, title: The Part-Time Parliament }";
    await write(
      at("../club/sessions/spring/1-paxos.md"),
      `---\nid: s1\nnumber: 1\ntitle: Paxos\nreadings: [${reading}]\n---\n`,
    );
    await write(at("../club/notes/spring/1-paxos.md"), noteFile("Club"));
    await write(at("../club/notes/spring/1-paxos.ada.md"), noteFile("Hers"));
    await write(at(`../project/notes/${paxosNotes}`), noteFile("Project"));
    await remember("../club", "../project", "../deleted");
    const guide = await shippedSession(2);
    const gathered = new GatheredNotes(notes.store, library);
    assertEqual(
      (await gathered.all(guide)).map(({ body }) => body),
      ["Project", "Club"],
      "the guide's notes",
    );
    await gathered.change(guide, { kind: "edit", id: "n-club", fields: { body: "Edited" } });
    assert((await read(at("../club/notes/spring/1-paxos.md"))).includes("Edited"), "the edit is in the club's file");
    assertEqual(await Promise.all(["../home", "../deleted"].map(at).map(exists)), [false, false], "new folders");
  });

  it("get a note back when its deletion is undone", async () => {
    const notes = await theNotes();
    await write(at(`../project/notes/${paxosNotes}`), noteFile("Restored"));
    await remember("../project");
    const guide = await shippedSession(2);
    await notes.delete(guide, "n-restored");
    await notes.add(guide, { session: "" }, { kind: "note", done: false, body: "Restored" }, "n-restored");
    assert((await read(at(`../project/notes/${paxosNotes}`))).includes("Restored"), "the note is in its own file");
  });

  it("keep two PDFs of the same name apart", async () => {
    const { library } = await theReader();
    const notes = await theNotes();
    for (const title of ["club", "project"]) {
      const index = { version: 1, fingerprints: { paper: title }, details: { paper: { title } } };
      await write(at(`../${title}/notes/pdfs/papers.json`), JSON.stringify(index));
      await write(at(`../${title}/notes/pdfs/paper.md`), noteFile(title));
    }
    await remember("../club", "../project");
    const listed = (await library.standalone()).map(
      async (entry) => `${entry.session.title}: ${(await notes.notesOf(entry)).map(({ body }) => body).join()}`,
    );
    assertEqual(await Promise.all(listed), ["club: club", "project: project"], "the papers and their notes");
  });
});
