// Helps the reader to choose a personal notes folder that lasts, and to take their notes there.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { formatCount, joinList } from "#base/text";
import { homeSetting, seasonsWithNotes } from "../library/note-folders";
import { homeFolderName } from "#reading/notes/versions";
import { storeIn } from "../library/personal-store";
import { baseName, exists, isSameFolder, listFolder, browse } from "../platform/files";
import { isInGroupFolder, writeWhole } from "../platform/group-gate";
import { isOneFolder } from "./move-files";
import { countToMove, type HomeChange, type HomeServices, moveHome } from "./move-home";

/** The kinds of remote host whose home directory is lost when they are rebuilt. */
const containers = ["dev-container", "attached-container", "k8s-container", "codespaces"];

/** The path that `chooseHomeFolder` wrote to the setting, for as long as the setting has it. */
let chosenPath: string | undefined;

export async function chooseHomeFolder(services: HomeServices): Promise<void> {
  const { home } = services.library.noteFolders;
  const folder = await browse({
    title: vscode.l10n.t("Select a folder for your personal notes"),
    openLabel: vscode.l10n.t("Use This Folder"),
    defaultUri: vscode.Uri.joinPath(home, ".."),
    canSelectFiles: false,
    canSelectFolders: true,
  });
  if (!folder) return;
  if (await isInGroupFolder(folder))
    throw new Error(vscode.l10n.t("The group can read that folder. Choose one outside it for your personal notes."));
  const isHome = isSameFolder(folder, home) || baseName(folder) === homeFolderName || (await holdsNotes(folder));
  const { fsPath } = isHome ? folder : vscode.Uri.joinPath(folder, homeFolderName);
  const moves = await askWhatToMove(services, vscode.Uri.file(fsPath));
  if (!moves) return;
  chosenPath = fsPath;
  await vscode.workspace.getConfiguration("idsrg.notes").update("home", fsPath, vscode.ConfigurationTarget.Global);
  await carryOut(services, moves);
}

/** Offers to move the notes when the reader edits the setting instead of running the command. Never rejects. */
export async function offerMoveOnHomeChange(
  services: HomeServices,
  event: vscode.ConfigurationChangeEvent,
): Promise<void> {
  if (!event.affectsConfiguration("idsrg.notes.home")) return;
  if ((vscode.workspace.getConfiguration("idsrg.notes").get("home") ?? "") === chosenPath) return;
  chosenPath = undefined;
  // Every window gets the event, and two must not move the same files.
  if (vscode.window.state.focused) await offerMove(services).catch(showError);
}

/** The Settings editor saves half-typed paths, so the offer names no folder and is not modal. */
async function offerMove(services: HomeServices): Promise<void> {
  const { library } = services;
  await library.refresh();
  const changes = changesInto(services, library.noteFolders.home);
  const counts = await Promise.all(changes.map((change) => countToMove(services, change)));
  if (counts.every(({ files }) => files === 0)) return;
  const offer = vscode.l10n.t("Your personal folder has changed, but your earlier notes have not moved.");
  if (!(await vscode.window.showInformationMessage(offer, vscode.l10n.t("Move Them…")))) return;
  const { home } = library.noteFolders;
  const problem = await problemWith(home);
  if (problem !== undefined) throw new Error(problem);
  const moves = await askWhatToMove(services, home);
  if (moves?.length) await carryOut(services, moves);
}

/** Omits a browser's storage, which is no folder that the reader has chosen. */
const changesInto = ({ library }: HomeServices, to: vscode.Uri): readonly HomeChange[] =>
  library.noteFolders.homes
    .filter((from) => from.scheme === "file" && !isSameFolder(from, to))
    .map((from) => ({ from, to }));

/** Asks about each of the other personal folders. Returns undefined if the reader cancels. */
async function askWhatToMove(services: HomeServices, to: vscode.Uri): Promise<readonly HomeChange[] | undefined> {
  const moves: HomeChange[] = [];
  for (const change of changesInto(services, to)) {
    const answer = await askToMove(services, change);
    if (answer === undefined) return undefined;
    if (answer === "move") moves.push(change);
  }
  return moves;
}

async function carryOut(services: HomeServices, moves: readonly HomeChange[]): Promise<void> {
  await services.personalFolder.startAgain();
  await services.library.refresh();
  for (const change of moves) await moveAndReport(services, change);
}

/** Does not ask about a folder that has nothing to move. Returns undefined if the reader cancels. */
async function askToMove(services: HomeServices, change: HomeChange): Promise<"move" | "leave" | undefined> {
  const { files, papers } = await countToMove(services, change);
  if (files + papers === 0 || (await isOneFolder(change.from, change.to))) return "leave";
  const contents = [
    files > 0 && formatCount(files, "notes file"),
    papers > 0 && `a list of ${formatCount(papers, "paper")}`,
  ];
  const detail = vscode.l10n.t(
    "{0} holds {1}. Pictures move too, and a file that both folders have is merged. Notes that you leave are still shown, but new ones go to {2}.",
    change.from.fsPath,
    joinList(contents.filter((part) => part !== false)),
    change.to.fsPath,
  );
  const move = vscode.l10n.t("Move");
  const answer = await vscode.window.showInformationMessage(
    vscode.l10n.t("Move your notes to the new folder?"),
    { modal: true, detail },
    move,
    vscode.l10n.t("Leave Them"),
  );
  return answer === undefined ? undefined : answer === move ? "move" : "leave";
}

