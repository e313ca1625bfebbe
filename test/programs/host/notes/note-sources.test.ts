// Which files, and which of their notes, a page shows: those of other sessions on its papers, and those that have
// outlasted their session or its paper.
import { posix } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { getOrInsert } from "#base/maps";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { SessionLibrary } from "#programs/host/library/library";
import type { NoteFolder, NoteFolderList } from "#programs/host/library/note-folders";
import { ownedFiles } from "#programs/host/notes/file-owners";
import { NoteIndex } from "#programs/host/notes/note-index";
import { findSources, type Source, sourcesInFile } from "#programs/host/notes/note-sources";
import type { NoteStore } from "#programs/host/notes/note-store";
import { FileCache } from "#programs/host/platform/file-cache";
import type { Reading, Session } from "#reading/model/session";
import { withAnchorsFields } from "#reading/notes/anchors-file";
import { addNotes, type NewNote } from "#reading/notes/notes";
import type { RecordedPaper } from "#reading/notes/recorded-papers";
import { undatedSession } from "#reading/papers/identity/paper-session";
import { guessNote } from "#reading/papers/identity/resolve-paper";
import { Disposable, Uri } from "#test/support/stand-in/basics";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

type Paper = Reading & RecordedPaper;

const paper = (id: string, title: string, more: Partial<Paper> = {}): Paper => ({
  id,
  title,
  role: "primary",
  kind: "paper",
  authors: [],
  line: 0,
  ...more,
});

const oars = paper("oars", "Oars of small boats");
const sails = paper("sails", "Sails of tall ships");
const kites = paper("kites", "Kites on windy days");
/** The same paper as `oars`, under another session's id for it. */
const rowing = { ...oars, id: "rowing" };
const cited = (reading: Paper): Paper => ({ ...reading, role: "related" });

const sessionOn = (id: string, readings: readonly Reading[]): Session => ({
  ...undatedSession(id, 1, { title: id }),
  readings,
});

const entryOf = (session: Session, seasonName: string, origin = "workspace") =>
  ({
    uri: `file:///${seasonName}/${session.id}`,
    origin,
    seasonName,
    session,
    season: { sessions: [session] },
  }) as unknown as SessionEntry;

const session = (id: string, ...readings: readonly Reading[]) => entryOf(sessionOn(id, readings), "spring");
const ownPdf = (id: string, reading: Reading) => entryOf(sessionOn(id, [reading]), "pdfs", "pdf");

const note = (body: string, more: Partial<NewNote> = {}): NewNote => ({
  id: `n-${body}`,
  kind: "note",
  done: false,
  target: { session: "" },
  body,
  created: "",
  modified: "",
  ...more,
});

const around = { prefix: "", suffix: "", start: 0 };
const mark = (body: string, reading: string, version?: string): NewNote =>
  note(body, { citation: { reading, page: "1", quotation: "Words", around, version } });
/** A note on its session's text, which also cites a paper. */
const onText = (body: string, reading: string): NewNote => ({
  ...mark(body, reading),
  target: { session: "", quote: { exact: "Text", ...around } },
});

interface StoredFile {
  readonly id: string;
  readonly path?: string;
  readonly papers: readonly Paper[];
  readonly notes: readonly NewNote[];
}

/** A personal file that has the summary "gist" besides its notes. */
const file = (id: string, papers: readonly Paper[], ...notes: readonly NewNote[]): StoredFile => ({
  id,
  papers,
  notes,
});

