// Serves a page the commentary that a model has drafted on one paper, and follows its file.
import * as vscode from "vscode";
import { withDraftMark } from "#simulator/lab-kit/draft-mark";
import { propertyIn } from "#reading/markdown/front-matter";
import type { Reading } from "#reading/model/session";
import type { CommentaryAddition } from "#reading/remarks/commentary-file";
import type { SimulationAddition } from "#reading/remarks/commentary-simulation";
import { simulationsIn } from "#reading/remarks/remark";
import { simulationId } from "#reading/remarks/simulation-id";
import { remarksSourceOf } from "#reading/session/remarks-file";
import type { Commentary, UnfinishedSimulation } from "#programs/wire/commentary";
import { allSessions } from "../../library/catalogue";
import { CommentaryFiles, identityOf, simulationBeside } from "../../library/papers/commentary-files";
import { findReading } from "../../library/papers/same-paper";
import { keepUnfinished, readUnfinished } from "../../library/papers/simulation-drafts";
import { exists, unlessAbsent } from "../../platform/files";
import { writeWhole } from "../../platform/group-gate";
import { lazy } from "../../platform/lazy";
import { SharedTextFiles } from "../../platform/shared-text-file";
import { listenTo, watchFile } from "../../platform/watch-file";
import type { PaperDependencies, PaperPage } from "./served-paper";
import { shareCommentary } from "./share-commentary";

const texts = new SharedTextFiles();

export class ServedCommentary {
  readonly #page: PaperPage;
  readonly #dependencies: PaperDependencies;
  readonly #files: CommentaryFiles;
  #watched: { readonly file: vscode.Uri; readonly listeners: vscode.Disposable } | undefined;
  #lastDeletion: { readonly file: vscode.Uri; readonly before: string; readonly after: string } | undefined;
  #isDisposed = false;

  /** `onChange` is called after each change to the file. */
  constructor(
    readonly id: string,
    page: PaperPage,
    dependencies: PaperDependencies,
    readonly onChange: () => void,
  ) {
    this.#page = page;
    this.#dependencies = dependencies;
    this.#files = new CommentaryFiles(dependencies.library.noteFolders, dependencies.context.globalStorageUri);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#watched?.listeners.dispose();
  }

