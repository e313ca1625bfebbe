// What a save changes and what it leaves alone, among a reader's several files, their copies and other members' files.
import { describe, expect, it, vi } from "vitest";
import type { NoteStore } from "#programs/host/notes/note-store";
import { FileMovedError } from "#programs/host/notes/pair-writer";
import { summaryStep } from "#reading/model/note";
import { anchoredNoteIds, parseAnchorsFile } from "#reading/notes/anchors-file";
import type { NoteChange, NoteFields } from "#reading/notes/note-change";
import type { NewNote } from "#reading/notes/notes";
import { Uri } from "#test/support/stand-in/basics";
import { world } from "#test/support/stand-in/vscode";
import { harbourEntry as entry, targets } from "../fixtures/harbour-notes";
import { entryNamed, filesAt, filesWith, noteOf, openMemberStore, stems } from "../fixtures/bare-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const [group, personal] = [filesAt(stems.group), filesAt(stems.personal)];
const [inGroup, inPersonal] = [
  { entry, files: group },
  { entry, files: personal },
];
const first = noteOf("n-1", "First");
const second = noteOf("n-2", "Second");

const add = (note: NewNote): NoteChange => ({ kind: "add", note });
const edit = (fields: NoteFields, id = "n-1"): NoteChange => ({ kind: "edit", id, fields });
const remove = (id: string): NoteChange => ({ kind: "delete", id });
const copyOf = (stem: string): string => `${stem} (conflicted copy 2027-01-05)`;
const anchoredIn = (text: string) => anchoredNoteIds(parseAnchorsFile(text)!);

describe("no file changes", () => {
  const files = {
    ...filesWith(stems.bo, [noteOf("n-bo", "Theirs")]),
    [`${stems.personal}.md`]: "# Notes\n\n## Note ^n-1\n\nTyped by hand\n",
  };

  it.each<[string, (store: NoteStore) => Promise<unknown>]>([
    ["a note is moved to its own file", (store) => store.move(inPersonal, inPersonal, "n-1", {})],
    ["a personal note is made personal", (store) => store.moveToPersonalFolder(entry, personal, [first])],
    ["an addition is repeated", (store) => store.change(entry, personal, add(first))],
    ["no notes are taken from the group", (store) => store.moveToPersonalFolder(entry, group, [])],
  ])("when %s", async (_, act) => {
    const { store, disk } = openMemberStore(files);
    const before = disk.textsUnder("");
    await act(store);
    expect(disk.textsUnder("")).toEqual(before);
  });

  it("that belongs to another member, when the paper's details change", async () => {
    const { store, disk } = openMemberStore(files);
    const before = disk.textsUnder("/club");
    const readings = entry.session.readings.map((reading) => ({ ...reading, year: 2001 }));
    await store.updateDetails({ ...entry, session: { ...entry.session, readings } });
    expect(disk.textsUnder("/club")).toEqual(before);
  });

  it("even for a moment, when an edit would put private text in another member's file", async () => {
    const { store, disk } = openMemberStore(files, { "/club/sessions/spring/9-test.md": "A session" });
    world.folder = Uri.file("/club");
    const change = edit({ body: "Mine #private", target: targets["public words"] }, "n-bo");
    await expect(store.change(entry, filesAt(stems.bo), change)).rejects.toThrow("cannot go in the group's folder");
    expect(disk.requests.filter((request) => request.startsWith("write"))).toEqual([]);
  });
});

