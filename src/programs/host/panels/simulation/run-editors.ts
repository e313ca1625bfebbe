// The read-only custom editor that plays a saved run. For an invalid file, it shows the reason and offers to open the
// file as text.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { baseName, readText } from "../../platform/files";
import { type RunParseResult, readRunFile, runFileCharactersMax } from "#programs/wire/run-text";
import { Queue } from "#programs/wire/queue";
import { LabPanel, type LabPanelDependencies } from "./lab-panel";
import { offerOtherRuns } from "./other-runs";
import { showMessageInPanel } from "../../platform/message-panel";
import { watchFile } from "../../platform/watch-file";

const openAsText = "idsrg.openRunAsText";

export class RunEditors {
  readonly #dependencies: LabPanelDependencies;

  constructor(dependencies: LabPanelDependencies) {
    this.#dependencies = dependencies;
  }

  async show(uri: vscode.Uri, panel: vscode.WebviewPanel): Promise<void> {
    let labPanel: LabPanel | undefined;
    let refused = false;
    let closed = false;
    const load = async (): Promise<void> => {
      const result = await readRunFileAt(uri);
      if (closed) return;
      const lab = result.kind === "run" ? this.#dependencies.userLabs.known.find(result.run.lab) : undefined;
      if (result.kind === "run" && lab !== undefined) {
        // A page can show any simulation, so the panel is reused however the file changes.
        if (refused) labPanel?.reload();
        if (labPanel) labPanel.fileChanged(result.run);
        else labPanel = new LabPanel(panel, lab, { file: result.run }, this.#dependencies);
        refused = false;
        void offerOtherRuns(baseName(uri), result.run, (run) => closed || labPanel?.show(run));
        return;
      }
      refused = true;
      showMessageInPanel(panel, this.#dependencies.resources, {
        heading: baseName(uri),
        sentence:
          result.kind === "refused"
            ? result.sentence
            : vscode.l10n.t(
                "This run needs the simulation “{0}”, which this version does not have. Update the extension and try again.",
                result.run.lab,
              ),
        command: { name: openAsText, title: vscode.l10n.t("Open as Text"), arguments: [uri.toString()] },
      });
    };
    const watcher = watchFile(uri);
    // Serialize reloads, so that the latest read is the one displayed.
    const reloads = new Queue();
    const queueReload = (): Promise<void> => reloads.run(load);
    watcher.onDidChange(queueReload);
    // The watcher reports only a creation for a file that is created and changed in quick succession, or saved by
    // renaming a temporary file.
    watcher.onDidCreate(queueReload);
    panel.onDidDispose(() => {
      closed = true;
      watcher.dispose();
    });
    await queueReload();
  }
}

async function readRunFileAt(uri: vscode.Uri): Promise<RunParseResult> {
  try {
    const { size } = await vscode.workspace.fs.stat(uri);
    // Skip a file that must exceed the character limit, since UTF-8 uses at most four bytes per character.
    if (size > 4 * runFileCharactersMax)
      return { kind: "refused", sentence: vscode.l10n.t("This file is too large for a saved run.") };
    return readRunFile(await readText(uri));
  } catch (error) {
    return {
      kind: "refused",
      sentence: vscode.l10n.t("Could not read this file: {0}", errorMessage(error)),
    };
  }
}
