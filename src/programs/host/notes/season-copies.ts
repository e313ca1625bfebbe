// Tells the reader about the conflict copies in a season's folder, and merges them on request.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import type { Catalogue } from "../library/catalogue";
import type { SessionLibrary } from "../library/library";
import type { FileCache } from "../platform/file-cache";
import { baseName } from "../platform/files";
import { lazy } from "../platform/lazy";
import { SharedTextFiles } from "../platform/shared-text-file";
import { askToMerge, copyWhereabouts, mergedFolderIn, noLongerCopyError } from "./copy-prompts";
import { moveFile } from "./move-files";
import { ellipsise, formatCount } from "#base/text";
import { splitIntoLines } from "#reading/markdown/block-model";
import { remarksFolder } from "#reading/session/remarks-file";

const copiesIn = (catalogue: Catalogue) => catalogue.flatMap(({ copies = [] }) => copies);

/** Reports each copy once for as long as it lasts. */
export function reportSeasonCopies(library: SessionLibrary, files: FileCache): vscode.Disposable {
  let reported = new Set<string>();
  return library.onDidRead((catalogue) => {
    const copies = copiesIn(catalogue);
    for (const { uri, original } of copies.filter((copy) => !reported.has(copy.uri)))
      offerToMerge(library, files, vscode.Uri.parse(uri), vscode.Uri.parse(original)).catch(
        (error: unknown) => void vscode.window.showErrorMessage(errorMessage(error)),
      );
    reported = new Set(copies.map(({ uri }) => uri));
  });
}

async function offerToMerge(
  library: SessionLibrary,
  files: FileCache,
  copy: vscode.Uri,
  original: vscode.Uri,
): Promise<void> {
  // Either file may be renamed or deleted while a message is showing.
  const assertStillCopy = async (): Promise<void> => {
    await library.refresh();
    const current = copiesIn(await library.catalogue()).find(({ uri }) => uri === String(copy));
    if (current?.original !== String(original)) throw noLongerCopyError(copy);
  };
  if (!(await askToMerge(copy, original))) return;
  await assertStillCopy();
  const added = await mergeIfSafe(copy, original);
  if (!added && !(await mergeByHand(copy, original))) return;
  await assertStillCopy();
  await moveFile(files, copy, vscode.Uri.joinPath(mergedFolderIn(library.noteFolders.home), baseName(copy)));
  await library.refresh();
  const merged = vscode.l10n.t("Merged into “{0}”. {1}", baseName(original), copyWhereabouts());
  if (!added?.length) return void vscode.window.showInformationMessage(merged);
  const caution = vscode.l10n.t(
    "Check that the {0} from the copy had not been deleted on purpose: “{1}”",
    formatCount(added.length, "line"),
    ellipsise(added.join(" "), excerptLengthMax),
  );
  if (await vscode.window.showWarningMessage(`${merged} ${caution}`, vscode.l10n.t("Open File")))
    await vscode.window.showTextDocument(original);
}

const excerptLengthMax = 200;

/** Returns the lines that the original has gained, or undefined if the reader has to merge by hand. */
async function mergeIfSafe(copy: vscode.Uri, original: vscode.Uri): Promise<readonly string[] | undefined> {
  const { mergeSeasonCopy } = await lazy.typesetting();
  const disk = new SharedTextFiles();
  const copied = await disk.read(copy);
  const before = new Set(splitIntoLines(await disk.read(original)));
  const folder = baseName(vscode.Uri.joinPath(original, ".."));
  const fileName = (folder === remarksFolder ? `${folder}/` : "") + baseName(original);
  let merged: string | undefined;
  await disk.change(original, (source) => (merged = mergeSeasonCopy({ fileName, source }, copied)) ?? source, copied);
  return merged === undefined ? undefined : splitIntoLines(merged).filter((line) => line.trim() && !before.has(line));
}

/** Resolves to whether the reader has finished. */
async function mergeByHand(copy: vscode.Uri, original: vscode.Uri): Promise<boolean> {
  await vscode.commands.executeCommand("vscode.diff", copy, original);
  const message = vscode.l10n.t(
    "The two versions disagree. Take what you need from the copy on the left, including anything that it marks as private, and save “{0}”.",
    baseName(original),
  );
  return (await vscode.window.showWarningMessage(message, vscode.l10n.t("Finish Merging"))) !== undefined;
}