/** The PDF of the reading "oars" has the fingerprint "10-a". */
function start(entries: readonly SessionEntry[], files: readonly StoredFile[]) {
  const disk = new MemoryDisk();
  Object.assign(world, { disk, folder: undefined });
  for (const { id, path = `/reader/${id}`, papers, notes } of files) {
    const empty = { markdown: `---\nidsrg: ${id}\n---\n\n# Notes\n\ngist\n`, anchors: "" };
    const texts = addNotes(empty, sessionOn(id.split("/")[1]!, papers), notes) ?? empty;
    disk.put(`${path}.md`, texts.markdown);
    disk.put(`${path}.anchors.json`, withAnchorsFields(texts.anchors, { id, papers }));
  }
  const foldersAt = (name: string): NoteFolderList => {
    const folder = (root: string, kind: NoteFolder["kind"]): NoteFolder => ({
      uri: Uri.joinPath(Uri.file(root), name),
      kind,
      member: "",
    });
    return [folder("/club", "workspace"), folder("/reader", "personal")];
  };
  const folders = new Map<string, NoteFolderList>();
  const cache = new FileCache({ warn: () => {} });
  const index = new NoteIndex(cache, {
    home: Uri.file("/reader"),
    roots: foldersAt(""),
    usedRoots: new Set(["file:///club", "file:///reader"]),
    isApart: () => false,
    placeOf: (folder) => folder,
    foldersOf: ({ seasonName }) => getOrInsert(folders, seasonName, () => foldersAt(seasonName)),
    groupFolderOf: () => undefined,
    audienceOf: ({ kind }) => (kind === "workspace" ? "group" : "personal"),
    onDidChange: () => new Disposable(() => {}),
  });
  onTestFinished(() => Disposable.from(index, cache).dispose());
  const library = {
    everywhere: async () => entries,
    removedSession: async (removed: Session, _root: Uri, name: string) => ({
      ...entryOf(removed, name),
      uri: `removed:///${name}/${removed.id}`,
    }),
  } as unknown as SessionLibrary;
  const fingerprints: Pick<NoteStore["fingerprints"], "of"> = {
    of: async ({ reading }, sizes) => (reading === "oars" && sizes?.has(10) ? ["10-a"] : []),
  };
  const store = { index, fingerprints } as NoteStore;
  return {
    owned: () => ownedFiles(index, library, () => true),
    sourcesOf: (page: SessionEntry) => findSources(store, library, page, page.session.readings),
  };
}

/** Returns, for example, "other, rowing as oars: gist mark". A paper is "about" if new notes on it may go there. */
const describeSource = ({ entry, papers, notes }: Omit<Source, "audience">): string =>
  [
    entry.session.id,
    ...papers.map(({ from, to, isSubject }) => `, ${isSubject ? "about " : ""}${from.reading} as ${to.reading}`),
    ":",
    ...notes.map(({ body }) => ` ${body}`).toSorted(),
  ].join("");

/** The first of the sessions is the page. */
type Case = [string, readonly SessionEntry[], readonly StoredFile[], readonly string[]];

async function shown(entries: readonly SessionEntry[], files: readonly StoredFile[]): Promise<readonly string[]> {
  return (await start(entries, files).sourcesOf(entries[0]!)).map(describeSource);
}

const page = session("page", oars);
const onRowing = [mark("mark", "rowing"), note("aside")];

