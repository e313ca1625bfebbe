// Decides which season an import creates or updates.
import * as vscode from "vscode";
import { readGroupPage } from "#reading/importer/read-page";
import type { GroupPage } from "#reading/importer/page";
import { matchesSeason } from "#reading/importer/merge/match-sessions";
import { seasonFolderName } from "#reading/importer/session-files";
import { type EarlierImport, type ImportTarget, readEarlierImport } from "#reading/importer/season/plan";
import type { ImportSource } from "#reading/importer/season/source";
import type { Catalogue } from "../../library/catalogue";
import { workspaceFiles } from "../../panels/planner/workspace-files";

export interface GuessedImportTarget extends ImportTarget<vscode.Uri> {
  /** Whether the imported page's title differs from that of the matching season. */
  readonly isRenamed: boolean;
}

/** Finds the season with the same name or, in case the page was renamed, with the same sessions. */
export function guessImportTarget(page: GroupPage, root: vscode.Uri, seasons: Catalogue): GuessedImportTarget {
  const folder = vscode.Uri.joinPath(root, seasonFolderName(page));
  const same = seasons.find((season) => season.folder === folder.toString());
  const other = same === undefined ? seasons.find(({ season }) => matchesSeason(page, season)) : undefined;
  return other === undefined
    ? { folder, season: same?.season, isRenamed: false }
    : { folder: vscode.Uri.parse(other.folder, true), season: other.season, isRenamed: true };
}

/** Finds the season that came from the same file with the same title, or else one with the same name or sessions. */
export async function findEarlierImport(
  source: ImportSource<vscode.Uri>,
  today: string,
  root: vscode.Uri,
  seasons: Catalogue,
): Promise<(EarlierImport & { readonly target: ImportTarget<vscode.Uri> }) | undefined> {
  const page = readGroupPage(source.text, source.name, { today });
  const all = await Promise.all(
    seasons.map(async ({ folder: path, season }) => {
      const target = { folder: vscode.Uri.parse(path, true), season };
      return { target, ...(await readEarlierImport(workspaceFiles, target, source, page.season.title)) };
    }),
  );
  const likely = guessImportTarget(page, root, seasons).season;
  return all.find(({ title }) => title !== undefined) ?? all.find(({ target }) => target.season === likely);
}