async function moveAndReport(services: HomeServices, change: HomeChange): Promise<void> {
  const options = {
    location: vscode.ProgressLocation.Notification,
    title: vscode.l10n.t("Moving your notes…"),
    cancellable: true,
  };
  const retry = vscode.l10n.t("To finish, choose the same personal folder again.");
  const { mergedCount, leftCount, failure } = await vscode.window
    .withProgress(options, (progress, token) => moveHome(services, change, progress, token))
    .then(undefined, (cause: unknown) => {
      throw new Error(
        vscode.l10n.t("Your notes are still in {0}. {1} ({2})", change.from.fsPath, retry, errorMessage(cause)),
        { cause },
      );
    });
  if (leftCount > 0) {
    const left = vscode.l10n.t(
      "{0} stayed in {1}. {2}",
      formatCount(leftCount, "notes file"),
      change.from.fsPath,
      retry,
    );
    return void vscode.window.showWarningMessage(failure === undefined ? left : `${left} (${failure})`);
  }
  const moved = vscode.l10n.t("Your notes are now in {0}.", change.to.fsPath);
  const merged = vscode.l10n.t("{0} merged. The former text is kept in “.merged”.", formatCount(mergedCount, "file"));
  void vscode.window.showInformationMessage(mergedCount > 0 ? `${moved} ${merged}` : moved);
}

/** Looks only into folders with a name of ours, because macOS asks for permission to list some others. */
async function holdsNotes(folder: vscode.Uri): Promise<boolean> {
  const groups = (await listFolder(folder)).filter((name) => / \(.+\)$/.test(name));
  const files = await Promise.all(groups.map((name) => listFolder(vscode.Uri.joinPath(folder, name))));
  return files.flat().some((name) => name.endsWith(".anchors.json")) || (await seasonsWithNotes(folder)).length > 0;
}

/** Says once that the personal folder has gone or is refused, and again only if it has been back in the meantime. */
export function reportHomeTroubles(services: HomeServices): vscode.Disposable {
  const { personalFolder } = services;
  const report = async (): Promise<void> => {
    const { trouble } = personalFolder;
    if (!trouble) return;
    const locate = vscode.l10n.t("Locate…");
    const start = vscode.l10n.t("Start Again");
    const answer = await vscode.window.showWarningMessage(
      vscode.l10n.t("{0} Until then, new notes stay drafts.", trouble.message),
      ...(trouble.kind === "missing" ? [locate, start] : []),
    );
    if (answer === locate) await chooseHomeFolder(services);
    if (answer === start) await personalFolder.startAgain();
  };
  const start = (): void => void report().catch(showError);
  start();
  return personalFolder.onDidChange(start);
}

/**
 * Points out a personal folder that is not what the reader expects. A note is saved whatever they answer. Returns false
 * if they have left a question open, which is then asked again.
 */
export async function checkHomeFolder(services: HomeServices): Promise<boolean> {
  const folders = services.library.noteFolders;
  const choose = vscode.l10n.t("Choose a Folder…");
  const problem = await problemWith(folders.home);
  if (problem !== undefined) {
    void vscode.window
      .showWarningMessage(problem, choose)
      .then((answer) => (answer ? chooseOrExplain(services) : undefined));
    return true;
  }
  const isDefault = (): boolean => !vscode.workspace.getConfiguration("idsrg.notes").get("home");
  // The answer goes with the container, so that a new one asks again.
  const consent = vscode.Uri.joinPath(storeIn(folders.home), "kept-in-container");
  if (!isDefault() || !containers.includes(vscode.env.remoteName ?? "") || (await exists(consent))) return true;
  const keep = vscode.l10n.t("Keep Them in the Container");
  const detail = vscode.l10n.t(
    "Personal notes go to {0}, which is deleted when the container is rebuilt. Choose a mounted folder to keep them.",
    folders.home.fsPath,
  );
  const answer = await vscode.window.showWarningMessage(
    vscode.l10n.t("Where should your notes be kept?"),
    { modal: true, detail },
    choose,
    keep,
  );
  if (answer === choose) await chooseOrExplain(services);
  if (answer === keep) await writeWhole(consent, "");
  return answer === keep || !isDefault();
}

const showError = (error: unknown): void => void vscode.window.showErrorMessage(errorMessage(error));

const chooseOrExplain = (services: HomeServices): Promise<void> => chooseHomeFolder(services).catch(showError);

async function problemWith(home: vscode.Uri): Promise<string | undefined> {
  const { unknownVariable } = homeSetting();
  if (unknownVariable !== undefined)
    return vscode.l10n.t(
      "{0} in the setting idsrg.notes.home has no value, so your notes are saved in {1}.",
      unknownVariable,
      home.fsPath,
    );
  return (await isInGroupFolder(home))
    ? vscode.l10n.t("The group can read your personal notes, because {0} is inside its folder.", home.fsPath)
    : undefined;
}
