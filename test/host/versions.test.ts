// Earlier versions of a notes file can be read, and restored without losing any text.
import * as vscode from "vscode";
import { versionUri } from "../../src/host/notes/versions/version-file-system";
import { assert, assertEqual } from "./assert";
import { closeAll, eventually, read, shippedSession, theReader, watchedFolder, write } from "./the-reader";
import { theNotes } from "./window-notes";

let file: vscode.Uri;

/** Records the file's current state and returns all its versions, oldest first, as the editor reads them. */
async function kept(): Promise<readonly { readonly uri: vscode.Uri; readonly text: string }[]> {
  const { versions } = await theReader();
  const notes = await theNotes();
  await notes.store.recordVersion(file);
  const folder = versions.folderOf(file);
  return Promise.all(
    (await versions.list(folder)).map(async (version) => {
      const uri = versionUri(versions, folder, version);
      return { uri, text: await read(uri) };
    }),
  );
}

describe("note versions", () => {
  before(async () => {
    file = vscode.Uri.joinPath(await watchedFolder("notes", "summer-2021"), "4-time.md");
  });
  after(closeAll);

  it("are recorded for changes through the extension and for manual edits", async () => {
    const notes = await theNotes();
    const entry = await shippedSession(4);
    const note = await notes.add(
      entry,
      { session: "s4", point: entry.session.points[0]?.id },
      { kind: "note", done: false, body: "First thought" },
    );
    await kept();
    await notes.edit(entry, { id: note.id, body: "Second thought" });
    await kept();
    await write(file, (await read(file)).replace("Second thought", "Third, by hand"));
    const texts = (await kept()).map(({ text }) => /(First|Second|Third).*/.exec(text)?.[0]);
    assertEqual(texts, ["First thought", "Second thought", "Third, by hand"], "versions");
  });

  it("are read-only", async () => {
    const all = await kept();
    const [first] = all;
    assert(first !== undefined, "there is a version");
    const refused = await write(first.uri, "changed").then(
      () => false,
      () => true,
    );
    assert(
      refused &&
        (await vscode.workspace.fs.delete(first.uri).then(
          () => false,
          () => true,
        )),
      "writing and deleting are refused",
    );
  });

  it("are restored with their anchors, and the existing versions are kept", async () => {
    const { run } = await theReader();
    const notes = await theNotes();
    const entry = await shippedSession(4);
    const before = await notes.notesOf(entry);
    await notes.delete(entry, before[0]?.id ?? "");
    const all = await kept();
    await vscode.commands.executeCommand("vscode.diff", all.at(-2)?.uri, file);
    void run("idsrg.bringBackVersion", undefined); // it resolves only when its notification is dismissed
    await eventually("the note to be back", async () => ((await notes.notesOf(entry)).length === 1 ? true : undefined));
    assertEqual(await notes.notesOf(entry), before, "the notes");
    assertEqual((await kept()).slice(0, -1), all, "all versions there were");
  });

  it("of a long file are compressed to under a quarter of its length", async () => {
    const { versions } = await theReader();
    const long = vscode.Uri.joinPath(file, "../9-long.md");
    const text = Array.from({ length: 3000 }, (_, index) => `## Note ^n-${index}\n\nThought ${index}.\n`).join("\n");
    await versions.record(long, text);
    const folder = versions.folderOf(long);
    const [version] = await versions.list(folder);
    assert(version !== undefined, "there is a version");
    assertEqual(await versions.read(folder, version), text, "what is read");
    const { size } = await vscode.workspace.fs.stat(vscode.Uri.joinPath(folder, version.name));
    assert(size < text.length / 4, `${size} bytes of ${text.length}`);
  });

  it("report an error when damaged", async () => {
    const { versions } = await theReader();
    const folder = versions.folderOf(file);
    const [first] = await versions.list(folder);
    assert(first !== undefined, "there is a version");
    const stored = vscode.Uri.joinPath(folder, first.name);
    const text = await read(stored);
    await write(stored, text.slice(0, 9));
    const said = await versions.read(folder, first).then(
      () => "read",
      (error: Error) => error.message,
    );
    await write(stored, text);
    assert(said.includes("damaged"), said);
  });
});
