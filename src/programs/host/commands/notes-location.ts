// The command that decides where new notes go: to the reader's personal folder, or to a folder that a group shares.
import * as vscode from "vscode";
import { askMemberName } from "../notes/member-name";
import type { NoteFolders, Sharing } from "../library/note-folders";
import { chooseHomeFolder } from "../notes/home-folder";
import { baseName } from "../platform/files";
import type { FeatureServices } from "./services";
import { formatCount } from "#base/text";
import { allSessions, type SessionEntry } from "../library/catalogue";
import { countNotesInGroup, moveNotesOutOfGroup } from "../notes/notes-in-group";

interface Choice extends vscode.QuickPickItem {
  readonly apply?: () => Promise<void>;
}

export async function chooseNotesLocation(services: FeatureServices): Promise<void> {
  const { library, notes } = services;
  const sessions = allSessions(await library.catalogue()); // Loading finds the folders that are used for reading.
  const { noteFolders: folders } = library;
  const groups = folders.readingFolders;
  if (groups.length === 0) return chooseHomeFolder(services);
  const choices: Choice[] = [];
  for (const folder of groups) {
    const own = sessions.filter(({ uri }) => uri.startsWith(`${folder.toString()}/sessions/`));
    choices.push(...choicesFor(folder, folders));
    if (!folders.sharingIn(folder).isShared) choices.push(...(await offerToMove(notes, own)));
  }
  if (folders.home.scheme === "file")
    choices.push(
      { label: "", kind: vscode.QuickPickItemKind.Separator },
      {
        label: `$(folder) ${vscode.l10n.t("Choose another personal folder…")}`,
        apply: () => chooseHomeFolder(services),
      },
    );
  const picked = await vscode.window.showQuickPick(choices, {
    title: vscode.l10n.t("Where should new notes go?"),
    placeHolder: vscode.l10n.t("The notes that you have already written stay where they are, unless you move them"),
  });
  await picked?.apply?.();
  await library.refreshPapers();
}

function choicesFor(folder: vscode.Uri, folders: NoteFolders): readonly Choice[] {
  const { isShared, member } = folders.sharingIn(folder);
  const current = vscode.l10n.t("current");
  return [
    { label: baseName(folder), kind: vscode.QuickPickItemKind.Separator },
    {
      label: `$(lock) ${vscode.l10n.t("Keep my notes personal")}`,
      description: isShared ? "" : current,
      detail: vscode.l10n.t("They go to {0}, outside this folder.", baseName(folders.home)),
      apply: () => folders.setSharing(folder, { isShared: false, member }),
    },
    {
      label: `$(organization) ${vscode.l10n.t("Share my notes with the group")}`,
      description: isShared ? current : "",
      detail: vscode.l10n.t(
        "New notes and answers on {0} start as Group, which anyone with this folder can read.",
        describeScope(folders.sharingIn(folder, { isShared: true, member })),
      ),
      apply: async () => {
        const name = await askMemberName(member);
        if (name !== undefined) await folders.setSharing(folder, { isShared: true, member: name });
      },
    },
  ];
}

function describeScope({ guides }: Sharing): string {
  return guides.length > 0 ? vscode.l10n.t("its sessions and some built-in guides") : vscode.l10n.t("its sessions");
}

async function offerToMove(
  notes: FeatureServices["notes"],
  entries: readonly SessionEntry[],
): Promise<readonly Choice[]> {
  const count = await countNotesInGroup(notes, entries);
  if (count === 0) return [];
  return [
    {
      label: `$(arrow-right) ${vscode.l10n.t("Move {0} to my personal folder", formatCount(count, "note"))}`,
      detail: vscode.l10n.t(
        "Until then, the group can read them and any changes to them. Earlier commits keep a copy.",
      ),
      apply: () => moveNotesOutOfGroup(notes, entries),
    },
  ];
}
