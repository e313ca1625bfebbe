// Where a note's pictures are stored, which files a note may show, and when a picture leaves the group's folder.
import { describe, expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { SessionLibrary } from "#programs/host/library/library";
import { pastedPictureName, savePicture } from "#programs/host/notes/note-pictures";
import { inlinePictures, readShownPicture } from "#programs/host/notes/shown-pictures";
import { resolvePath } from "#programs/host/notes/vault-files";
import type { NewNote } from "#reading/notes/notes";
import { createNoteRenderer } from "#reading/notes/note-html";
import { fake } from "#test/support/stand-in/fake";
import { world } from "#test/support/stand-in/vscode";
import { known } from "#test/reading/session/known-labs";
import { harbourEntry as entry } from "../fixtures/harbour-notes";
import { entryNamed, filesAt, filesWith, noteOf, openMemberStore, stems, uri } from "../fixtures/bare-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const pasted = "../pictures/n-a.pasted.png";
const withPicture = noteOf("n-1", `![](${pasted})`);
const [inGroup, inPersonal] = ["/club/pictures/n-a.pasted.png", "/reader/pictures/n-a.pasted.png"];

describe("a picture is saved", () => {
  it.each([
    [undefined, "n-1.png"],
    ["later", "n-1.later.png"],
  ])("in the version %s as %s, and linked from its notes file", async (version, name) => {
    const { disk } = openMemberStore();
    const picture = { id: "n-1", version, bytes: new TextEncoder().encode("PNG") };
    expect(await savePicture(uri("/reader/pictures"), uri(`${stems.personal}.md`), picture)).toBe(
      `../pictures/${name}`,
    );
    expect(disk.textsUnder("/reader/pictures")).toEqual({ [name]: "PNG" });
  });

  it("under a new name each time that one is pasted", () => {
    expect(pastedPictureName().id).not.toBe(pastedPictureName().id);
  });
});

describe("the pictures that notes show", () => {
  const images = {
    [inGroup]: "THEIRS",
    [inPersonal]: "MINE",
    "/reader/pictures/n-2.png": "AREA",
    "/reader/Sketches/boat.svg": "SKETCH",
    "/reader/Diary.txt": "DIARY",
    "/away/passport.png": "PASSPORT",
  };

  function start(...files: readonly Record<string, string>[]) {
    const page: SessionEntry = { ...entry, renderNote: createNoteRenderer(entry.season, entry.session, known) };
    const library = fake<SessionLibrary>({ everywhere: async () => [page] });
    const services = { notes: openMemberStore(images, ...files).store, library };
    return {
      shown: async (id: string, path: string) =>
        new TextDecoder().decode(await readShownPicture(services, page, id, path)),
      exported: async (notes: readonly NewNote[]) => Object.fromEntries(await inlinePictures(services, page, notes)),
    };
  }

  const inBothFiles = [
    filesWith(stems.group, [noteOf("n-group", "Text")]),
    filesWith(stems.personal, [withPicture, noteOf("n-personal", "Text")]),
  ];

  it.each([
    ["n-group", pasted, "THEIRS"],
    ["n-personal", pasted, "MINE"],
    ["n-personal", "../../moved/n-a.pasted.png", "MINE"],
    ["n-personal", "../Sketches/boat.svg", "SKETCH"],
  ])("come from the folder of the note's own file: %s reads %s as %s", async (id, path, content) => {
    expect(await start(...inBothFiles).shown(id, path)).toBe(content);
  });

  it.each([
    ["n-group", "../pictures/n-2.png"],
    ["n-group", "../../reader/Sketches/boat.svg"],
    ["n-personal", "../../away/passport.png"],
    ["n-personal", "../Diary.txt"],
    ["n-gone", pasted],
  ])("come from nowhere else: %s cannot read %s", async (id, path) => {
    await expect(start(...inBothFiles).shown(id, path)).rejects.toThrow("not found in this note's folder");
  });

  it("are looked for in both folders if an interrupted move has left the note in both", async () => {
    const { shown } = start(filesWith(stems.group, [withPicture]), filesWith(stems.personal, [withPicture]));
    expect(await shown("n-1", "../pictures/n-2.png")).toBe("AREA");
  });

  it("are exported by path, with the images of areas, and without any that are missing", async () => {
    const citation = { reading: "one", page: "1", quotation: "", picture: "../pictures/n-2.png" };
    const notes = [
      noteOf("n-1", `![](gone.png) ![](${pasted}) ![[boat.svg]]`),
      noteOf("n-2", "A figure", { citation }),
    ];
    expect(await start(filesWith(stems.personal, notes)).exported(notes)).toEqual({
      [pasted]: `data:image/png;base64,${btoa("MINE")}`,
      "boat.svg": `data:image/svg+xml;base64,${btoa("SKETCH")}`,
      [citation.picture]: `data:image/png;base64,${btoa("AREA")}`,
    });
  });
});

it.each([
  ["Sketches/boat.svg", true],
  ["/Sketches/boat.svg", false],
  ["./Sketches/boat.svg", false],
  ["Old/../Old/Sketches/boat.svg", true],
])("the path %s leads to a file deeper in the vault: %s", async (path, isFound) => {
  openMemberStore({ "/reader/Old/Sketches/boat.svg": "SKETCH" });
  const file = await resolvePath(path, uri(`${stems.personal}.md`), uri("/reader"));
  expect(file?.path).toBe(isFound ? "/reader/Old/Sketches/boat.svg" : undefined);
});

it.each([
  ["boat.svg", ".obsidian", "/reader/boat.svg"],
  ["/boat.svg", ".obsidian", "/reader/boat.svg"],
  ["./boat.svg", ".obsidian", undefined],
  ["/oar.svg", ".obsidian", undefined],
  ["boat.svg", ".other", undefined],
])("the path %s, from a personal folder beside %s, leads to %s", async (path, settings, expected) => {
  openMemberStore({
    [`/reader/${settings}/app.json`]: "{}",
    "/reader/boat.svg": "SKETCH",
    "/reader/Notes/spring/oar.svg": "SKETCH",
  });
  const file = await resolvePath(path, uri("/reader/Notes/spring/9-test.md"), uri("/reader/Notes"));
  expect(file?.path).toBe(expected);
});

describe("when a shared note is deleted, its picture", () => {
  const group = filesAt(stems.group);
  const deletion = { kind: "delete", id: "n-1" } as const;
  const other = entryNamed("other");

  it("leaves the group's folder, although a personal note shows it too", async () => {
    const { store, read } = openMemberStore(
      { [inGroup]: "PNG" },
      filesWith(stems.group, [withPicture]),
      filesWith("/reader/spring/other", [withPicture], { entry: other }),
    );
    await store.change(entry, group, deletion);
    expect([read(inGroup), read(inPersonal), world.messages]).toEqual(["", "PNG", []]);
  });

  it("stays if the unsaved text of another shared file shows it", async () => {
    const files = filesWith("/club/spring/other.ada", [noteOf("n-2", "Text")], { entry: other });
    const { store, read, typeInto } = openMemberStore(
      { [inGroup]: "PNG" },
      filesWith(stems.group, [withPicture]),
      files,
    );
    typeInto("/club/spring/other.ada.md", files["/club/spring/other.ada.md"]!.replace("Text", withPicture.body));
    await store.change(entry, group, deletion);
    expect(read(inGroup)).toBe("PNG");
  });

  it("stays if it has just been copied there for a note that is still being saved", async () => {
    const { store, disk, read } = openMemberStore({ [inPersonal]: "PNG" }, filesWith(stems.group, [withPicture]));
    const renameOver = disk.renameOver.bind(disk);
    vi.spyOn(disk, "renameOver").mockImplementation(async (draft, file) => {
      const isRenamed = await renameOver(draft, file);
      if (file === inGroup) await store.change(entry, group, deletion);
      return isRenamed;
    });
    await store.change(entry, group, { kind: "add", note: { ...withPicture, id: "n-2" } });
    expect([read(`${stems.group}.md`).includes("^n-1"), read(inGroup)]).toEqual([false, "PNG"]);
  });
});
