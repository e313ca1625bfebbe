// The lists, searches and links that span the notes on every paper.
import { describe, expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { labBacklinks, sessionBacklinks } from "#programs/host/notes/backlinks";
import { areSameNotes, libraryNotes } from "#programs/host/notes/library-notes";
import { LinkTargets } from "#programs/host/notes/link-targets";
import { NoteFinder } from "#programs/host/notes/note-finder";
import { recentPapers, tagsOfPaper } from "#programs/host/notes/recent-papers";
import type { Note } from "#reading/model/note";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { workspace } from "#test/support/stand-in/vscode";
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
  saved,
  secondSession,
  secondSessionFile,
  sessionFile,
  sessionNotes,
  sessionText,
  typed,
} from "../fixtures/bare-library";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const oarsNotes = `${home}/pdfs/${oars}.md`;
const twoPdfs = myPapers({ mine: { title: boats }, oars: { title: oars } });
/** Replaces the session on boats with one that has no readings. */
const picnic = { [sessionFile]: sessionText("s1", "Picnic", []) };
const bodiesOf = (notes: readonly Note[]): string[] => notes.map(({ body }) => body).toSorted();

describe("the list of all notes", () => {
  async function listed({ store, library }: BareLibrary) {
    const { sessions, unmatched } = await libraryNotes(store, library);
    const described = ({ body, citation }: Note): string => (citation ? `${body} (${citation.reading})` : body);
    return {
      ...Object.fromEntries(sessions.map(({ entry, notes }) => [entry.session.id, notes.map(described).toSorted()])),
      unmatched: unmatched.map(({ file, notes }) => [file.markdown.path, ...bodiesOf(notes)]),
    };
  }

  it("has each note with its own session, and no session without notes", async () => {
    const files = {
      ...secondSession,
      ...twoPdfs,
      [oarsNotes]: onPdf(typed("Own"), "oars"),
    };
    const window = await openLibrary({ files });
    await window.add(await window.entryOf("s2"), citing("again", "Shared"));
    expect(await listed(window)).toEqual({ s2: ["Shared (again)"], oars: ["Own"], unmatched: [] });
  });

  it("has a removed session's notes with the first session on each paper, and the rest with their file", async () => {
    const gulls = reading("gulls", "Counting Gulls on the Northern Pier");
    const window = await openLibrary({
      files: {
        [sessionFile]: boatsSession("", reading("rowing", oars), gulls),
        [secondSessionFile]: sessionText("s2", "More", [reading("other", "Keeping Lamps"), reading("again", boats)]),
        ...twoPdfs,
        "/club/notes/spring/2-more.ada.md": typed("Later"),
        [bosNotes]: `---\nidsrg: spring/s1/bo\n---\n\n${typed("Bo's")}`,
        [groupNotes]: typed("Boats", { cites: "boats" }) + typed("Oars", { cites: "rowing" }),
      },
    });
    await window.add(window.session, citing("gulls", "Gulls"));
    await window.setSession(undefined);
    expect(await listed(window)).toEqual({
      s2: ["Boats (again)", "Later"],
      oars: ["Oars (oars)"],
      unmatched: [[groupNotes, "Gulls"]],
    });
  });

  it("has them with a paper of another title if it has had the same PDF", async () => {
    const files = myPapers({ oars: { title: oars }, scan: { title: "Scan 0042", pdf: pdfSaying(boats) } });
    const window = await openLibrary({ files });
    await window.add(window.session, citing("boats", "Cited"));
    await window.setSession(undefined);
    window.disk.put("/reader/scan.pdf", pdfSaying("A newer edition"));
    const file = Uri.file("/reader/scan.pdf");
    await window.store.fingerprints.of({ entry: await window.entryOf("scan"), reading: "scan", file });
    expect(await listed(window)).toEqual({ scan: ["Cited (scan)"], unmatched: [] });
  });

  it.each<[string, Record<string, string>, object]>([
    ["a session on it", secondSession, { s2: ["Cited (again)"], unmatched: [] }],
    ["their file, and not another PDF of its title", {}, { unmatched: [[pdfNotes, "Cited"]] }],
  ])("has a removed PDF's notes with %s", async (_, more, expected) => {
    const twins = myPapers({ mine: { title: boats }, twin: { title: boats, confirmed: true } });
    const window = await openLibrary({ files: { ...twins, ...more, ...picnic } });
    await window.add(window.pdf, citing("mine", "Cited"));
    await window.library.standalonePapers.remove(window.pdf.pdf!, true);
    await window.library.refreshPapers();
    expect(await listed(window)).toEqual(expected);
  });

  it("has a removed PDF's file although another folder lists another PDF under its id", async () => {
    const other = myPapers({ mine: { title: oars, pdf: pdfSaying(oars) } })[`${home}/pdfs/papers.json`]!;
    const window = await openLibrary({ files: { ...ownPdf, ...picnic } });
    await window.add(window.pdf, citing("mine", "Cited"));
    await window.library.standalonePapers.remove(window.pdf.pdf!, true);
    window.disk.put("/vault/pdfs/papers.json", other);
    await workspace.getConfiguration("idsrg.notes").update("home", "/vault");
    await window.library.refresh();
    expect((await window.library.standalone()).map(({ session }) => session.title)).toEqual([oars]);
    expect(await listed(window)).toEqual({ unmatched: [[pdfNotes, "Cited"]] });
  });

  it("has a removed session's file although a PDF has that session's id", async () => {
    const path = "/club/notes/spring/7-gone.ada.md";
    const files = { ...ownPdf, [path]: `---\nidsrg: spring/mine/ada\n---\n\n${typed("Kept")}` };
    expect(await listed(await openLibrary({ files }))).toEqual({ unmatched: [[path, "Kept"]] });
  });
});

