// The host of a session's page on a website.
import * as z from "zod/mini";
import { isObject } from "#base/json";
import { writeAnnotations } from "#reading/notes/notes-annotations";
import { safeDecodeUri } from "#reading/model/anchor";
import { readerCoreContract, readerPageContract } from "#programs/wire/reader";
import type { RpcHandlers, RpcPeer } from "#programs/wire/rpc";
import type { SessionData } from "#programs/wire/site";
import {
  introAnchor,
  matchFragmentPrefix,
  meetingFragment,
  paperFragmentPrefix,
  partFragments,
  pathFragment,
  sessionPath,
  withAnchor,
} from "#programs/wire/site-links";
import { importWithRetry } from "../platform/import-with-retry";
import { announce, announceFailure } from "../ui/status";
import { defaultPageSettings } from "#programs/wire/settings";
import { setTextSize } from "../ui/text-size";
import { copyToClipboard, downloadFile, loadUserCode, openInNewTab } from "./browser";
import { addNotes, type BrowserNotes, browserNotes } from "./browser-notes";
import { paperHandlers } from "./browser-papers";
import { PartHistory } from "./part-history";
import { askHandlers, enableQuestionForm } from "./question-form";
import { loadNoteRenderer, noteRendering } from "./rendered-notes";
import { createRunHost } from "./run-host";
import { storedValue } from "../platform/stored";
import { connectToPage } from "./transports";
import { type BrowserProgress, browserProgress } from "./browser-progress";
import { recallHandlers } from "./browser-recall";
import { gatherAnswerDrafts, gatheredNotes } from "./gathered-notes";
import type { NoteSelection } from "#reading/export/note-selections";

type ReaderHandlers = RpcHandlers<typeof readerCoreContract>;
type ReaderPeer = RpcPeer<typeof readerCoreContract, typeof readerPageContract>;

