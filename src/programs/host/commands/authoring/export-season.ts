// The commands Export Calendar, Add Meeting to Calendar and Export Reading Group Page, which save a season or session
// for use in other programs.
import * as vscode from "vscode";
import { mayPublish } from "#reading/publishing/audience";
import { withoutCall } from "#reading/publishing/location";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { withdrawnQuestions } from "#reading/minutes/withdrawn-minutes";
import { withoutUnpublishedMinutes } from "#reading/minutes/public-minutes";
import { refuseDoubts } from "#reading/publishing/gate";
import { baseName } from "../../platform/files";
import { calendar } from "#reading/schedule/calendar";
import { writeGroupPage } from "#reading/importer/write-page";
import { workspaceFirst, type SeasonEntry } from "../../library/catalogue";
import { relativePath } from "#base/relative-path";
import { stemOf } from "../../library/note-locations";
import { GatheredNotes } from "../../notes/gathered-notes";
import { outputUriOf, resolveSession, seasonNameOf } from "../command-subject";
import type { FeatureServices } from "../services";
import { openExported } from "../../platform/open-external";
import { refuseIfPrivate, saveExport } from "../../library/save-export";

export async function exportCalendar(services: FeatureServices, subject: unknown): Promise<void> {
  const season = await resolveOrPickSeason(services, subject, vscode.l10n.t("Select a season to export its calendar"));
  if (season === undefined) return;
  refuseSeasonDoubts(season);
  const shown = publicSeason(season.season);
  await saveCalendar(shown, shown.sessions, season.name, outputUriOf(subject));
}

export async function addToCalendar(services: FeatureServices, subject: unknown): Promise<void> {
  const entry = (await resolveSession(services, subject)) ?? services.sessions.current;
  if (entry === undefined) throw new Error(vscode.l10n.t("Open the session first, or choose it in the Sessions view."));
  refuseIfPrivate(entry);
  refuseDoubts(entry.session);
  await saveCalendar(publicSeason(entry.season), [publicSession(entry.session)], stemOf(entry), outputUriOf(subject));
}

export async function exportPage(services: FeatureServices, subject: unknown): Promise<void> {
  const season = await resolveOrPickSeason(services, subject, vscode.l10n.t("Select a season to export its page"));
  if (season === undefined) return;
  refuseSeasonDoubts(season);
  const folder = vscode.Uri.parse(season.folder, true);
  const gathered = new GatheredNotes(services.notes, services.library);
  const minuted = season.sessions.filter(({ session }) => withdrawnQuestions(session, []).length > 0);
  const notes = (await Promise.all(minuted.map((entry) => gathered.all(entry)))).flat();
  const whole = publicSeason(season.season);
  // The page is made to be committed, so it leaves out what the season keeps out of Git.
  const shown = commitsCalls(whole) ? whole : { ...withoutCall(whole), sessions: whole.sessions.map(withoutCall) };
  const page = (uri: vscode.Uri): string =>
    writeGroupPage(withoutUnpublishedMinutes(shown, notes, Date.now()), (file) =>
      relativePath(uri.path, vscode.Uri.joinPath(folder, file).path),
    );
  await save(page, `${season.name}.md`, { Markdown: ["md"] }, outputUriOf(subject));
}

const commitsCalls = (season: CalendarOf[0]): boolean =>
  season.audience === "internal" || mayPublish(season, "call-links");

const refuseSeasonDoubts = ({ season }: SeasonEntry): void =>
  refuseDoubts({ doubts: [season, ...season.sessions].flatMap(({ doubts = [] }) => doubts) });

type CalendarOf = Parameters<typeof calendar>;

async function saveCalendar(
  season: CalendarOf[0],
  sessions: CalendarOf[1],
  name: string,
  to: vscode.Uri | undefined,
): Promise<void> {
  const text = calendar(season, sessions, { stamp: Date.now(), locale: vscode.env.language });
  if (text === undefined)
    throw new Error(
      vscode.l10n.t("No session in this season has a date yet. Add a date, then export the calendar again."),
    );
  const isPersonal = !commitsCalls(season) && [season, ...sessions].some(({ call }) => call);
  await save(text, `${name}.ics`, { [vscode.l10n.t("Calendar")]: ["ics"] }, to, isPersonal);
}

async function save(
  text: string | ((uri: vscode.Uri) => string),
  name: string,
  filters: Record<string, string[]>,
  to: vscode.Uri | undefined,
  isPersonal = false,
): Promise<void> {
  const render = (uri: vscode.Uri) => [{ uri, content: typeof text === "string" ? text : text(uri) }];
  const uri = await saveExport({ name, filters, isPersonal, to, render });
  if (uri === undefined) return;
  const open = vscode.l10n.t("Open");
  void vscode.window
    .showInformationMessage(vscode.l10n.t("Saved as {0}.", baseName(uri)), open)
    .then(async (answer) => {
      if (answer !== open) return;
      // Open a calendar file in the system's calendar application, if there is one.
      if (uri.path.endsWith(".ics")) await openExported(uri);
      else await vscode.window.showTextDocument(uri);
    });
}

async function resolveOrPickSeason(
  services: FeatureServices,
  subject: unknown,
  title: string,
): Promise<SeasonEntry | undefined> {
  const catalogue = await services.library.catalogue();
  const found = catalogue.find(({ folder }) => folder === seasonNameOf(subject));
  if (found || catalogue.length <= 1) return found ?? catalogue[0];
  const rows = workspaceFirst(catalogue).map((season) => ({
    label: season.season.title,
    description: season.origin === "workspace" ? season.name : "",
    season,
  }));
  return (await vscode.window.showQuickPick(rows, { title }))?.season;
}
