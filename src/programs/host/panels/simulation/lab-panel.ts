// One simulation panel. The page runs the protocol; this class only opens the panel and stores the user's position. It
// uses the simulations' descriptions and never loads their code.
import * as vscode from "vscode";
import type { LabDescription } from "#simulations/descriptions";
import { labHostContract, labPageContract, type UserLabProblem } from "#programs/wire/lab";
import { languageModelContract, languageModelPageContract } from "#programs/wire/language-model";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import type { RpcResult } from "#programs/wire/rpc";
import { type LabTarget, namesOnlyLab } from "#programs/wire/run";
import { labScripts } from "../../library/simulations/known-labs";
import { QuestionFiles } from "../../library/simulations/question-files";
import { untrustedWorkspaceMessage } from "../../library/simulations/user-labs";
import { PageConnection } from "../../platform/page-connection";
import { type PanelResources, readPrerendered } from "../../platform/panel-resources";
import { showMessageInPanel } from "../../platform/message-panel";
import { LanguageModels } from "../paper/language-models";
import { RealProgramRunner } from "./real-programs";
import { isWorkspaceLab, type LabHandlerDependencies, labHandlers } from "./lab-handlers";
import type { CoreServices } from "../../library/core";

export interface LabPanelDependencies
  extends LabHandlerDependencies, Pick<CoreServices, "library" | "resources" | "log"> {
  /** Whether a session is open. */
  isReading(): boolean;
}

/** What a panel opens with. */
export interface LabPanelStart {
  readonly target?: LabTarget;
  /** For a panel that edits a saved-run file: that run, shown whenever the page has no state of its own. */
  readonly file?: LabTarget;
}

const serves = { ...labHostContract, ...languageModelContract };
const calls = { ...labPageContract, ...languageModelPageContract };

export class LabPanel {
  readonly #link: PageConnection<typeof serves, typeof calls>;
  readonly #resources: PanelResources;
  readonly #userLabs: CoreServices["userLabs"];
  /** What the page opens once it is ready; empty if the page restores its own state. */
  #start: LabPanelStart;

  constructor(
    readonly panel: vscode.WebviewPanel,
    readonly lab: LabDescription,
    start: LabPanelStart,
    dependencies: LabPanelDependencies,
  ) {
    this.#start = start;
    const { progress, resources } = dependencies;
    const log = (line: string): void => dependencies.log.warn(`Lab ${lab.id}: ${line}`);
    const programs = new RealProgramRunner();
    const models = new LanguageModels(dependencies.context.globalState, { link: () => this.#link });
    const questions = new QuestionFiles(dependencies.library.noteFolders, dependencies.context.globalStorageUri);
    panel.onDidDispose(() => {
      programs.close();
      models.dispose();
    });
    this.#link = new PageConnection(panel, {
      serves,
      calls,
      handlers: {
        ...models.handlers(),
        ...labHandlers(lab, { panel, programs, hasWorkspaceCode: () => isWorkspaceLab(lab) }, dependencies),
        ready: ({ kept }) => this.#ready(kept, dependencies),
        savedThread: async () => ({ thread: await questions.read(lab.id) }),
        saveThread: ({ base, thread }) => questions.save(lab.id, base, thread),
        // The editor itself restores panels for saved-run files.
        place: (saved) => {
          if (start.file === undefined) progress.ran(saved);
        },
      },
      log,
    });
    // A file's editor keeps the file name as its title.
    if (start.file === undefined) panel.title = lab.title;
    panel.iconPath = resources.icon("lab");
    this.#resources = resources;
    this.#userLabs = dependencies.userLabs;
    if (this.#opensAtPoster) void this.#loadWithPoster();
    else this.reload();
  }

  get #opensAtPoster(): boolean {
    const { target } = this.#start;
    return this.lab.kind === "lab" && !isWorkspaceLab(this.lab) && target !== undefined && namesOnlyLab(target);
  }

  async #loadWithPoster(): Promise<void> {
    let isDisposed = false;
    this.panel.onDidDispose(() => (isDisposed = true));
    const poster = await readPrerendered(this.#resources.extensionUri, `${this.lab.id}.html`);
    if (isDisposed) return;
    this.reload(poster);
    // A hidden page is reloaded from its document, but must come back where the user left it.
    const listener = this.panel.onDidChangeViewState(() => {
      if (this.panel.visible) return;
      listener.dispose();
      this.reload();
    });
  }

  #ready(savedAt: number | null, { progress }: LabPanelDependencies): RpcResult<typeof labHostContract, "ready"> {
    const { target, file } = this.#start;
    this.#start = file === undefined ? {} : { file };
    // The editor may persist a page's state only every few seconds, so the host's copy can be newer.
    const stored =
      file !== undefined || (savedAt === null && target) ? undefined : progress.laterLab(this.lab.id, savedAt);
    return { target: target ?? (savedAt === null ? file : undefined) ?? null, saved: stored ?? null };
  }

  /** Reloads the page, which restores its saved state and then requests its target. */
  reload(firstPaint?: string): void {
    const { webview } = this.panel;
    const { id, title } = this.lab;
    this.#link.disconnect();
    if (this.#userLabs.awaitsTrust(id))
      return showMessageInPanel(this.panel, this.#resources, {
        heading: title,
        sentence: untrustedWorkspaceMessage(),
        command: { name: "workbench.trust.manage", title: vscode.l10n.t("Manage Workspace Trust") },
      });
    webview.options = this.#resources.options();
    webview.html = this.#resources.document(webview, "lab", {
      title,
      html: "",
      firstPaint,
      script: firstPaint ? "after paint" : "first",
      preloads: labScripts(id),
    });
  }

  /** Shows the file's new run without revealing the panel. */
  fileChanged(file: LabTarget): void {
    this.#start = this.#link.listening ? { file } : { file, target: file };
    this.#link.notify("show", file);
  }

  codeChanged(code: UserLabCode): void {
    this.#link.notify("codeChanged", code);
  }

  codeFailed({ reason, place }: UserLabProblem): void {
    this.#link.notify("codeFailed", { reason, ...(place && { place }) });
  }

  /** Reveals the panel at a target. A page that is hidden or still loading receives the target once it is ready. */
  show(target: LabTarget): void {
    if (this.#link.listening) this.#link.notify("show", target);
    else this.#start = { ...this.#start, target };
    this.panel.reveal();
  }
}