export function startSessionHost(data: SessionData): void {
  const pageUrl = new URL(data.root + data.path, location.href);
  // The path is part of every key, because all the projects on one github.io host share their storage.
  const nameOf = (path: string): string => new URL(data.root + path, location.href).pathname;
  const name = nameOf(data.path);
  document.body.dataset["text"] = name;
  const shownNotes = () => ({
    notes: [...data.notes, ...notes.all().map(withHtml)],
    papers: data.papers,
    mentions: [],
  });
  const refreshNotes = (): void => announceFailure(page.call("notes", shownNotes()));
  const withHtml = noteRendering(data.papers[0]?.id, refreshNotes);
  const notes = gatheredNotes(data, (path) => browserNotes(nameOf(path), refreshNotes));
  const progress = browserProgress(data, nameOf);
  gatherAnswerDrafts(data, nameOf, progress.migratedAnswers);
  const openPath = (path: string, anchor: string | undefined): void => {
    if (path !== data.path) return location.assign(withAnchor(data.root + path, anchor));
    if (anchor !== undefined) announceFailure(page.call("reveal", { anchor }));
  };
  const parts = new PartHistory();
  const runs = createRunHost(data, parts, (method, params) => page.call(method, params));
  // A link from the chat opens the session's own page. A reload, or Back, returns to whatever the member was reading.
  const [visit] = performance.getEntriesByType("navigation");
  const isFreshVisit =
    location.hash === "" && visit instanceof PerformanceNavigationTiming && visit.type === "navigate";
  const followUrl = (front?: string, follow = followFragment): void =>
    announceFailure(
      parts.follow(
        async (fragment) => {
          if (front !== undefined) await page.call("reveal", { anchor: front });
          return runs.followUrl(fragment);
        },
        (fragment) => follow(page, fragment),
      ),
    );
  const frontAnchor = (): string | undefined => {
    const isCovered = progress.path().isOpen && document.getElementById(introAnchor) !== null;
    return data.opensAt ?? (isCovered ? introAnchor : undefined);
  };
  const handlers: ReaderHandlers = {
    changeNote: ({ change }) => {
      const note = notes.change(change);
      return { note: note && withHtml(note) };
    },
    addNotes: (imported) => ({ added: addNotes(notes, imported.notes) }),
    ...paperHandlers(data, (method, params) => page.call(method, params)),
    ...readingHandlers(progress),
    ...recallHandlers(data.root, progress),
    ready: () => {
      // The page must receive this answer before it can scroll anywhere.
      setTimeout(() => followUrl(isFreshVisit ? frontAnchor() : undefined));
      addEventListener("popstate", () => followUrl(undefined, followHistory));
      return {
        session: data.path,
        id: data.id,
        place: null,
        ...shownNotes(),
        drafts: [],
        path: progress.path(),
        settings: defaultPageSettings,
      };
    },
    ...runs.handlers,
    codeOf: ({ lab }) => loadUserCode(data.code, lab),
    openSession: ({ session, anchor }) => openPath(pathOf(data, session), anchor),
    openExternal: ({ href }) => openInNewTab(href),
    partShown: ({ fragment }) => parts.showPart(fragment),
    markPlace: ({ top }) => ({ isMarked: parts.markPlace(top) }),
    place: () => parts.keepScrollPosition(),
    goBeyond: () => history.back(),
    leaveMeeting: () => {
      hasLeftMeeting = true;
      saveState(state.get());
      openPath("index.html", undefined);
    },
    copyLink: ({ anchor }) => copyToClipboard(withAnchor(pageUrl.href, anchor)),
    // A site lacks the style sheet that an exported picture needs.
    exportNotebook: async (notebook) => {
      const { publicNotebook } = await importWithRetry(() => import("../platform/privacy-filter"));
      const shown = publicNotebook({ ...notebook, svg: undefined });
      const { notebookAsHtml, browserNoteRenderer } = await loadNoteRenderer();
      const options = { css: "", linkBase: `${pageUrl.href}#`, renderNote: browserNoteRenderer(undefined) };
      announce(downloadFile(`${data.id} (brief).html`, notebookAsHtml(shown, options)));
    },
    ...askHandlers,
  };
  const state = storedValue(`${name} page`, z.unknown());
  // The page shows the meeting until the home page replaces it, but the next visit must not resume it.
  let hasLeftMeeting = false;
  addEventListener("pageshow", () => (hasLeftMeeting = false));
  const saveState = (saved: unknown): void =>
    void state.set(hasLeftMeeting && isObject(saved) ? { ...saved, discussion: undefined } : saved);
  const page: ReaderPeer = connectToPage(
    { serves: readerCoreContract, calls: readerPageContract, handlers },
    { getState: state.get, setState: saveState },
  );
  // The page restores its own reading position.
  history.scrollRestoration = "manual";
  const refreshPath = (): void => announceFailure(page.call("refreshPath", progress.path()));
  addEventListener("focus", refreshPath);
  addEventListener("storage", refreshPath);
  // A page that Back restores from the browser's cache has missed the storage events.
  for (const refresh of [refreshPath, refreshNotes])
    addEventListener("pageshow", ({ persisted }) => persisted && refresh());
  leaveClicksToBrowser(() => parts.keepScrollPosition());
  showStageAfterMinutes();
  rememberMember();
  offerExport(data, notes);
  enableQuestionForm(() => announceFailure(page.call("lowerPane", {})));
}

/** Resolves "ID" in the page's own season, and "SEASON/ID" in that season. */
function pathOf({ path, seasons }: SessionData, session: string): string {
  const [id = "", season] = session.split("/").toReversed();
  const folder = season === undefined ? path.replace(/[^/]*$/, "") : seasons[season];
  if (folder === undefined) throw new Error("That session is not on this site.");
  return sessionPath(folder, id);
}

/** Back and Forward leave a meeting for the home page, because the screen may be shared. */
async function followHistory(page: ReaderPeer, fragment: string): Promise<void> {
  if (fragment !== meetingFragment && (await page.call("stopLeading", {})).wasLeading) return;
  await followFragment(page, fragment);
}

