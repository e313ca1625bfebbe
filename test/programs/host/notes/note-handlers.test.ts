// What the host does with a page's requests about notes, and what the status bar then says.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { noteHandlers } from "#programs/host/notes/note-handlers";
import { registerSavedNotice } from "#programs/host/notes/saved-notice";
import type { NoteChange } from "#reading/notes/note-change";
import type { NewNote } from "#reading/notes/notes";
import { EventEmitter, Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { window, world } from "#test/support/stand-in/vscode";
import { harbourEntry as entry } from "../fixtures/harbour-notes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

describe("a page", () => {
  function start({ active = true, isPreview = false } = {}) {
    const [imported, done]: [NewNote[], unknown[]] = [[], []];
    const before = { ...world };
    Object.assign(world, { disk: new MemoryDisk(), opened: [], runCommand: (id: string) => done.push(id) });
    window.tabGroups.activeTabGroup = { activeTab: { isPreview } };
    onTestFinished(() => {
      Object.assign(world, before);
      window.tabGroups.activeTabGroup = {};
    });
    const file = Uri.file("/reader/spring/9-test.md");
    const notes = {
      change: async (_: unknown, change: NoteChange) => (change.kind === "add" ? change.note : undefined),
      addAll: async (_: unknown, all: readonly NewNote[]) => imported.push(...all),
      newPictures: async () => ({ folder: Uri.file("/reader/pictures"), file }),
      locate: async () => ({ uri: file, line: 6 }),
    };
    const dependencies = {
      textOf: () => ({ notes, draftScope: "" }),
      drafts: { keep: async () => {}, settle: async () => {} },
      deliveries: { invalidate: () => {} },
      openLab: async (target: unknown) => void done.push(target),
      panelHistory: { recordActivity: () => {} },
    };
    const page = { ...entry, renderNote: ({ body }: { body: string }) => `<p>${body}</p>` };
    return { handlers: noteHandlers(fake(dependencies), () => page, fake({ active })), imported, done };
  }

  it.each([
    [{ active: true, isPreview: true }, ["workbench.action.keepEditor"]],
    [{ active: true, isPreview: false }, []],
    [{ active: false, isPreview: true }, []],
  ])("with a draft stops being a preview, and leaves other tabs alone: %j", async (tab, commands) => {
    const { handlers, done } = start(tab);
    await handlers.keepDraft(fake({ id: "draft" }));
    expect(done).toEqual(commands);
  });

  it.each([
    [
      { kind: "add", note: { body: "Mine" } },
      { body: "Mine", html: "<p>Mine</p>" },
    ],
    [{ kind: "delete", id: "n-1" }, undefined],
  ] as const)("gets the note back after %j, ready to be shown", async (change, note) => {
    expect(await start().handlers.changeNote(fake({ change, records: [] }))).toEqual({ note });
  });

  it("imports a task as open unless it says otherwise", async () => {
    const { handlers, imported } = start();
    await handlers.addNotes(fake({ notes: [{ id: "n-1" }, { id: "n-2", done: true }] }));
    expect(imported.map(({ done }) => done)).toEqual([false, true]);
  });

  it("gets a link to the picture that it has pasted", async () => {
    const { path } = await start().handlers.pastePicture({ bytes: new TextEncoder().encode("PNG") });
    expect(path).toMatch(/^\.\.\/pictures\/n-[\w-]+\.pasted\.png$/);
    expect(world.disk.textsUnder("/reader")).toEqual({ [path.slice("../".length)]: "PNG" });
  });

  it("opens a note at its line, and a simulation that a note links to", async () => {
    const { handlers, done } = start();
    await handlers.openNote({ id: "n-1" });
    await handlers.openLab(fake({ lab: "raft" }));
    expect([world.opened, done]).toEqual([["/reader/spring/9-test.md:7"], [{ lab: "raft" }]]);
  });
});

describe("the status bar", () => {
  function start(home = Uri.file("/reader/notes"), remoteName?: string) {
    vi.useFakeTimers();
    Object.assign(world, { folder: Uri.file("/club"), remoteName });
    let shown: string | undefined;
    const item = {
      text: "",
      show: () => (shown = String(item.text)),
      hide: () => (shown = undefined),
      dispose: () => {},
    };
    const spy = vi.spyOn(window, "createStatusBarItem").mockReturnValue(item);
    const saved = new EventEmitter<Uri>();
    const notice = registerSavedNotice(fake({ onDidSave: saved.event }), fake({ home }));
    onTestFinished(() => {
      notice.dispose();
      spy.mockRestore();
      Object.assign(world, { folder: undefined, remoteName: undefined });
      vi.useRealTimers();
    });
    return { save: (path: string) => saved.fire(Uri.file(path)), shown: () => shown };
  }

  it.each([
    ["/reader/notes/a.md", undefined, "Saved in notes"],
    ["/reader/notes/a.md", "wsl", "Saved in notes in WSL"],
    ["/reader/notes/a.md", "ssh-remote", "Saved in notes on the server"],
    ["/club/notes/a.md", undefined, "$(organization) Saved in the folder folder"],
    ["/away/a.md", undefined, undefined],
  ])("after a save of %s (remote: %s) says %s", (path, remoteName, text) => {
    const { save, shown } = start(undefined, remoteName);
    save("/club/notes/earlier.md");
    save(path);
    expect(shown()).toBe(text);
  });

  it("names no personal folder that is in a browser's storage", () => {
    const { save, shown } = start(Uri.file("/notes").with({ scheme: "vscode-userdata" }));
    save("/notes/a.md");
    expect(shown()).toBeUndefined();
  });

  it("is cleared a minute after the last save", () => {
    const { save, shown } = start();
    for (const _ of ["first", "second"]) {
      save("/reader/notes/a.md");
      vi.advanceTimersByTime(59_000);
      expect(shown()).toBe("Saved in notes");
    }
    vi.advanceTimersByTime(1000);
    expect(shown()).toBeUndefined();
  });
});
