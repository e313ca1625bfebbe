// Which file stores a page's note, and how the note moves between the reader's folder and the group's.
import { describe, expect, it, vi } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { type AddedNote, inverseChange, type NoteChange } from "#reading/notes/note-change";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { publicNotes } from "#reading/publishing/public-notes";
import { world } from "#test/support/stand-in/vscode";
import {
  type BareLibrary,
  boats,
  boatsSession,
  bosNotes,
  citing,
  groupNotes,
  guide,
  guideNotes,
  home,
  loose,
  myPapers,
  oars,
  onPdf,
  openLibrary,
  ownPdf,
  pdfNotes,
  pdfSaying,
  quoting,
  reading,
  reopen,
  saved,
  secondSession,
  secondSessionFile,
  sessionFile,
  sessionNotes,
  sessionText,
  summary,
  typed,
} from "../fixtures/bare-library";
import { movedFiles } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const personal = { audience: "personal" } as const;
const shared = { audience: "group" } as const;
const anchorsOf = (path: string): string => path.replace(/md$/, "anchors.json");
/** A version of note n-1. */
const copy = (body: string): string => typed(body, { id: "n-1" });

/** The reader's own PDF on the session's paper has a notes file already. */
const openWithPdf = (files = {}) =>
  openLibrary({ files: { ...ownPdf, [pdfNotes]: onPdf(typed("First", { cites: "mine" })), ...files } });

describe("a new note", () => {
  it("goes to the group, or to the paper's one personal file, or stays with its session", async () => {
    const { session, pdf, add, where, gathered } = await openWithPdf();
    const cases = [
      [session, citing("boats", "ByDefault"), groupNotes],
      [session, citing("boats", "Cited", personal), pdfNotes],
      [session, citing("boats", "Tagged #private", shared), pdfNotes],
      [session, summary("Gist", personal), pdfNotes],
      [session, loose("Loose", personal), sessionNotes],
      [pdf, citing("mine", "InItsTab"), pdfNotes],
      [pdf, citing("mine", "Offered", shared), groupNotes],
      [pdf, loose("OnNoPage", shared), pdfNotes],
    ] as const;
    for (const [page, note, file] of cases) {
      const { audience } = await add(page, note);
      expect([note.body, where(note.body), audience === "group"]).toEqual([note.body, [file], file === groupNotes]);
    }
    const citedOn = async (page: typeof pdf) =>
      new Set((await gathered.all(page)).flatMap(({ citation }) => citation?.reading ?? []));
    expect([await citedOn(session), await citedOn(pdf)]).toEqual([new Set(["boats"]), new Set(["mine"])]);
    const destinations = [await gathered.destination(session), await gathered.destination(pdf)];
    expect(destinations.map(({ files }) => files.markdown.path)).toEqual([groupNotes, pdfNotes]);
  });

  it("on a PDF goes to its built-in guide's file, unless it is on no page", async () => {
    const { pdf, add, where } = await openLibrary({ files: { ...guide, ...ownPdf } });
    await add(pdf, citing("mine", "Cited"));
    await add(pdf, loose("Loose"));
    expect(["Cited", "Loose"].map(where)).toEqual([[guideNotes], [pdfNotes]]);
  });

  it.each<[string, string, AddedNote]>([
    ["the summary of two papers", boatsSession("", reading("oars", oars)), summary("Words", personal)],
    ["the summary of no paper", sessionText("s1", "Boats", []), summary("Words", personal)],
    [
      "on a private reading, which only its session knows",
      sessionText("s1", "Boats", [reading("oars", oars), reading("boats", boats, { private: true })]),
      citing("boats", "Words", personal),
    ],
  ])("stays with its session if it is %s", async (_, text, note) => {
    const { session, add, where } = await openWithPdf({ [sessionFile]: text });
    await add(session, note);
    expect(where("Words")).toEqual([sessionNotes]);
  });

  describe.each([
    ["is still tagged", (whole: string) => ({ [sessionFile]: whole })],
    ["has moved", (whole: string, shown: string) => movedFiles(whole.replaceAll(" #private", ""), shown)],
  ])("on what is private and %s", (_, filesOf) => {
    const text = "Oars row the boats across the bay.";
    const shown = sessionText("s1", "Boats", [reading("oars", oars)], text);

    it.each([
      ["a passage", `${shown}\nThe rent is overdue again. #private\n`, quoting("The rent is overdue", "Words", shared)],
      [
        "a reading",
        sessionText("s1", "Boats", [reading("oars", oars), reading("boats", `${boats} #private`)], text),
        citing("boats", "Words", shared),
      ],
    ])("stays with its session, and is neither shared nor exported: %s", async (_what, whole, note) => {
      const { session, gathered, add, edit, where } = await openWithPdf(filesOf(whole, shown));
      await add(session, note);
      await expect(edit(session, note.id, shared)).rejects.toThrow("stays personal");
      expect(where("Words")).toEqual([sessionNotes]);
      expect(publicNotes(await gathered.all(session)).map(({ id }) => id)).not.toContain(note.id);
    });
  });

  it("is shared only once the member has given a name, and later notes stay personal", async () => {
    const { session, add, where } = await openLibrary({ isShared: false, member: "" });
    await expect(add(session, loose("First", shared))).rejects.toThrow("needs your name");
    world.answer = () => "ada";
    await add(session, loose("Second", shared));
    await add(session, loose("Third"));
    expect(["First", "Second", "Third"].map(where)).toEqual([[], [groupNotes], [sessionNotes]]);
  });

  it("keeps the link to its picture, whether written or imported, if the paper's file has been moved", async () => {
    const moved = `${home}/pdfs/harbours/${boats}.md`;
    const files = { ...ownPdf, [moved]: onPdf("Gist\n") };
    const { session, add, gathered, read } = await openLibrary({ files });
    await add(session, citing("boats", "Written ![](../pictures/n-a.pasted.png)", personal));
    await gathered.addAll(session, [saved(citing("boats", "Imported ![](../pictures/n-b.pasted.png)"))]);
    expect(read(moved).match(/\w+ !.*/g)).toEqual([
      "Written ![](../../pictures/n-a.pasted.png)",
      "Imported ![](../../pictures/n-b.pasted.png)",
    ]);
  });
});

