// Imports a schedule: finds the season that it belongs to, and shows it in that season's planner.
import * as vscode from "vscode";
import { isObject } from "#base/json";
import { formatCount } from "#base/text";
import { describeAssumptions, describePrivateLines, type GroupPage } from "#reading/importer/page";
import { sheetOf } from "#reading/importer/merge/table-columns";
import { type ImportTarget, planImport } from "#reading/importer/season/plan";
import { mergedTable } from "#reading/importer/season/table";
import { hereAndNow, readPinned } from "#reading/importer/season/source";
import { seasonFolderName } from "#reading/importer/session-files";
import { findingsOf } from "#reading/importer/marked-source/lines";
import { describeMisreading } from "#reading/importer/marked-source/misreading";
import { findDifferences } from "#reading/planner/differences";
import { emptyPlan } from "#reading/planner/plan";
import { describeDoubleBookings } from "#reading/planner/review-plan";
import { tableContext } from "../../panels/planner/planned-import";
import { writableFolders } from "../../platform/files";
import { pickImportFolder } from "../../panels/planner/group-folder";
import { askToResolveConflicts, checkSource, writeImportedFiles } from "../../panels/planner/import-files";
import { findEarlierImport, guessImportTarget, type GuessedImportTarget } from "./import-plan";
import { pickFileToImport, readImportSource } from "../../panels/planner/import-source";
import { openPlanner } from "../../panels/planner/planner-panel";
import { workspaceFiles } from "../../panels/planner/workspace-files";
import type { FeatureServices } from "../services";

export async function importPage(services: FeatureServices, subject: unknown): Promise<void> {
  const { uri = await pickFileToImport(), confirmed } = parseSubject(subject);
  if (uri === undefined) return;
  const source = await readImportSource(services.resources, uri);
  // Without a folder there is no season to update, and the planner chooses where to save.
  if (!confirmed && writableFolders().length === 0) return openPlanner(services, undefined).import(source);
  const root = await pickImportFolder();
  if (root === undefined) return;
  await services.library.refresh();
  const seasons = (await services.library.catalogue()).filter(({ folder }) => folder.startsWith(`${root.toString()}/`));
  const now = hereAndNow();
  const earlier = await findEarlierImport(source, now.today, root, seasons);
  const pinned = readPinned(source, {
    ...now,
    year: earlier?.year,
    ...(earlier && { corrections: earlier.corrections }),
  });
  const { page } = pinned;
  const isSameFile = earlier?.title === page.season.title;
  const target = isSameFile ? earlier.target : await confirmTarget(guessImportTarget(page, root, seasons), page, root);
  if (target === undefined) return;
  // Only the planner can ask whether the day or the month comes first.
  if (!confirmed || page.dateOrder?.isGuess)
    return openPlanner(services, target.season && target.folder.toString()).import(source);
  if (page.cause !== undefined)
    throw new Error(
      vscode.l10n.t("No sessions were found. {0}", describePrivateLines(source.privateLines) || page.cause),
    );
  const misreading = describeMisreading(page);
  if (misreading) throw new Error(vscode.l10n.t("Nothing was written. {0}", misreading));
  await checkSource(source, target.folder);
  const merge = await planImport(workspaceFiles, target, source, pinned, earlier);
  const context = await tableContext(target.folder, emptyPlan(now.today, now.place), target.season);
  const { plan, conflicts, filesWith } = mergedTable(merge, context, now.place);
  const taken = await askToResolveConflicts(conflicts);
  if (taken === undefined) return;
  const written = await writeImportedFiles(target.folder, merge, filesWith(plan, taken));
  showOutcome(page, written, [
    ...merge.cancellations.map(({ description }) => description),
    describePrivateLines(source.privateLines),
    ...findDifferences(plan, sheetOf(page, merge.keys, plan.zone)).map(({ text }) => `${text}.`),
    ...describeDoubleBookings(plan),
  ]);
  await services.library.refresh();
}

/** Parses the command's argument. A task or keybinding may name the page, and skip the planner with `confirmed`. */
function parseSubject(subject: unknown): { readonly uri?: vscode.Uri; readonly confirmed: boolean } {
  if (subject instanceof vscode.Uri) return { uri: subject, confirmed: false };
  const { page, confirmed } = isObject(subject) ? subject : {};
  return { ...(page instanceof vscode.Uri ? { uri: page } : {}), confirmed: confirmed === true };
}

/** Returns undefined if the user cancels. */
async function confirmTarget(
  likely: GuessedImportTarget,
  page: GroupPage,
  root: vscode.Uri,
): Promise<ImportTarget<vscode.Uri> | undefined> {
  if (!likely.isRenamed || likely.season === undefined) return likely;
  const update = vscode.l10n.t("Update “{0}”", likely.season.title);
  const fresh = vscode.l10n.t("Create new season “{0}”", page.season.title);
  const title = vscode.l10n.t("This looks like “{0}” under a different title", likely.season.title);
  const answer = await vscode.window.showQuickPick([update, fresh], { title, ignoreFocusOut: true });
  if (answer === undefined) return undefined;
  return answer === update ? likely : { folder: vscode.Uri.joinPath(root, seasonFolderName(page)), season: undefined };
}

/** Reports what the planner would have shown. */
function showOutcome(page: GroupPage, written: number, warnings: readonly string[]): void {
  const count = formatCount(page.sessions.length, "session");
  const findings = new Set(findingsOf(page).map(({ line }) => line)).size;
  const sentences = [
    written === 0
      ? vscode.l10n.t("“{0}” is already up to date: {1}.", page.season.title, count)
      : vscode.l10n.t("Imported “{0}”: {1}.", page.season.title, count),
    ...warnings,
    findings > 0 && vscode.l10n.t("Lines with unused text or a warning: {0}.", findings),
    ...describeAssumptions(page),
  ];
  void vscode.window.showInformationMessage(sentences.filter(Boolean).join(" "));
}