describe.each([
  ["a Git conflict", "md", "\n<<<<<<< ours\nOurs\n=======\nTheirs\n>>>>>>> theirs\n", "Unresolved Git conflict"],
  ["damaged anchors", "anchors.json", "torn", "Could not read the anchors file"],
])("a file with %s is left as it is, and the reader is told why", (_, ending, damage, reason) => {
  it.each<[string, (store: NoteStore) => Promise<unknown>]>([
    ["an addition", (store) => store.change(entry, personal, add(second))],
    ["an import", (store) => store.addTo(entry, personal, [second])],
    ["a summary", (store) => store.change(entry, personal, add({ ...second, answers: summaryStep }))],
    ["an edit", (store) => store.change(entry, personal, edit({ body: "Edited" }))],
    ["a deletion", (store) => store.change(entry, personal, remove("n-1"))],
  ])("after %s", async (_change, save) => {
    const files = filesWith(stems.personal, [first]);
    files[`${stems.personal}.${ending}`] += damage;
    const { store, disk } = openMemberStore(files);
    const before = disk.textsUnder("");
    await expect(save(store)).rejects.toThrow(new RegExp(`^${reason}`));
    expect(disk.textsUnder("")).toEqual(before);
  });
});

describe("a deletion", () => {
  const [markdown, anchors] = [`${stems.personal}.md`, `${stems.personal}.anchors.json`];
  const typed = "## Note ^n-1\n\nFirst\n\n## My *own* label ^n-2\n\nSecond\n";

  it("is undone to the letter", async () => {
    const { store, read, notesAt } = openMemberStore({ [markdown]: typed });
    const [, deleted] = await notesAt(stems.personal);
    await store.change(entry, personal, remove("n-2"));
    await store.change(entry, personal, add(deleted!));
    expect(read(markdown)).toContain(typed);
  });

  it.each([
    ["missing", {}],
    ["damaged", { [anchors]: "{ torn" }],
  ])("of a note that has already gone leaves %s anchors as they are", async (_, files) => {
    const { store, disk } = openMemberStore({ [markdown]: typed }, files);
    const before = disk.textsUnder("");
    await store.change(entry, personal, remove("n-gone"));
    expect(disk.textsUnder("")).toEqual(before);
  });

  it("records a tag that was typed into another note, which stays private if its line is then lost", async () => {
    const files = filesWith(stems.personal, [first, second]);
    const tagged = files[markdown]!.replace("First", "First #private");
    const { store, disk, cache, read, notesAt } = openMemberStore(files, { [markdown]: tagged });
    await store.change(entry, personal, remove("n-2"));
    disk.put(markdown, read(markdown).replace(" #private", ""));
    await cache.revalidate();
    expect(await notesAt(stems.personal)).toMatchObject([{ body: "First\n\n#private" }]);
  });
});

describe("a personal file", () => {
  const beside = noteOf("n-1", "Mine", { target: targets["words before private text"] });

  it.each<[string, (store: NoteStore) => Promise<unknown>]>([
    ["added", (store) => store.change(entry, personal, add(beside))],
    ["imported", (store) => store.addTo(entry, personal, [beside])],
  ])("keeps the private text around the passage of a note that is %s", async (_, save) => {
    const { store, notesAt } = openMemberStore();
    await save(store);
    expect(await notesAt(stems.personal)).toMatchObject([{ target: { quote: beside.target.quote } }]);
  });

  it("keeps a note that becomes private, even if it is not the session's main file", async () => {
    const more = "/reader/spring/More";
    const { store, notesAt } = openMemberStore(filesWith(stems.personal, [second]), filesWith(more, [first]));
    await store.change(entry, filesAt(more), edit({ body: "First #private" }));
    expect([await notesAt(more), await notesAt(stems.personal)]).toMatchObject([
      [{ body: "First #private" }],
      [{ id: "n-2" }],
    ]);
  });

  it("gets links that work for the pictures of a note that was meant for the group", async () => {
    const { store, index } = openMemberStore(filesWith("/reader/Papers/Old/Boats", [first]));
    await index.notesOf(entry);
    const saved = await store.change(entry, group, add(noteOf("n-2", "![](../pictures/n-a.pasted.png) #private")));
    expect(saved?.body).toBe("![](../../pictures/n-a.pasted.png) #private");
  });

  it("records the paper of a note that arrives after the session has been given another", async () => {
    const cited = noteOf("n-1", "Mine", { citation: { reading: "one", page: "1", quotation: "Words" } });
    const [markdown = "", anchors = ""] = Object.values(filesWith(stems.group, [cited]));
    const readings = entry.session.readings.map((reading) => ({ ...reading, title: "Another" }));
    const { store, read } = openMemberStore();
    await store.addTo(entryNamed("s9", {}, { readings, fileName: "9-test.md" }), personal, [cited], {
      markdown,
      anchors,
    });
    await store.addTo(entry, group, [second]);
    const papersIn = (stem: string) => parseAnchorsFile(read(`${stem}.anchors.json`))?.["papers"];
    expect(papersIn(stems.personal)).toMatchObject([{ title: "Another" }, { title: "One", notes: ["n-1"] }]);
    expect(papersIn(stems.group)).toMatchObject([{ title: "One" }]);
  });

  it("gets no citation key if another personal file has the paper", async () => {
    const readings = entry.session.readings.map((reading) => ({ ...reading, title: "Boats in a Small Harbour" }));
    const [earlier, later] = [entryNamed("earlier", {}, { readings }), entryNamed("later", {}, { readings })];
    const { store, read } = openMemberStore(filesWith("/reader/spring/earlier", [first], { entry: earlier }));
    await store.change(later, filesAt("/reader/spring/later"), add(second));
    expect(["earlier", "later"].map((name) => read(`/reader/spring/${name}.md`).includes("citekey"))).toEqual([
      true,
      false,
    ]);
  });
});