describe("imported notes", () => {
  it("are personal, each in the file of its paper or session, and are added only once", async () => {
    const { session, gathered, where, pdf } = await openWithPdf({ [groupNotes]: typed("Known") });
    const notes = [citing("boats", "Cited", shared), loose("Known"), loose("Loose")].map(saved);
    expect([await gathered.addAll(session, notes), await gathered.addAll(session, notes)]).toEqual([2, 0]);
    expect(["Cited", "Known", "Loose"].map(where)).toEqual([[pdfNotes], [groupNotes], [sessionNotes]]);
    expect((await gathered.all(pdf)).find(({ body }) => body === "Cited")?.citation?.reading).toBe("mine");
  });

  it("add their PDF to My papers, unless there are none", async () => {
    const { viewPdf, gathered, library } = await openLibrary();
    const pdf = await viewPdf();
    await gathered.addAll(pdf, []);
    expect(await library.standalone()).toEqual([]);
    await gathered.addAll(pdf, [saved(citing("mine", "Cited"))]);
    expect(await library.standalone()).toHaveLength(1);
  });
});

it("an edit to a note that is gone is refused, and its deletion succeeds", async () => {
  const { session, edit, gathered } = await openLibrary({ files: { [groupNotes]: typed("Another") } });
  for (const fields of [{ body: "New" }, personal, shared])
    await expect(edit(session, "n-gone", fields)).rejects.toThrow("no longer exists");
  expect(await gathered.change(session, { kind: "delete", id: "n-gone" })).toBeUndefined();
});