describe("by a paper's title, a page shows", () => {
  const onBoth = file("spring/other", [rowing, sails], ...onRowing, mark("sail", "sails"));

  it.each<Case>([
    [
      "all its own notes, and none on another paper",
      [page, session("other", sails)],
      [file("spring/page", [oars], mark("mark", "oars"), note("aside")), file("spring/other", [sails], note("sail"))],
      ["page: aside gist mark"],
    ],
    [
      "another session's notes, except those on its other paper",
      [page, session("other", rowing, sails)],
      [onBoth],
      ["other, about rowing as oars: aside gist mark"],
    ],
    [
      "another session's notes, although their file records no paper",
      [page, session("other", rowing)],
      [file("spring/other", [], note("aside"))],
      ["other, about rowing as oars: aside gist"],
    ],
    [
      "only the marks from a session that merely cites the paper",
      [page, session("other", sails, cited(rowing))],
      [onBoth],
      ["other, rowing as oars: mark"],
    ],
    [
      "no summary of its own further reading",
      [session("page", kites, cited(oars)), session("other", rowing, sails)],
      [onBoth],
      ["other, about rowing as oars: aside mark"],
    ],
    [
      "a summary if any paper is the subject of both",
      [session("page", oars, cited(sails)), session("other", rowing, sails)],
      [onBoth],
      ["other, about rowing as oars, about sails as sails: aside gist mark sail"],
    ],
    [
      "the notes of a removed session, after its own",
      [session("page", oars, kites)],
      [onBoth, file("spring/page", [oars])],
      ["page: gist", "other, about rowing as oars: aside gist mark"],
    ],
    [
      "the notes on a paper that another session has replaced",
      [session("page", oars, kites), session("other", { ...sails, id: "rowing" })],
      [file("spring/other", [rowing], ...onRowing, onText("text", "rowing"))],
      ["other, rowing as oars: gist mark text"],
    ],
    [
      "first its own marks that cite the paper by a former id",
      [page],
      [file("spring/page", [rowing], ...onRowing, onText("text", "rowing"))],
      ["page, rowing as oars: mark", "page: aside gist mark text"],
    ],
    [
      "the notes on a PDF that has been taken off My papers",
      [page],
      [file("pdfs/mine", [rowing], ...onRowing)],
      ["mine, about rowing as oars: aside gist mark"],
    ],
    [
      "nothing of a PDF whose title has been corrected to another",
      [page, ownPdf("mine", { ...sails, id: "rowing" })],
      [file("pdfs/mine", [rowing], ...onRowing)],
      [],
    ],
    [
      "a removed session's notes but no other PDF's, if it is a PDF",
      [ownPdf("page", oars), ownPdf("listed", rowing)],
      ["pdfs/listed", "pdfs/removed", "spring/other"].map((id) => file(id, [rowing], ...onRowing)),
      ["other, about rowing as oars: aside gist mark"],
    ],
  ])("%s", async (_, entries, files, expected) => expect(await shown(entries, files)).toEqual(expected));

  it("its own notes only once after its session has been removed", async () => {
    const sources = await start([], [file("spring/page", [oars], mark("mark", "oars"))]).sourcesOf(page);
    expect(sources.map(describeSource)).toEqual(["page: gist mark"]);
  });

  it("who can read each file", async () => {
    const own = file("spring/page", [oars]);
    const sources = await start([page], [own, { ...own, path: "/club/spring/page" }]).sourcesOf(page);
    expect(sources.map(({ files, audience }) => [files.markdown.path, audience])).toEqual([
      ["/club/spring/page.md", "group"],
      ["/reader/spring/page.md", "personal"],
    ]);
  });

  it("of a single file, the notes from before and after its paper's id changed", async () => {
    const stored = file("spring/other", [cited(rowing), oars], mark("before", "rowing"), mark("after", "oars"));
    const [owned] = await start([session("other", oars)], [stored]).owned();
    expect(sourcesInFile(page, [oars], owned!).map(describeSource)).toEqual([
      "other, rowing as oars: before",
      "other, about oars as oars: after gist",
    ]);
  });
});

