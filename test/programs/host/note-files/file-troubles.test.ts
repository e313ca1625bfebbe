// When a trouble with a notes file is reported, and that its repair loses nothing if the reader declines, if the files
// change in the meantime, or if there are several troubles. file-repairs.slow.test.ts has the plain ones.
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { FileRepairs } from "#programs/host/notes/file-repairs";
import { FileTroubles } from "#programs/host/notes/file-troubles";
import { withAnchorsFields } from "#reading/notes/anchors-file";
import type { NoteChange } from "#reading/notes/note-change";
import { addNotes, type NewNote } from "#reading/notes/notes";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { choosing, type Prompt } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { openBareStore } from "../fixtures/bare-store";
import { harbourEntry, secret, targets } from "../fixtures/harbour-notes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const personal = "/reader/spring/9-test";
const group = "/club/spring/9-test";
const copyMark = " [conflicted]";
const created = "2020-01-01T00:00:00.000Z";

const note = (body: string, more: Partial<NewNote> = {}): NewNote => ({
  id: `n-${body.toLowerCase()}`,
  kind: "note",
  done: false,
  target: targets["public words"],
  body,
  created,
  modified: created,
  ...more,
});
const [first, second, third] = [note("First"), note("Second"), note("Third")];

function textsOf(notes: readonly NewNote[], id = "spring/s9") {
  const empty = { markdown: `---\nidsrg: ${id}\n---\n\n# Notes\n`, anchors: "" };
  const { markdown, anchors } = addNotes(empty, harbourEntry.session, notes)!;
  return { markdown, anchors: withAnchorsFields(anchors, { id }) };
}

function pair(stem: string, notes: readonly NewNote[], id?: string): Record<string, string> {
  const { markdown, anchors } = textsOf(notes, id);
  return { [`${stem}.md`]: markdown, [`${stem}.anchors.json`]: anchors };
}

const anchorsAlone = (stem: string, notes = [first, second]) => ({ [`${stem}.anchors.json`]: textsOf(notes).anchors });
const conflict = "\n<<<<<<< ours\n## Note ^n-3\n\nOurs\n=======\n## Note ^n-4\n\nTheirs\n>>>>>>> theirs\n";
const settle = () => vi.advanceTimersByTimeAsync(5000);

async function start(texts: Readonly<Record<string, string>>) {
  const opened = openBareStore();
  const { disk, store, entry } = opened;
  onTestFinished(opened.close);
  for (const [path, text] of Object.entries(texts)) disk.put(path, text);
  await opened.cache.revalidate();
  for (const { markdown } of Object.values(opened.files))
    await store.index.search(store.index.folderOf(entry, markdown)!);
  const prompts: Prompt[] = [];
  /** `meanwhile` runs while the first prompt is showing, and `path` is the file that the reader locates. */
  const willChoose = (choices: readonly string[], { path = "", meanwhile = (): unknown => undefined } = {}): void => {
    prompts.length = 0;
    world.answer = async (labels, prompt) => {
      if (prompts.push(prompt) === 1) await meanwhile();
      return choosing(choices, { path })(labels, prompt);
    };
  };
  willChoose([]);
  return {
    ...opened,
    prompts,
    willChoose,
    /** Returns the messages that the state of the files causes. */
    report: async (...answers: Parameters<typeof willChoose>): Promise<readonly string[]> => {
      willChoose(...answers);
      await store.troubles.report(entry);
      await settle();
      return world.messages.splice(0);
    },
    add: (...notes: readonly NewNote[]) => store.addTo(entry, opened.files.personal, notes),
    bodies: async () => (await store.index.notesOf(entry)).map(({ body }) => body).toSorted(),
    onPrivateText: async () =>
      (await store.index.notesOf(entry)).flatMap(({ body, coveredBy }) => (coveredBy === "passage" ? body : [])),
    textAt: (path: string): string | undefined => disk.textsUnder("")[path.slice(1)],
  };
}

