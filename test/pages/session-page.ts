// Opens one session's page on the joined harness, with the notes, progress and PDF that a test starts from.
import type { Browser, Page } from "playwright-core";
import type { Services } from "#programs/host/commands/services";
import { allSessions, type SessionEntry } from "#programs/host/library/catalogue";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { viewTypes } from "#programs/host/platform/view-types";
import type { NewNote } from "#reading/notes/notes";
import { pathNotStarted, type PathProgress } from "#reading/path/progress";
import { progressChanges } from "#reading/path/progress-changes";
import { pathReadings, readSteps } from "#reading/path/steps";
import { parseSession } from "#reading/session/parse-session";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import type { PaperInfo } from "#programs/wire/paper";
import type { readerHostContract, readerPageContract } from "#programs/wire/reader";
import type { RpcParams, RpcPeer } from "#programs/wire/rpc";
import { extensionUri } from "#test/support/stand-in/memory-disk";
import { ViewColumn } from "#test/support/stand-in/vscode";
import { uriOf } from "#test/support/stand-in/window";
import { groupSeason } from "#test/programs/host/fixtures/group-sessions";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";
import { Editor, type EditorOptions, startEditor } from "./joined";

type Host = typeof readerHostContract;
type CallPage = RpcPeer<Host, typeof readerPageContract>["call"];

/** A built-in session, or one of the group's with the source of its file. */
export type TestSession = Pick<SessionEntry, "uri" | "session"> & { readonly source?: string };

export interface SessionOptions extends Pick<EditorOptions, "files" | "guides" | "prepare" | "viewport"> {
  readonly notes?: readonly NewNote[];
  readonly drafts?: readonly DraftRecord[];
  readonly path?: PathProgress;
  /** Attached to each of the session's papers. */
  readonly pdf?: Uint8Array | undefined;
  /** The paper that the tab is opened for. */
  readonly reading?: string | undefined;
  /** What the page had persisted in an earlier window. */
  readonly state?: unknown;
  /** Returns the page at its first paint, before its script has run. */
  readonly isFirstPaint?: boolean;
  /** Runs in the host before the tab opens. */
  readonly arrange?: (services: Services, entry: SessionEntry) => unknown;
  /** See `TabOptions`. */
  readonly intercept?: { readonly [K in keyof Host]?: (params: RpcParams<Host, K>) => unknown };
}

export const pdfPath = "/downloads/paper.pdf";

export const shippedSessions = allSessions(shippedCatalogue(`${extensionUri.toString()}/sessions`));

/** Returns the built-in session with this number. */
export function shipped(number: number): SessionEntry {
  const found = shippedSessions.find(({ session }) => session.number === number);
  if (!found) throw new Error(`There is no session ${number}.`);
  return found;
}

export const sessionFrom = (source: string): TestSession => ({
  uri: "file:///club/sessions/club/1-own.md",
  session: parseSession(source, "1-own.md", knownLabs).session,
  source,
});

const editorFor = ({ uri, source }: TestSession, options: SessionOptions): EditorOptions => ({
  viewport: { width: 1500, height: 1000 },
  guides: source === undefined ? "all" : "none",
  ...options,
  folder: "/club",
  files: {
    ...(source !== undefined && { "/club/sessions/club/season.md": groupSeason, [uriOf(uri).path]: source }),
    ...(options.pdf && { [pdfPath]: options.pdf }),
    ...options.files,
  },
});

/** Returns once the page's script has run. Its figures and its paper may still be loading. */
export async function openSession(session: TestSession, options: SessionOptions = {}) {
  return showSession(await startEditor(editorFor(session, options)), session, options);
}

/** Like `openSession`, for a benchmark, which has its own browser and closes the editor itself. */
export async function openSessionIn(browser: Browser, session: TestSession, options: SessionOptions) {
  const context = await browser.newContext({ viewport: options.viewport ?? null });
  return showSession(new Editor(context, editorFor(session, options)), session, options);
}

export const openPaperIn = (browser: Browser, pdf: Uint8Array, options: SessionOptions) =>
  openSessionIn(browser, unguided, { viewport: { width: 1392, height: 1100 }, reading: "island", pdf, ...options });

