// Writes the files of an import, asking the user only about real conflicts.
import * as vscode from "vscode";
import { collapseWhitespace, ellipsise } from "../../../base/text";
import type { Conflict, FileTexts, ImportPlan } from "../../../importer/season/plan";
import type { ImportSource } from "../../../importer/season/source";
import { correctionsFileName, pageFileName } from "../../../importer/session-files";
import { applyChanges } from "../../library/session-file";
import { isInGroupFolder, passGate, writeFile } from "../../platform/group-gate";
import { readCurrentText } from "./workspace-files";
import { withLineFeeds } from "../../../reading/lossless";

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

const writesAtOnce = 16;

/**
 * Returns the number of files written, not counting the import's records, which go last. New files bypass the write
 * queue for shared files, since nothing else has them open. The page has passed the gate as a whole, so whatever
 * derives from it counts as known.
 */
export async function writeImportedFiles(
  folder: vscode.Uri,
  { stored, planned }: ImportPlan,
  texts: FileTexts,
): Promise<number> {
  const changed = [...texts].filter(([name, text]) => text !== stored.get(name));
  const isRecord = (name: string): boolean => name === correctionsFileName || name === pageFileName;
  const added = changed.filter(([name]) => !stored.has(name) && !isRecord(name));
  // Minutes may have been saved since the file was read, for example while the user was resolving conflicts.
  const replacing = (name: string, text: string) => (current: string) => {
    if (isRecord(name) || [stored.get(name) ?? "", text].map(withLineFeeds).includes(withLineFeeds(current)))
      return text;
    throw new Error(
      vscode.l10n.t("It has changed since the import began, or is not UTF-8. Check it, then import again."),
    );
  };
  const others = changed
    .filter((file) => !added.includes(file))
    .map(([name, text]) => ({ name, change: replacing(name, text) }));
  const known = [texts.get(pageFileName), texts.get(correctionsFileName), ...planned.map(({ next }) => next)].join(
    "\n",
  );
  for (const [name, content] of added) await passGate(vscode.Uri.joinPath(folder, name), { content, known });
  for (let at = 0; at < added.length; at += writesAtOnce) {
    const batch = added.slice(at, at + writesAtOnce);
    await Promise.all(batch.map(([name, text]) => writeFile(vscode.Uri.joinPath(folder, name), text, known)));
  }
  await applyChanges(folder, others, known);
  return changed.filter(([name]) => !isRecord(name)).length;
}
