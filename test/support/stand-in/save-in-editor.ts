// Saves a file as the editor does, with the events before and after.
import { Uri } from "./basics";
import { events, TextDocumentSaveReason, world } from "./vscode";

export async function saveInEditor(path: string, text: string, reason = TextDocumentSaveReason.Manual): Promise<void> {
  const uri = Uri.file(path);
  const awaited: PromiseLike<unknown>[] = [];
  events.willSave.fire({
    document: { uri, getText: () => text },
    reason,
    waitUntil: (work) => void awaited.push(work),
  });
  await Promise.all(awaited);
  world.disk.put(path, text, "unnoticed");
  events.save.fire({ uri });
}
