// A window on a folder, for the reader's journeys across commands, tabs and reloads.
import { posix } from "node:path";
import type { Frame } from "playwright-core";
import { openSecondBallot } from "#test/e2e/panels";
import { home } from "#test/support/stand-in/window";
import { type EditorOptions, type EditorWindow, startEditor } from "../joined";
import { lighthouseText } from "../lighthouse";

export const folder = "/club";

/** `files` and the paths that the result's functions take are relative to the folder. */
export async function openWorkspace(files: EditorOptions["files"] = {}, options: EditorOptions = {}) {
  const root = options.folder ?? folder;
  const pathOf = (path: string): string => posix.resolve(root, path);
  const editor = await startEditor({
    folder: root,
    guides: "all",
    files: Object.fromEntries(Object.entries(files).map(([path, content]) => [pathOf(path), content])),
    prepare: (page) => page.emulateMedia({ reducedMotion: "reduce" }),
    ...options,
  });
  return {
    editor,
    window: await editor.openWindow(),
    /** Returns "" if there is no such file. */
    read: (path: string): string => editor.disk.textsUnder(posix.dirname(pathOf(path)))[posix.basename(path)] ?? "",
    /** Writes a file as another program would. */
    write: (path: string, content: string | Uint8Array): void => editor.disk.put(pathOf(path), content),
  };
}

export type Workspace = Awaited<ReturnType<typeof openWorkspace>>;

/** Where the notes on the lighthouse session are saved. */
export const notesFile = `${home}/coast (club)/1-lamp.md`;

export const labIn = (window: EditorWindow): Promise<Frame> =>
  window.frameWith(".player:has(h1) > :is(.pictures, .tool-sheet)");

/** Opens the lighthouse session, then opens Paxos through a link in the text. */
export async function openBoth() {
  const viewport = { width: 800, height: 950 };
  const workspace = await openWorkspace({ "sessions/coast/1-lamp.md": lighthouseText }, { guides: "none", viewport });
  const reader = (await workspace.window.openSession("own")).page.mainFrame();
  await openSecondBallot(reader);
  return { ...workspace, reader, lab: await labIn(workspace.window) };
}
