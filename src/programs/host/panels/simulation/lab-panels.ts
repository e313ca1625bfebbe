// Opens simulations: beside a session's text, or in a panel, which is reused and is restored after a reload. A link to
// an unknown simulation, scenario or key step produces a message, never an empty panel.
import * as vscode from "vscode";
import type { LabDescription } from "#simulations/descriptions";
import { resolveLabReference } from "#reading/model/destination";
import { type LabTarget, namesOnlyLab, savedLabSchema } from "#programs/wire/run";
import { executeCommand } from "../../platform/commands";
import { showMessageInPanel } from "../../platform/message-panel";
import { viewTypes } from "../../platform/view-types";
import { isExercise } from "#simulations/exercises";
import type { ReaderPanels } from "../session/reader-panels";
import { LabPanel, type LabPanelStart, type LabPanelDependencies } from "./lab-panel";
import { offerOtherRuns } from "./other-runs";
import { runOfReference } from "#programs/wire/run-text";
import { type PlaceBesideText, type SimulationSource, whereToOpen } from "../../library/where-to-open";
import type { SessionEntry } from "../../library/catalogue";
import { readPrerendered } from "../../platform/panel-resources";
import { withoutLinks } from "../../platform/notification-text";
import type { OpeningPassage } from "../session/reader-panel";

/** Closing a window or an editor group closes all its panels within this time. */
const closingMs = 300;

/** These apply only if a new panel is created. */
interface PanelOptions {
  readonly preserveFocus?: boolean;
  readonly beside?: boolean;
}

interface OpenOptions extends PanelOptions {
  readonly source?: SimulationSource;
}

export class LabPanels implements vscode.WebviewPanelSerializer {
  readonly #dependencies: LabPanelDependencies;
  readonly #sessions: Pick<ReaderPanels, "open" | "workbench">;
  readonly #open = new Map<string, LabPanel>();

