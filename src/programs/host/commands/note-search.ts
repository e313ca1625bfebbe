// The Search command: a quick pick that searches as the user types and opens the chosen result.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { matchesWords } from "#base/text";
import { ignoring } from "#programs/wire/failures";
import { pathAnchor } from "#reading/model/anchor";
import { placeName } from "#reading/model/note";
import { mainReadings, readyStep } from "#reading/path/steps";
import { linkToRun } from "#reading/page/failure-link";
import { withoutSectionNumber } from "#reading/search/documents";
import { mergeHits, type RankedHit } from "#reading/search/order-hits";
import type { SessionSearchHit } from "../notes/note-finder";
import { notePreview, truncatePreview } from "../notes/note-previews";
import { findDrafts, type FoundDraft } from "../notes/stranded-drafts";
import { extractPdfTexts } from "../panels/identify-pdfs";
import type { SessionEntry } from "../library/catalogue";
import type { PaperSearchHit } from "../library/papers/paper-texts";
import { findReading } from "../library/papers/same-paper";
import type { PendingNavigation } from "../panels/session/reader-panel";
import { escapeIcons } from "../library/session-picks";
import type { FeatureServices } from "./services";

interface HitItem extends vscode.QuickPickItem {
  readonly open?: () => unknown;
}

/** How often the results are updated while the texts of PDFs are still loading. */
const papersIntervalMs = 1000;

/** The offer to index more PDFs comes among the rows that are visible without scrolling. */
const unreadRow = 5;

const icons = {
  text: "symbol-text",
  point: "comment-discussion",
  step: "mortar-board",
  note: "note",
  session: "book",
  reading: "references",
  lab: "beaker",
  scenario: "play-circle",
  rule: "law",
} as const;

export function searchNotes(services: FeatureServices, initialQuery = ""): void {
  const input = vscode.window.createQuickPick<HitItem>();
  const stopped = new vscode.CancellationTokenSource();
  input.title = vscode.l10n.t("Search sessions, simulations, notes and PDFs");
  input.placeholder = vscode.l10n.t("Ask a question, or type a few words");
  // The editor would otherwise sort the results by how well their labels match. Its types omit this option.
  Object.assign(input, { sortByLabel: false });
  input.busy = true;
  input.value = initialQuery;
  const paper = shownPaper(services);
  let openFiles: readonly vscode.Uri[] = [];
  let unreadPdfs = 0;
  let drafts: readonly FoundDraft[] = [];
  let search: ((query: string, isSpeltRight: boolean) => readonly SessionSearchHit[]) | undefined;
  const show = (): void => {
    const query = input.value.trim();
    if (search === undefined) return;
    if (query === "") return void (input.items = []);
    const inPapers = services.paperTexts.search(query, openFiles).map((hit) => paperItemOf(hit, services));
    const hits = search(query, inPapers.length > 0).map((hit) => ({
      ...itemOf(hit),
      open: () => openHit(hit, services),
      isOwn: hit.place.kind === "note" ? hit.place.note.author === undefined : hit.entry.origin === "pdf",
      isComplete: hit.isComplete || hit.isAnswer === true,
      isExact: hit.isExact === true,
      isOpen: hit.isOpen === true,
    }));
    const found: HitItem[] = [
      ...drafts.filter(({ text }) => matchesWords(query, [text])).map((draft) => draftItemOf(draft, services)),
      ...mergeHits<HitItem & RankedHit>(hits, inPapers),
    ];
    if (found.length === 0) found.push({ label: vscode.l10n.t("No results for “{0}”.", query), alwaysShow: true });
    if (unreadPdfs > 0) found.splice(unreadRow, 0, unreadItem(unreadPdfs, query, services));
    input.items = found;
  };
  /** New items move the selection back to the top, so a list that the user is going through is left alone. */
  const showNewPapers = (): void => {
    if (input.activeItems[0] === input.items[0]) show();
  };
  const loadPapers = async (): Promise<void> => {
    const timer = setInterval(showNewPapers, papersIntervalMs);
    unreadPdfs = await services.paperTexts.load(stopped.token).finally(() => clearInterval(timer));
    input.title = vscode.l10n.t(
      "Search sessions, simulations, notes and the PDFs that you have opened or downloaded ({0})",
      services.paperTexts.count - unreadPdfs,
    );
    input.busy = false;
    showNewPapers();
  };
  const report = (error: unknown): void => void vscode.window.showErrorMessage(errorMessage(error));
  Promise.all([
    services.finder.search(stopped.token, paper && { group: paper.entry.uri, reading: paper.reading }),
    searchableDrafts(services),
    paper ? filesOf(paper, services) : [],
  ])
    .then(([ready, found, files]) => {
      openFiles = files;
      search = ready;
      drafts = found;
      show();
      return loadPapers();
    })
    .catch((error: unknown) => {
      input.hide();
      report(error);
    });
  input.onDidChangeValue(show);
  input.onDidAccept(() => {
    const open = input.selectedItems[0]?.open;
    if (open === undefined) return;
    input.hide();
    Promise.resolve(open()).catch(report);
  });
  input.onDidHide(() => {
    stopped.cancel();
    input.dispose();
  });
  input.show();
}

