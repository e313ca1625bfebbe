// Looks after the members-only folders of the workspace's seasons, and offers to restore one that has gone.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { membersOnlyFolder } from "#reading/publishing/audience";
import type { Restoration, VersionStores } from "#programs/site/members-only-folder";
import { KeyedQueue } from "#programs/wire/queue";
import { lazy } from "../platform/lazy";
import type { SessionLibrary } from "./library";
import type { PersonalStore } from "./personal-store";

export function watchMembersOnly(library: SessionLibrary, store: PersonalStore): vscode.Disposable {
  const queue = new KeyedQueue();
  const offered = new Set<string>();
  // The personal store later gathers what is written to the extension's storage.
  const versions = vscode.Uri.joinPath(store.storage, "versions");
  const stores = (): VersionStores => [
    versions.fsPath,
    ...store
      .placesOf(versions)
      .slice(1)
      .map(({ fsPath }) => fsPath),
  ];

  async function offerToRestore(name: string, restore: () => Restoration): Promise<void> {
    const message = vscode.l10n.t("The {0} folder of “{1}” has gone, with its private text.", membersOnlyFolder, name);
    if (!(await vscode.window.showWarningMessage(message, vscode.l10n.t("Restore")))) return;
    for (const { file, versions: earlier } of restore().rewritten)
      void vscode.window.showWarningMessage(
        vscode.l10n.t("{0} has been written again, so it was not replaced. Its earlier text is in {1}.", file, earlier),
      );
    await library.refresh();
  }

  async function tend(folder: string, name: string): Promise<void> {
    const tools = await lazy.membersOnly?.();
    if (!tools) return;
    await tools.tendMembersOnly(folder, stores());
    await tools.keepVersions(folder, stores());
    if (!tools.hasGone(folder, stores())) offered.delete(folder);
    else if (!offered.has(folder) && offered.add(folder))
      offerToRestore(name, () => tools.restoreVersions(folder, stores())).catch(
        (error: unknown) => void vscode.window.showErrorMessage(errorMessage(error)),
      );
  }

  return library.onDidRead((catalogue) => {
    for (const { origin, folder, name } of catalogue) {
      const { scheme, fsPath } = vscode.Uri.parse(folder, true);
      if (origin !== "workspace" || scheme !== "file") continue;
      queue.run(folder, () => tend(fsPath, name)).catch((error: unknown) => library.log.warn(errorMessage(error)));
    }
  });
}
