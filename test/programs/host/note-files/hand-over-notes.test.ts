// Notes change hands when a paper becomes a session, when they leave the group's folder, and when they first enter it.
import { describe, expect, it, vi } from "vitest";
import { handOverNotes } from "#programs/host/notes/hand-over-notes";
import { askMemberName, ensureMemberName } from "#programs/host/notes/member-name";
import { countNotesInGroup, moveNotesOutOfGroup } from "#programs/host/notes/notes-in-group";
import { window, world } from "#test/support/stand-in/vscode";
import {
  anchorsOf,
  boatsFile,
  home,
  lampsFile,
  openHomes,
  quote,
  type Reader,
  uri,
  vault,
} from "../fixtures/bare-homes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const personalFile = `${home}/${boatsFile}`;
const asBo = { "idsrg.notes.name": "Bo" };

/** Gives Ada a file like one of Bo's. */
function copyForAda({ disk, textOf }: Reader, file: string): void {
  const forAda = (text: string) => text.replaceAll(/\bBo\b/g, "Ada").replaceAll("mine", "hers");
  for (const path of [file, anchorsOf(file)])
    disk.put(forAda(path), forAda(textOf(path)).replaceAll("MINE", "HERS"), "unnoticed");
}

describe("a paper that becomes a session", () => {
  const sharedFile = "/club/notes/pdfs/harbour-lamps.Bo.md";

  async function withNote(folder: "/reader" | "/club"): Promise<Reader> {
    const reader = await openHomes({}, asBo);
    const paper = await reader.lamps(`${folder}/Harbour Lamps.pdf`);
    if (folder === "/reader") await reader.add(paper, "MINE");
    else {
      // A group's folder may still list a paper of its own, and hold the notes on it.
      await reader.add(paper, "MINE", { markdown: uri(sharedFile), anchors: uri(anchorsOf(sharedFile)) });
      await reader.rename(`${home}/pdfs/papers.json`, "/club/notes/pdfs/papers.json");
    }
    return reader;
  }

  async function handOver(reader: Reader) {
    await reader.reopen();
    const [paper] = await reader.services.library.standalone();
    await handOverNotes(reader.services, paper!, await reader.boats());
    return reader.wordsOn(await reader.boats());
  }

  it("keeps its personal notes personal, with their anchors and the reader's own properties", async () => {
    const reader = await withNote("/reader");
    const file = `${home}/${lampsFile}`;
    reader.disk.put(file, reader.textOf(file).replace("---\n", "$&status: to reread\n"));
    expect(await handOver(reader)).toEqual({ [personalFile]: ["MINE"] });
    expect(reader.textOf(personalFile)).toContain("status: to reread");
    expect(await reader.services.notes.index.notesOf(await reader.boats())).toMatchObject([{ target: { quote } }]);
    expect(reader.filesIn(home)).toEqual(["pdfs/papers.json", anchorsOf(boatsFile), boatsFile]);
    expect([reader.filesIn("/club/notes"), world.messages]).toEqual([[], []]);
  });

  it.each([
    ["pdfs/harbour-lamps.md", boatsFile],
    ["pdfs/My reading.md", "pdfs/My reading.md"],
    ["Reading/Harbour Lamps.md", "Reading/Harbour Lamps.md"],
  ])("renames a personal file only if the reader has not: %s becomes %s", async (before, after) => {
    const reader = await withNote("/reader");
    await reader.rename(`${home}/${lampsFile}`, `${home}/${before}`);
    expect(await handOver(reader)).toEqual({ [`${home}/${after}`]: ["MINE"] });
    expect(reader.filesIn(home).filter((path) => path.endsWith(".md"))).toEqual([after]);
  });

  it("moves each member's shared file under their name", async () => {
    const reader = await withNote("/club");
    copyForAda(reader, sharedFile);
    expect(await handOver(reader)).toEqual({
      "/club/notes/spring/1-boats.Bo.md": ["MINE"],
      "/club/notes/spring/1-boats.Ada.md": ["HERS"],
    });
    expect([reader.filesIn("/club/notes/pdfs"), reader.filesIn(home)]).toEqual([["papers.json"], []]);
  });

  it("copies the notes of a shared file that has been put elsewhere, and leaves the file", async () => {
    const reader = await withNote("/club");
    await reader.rename(sharedFile, "/club/notes/Archive/Lamps.md");
    const before = reader.disk.textsUnder("/club");
    expect(await handOver(reader)).toEqual({ [personalFile]: ["MINE"] });
    expect([reader.disk.textsUnder("/club"), world.messages]).toEqual([before, []]);
  });

  it("copies the notes in a folder that is not open, and leaves that as it is", async () => {
    const reader = await withNote("/reader");
    await reader.setHome(vault);
    const before = reader.disk.textsUnder(home);
    expect(await handOver(reader)).toEqual({ [`${vault}/${boatsFile}`]: ["MINE"] });
    expect(reader.disk.textsUnder(home)).toEqual(before);
  });

  it("copies the notes of a file that cannot be moved to the personal folder, and says why", async () => {
    const reader = await withNote("/club");
    reader.disk.readOnly.push("/club/notes/spring");
    expect(await handOver(reader)).toEqual({ [personalFile]: ["MINE"] });
    expect(reader.textOf(sharedFile)).toContain("MINE");
    expect(world.messages).toEqual([expect.stringMatching(/^Your notes were copied .* be moved: NoPermissions/)]);
  });

  it("gives no warning if the notes have arrived, and only their former anchors remain", async () => {
    const reader = await withNote("/reader");
    reader.disk.readOnly.push(`${home}/${anchorsOf(lampsFile)}`);
    expect([await handOver(reader), world.messages]).toEqual([{ [personalFile]: ["MINE"] }, []]);
  });
});

