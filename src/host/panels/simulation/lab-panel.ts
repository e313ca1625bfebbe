// One simulation panel. The page runs the protocol; this class only opens the panel and stores the user's position. It
// uses the simulations' descriptions and never loads their code.
import * as vscode from "vscode";
import type { LabDescription } from "../../../labs/descriptions";
import { labHostContract, labPageContract, type LinkingSentence } from "../../../wire/lab";
import type { UserLabCode } from "../../../wire/user-lab-code";
import type { NoteBacklink } from "../../../wire/note-backlink";
import type { RpcResult } from "../../../wire/rpc";
import { type LabTarget, namesOnlyLab, type SavedLab } from "../../../wire/run";
import { executeCommand } from "../../platform/commands";
import { untrustedWorkspaceMessage } from "../../library/simulations/user-labs";
import { PageConnection } from "../../platform/page-connection";
import { type PanelResources, readPrerendered } from "../../platform/panel-resources";
import { showMessageInPanel } from "../../platform/message-panel";
import { builtInLabs } from "../../library/simulations/known-labs";
import type { UserLabProblem } from "../../library/simulations/user-lab-diagnostics";
import { RealProgramRunner } from "./real-programs";
import type { RunSharing } from "./run-sharing";
import type { CoreServices } from "../../library/core";

export interface LabPanelDependencies extends Pick<
  CoreServices,
  "progress" | "resources" | "log" | "panelHistory" | "userLabs"
> {
  readonly sharing: RunSharing;
  openSession(lab: LabDescription, session: string, anchor: string | undefined): Promise<void>;
  /** Returns the sessions' links into a simulation. */
  sentencesOn(lab: LabDescription): Promise<LinkingSentence[]>;
  /** Returns the notes, from any session, that link into a simulation. */
  notesOn(lab: LabDescription): Promise<NoteBacklink[]>;
  /** Returns whether the simulation's session includes the paper that it models. */
  hasPaper(lab: LabDescription): Promise<boolean>;
  /** Opens a simulation's paper at a location such as "§2.1". */
  openPaper(lab: LabDescription, place: string): Promise<void>;
  /** Whether a session is open. */
  isReading(): boolean;
}

/** The target to open, and a saved run to restore first. */
export interface LabPanelStart {
  readonly target?: LabTarget;
  readonly saved?: SavedLab;
  /** For a panel that edits a saved-run file: that run, shown whenever the page has no state of its own. */
  readonly file?: LabTarget;
}

async function copy({ text }: { readonly text: string }): Promise<void> {
  await vscode.env.clipboard.writeText(text);
}

export class LabPanel {
  readonly #link: PageConnection<typeof labHostContract, typeof labPageContract>;
  readonly #resources: PanelResources;
  /** What the page opens once it is ready; empty if the page restores its own state. */
  #start: LabPanelStart;

  constructor(
    readonly panel: vscode.WebviewPanel,
    readonly lab: LabDescription,
    start: LabPanelStart,
    dependencies: LabPanelDependencies,
  ) {
    this.#start = start;
    const { progress, resources, sharing } = dependencies;
    const log = (line: string): void => dependencies.log.warn(`Lab ${lab.id}: ${line}`);
    const programs = new RealProgramRunner();
    panel.onDidDispose(() => programs.close());
    this.#link = new PageConnection(panel, {
      serves: labHostContract,
      calls: labPageContract,
      handlers: {
        ready: ({ kept }) => this.#ready(kept, dependencies),
        // The editor itself restores panels for saved-run files.
        place: (saved) => {
          if (start.file === undefined) progress.ran(saved);
        },
        share: async (params) => ({ said: await sharing.share(params) }),
        exportAs: async (params) => ({ said: await sharing.exportAs(params) }),
        openSession: async ({ session, anchor }) => {
          dependencies.panelHistory.recordActivity(panel);
          await dependencies.openSession(lab, session, anchor);
        },
        sentences: async () => ({ sentences: await dependencies.sentencesOn(lab) }),
        notes: async () => ({ notes: await dependencies.notesOn(lab) }),
        hasPaper: async () => ({ has: await dependencies.hasPaper(lab) }),
        openPaper: async ({ place }) => {
          dependencies.panelHistory.recordActivity(panel);
          await dependencies.openPaper(lab, place);
        },
        codeOf: ({ lab: id }) => dependencies.userLabs.codeOf(id),
        ran: ({ problem, ...version }) => dependencies.userLabs.recordTrial(version, problem ?? undefined),
        // Does not wait for the command, which may prompt the user.
        startExercise: () => void executeCommand("startExercise"),
        openSource: ({ rule }) => {
          if (!this.#isWorkspaceLab) void executeCommand("openSimulationSource", { lab: lab.id, rule });
        },
        copy,
        whyNothingReal: () => ({ why: programs.problem ?? null }),
        askReal: (request) => {
          // Workspace code runs in the page and could send this request too.
          if (this.#isWorkspaceLab) throw new Error("This simulation starts no programs.");
          return programs.ask(request);
        },
        stopReal: () => programs.stop(),
      },
      log,
    });
    // A file's editor keeps the file name as its title.
    if (start.file === undefined) panel.title = lab.title;
    panel.iconPath = resources.icon("lab");
    this.#resources = resources;
    if (this.#opensAtPoster) void this.#loadWithPoster();
    else this.reload();
  }

  get #opensAtPoster(): boolean {
    const { target, saved } = this.#start;
    return this.lab.kind === "lab" && !this.#isWorkspaceLab && !saved && target !== undefined && namesOnlyLab(target);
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
    const { target, saved, file } = this.#start;
    this.#start = file === undefined ? {} : { file };
    // The editor may persist a page's state only every few seconds, so the host's copy can be newer.
    const stored =
      file !== undefined || (savedAt === null && target) ? undefined : progress.laterLab(this.lab.id, savedAt);
    return { target: target ?? (savedAt === null ? file : undefined) ?? null, saved: saved ?? stored ?? null };
  }

  /** Whether the simulation comes from the workspace. */
  get #isWorkspaceLab(): boolean {
    return !builtInLabs.some(({ id }) => id === this.lab.id);
  }

  /** Reloads the page, which restores its saved state and then requests its target. */
  reload(firstPaint?: string): void {
    const { webview } = this.panel;
    const { id, kind, title } = this.lab;
    this.#link.disconnect();
    if (this.#isWorkspaceLab && !vscode.workspace.isTrusted)
      return showMessageInPanel(this.panel, this.#resources, {
        heading: title,
        sentence: untrustedWorkspaceMessage(),
        command: { name: "workbench.trust.manage", title: vscode.l10n.t("Manage Workspace Trust") },
      });
    webview.options = this.#resources.options();
    const engine = kind === "study" ? [] : ["engine.js"];
    const preloads = this.#isWorkspaceLab ? engine : [...engine, `labs/${id}.js`];
    webview.html = this.#resources.document(webview, "lab", {
      title,
      html: "",
      firstPaint,
      script: firstPaint ? "after paint" : "first",
      preloads,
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