describe("an edit to a summary whose file has been renamed since the page was sent it", () => {
  const base = { kind: "note", body: "Old" } as const;
  const stale = { kind: "edit", id: "n-summary-former", fields: { body: "New" }, base } as const;

  it("reaches the reader's only summary", async () => {
    const files = { [sessionNotes]: `Old\n\n${typed("Note")}`, [bosNotes]: "Bo's\n" };
    const { session, gathered, shown } = await openLibrary({ files });
    await gathered.change(session, stale);
    expect(await shown(session)).toEqual(["New: personal", "Bo's: group", "Note: personal"]);
  });

  it.each<[string, Record<string, string>, NoteChange]>([
    ["the reader has two summaries", { [sessionNotes]: "Old\n", [groupNotes]: "Shared\n" }, stale],
    ["only another member has one", { [bosNotes]: "Old\n" }, stale],
    ["it has no base to merge from", { [sessionNotes]: "Old\n" }, { ...stale, base: undefined }],
    ["it is in fact to a note", { [sessionNotes]: "Old\n" }, { ...stale, id: "n-gone" }],
  ])("is refused if %s", async (_, files, change) => {
    const { session, gathered, where } = await openLibrary({ files });
    await expect(gathered.change(session, change)).rejects.toThrow("no longer exists");
    expect(where("New")).toEqual([]);
  });

  it("is not assumed when the summary is another member's", async () => {
    const { session, gathered, read } = await openLibrary({ files: { [sessionNotes]: "Mine\n", [bosNotes]: "Old\n" } });
    const { id } = (await gathered.all(session)).find(({ author }) => author === "bo")!;
    await Promise.allSettled([gathered.change(session, { ...stale, id })]);
    expect(read(sessionNotes)).toBe("Mine\n");
  });
});

describe("undoing a deletion", () => {
  async function deleteAndUndo({ gathered, session, add }: BareLibrary, id: string): Promise<void> {
    const before = (await gathered.all(session)).find((note) => note.id === id);
    const deletion = { kind: "delete", id, seenBody: before?.body } as const;
    expect(await gathered.change(session, deletion)).toBeUndefined();
    await add(session, loose("Meanwhile", personal));
    await gathered.change(session, inverseChange(deletion, before));
  }

  it("returns a note to the personal file, although the group had a copy", async () => {
    const window = await openLibrary({ files: { [groupNotes]: copy("Mild"), [sessionNotes]: copy("Mild, frank") } });
    await deleteAndUndo(window, "n-1");
    expect(["Mild", "frank"].map(window.where)).toEqual([[sessionNotes], [sessionNotes]]);
  });

  it("does not repeat the end of an earlier release's note, which the deletion left in the file", async () => {
    const earlier = await openLibrary();
    await earlier.add(earlier.session, loose("Mine", personal));
    earlier.disk.put(sessionNotes, `${earlier.read(sessionNotes)}\n### Part\n\nKept\n`);
    earlier.disk.put(anchorsOf(sessionNotes), earlier.read(anchorsOf(sessionNotes)).replace(/"ownBlocks":\[\],/, ""));
    const window = await reopen(earlier);
    await deleteAndUndo(window, "n-mine");
    expect(
      window
        .read(sessionNotes)
        .match(/Mine|Kept/g)
        ?.toSorted(),
    ).toEqual(["Kept", "Mine"]);
  });

  it("is not assumed for a note that another page deleted", async () => {
    const { session, store, library, add, edit, where } = await openLibrary({ files: { [groupNotes]: copy("Mild") } });
    await edit(session, "n-1", { body: "Milder" });
    await new GatheredNotes(store, library).change(session, { kind: "delete", id: "n-1" });
    await add(session, loose("Frank", { id: "n-1", ...personal }));
    expect(where("Frank")).toEqual([sessionNotes]);
  });
});

