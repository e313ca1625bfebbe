// Which notes and drafts a page gathers from the sessions on its papers, and what it says about each.
import { describe, expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import type { Draft } from "#programs/wire/drafts/draft";
import { world } from "#test/support/stand-in/vscode";
import {
  boats,
  boatsSession,
  bosNotes,
  citing,
  groupNotes,
  guide,
  guideNotes,
  home,
  myPapers,
  oars,
  onPdf,
  openLibrary,
  ownPdf,
  pdfNotes,
  quoting,
  reading,
  reopen,
  seasonFile,
  secondSession,
  secondSessionFile,
  sessionFile,
  sessionNotes,
  sessionText,
  typed,
} from "../fixtures/bare-library";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const secondNotes = "/club/notes/spring/2-more.ada.md";

describe("a note from another session", () => {
  it("says where it was written, unless it is the reader's own note on the paper itself", async () => {
    const { session, pdf, gathered } = await openLibrary({
      files: {
        ...secondSession,
        ...guide,
        ...ownPdf,
        [pdfNotes]: onPdf(typed("On the PDF")),
        [guideNotes]: typed("Guided"),
        [secondNotes]: `Gist\n\n${typed("Loose")}${typed("Cited", { cites: "again" })}`,
        "/club/notes/spring/2-more.bo.md": typed("Bo's", { cites: "again" }),
      },
    });
    const originsOn = async (page: SessionEntry) =>
      Object.fromEntries((await gathered.all(page)).map(({ body, origin }) => [body, origin ?? "none"]));
    const nowhere = { Guided: "none", Cited: "none", Gist: "none" };
    expect(await originsOn(session)).toEqual({
      ...nowhere,
      "On the PDF": "my papers",
      Loose: "Spring",
      "Bo's": "Spring",
    });
    expect(await originsOn(pdf)).toEqual({ ...nowhere, "On the PDF": "none", Loose: "none", "Bo's": "none" });
  });

  it("cites the page's reading, and only quotes its passage", async () => {
    const { session, entryOf, add, gathered } = await openLibrary({ files: secondSession });
    await add(session, citing("boats", "Both", { target: quoting("Oars row", "").target }));
    expect(await gathered.all(session)).toMatchObject([
      { citation: { reading: "boats" }, target: { quote: { exact: "Oars row" } } },
    ]);
    const [elsewhere] = await gathered.all(await entryOf("s2"));
    expect([elsewhere?.citation?.reading, elsewhere?.target, elsewhere?.quoted]).toEqual([
      "again",
      { session: "s2" },
      "Oars row",
    ]);
  });
});

it("flags a note on every page if its passage has left its session, where it may have been private", async () => {
  const { session, entryOf, add, gathered } = await openLibrary({ files: { ...secondSession, ...guide } });
  await add(session, quoting("Oars row the boats", "Present"));
  await add(session, quoting("The lighthouse keeper resigned", "Gone"));
  await add(await entryOf("raft"), quoting("A guide never had secrets", "Reworded"));
  for (const page of [session, await entryOf("s2")])
    expect((await gathered.all(page)).map(({ body, isOnGoneText }) => [body, isOnGoneText]).toSorted()).toEqual([
      ["Gone", true],
      ["Present", undefined],
      ["Reworded", undefined],
    ]);
});

it("a PDF's page shows only the notes that cite it, even if it is further reading", async () => {
  const { session, store, library, shown } = await openLibrary({
    files: {
      [sessionFile]: boatsSession("", reading("extra", oars, { role: "related" })),
      [secondSessionFile]: sessionText("s2", "Oars", [reading("oars", oars)]),
      [groupNotes]: typed("Loose") + typed("Boats", { cites: "boats" }) + typed("Here", { cites: "extra" }),
      [secondNotes]: typed("There", { cites: "oars" }),
    },
  });
  const onPdf = await new GatheredNotes(store, library, "extra").all(session);
  expect(onPdf.map(({ body }) => body)).toEqual(["Here", "There"]);
  expect(await shown(session)).toEqual(["Loose: group", "Boats: group", "Here: group"]);
});

describe("summaries", () => {
  it("come before the notes, the reader's own first", async () => {
    const { session, shown } = await openLibrary({
      files: {
        [groupNotes]: typed("Note"),
        [bosNotes]: "Bo's\n",
        [secondNotes]: "Mine\n",
        ...secondSession,
      },
    });
    expect(await shown(session)).toEqual(["Mine: group", "Bo's: group", "Note: group"]);
  });

  it.each([
    ["## Thesis\n\nMore", "group"],
    ["---\n\nMore", "group"],
    ["Thesis\n------\n\nMore", "group"],
    ["See #3", "personal"],
    ["- A list\n- of two", "personal"],
    ["Two lines\nof text", "personal"],
  ])("beside the personal text %j, the %s one leads", async (text, audience) => {
    const files = { [sessionNotes]: `# Boats\n\n${text}\n`, [groupNotes]: "# Boats\n\n## Gist\n\nShared\n" };
    const { session, gathered } = await openLibrary({ files, isShared: false });
    expect((await gathered.all(session))[0]?.audience).toBe(audience);
  });
});

describe("who can read a note", () => {
  it.each([
    ["Same", undefined],
    ["Frank", true],
  ])("is the group if it has a copy, although the personal text %j is the one shown", async (body, isUnknown) => {
    const files = { [groupNotes]: typed("Same"), [sessionNotes]: typed(body, { id: "n-same" }) };
    const { session, gathered } = await openLibrary({ files });
    const notes = await gathered.all(session);
    expect(notes.map((note) => [note.body, note.audience, note.isUnknownToGroup])).toEqual([
      [body, "group", isUnknown],
    ]);
  });

  it.each([
    ["open", ["/club", "/guild"], []],
    ["closed", ["/club"], ["Theirs"]],
  ])("is not the page's group if it was shared with another, whose folder is %s", async (_, folders, onPdf) => {
    const files = {
      "/guild/sessions/autumn/season.md": "---\nid: autumn\ntitle: Autumn\n---\n",
      "/guild/sessions/autumn/1-ships.md": sessionText("g1", "Ships", [reading("ships", boats)]),
      "/guild/notes/autumn/1-ships.ada.md": typed("Theirs"),
      [groupNotes]: typed("Ours"),
      ...ownPdf,
    };
    const earlier = await openLibrary({ files, folders: ["/guild"] });
    const { session, gathered, pdf } = await reopen(earlier, { folders });
    const unknownOn = async (page: SessionEntry) =>
      (await gathered.all(page)).filter((note) => note.isUnknownToGroup).map(({ body }) => body);
    expect([await unknownOn(session), await unknownOn(pdf)]).toEqual([["Theirs"], onPdf]);
  });

  it("includes the name under which a shared question is asked", async () => {
    const question = (body: string): string => typed(body, { kind: "Question" });
    const { session, gathered } = await openLibrary({
      files: {
        [groupNotes]: `---\nidsrg: spring/s1/ada\n---\n\n${question("own")}${typed("note")}`,
        [bosNotes]: question("other"),
        "/club/notes/spring/1-boats.md": question("unsigned"),
        [sessionNotes]: question("personal"),
      },
    });
    const names = (await gathered.all(session)).map(({ body, askedBy }) => [body, askedBy ?? "nobody"]);
    expect(Object.fromEntries(names)).toEqual({
      own: "ada",
      other: "bo",
      note: "nobody",
      unsigned: "nobody",
      personal: "nobody",
    });
  });
});

it("offers to share with the group that reads the page's paper, and names its website", async () => {
  const { session, pdf, entryOf, gathered } = await openLibrary({
    files: {
      ...myPapers({ mine: { title: boats }, oars: { title: oars } }),
      [seasonFile]: "---\nid: spring\ntitle: Spring\naudience: public\npublish: [notes]\n---\n",
    },
  });
  const pages = [session, pdf, await entryOf("oars")];
  expect(await Promise.all(pages.map((page) => gathered.group(page)))).toEqual([
    { defaultAudience: "group", website: "public", isOnlyForPaper: false },
    { defaultAudience: "personal", website: "public", isOnlyForPaper: true },
    undefined,
  ]);
});

it("restores all of a page's own drafts, and only the answers of other sessions on its paper", async () => {
  const { session, entryOf, gathered } = await openLibrary({ files: secondSession });
  const second = await entryOf("s2");
  const record = (id: string, page: string, draft: Draft, scope = "") => ({
    id,
    at: 0,
    replaces: [],
    workspace: "",
    session: page,
    scope,
    draft,
  });
  const answer = (key: string) => ({ type: "answer", key, text: "Half", base: "" }) as const;
  const question = { type: "question", key: "ask ", text: "Why" } as const;
  const records = [
    record("own", session.uri, question),
    record("on the PDF's page", session.uri, question, "boats"),
    record("answer", second.uri, answer("read:again/2")),
    record("question elsewhere", second.uri, question),
    record("unrelated", "file:///other.md", answer("read:again/3")),
  ];
  expect(await gathered.drafts(session, { all: async () => records })).toMatchObject([
    { id: "own", draft: question },
    { id: "answer", draft: answer("read:boats/2") },
  ]);
});

it("warns that the notes file of another session on the paper is missing", async () => {
  const earlier = await openLibrary({ files: ownPdf });
  await earlier.add(earlier.pdf, citing("mine", "Lost"));
  earlier.disk.remove(pdfNotes);
  const { session, gathered } = await reopen(earlier);
  await gathered.all(session);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(world.messages).toEqual([expect.stringContaining(`${boats}.md`)]);
});

describe("the place of", () => {
  const files = { ...secondSession, [secondNotes]: typed("First") + typed("Second") };

  it.each<[string, string | undefined, Record<string, string>, unknown]>([
    ["a note is its heading", "n-second", {}, [secondNotes, 4]],
    ["a note that is gone is nowhere", "n-gone", {}, undefined],
    ["a page's notes is another session's file if it has none", undefined, {}, [secondNotes, 0]],
    [
      "a sharing reader's notes is the group's file",
      undefined,
      { [groupNotes]: "Gist", [sessionNotes]: "Gist" },
      [groupNotes, 0],
    ],
  ])("%s", async (_, id, more, expected) => {
    const { session, gathered } = await openLibrary({ files: { ...files, ...more } });
    const place = await gathered.locate(session, id);
    expect(place && [place.uri.path, place.line]).toEqual(expected);
  });

  it("a page's notes is the file that takes new ones, and nowhere until there are any", async () => {
    const located = async (written: Record<string, string>) => {
      const { session, gathered } = await openLibrary({ files: { ...ownPdf, ...written }, isShared: false });
      return (await gathered.locate(session))?.uri.path;
    };
    expect(await located({ [pdfNotes]: onPdf("Personal"), [groupNotes]: "Shared" })).toBe(pdfNotes);
    expect(await located({})).toBeUndefined();
  });

  it("a picture is beside its note, and in the personal folder until that is saved", async () => {
    const { session, gathered } = await openLibrary({ files: { ...files, [sessionNotes]: typed("Own") } });
    const places = [
      await gathered.picturesOf(session, "n-second"),
      await gathered.picturesOf(session, "n-gone"),
      await gathered.newPictures(session),
    ];
    expect(places.map((place) => place && [place.folder.path, place.file.path])).toEqual([
      ["/club/notes/pictures", secondNotes],
      undefined,
      [`${home}/pictures`, sessionNotes],
    ]);
  });
});
