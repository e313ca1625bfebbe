// A paper has one identity: its file and its notes follow it, however it is reached and wherever it is moved.
import { expect, it, vi } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import type { Note } from "#reading/model/note";
import { highlight, openPdf, pdfSaying, uriOf, sharingAs } from "#test/support/stand-in/window";
import { openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const raft = "In Search of an Understandable Consensus Algorithm";
const ongaro = "ongaro-raft";
const tides = "Predicting the Tides of a Narrow Sound";
const lamps = "Lighthouse Keeping Without Clocks";
const inbox = "/club/inbox";
const index = "/club/notes/classics/papers.json";

async function start(files: Readonly<Record<string, string>> = {}) {
  const club = await openClub({
    files: { [index]: JSON.stringify({ version: 1, papers: {} }), ...files },
    settings: sharingAs(""),
    user: ({ choices }) => choices.find((each) => each === "My papers"),
  });
  const { services, disk, settle } = club;
  /** Writes a PDF, opens it and adds it to My papers. */
  const create = async (title: string, path: string) => {
    disk.put(path, pdfSaying(title));
    await openPdf(services, path, { title, authors: ["The Keeper"] });
    const viewed = (await services.library.openable()).find(({ pdf, session }) => pdf && session.title === title)!;
    const entry = await services.notes.prepare(viewed);
    await settle();
    return entry;
  };
  const guide = (await services.library.session("raft"))!;
  return { ...club, ...services, guide, create, indexText: () => disk.textsUnder("")[index.slice(1)] };
}

const summary = (notes: readonly Note[]): readonly string[] =>
  notes.map(({ body, citation }) => `${citation?.reading}: ${body}`);

it("a guide gets the file and the notes of the PDF that was opened on its own", async () => {
  const { create, guide, paperFiles, notes, library } = await start();
  const pdf = await create(raft, `${inbox}/a.pdf`);
  expect((await paperFiles.find(guide, ongaro))?.path).toBe(`${inbox}/a.pdf`);
  const notesOn = (reading?: string) => new GatheredNotes(notes, library, reading);
  // An earlier release stored a PDF's notes with the PDF.
  await notes.change(pdf, notes.index.destinationOf(pdf), {
    kind: "add",
    note: highlight("n-old", "a", "terms", "Old"),
  });
  await notesOn("a").change(pdf, { kind: "add", note: highlight("n-new", "a", "terms", "New") });
  await notesOn(ongaro).change(guide, { kind: "edit", id: "n-old", fields: { body: "Edited" } });

  expect(summary(await notesOn("a").all(pdf))).toEqual(["a: Edited", "a: New"]);
  for (const reading of [ongaro, undefined])
    expect(summary(await notesOn(reading).all(guide))).toEqual([`${ongaro}: Edited`, `${ongaro}: New`]);
  expect(summary([...(await notes.index.notesOf(pdf)), ...(await notes.index.notesOf(guide))])).toEqual([
    "a: Edited",
    "a: New",
  ]);
  await notesOn().change(guide, { kind: "delete", id: "n-old", seenBody: "Edited" });
  expect(summary(await notes.index.notesOf(pdf))).toEqual(["a: New"]);
});

it("an attached file is shared by a relative path, unless it is outside the workspace, and can be detached", async () => {
  const shared = `${inbox}/shared.pdf`;
  const mine = "/reader/Downloads/mine.pdf";
  const { guide, paperFiles, disk, indexText } = await start({ [shared]: pdfSaying("a"), [mine]: pdfSaying("bb") });
  const found = async () => (await paperFiles.find(guide, ongaro))?.path;
  await paperFiles.attach(guide, ongaro, uriOf(shared));
  const before = indexText()!;
  expect(JSON.parse(before)).toEqual({
    version: 1,
    papers: { [ongaro]: "../../inbox/shared.pdf" },
    fingerprints: { [ongaro]: expect.any(String) },
  });
  await paperFiles.attach(guide, ongaro, uriOf(mine));
  expect([indexText(), await found()]).toEqual([before, mine]);
  disk.remove(mine);
  expect(await found()).toBe(shared);
  await paperFiles.attach(guide, ongaro, undefined);
  expect(await found()).toBeUndefined();
});

it("a path on another member's machine is ignored", async () => {
  const papers = { [ongaro]: "file:///Users/someone/Downloads/raft.pdf" };
  const { guide, paperFiles } = await start({ [index]: JSON.stringify({ version: 1, papers }) });
  expect(await paperFiles.find(guide, ongaro)).toBeUndefined();
});

it("a paper follows its content when another takes the file's name", async () => {
  const { create, paperFiles, sessions, disk } = await start();
  const first = await create(tides, `${inbox}/paper.pdf`);
  sessions.close(first);
  disk.put(`${inbox}/moved.pdf`, pdfSaying(tides));
  expect((await create(lamps, `${inbox}/paper.pdf`)).uri).not.toBe(first.uri);
  expect((await paperFiles.find(first, "paper"))?.path).toBe(`${inbox}/moved.pdf`);
});

it("a replaced paper is told by its title, and its file is recognised when that returns", async () => {
  const { create, services, paperFiles, sessions, library, disk, settle } = await start();
  const first = await create(tides, `${inbox}/paper.pdf`);
  sessions.close(first);
  disk.put(`${inbox}/paper.pdf`, pdfSaying(lamps));
  // The host closes this page on hearing the title, and asks the editor to open the file again.
  void openPdf(services, `${inbox}/paper.pdf`, { title: lamps, authors: ["The Keeper"] });
  await settle();
  expect((await create(lamps, `${inbox}/paper.pdf`)).uri).not.toBe(first.uri);
  await create(tides, `${inbox}/restored.pdf`);
  expect((await paperFiles.find(first, "paper"))?.path).toBe(`${inbox}/restored.pdf`);
  expect(await library.standalone()).toHaveLength(2);
});

it("a PDF becomes a session with its notes, its file and the simulations of its paper", async () => {
  const { create, run, notes, library, paperFiles } = await start();
  const pdf = await create(raft, `${inbox}/a.pdf`);
  await notes.change(pdf, notes.index.destinationOf(pdf), {
    kind: "add",
    note: highlight("n-1", "a", "terms", "Mine"),
  });
  await run("idsrg.createSessionFromPaper", { session: pdf.uri });
  const entry = (await library.session("my-papers/a"))!;
  expect(entry).toMatchObject({ problems: [], session: { labs: expect.arrayContaining(["raft"]) } });
  expect(summary(await notes.index.notesOf(entry))).toEqual(["a: Mine"]);
  expect([(await paperFiles.find(entry, "a"))?.path, await library.standalone()]).toEqual([`${inbox}/a.pdf`, []]);
});

it("an attached file that is no PDF opens in its own editor, and an unknown reading is refused", async () => {
  const { guide, papers, paperFiles, screen } = await start({ "/club/copy.txt": "The text alone." });
  await paperFiles.attach(guide, ongaro, uriOf("/club/copy.txt"));
  await papers.open(guide, ongaro);
  expect([screen.commands, screen.tabs]).toEqual([["vscode.open file:///club/copy.txt"], []]);
  await expect(papers.open(guide, "nothing")).rejects.toThrow("Reading “nothing” not found");
});