describe("changing a note's audience", () => {
  it("never writes the text of its personal side to the group's folder", async () => {
    const { pdf, session, add, edit, shown, where, disk, gathered } = await openLibrary({ files: ownPdf });
    const leaks: string[] = [];
    const inClub = (words: string) => Object.values(disk.textsUnder("/club")).filter((text) => text.includes(words));
    disk.changed.event(() => leaks.push(...inClub("SECRET")));
    const { created } = await add(pdf, citing("mine", "SECRET", { id: "n-first" }));
    expect(await edit(pdf, "n-first", { body: "Polite", ...shared })).toMatchObject({ ...shared, created });
    expect(where("Polite")).toEqual([groupNotes]);
    expect(await gathered.all(session)).toMatchObject([{ citation: { reading: "boats" } }]);
    expect(await edit(pdf, "n-first", { body: "SECRET again", ...personal })).toMatchObject(personal);
    expect(inClub("the tide")).toEqual([]);
    expect([leaks, where("the tide"), await shown(pdf)]).toEqual([[], [pdfNotes], ["SECRET again: personal"]]);
  });

  it("to personal files it with its paper or its own session, and moves no other note", async () => {
    const { session, entryOf, add, edit, where, gathered } = await openWithPdf({
      ...secondSession,
      [groupNotes]: `Gist\n\n${typed("Cited", { cites: "boats" })}${typed("Stays")}`,
    });
    await add(session, quoting("Oars row", "Quoted"));
    const gist = (await gathered.all(session))[0]!;
    const second = await entryOf("s2");
    for (const id of ["n-cited", "n-quoted", gist.id]) expect(await edit(second, id, personal)).toMatchObject(personal);
    expect(["Cited", "Quoted", "Gist", "Stays"].map(where)).toEqual([
      [pdfNotes],
      [sessionNotes],
      [pdfNotes],
      [groupNotes],
    ]);
  });

  it("to personal gathers the text of each of the reader's copies, and leaves another member's", async () => {
    const { session, edit, where } = await openLibrary({
      files: {
        ...secondSession,
        [groupNotes]: copy("One"),
        "/club/notes/spring/1-boats.md": copy("Two"),
        [bosNotes]: copy("Bo's"),
        [`${home}/spring (club)/2-more.md`]: copy("Own"),
      },
    });
    await edit(session, "n-1", personal);
    const own = [`${home}/spring (club)/2-more.md`];
    expect(["One", "Two", "Own", "Bo's"].map(where)).toEqual([own, own, own, [bosNotes]]);
  });

  it.each([
    ["a private note takes the other private ones along", "n-one", [[sessionNotes], [sessionNotes], [groupNotes]]],
    ["an open note leaves alone", "n-open", [[groupNotes], [groupNotes], [sessionNotes]]],
  ])("to personal, %s", async (_, id, expected) => {
    const text = typed("One #private") + typed("Two #private") + typed("Open");
    const { session, edit, where } = await openLibrary({ files: { [groupNotes]: text } });
    expect(await edit(session, id, personal)).toMatchObject({ id, ...personal });
    expect(["One", "Two", "Open"].map(where)).toEqual(expected);
  });

  it("to personal takes a note along with the private text below it, and the others stay held back", async () => {
    const text = `${typed("One")}### Doubts #private\n\n${typed("Two")}`;
    const { session, gathered, edit, read, where } = await openLibrary({ files: { [groupNotes]: text } });
    await edit(session, "n-one", personal);
    expect(["One", "Doubts", "Two"].map(where)).toEqual([[sessionNotes], [sessionNotes], [groupNotes]]);
    expect(read(groupNotes)).not.toContain("n-one");
    const notes = await gathered.all(session);
    expect([notes.find(({ id }) => id === "n-two")?.coveredBy, publicNotes(notes)]).toEqual(["other mark", []]);
  });

  it("to personal takes a summary that may continue a private note, although that note's id is a duplicate", async () => {
    const text = `${copy("One")}${copy("Two #private")}## Later\n\nDoubts\n`;
    const { session, gathered, edit, where } = await openLibrary({ files: { [groupNotes]: text } });
    const gist = (await gathered.all(session)).find(({ body }) => body.includes("Doubts"))!;
    await edit(session, gist.id, personal);
    expect(where("Doubts")).toEqual([sessionNotes]);
  });

  it("to personal saves the edit to a private summary in its new file", async () => {
    const { session, gathered, edit, shown } = await openLibrary({ files: { [groupNotes]: "Gist #private\n" } });
    await edit(session, (await gathered.all(session))[0]!.id, { body: "Revised", ...personal });
    expect(await shown(session)).toEqual(["Revised: personal"]);
  });

  it("to the group leaves a note where it is if another session has shared it", async () => {
    const { entryOf, edit, where } = await openLibrary({
      files: { ...secondSession, [groupNotes]: typed("Cited", { cites: "boats" }) },
    });
    expect(await edit(await entryOf("s2"), "n-cited", shared)).toMatchObject({ citation: { reading: "again" } });
    expect(where("Cited")).toEqual([groupNotes]);
  });

  it("to the group takes another session's note on the paper, but not one on that session's text", async () => {
    const { session, entryOf, add, edit, where } = await openLibrary({
      files: { [secondSessionFile]: sessionText("s2", "More", [reading("again", boats)], "Unseen words.") },
      isShared: false,
    });
    for (const note of [citing("again", "Cited"), quoting("Unseen words", "Quoted")])
      await add(await entryOf("s2"), note);
    await edit(session, "n-cited", shared);
    await expect(edit(session, "n-quoted", shared)).rejects.toThrow("stays personal");
    expect(["Cited", "Quoted"].map(where)).toEqual([[groupNotes], [`${home}/spring (club)/2-more.md`]]);
  });

  it("to the group is refused if the note is deleted while its edit is saved", async () => {
    const { session, edit, store, where } = await openLibrary({ files: { [sessionNotes]: copy("Mine") } });
    const change = store.change.bind(store);
    vi.spyOn(store, "change").mockImplementationOnce((entry, files) =>
      change(entry, files, { kind: "delete", id: "n-1" }),
    );
    await expect(edit(session, "n-1", shared)).rejects.toThrow("no longer exists");
    expect(where("Mine")).toEqual([]);
  });
});