describe("by a paper's PDF, a page shows", () => {
  const fingerprint = "10-a";
  const scan = paper("rowing", "Scan", { fingerprint });
  const other = session("other", scan);
  const onScan = file("spring/other", [scan], ...onRowing);
  const chapter = { ...oars, file: "book.pdf" };
  const inBook = session("page", chapter, { ...sails, file: "book.pdf" });
  const twoMarks = [mark("before", "rowing"), mark("after", "rowing")];

  it.each<Case>([
    [
      "the notes under another title, after its own",
      [page, other],
      [onScan, file("spring/page", [oars])],
      ["page: gist", "other, rowing as oars: aside gist mark"],
    ],
    [
      "only the marks from a session that merely cites the paper",
      [page, session("other", sails, cited(scan))],
      [file("spring/other", [sails, cited(scan)], ...onRowing)],
      ["other, rowing as oars: mark"],
    ],
    [
      "no note again that the title has found",
      [page, session("other", rowing)],
      [file("spring/other", [{ ...rowing, fingerprint }], ...onRowing)],
      ["other, about rowing as oars: aside gist mark"],
    ],
    [
      "only the marks that were made on it, if another PDF has been attached since",
      [page, other],
      [file("spring/other", [{ ...scan, fingerprint: "10-b" }], mark("mark", "rowing", fingerprint), note("aside"))],
      ["other, rowing as oars: mark"],
    ],
    [
      "nothing from a session that now lists other pages of it",
      [page, session("other", { ...scan, pages: { first: 5, last: 9 } })],
      [onScan],
      [],
    ],
    ["only the marks, if it may be one chapter of several", [inBook, other], [onScan], ["other, rowing as oars: mark"]],
    [
      "the notes from before another paper took the id",
      [page, session("other", { ...sails, id: "rowing" })],
      [file("spring/other", [{ ...scan, notes: ["n-before"] }], ...twoMarks)],
      ["other, rowing as oars: before"],
    ],
    [
      "the notes from after it took another paper's id",
      [page, other],
      [file("spring/other", [{ ...sails, id: "rowing", notes: ["n-before"] }, scan], ...twoMarks)],
      ["other, rowing as oars: after gist"],
    ],
    [
      "the notes from before another paper with the same title took the id",
      [page, other],
      [file("spring/other", [{ ...scan, notes: ["n-before"] }], ...twoMarks)],
      ["other, rowing as oars: before"],
    ],
    [
      "the notes of another session that uses the same id",
      [page, session("other", { ...scan, id: "oars" })],
      [file("spring/other", [{ ...scan, id: "oars" }], mark("mark", "oars"))],
      ["other, oars as oars: gist mark"],
    ],
    [
      "first its own marks that cite the paper by a former id and title",
      [page],
      [file("spring/page", [scan], ...onRowing, onText("text", "rowing"))],
      ["page, rowing as oars: mark", "page: aside gist mark text"],
    ],
    [
      "first its own marks whose id has passed to another of its papers",
      [session("page", oars, { ...sails, id: "rowing" })],
      [file("spring/page", [scan], ...onRowing)],
      ["page, rowing as oars: mark", "page: aside gist mark"],
    ],
    [
      "its own notes only once after the title has been corrected",
      [session("page", oars, sails)],
      [file("spring/page", [{ ...scan, id: "oars" }], mark("mark", "oars"))],
      ["page: gist mark"],
    ],
    [
      "its own notes only once if two of its readings have that PDF",
      [session("page", oars, scan)],
      [file("spring/page", [oars, scan], ...onRowing)],
      ["page: aside gist mark"],
    ],
  ])("%s", async (_, entries, files, expected) => expect(await shown(entries, files)).toEqual(expected));
});

describe("a file's owner", () => {
  const stored = (id: string, name: string, papers: readonly Paper[] = []): StoredFile => ({
    ...file(id, papers, note("aside")),
    path: posix.join("/reader/spring", name),
  });

  it("is the session of its season that has its id or its name, and a conflict copy has none", async () => {
    const entries = [entryOf(page.session, "autumn"), page, session("named")];
    const files = [
      stored("spring/page", "Mine"),
      stored("spring/page", "Mine [conflicted]"),
      stored("spring/former", "named"),
    ];
    const owned = await start(entries, files).owned();
    expect(owned.map(({ entry, file: { markdown } }) => [entry.uri, markdown.path])).toEqual([
      ["file:///spring/page", "/reader/spring/Mine.md"],
      ["file:///spring/named", "/reader/spring/named.md"],
    ]);
  });

  it.each<[StoredFile, Partial<Session>]>([
    [stored("spring/s1", "1-boats"), { fileName: "1-boats.md", title: "1-boats", paper: "s1", readings: [] }],
    [stored("spring/s1/ada", "1-boats.ada"), { fileName: "1-boats.md" }],
    [
      stored("spring/s1", "1-boats", [{ ...kites, notes: ["n-aside"] }, oars, sails, cited(oars)]),
      { title: oars.title, paper: "oars", readings: [oars, sails] },
    ],
    [stored("pdfs/s1", "Oars", [oars]), { readings: [{ ...oars, note: guessNote }] }],
  ])("is rebuilt from what the file records, if its session is gone (%#)", async (recorded, expected) => {
    const owners = (await start([], [recorded]).owned()).map(({ entry }) => entry.session);
    expect(owners).toEqual([expect.objectContaining({ id: "s1", ...expected })]);
  });

  it.each([
    ["..", 0],
    [".", 0],
    ["a\\b", 0],
    [".net", 1],
    ["etc.", 1],
  ])("is rebuilt only inside the notes folder, so the season “%s” has %i", async (season, count) => {
    expect(await start([], [stored(`${season}/s1`, "../1-boats")]).owned()).toHaveLength(count);
  });
});
