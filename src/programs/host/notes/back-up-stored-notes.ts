// Backs up the notes in the extension's storage, which uninstalling deletes. The storage takes the notes on a PDF whose
// id means another paper in the personal folder.
import * as vscode from "vscode";
import { Queue } from "#programs/wire/queue";
import type { CoreServices } from "../library/core";
import { contains, exists } from "../platform/files";
import { writeWhole } from "../platform/group-gate";
import type { NoteStore } from "./note-store";

const notesFolder = "notes";

/** Restores the notes after a reinstallation, and backs them up at the start and whenever one is saved. */
export function backUpStoredNotes(
  { files, library, log, personalStore }: Pick<CoreServices, "files" | "library" | "log" | "personalStore">,
  notes: NoteStore,
): vscode.Disposable {
  const { storage } = personalStore;
  // Without it, every start would bring back the files that have been moved or deleted.
  const marker = vscode.Uri.joinPath(storage, "notes-backed-up");
  const update = async (): Promise<void> => {
    const isNewStorage = !(await exists(marker));
    const hasRestored = isNewStorage && (await personalStore.restore(notesFolder));
    if (hasRestored) await files.revalidate().then(() => library.refreshPapers());
    const lacking = await personalStore.lackingBackup(notesFolder);
    if (isNewStorage && (hasRestored || lacking.length > 0)) await writeWhole(marker, "");
    for (const file of lacking) await personalStore.backUp(file);
  };
  const queue = new Queue();
  const start = (): void => {
    // In a browser, the storage is the personal folder.
    if (contains(storage, library.noteFolders.home)) return;
    void queue.run(update).catch((error: unknown) => log.warn(String(error)));
  };
  start();
  return notes.onDidSave((file) => void (contains(storage, file) && start()));
}
