// The library, the notes and their versions, with a group's folder open and a personal one that can be changed. It has
// none of the extension's panels or commands.
import { onTestFinished, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { createCoreServices } from "#programs/host/library/core";
import { fingerprintsOf } from "#programs/host/library/papers/fingerprint";
import { currentEntry, joinMyPapers } from "#programs/host/library/papers/my-papers";
import { ReadingFingerprints } from "#programs/host/library/papers/reading-fingerprints";
import { NoteStore } from "#programs/host/notes/note-store";
import { VersionStore } from "#programs/host/notes/versions/version-store";
import { Disposable, Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { extensionUri, MemoryDisk } from "#test/support/stand-in/memory-disk";
import { workspace, world } from "#test/support/stand-in/vscode";
import { MemoryStore } from "./memory-store";

export const uri = (path: string) => Uri.file(path);
export const home = "/reader/IDSRG Notes";
export const vault = "/vault/IDSRG Notes";
export const seasonFile = "/club/sessions/spring/season.md";
export const sessionFile = "/club/sessions/spring/1-boats.md";
export const boatsFile = "spring (club)/1-boats.md";
export const lampsFile = "pdfs/Harbour Lamps.md";
export const anchorsOf = (file: string): string => file.replace(/md$/, "anchors.json");

const clubFiles = {
  [seasonFile]: "---\nid: spring\ntitle: Spring\n---\n",
  [sessionFile]: "---\nid: s1\nnumber: 1\ntitle: Boats\n---\n\nOars row the boats.\n",
};
/** Only an anchors file records the words around a quotation. */
export const quote = { exact: "row", prefix: "Oars ", suffix: " the boats", start: 5 };

async function openWindow(globalState: MemoryStore, subscriptions: Disposable[]) {
  const context = { extensionUri, globalStorageUri: uri("/storage"), extension: {}, subscriptions };
  const core = await createCoreServices(fake({ ...context, globalState, workspaceState: new MemoryStore() }));
  const versions = new VersionStore(core.personalStore, core.log);
  const notes = new NoteStore({
    ...core,
    layout: core.library.noteFolders,
    versions,
    prepare: async (same) => same,
    pdfOf: async () => undefined,
    fingerprints: new ReadingFingerprints(async () => undefined),
  });
  subscriptions.push(notes);
  await core.library.catalogue();
  return { ...core, notes, versions };
}

export async function openHomes(files: Record<string, string> = {}, settings: Record<string, unknown> = {}) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync");
  vi.stubEnv("HOME", "/reader").stubEnv("USERPROFILE", "/reader");
  const disk = Object.assign(new MemoryDisk(), { guides: "none" });
  for (const [path, text] of Object.entries({ ...clubFiles, ...files })) disk.put(path, text);
  Object.assign(world, {
    disk,
    folder: uri("/club"),
    settings: { ...settings },
    messages: [],
    answer: () => undefined,
  });
  const state = new MemoryStore();
  const subscriptions: Disposable[] = [];
  const close = (): void => Disposable.from(...subscriptions.splice(0)).dispose();
  const recording = vi.spyOn(VersionStore.prototype, "record");
  onTestFinished(async () => {
    close();
    // A version that is still being stored would otherwise land on the next test's disk.
    await Promise.allSettled(recording.mock.results.map(({ value }) => value));
    Object.assign(workspace, { textDocuments: [] });
    world.remoteName = undefined;
    vi.useRealTimers().unstubAllEnvs().restoreAllMocks();
  });
  let services = await openWindow(state, subscriptions);
  return {
    disk,
    get services() {
      return services;
    },
    /** Replaces the window, so that it reads whatever a test has changed on disk. */
    reopen: async (): Promise<void> => {
      close();
      services = await openWindow(state, subscriptions);
    },
    setHome: async (path: string): Promise<void> => {
      await workspace.getConfiguration("idsrg.notes").update("home", path);
      await services.library.refresh();
    },
    boats: async () => (await services.library.session("spring/s1"))!,
    /** Adds a PDF to My papers. */
    lamps: async (path = "/reader/Harbour Lamps.pdf"): Promise<SessionEntry> => {
      const { library, standalonePapers } = services;
      disk.put(path, "%PDF-1.4");
      const viewed = await standalonePapers.view(uri(path), await fingerprintsOf(uri(path)));
      return joinMyPapers(library, await currentEntry(library, viewed));
    },
    /** Adds a note, whose id comes from its first word. */
    add: (entry: SessionEntry, body: string, to = services.notes.index.destinationOf(entry)) => {
      const id = `n-${body.split(" ")[0]!.toLowerCase()}`;
      const note = { id, kind: "note", done: false, body, target: { session: "", quote } } as const;
      return services.notes.change(entry, to, { kind: "add", note });
    },
    textOf: (path: string): string => disk.textsUnder("")[path.slice(1)]!,
    rename: (from: string, to: string) => disk.rename(uri(from), uri(to)),
    filesIn: (folder: string): readonly string[] =>
      Object.keys(disk.textsUnder(folder))
        .filter((path) => !/^\.merged|^reading-progress/.test(path))
        .toSorted(),
    /** Returns the first word of each of a session's notes, by the path of their file. */
    wordsOn: async (entry: SessionEntry): Promise<Record<string, readonly string[]>> =>
      Object.fromEntries(
        (await services.notes.index.filesOf(entry)).map(({ markdown, notes }) => [
          markdown.path,
          notes.map(({ body }) => body.split(" ")[0]!).toSorted(),
        ]),
      ),
  };
}

export type Reader = Awaited<ReturnType<typeof openHomes>>;
