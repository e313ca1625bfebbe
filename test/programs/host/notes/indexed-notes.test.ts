// Which notes and troubles the index finds in a session's folders, and how it follows their changes.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { compareDescending, lastWritten } from "#programs/host/notes/note-index";
import { type Note, summaryStep } from "#reading/model/note";
import { withAnchorsFields } from "#reading/notes/anchors-file";
import { EventEmitter } from "#test/support/stand-in/basics";
import { workspace, world } from "#test/support/stand-in/vscode";
import {
  openBareStore,
  entryNamed,
  filesAt,
  filesWith,
  folderAt,
  noteOf,
  openMemberStore,
  stems,
  uri,
} from "../fixtures/bare-store";
import { harbourEntry as entry, targets } from "../fixtures/harbour-notes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const first = noteOf("n-1", "First");
const second = noteOf("n-2", "Second");
const summary = noteOf("", "In short", { answers: summaryStep });
const former = "/former/spring/9-test";
const copyOf = (stem: string): string => `${stem} (conflicted copy 2027-01-05)`;

const bodiesOf = (notes: readonly Note[]) => notes.map(({ body }) => body);
const lineOf = (text: string, words: string): number => text.split("\n").findIndex((line) => line.includes(words));
const anchorsOnly = (files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).filter(([path]) => path.endsWith(".json")));

describe("a session's notes", () => {
  it("are the reader's own from every folder, and then the other members'", async () => {
    const files = [stems.group, stems.bo, "/club/spring/9-test.cy", stems.personal, former];
    const { index } = openMemberStore(...files.map((stem, at) => filesWith(stem, [noteOf(`n-${at}`, "Text")])));
    expect((await index.notesOf(entry)).map(({ id, author }) => [id, author])).toEqual([
      ["n-0", undefined],
      ["n-3", undefined],
      ["n-4", undefined],
      ["n-1", "bo"],
      ["n-2", "cy"],
    ]);
  });

  it("count as the reader's own in a group's file that names no member", async () => {
    const { index } = openMemberStore(filesWith("/club/spring/9-test", [first]));
    expect((await index.filesOf(entry)).map(({ author }) => author)).toEqual([undefined]);
  });

  it("leave out another member's file in a folder that is not open, although it is the session's", async () => {
    const { index } = openMemberStore(filesWith(`${former}.bo`, [first]), { "/former/spring/Essay.md": "Mine" });
    expect(await index.notesOf(entry)).toEqual([]);
    expect(await index.isFileOf(entry, uri(`${former}.bo.md`))).toBe(true);
    expect(await index.isFileOf(entry, uri("/former/spring/Essay.md"))).toBe(false);
  });

  it("are located by file and line", async () => {
    const { index, read } = openMemberStore(
      filesWith(stems.group, [first]),
      filesWith(stems.personal, [summary, second]),
    );
    const [group, personal] = [`${stems.group}.md`, `${stems.personal}.md`];
    const located = async (id?: string) => {
      const found = await index.locate(entry, id);
      return found && [found.uri.path, found.line];
    };
    expect(await located()).toEqual([group, 0]);
    expect(await located("n-2")).toEqual([personal, lineOf(read(personal), "^n-2")]);
    const { id } = (await index.notesOf(entry)).find(({ answers }) => answers)!;
    expect(await located(id)).toEqual([personal, lineOf(read(personal), "In short")]);
    expect(await located("n-3")).toBeUndefined();
    expect([group, "/reader/Essay.md"].map((path) => index.isNotesFile(uri(path)))).toEqual([true, false]);
  });
});

describe("the sessions with notes", () => {
  it("are listed by when the reader last wrote in them", async () => {
    const times = { a: ["2020"], b: [], c: ["2019", "2023", "2018"], d: ["2021"] };
    const entries = Object.keys(times).map((id) => entryNamed(id));
    const files = Object.entries(times).map(([id, all], at) => {
      const notes = all.map((modified) => noteOf(`n-${modified}`, "Text", { modified }));
      return notes.length === 0 ? {} : filesWith(`/reader/spring/${id}`, notes, { entry: entries[at]! });
    });
    const annotated = await openMemberStore(...files).index.annotated(entries);
    expect(annotated.map((each) => each.entry.session.id)).toEqual(["c", "d", "a"]);
  });

  it("do not become recent through another member's note", () => {
    expect(lastWritten([first, { ...second, modified: "2030", author: "bo" }])).toBe(first.modified);
  });

  it("keep their order if they are equally recent", () => {
    expect(["2020", "2021", "2022"].map((time) => compareDescending(time, "2021"))).toEqual([1, 0, -1]);
  });
});