it("two lists of notes are the same only if they hold the very same notes", () => {
  const [one, other] = [saved(loose("One")), saved(loose("Other"))];
  const lists = [[one, other], [one, { ...other }], [other, one], [one], [one, other, other]];
  expect(lists.map((list) => areSameNotes([one, other], list))).toEqual([true, false, false, false, false]);
});

describe("My papers", () => {
  it("are ordered by their latest note or addition, each with the reader's own notes on it", async () => {
    const { library, store, entryOf, add } = await openLibrary({
      files: {
        ...myPapers({
          undated: { title: "Keeping the Harbour Lamps Lit" },
          mine: { title: boats, added: "2001-01-01T00:00:00Z" },
          recent: { title: "Counting Gulls on the Northern Pier", added: "2020-01-01T00:00:00Z" },
          oars: { title: oars, added: "2002-01-01T00:00:00Z" },
        }),
        [pdfNotes]: onPdf(typed("Own")),
        [groupNotes]: typed("Filed", { cites: "boats" }) + typed("Loose") + typed("Other", { cites: "other" }),
        [bosNotes]: typed("Bo's", { cites: "boats" }),
      },
    });
    await add(await entryOf("oars"), citing("oars", "Today"));
    const papers = await recentPapers(library, store.index);
    expect(papers.map((paper) => [paper.entry.session.id, paper.home.session.id, bodiesOf(paper.notes)])).toEqual([
      ["oars", "oars", ["Today"]],
      ["recent", "recent", []],
      ["mine", "s1", ["Filed", "Own"]],
      ["undated", "undated", []],
    ]);
  });

  it("have the library's tags and those of their personal files, but not the group's", async () => {
    const tagged = (tag: string): string => `---\ntags: [${tag}]\n---\n\nGist\n`;
    const { store, pdf, session } = await openLibrary({
      files: {
        ...myPapers({ mine: { title: boats, tags: ["listed"] } }),
        [pdfNotes]: "---\nidsrg: pdfs/mine\ntags: [own]\n---\n\nGist\n",
        [sessionNotes]: tagged("filed"),
        [groupNotes]: tagged("shared"),
      },
    });
    expect(await tagsOfPaper(store.index, { entry: pdf, home: session })).toEqual(["listed", "own", "filed"]);
    expect(await tagsOfPaper(store.index, { entry: session, home: session })).toEqual(["filed"]);
  });
});

