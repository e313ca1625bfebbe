// Serves the papers of one session's page.
import * as vscode from "vscode";
import { getOrInsert } from "#base/maps";
import { pathReadings } from "#reading/path/steps";
import type { paperCoreContract, paperEditorContract } from "#programs/wire/paper";
import type { Note } from "#programs/wire/reader";
import type { RpcHandlers } from "#programs/wire/rpc";
import { findCitedPaper } from "../../library/papers/paper-aids";
import { readPicture, savePicture } from "../../notes/note-pictures";
import { fileVersion, readPaperFile, resourceHandlers } from "../../library/papers/read-files";
import { backgroundHandlers } from "./background-handlers";
import { LanguageModels } from "./language-models";
import { saveAnnotatedCopy } from "./annotated-copy";
import { ServedCommentary } from "./served-commentary";
import { type PaperDependencies, type PaperPage, ServedPaper } from "./served-paper";

/** By file URI. They are shared by all tabs, and never stored. */
const passwords = new Map<string, string>();

export class PagePapers {
  readonly #page: PaperPage;
  readonly #dependencies: PaperDependencies;
  readonly #papers = new Map<string, ServedPaper>();
  readonly #commentaries = new Map<string, ServedCommentary>();
  readonly #models: LanguageModels;

  constructor(page: PaperPage, dependencies: PaperDependencies) {
    this.#page = page;
    this.#dependencies = dependencies;
    this.#models = new LanguageModels(dependencies.context.globalState, page);
  }

  get(reading: string): ServedPaper {
    if (!this.#page.entry().session.readings.some(({ id }) => id === reading))
      throw new Error(vscode.l10n.t("Reading “{0}” not found in this session.", reading));
    return getOrInsert(
      this.#papers,
      reading,
      () => new ServedPaper(reading, this.#page, this.#dependencies, () => this.#commentaryOn(reading).simulations()),
    );
  }

  /** Returns the notes on the open papers that are not on the path, which the session's own list may lack. */
  async furtherNotes(): Promise<readonly Note[]> {
    const further = [...this.#papers.values()].filter(({ id }) => !this.#isOnPath(id));
    return (await Promise.all(further.map(({ notes }) => notes.all(this.#page.entry())))).flat();
  }

  reloadChanged(): void {
    for (const paper of this.#papers.values()) void paper.reloadIfChanged();
  }

  sendChangedRules(): void {
    for (const paper of this.#papers.values()) void paper.sendRulesIfChanged();
  }

  dispose(): void {
    for (const served of [...this.#papers.values(), ...this.#commentaries.values()]) served.dispose();
    this.#models.dispose();
  }

  #commentaryOn(reading: string): ServedCommentary {
    return getOrInsert(
      this.#commentaries,
      reading,
      () => new ServedCommentary(reading, this.#page, this.#dependencies, () => this.sendChangedRules()),
    );
  }

  #isOnPath(reading: string): boolean {
    return pathReadings(this.#page.entry().session).some(({ id }) => id === reading);
  }

  handlers(): Omit<RpcHandlers<typeof paperCoreContract & typeof paperEditorContract>, "paperShown"> {
    const { library, paperFiles, paperDetails, progress, resources } = this.#dependencies;
    const { entry, sendNotes } = this.#page;
    return {
      ...resourceHandlers(resources.extensionUri),
      ...backgroundHandlers(this.#dependencies),
      ...this.#models.handlers(),
      commentary: async ({ reading }) => ({ commentary: await this.#commentaryOn(reading).read() }),
      addToCommentary: ({ reading, model, ...addition }) => this.#commentaryOn(reading).add(model, addition),
      addSimulation: async ({ reading, ...addition }) => ({
        lab: await this.#commentaryOn(reading).addSimulation(addition),
      }),
      keepSimulationDraft: ({ reading, draft }) => this.#commentaryOn(reading).keepDraft(draft),
      recordNoProtocol: ({ reading, reason }) => this.#commentaryOn(reading).recordNoProtocol(reason),
      shareCommentary: ({ reading }) => this.#commentaryOn(reading).share(),
      correctCommentary: ({ reading, remark }) => this.#commentaryOn(reading).correct(remark),
      deleteRemark: ({ reading, remark }) => this.#commentaryOn(reading).deleteRemark(remark),
      restoreRemark: ({ reading }) => this.#commentaryOn(reading).restoreRemark(),
      deleteCommentary: ({ reading }) => this.#commentaryOn(reading).delete(),
      firstPage: async () => {
        const reading = entry().session.id;
        const uri = await this.get(reading).findFile();
        const view = progress.paperView(entry().uri, reading);
        return { reading, view, version: await fileVersion(uri), file: await readPaperFile(uri) };
      },
      paperInfo: async ({ reading }) => {
        const paper = await this.get(reading).info();
        if (!this.#isOnPath(reading)) sendNotes();
        return { paper };
      },
      paperFile: async ({ reading, session, cached }) => {
        const owner = session === undefined ? entry() : await library.session(session, entry());
        const served = session === undefined ? this.#papers.get(reading) : undefined;
        const uri = await (served ? served.followFile() : owner && paperFiles.find(owner, reading));
        const version = await fileVersion(uri);
        return version === cached ? { version } : { version, file: await readPaperFile(uri) };
      },
      choosePaper: ({ reading }) => this.get(reading).chooseFile(),
      movePaper: async ({ reading, to }) => ({ isMoved: await this.get(reading).moveTo(this.get(to).id) }),
      uploadPaper: ({ reading, files, pictures }) =>
        this.get(reading).upload(files.map((file) => ({ ...file, pictures }))),
      openOnItsOwn: ({ reading }) => this.get(reading).openOnItsOwn(),
      paperView: ({ reading, view }) => progress.reachedInPaper(entry().uri, reading, view),
      saveExport: async ({ reading, bytes }) => ({
        said: await saveAnnotatedCopy(bytes, await this.get(reading).findFile(), reading),
      }),
      download: async ({ reading, acceptsPage }) => ({ failure: await this.get(reading).download(acceptsPage) }),
      downloadAgain: ({ reading, link }) => this.get(reading).downloadAgain(link),
      cancelDownload: ({ reading }) => this.get(reading).cancelDownload(),
      rememberPassword: async ({ reading, password }) =>
        void passwords.set(String(await this.get(reading).findFile()), password),
      recallPassword: async ({ reading }) => ({ password: passwords.get(String(await this.get(reading).findFile())) }),
      identified: ({ reading, details }) => this.get(reading).identify(details),
      saveDetails: ({ reading, details }) => this.get(reading).confirm(details),
      lookUpDetails: ({ link }) => paperDetails.lookUp(link),
      readBibtex: ({ text }) => paperDetails.readBibtex(text),
      cited: (cited) => findCitedPaper(cited.entry, library, paperFiles),
      savePicture: async ({ reading, ...picture }) => {
        const { notes } = this.get(reading);
        const { folder, file } = (await notes.picturesOf(entry(), picture.id)) ?? (await notes.newPictures(entry()));
        return { path: await savePicture(folder, file, picture) };
      },
      readPicture: async ({ reading, path }) => {
        const { notes } = this.get(reading);
        const note = (await notes.all(entry())).find(({ citation }) => citation?.picture === path);
        const place = note && (await notes.picturesOf(entry(), note.id));
        return { bytes: place && (await readPicture(place.folder, path)) };
      },
    };
  }
}