  async read(): Promise<Commentary | undefined> {
    const file = await this.#ownFile();
    if (!file) return undefined;
    const [text, { deletedPassages, renderCommentary }] = await Promise.all([texts.read(file), lazy.typesetting()]);
    const { season, session } = this.#page.entry();
    return {
      remarks: renderCommentary(text, { season, session, reading: this.id }, this.#dependencies.library.known),
      model: propertyIn(text, "model"),
      isFinished: propertyIn(text, "unfinished") !== "true",
      deleted: [...deletedPassages(text)],
      noProtocol: propertyIn(text, "noProtocol") || undefined,
      unfinished: await readUnfinished(this.#dependencies.personalStore, file),
    };
  }

  /** Returns the ids of the simulations in the reader's own commentary, unless other remarks take its place. */
  async simulations(): Promise<readonly string[]> {
    const file = !remarksSourceOf(this.#page.entry().session, this.#reading) && (await this.#ownFile());
    return file ? simulationsIn(await texts.read(file)) : [];
  }

  async add(model: string, addition: CommentaryAddition): Promise<void> {
    const file = (await this.#ownFile()) ?? (await this.#files.unusedFile(this.#reading));
    const header = { ...identityOf(this.#page.entry(), this.#reading), model };
    const { withAddition } = await lazy.typesetting();
    await texts.change(file, (text) => withAddition(text, header, addition));
    this.#watch(file);
    this.#notify();
  }

  /** The code is written first, so that the commentary never names a file that is missing. */
  async addSimulation(addition: SimulationAddition): Promise<string> {
    const file = await this.#ownFile();
    if (!file) throw gone();
    const { library } = this.#dependencies;
    const { withSimulation } = await lazy.typesetting();
    const id = simulationId(this.#reading.title, addition.code);
    const codeFile = simulationBeside(file, id);
    const isNew = !(await exists(codeFile));
    if (isNew) await writeWhole(codeFile, withDraftMark(addition.code));
    try {
      await library.refresh();
      await texts.change(file, (text) => {
        if (text === "") throw gone();
        return withSimulation(text, id, addition, library.known);
      });
    } catch (error) {
      if (isNew && !simulationsIn(await texts.read(file)).includes(id)) await this.#deleteFiles([codeFile]);
      throw error;
    }
    await this.keepDraft(undefined);
    return id;
  }

  async keepDraft(draft: UnfinishedSimulation | undefined): Promise<void> {
    const file = await this.#ownFile();
    if (file) await keepUnfinished(this.#dependencies.personalStore, file, draft);
    this.#notify();
  }

  async recordNoProtocol(reason: string): Promise<void> {
    const file = await this.#ownFile();
    if (!file) throw gone();
    const { withNoProtocol } = await lazy.typesetting();
    await texts.change(file, (text) => withNoProtocol(text, reason));
    this.#notify();
  }

  async share(): Promise<void> {
    const file = await this.#ownFile();
    if (!file) throw gone();
    const { entry, tab } = this.#page;
    const handOver = () => this.#dependencies.paperDetails.keepOneTab(entry(), tab.file, { mayOpenSession: true });
    const text = await texts.read(file);
    const simulations = await Promise.all(
      simulationsIn(text).map(async (id) => ({ id, code: await texts.read(simulationBeside(file, id)) })),
    );
    const commentary = { text, simulations: simulations.filter(({ code }) => code !== "") };
    await shareCommentary(this.#dependencies, { entry: entry(), reading: this.id }, commentary, handOver);
  }

  async correct(remark: string | undefined): Promise<void> {
    const file = await this.#shownFile();
    const { linesOfRemark } = await lazy.typesetting();
    const line = linesOfRemark(await texts.read(file), remark ?? "", this.#dependencies.library.known)?.start ?? 0;
    const selection = new vscode.Range(line, 0, line, 0);
    await vscode.window.showTextDocument(file, { selection, viewColumn: vscode.ViewColumn.Beside });
  }

  async deleteRemark(remark: string): Promise<void> {
    const file = await this.#shownFile();
    const { withoutRemark } = await lazy.typesetting();
    await texts.change(file, (before) => {
      const after = withoutRemark(before, remark, this.#dependencies.library.known);
      if (after !== before) this.#lastDeletion = { file, before, after };
      return after;
    });
    this.#notify();
  }

  async restoreRemark(): Promise<void> {
    if (!this.#lastDeletion) return;
    const { file, before, after } = this.#lastDeletion;
    // The model may have added more remarks since.
    await texts.change(file, (text) => {
      if (text.startsWith(before)) return text;
      if (text.startsWith(after)) return before + text.slice(after.length).replace(/^(?=[^\r\n])/, "\n");
      throw new Error(vscode.l10n.t("The file has changed since, so the remark cannot be put back."));
    });
    this.#notify();
  }

  async delete(): Promise<void> {
    const file = await this.#ownFile();
    const question = vscode.l10n.t("Delete your commentary on “{0}”?", this.#reading.title);
    const detail = vscode.l10n.t("Your corrections and any simulations go with it. Your notes and questions stay.");
    if (file && (await vscode.window.showWarningMessage(question, { modal: true, detail }, vscode.l10n.t("Delete")))) {
      await keepUnfinished(this.#dependencies.personalStore, file, undefined);
      await this.#deleteFiles([file, ...simulationsIn(await texts.read(file)).map((id) => simulationBeside(file, id))]);
    }
    this.#notify();
  }

  async #deleteFiles(files: readonly vscode.Uri[]): Promise<void> {
    for (const file of files) await unlessAbsent(vscode.workspace.fs.delete(file));
    await this.#dependencies.library.refresh();
  }

  get #reading(): Reading {
    const reading = findReading({ entry: this.#page.entry(), reading: this.id });
    if (!reading) throw new Error(vscode.l10n.t("Reading “{0}” not found in this session.", this.id));
    return reading;
  }

  async #ownFile(): Promise<vscode.Uri | undefined> {
    if (this.#watched && (await exists(this.#watched.file))) return this.#watched.file;
    const file = await this.#files.find(this.#page.entry(), this.#reading);
    if (file) this.#watch(file);
    return file;
  }

  /** The group's remarks take precedence over the reader's own. A built-in file is never changed. */
  async #shownFile(): Promise<vscode.Uri> {
    const entry = this.#page.entry();
    const source = remarksSourceOf(entry.session, this.#reading);
    const { guide } = source ?? {};
    const owner = guide
      ? allSessions(await this.#dependencies.library.catalogue()).find(({ season }) => season.id === guide.season.id)
      : entry;
    const path = (guide?.listed ?? this.#reading).remarks?.path;
    const file = !source
      ? await this.#ownFile()
      : owner?.origin === "workspace" && path && vscode.Uri.joinPath(vscode.Uri.parse(owner.folder, true), path);
    if (!file) throw gone();
    return file;
  }

  #watch(file: vscode.Uri): void {
    if (this.#isDisposed || String(this.#watched?.file) === String(file)) return;
    this.#watched?.listeners.dispose();
    const { library } = this.#dependencies;
    let labs = JSON.stringify(library.known.workspace);
    const listeners = vscode.Disposable.from(
      // A simulation may have been edited, or added in another window.
      library.onDidChange(() => {
        const before = labs;
        labs = JSON.stringify(library.known.workspace);
        if (labs !== before) this.#notify();
      }),
      listenTo(watchFile(file), () => this.#notify()),
      // A watcher may miss a file outside the workspace.
      vscode.workspace.onDidSaveTextDocument(({ uri }) => String(uri) === String(file) && this.#notify()),
    );
    this.#watched = { file, listeners };
  }

  #notify(): void {
    const link = this.#page.link();
    if (link.listening) link.notify("commentaryChanged", { reading: this.id });
    this.onChange();
  }
}

const gone = (): Error => new Error(vscode.l10n.t("The file with these remarks was not found."));
