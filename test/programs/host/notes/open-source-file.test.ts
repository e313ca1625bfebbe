// Opening the Markdown of a session or a note.
import { expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { openNoteSource, openSessionSource } from "#programs/host/notes/open-source-file";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it("opens a session or a note at its line, and reports a note that is gone", async () => {
  world.opened = [];
  const entry = fake<SessionEntry>({ uri: "file:///club/sessions/spring/1-boats.md" });
  const location = { uri: Uri.file("/reader/spring/1-boats.md"), line: 6 };
  const notes = { locate: async (_: unknown, id?: string) => (id === "n-1" ? location : undefined) };
  await openSessionSource(entry, 2);
  await openNoteSource(notes, entry, "n-1");
  await expect(openNoteSource(notes, entry, "n-gone")).rejects.toThrow("no longer exists");
  expect(world.opened).toEqual(["/club/sessions/spring/1-boats.md:3", "/reader/spring/1-boats.md:7"]);
});