describe("a report", () => {
  const whole = textsOf([first, second]).markdown;
  const cut = { ...anchorsAlone(personal), [`${personal}.md`]: textsOf([first]).markdown };

  it.each<[string, Record<string, string>]>([
    ["a missing file", anchorsAlone(personal)],
    ["a Git conflict", { [`${personal}.md`]: whole + conflict }],
    ["a Git conflict beside a sound file", { ...pair(group, [third]), [`${personal}.md`]: whole + conflict }],
    ["a note in another file", { ...cut, "/reader/Essay.md": "## Note ^n-second\n\nSecond\n" }],
    ["a copy that has an absent note", { ...cut, [`${personal}${copyMark}.md`]: whole }],
  ])("of %s is one message, and changes nothing if it is dismissed", async (_, texts) => {
    const { report, disk } = await start(texts);
    const before = disk.textsUnder("");
    expect([(await report([])).length, disk.textsUnder("")]).toEqual([1, before]);
  });

  it("is not given for another member's file", async () => {
    const { report } = await start({ [`${group}.bo.md`]: textsOf([first], "spring/s9/bo").markdown + conflict });
    expect(await report([])).toEqual([]);
  });

  it("names only the new trouble when it replaces one of two", async () => {
    const copies = { [`${personal} 2.md`]: whole, [`${personal} 3.md`]: whole };
    const { report, disk } = await start({ ...pair(personal, [first, second]), ...copies });
    expect(await report([])).toHaveLength(2);
    disk.remove(`${personal} 3.md`);
    disk.put(`${personal} 4.md`, whole);
    await settle();
    expect(await report([])).toEqual([expect.stringMatching(/^“9-test 4.md” is a conflict copy of “9-test.md”/)]);
  });

  it("does not call a renamed file a copy of itself if only its new name was reported", async () => {
    const { report, disk, bodies } = await start(pair(personal, [first, second]));
    await bodies();
    vi.spyOn(disk.changed, "fire").mockReturnValueOnce();
    disk.remove(`${personal}.md`);
    disk.put("/reader/spring/Mine.md", whole);
    await settle();
    expect(await report([])).toEqual([]);
  });

  it("waits for a save, whose anchors come before its file, and is dropped when the window closes", async () => {
    const { store, cache, entry } = await start(anchorsAlone(personal));
    const saving = { index: store.index, isSaving: true };
    const [closed, open] = [new FileTroubles(fake(saving), cache), new FileTroubles(fake(saving), cache)];
    for (const troubles of [closed, open]) await troubles.report(entry);
    await settle();
    expect(world.messages).toEqual([]);
    closed.dispose();
    saving.isSaving = false;
    await settle();
    expect(world.messages).toEqual([expect.stringContaining("2 notes on “A test of time” is missing")]);
  });
});

describe("a save to a missing file", () => {
  const summaryAnchors = JSON.stringify({ version: 1, id: "spring/s9", summary: { source: "s9" } });
  const trash = "/trash/Mine.md";
  const lost = { ...anchorsAlone(personal), [trash]: textsOf([first, second]).markdown };

  it.each<[string, Record<string, string>, readonly string[], string]>([
    ["summary", { [`${personal}.anchors.json`]: summaryAnchors }, [], ""],
    ["2 notes", anchorsAlone(personal, [first, third]), [], ""],
    ["2 notes", lost, ["Locate"], ""],
    ["2 notes", lost, ["Locate"], trash],
  ])(
    "with the reader's %s is refused unless they have settled the matter (%#)",
    async (content, texts, choices, path) => {
      const { add, willChoose, prompts, textAt } = await start(texts);
      willChoose(choices, { path });
      await expect(add(third)).rejects.toThrow("“9-test.md” is missing");
      expect([prompts[0]?.title, prompts.map(({ kind }) => kind), textAt(`${personal}.md`)]).toEqual([
        expect.stringContaining(`your ${content} on`),
        ["dialog", ...choices.map(() => "open"), ...(path ? ["dialog"] : [])],
        undefined,
      ]);
    },
  );

  it("goes to the located file, which may have notes on private text", async () => {
    const notes = [first, note("Second", { target: targets["private words"] })];
    const { add, willChoose, bodies, onPrivateText } = await start({
      ...anchorsAlone(personal, notes),
      [trash]: textsOf(notes).markdown,
    });
    willChoose(["Locate", "Move It Back"], { path: trash });
    await add(third);
    expect([await bodies(), await onPrivateText()]).toEqual([["First", "Second", "Third"], ["Second"]]);
  });

  it.each(["/reader/Mine.md", trash])("notices a move to %s that no watcher has reported", async (path) => {
    const { add, disk, bodies, willChoose } = await start(pair(personal, [first, second]));
    await bodies();
    disk.put(path, lost[trash], "unnoticed");
    vi.spyOn(disk.changed, "fire").mockReturnValueOnce();
    disk.remove(`${personal}.md`);
    willChoose(["Locate", "Move It Back"], { path });
    await add(third);
    expect(await bodies()).toEqual(["First", "Second", "Third"]);
  });

  it.each([
    ["only its own anchor is left of a failed attempt", anchorsAlone(personal, [third])],
    ["the missing file is another folder's", anchorsAlone(group)],
  ])("asks nothing if %s", async (_, texts) => {
    const { add, prompts, bodies } = await start(texts);
    await add(third);
    expect([prompts, await bodies()]).toEqual([[], ["Third"]]);
  });
});