it("only the reader's own shared notes are counted and moved out of the group's folder", async () => {
  const reader = await openHomes({}, asBo);
  const file = "/club/notes/spring/1-boats.Bo.md";
  await reader.services.library.noteFolders.setSharing(uri("/club"), { isShared: true, member: "Bo" });
  const first = await reader.boats();
  await reader.add(first, "MINE");
  copyForAda(reader, file);
  await reader.add(first, "SECOND");
  await reader.add(first, "PERSONAL", reader.services.notes.index.personalFilesOf(first));
  await reader.reopen();
  const { notes } = reader.services;
  const boats = await reader.boats();
  expect(await countNotesInGroup(notes, [boats])).toBe(2);
  await moveNotesOutOfGroup(notes, [boats]);
  expect(await reader.wordsOn(boats)).toEqual({
    [file]: [],
    [personalFile]: ["MINE", "PERSONAL", "SECOND"],
    "/club/notes/spring/1-boats.Ada.md": ["HERS"],
  });
  expect(await countNotesInGroup(notes, [boats])).toBe(0);
});

describe("a member's name", () => {
  const file = uri("/club/notes/spring/1-boats.md");

  it("is asked for once, before the first shared note, and makes no other note shared", async () => {
    const { noteFolders } = (await openHomes()).services.library;
    const sharing = () => noteFolders.sharingIn(uri("/club"));
    await ensureMemberName(noteFolders, uri("/closed/notes/spring/1-boats.md"));
    await expect(ensureMemberName(noteFolders, file)).rejects.toThrow("The note was not shared");
    for (const name of [" Bo ", "Ada"]) {
      world.answer = () => name;
      await ensureMemberName(noteFolders, file);
      expect(sharing()).toMatchObject({ isShared: false, member: "Bo" });
    }
  });

  it("must be fit for a file's name, apart from spaces around it", async () => {
    const input = vi.spyOn(window, "showInputBox").mockResolvedValue(" Bo ");
    expect(await askMemberName("Ada")).toBe("Bo");
    const { value, validateInput } = input.mock.lastCall![0] as { value: string; validateInput(text: string): unknown };
    input.mockRestore();
    expect(value).toBe("Ada");
    expect([" Bo ", "", "../Bo", "B.o"].filter(validateInput)).toEqual(["", "../Bo", "B.o"]);
  });
});