describe("what a group can read, although it looks private,", () => {
  const notes = [
    noteOf("n-1", "Open"),
    noteOf("n-2", "Open %% Aside %%"),
    noteOf("n-3", "Mine #private"),
    noteOf("n-4", "On it", { target: { session: "", quote: targets["private words"].quote! } }),
  ];
  const warningsIn = (stem: string) => world.problems.get(String(uri(`${stem}.md`))) ?? [];
  const exposureIn = (all: readonly Note[]) => Object.fromEntries(all.map(({ id, isExposed }) => [id, isExposed]));

  it("is marked on its note, and warned of at its line", async () => {
    const { notesAt, read } = openMemberStore(filesWith(stems.group, notes));
    expect(exposureIn(await notesAt(stems.group))).toEqual({ "n-2": true, "n-3": true, "n-4": true });
    const message = expect.stringContaining("your group can read this file");
    const lines = ["^n-4", "^n-2", "^n-3"].map((id) => lineOf(read(`${stems.group}.md`), id) + 1);
    expect(warningsIn(stems.group)).toEqual(lines.map((line) => ({ line, message })));
  });

  it("is warned of in a summary too", async () => {
    const { notesAt, read } = openMemberStore(filesWith(stems.group, [{ ...summary, body: "Mine #private" }]));
    await notesAt(stems.group);
    expect(warningsIn(stems.group)).toMatchObject([{ line: lineOf(read(`${stems.group}.md`), "Mine") + 1 }]);
  });

  it("is no concern in a personal file", async () => {
    const { notesAt } = openMemberStore(filesWith(stems.personal, notes));
    expect([exposureIn(await notesAt(stems.personal)), warningsIn(stems.personal)]).toEqual([{}, []]);
  });

  it("is found again when the session's text becomes private", async () => {
    const { index } = openMemberStore(filesWith(stems.group, notes.slice(3)));
    const { publicVersion: _, ...session } = entry.session;
    expect(exposureIn(await index.notesOf({ ...entry, session }))).toEqual({});
    expect(exposureIn(await index.notesOf(entry))).toEqual({ "n-4": true });
  });

  it("is no longer warned of once the file has gone, whatever is left of its anchors", async () => {
    const { index, notesAt, disk, settle } = openMemberStore(filesWith(stems.group, notes));
    await index.notesOf(entry);
    disk.remove(`${stems.group}.md`);
    disk.put(`${stems.group}.anchors.json`, "{");
    await settle();
    await notesAt(stems.group);
    expect(warningsIn(stems.group)).toEqual([]);
  });

  it("is no longer warned of once the store has closed", async () => {
    const { store, notesAt } = openMemberStore(filesWith(stems.group, notes));
    await notesAt(stems.group);
    store.dispose();
    expect(warningsIn(stems.group)).toEqual([]);
  });
});

describe("a conflict copy", () => {
  it.each([
    ["group", [["First", "copy", true], ["Second"]], 1],
    ["personal", [["First", "copy"], ["Second"]], 1],
    ["bo", [["Second"]], 0],
  ] as const)("of the %s file makes a note private there too", async (name, expected, offeredCount) => {
    const copy = filesWith(copyOf(stems[name]), [noteOf("n-1", "First #private"), second]);
    const { index } = openMemberStore(filesWith(stems[name], [first, second]), copy);
    const shown = (await index.notesOf(entry)).map((note) => [note.body, note.coveredBy, note.isExposed]);
    expect(shown.map((fields) => fields.filter(Boolean))).toEqual(expected);
    expect((await index.troublesOf(entry)).copies).toHaveLength(offeredCount);
  });

  const stem = stems.personal;
  const anchorCopies = ["05", "06"].map((day) => `${stem}.anchors (conflicted copy 2027-01-${day}).json`);

  it.each([
    [[`${copyOf(stem)}.md`], []],
    [[`${copyOf(stem)}.md`, `${copyOf(stem)}.anchors.json`], [`${copyOf(stem)}.anchors.json`]],
    [[`${copyOf(stem)}.md`, ...anchorCopies], anchorCopies],
    [anchorCopies, anchorCopies],
  ])("that consists of %j is one trouble, with all its anchors", async (paths, anchors) => {
    const files = filesWith(stem, [first]);
    const copies = paths.map((path) => ({ [path]: files[stem + (path.endsWith(".md") ? ".md" : ".anchors.json")]! }));
    const troubles = await openMemberStore(files, ...copies).index.troublesOf(entry);
    expect(troubles.copies.map((copy) => [copy.file.path, copy.anchors.map(({ path }) => path)])).toEqual([
      [paths[0], anchors],
    ]);
  });
});

