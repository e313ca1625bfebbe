// Writes the files of an import, asking the user only about real conflicts.
import * as vscode from "vscode";
import { collapseWhitespace, ellipsise } from "#base/text";
import type { FileTexts } from "#reading/importer/season/file-access";
import type { Conflict, ImportPlan } from "#reading/importer/season/plan";
import { storedChanges } from "#reading/importer/season/private-details";
import type { ImportSource } from "#reading/importer/season/source";
import { correctionsFileName, pageFileName } from "#reading/importer/session-files";
import { recordFile } from "#reading/season/private-record";
import { applyChanges } from "../../library/session-file";
import { isInGroupFolder, passGate } from "../../platform/group-gate";
import { readCurrentText } from "./workspace-files";
import { withLineFeeds } from "#reading/lossless";

/** The season keeps a copy of its source, so this rejects one with private lines that the group's folder lacks. */
export async function checkSource({ folder, file, text }: ImportSource<vscode.Uri>, season: vscode.Uri): Promise<void> {
  const copy = vscode.Uri.joinPath(season, pageFileName);
  const isShared = file !== "" && (await isInGroupFolder(vscode.Uri.joinPath(folder, file)));
  await passGate(copy, { content: text, known: isShared ? text : await readCurrentText(copy) });
}

const excerptOf = (text: string): string => ellipsise(collapseWhitespace(text.replace(/^:::.*$/gm, " ")), 120);

/** Asks which of the conflicting parts to take from the imported page. Returns undefined if the user cancels. */
export async function askToResolveConflicts(conflicts: readonly Conflict[]): Promise<readonly Conflict[] | undefined> {
  if (conflicts.length === 0) return [];
  const rows = conflicts.map((conflict) => ({
    label: `${conflict.name}: ${conflict.key.replace(/^point\//, vscode.l10n.t("point "))}`,
    description: vscode.l10n.t("Page: {0}", excerptOf(conflict.page)),
    detail: vscode.l10n.t("Yours: {0}", excerptOf(conflict.here)),
    conflict,
  }));
  const chosen = await vscode.window.showQuickPick(rows, {
    title: vscode.l10n.t("Parts that differ from the page"),
    placeHolder: vscode.l10n.t("Select the parts to take from the page. The others keep your version."),
    canPickMany: true,
    ignoreFocusOut: true,
    matchOnDescription: true,
    matchOnDetail: true,
  });
  return chosen?.map(({ conflict }) => conflict);
}

/**
 * Writes a season's `whole` texts over the files that were read as `onDisk`. Returns the number of files written, not
 * counting an import's records. `known` is the text of an import, which has passed the gate already.
 */
export async function writeSeasonFiles(
  folder: vscode.Uri,
  onDisk: FileTexts,
  whole: FileTexts,
  known?: string,
): Promise<number> {
  const { texts, notice } = storedChanges(onDisk, whole, { isImport: known !== undefined });
  const isRecord = (name: string): boolean =>
    [correctionsFileName, pageFileName, recordFile].some((each) => name.endsWith(each));
  // Minutes may have been saved since the file was read, for example while the user was resolving conflicts.
  const replacing = (name: string, text: string) => (current: string) => {
    if (isRecord(name) || [onDisk.get(name) ?? "", text].map(withLineFeeds).includes(withLineFeeds(current)))
      return text;
    throw new Error(vscode.l10n.t("It has changed since it was read, or is not UTF-8. Check it, then try again."));
  };
  const changes = [...texts].map(([name, text]) => ({ name, change: replacing(name, text) }));
  await applyChanges(folder, changes, [known, onDisk.get(pageFileName), onDisk.get(correctionsFileName)].join("\n"));
  if (notice !== "") void vscode.window.showInformationMessage(notice);
  return changes.filter(({ name }) => !isRecord(name)).length;
}

/** The page has passed the gate as a whole, so whatever derives from it counts as known. */
export function writeImportedFiles(folder: vscode.Uri, plan: ImportPlan, texts: FileTexts): Promise<number> {
  const known = [texts.get(pageFileName), texts.get(correctionsFileName), ...plan.planned.map(({ next }) => next)];
  return writeSeasonFiles(folder, plan.onDisk, texts, known.join("\n"));
}
