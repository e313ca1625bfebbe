// Move Private Text asks about a season's doubts without publishing it, and Make Text Public Again undoes one answer.
import * as vscode from "vscode";
import { collapseWhitespace } from "#base/text";
import { lazy } from "../platform/lazy";
import { refuseUnsaved, settleDoubts } from "./publish-doubts";
import type { FeatureServices } from "./services";

type Services = Pick<FeatureServices, "library">;

/** `subject` is a season's folder. Without one, this returns every season of the workspace. */
async function openSeasons({ library }: Services, subject?: unknown) {
  const seasons = (await library.catalogue())
    .filter(
      ({ origin, folder }) =>
        origin === "workspace" && (!(subject instanceof vscode.Uri) || folder === String(subject)),
    )
    .map(({ folder }) => vscode.Uri.parse(folder, true));
  if (!lazy.publishing || seasons.some(({ scheme }) => scheme !== "file"))
    throw new Error(
      vscode.l10n.t("To move a season's private text, open its folder on your computer or on a remote machine."),
    );
  refuseUnsaved(seasons);
  const publisher = await lazy.publishing();
  return { publisher, seasons, folders: await publisher.withBorrowedGuides(seasons.map(({ fsPath }) => fsPath)) };
}

const statusMs = 5000;

export async function movePrivateText(services: Services, subject: unknown): Promise<void> {
  const { publisher, seasons, folders } = await openSeasons(services, subject);
  for (;;) {
    const doubts = (await Promise.all(folders.map((folder) => publisher.doubtsInSeason(folder)))).flat();
    if (doubts.length === 0) break;
    if (!(await settleDoubts(services, doubts, seasons, []))) return;
  }
  const messages = folders.length === 0 ? [] : await publisher.keepOutOfGit(await publisher.readFolders(folders));
  if (messages.length > 0) void vscode.window.showWarningMessage(messages.join(" "));
  await services.library.refresh();
  vscode.window.setStatusBarMessage(`$(check) ${vscode.l10n.t("No private text is left to move.")}`, statusMs);
}

export async function makeTextPublicAgain(services: Services): Promise<void> {
  const { publisher, folders } = await openSeasons(services);
  const items = (await Promise.all(folders.map(publisher.movedPassages))).flat().map((passage) => ({
    label: collapseWhitespace(passage.text),
    description: vscode.workspace.asRelativePath(passage.path),
    passage,
  }));
  if (items.length === 0) return void vscode.window.showInformationMessage(vscode.l10n.t("No text has been moved."));
  const title = vscode.l10n.t("Select the passage to put back in its file");
  const { passage } = (await vscode.window.showQuickPick(items, { title, matchOnDescription: true })) ?? {};
  if (!passage) return;
  passage.restore();
  await services.library.refresh();
  await vscode.window.showTextDocument(vscode.Uri.file(passage.path));
  if (passage.isMarked)
    void vscode.window.showInformationMessage(
      vscode.l10n.t("The passage is back. It still has a private mark, so publishing will ask about it."),
    );
}