/** Without `reading`, the session shows its guide. */
interface ShownPaper {
  readonly entry: SessionEntry;
  readonly reading: string | undefined;
}

function shownPaper({ sessions: { currentPanel } }: FeatureServices): ShownPaper | undefined {
  return currentPanel?.panel.visible ? { entry: currentPanel.entry, reading: currentPanel.shownReading } : undefined;
}

async function filesOf(
  { entry, reading }: ShownPaper,
  { paperFiles }: FeatureServices,
): Promise<readonly vscode.Uri[]> {
  const readings = reading === undefined ? mainReadings(entry.session).map(({ id }) => id) : [reading];
  const files = await Promise.all(readings.map((id) => paperFiles.existing(entry, id)));
  return files.filter((file) => file !== undefined);
}

/** Minutes and questions from the floor belong to a meeting's screen, to which a result cannot lead. */
async function searchableDrafts({ drafts, library }: FeatureServices): Promise<readonly FoundDraft[]> {
  const found = await findDrafts(drafts, library).catch(ignoring("everything else is searched anyway", []));
  return found.filter(({ draft }) => draft.type !== "minutes" && draft.type !== "point");
}

function draftItemOf(found: FoundDraft, { sessions, papers, notesTree }: FeatureServices): HitItem {
  const { id, draft, text, entry, reading } = found;
  return {
    label: `$(edit) ${escapeIcons(truncatePreview(text))}`,
    detail: escapeIcons([entry?.session.title, vscode.l10n.t("Draft")].filter(Boolean).join(" › ")),
    alwaysShow: true,
    open: () => {
      if (!entry) return notesTree.showDraft(id);
      if (reading !== "") return papers.open(entry, reading, draft.type === "note" ? { note: draft.key } : {});
      return sessions.open(entry, { navigation: { method: "reveal", params: { anchor: pathAnchor(readyStep.id) } } });
    },
  };
}

function paperItemOf(
  { source, page, heading, excerpt, passage, isExact, isOpen }: PaperSearchHit,
  { papers }: FeatureServices,
): HitItem & RankedHit {
  const { entry, reading } = source;
  return {
    label: `$(file-pdf) ${escapeIcons(excerpt)}`,
    detail: escapeIcons(`${findReading(source)?.title.replace(/: .*/s, "") ?? ""} › ${placeName({ page, heading })}`),
    alwaysShow: true,
    isOwn: entry.origin === "pdf",
    isComplete: true,
    isExact,
    isOpen,
    open: () => papers.open(entry, reading, { place: `p. ${page}`, query: passage }),
  };
}

const unreadItem = (count: number, query: string, services: FeatureServices): HitItem => ({
  label: `$(sync) ${vscode.l10n.t("Search the PDFs that are not indexed yet ({0})", count)}`,
  alwaysShow: true,
  open: async () => {
    await extractPdfTexts(services.resources, services.paperTexts);
    searchNotes(services, query);
  },
});

export async function openHit(
  { entry, place, words }: SessionSearchHit,
  { sessions, labs, papers, paperFiles }: FeatureServices,
): Promise<void> {
  const go = (navigation: PendingNavigation): void => sessions.open(entry, { navigation });
  switch (place.kind) {
    case "session":
      return papers.reveal(entry);
    case "reading":
      if (entry.origin === "pdf" || (await paperFiles.existing(entry, place.id))) return papers.open(entry, place.id);
      return go({ method: "reveal", params: { anchor: `reading-${place.id}` } });
    case "step":
      return go({ method: "reveal", params: { anchor: place.anchor } });
    case "note":
      return papers.reveal(entry, place.note);
    case "text":
    case "point":
      return go({ method: "showWords", params: { block: place.block, words: [...words] } });
    case "lab":
    case "scenario":
    case "rule":
      return void labs.open(linkToRun(place));
  }
}

function itemOf(hit: SessionSearchHit): HitItem {
  const label = hit.place.kind === "note" && hit.excerpt === "" ? notePreview(hit.place.note, hit.entry) : hit.excerpt;
  return {
    label: `$(${icons[hit.place.kind]}) ${escapeIcons(label)}`,
    alwaysShow: true,
    // The paper goes on its own line, because a long label would hide a description. A run needs that line for its
    // outcome, and has a short label.
    ...(hit.simulation !== undefined && { description: escapeIcons(hit.simulation) }),
    detail: escapeIcons(
      [hit.simulation === undefined ? hit.source : "", withoutSectionNumber(hit.title).replace(/\s+/g, " ")]
        .filter((part) => part !== "")
        .join(" › "),
    ),
  };
}