describe("a move", () => {
  it("returns the note as it has been merged with what an earlier attempt left", async () => {
    const { store } = openMemberStore(
      filesWith(stems.group, [first]),
      filesWith(stems.personal, [noteOf("n-1", "Other")]),
    );
    expect((await store.move(inGroup, inPersonal, "n-1", {})).body).toMatch(/^(?=.*First).*Other/s);
  });

  it("leaves none of a note's text in the group's file, even below a heading that was typed there", async () => {
    const { store, read } = openMemberStore({ [`${stems.group}.md`]: "## Note ^n-1\n\nFirst\n\n### More\n\nTyped\n" });
    await store.move(inGroup, inPersonal, "n-1", {});
    expect([stems.group, stems.personal].map((stem) => read(`${stem}.md`).includes("Typed"))).toEqual([false, true]);
  });

  it("shares no note that a conflict copy makes private, but does share the others", async () => {
    const copy = filesWith(copyOf(stems.personal), [noteOf("n-1", "First #private"), second]);
    const { store, notesAt } = openMemberStore(filesWith(stems.personal, [first, second]), copy);
    await expect(store.move(inPersonal, inGroup, "n-1", {})).rejects.toThrow("stays personal");
    await store.move(inPersonal, inGroup, "n-2", {});
    expect(await notesAt(stems.group)).toMatchObject([{ id: "n-2" }]);
  });
});

it.each<[string, (store: NoteStore) => Promise<unknown>]>([
  ["an addition", (store) => store.change(entry, personal, add(first))],
  ["an import", (store) => store.addTo(entry, personal, [first])],
  ["a move", (store) => store.move(inGroup, inPersonal, "n-1", {})],
  ["a private edit", (store) => store.change(entry, group, edit({ body: "First #private" }))],
])("%s that was interrupted after its first anchor is completed without a question", async (_, repeat) => {
  const [, anchors = ""] = Object.values(filesWith(stems.personal, [first]));
  const { store, notesAt } = openMemberStore(filesWith(stems.group, [first]), {
    [`${stems.personal}.anchors.json`]: anchors,
  });
  await repeat(store);
  expect([await notesAt(stems.personal), world.messages]).toMatchObject([[{ id: "n-1" }], []]);
});