describe("anchors without their Markdown", () => {
  const lost = anchorsOnly(filesWith(stems.personal, [first, second]));
  const emptied = withAnchorsFields(Object.values(lost)[0]!, { notes: {} });
  const third = noteOf("n-3", "Third");

  it.each<[string, boolean, Record<string, string>]>([
    ["list notes", true, lost],
    ["list none", false, { [`${stems.personal}.anchors.json`]: emptied }],
    ["list notes of which the folder has only some", true, { ...lost, ...filesWith("/reader/spring/More", [first]) }],
    ["list a note that has moved to another personal folder", false, { ...lost, ...filesWith(former, [first, third]) }],
    ["list a note that the group has too", true, { ...lost, ...filesWith(stems.group, [first]) }],
  ])("that %s mean that a file is missing: %s", async (_, isMissing, files) => {
    const { index } = openMemberStore(files);
    const { missing } = await index.troublesOf(entry);
    expect(missing.map(({ file }) => file.path)).toEqual(isMissing ? [`${stems.personal}.md`] : []);
    expect((await index.filesOf(entry)).map(({ markdown }) => markdown.path)).not.toContain(`${stems.personal}.md`);
  });

  it("are no trouble while an editor still has the text", async () => {
    const { index, typeInto } = openMemberStore(lost);
    await index.allFiles();
    typeInto(`${stems.personal}.md`, filesWith(stems.personal, [first])[`${stems.personal}.md`]!);
    expect((await index.troublesOf(entry)).missing).toEqual([]);
  });
});

describe("a file's place", () => {
  it.each([
    ["/reader/Papers/Boats", "personal", "../pictures"],
    ["/reader/Papers/Old/Boats", "personal", "../../pictures"],
    ["/club/Boats", "shared", "pictures"],
    ["/former/Papers/Boats", "formerly personal", "../pictures"],
  ])("at %s is %s, and reaches its pictures through %s", (stem, access, picturePath) => {
    const { index } = openMemberStore();
    const place = { entry, files: filesAt(stem) };
    expect(index.placeOf(place)).toMatchObject({ access, picturePath });
    expect(index.relinking([place], { entry, files: filesAt("/reader/Top") })).toEqual({
      from: [picturePath],
      to: "pictures",
    });
  });

  it("outside the session's folders counts as shared, and gives it no id", () => {
    const { index } = openMemberStore();
    const files = filesAt("/away/9-test");
    expect([index.accessOf(entry, files), index.fileIdOf(entry, files.markdown)]).toEqual(["shared", undefined]);
  });

  it("in the personal folder is personal even if that is not searched", () => {
    const { store, files, close } = openBareStore({ searchesFolders: false });
    onTestFinished(close);
    expect(store.index.accessOf(entry, files.personal)).toBe("personal");
  });

  it("belongs to the season's folder that its id names, wherever it has been moved", async () => {
    const { index, setFolders } = openMemberStore(filesWith("/reader/Papers/Boats", [first], { id: "winter/s9" }));
    setFolders([folderAt("/reader/spring", "personal"), folderAt("/reader/winter", "personal")]);
    await index.notesOf(entry);
    expect(index.folderOf(entry, uri("/reader/Papers/Boats.md"))?.uri.path).toBe("/reader/winter");
  });

  it("is found from its first name, and no other file's is", async () => {
    const { [`${stems.personal}.md`]: text = "", ...anchors } = filesWith(stems.personal, [first]);
    const { index } = openMemberStore(filesWith(stems.group, [second]), anchors, { "/reader/Boats.md": text });
    await index.notesOf(entry);
    expect((await index.filesFirstNamed(uri(`${stems.personal}.md`))).markdown.path).toBe("/reader/Boats.md");
    expect((await index.filesFirstNamed(uri("/reader/Gone.md"))).markdown.path).toBe("/reader/Gone.md");
  });
});

