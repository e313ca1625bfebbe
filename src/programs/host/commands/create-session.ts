// Turns a standalone paper into a session in the workspace, together with its PDF and its notes.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { newSeasonText } from "#reading/session/season-file";
import { listFolder } from "../platform/files";
import { draftSessionSource, uniquePaperId } from "#reading/papers/identity/paper-session";
import { pickSessionsFolder } from "../panels/planner/group-folder";
import { builtInLabs } from "../library/simulations/known-labs";
import { handOverNotes } from "../notes/hand-over-notes";
import type { FeatureServices } from "./services";
import { type SessionEntry, isGroupSeason } from "../library/catalogue";
import { findShippedPaper } from "../library/papers/mentions";
import { progressEntries } from "#reading/path/progress-changes";
import { textFromNotes } from "../notes/text-from-notes";
import { randomId } from "../platform/random-id";
import { writeWhole } from "../platform/group-gate";

const defaultSeason = "my-papers";

export async function createSession(services: FeatureServices, paper: SessionEntry): Promise<void> {
  const { library, notes, paperFiles } = services;
  const [reading] = paper.session.readings;
  if (!reading) return;
  if ((await services.drafts.of(paper.uri, reading.id)).length > 0)
    throw new Error(vscode.l10n.t("Save or cancel the note you are writing on this paper, then try again."));
  const folder = await pickSeasonFolder(services);
  const text = folder && (await textFromNotes(await notes.index.notesOf(paper), askToIncludeNotes));
  if (!folder || !text) return;
  const [catalogue, names] = await Promise.all([library.catalogue(), listFolder(folder)]);
  const siblings = catalogue.find((season) => season.folder === folder.toString())?.season.sessions ?? [];
  const numbers = [...siblings.map((each) => each.number), ...names.map((name) => parseInt(name) || 0)];
  const number = Math.max(0, ...numbers) + 1;
  const id = uniquePaperId(reading.id, new Set(siblings.map((each) => each.id)));
  const labs = findShippedPaper(reading, catalogue, builtInLabs)?.labs ?? [];
  const uri = vscode.Uri.joinPath(folder, `${number}-${id}.md`);
  if (names.length === 0)
    await writeWhole(
      vscode.Uri.joinPath(folder, "season.md"),
      newSeasonText({ id: defaultSeason, uid: randomId(16), title: "My papers" }),
    );
  const path = services.paperProgress.pathIn(paper);
  await writeWhole(
    uri,
    draftSessionSource({ ...reading, id, reading: reading.id, number, labs }, { ...text, abstract: path.abstract }),
  );
  await library.refresh();
  const entry = await library.session(uri.toString());
  if (!entry) throw new Error(vscode.l10n.t("Session “{0}” not found.", vscode.workspace.asRelativePath(uri)));
  // The session exists by now, so it must get its notes whatever else fails. Unsaved progress is written later.
  const hasDrafts = await succeeds(services.drafts.move(paper.uri, entry.uri));
  const hasPdf = await succeeds(
    paperFiles.find(paper, reading.id).then((file) => paperFiles.attach(entry, reading.id, file)),
  );
  await succeeds(services.paperProgress.change(entry, progressEntries({ ...path, isOpen: false })));
  services.sessions.close(paper);
  await handOverNotes(services, paper, entry);
  // The paper stays in the list while it is the only way to its PDF or its drafts.
  if (paper.pdf && hasDrafts && hasPdf)
    await services.standalonePapers.remove(paper.pdf, (await notes.index.filesOf(paper)).length > 0);
  await library.refreshPapers();
  services.sessions.open(entry);
}

/** Shows a failure as a warning. */
async function succeeds(step: Promise<unknown>): Promise<boolean> {
  try {
    await step;
    return true;
  } catch (error) {
    void vscode.window.showWarningMessage(errorMessage(error));
    return false;
  }
}

async function askToIncludeNotes(): Promise<boolean | undefined> {
  const all = vscode.l10n.t("Include my answers and questions");
  const picked = await vscode.window.showQuickPick([all, vscode.l10n.t("Keep them in my notes only")], {
    title: vscode.l10n.t("Start the session from your notes? Everyone who gets the session can read what it includes."),
  });
  return picked === undefined ? undefined : picked === all;
}

/** Returns the folder for the new session. Prompts only if the workspace has seasons other than the default one. */
async function pickSeasonFolder({ library }: FeatureServices): Promise<vscode.Uri | undefined> {
  const seasons = (await library.catalogue())
    .filter((entry) => isGroupSeason(entry) && entry.name !== defaultSeason)
    .map(({ season, folder }) => ({ label: season.title, folder }));
  const fallback = { label: vscode.l10n.t("My papers"), folder: undefined };
  const picked =
    seasons.length === 0
      ? fallback
      : await vscode.window.showQuickPick([...seasons, fallback], {
          title: vscode.l10n.t("Select a season for the new session"),
        });
  if (picked?.folder !== undefined) return vscode.Uri.parse(picked.folder, true);
  const root = picked && (await pickSessionsFolder());
  return root && vscode.Uri.joinPath(root, defaultSeason);
}
