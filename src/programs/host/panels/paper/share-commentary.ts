// Writes a reader's commentary as a guide folder, which every session on its paper then borrows.
import * as vscode from "vscode";
import { uniquePaperId } from "#reading/papers/identity/paper-session";
import { refersTo } from "#reading/path/borrow-guides";
import { findDoubts } from "#reading/publishing/gate";
import { publicSession } from "#reading/publishing/privacy";
import { guideFileName, isGuideFolder } from "#reading/session/guide-folder";
import { commentaryReading } from "#reading/remarks/remark";
import { allSessions, type SessionEntry } from "../../library/catalogue";
import type { SessionLibrary } from "../../library/library";
import { simulationBeside } from "../../library/papers/commentary-files";
import type { PaperFiles } from "../../library/papers/paper-files";
import { homeOf, type SessionReading } from "../../library/papers/same-paper";
import { executeCommand } from "../../platform/commands";
import { exists, listFolder, pickWritableFolder } from "../../platform/files";
import { writeWhole } from "../../platform/group-gate";
import { lazy } from "../../platform/lazy";

interface Dependencies {
  readonly library: SessionLibrary;
  readonly paperFiles: PaperFiles;
}

interface CommentaryFiles {
  readonly text: string;
  readonly simulations: readonly { readonly id: string; readonly code: string }[];
}

/** `handOver` replaces the PDF's own tab, if it has one, with the tab in which the meeting is led. */
export async function shareCommentary(
  { library, paperFiles }: Dependencies,
  paper: SessionReading,
  { text, simulations: drafts }: CommentaryFiles,
  handOver: () => Promise<unknown>,
): Promise<void> {
  const { entry } = paper;
  const reading = publicSession(entry.session).readings.find(({ id }) => id === paper.reading);
  if (!reading || entry.session.isPrivate)
    throw new Error(vscode.l10n.t("This paper is private, so its commentary cannot be shared."));
  const sessions = allSessions(await library.catalogue());
  const isRival = ({ origin, season, session }: SessionEntry): boolean =>
    origin === "workspace" &&
    isGuideFolder(season) &&
    session.readings.some((each) => each.remarks && refersTo(reading, each, session));
  const rival = sessions.find(isRival);
  if (rival)
    throw new Error(vscode.l10n.t("The group already has remarks on this paper, in sessions/{0}.", rival.seasonName));
  const home = homeOf(paper, sessions).entry;
  const root =
    home.origin === "workspace"
      ? vscode.Uri.joinPath(vscode.Uri.parse(home.folder, true), "..")
      : await pickWritableFolder("sessions", vscode.l10n.t("To share the commentary, open your group's folder."));
  if (!root) return;
  const used = [...(await listFolder(root)), ...sessions.flatMap(({ season, session }) => [season.id, session.id])];
  const id = uniquePaperId(reading.title.replace(/:.*/s, ""), new Set(used.map((name) => name.toLowerCase())));
  const draftIds = drafts.map((each) => each.id);
  const { remarks, guide, labs, stop } = (await lazy.typesetting()).commentaryAsGuide(text, id, reading, draftIds);
  const simulations = drafts.filter((each) => labs.includes(each.id));
  if (stop)
    throw new Error(
      vscode.l10n.t(
        "Nothing was shared. Line {0} of the commentary has a private mark or a comment that is not confined to one remark.",
        stop.line + 1,
      ),
    );
  if (remarks.text.trim() === "")
    throw new Error(vscode.l10n.t("This commentary is marked private, so it cannot be shared."));
  for (const { id: lab, code } of simulations) {
    const [doubt] = findDoubts(code, { isPlain: true });
    if (doubt)
      throw new Error(vscode.l10n.t("Nothing was shared. Line {0} of {1}.lab.ts looks private.", doubt.line + 1, lab));
  }
  const detail = vscode.l10n.t(
    "It is copied to sessions/{0}, with the code of any simulations. Members get it only when you commit and push that folder, or send it to them. It appears in every session on this paper, in its meeting and on the website, labelled “Drafted by an assistant”. Your notes, your questions and any remark with a private mark or a comment are not shared.",
    id,
  );
  const question = vscode.l10n.t("Share the commentary on “{0}” with the group?", reading.title);
  if (!(await vscode.window.showInformationMessage(question, { modal: true, detail }, vscode.l10n.t("Share")))) return;
  // Another window, or a synchronised folder, may have brought one while the question was open.
  if (await exists(vscode.Uri.joinPath(root, id)))
    throw new Error(vscode.l10n.t("The group now has a folder sessions/{0}, so nothing was shared.", id));
  const guideFile = vscode.Uri.joinPath(root, id, guideFileName);
  // Without its guide.md the folder is ignored, so an interruption leaves no broken guide.
  await writeWhole(vscode.Uri.joinPath(root, id, remarks.path), remarks.text);
  for (const { id: lab, code } of simulations) await writeWhole(simulationBeside(guideFile, lab), code);
  await writeWhole(guideFile, guide);
  await library.refresh();
  const shared = await library.session(guideFile.toString());
  const pdf = await paperFiles.find(entry, reading.id);
  if (shared && pdf && !(await paperFiles.find(shared, commentaryReading)))
    await paperFiles.attach(shared, commentaryReading, pdf);
  void offerMeeting(home.origin === "workspace" ? home.uri : guideFile.toString(), id, handOver);
}

async function offerMeeting(session: string, id: string, handOver: () => Promise<unknown>): Promise<void> {
  const message = vscode.l10n.t("Commit and push sessions/{0}, or send it, so that members get the commentary.", id);
  if (!(await vscode.window.showInformationMessage(message, vscode.l10n.t("Lead the Meeting")))) return;
  await handOver();
  await executeCommand("discuss", { session });
}
