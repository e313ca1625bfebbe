// Files are followed after a checkout has brought their folder, together with its subfolders, into the workspace.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as vscode from "vscode";
import { addNote, eventually, read, shareGuides, shippedSession, theReader, workspaceFolder } from "./the-reader";

const pathOf = (path: string): string => join(workspaceFolder().fsPath, path);

/** On Windows, a watcher or a virus scanner may briefly hold a folder open. */
const remove = (path: string): void => rmSync(pathOf(path), { recursive: true, force: true, maxRetries: 10 });

/** Runs `action`, and waits until `event` has fired. */
async function expectEvent<T>(what: string, event: vscode.Event<T>, action: () => unknown): Promise<void> {
  let hasFired = false;
  const listening = event(() => void (hasFired = true));
  await action();
  await eventually(what, () => hasFired || undefined).finally(() => listening.dispose());
}

/** Moves a finished folder into the workspace, so that the editor cannot see its subfolders being created. */
async function checkOut(name: string, files: Readonly<Record<string, string>>): Promise<void> {
  const draft = mkdtempSync(pathOf("../checkout-"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(draft, path)), { recursive: true });
    writeFileSync(join(draft, path), text);
  }
  const watcher = vscode.workspace.createFileSystemWatcher(`**/${name}`);
  const reported = new vscode.EventEmitter<vscode.Uri>();
  // The editor reports a deletion and a creation in quick succession as one change.
  for (const event of [watcher.onDidCreate, watcher.onDidChange]) event((uri) => reported.fire(uri));
  await expectEvent(`the editor to see ${name}`, reported.event, () => {
    remove(name);
    // Unlike Node's own, this rename is retried while Windows denies access.
    return vscode.workspace.fs.rename(vscode.Uri.file(draft), vscode.Uri.joinPath(workspaceFolder(), name));
  }).finally(() => watcher.dispose());
}

/** Late events from the checkout could hide a broken watcher during the first edit, so the tests make several. */
const edits = ["First", "Second", "Third", "Fourth"];

const session = (title: string): string => `---\nid: t1\nnumber: 1\ntitle: ${title}\n---\n\n## The idea\n\nWords.\n`;

describe("after a checkout", () => {
  const configuration = (): vscode.WorkspaceConfiguration => vscode.workspace.getConfiguration("idsrg.notes");

  after(async () => {
    await configuration().update("folder", "notes", vscode.ConfigurationTarget.Global);
    for (const name of ["notes", "group", "sessions", "labs"]) remove(name);
    await (await theReader()).library.refresh();
  });

  for (const folder of ["notes", "group/notes"])
    it(`edits to the notes in ${folder} are noticed`, async () => {
      const { notes, files } = await theReader();
      await files.revalidate();
      await configuration().update("folder", folder, vscode.ConfigurationTarget.Global);
      await shareGuides(folder);
      const guide = await shippedSession(2);
      await addNote(notes, guide, "Original");
      const file = notes.index.destinationOf(guide).markdown;
      const [name = "", ...inside] = vscode.workspace.asRelativePath(file).split("/");
      const text = await read(file);
      await checkOut(name, { [inside.join("/")]: text });
      for (const edit of edits)
        await expectEvent(edit, notes.index.onDidChange, () =>
          writeFileSync(file.fsPath, text.replace("Original", edit)),
        );
    });

  it("edits to a session are noticed, even while the editor holds a copy of it", async () => {
    const { library } = await theReader();
    await checkOut("sessions", { "trial/1-trial.md": session("Original") });
    await vscode.workspace.openTextDocument(pathOf("sessions/trial/1-trial.md"));
    for (const edit of edits) {
      writeFileSync(pathOf("sessions/trial/1-trial.md"), session(edit));
      await eventually(edit, async () =>
        (await library.catalogue()).flatMap(({ sessions }) => sessions).find((entry) => entry.session.title === edit),
      );
    }
  });

  it("a simulation is recompiled, and edits to a file that it imports are noticed", async () => {
    const { library } = await theReader();
    const part = (text: string): string => `export const text = "${text}";\n`;
    const version = (text: string): Readonly<Record<string, string>> => ({
      "split.lab.ts": `import { text } from "./split/part";\nexport default { title: "Split", text };\n`,
      "split/part.ts": part(text),
    });
    const expectCompiled = (text: string): Promise<true> =>
      eventually(text, async () => (await library.userLabs.codeOf("split")).code.includes(text) || undefined);
    await checkOut("labs", version("Original"));
    await eventually("the simulation", () => library.userLabs.fileOf("split"));
    await expectCompiled("Original");
    for (const edit of edits) {
      writeFileSync(pathOf("labs/split/part.ts"), part(edit));
      await expectCompiled(edit);
    }
    remove("labs");
    await eventually("its removal", () => library.userLabs.fileOf("split") === undefined || undefined);
    await checkOut("labs", version("Restored"));
    await eventually("its return", () => library.userLabs.fileOf("split"));
    await expectCompiled("Restored");
  });
});