describe("the finder", () => {
  it("lists the notes whose passages have left the session", async () => {
    const { library, store, session } = await openLibrary();
    const notes = [quoting("Oars row the boats", "Found"), quoting("A keeper resigned", "Lost"), loose("Loose")];
    const finder = new NoteFinder(library, store);
    expect([...(await finder.lostNotes(session, notes.map(saved)))]).toEqual([["n-lost", { candidate: undefined }]]);
    expect([...(await finder.lostNotes(session, []))]).toEqual([]);
  });

  it("searches the notes and sessions as they now are", async () => {
    const text = boatsSession("A wombat rows.");
    const { library, store, session, add, edit, setSession } = await openLibrary({
      files: { [sessionFile]: text, [groupNotes]: typed("First") + typed("Quokka") },
    });
    const finder = new NoteFinder(library, store);
    const found = async (isCancellationRequested = false) => {
      const search = await finder.search(fake({ isCancellationRequested }));
      const hits = ["quokka", "numbat", "wombat", "dingo", "chord"].flatMap((word) => search(word, true));
      return hits.map(({ entry, excerpt }) => `${entry.session.id}: ${excerpt}`);
    };
    expect(await found(true)).toEqual([]);
    expect(await found()).toEqual(["s1: Quokka", "s1: A wombat rows."]);
    await edit(session, "n-quokka", { body: "Numbat" });
    expect(await found()).toEqual(["s1: Numbat", "s1: A wombat rows."]);
    await add(session, loose("Dingo"));
    const all = ["s1: Numbat", "s1: A wombat rows.", "s1: Dingo"];
    expect(await found()).toEqual(all);
    await setSession(undefined);
    expect(await found()).toEqual([]);
    await setSession(text);
    expect(await found()).toEqual(all);
  });

  it("searches the new text of a session that has no notes", async () => {
    const { library, store, setSession } = await openLibrary();
    const finder = new NoteFinder(library, store);
    await finder.search(fake({}));
    await setSession(boatsSession("A wombat rows."));
    expect((await finder.search(fake({})))("wombat")).toMatchObject([{ excerpt: "A wombat rows." }]);
  });
});

