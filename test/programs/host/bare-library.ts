// A library with its note store and its papers' files, and none of the extension's pages, trees or commands. The
// reader is Ada, whose club has one session, on boats. There are no built-in guides unless a test supplies one.
import { onTestFinished, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { SessionLibrary } from "#programs/host/library/library";
import { NoteFolders } from "#programs/host/library/note-folders";
import { fingerprintsOf } from "#programs/host/library/papers/fingerprint";
import { currentEntry, joinMyPapers } from "#programs/host/library/papers/my-papers";
import { PaperFiles } from "#programs/host/library/papers/paper-files";
import { PaperIndexes } from "#programs/host/library/papers/paper-indexes";
import { ReadingFingerprints } from "#programs/host/library/papers/reading-fingerprints";
import { readingsSharingFile } from "#programs/host/library/papers/same-paper";
import { StandalonePapers } from "#programs/host/library/papers/standalone-papers";
import { UserLabs } from "#programs/host/library/simulations/user-labs";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { NoteStore } from "#programs/host/notes/note-store";
import { FileCache } from "#programs/host/platform/file-cache";
import type { Note } from "#reading/model/note";
import type { AddedNote, NoteFields } from "#reading/notes/note-change";
import type { PaperDetails } from "#reading/notes/paper-index";
import { fingerprintOfBytes } from "#reading/papers/fingerprint";
import { Disposable, Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { extensionUri, MemoryDisk } from "#test/support/stand-in/memory-disk";
import { workspace, world } from "#test/support/stand-in/vscode";
import type { LogOutputChannel } from "vscode";
import { MemoryStore } from "./memory-store";

export const boats = "Scheduling Boats in a Small Harbour";
export const oars = "Rowing Against the Evening Tide";

export const home = "/reader/notes";
export const seasonFile = "/club/sessions/spring/season.md";
export const sessionFile = "/club/sessions/spring/1-boats.md";
export const secondSessionFile = "/club/sessions/spring/2-more.md";
const guideFile = `${extensionUri.path}/sessions/classics/1-raft.md`;

/** The notes files of the first session, of the reader's own PDF on boats, and of the guide. */
export const groupNotes = "/club/notes/spring/1-boats.ada.md";
export const bosNotes = "/club/notes/spring/1-boats.bo.md";
export const sessionNotes = `${home}/spring (club)/1-boats.md`;
export const pdfNotes = `${home}/pdfs/${boats}.md`;
export const guideNotes = `${home}/classics/1-raft.md`;

const uri = (path: string) => Uri.file(path);

export const pdfSaying = (text: string): string => `%PDF-1.4\n${text}\n%%EOF\n`;

export const reading = (id: string, title: string, fields: object = {}) => ({
  id,
  title,
  role: "primary",
  kind: "paper",
  authors: [],
  ...fields,
});

export function sessionText(id: string, title: string, readings: readonly object[], body = "", fields = ""): string {
  const number = id.replace(/\D/g, "") || 1;
  const details = `id: ${id}\nnumber: ${number}\ntitle: "${title}"\nreadings: ${JSON.stringify(readings)}\n${fields}`;
  return `---\n${details}\n---\n\n${body}\n`;
}

export const boatsSession = (body = "Oars row the boats across the bay.", ...others: readonly object[]): string =>
  sessionText("s1", "Boats", [reading("boats", boats, { file: "../../boats.pdf" }), ...others], body);

/** Another session on the same paper, and a built-in guide to it. Each has its own id for the reading. */
export const secondSession = { [secondSessionFile]: sessionText("s2", "More", [reading("again", boats)]) };
export const guide = { [guideFile]: sessionText("raft", "Harbour guide", [reading("guided", boats)]) };

/** A note on no passage, whose id is "n-" and the first word of its body. */
export const loose = (body: string, fields: Partial<AddedNote> = {}): AddedNote => ({
  id: `n-${/\w+/.exec(body)?.[0].toLowerCase()}`,
  kind: "note",
  done: false,
  body,
  target: { session: "" },
  ...fields,
});

export const citing = (paper: string, body: string, fields: Partial<AddedNote> = {}): AddedNote =>
  loose(body, { citation: { reading: paper, page: "1", quotation: "the tide" }, ...fields });

export const quoting = (exact: string, body: string, fields: Partial<AddedNote> = {}): AddedNote =>
  loose(body, { target: { session: "", quote: { exact, prefix: "", suffix: "", start: 0 } }, ...fields });

export const summary = (body: string, fields: Partial<AddedNote> = {}): AddedNote =>
  loose(body, { answers: "summary", ...fields });

export const saved = (note: AddedNote): Note => ({ ...note, created: "", modified: "" });

/** A note as it is typed into a file, with the id that `loose` would give it unless another is set. */
export function typed(body: string, { id = loose(body).id, kind = "Note", cites = "" } = {}): string {
  return `**${kind}** ^${id}\n\n${cites && `> the tide\n> — ${cites}, p. 1\n\n`}${body}\n\n`;
}

/** The text of a PDF's notes file, which is found by its id. */
export const onPdf = (text: string, id = "mine"): string => `---\nidsrg: pdfs/${id}\n---\n\n${text}`;

interface OwnPaper extends PaperDetails {
  readonly added?: string;
  readonly tags?: readonly string[];
  /** The content of its PDF. */
  readonly pdf?: string;
}

/** Returns the file that lists My papers, given each paper by its id. */
export function myPapers(papers: Readonly<Record<string, OwnPaper>>): Record<string, string> {
  const each = (value: (paper: OwnPaper, id: string) => unknown) =>
    Object.fromEntries(Object.entries(papers).map(([id, paper]) => [id, value(paper, id)]));
  const index = {
    version: 1,
    papers: {},
    fingerprints: each(({ pdf }, id) => fingerprintOfBytes(Buffer.from(pdf ?? pdfSaying(id)))),
    details: each(({ title, authors = ["Ann Author"], confirmed }) => ({ title, authors, confirmed })),
    added: each(({ added }) => added),
    tags: each(({ tags }) => tags),
  };
  return { [`${home}/pdfs/papers.json`]: JSON.stringify(index) };
}

/** The reader's own PDF on boats. */
export const ownPdf = myPapers({ mine: { title: boats } });

/** Takes the extension's own files from memory too. */
class DiskWithGuides extends MemoryDisk {
  override async readFile(file: Uri): Promise<Uint8Array> {
    if (!file.path.startsWith(`${extensionUri.path}/`)) return super.readFile(file);
    const text = file.path === guideFile ? this.textsUnder("")[guideFile.slice(1)] : undefined;
    if (text === undefined) throw absent;
    return Buffer.from(text);
  }
}

const absent = new Error("The extension has no such file.");

interface Options {
  readonly files?: Readonly<Record<string, string>>;
  /** Whether new notes on the folders' sessions go to their group. */
  readonly isShared?: boolean;
  readonly member?: string;
  readonly folders?: readonly string[];
}

/** Starts fake timers, which run whenever nothing else can. */
export function openLibrary(options: Options = {}) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }).setTimerTickMode("nextTimerAsync");
  onTestFinished(() => void vi.useRealTimers());
  const disk = new DiskWithGuides();
  const files = {
    [seasonFile]: "---\nid: spring\ntitle: Spring\n---\n",
    [sessionFile]: boatsSession(),
    "/club/boats.pdf": pdfSaying(boats),
    ...options.files,
  };
  for (const [path, text] of Object.entries(files)) disk.put(path, text);
  return openWindow(disk, new MemoryStore(), options);
}