describe("a notes file", () => {
  const hasKey = (text: string): boolean => text.includes("citekey:");

  it("links to the PDF only if it is personal, and records its fingerprint, even once its session is gone", async () => {
    const { session, add, edit, read, setSession, viewPdf } = await openLibrary();
    await add(session, citing("boats", "Ours"));
    await add(session, citing("boats", "Mine", personal));
    const details = () =>
      [groupNotes, sessionNotes].map((file) => [
        /^pdf: .*/m.exec(read(file))?.[0],
        read(anchorsOf(file)).includes(fingerprintOfBytes(Buffer.from(pdfSaying(boats)))),
      ]);
    const expected = [
      [undefined, true],
      [expect.stringContaining("file:///club/boats.pdf"), true],
    ];
    expect(details()).toEqual(expected);
    await setSession(undefined);
    await edit(await viewPdf(), "n-mine", { body: "Revised" });
    expect([details(), read(sessionNotes)]).toEqual([expected, expect.stringContaining("Revised")]);
  });

  it.each<[string, boolean, (window: BareLibrary) => Promise<unknown>]>([
    ["their own PDF of it", false, ({ add, pdf }) => add(pdf, loose("Other"))],
    ["another session on it", false, async ({ add, entryOf }) => add(await entryOf("s2"), loose("Other", personal))],
    ["it in the group's folder", true, ({ add, session }) => add(session, loose("Other"))],
    ["its further reading", true, async ({ add, entryOf }) => add(await entryOf("oars"), loose("Other"))],
    [
      "a session without readings",
      true,
      async ({ add, entryOf }) => add(await entryOf("s3"), loose("Other", personal)),
    ],
  ])("is given the paper's citation key, after the reader's notes on %s: %s", async (_, expected, writeOther) => {
    const window = await openLibrary({
      files: {
        [sessionFile]: sessionText(
          "s1",
          "Boats",
          [reading("oars", oars, { role: "related" }), reading("boats", boats)],
          "",
          "paper: boats",
        ),
        ...secondSession,
        ...myPapers({ mine: { title: boats }, oars: { title: oars } }),
        "/club/sessions/spring/3-picnic.md": sessionText("s3", "Picnic", []),
      },
    });
    await writeOther(window);
    await window.add(window.session, loose("Mine", personal));
    expect(hasKey(window.read(sessionNotes))).toBe(expected);
  });

  it("on a PDF yields the citation key to a session's file, but not to another PDF's", async () => {
    const twin = { title: oars, confirmed: true };
    const files = myPapers({ mine: { title: boats }, one: twin, two: twin });
    const { session, pdf, add, entryOf, read, where } = await openLibrary({ files });
    await add(session, loose("Session", personal));
    await add(pdf, loose("Boats"));
    for (const id of ["one", "two"]) await add(await entryOf(id), loose(`Copy${id}`));
    expect(["Copyone", "Copytwo"].map((words) => hasKey(read(where(words)[0]!)))).toEqual([true, true]);
    expect([sessionNotes, pdfNotes].map(read).map(hasKey)).toEqual([true, false]);
  });
});