describe("a wiki link", () => {
  /** Recognising a PDF gives it the title on its second line, and fails if there is none. */
  async function openTargets(files: Record<string, string>) {
    const window = await openLibrary({ files });
    const recognised: string[] = [];
    const targets = new LinkTargets(window.library, window.store, window.paperFiles, async ({ path }) => {
      recognised.push(path);
      const title = window.read(path).split("\n")[1];
      if (!title) throw new Error("The PDF is damaged.");
      await window.viewPdf(title, path);
    });
    const offered = async (query: string, from: SessionEntry = window.session) =>
      (await targets.complete(query, from)).map(({ link }) => link);
    return { ...window, targets, recognised, offered };
  }

  const lamps = reading("lamps", "Lamps: Keeping Them Lit", { authors: ["Kay Keeper"], year: 1999 });
  const nightSession = {
    [secondSessionFile]: sessionText(
      "s2",
      "Night work: a second look",
      [lamps, reading("gulls", "Counting Gulls", { role: "related" })],
      "",
      "short: Dusk",
    ),
  };

  it("names a session by its titles, files or main papers, and prefers the reader's own PDF", async () => {
    const { targets } = await openTargets({ ...nightSession, ...guide, ...twoPdfs, ...picnic });
    const names = {
      s2: ["2-more.md", "2-more.ada", "night work", "Night Work: A Second Look", "dusk", "Lamps", "keeper1999lamps"],
      mine: [boats, "Harbour guide"],
      oars: [oars],
      s1: ["1-boats"],
      nothing: ["Counting Gulls", "?"],
    };
    for (const [id, all] of Object.entries(names))
      for (const name of all)
        expect([name, (await targets.session(name))?.session.id ?? "nothing"]).toEqual([name, id]);
  });

  it("names a group's session itself, although the reader has a PDF of its paper", async () => {
    const { targets, session } = await openTargets(ownPdf);
    expect(await targets.session("1-boats")).toBe(session);
  });

  it("names an unopened PDF by its file or by the id that it will get", async () => {
    const files = { ...twoPdfs, "/club/gull_counts.pdf": "", "/club/oars.pdf": "", "/club/a.pdf.b.pdf": "" };
    const { targets } = await openTargets(files);
    const names = ["Gull Counts", "gull_counts.PDF", "oars-2", "a.pdf.b", "boats", "lamps"];
    expect(await Promise.all(names.map(async (name) => (await targets.pdf(name))?.path))).toEqual([
      "/club/gull_counts.pdf",
      "/club/gull_counts.pdf",
      "/club/oars.pdf",
      "/club/a.pdf.b.pdf",
      undefined,
      undefined,
    ]);
  });

  it("leads by its path to a file, or to the paper if it is that paper's notes file", async () => {
    const namesake = `${home}/diary/${oars}.md`;
    const { targets } = await openTargets({
      ...twoPdfs,
      [oarsNotes]: onPdf(typed("Own"), "oars"),
      [namesake]: "Words",
    });
    const at = async (path: string) => {
      const found = await targets.atPath(path, undefined);
      return found && [found.file.path, found.session?.session.id];
    };
    expect([await at(`pdfs/${oars}`), await at(`diary/${oars}`), await at("nowhere/else")]).toEqual([
      [oarsNotes, "oars"],
      [namesake, undefined],
      undefined,
    ]);
  });

  it("is completed to the file that takes a paper's notes, but not to the page's own paper", async () => {
    const { offered, targets, session, pdf, entryOf } = await openTargets({
      ...nightSession,
      ...twoPdfs,
      [`${home}/Diary.md`]: "Words",
    });
    expect(await targets.complete(" ", session)).toEqual([
      { link: `[[${oars}]]`, label: oars, detail: "Author" },
      { link: "[[2-more.ada|Dusk]]", label: "Dusk", detail: "Keeper 1999" },
    ]);
    expect([await offered("keeper"), await offered("keeping lit"), await offered("gulls")]).toEqual([
      ["[[2-more.ada|Dusk]]"],
      ["[[2-more.ada|Dusk]]"],
      [],
    ]);
    expect([await offered("harbour", pdf), await offered("harbour", await entryOf("s2"))]).toEqual([
      ["[[1-boats.ada|Boats]]"],
      [`[[${boats}|Boats]]`, "[[1-boats.ada|Boats]]"],
    ]);
  });

  it("is completed once to a paper that shares its file with its guide, and to six papers at most", async () => {
    const many = Array.from({ length: 6 }, (_, at) => [`p${at}`, { title: `Tides, volume ${at}` }] as const);
    const { offered, entryOf } = await openTargets({
      ...guide,
      ...nightSession,
      ...myPapers({ mine: { title: boats }, ...Object.fromEntries(many) }),
      [sessionFile]: sessionText("s1", "Tides", []),
    });
    expect(await offered("harbour")).toEqual(["[[1-raft|Harbour guide]]"]);
    expect(await offered("")).toHaveLength(6);
    expect(await offered("tides", await entryOf("s2"))).toEqual(many.map(([, { title }]) => `[[${title}]]`));
  });

  it("is completed to the reader's other files and own notes, without a note's words in the link", async () => {
    const { offered, targets, session, disk } = await openTargets({
      [`${home}/diary/Quokka.md sightings.md`]: "Words",
      [`${home}/.Quokka draft.md`]: "Words",
      [`${home}/Quokka.md.txt`]: "Words",
      [`${home}/Shopping.md`]: "Words",
      [sessionNotes]: `Quokka in short\n\n${typed("Quokka, frankly", { cites: "boats" })}${typed("Other")}`,
      [bosNotes]: typed("Bo's quokka"),
    });
    expect(await targets.complete("quokka", session)).toEqual([
      { link: "[[Quokka.md sightings]]", label: "Quokka.md sightings", detail: "File" },
      { link: "[[1-boats#^n-quokka|note on p. 1]]", label: "Quokka, frankly", detail: "Note on Boats" },
    ]);
    expect(await offered("boats")).toEqual([]);
    disk.put(`${home}/Wombats.md`, "Words");
    vi.setSystemTime(Date.now() + 60_000);
    expect(await offered("wombat")).toEqual(["[[Wombats]]"]);
  });

  it("is completed to six choices at most, with files before notes", async () => {
    const notes = [1, 2, 3, 4, 5, 6].map((at) => typed(`Quokka${at}`)).join("");
    const { offered } = await openTargets({ [`${home}/Quokkas.md`]: "Words", [sessionNotes]: notes });
    expect(await offered("quokka")).toEqual([
      "[[Quokkas]]",
      ...[1, 2, 3, 4, 5].map((at) => expect.stringContaining(`#^n-quokka${at}`)),
    ]);
  });

  it("is completed to a PDF in the open folder once it has been read, which is tried only once", async () => {
    const { offered, recognised, disk } = await openTargets({
      "/club/gull_counts.pdf": pdfSaying("Counting Gulls on the Pier"),
      "/club/gull damaged.pdf": "",
      "/club/terns.pdf": "",
      [secondSessionFile]: sessionText("s2", "Gulls", []),
    });
    expect([await offered(" "), recognised]).toEqual([["[[2-more.ada|Gulls]]"], []]);
    expect(await offered("gull")).toEqual(["[[Counting Gulls on the Pier]]", "[[2-more.ada|Gulls]]"]);
    await offered("gull");
    expect(recognised.splice(0)).toEqual(["/club/gull_counts.pdf", "/club/gull damaged.pdf"]);
    for (const name of ["d", "c", "b", "a"]) disk.put(`/club/puffin ${name}.pdf`, "");
    vi.setSystemTime(Date.now() + 60_000);
    await offered("puffin");
    expect(recognised).toEqual(["a", "b", "c"].map((name) => `/club/puffin ${name}.pdf`));
  });

  it.each([
    ["[[Dusk]] and [[Harbour guide]]", ["Dusk"]],
    ["[[mine]]", ["Dusk"]],
    ["[[notes/classics/1-raft]]", ["Dusk"]],
    ["[[Dusk]]", []],
  ])("%s in another session's note lists %j on the paper's page", async (body, expected) => {
    const { targets, pdf } = await openTargets({
      ...nightSession,
      ...guide,
      ...ownPdf,
      ...picnic,
      "/club/notes/spring/2-more.ada.md": typed("Plain") + typed(body),
      [bosNotes]: typed("[[mine]]"),
      [pdfNotes]: onPdf(typed("[[mine]]")),
      [guideNotes]: typed("[[mine]]"),
    });
    expect((await targets.linkingTo(pdf)).map(({ label }) => label)).toEqual(expected);
  });
});