describe("conflict copies", () => {
  const stemsOfCopies = [copyOf(stems.group), copyOf(stems.personal)];

  it.each([
    ["an edit", edit({ done: true }), ["n-1", "n-2"]],
    ["a deletion", remove("n-2"), ["n-1"]],
    ["a repeated deletion", remove("n-gone"), ["n-1", "n-2"]],
  ])("lose only a deleted note, and only in the group's folder: %s", async (_, change, kept) => {
    const all = [stems.group, stems.personal, ...stemsOfCopies].map((stem) => filesWith(stem, [first, second]));
    const { store, read } = openMemberStore(...all);
    await store.change(entry, group, change);
    const idsIn = (stem: string) => read(`${stem}.md`).match(/n-\d/g);
    expect(stemsOfCopies.map(idsIn)).toEqual([kept, ["n-1", "n-2"]]);
  });

  const anchorsCopy = `${stems.group}.anchors (conflicted copy 2027-01-05).json`;
  const quoting = { ...second, target: targets["public words"] };

  it("of the anchors alone lose the passage of a note that leaves the group", async () => {
    const files = filesWith(stems.group, [first, quoting]);
    const { store, disk, read } = openMemberStore(files, { [anchorsCopy]: files[`${stems.group}.anchors.json`]! });
    await store.move(inGroup, inPersonal, "n-2", {});
    expect(JSON.stringify(disk.textsUnder("/club"))).not.toContain("Oars");
    expect(anchoredIn(read(anchorsCopy))).toEqual(["n-1"]);
  });

  it.each([edit({ body: "Edited" }), remove("n-1")])(
    "give the file the anchors that only they have, before it takes the $kind",
    async (change) => {
      const [markdown = "", complete = ""] = Object.values(filesWith(stems.group, [first, quoting]));
      const files = { ...filesWith(stems.group, [first]), [`${stems.group}.md`]: markdown, [anchorsCopy]: complete };
      const { store, index, read } = openMemberStore(files);
      await index.notesOf(entry);
      await store.change(entry, group, change);
      expect(anchoredIn(read(`${stems.group}.anchors.json`))).toContain("n-2");
    },
  );
});

