// In earlier releases, the settings idsrg.notes.name and idsrg.notes.folder shared notes with every folder that was
// opened. This turns them, once, into a choice for each known folder that already holds the member's notes.
import * as vscode from "vscode";
import type { StateKey } from "#programs/wire/stored-keys";
import { baseName, filesUnder } from "../../platform/files";
import { type NoteFolders, userName } from "../note-folders";
import type { StateStore } from "../progress";

export async function convertSharingBySettings(folders: NoteFolders, state: StateStore): Promise<void> {
  const key: StateKey = `idsrg.hasConvertedSharing ${vscode.env.remoteName ?? "local"}`;
  if (state.get(key)) return;
  const member = userName();
  // A file without a name may be anybody's, and a workspace's setting is not the member's own.
  const hasOwnFolder = vscode.workspace.getConfiguration("idsrg.notes").inspect("folder")?.globalValue !== undefined;
  const isOwn = (file: vscode.Uri): boolean =>
    member === ""
      ? /^[^.]+\.anchors\.json$/.test(baseName(file))
      : baseName(file).normalize().endsWith(`.${member}.anchors.json`);
  for (const root of member !== "" || hasOwnFolder ? folders.undecidedRoots : [])
    if ((await filesUnder(root)).some(isOwn)) await folders.setSharingOfRoot(root, { isShared: true, member });
  await state.update(key, true);
}
