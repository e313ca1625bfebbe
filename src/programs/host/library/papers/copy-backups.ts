// Backs up the PDFs that the extension has copied from a browser or another computer, or typeset from a saved page.
// Unlike a download, such a copy cannot be fetched again after uninstalling.
import { Queue } from "#programs/wire/queue";
import { allSessions } from "../catalogue";
import type { CoreServices } from "../core";
import type { PaperFiles } from "./paper-files";

const copiesFolder = "papers/.copies";

/** Restores the copies that are missing, and returns a function that backs up the new ones. Neither rejects. */
export function backUpCopies(
  { library, log, personalStore }: Pick<CoreServices, "library" | "log" | "personalStore">,
  paperFiles: PaperFiles,
): () => void {
  const queue = new Queue();
  const run = (task: () => Promise<void>): void =>
    void queue.run(task).catch((error: unknown) => log.warn(String(error)));
  const backUp = async (): Promise<void> => {
    const lacking = await personalStore.lackingBackup(copiesFolder);
    if (lacking.length === 0) return;
    // A PDF that has only been viewed leaves no trace in the personal folder.
    const entries = allSessions(await library.annotatable()).filter(({ pdf }) => pdf?.isInMyPapers !== false);
    const linked = new Set((await paperFiles.all(entries)).map(({ file }) => file.path));
    for (const file of lacking) if (linked.has(file.path)) await personalStore.backUp(file);
  };
  run(async () => {
    if (await personalStore.restore(copiesFolder)) await library.refreshPapers();
    await backUp();
  });
  return () => run(backUp);
}
