// Helpers shared by the host suites: the running extension, its sessions and polling.
import * as vscode from "vscode";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { Services } from "#programs/host/commands/services";
import type { ReaderApi } from "#programs/host/extension";
import type { NoteStore } from "#programs/host/notes/note-store";
import { randomId } from "#programs/host/platform/random-id";
import { WAIT_MS } from "../timeouts";
import { assert } from "./assert";

export function theExtension(): vscode.Extension<ReaderApi> {
  const extension = vscode.extensions.getExtension<ReaderApi>("idsrg.reading-group");
  assert(extension !== undefined, "idsrg.reading-group is not installed");
  return extension;
}

export const theReader = async (): Promise<Services> => (await theExtension().activate()).services();

export async function shippedSession(number: number): Promise<SessionEntry> {
  const catalogue = await (await theReader()).library.catalogue();
  const season = catalogue.find(({ origin }) => origin === "built-in");
  const entry = season?.sessions.find(({ session }) => session.number === number);
  assert(entry !== undefined, `there is no session ${number}`);
  return entry;
}

export function workspaceFolder(): vscode.Uri {
  const folder = vscode.workspace.workspaceFolders?.[0];
  assert(folder !== undefined, "the suite needs a workspace folder");
  return folder.uri;
}

export const inWorkspace = (path: string): vscode.Uri => vscode.Uri.joinPath(workspaceFolder(), path);

/** Chooses to share the notes on Summer 2021, which the workspace takes only if it has some already. */
export async function shareGuides(notesFolder: string): Promise<void> {
  const { library } = await theReader();
  await write(inWorkspace(`${notesFolder}/summer-2021/papers.json`), '{ "version": 1, "papers": {} }');
  await library.noteFolders.setSharing(workspaceFolder(), { isShared: true, member: "" });
  await library.refresh();
}

/** Adds a note on a whole session. */
export async function addNote(store: NoteStore, entry: SessionEntry, body: string): Promise<void> {
  const note = { id: `n-${randomId(10)}`, kind: "note", done: false, target: { session: "" }, body } as const;
  await store.change(entry, store.index.destinationOf(entry), { kind: "add", note });
}

/** Polls `look` until it returns a value. On a timeout, fails with a message that names `what`. */
export async function eventually<T>(what: string, look: () => T | undefined | Promise<T | undefined>): Promise<T> {
  const end = Date.now() + WAIT_MS;
  for (;;) {
    const seen = await look();
    if (seen !== undefined) return seen;
    assert(Date.now() < end, `waited for ${what}`);
    await new Promise((resume) => {
      setTimeout(resume, 30);
    });
  }
}

/** Waits until `look` returns a value for a file's diagnostics, rechecking whenever they change. */
export function problemsOf<T>(
  uri: vscode.Uri,
  look: (problems: readonly vscode.Diagnostic[]) => T | undefined,
): Promise<T> {
  return new Promise((resolve, fail) => {
    const problems = (): readonly vscode.Diagnostic[] => vscode.languages.getDiagnostics(uri);
    const see = (): void => {
      const seen = look(problems());
      if (seen === undefined) return;
      clearTimeout(limit);
      listening.dispose();
      resolve(seen);
    };
    const limit = setTimeout(() => {
      listening.dispose();
      fail(new Error(`waited for other problems than ${JSON.stringify(problems())}`));
    }, WAIT_MS);
    const listening = vscode.languages.onDidChangeDiagnostics(see);
    see();
  });
}

/** Applies an edit, retrying because the editor rejects edits while it reloads the file from disk. */
export async function typed(editor: vscode.TextEditor, edit: (builder: vscode.TextEditorEdit) => void): Promise<void> {
  while (!(await editor.edit(edit)));
}

export async function write(uri: vscode.Uri, text: string): Promise<void> {
  await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(text));
}

export async function read(uri: vscode.Uri): Promise<string> {
  return new TextDecoder().decode(await vscode.workspace.fs.readFile(uri));
}

/**
 * Creates a workspace folder, waiting at each level until the editor watches it. A file written into a folder
 * immediately after its creation can otherwise go unnoticed.
 */
export async function watchedFolder(...names: readonly string[]): Promise<vscode.Uri> {
  let folder = workspaceFolder();
  for (const name of names) {
    const inside = vscode.Uri.joinPath(folder, name);
    const there = await vscode.workspace.fs.stat(inside).then(
      () => true,
      () => false,
    );
    if (!there) {
      const watcher = vscode.workspace.createFileSystemWatcher(new vscode.RelativePattern(folder, name));
      let noticed = false;
      watcher.onDidCreate(() => {
        noticed = true;
      });
      let looks = 0;
      await eventually(`the editor to watch ${inside.path}`, async () => {
        // A folder created before the watcher starts is never reported, so recreate it every three seconds.
        if (looks % 100 === 0) {
          if (looks > 0) await vscode.workspace.fs.delete(inside);
          await vscode.workspace.fs.createDirectory(inside);
        }
        looks++;
        return noticed || undefined;
      });
      watcher.dispose();
    }
    folder = inside;
  }
  return folder;
}

/** Returns the open tabs that show a webview of this type. */
export function panels(viewType: string): readonly vscode.Tab[] {
  return vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .filter(({ input }) => input instanceof vscode.TabInputWebview && input.viewType.endsWith(viewType));
}

export async function closeAll(): Promise<void> {
  await vscode.commands.executeCommand("workbench.action.closeAllEditors");
}
