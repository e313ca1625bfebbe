// The reader's own notes that lie in a group's folder, such as those from before notes became personal.
import type { SessionEntry } from "../library/catalogue";
import type { NoteStore } from "./note-store";

async function ownFilesInGroup(store: NoteStore, entries: readonly SessionEntry[]) {
  const found = entries.map(async (entry) =>
    (await store.index.filesOf(entry))
      .filter((file) => file.author === undefined && store.index.folderOf(entry, file.markdown)?.kind === "workspace")
      .map((file) => ({ entry, file })),
  );
  return (await Promise.all(found)).flat();
}

export const countNotesInGroup = async (store: NoteStore, entries: readonly SessionEntry[]): Promise<number> =>
  (await ownFilesInGroup(store, entries)).flatMap(({ file }) => file.notes).length;

export async function moveNotesOutOfGroup(store: NoteStore, entries: readonly SessionEntry[]): Promise<void> {
  for (const { entry, file } of await ownFilesInGroup(store, entries))
    await store.moveToPersonalFolder(entry, file, file.notes);
}