export type BareLibrary = Awaited<ReturnType<typeof openLibrary>>;

function createServices(state: MemoryStore) {
  const log = fake<LogOutputChannel>({ warn: () => {}, error: () => {} });
  const noteFolders = new NoteFolders(uri("/storage"), state);
  const cache = new FileCache(log);
  const indexes = new PaperIndexes(cache, uri("/storage/papers"), noteFolders);
  const labs = new UserLabs(state);
  const papers = new StandalonePapers(indexes, noteFolders);
  const library = new SessionLibrary(fake(extensionUri), log, labs, papers, noteFolders);
  const paperFiles = new PaperFiles(
    indexes,
    noteFolders,
    uri("/storage/papers"),
    async (paper) => readingsSharingFile(paper, await library.everywhere()),
    () => Promise.reject(new Error("No test here typesets pages.")),
  );
  const store = new NoteStore({
    files: cache,
    layout: noteFolders,
    versions: fake({ tryRecord: async () => {} }),
    log,
    linkBase: "vscode://idsrg",
    prepare: (entry) => joinMyPapers(library, entry),
    pdfOf: async (entry) => paperFiles.existing(entry, entry.session.paper ?? ""),
    fingerprints: new ReadingFingerprints(({ entry, reading: id }) => paperFiles.existing(entry, id)),
  });
  const close = (): void => void Disposable.from(store, library, labs, cache, noteFolders).dispose();
  onTestFinished(close);
  return { library, store, paperFiles, close };
}