describe("backlinks", () => {
  const entryOf = (id: string) =>
    ({
      uri: `file:///${id}.md`,
      session: { id, points: [{ id: `${id}.log.1` }], readings: [{ id: `${id}-paper` }] },
      renderNote: () => "<p>Words</p>",
    }) as unknown as SessionEntry;
  const [here, there] = [entryOf("s1"), entryOf("s2")];
  const linking = (href: string, point?: string): Note =>
    saved(loose(`Words\n\n[link](${href})`, { target: { session: "", point } }));
  const backlink = (anchor: string, { uri }: SessionEntry) => ({
    anchor,
    words: "Words",
    session: uri,
    note: "^n-words",
  });

  it.each<[string, SessionEntry, string | undefined, string | undefined]>([
    ["point:s1.log.1", there, undefined, "s1.log.1"],
    ["reading:s1-paper", there, undefined, "reading-s1-paper"],
    ["session:s1#section-oars", there, undefined, "section-oars"],
    ["#section-oars", here, undefined, "section-oars"],
    ["#section-oars", there, undefined, undefined],
    ["point:s2.log.1", there, undefined, undefined],
    ["session:s2#section-oars", here, undefined, undefined],
    ["point:s1.log.1", here, "s1.log.1", undefined],
  ])("to a session include only links into it from elsewhere: %s (case %#)", (href, source, point, anchor) => {
    expect(sessionBacklinks(here, [[source, [linking(href, point)]]])).toEqual(
      anchor === undefined ? [] : [backlink(anchor, source)],
    );
  });

  it("to a simulation include only the notes that link to it", () => {
    const notes = [[here, [linking("lab:raft")]] as const, [there, [linking("lab:paxos")]] as const];
    expect(labBacklinks("paxos", notes)).toEqual([backlink("paxos", there)]);
  });
});
