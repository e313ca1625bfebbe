// Choosing another personal folder moves the notes there, and replaces nothing.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { world } from "#test/support/stand-in/vscode";
import { highlight, home, Machine, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";
import { boats, clubFiles, noteSaying, openBoats, sessionFile } from "../fixtures/club";
import {
  boatsFile,
  choose,
  lamps,
  lampsFile,
  moved,
  onLamps,
  picture,
  pixels,
  start,
  vault,
  visibleFiles,
  writeInVault,
} from "../fixtures/two-homes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

it("notes move with their pictures and versions, and a new note joins them", async () => {
  const { machine, disk, services } = await start();
  disk.put(`${home}/pictures/holiday.png`, "No note shows this.");
  const before = disk.textsUnder(home);
  await choose(services, "Move");
  expect(world.messages.at(-1)).toBe(`Your notes are now in ${vault}.`);
  expect(visibleFiles(machine, home)).toEqual(["Diary.md", "pdfs/papers.json", "pictures/holiday.png", "sketch.png"]);
  for (const file of [lampsFile, boatsFile, picture]) expect(disk.textsUnder(vault)[file]).toBe(before[file]);
  const { versions } = services;
  const versionsIn = (root: string) => versions.list(versions.folderOf(uriOf(`${root}/${lampsFile}`)));
  expect(await versionsIn(vault)).toEqual(expect.arrayContaining([...(await versionsIn(home))]));
  await (await openPdf(services, "/reader/lamps.pdf", lamps)).add(onLamps("n-new", "NEW"));
  expect(visibleFiles(machine, vault)).toEqual(moved);
  expect(disk.textsUnder(vault)[lampsFile]).toMatch(/SUMMARY[^]*OLD[^]*NEW/);
});

it("the former folder can then be deleted", async () => {
  const { machine, disk, services } = await start();
  const paperIn = async ({ library }: Services) => (await library.everywhere()).find(({ pdf }) => pdf?.isInMyPapers)!;
  await services.paperProgress.change(await paperIn(services), [{ field: "done", key: "read:lamps/1", value: true }]);
  await choose(services, "Move");
  for (const path of disk.paths) if (path.startsWith(home)) disk.remove(path);
  const later = await machine.open("/club");
  const entry = await paperIn(later);
  expect(await later.notes.index.notesOf(entry)).toHaveLength(2);
  expect((await later.paperFiles.existing(entry, "lamps"))?.path).toBe("/reader/lamps.pdf");
  expect(later.paperProgress.pathIn(entry).done).toEqual(["read:lamps/1"]);
});

it("Cancel changes nothing, and notes that were left can be merged later", async () => {
  const { machine, disk, services } = await start();
  const before = visibleFiles(machine, home);
  await choose(services, "Cancel");
  expect(machine.settings["idsrg.notes.home"]).toBe(home);
  await writeInVault(services);
  expect(visibleFiles(machine, home)).toEqual(before);
  await choose(services, "Move");
  expect(world.messages.at(-1)).toContain("1 file merged");
  expect(visibleFiles(machine, vault)).toEqual(moved);
  for (const words of ["SUMMARY", "OLD", "NEW"]) expect(disk.textsUnder(vault)[lampsFile]).toContain(words);
});

it.each(["", "/pdfs", "/pictures", `/${lampsFile}`, `/${picture}`])(
  "nothing is lost if %j in the new folder is a link to its place in the former",
  async (path) => {
    const { machine, disk, services } = await start();
    disk.symlink(vault + path, home + path);
    await choose(services, "Move");
    const page = await openPdf(await machine.open("/club"), "/reader/lamps.pdf", lamps);
    expect(page.notes.map(({ body }) => body.split(" ")[0]).toSorted()).toEqual(["OLD", "SUMMARY"]);
    const { bytes } = await page.call("image", { path: `../${picture}`, from: "n-old" });
    expect(new TextDecoder().decode(bytes)).toBe(pixels);
    expect(disk.paths.filter((each) => each.endsWith(".tmp"))).toEqual([]);
  },
);

it("a folder that the reader has already copied by hand gains no second note", async () => {
  const { machine, disk, services } = await start();
  const before = disk.textsUnder(home);
  for (const [path, text] of Object.entries(before)) disk.put(`${vault}/${path}`, text, "unnoticed");
  await choose(services, "Move");
  expect(visibleFiles(machine, vault)).toEqual(["Diary.md", ...moved]);
  for (const file of [lampsFile, boatsFile]) expect(disk.textsUnder(vault)[file]).toBe(before[file]);
});

it("merged notes stay with a paper that their session has since replaced", async () => {
  const { machine, disk, services } = await start();
  await (await openBoats(services)).change({ kind: "add", note: highlight("n-boat", "boats", "a boat", "FIRST") });
  await choose(services, "Leave Them");
  const other = clubFiles[sessionFile].replace(boats, "Counting Gulls on the Pier").replace("boats.pdf", "gulls.pdf");
  disk.put(sessionFile, other);
  disk.put("/club/gulls.pdf", pdfSaying("gulls"));
  const later = await machine.open("/club");
  await (await openBoats(later)).change({ kind: "add", note: highlight("n-gull", "boats", "a gull", "SECOND") });
  const onBoats = async () =>
    (await openPdf(await machine.open("/club"), "/club/boats.pdf", { title: boats, authors: [] })).notes;
  expect((await onBoats()).map(({ body }) => body)).toEqual(["FIRST"]);
  await choose(await machine.open("/club"), "Move");
  expect(disk.textsUnder(vault)[boatsFile]).toContain("FIRST");
  expect((await onBoats()).map(({ body }) => body)).toEqual(["FIRST"]);
});

it("no move is offered or reported from the group's own notes folder", async () => {
  const machine = new Machine(clubFiles, { "idsrg.notes.home": "/club/notes" });
  machine.disk.guides = "none";
  const services = await machine.open("/club");
  await (await openBoats(services)).change({ kind: "add", note: noteSaying("BOATS") });
  await choose(services, "Move");
  expect(world.messages).toEqual([expect.stringContaining("The group can read your personal notes")]);
});