async function openWindow(disk: MemoryDisk, state: MemoryStore, options: Options) {
  const { isShared = true, member = "ada", folders = ["/club"] } = options;
  const settings = { "idsrg.notes.home": home };
  Object.assign(world, { disk, settings, folder: Uri.file(folders[0]!), messages: [], answer: () => undefined });
  const open = folders.map((folder) => ({ uri: Uri.file(folder), name: folder }));
  const spy = vi.spyOn(workspace, "workspaceFolders", "get").mockReturnValue(open);
  onTestFinished(() => spy.mockRestore());
  const { library, store, paperFiles, close } = createServices(state);
  for (const folder of folders) await library.noteFolders.setSharing(uri(folder), { isShared, member });
  const gathered = new GatheredNotes(store, library);
  const entryOf = async (name: string): Promise<SessionEntry> => (await library.session(name))!;

  /** Opens a PDF, which does not add it to My papers. Its id is its file's name. */
  const viewPdf = async (title = boats, path = "/reader/mine.pdf"): Promise<SessionEntry> => {
    if (!disk.paths.includes(path)) disk.put(path, pdfSaying(path));
    const { standalonePapers } = library;
    const { pdf } = await currentEntry(
      library,
      await standalonePapers.view(uri(path), await fingerprintsOf(uri(path))),
    );
    await standalonePapers.identify(pdf!, { title, authors: ["Ann Author"] });
    return currentEntry(library, pdf!);
  };

  return {
    disk,
    library,
    store,
    paperFiles,
    gathered,
    close,
    entryOf,
    session: await entryOf("s1"),
    /** Needs `ownPdf` among the files. */
    pdf: await entryOf("mine"),
    viewPdf,
    add: async (page: SessionEntry, note: AddedNote) => (await gathered.change(page, { kind: "add", note }))!,
    edit: (page: SessionEntry, id: string, fields: NoteFields) => gathered.change(page, { kind: "edit", id, fields }),
    /** Returns the page's notes as "body: audience". */
    shown: async (page: SessionEntry) => (await gathered.all(page)).map(({ body, audience }) => `${body}: ${audience}`),
    read: (path: string): string => disk.textsUnder("")[path.slice(1)] ?? "",
    /** Returns the paths of the notes files that contain some words. */
    where: (words: string): string[] =>
      Object.entries(disk.textsUnder(""))
        .filter(([path, text]) => /\/notes\/.*\.md$/.test(path) && text.includes(words))
        .map(([path]) => `/${path}`)
        .toSorted(),
    /** Rewrites a session's file, or removes it. */
    setSession: async (text: string | undefined, path = sessionFile): Promise<void> => {
      if (text === undefined) disk.remove(path);
      else disk.put(path, text);
      await library.refresh();
    },
    state,
  };
}

/** Closes a window and opens another on the same computer, which reads every file afresh. */
export function reopen({ disk, state, close }: BareLibrary, options: Omit<Options, "files"> = {}) {
  close();
  return openWindow(disk, state, options);
}
