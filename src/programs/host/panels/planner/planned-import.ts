// Previews and saves an import or a paste on behalf of the planner.
import * as vscode from "vscode";
import { markLines } from "#reading/importer/marked-source/lines";
import { describeMisreading } from "#reading/importer/marked-source/misreading";
import { planRows } from "#reading/importer/marked-source/rows";
import { describeOpenOrder } from "#reading/importer/page";
import type { FileTexts } from "#reading/importer/season/file-access";
import { hereAndNow, type ImportSource, importSource } from "#reading/importer/season/source";
import { firstInterpretation, importIntoTable, type TableContext } from "#reading/importer/season/table";
import { isQuestionFile } from "#reading/meeting/question-files";
import type { Plan } from "#reading/planner/plan";
import { rebaseOntoImport } from "#reading/planner/rebase-plan";
import { newSeasonText } from "#reading/session/season-file";
import type { Season } from "#reading/model/session";
import { isSessionFile } from "#reading/session/session-file";
import type { PendingImport, plannerHostContract, Source } from "#programs/wire/planner";
import type { RpcParams } from "#programs/wire/rpc";
import { baseName } from "../../platform/files";
import { lazy } from "../../platform/lazy";
import { randomId } from "../../platform/random-id";
import { askToResolveConflicts, checkSource, writeImportedFiles } from "./import-files";
import { workspaceFiles } from "./workspace-files";

type Context = TableContext<vscode.Uri>;

/** Calendars identify a season's meetings by this, so it must be globally unique. */
export const newSeasonUid = (id: string): string => `${id}-${randomId(16)}`;

/** Without a `season`, the folder is that of a new one. */
export async function tableContext(folder: vscode.Uri, plan: Plan, season?: Season): Promise<Context> {
  const { readSeason } = await lazy.typesetting();
  const id = baseName(folder);
  const parse = (texts: FileTexts): Season => {
    const files = [...texts]
      .map(([fileName, source]) => ({ fileName, source }))
      .filter(
        (file) =>
          isQuestionFile(file) || (/\.md$/i.test(file.fileName) && isSessionFile(file.fileName, file.source, true)),
      );
    // The table shows no simulations, so links to them need not resolve.
    return readSeason(texts.get("season.md"), id, files, { lab: () => undefined, ids: [] }).season;
  };
  const blank = newSeasonText({ id, uid: newSeasonUid(id), title: plan.title, group: plan.group });
  const { today } = hereAndNow();
  return {
    files: workspaceFiles,
    folder,
    plan,
    parse,
    today,
    now: Date.now(),
    season: season ?? parse(new Map([["season.md", blank]])),
  };
}

/** Links in pasted text are relative to the group's folder. */
const sourceIn = (context: Context, { file, text, folder }: Source): ImportSource<vscode.Uri> =>
  importSource(
    folder === undefined ? vscode.Uri.joinPath(context.folder, "../..") : vscode.Uri.parse(folder),
    file,
    text,
  );

export async function previewImport(
  context: Context,
  request: RpcParams<typeof plannerHostContract, "previewImport">,
): Promise<PendingImport> {
  const source = sourceIn(context, request.source);
  const interpretation = request.interpretation ?? (await firstInterpretation(context, source));
  const { corrections, plan, merge } = await importIntoTable(context, source, interpretation);
  const { text, privateLines } = source;
  return {
    source: request.source,
    interpretation: { ...interpretation, corrections },
    plan,
    keys: merge.keys,
    ...(merge.page.dateOrder?.isGuess && { needsDateOrder: true }),
    ...(privateLines > 0 && { redacted: { text, privateLines } }),
  };
}

/**
 * Merges again with the files as they are now, and asks about the conflicts that the table could not show. Returns the
 * function that writes the result, or undefined if the user cancels.
 */
export async function prepareImport(
  context: Context,
  pending: PendingImport,
  edited: Plan,
): Promise<(() => Promise<unknown>) | undefined> {
  const source = sourceIn(context, pending.source);
  await checkSource(source, context.folder);
  const { plan, merge, conflicts, filesWith } = await importIntoTable(context, source, pending.interpretation);
  const openOrder = describeOpenOrder(merge.page);
  if (openOrder) throw new Error(vscode.l10n.t("{0} Choose one above the table.", openOrder));
  // Rows that the organiser has filled in by hand count as read.
  const misreading = describeMisreading(merge.page, markLines(merge.page, planRows(merge.page, edited, pending.keys)));
  if (misreading) throw new Error(vscode.l10n.t("Nothing was written. {0}", misreading));
  const taken = await askToResolveConflicts(conflicts);
  if (!taken) return undefined;
  const texts = filesWith(rebaseOntoImport(pending.plan, edited, plan, "").plan, taken);
  return () => writeImportedFiles(context.folder, merge, texts);
}