describe("the repair of a missing file", () => {
  const { markdown, anchors } = textsOf([first, second]);

  it("starts a file with a title and the paper's details, and keeps the anchors", async () => {
    const properties = { title: 'title: "One"' };
    const { report, textAt } = await start({
      [`${personal}.anchors.json`]: withAnchorsFields(anchors, { properties }),
    });
    await report(["Start a New File"]);
    expect([textAt(`${personal}.md`), textAt(`${personal}.anchors.json`)]).toEqual([
      expect.stringMatching(/^title: "One"$[^]*^# Notes on/m),
      expect.stringContaining("n-second"),
    ]);
  });

  it("does not overwrite a file that has returned unnoticed", async () => {
    const { report, disk, bodies } = await start(anchorsAlone(personal));
    await report(["Start a New File"], { meanwhile: () => disk.put(`${personal}.md`, markdown, "unnoticed") });
    expect(await bodies()).toEqual(["First", "Second"]);
  });

  it.each([
    ["alone", {}],
    ["while another is still missing", anchorsAlone("/former/spring/9-test", [third])],
  ])("starts no second file if the first has returned under a new name, %s", async (_, others) => {
    const { store, entry, disk, textAt } = await start({ ...anchorsAlone(group), ...others });
    world.answer = async (_labels, { title }) => {
      if (!title?.includes("2 notes")) return undefined;
      disk.put("/club/spring/Mine.md", markdown);
      await new Promise((resolve) => setTimeout(resolve, 100));
      return "Start a New File";
    };
    await store.troubles.report(entry);
    await settle();
    expect(textAt(`${group}.md`)).toBeUndefined();
  });

  it.each([
    ["/trash/Mine.md", /has a note on private text/, []],
    ["/club/archive/Mine.md", /is missing/, ["First", "Second"]],
  ])("takes %s, with a note on private text, only if the group has it already", async (path, message, expected) => {
    const notes = [first, note("Second", { target: targets["private words"] })];
    const { report, disk, bodies, onPrivateText, textAt } = await start(anchorsAlone(group, notes));
    const meanwhile = () => disk.put(path, textsOf(notes).markdown, "unnoticed");
    expect((await report(["Locate", "Move It Back"], { path, meanwhile })).at(-1)).toMatch(message);
    expect([await bodies(), textAt(path)]).toEqual([expected, expect.stringContaining(secret)]);
    expect(await onPrivateText()).toEqual(expected.slice(1));
  });

  it("moves a personal file back to the folder in which it was last seen", async () => {
    const { report, disk, textAt } = await start({ ...anchorsAlone(personal), "/reader/Papers/Old.md": markdown });
    await report([]);
    disk.put("/trash/Mine.md", markdown);
    disk.remove("/reader/Papers/Old.md");
    await settle();
    await report(["Locate", "Move It Back"], { path: "/trash/Mine.md" });
    expect(textAt("/reader/Papers/Mine.md")).toContain("Second");
  });
});

describe("merging a Git conflict", () => {
  const path = `${personal}.md`;
  const conflicted = textsOf([first]).markdown + conflict;

  it("says where the notes went", async () => {
    const { report } = await start({ [path]: conflicted });
    expect((await report(["Merge"])).slice(1)).toEqual([expect.stringMatching(/^Merged into “9-test.md”. The copy/)]);
  });

  it("does nothing if the reader has resolved it in the meantime", async () => {
    const { report, disk } = await start({ [path]: conflicted });
    expect(await report(["Merge"], { meanwhile: () => disk.put(path, "Resolved") })).toHaveLength(1);
    expect(disk.textsUnder("/reader")).toEqual({ "spring/9-test.md": "Resolved" });
  });

  it("keeps an edit that arrives during the merge", async () => {
    const { report, disk, textAt } = await start({ [path]: conflicted });
    disk.beforeRequest = (request) => {
      if (!request.includes("Git conflict")) return;
      disk.beforeRequest = () => {};
      disk.put(path, `${conflicted}\nLater\n`);
    };
    await report(["Merge"]);
    expect(textAt(path)).toContain("Later");
  });
});

describe("a note that one computer has deleted", () => {
  const [markdown, anchors] = [`${personal}.md`, `${personal}.anchors.json`];
  const asCopy = (path: string): string => path.replace(personal, personal + copyMark);

  /** Returns the files of a computer that has deleted the second of two notes, and perhaps undone that. */
  async function afterDeleting(isUndone = false): Promise<Record<string, string>> {
    const { store, entry, files, textAt } = await start(pair(personal, [first, second]));
    await store.change(entry, files.personal, { kind: "delete", id: second.id });
    if (isUndone) await store.change(entry, files.personal, { kind: "add", note: second });
    return { [markdown]: textAt(markdown)!, [anchors]: textAt(anchors)! };
  }

  it.each([
    ["neither file", []],
    ["both files", [markdown, anchors]],
    ["only its Markdown", [markdown]],
    ["only its anchors", [anchors]],
  ])("stays deleted if that computer loses the conflict on %s", async (_, lost) => {
    const [deleting, other] = [await afterDeleting(), pair(personal, [first, second, third])];
    const sides = [markdown, anchors].flatMap((path) => {
      const [winner, loser] = lost.includes(path) ? [other, deleting] : [deleting, other];
      return [
        [path, winner[path]],
        [asCopy(path), loser[path]],
      ];
    });
    const { report, bodies } = await start(Object.fromEntries(sides));
    expect((await report(["Merge"])).at(-1)).toMatch(/^Merged into “9-test.md”. The copy/);
    expect([await bodies(), await report([])]).toEqual([["First", "Third"], []]);
  });

  it("stays deleted after a Git conflict in both files", async () => {
    const [ours, theirs] = [await afterDeleting(), pair(personal, [first, second, third])];
    const both = (path: string) => [path, `<<<<<<< ours\n${ours[path]}=======\n${theirs[path]}>>>>>>> theirs\n`];
    const { report, bodies } = await start(Object.fromEntries([markdown, anchors].map(both)));
    await report(["Merge"]);
    expect(await bodies()).toEqual(["First", "Third"]);
  });

  it("returns if the other computer has written more in it", async () => {
    const edited = pair(personal + copyMark, [first, { ...second, body: "Second thoughts" }]);
    const { report, bodies } = await start({ ...(await afterDeleting()), ...edited });
    await report(["Merge"]);
    expect(await bodies()).toEqual(["First", "Second thoughts"]);
  });

  /** Returns the files after further changes to them. */
  async function afterChanges(texts: Record<string, string>, ...changes: readonly NoteChange[]) {
    const { store, entry, files, textAt } = await start(texts);
    for (const change of changes) await store.change(entry, files.personal, change);
    return { [markdown]: textAt(markdown)!, [anchors]: textAt(anchors)! };
  }

  type Texts = Record<string, string>;
  const withCopy = (winner: Texts, loser: Texts): Texts => ({
    ...winner,
    ...Object.fromEntries([markdown, anchors].map((path) => [asCopy(path), loser[path]!])),
  });
  const inGit = (ours: Texts, theirs: Texts): Texts =>
    Object.fromEntries(
      [markdown, anchors].map((path) => [path, `<<<<<<< ours\n${ours[path]}=======\n${theirs[path]}>>>>>>> theirs\n`]),
    );

  describe.each([
    ["a conflict copy", withCopy],
    ["a Git conflict", inGit],
  ])("in %s", (_, conflictOf) => {
    async function expectMerged(one: Texts, other: Texts, expected: readonly string[]): Promise<void> {
      for (const texts of [conflictOf(one, other), conflictOf(other, one)]) {
        const { report, bodies } = await start(texts);
        await report(["Merge"]);
        expect(await bodies()).toEqual(expected);
      }
    }

    it.each([
      ["at once", () => afterDeleting(true)],
      ["after a restart", async () => afterChanges(await afterDeleting(), { kind: "add", note: second })],
    ])("stays if it was restored %s, although the other computer has its tombstone", async (_when, restore) => {
      const stale = await afterChanges(await afterDeleting(), { kind: "add", note: third });
      await expectMerged(await restore(), stale, ["First", "Second", "Third"]);
    });

    it("stays deleted if it was restored and then deleted again", async () => {
      const restored = await afterDeleting(true);
      const deleted = await afterChanges(restored, { kind: "delete", id: second.id });
      await expectMerged(deleted, await afterChanges(restored, { kind: "add", note: third }), ["First", "Third"]);
    });
  });

  it("is not deleted again once that has been undone", async () => {
    const { report, bodies } = await start({ ...(await afterDeleting(true)), ...pair(personal + copyMark, [third]) });
    await report(["Merge"]);
    expect(await bodies()).toEqual(["First", "Second", "Third"]);
  });
});

describe("merging a copy", () => {
  const extended = (each: NewNote, more: string): NewNote => ({ ...each, body: `${each.body}\n\n${more}` });
  const copyOf = (stem: string, ...notes: readonly NewNote[]) => pair(stem + copyMark, notes);

  it("changes only its original, and keeps each new note's time or gives it one", async () => {
    const shared = pair(group, [first]);
    const { markdown, anchors } = textsOf([extended(first, "More"), second]);
    const { report, store, entry, textAt } = await start({
      ...shared,
      ...pair(personal, [first]),
      [`${personal}${copyMark}.md`]: `${markdown}\n## Note ^n-typed\n\nTyped\n`,
      [`${personal}${copyMark}.anchors.json`]: anchors,
    });
    await report(["Merge"]);
    const { notes } = (await store.index.filesOf(entry)).at(-1)!;
    expect(Object.fromEntries(notes.map((each) => [each.body, each.created]))).toEqual({
      "First\n\nMore": created,
      Second: created,
      Typed: expect.stringMatching(/^\d{4}-/),
    });
    expect(textAt(`${group}.md`)?.includes("More")).toBe(false);
  });

  it("follows the notes that a private copy sends to the personal folder", async () => {
    const { report, disk, textAt } = await start({
      ...pair(group, [first, second, third]),
      ...copyOf(group, extended(first, `${secret} one #private`), extended(second, `${secret} two #private`)),
      ...pair(personal, [note("Mine")]),
    });
    await report(["Merge"]);
    expect([
      textAt(`${personal}.md`)
        ?.match(/First|Second|Third|SECRET \w+/g)
        ?.toSorted(),
      JSON.stringify(disk.textsUnder("/club")).match(/First|Second|Third|SECRET/g),
    ]).toEqual([["First", `${secret} one`, `${secret} two`, "Second"], ["Third"]]);
  });

  it("ticks a to-do where it is after the merge has moved it to the personal folder", async () => {
    const todo = note("Second", { kind: "todo", body: "Second #private" });
    const { report, store, entry } = await start({
      ...pair(group, [first, todo, third]),
      ...copyOf(group, extended(first, "#private"), { ...todo, done: true }),
      ...pair(personal, [note("Mine")]),
    });
    expect((await report(["Merge"])).at(-1)).toMatch(/^Merged into/);
    const files = await store.index.filesOf(entry);
    expect(files.map(({ notes }) => notes.filter(({ id }) => id === todo.id).map(({ done }) => done))).toEqual([
      [],
      [true],
    ]);
  });

  it("of the anchors adds no text, whatever their name", async () => {
    const stem = `${personal}.mdx`;
    const { report, bodies } = await start({
      ...pair(stem, [first]),
      [`${stem}.anchors 2.json`]: textsOf([first]).anchors,
    });
    expect([(await report(["Merge"]))[0], await bodies()]).toEqual([
      expect.stringContaining("is a conflict copy of “9-test.mdx.anchors.json”"),
      ["First"],
    ]);
  });

  it("from another folder keeps its pictures' links working", async () => {
    const pictured = note("Second", { body: "![](../../pictures/n-second.pasted.png)" });
    const { report, bodies } = await start({
      ...pair(personal, [first]),
      ...pair("/reader/old/spring/9-test", [first, pictured]),
    });
    await report(["Merge"]);
    expect(await bodies()).toEqual(["![](../pictures/n-second.pasted.png)", "First"]);
  });

  it("takes the copy that the reader chose, and leaves the anchors that another needs", async () => {
    const { store, entry, disk, bodies } = await start({
      ...pair(personal, [first]),
      [`${personal} 2.md`]: textsOf([first, second]).markdown,
      [`${personal} 3.md`]: textsOf([first, third]).markdown,
      [`${personal}.anchors 2.json`]: textsOf([first, second, third]).anchors,
    });
    world.answer = (_, { title }) => (title?.startsWith("“9-test 3.md”") ? "Merge" : undefined);
    await store.troubles.report(entry);
    await settle();
    expect([await bodies(), Object.keys(disk.textsUnder("/reader/spring")).toSorted()]).toEqual([
      ["First", "Third"],
      ["9-test 2.md", "9-test.anchors 2.json", "9-test.anchors.json", "9-test.md"],
    ]);
  });

  it("counts only the notes that gained text, and warns of a line that it could not merge", async () => {
    const todo = note("Second", { kind: "todo" });
    const copy = textsOf([extended(first, "More"), { ...todo, done: true }]).markdown;
    const withSummary = (text: string, summary: string): string => text.replace("# Notes\n", `$&\n${summary}\n`);
    const { report } = await start({
      ...anchorsAlone(personal, [first, todo]),
      [`${personal}.md`]: withSummary(textsOf([first, todo]).markdown, "Gist"),
      [`${personal}${copyMark}.md`]: withSummary(copy, "Gist\n\nAfterthought").replace("Oars row", "Oars splash"),
    });
    expect((await report(["Merge"])).at(-1)).toMatch(/^Merged, except for 1 edited line, .*splash.*\. 1 note gained/);
  });

  it("restores an original that has just been deleted", async () => {
    const { store, cache, entry, files, bodies } = await start({ "/trash/Copy.md": textsOf([first]).markdown });
    const copy = { file: Uri.file("/trash/Copy.md"), anchors: [], original: files.personal };
    await new FileRepairs(store, cache).mergeCopy(entry, copy);
    expect(await bodies()).toEqual(["First"]);
  });
});

it.each([
  ["Copy Back", ["Second"]],
  ["Leave There", []],
])("%s takes nothing else from an essay, and parts the link to it from the note above", async (choice, copied) => {
  const above = note("First", { body: "First\n\n---\n\nMore" });
  const { report, store, entry, textAt } = await start({
    ...anchorsAlone(group, [above, second]),
    [`${group}.md`]: `${textsOf([above]).markdown}\n![[Essay]]\n`,
    "/club/Essay.md": "## Note ^n-second\n\nSecond\n\n## Note ^n-other\n\nUnrelated\n",
  });
  await report([choice]);
  const notes = (await store.index.notesOf(entry)).filter(({ answers }) => answers !== "summary");
  expect([notes.map(({ body }) => body).toSorted(), textAt(`${group}.md`)]).toEqual([
    [above.body, ...copied],
    expect.stringContaining("![[Essay]]"),
  ]);
});
