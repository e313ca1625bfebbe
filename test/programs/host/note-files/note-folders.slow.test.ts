// How notes in folders that are not open are found, edited and deleted.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { home, Machine } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { noteSaying } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const noteFile = (body: string): string => `# Notes\n\n## Note ^n-${body.toLowerCase()}\n\n${body}\n`;
const raftNotes = "notes/classics/1-raft.md";

/** Opens each folder in turn, and then the guide to Raft in the last. */
async function afterOpening(folders: readonly string[], files: Readonly<Record<string, string>>) {
  const machine = new Machine(files);
  for (const folder of folders.slice(0, -1)) await machine.open(folder);
  const { library, notes } = await machine.open(folders.at(-1));
  const guide = (await library.session("raft"))!;
  const gathered = new GatheredNotes(notes, library);
  return {
    library,
    notes,
    change: gathered.change.bind(gathered, guide),
    bodies: async () => (await gathered.all(guide)).map(({ body }) => body),
    filesWith: (words: string): string[] =>
      Object.entries(machine.disk.textsUnder("")).flatMap(([path, text]) =>
        text.includes(words) && !path.includes("/storage/") ? `/${path}` : [],
      ),
  };
}

it("a note on a guide goes to the personal folder, and not into an unrelated project", async () => {
  const { change, filesWith } = await afterOpening(["/project"], { "/project/main.c": "" });
  await change({ kind: "add", note: noteSaying("Mine") });
  expect(filesWith("Mine")).toEqual([`${home}/classics/1-raft.md`]);
});

it("a note is deleted from both clones that hold it", async () => {
  const files = { [`/one/${raftNotes}`]: noteFile("Twice"), [`/other/${raftNotes}`]: noteFile("Twice") };
  const { change, bodies, filesWith } = await afterOpening(["/one", "/other"], files);
  await change({ kind: "delete", id: "n-twice", seenBody: "Twice" });
  expect([await bodies(), filesWith("Twice")]).toEqual([[], []]);
});

it("closed folders contribute the reader's own notes on a paper, which are edited and restored in place", async () => {
  const title = "In Search of an Understandable Consensus Algorithm";
  const { change, bodies, filesWith } = await afterOpening(["/club", "/project", "/empty"], {
    "/club/sessions/spring/9-test.md": sessionText({
      readings: `[{ id: it, role: primary, kind: paper, title: ${title} }]`,
    }),
    "/club/notes/spring/9-test.md": noteFile("Club"),
    "/club/notes/spring/9-test.ada.md": noteFile("Hers"),
    [`/project/${raftNotes}`]: noteFile("Project"),
  });
  expect(await bodies()).toEqual(["Project", "Club"]);
  await change({ kind: "edit", id: "n-club", fields: { body: "Edited" } });
  await change({ kind: "delete", id: "n-project" });
  await change({ kind: "add", note: noteSaying("Restored", "n-project") });
  expect([filesWith("Edited"), filesWith("Restored")]).toEqual([
    ["/club/notes/spring/9-test.md"],
    [`/project/${raftNotes}`],
  ]);
});

it("two folders' PDFs of the same name are kept apart", async () => {
  const files = ["club", "project"].flatMap((title) => [
    [
      `/${title}/notes/pdfs/papers.json`,
      JSON.stringify({ version: 1, fingerprints: { paper: title }, details: { paper: { title } } }),
    ],
    [`/${title}/notes/pdfs/paper.md`, noteFile(title)],
  ]);
  const { library, notes } = await afterOpening(["/club", "/project", "/empty"], Object.fromEntries(files));
  const listed = (await library.standalone()).map(
    async (entry) => `${entry.session.title}: ${(await notes.index.notesOf(entry)).map(({ body }) => body).join()}`,
  );
  expect(await Promise.all(listed)).toEqual(["club: club", "project: project"]);
});
