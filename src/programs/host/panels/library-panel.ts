// The Library page: the guides, ideas and simulations by topic, and the reader's own papers.
import * as vscode from "vscode";
import { normaliseTags } from "#reading/notes/paper-index";
import { formatCount, lettersAndDigits } from "#base/text";
import { formatOwnBibtex } from "#reading/model/citation";
import {
  type LibraryContent,
  libraryHostContract,
  libraryPageContract,
  libraryTabSchema,
  type OwnPaper,
} from "#programs/wire/library";
import type { RpcHandlers } from "#programs/wire/rpc";
import type { CoreServices } from "../library/core";
import { posterImages, type Posters } from "../library/posters";
import { readingStatus } from "../library/reading-state";
import { ideaShelves, paperShelves, simulationShelves } from "../library/shelves";
import type { NoteStore } from "../notes/note-store";
import { recentPapers, tagsOfPaper } from "../notes/recent-papers";
import { executeCommand } from "../platform/commands";
import { PageConnection } from "../platform/page-connection";
import { viewTypes } from "../platform/view-types";
import type { ReaderPanels } from "./session/reader-panels";
import type { LabPanels } from "./simulation/lab-panels";

interface Dependencies extends CoreServices {
  readonly labs: LabPanels;
  readonly notes: NoteStore;
  readonly sessions: ReaderPanels;
  readonly search: (query: string) => void;
}

type Connection = PageConnection<typeof libraryHostContract, typeof libraryPageContract>;

/** A save raises several events, which are answered together. */
const updateDelayMs = 100;

export class LibraryPanel {
  readonly #services: Dependencies;
  #open: { readonly panel: vscode.WebviewPanel; readonly link: Connection; readonly update: () => void } | undefined;

  constructor(services: Dependencies) {
    this.#services = services;
    services.paperProgress.onDidChange(() => this.#open?.update());
    services.serializers.set(viewTypes.library, { deserializeWebviewPanel: async (panel) => this.#adopt(panel) });
  }

  /** `subject` may name the tab to show. */
  show(subject: unknown): void {
    if (this.#open) this.#open.panel.reveal();
    else this.#adopt(vscode.window.createWebviewPanel(viewTypes.library, "", vscode.ViewColumn.Active));
    const { data: tab } = libraryTabSchema.safeParse(subject);
    const link = this.#open?.link;
    if (tab) link?.whenReady("tab", () => link.notify("showTab", { tab }));
  }

  /** Fills a new panel, or one that the editor has restored after a reload. */
  #adopt(panel: vscode.WebviewPanel): void {
    const services = this.#services;
    const { library, log, notes, resources } = services;
    this.#open?.panel.dispose();
    const posters = resources.posters();
    const link: Connection = new PageConnection(panel, {
      serves: libraryHostContract,
      calls: libraryPageContract,
      handlers: handlersOf(services, posters),
      log: (line) => log.warn(line),
    });
    let timer: number | undefined;
    const send = async (): Promise<void> => {
      if (link.listening) link.notify("changed", await contentOf(services, await posters));
    };
    const update = (): void => {
      clearTimeout(timer);
      timer = setTimeout(() => void send().catch((error: unknown) => log.warn(String(error))), updateDelayMs);
    };
    const listeners = vscode.Disposable.from(library.onDidChange(update), notes.index.onDidChange(update));
    this.#open = { panel, link, update };
    panel.onDidDispose(() => {
      clearTimeout(timer);
      listeners.dispose();
      if (this.#open?.panel === panel) this.#open = undefined;
    });
    panel.title = vscode.l10n.t("Library");
    resources.fill(panel, "library");
  }
}

function handlersOf(services: Dependencies, posters: Promise<Posters>): RpcHandlers<typeof libraryHostContract> {
  const { labs, library, standalonePapers } = services;
  return {
    ready: async () => contentOf(services, await posters),
    poster: async ({ lab }) => {
      const all = await posters;
      const poster = Object.hasOwn(all, lab) ? all[lab] : undefined;
      if (!poster) throw new Error(`There is no poster for ${lab}.`);
      return posterImages(poster);
    },
    open: async (target) => {
      switch (target.kind) {
        case "paper":
          return void (await executeCommand("open", { session: target.session, reading: target.reading }));
        case "simulation":
          return void (await labs.open({ lab: target.lab }));
        case "clip":
        case "section":
          return openIdea(services, target.idea, target.kind);
      }
    },
    search: ({ query }) => services.search(query),
    run: ({ command }) => void executeCommand(command),
    setTags: async ({ session, tags }) => {
      const paper = (await recentPapers(library, services.notes.index)).find(({ entry }) => entry.uri === session);
      if (!paper?.entry.pdf) throw new Error(vscode.l10n.t("This paper is no longer in My papers."));
      const change = { formerTags: await tagsOfPaper(services.notes.index, paper), tags: normaliseTags(tags) };
      await standalonePapers.setTags(paper.entry.pdf, tags);
      for (const entry of new Set([paper.entry, paper.home])) await services.notes.updateDetails(entry, change);
      await library.refreshPapers();
    },
    copyBibtex: async ({ sessions }) => {
      const byUri = new Map((await library.standalone()).map((entry) => [entry.uri, entry]));
      const readings = sessions.flatMap((uri) => byUri.get(uri)?.session.readings ?? []);
      await vscode.env.clipboard.writeText(formatOwnBibtex(readings));
      const message = vscode.l10n.t("Copied {0} as BibTeX", formatCount(readings.length, "paper"));
      vscode.window.setStatusBarMessage(`$(check) ${message}`, 3000);
    },
  };
}

async function openIdea(
  { labs, library, sessions }: Dependencies,
  id: string,
  part: "clip" | "section",
): Promise<void> {
  const { clip, guide } = (await library.ideas.all()).find((idea) => idea.id === id) ?? {};
  if (part === "clip" && clip) return void (await labs.open({ ...clip.target, play: true }));
  if (part === "clip" || !guide) throw new Error(vscode.l10n.t("This idea has changed. Reopen the library."));
  const start = lettersAndDigits(guide.section ?? "");
  const sections = start === "" ? [] : ((await library.session(guide.session))?.session.sections ?? []);
  const section = sections.find(({ title }) => lettersAndDigits(title).startsWith(start));
  await sessions.follow(guide.session, undefined, section?.anchor ?? "guide");
}

async function contentOf(services: Dependencies, posters: Posters): Promise<LibraryContent> {
  const { library, paperProgress } = services;
  const catalogue = await library.catalogue();
  return {
    papers: paperShelves(catalogue, (entry) => paperProgress.pathIn(entry), posters),
    ideas: ideaShelves(await library.ideas.all()),
    simulations: simulationShelves(library.known, posters),
    mine: await ownPapers(services),
  };
}

async function ownPapers({ library, notes, paperProgress }: Dependencies): Promise<OwnPaper[]> {
  const papers = await recentPapers(library, notes.index);
  const tags = await Promise.all(papers.map((paper) => tagsOfPaper(notes.index, paper)));
  return papers.map(({ entry, notes: written }, at) => {
    const { authors = [], year, venue = "" } = entry.pdf?.details ?? {};
    return {
      session: entry.uri,
      title: entry.session.title,
      authors: [...authors],
      year,
      venue,
      tags: [...(tags[at] ?? [])],
      noteCount: written.length,
      status: readingStatus(entry.session, paperProgress.pathIn(entry)),
    };
  });
}