describe("the index", () => {
  async function startWith(stem: string, ...others: readonly Record<string, string>[]) {
    const opened = openMemberStore(filesWith(stem, [first, second]), ...others);
    const { index, disk, read, settle } = opened;
    await index.notesOf(entry);
    await settle();
    const before = await index.notesOf(entry);
    const onChange = vi.fn<() => void>();
    index.onDidChange(onChange);
    const edited = read(`${stem}.md`).replace("Second", "Edited");
    return { ...opened, before, onChange, edited, editOnDisk: () => disk.put(`${stem}.md`, edited) };
  }

  it.each([stems.group, stems.personal, "/club/Old/Boats.ada", "/reader/Papers/Boats"])(
    "follows another program's edit of %s.md, and keeps the identity of the other notes",
    async (stem) => {
      const { index, settle, before, onChange, editOnDisk } = await startWith(stem);
      editOnDisk();
      await settle();
      expect(onChange).toHaveBeenCalled();
      const after = await index.notesOf(entry);
      expect(bodiesOf(after)).toEqual(["First", "Edited"]);
      expect(after[0]).toBe(before[0]);
    },
  );

  it.each([stems.group, stems.personal])("finds %s.md when another program creates it", async (stem) => {
    const { index, disk, settle } = openMemberStore({ [stem.replace(/[^/]+$/, "Essay.md")]: "Mine" });
    await index.notesOf(entry);
    for (const [path, text] of Object.entries(filesWith(stem, [first]))) disk.put(path, text);
    await settle();
    expect(bodiesOf(await index.notesOf(entry))).toEqual(["First"]);
  });

  it("reports nothing, and keeps its lists, while no notes file changes", async () => {
    const { index, disk, settle, before, onChange } = await startWith(stems.personal);
    disk.put("/reader/spring/Essay.md", "Mine");
    await index.search(folderAt("/reader/spring", "personal"));
    await settle();
    expect(onChange).not.toHaveBeenCalled();
    expect(await index.notesOf(entry)).toBe(before);
  });

  it("reports a new file of another session, and keeps this session's list", async () => {
    const { index, disk, settle, before, onChange } = await startWith(stems.personal);
    const files = filesWith("/reader/spring/other", [first], { entry: entryNamed("other") });
    for (const [path, text] of Object.entries(files)) disk.put(path, text);
    await settle();
    expect(onChange).toHaveBeenCalled();
    expect(await index.notesOf(entry)).toBe(before);
  });

  it("follows a session to other folders", async () => {
    const { index, settle, setFolders, onChange } = await startWith(stems.group);
    setFolders([folderAt("/reader/spring", "personal")]);
    await settle();
    expect(onChange).toHaveBeenCalled();
    expect(await index.notesOf(entry)).toEqual([]);
  });

  it("reads an editor's unsaved edits, until they are discarded", async () => {
    const [typed, closed] = [new EventEmitter<object>(), new EventEmitter<object>()];
    const listeners = { onDidChangeTextDocument: typed.event, onDidCloseTextDocument: closed.event };
    Object.assign(workspace, listeners);
    onTestFinished(() => Object.keys(listeners).forEach((name) => Reflect.deleteProperty(workspace, name)));
    const { index, typeInto, edited } = await startWith(stems.personal);
    const document = typeInto(`${stems.personal}.md`, edited);
    typed.fire({ document });
    expect(bodiesOf(await index.notesOf(entry))).toEqual(["First", "Edited"]);
    document.isDirty = false;
    closed.fire(document);
    expect(bodiesOf(await index.notesOf(entry))).toEqual(["First", "Second"]);
  });

  it("reads an unchanged file anew only as another member's, or with other anchors", async () => {
    const files = filesWith(stems.bo, [first]);
    const { index } = openMemberStore(files, { "/away/Moved.anchors.json": files[`${stems.bo}.anchors.json`]! });
    const pair = filesAt(stems.bo);
    const asOwn = await index.readFile(pair, entry);
    expect(await index.readFile(pair, entry)).toBe(asOwn);
    expect((await index.readFile(pair, entry, "bo")).author).toBe("bo");
    const moved = await index.readFile({ ...pair, anchors: uri("/away/Moved.anchors.json") }, entry, "bo");
    expect(moved.anchors.path).toBe("/away/Moved.anchors.json");
  });
});