async function followFragment(page: ReaderPeer, fragment: string): Promise<void> {
  // The text hides the points that the agenda lists, until a search leads to one.
  if (fragment.startsWith(matchFragmentPrefix))
    document.querySelector(".site-folded-points")?.classList.remove("site-folded-points");
  if (fragment === "") await page.call("showPart", { part: "guide" });
  else if (fragment === partFragments.check) await page.call("showPart", { part: "check" });
  else if (fragment === partFragments.ready) await page.call("showPart", { part: "ready" });
  else if (fragment === pathFragment) await page.call("resumePath", {});
  else if (fragment === meetingFragment) await page.call("discuss", {});
  else if (fragment.startsWith(paperFragmentPrefix))
    await page.call("showPaper", { reading: fragment.slice(paperFragmentPrefix.length) });
  else if (fragment.startsWith(matchFragmentPrefix)) {
    const match = new URLSearchParams(fragment.slice(matchFragmentPrefix.length));
    await page.call("showWords", {
      block: Number.parseInt(match.get("block") ?? "", 10) || 0,
      words: match.getAll("word"),
    });
  } else if (/^[^/]/.test(safeDecodeUri(fragment))) await page.call("reveal", { anchor: safeDecodeUri(fragment) });
  if (fragment === "ask") document.querySelector<HTMLElement>("#ask textarea")?.focus();
}

function readingHandlers(progress: BrowserProgress): Pick<ReaderHandlers, "changeProgress" | "textSize" | "unfolded"> {
  const textSize = storedValue("text size", z.int());
  const px = textSize.get();
  if (px !== undefined) setTextSize(px);
  return {
    changeProgress: ({ changes }) => progress.change(changes),
    textSize: (params) => void textSize.set(params.px),
    unfolded: () => {},
  };
}

/** The page's script handles every click on a link, but the site's own links and new tabs are the browser's job. */
function leaveClicksToBrowser(beforeLink: () => void): void {
  const onClick = (event: MouseEvent): void => {
    const link = event.target instanceof Element ? event.target.closest("a[href]") : null;
    const wantsNewTab = (event.ctrlKey || event.metaKey || event.shiftKey) && !link?.matches('[href^="#"]');
    if (!link || !(wantsNewTab || link.closest("[data-site], [data-native]"))) return;
    event.stopPropagation();
    beforeLink();
  };
  addEventListener("click", onClick, true);
}

/** On a narrow screen, the stage would otherwise cover the minutes. */
function showStageAfterMinutes(): void {
  const article = document.querySelector(".site-record");
  const guide = article?.querySelector(".borrowed, [data-scene]");
  if (!article || !guide) return;
  const follow = (): void =>
    void article.classList.toggle("in-guide", guide.getBoundingClientRect().top < 0.6 * innerHeight);
  addEventListener("scroll", follow, { passive: true });
  follow();
}

/** A member types their name once, for both questions and exported notes. */
function rememberMember(): void {
  const name = storedValue("member", z.string());
  const fields = document.querySelectorAll<HTMLInputElement>("input[data-member]");
  for (const field of fields) {
    field.value ||= name.get() ?? "";
    field.addEventListener("input", () => {
      name.set(field.value);
      for (const other of fields) if (other !== field) other.value = field.value;
    });
  }
}

function offerExport(data: SessionData, notes: BrowserNotes): void {
  const control = document.querySelector<HTMLElement>(".site-export");
  if (!control) return;
  control.hidden = false;
  control.querySelector("button")?.addEventListener("click", () => {
    if (notes.all().length === 0)
      return announce("You have no notes on this session yet. Select a passage to add one.");
    const from = { season: data.season, member: control.querySelector("input")?.value.trim() ?? "" };
    const download = (selection: NoteSelection, wider?: NoteSelection): void => {
      const confirmation = downloadFile(`${data.id}.notes.json`, writeAnnotations(data, selection.notes, from));
      announce(
        `${confirmation} ${selection.detail} To open it in the editor, run “Import Annotations…”.`,
        wider && { name: "Export the private notes too", act: () => download(wider) },
      );
    };
    const choose = async (): Promise<void> => {
      const { allPublished, selectNotes } = await importWithRetry(() => import("../platform/privacy-filter"));
      const { paper, private: all } = selectNotes(notes.all(), allPublished);
      download(paper, JSON.stringify(all.notes) === JSON.stringify(paper.notes) ? undefined : all);
    };
    announceFailure(choose());
  });
}