async function showSession(editor: Editor, { uri }: TestSession, options: SessionOptions) {
  const window = await editor.openWindow();
  const entry = await window.services.library.session(uri);
  if (!entry) throw new Error(`The library has no session ${uri}.`);
  const tab = await window.inHost(async (services) => {
    await store(services, entry, options);
    const created = window.createTab(
      viewTypes.reader,
      "",
      ViewColumn.One,
      { retainContextWhenHidden: true },
      options.state,
    );
    services.sessions.adopt(created.panel, entry, { reading: options.reading, isNew: options.isFirstPaint });
    return created;
  });
  const page = await tab.loaded();
  if (!options.isFirstPaint)
    await page.locator("body:not(:has(#first-paint)) .session-notes").waitFor({ state: "attached" });
  return {
    page,
    editor,
    window,
    entry,
    /** Sends the page a request, as a command would. */
    call: tab.call as CallPage,
    /** The parameters of the page's calls to a method so far. */
    sent: <K extends keyof Host>(method: K) => tab.sent(method) as readonly RpcParams<Host, K>[],
    /** The notes in the session's files. */
    storedNotes: () => window.services.notes.index.notesOf(entry),
    storedDrafts: async () => (await window.services.drafts.all()).map(({ draft }) => draft),
  };
}

async function store(services: Services, entry: SessionEntry, options: SessionOptions): Promise<void> {
  const { notes = [], drafts = [], path, pdf, arrange } = options;
  for (const { id, kind } of entry.session.readings)
    if (pdf && kind === "paper") await services.paperFiles.attach(entry, id, uriOf(pdfPath));
  if (notes.length > 0) await new GatheredNotes(services.notes, services.library).addAll(entry, notes);
  for (const record of drafts) await services.drafts.keep(entry.uri, "", record);
  if (path) await services.paperProgress.change(entry, progressChanges(pathNotStarted, path));
  await arrange?.(services, entry);
}

const unguided = sessionFrom(`---
id: own
number: 1
title: Locks
when: soon
readings:
  - { id: island, role: primary, kind: paper, title: The Lock Service of a Small Island, authors: [Nobody], link: "https://example.org/island.pdf" }
---
`);

/** Opens the session's tab on its reading "island". */
export const openPaper = (pdf: Uint8Array | undefined, options: SessionOptions = {}, session = unguided) =>
  openSession(session, { viewport: { width: 1392, height: 1100 }, reading: "island", pdf, ...options });

/** Like `openPaper`, for a reader who has chosen whole pages. */
export const openWholePages = (pdf: Uint8Array | undefined, options: SessionOptions = {}, session = unguided) =>
  openPaper(
    pdf,
    { prepare: (page) => page.addInitScript(() => localStorage.setItem("idsrg one column", "false")), ...options },
    session,
  );

/** Opens a PDF that belongs to no session, as a click in the Explorer does. */
export async function openPdf(pdf: Uint8Array, options: EditorOptions = {}) {
  const editor = await startEditor({ ...options, files: { [pdfPath]: pdf } });
  const window = await editor.openWindow();
  const tab = await window.openFile(pdfPath);
  return { page: tab.page, editor, window, call: tab.call as CallPage };
}

/** Opens the session's path at the first step of "The paper". */
export function openReadIt(session: TestSession, pdf: Uint8Array | undefined, options: SessionOptions = {}) {
  const [reading] = pathReadings(session.session);
  if (!reading) throw new Error("The session has no reading.");
  return openSession(session, {
    pdf,
    viewport: { width: 1392, height: 812 },
    path: { isOpen: true, done: [], at: readSteps(reading).find(({ planned }) => planned.depth !== "skip")?.id },
    prepare: (page) =>
      page.addInitScript(() => addEventListener("DOMContentLoaded", () => document.body.classList.add("vscode-light"))),
    ...options,
  });
}

/** Says that the paper states these rules. The host knows only those of published papers, which tests do not have. */
export const stating = (stated: NonNullable<PaperInfo["stated"]>): SessionOptions => ({
  intercept: { paperInfo: () => ({ paper: { citation: "", link: null, mentions: [], drafts: [], stated } }) },
});

/** Scrolls until the paragraph that contains `words` is the current one. */
export async function read(page: Page, words: string): Promise<void> {
  await page
    .getByText(words)
    .evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - innerHeight * 0.3));
}
