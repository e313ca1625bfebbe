// The Schedule command: opens the planner on the season, session or paper that their argument names.
import * as vscode from "vscode";
import { isObject } from "#base/json";
import { readPastedPapers } from "#reading/importer/pasted-papers";
import { mainReadings } from "#reading/path/steps";
import type { PlannedPaper } from "#reading/planner/plan";
import { paperOf } from "#reading/planner/read-plan";
import { type SeasonEntry, type SessionEntry, isGroupSeason } from "../../library/catalogue";
import { identifyPdfs } from "../../panels/identify-pdfs";
import { resolveSession, seasonNameOf } from "../command-subject";
import { stagePdf, stagingFolder } from "../../panels/planner/planned-pdfs";
import { openPlanner } from "../../panels/planner/planner-panel";
import type { FeatureServices } from "../services";

/**
 * The argument is a tree node, a PDF's Uri, or an object with any of these: `season` (a folder's URI or a title),
 * `session` and `reading`, `title` (a paper's title, link or Uri) and `isNew`. The papers of a session or season that
 * is not the group's own are added to the plan.
 */
export async function planSeason(services: FeatureServices, subject: unknown): Promise<void> {
  const { reading, title = subject, isNew } = isObject(subject) ? subject : {};
  const catalogue = await services.library.catalogue();
  const session = await resolveSession(services, subject);
  if (session && isGroupSeason(session))
    return openPlanner(services, session.folder).send("editMeeting", { key: session.session.fileName });
  const name = seasonNameOf(subject);
  const named = catalogue.findLast((each) => each.folder === name || each.season.title === name);
  const own = catalogue.filter(isGroupSeason);
  const isOwn = named !== undefined && isGroupSeason(named);
  const target = isOwn ? named : await pickSeason(isNew === true || name !== undefined ? [] : own);
  if (!target) return;
  const borrowed = session ? [session] : isOwn ? [] : (named?.sessions ?? []);
  const papers = [...borrowed.flatMap((each) => papersOf(each, reading)), ...(await papersNamed(services, title))];
  const planner = openPlanner(services, target.folder);
  if (papers.length > 0) planner.send("addPapers", { papers });
}

export function restorePlanner(services: FeatureServices, panel: vscode.WebviewPanel, state: unknown): void {
  // A tab that was hidden before it had loaded stored no state. It would show a new season under the old one's title.
  if (!isObject(state)) return void panel.dispose();
  const { season } = state;
  openPlanner(services, typeof season === "string" ? season : undefined, panel);
}

/** The result has no folder for a new season, and is undefined if the user cancels. */
async function pickSeason(own: readonly SeasonEntry[]): Promise<{ readonly folder: string | undefined } | undefined> {
  if (own.length < 2) return { folder: own[0]?.folder };
  const rows = own.map(({ season, name, folder }) => ({ label: season.title, description: name, folder }));
  return vscode.window.showQuickPick([...rows, { label: vscode.l10n.t("New Season"), folder: undefined }], {
    title: vscode.l10n.t("Select a season to plan"),
  });
}

function papersOf({ session }: SessionEntry, reading: unknown): readonly PlannedPaper[] {
  const chosen = session.readings.find(({ id }) => id === reading);
  return (chosen ? [chosen] : mainReadings(session)).map(paperOf);
}

async function papersNamed({ context, resources }: FeatureServices, name: unknown): Promise<readonly PlannedPaper[]> {
  if (typeof name === "string") return readPastedPapers(name, []).map(({ paper }) => paper);
  if (!(name instanceof vscode.Uri) || !/\.pdf$/i.test(name.path)) return [];
  const identities = await identifyPdfs(resources, [name]);
  if (identities.length === 0) throw new vscode.CancellationError();
  const { title = "", authors = [] } = identities[0] ?? {};
  const file = await stagePdf(
    name,
    vscode.workspace.getWorkspaceFolder(name)?.uri,
    stagingFolder(context.globalStorageUri),
  );
  return [{ title, authors, link: "", file }];
}