describe("a save", () => {
  const [markdown, anchors] = [`${stems.personal}.md`, `${stems.personal}.anchors.json`];

  /** Renames the Markdown file just after each of the first `count` attempts has located it. */
  async function startRenaming(count: number) {
    const opened = openMemberStore(filesWith(stems.personal, [first]));
    const { disk, index, read } = opened;
    await index.notesOf(entry);
    const names = [markdown];
    disk.beforeRequest = (request) => {
      if (request !== `readFile ${anchors}` || names.length > count) return;
      names.unshift(`/reader/spring/Name ${"ABCDE"[names.length]}.md`);
      disk.put(names[0]!, read(names[1]!), "unnoticed");
      disk.remove(names[1]!);
    };
    return { ...opened, names };
  }

  it.each([1, 2])("follows a file that is renamed %i times meanwhile", async (count) => {
    const { store, disk, read, names } = await startRenaming(count);
    await store.change(entry, personal, add(second));
    expect(disk.paths.filter((path) => path.endsWith(".md"))).toEqual([names[0]]);
    expect(read(names[0]!)).toMatch(/First.*Second/s);
  });

  it("follows a file that is renamed again just after a search has found it", async () => {
    const { store, index, disk, read } = openMemberStore(filesWith(stems.personal, [first]));
    await index.notesOf(entry);
    const [found, last] = ["/reader/Found.md", "/reader/Last.md"];
    const rename = (from: string, to: string): void => {
      disk.put(to, read(from), "unnoticed");
      disk.remove(from);
    };
    const search = store.troubles.searchBeforeSaving.bind(store.troubles);
    vi.spyOn(store.troubles, "searchBeforeSaving").mockImplementationOnce(async (...request) => {
      await search(...request);
      rename(found, last);
    });
    rename(markdown, found);
    await store.change(entry, personal, add(second));
    expect(disk.paths.filter((path) => path.endsWith(".md"))).toEqual([last]);
  });

  it("gives up on a file that keeps being renamed", async () => {
    const { store } = await startRenaming(4);
    await expect(store.change(entry, personal, add(second))).rejects.toThrow(FileMovedError);
  });

  it("is reported as failed if another program removes the edited note at once", async () => {
    const { store, index, disk, cache, read } = openMemberStore(filesWith(stems.personal, [first]));
    const readFile = index.readFile.bind(index);
    vi.spyOn(index, "readFile").mockImplementation(async (...request) => {
      if (read(markdown).includes("Edited")) {
        disk.put(markdown, "# Notes\n");
        await cache.revalidate();
      }
      return readFile(...request);
    });
    await expect(store.change(entry, personal, edit({ body: "Edited" }))).rejects.toThrow("another program removed it");
  });

  it("that fails keeps what another window has written to the anchors since", async () => {
    const { store, disk, read } = openMemberStore(filesWith(stems.personal, [first]));
    disk.beforeRequest = (request) => {
      if (request !== `write ${markdown}`) return;
      disk.put(anchors, read(anchors).replace("{", '{ "theirs": true,'));
      throw new Error("EIO: i/o error");
    };
    await expect(store.change(entry, personal, add(second))).rejects.toThrow("Could not save the note");
    expect(read(anchors)).toContain("theirs");
  });

  it("keeps the new note's anchor if its Markdown has arrived, although the write reports a failure", async () => {
    const { store, disk, read } = openMemberStore(filesWith(stems.personal, [first]));
    disk.beforeRequest = (request) => {
      if (request !== `write ${markdown}`) return;
      disk.put(markdown, filesWith(stems.personal, [first, second])[markdown]!);
      throw new Error("EIO: i/o error");
    };
    await expect(store.change(entry, personal, add(second))).rejects.toThrow("Could not save the note");
    expect(anchoredIn(read(anchors))).toEqual(["n-1", "n-2"]);
  });

  it("returns the note that it has edited", async () => {
    const { store } = openMemberStore(filesWith(stems.personal, [first, second]));
    const saved = await store.change(entry, personal, edit({ body: "Edited" }, "n-2"));
    expect(saved).toMatchObject({ id: "n-2", body: "Edited" });
  });

  it("counts as under way for as long as it writes", async () => {
    const { store, disk } = openMemberStore();
    const states = [store.isSaving];
    disk.beforeRequest = (request) => void (request === `write ${markdown}` && states.push(store.isSaving));
    await store.change(entry, personal, add(first));
    expect([...states, store.isSaving]).toEqual([false, true, false]);
  });

  it("shortens a passage without taking the rest for typed text, while another window writes anchors", async () => {
    const on = (exact: string) => ({ session: "s9", quote: { exact, prefix: "", suffix: "", start: 0 } });
    const [longer, shorter] = [on("Oars row the boats"), on("Oars row")];
    const { store, disk, read } = openMemberStore(filesWith(stems.personal, [{ ...first, target: longer }]));
    disk.changed.event(({ uri }) => {
      if (uri.path === anchors && !read(anchors).includes("theirs"))
        disk.put(anchors, read(anchors).replace("{\n", '{\n  "theirs": true,\n'));
    });
    const saved = await store.change(entry, personal, edit({ target: shorter }));
    expect(saved).toMatchObject({ body: "First", target: shorter });
  });

  it("takes the notes that are added at the same time along", async () => {
    const { store, disk, notesAt } = openMemberStore(filesWith(stems.personal, [first]));
    const notes = [2, 3, 4, 5].map((at) => noteOf(`n-${at}`, "More"));
    await Promise.all(notes.map((note) => store.change(entry, personal, add(note))));
    expect(await notesAt(stems.personal)).toHaveLength(5);
    expect(disk.requests.filter((request) => request === `write ${markdown}`).length).toBeLessThan(notes.length);
  });

  it("succeeds after the deletion of a note that had already gone", async () => {
    const { store } = openMemberStore(filesWith(stems.personal, [first]));
    await store.change(entry, personal, remove("n-gone"));
    expect(await store.change(entry, personal, add(second))).toMatchObject({ body: "Second" });
  });
});