  constructor(dependencies: LabPanelDependencies, sessions: Pick<ReaderPanels, "open" | "workbench">) {
    this.#sessions = sessions;
    this.#dependencies = dependencies;
    dependencies.userLabs.onDidChange((code) => this.#open.get(code.lab)?.codeChanged(code));
    dependencies.userLabs.onDidFail(({ lab, problem }) => this.#open.get(lab)?.codeFailed(problem));
    vscode.workspace.onDidGrantWorkspaceTrust(() => {
      for (const opened of this.#open.values()) if (dependencies.userLabs.fileOf(opened.lab.id)) opened.reload();
    });
  }

  /** The focused simulation panel. */
  get focused(): vscode.WebviewPanel | undefined {
    return [...this.#open.values()].find(({ panel }) => panel.active)?.panel;
  }

  panelOf(id: string): vscode.WebviewPanel | undefined {
    return this.#open.get(id)?.panel;
  }

  async open(target: LabTarget, { source = { kind: "name" }, ...panel }: OpenOptions = {}): Promise<void> {
    const workbench = await this.#sessions.workbench();
    const { known } = this.#dependencies.userLabs;
    const { scenario, moment, step } = target;
    const answer = resolveLabReference({ lab: target.lab, scenario, moment, step }, known);
    const lab = known.find(target.lab);
    if (lab === undefined && isExercise(target.lab)) {
      await executeCommand("newSimulation", { template: target.lab });
      return;
    }
    if (answer.kind === "unknown" && (lab === undefined || target.steps === undefined)) {
      void vscode.window.showInformationMessage(
        lab === undefined
          ? vscode.l10n.t("This link does not work. {0}", withoutLinks(answer.message))
          : vscode.l10n.t("{0} The simulation starts at the beginning.", withoutLinks(answer.message)),
      );
    }
    if (lab === undefined) return;
    // A run that is encoded in the link is not rejected here. The player reports the parts that it cannot replay.
    const resolvedTarget = answer.kind === "unknown" && target.steps === undefined ? { lab: target.lab } : target;
    const before = this.#open.get(lab.id);
    // A simulation that is on screen in its own tab, or whose source is being edited, belongs in that tab.
    const isWorkedOn = before?.panel.visible === true || this.#sourceColumn(lab) !== undefined;
    const place = whereToOpen(
      { kind: "simulation", lab, scenario, source: isWorkedOn && source.kind !== "row" ? { kind: "tab" } : source },
      workbench,
    );
    if (place.kind === "beside") return this.#openBeside(place, resolvedTarget, source);
    if (before) {
      this.#dependencies.panelHistory.recordNavigation(before.panel);
      return before.show(resolvedTarget);
    }
    this.#create(lab, { target: resolvedTarget }, panel);
  }

  /**
   * Restores a panel from its own state or, failing that, the host's copy. Shows a message if neither names a known
   * simulation.
   */
  async deserializeWebviewPanel(panel: vscode.WebviewPanel, state: unknown): Promise<void> {
    const parsed = savedLabSchema.safeParse(state);
    const savedState = parsed.success ? parsed.data : state === undefined ? this.#dependencies.progress.lab : undefined;
    const lab = savedState && this.#dependencies.userLabs.known.find(savedState.setup.lab);
    if (lab === undefined) {
      return showMessageInPanel(panel, this.#dependencies.resources, {
        heading: panel.title,
        sentence:
          savedState === undefined
            ? vscode.l10n.t("This simulation was closed before its run could be saved.")
            : vscode.l10n.t(
                "This version has no simulation “{0}”. Update the extension to open it.",
                savedState.setup.lab,
              ),
        command: { name: "idsrg.runSimulation", title: vscode.l10n.t("Run Simulation…") },
      });
    }
    if (this.#open.has(lab.id)) return panel.dispose();
    this.#adopt(new LabPanel(panel, lab, {}, this.#dependencies));
    void offerOtherRuns(lab.title, savedState ?? {}, (run) => void this.open(run, { source: { kind: "tab" } }));
  }

  async #openBeside(
    { entry, passage, run }: PlaceBesideText,
    asked: LabTarget,
    source: SimulationSource,
  ): Promise<void> {
    // A command runs whatever the simulation's entry describes.
    const described = run && namesOnlyLab(asked) ? runOfReference(run) : undefined;
    const isEntry = described?.kind === "run";
    const target = isEntry ? described.run : asked;
    const opening: OpeningPassage | undefined =
      passage && isEntry
        ? { kind: "entry", id: passage.anchor, lab: target.lab, poster: await this.#entryPoster(entry, target.lab) }
        : passage?.scene && { kind: "scene", id: passage.scene.id };
    this.#sessions.open(entry, {
      opening,
      // A link to a run or a tool that leaves the text in place hands the keyboard to the player.
      navigation:
        passage || (source.kind !== "text" && namesOnlyLab(asked))
          ? { method: "introduce", params: { target, anchor: passage?.anchor, isEntry } }
          : { method: "playBeside", params: target },
    });
  }

  /** Only the built-in entries of the palette's simulations are pre-rendered. */
  async #entryPoster({ origin }: SessionEntry, lab: string): Promise<string | undefined> {
    const { extensionUri } = this.#dependencies.resources;
    return origin === "built-in" ? readPrerendered(extensionUri, `entry-${lab}.html`) : undefined;
  }

  #create(lab: LabDescription, start: LabPanelStart, { preserveFocus = false, beside }: PanelOptions): void {
    const panel = vscode.window.createWebviewPanel(
      viewTypes.lab,
      lab.title,
      { viewColumn: beside ? vscode.ViewColumn.Beside : this.#column(lab), preserveFocus },
      this.#dependencies.resources.panelOptions(),
    );
    this.#dependencies.panelHistory.recordNavigation(panel);
    this.#adopt(new LabPanel(panel, lab, start, this.#dependencies));
  }

  #adopt(opened: LabPanel): void {
    this.#open.set(opened.lab.id, opened);
    opened.panel.onDidChangeViewState(({ webviewPanel }) => {
      if (webviewPanel.active) this.#dependencies.panelHistory.recordActivity(webviewPanel);
    });
    opened.panel.onDidDispose(() => {
      this.#open.delete(opened.lab.id);
      this.#dependencies.panelHistory.closed(opened.panel);
      // Forget a simulation that was closed on its own. One closed along with its session is restored with it.
      setTimeout(() => {
        if (this.#dependencies.isReading()) this.#dependencies.progress.closedLab(opened.lab.id);
      }, closingMs);
    });
  }

  #sourceColumn({ id }: LabDescription): vscode.ViewColumn | undefined {
    const file = this.#dependencies.userLabs.fileOf(id)?.toString();
    return vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === file)?.viewColumn;
  }

  /** Prefers the column beside the simulation's source file, and then that of a visible simulation. */
  #column(lab: LabDescription): vscode.ViewColumn {
    const source = this.#sourceColumn(lab);
    if (source !== undefined) return source + 1;
    return [...this.#open.values()].find(({ panel }) => panel.visible)?.panel.viewColumn ?? vscode.ViewColumn.Active;
  }
}
