// Records which paper a PDF is, from the details that were read from it or that the user entered.
import type * as vscode from "vscode";
import type { SessionLibrary } from "../../library/library";
import type { StandalonePapers } from "../../library/papers/standalone-papers";
import type { NoteStore } from "../../notes/note-store";
import { currentEntry } from "../../library/papers/my-papers";
import type { PaperPanels } from "./paper-panels";
import type { PaperDetails } from "./served-paper";

interface Dependencies {
  readonly library: SessionLibrary;
  readonly log: vscode.LogOutputChannel;
  readonly notes: NoteStore;
  readonly standalonePapers: StandalonePapers;
}

export const paperIdentification = (
  { library, log, notes, standalonePapers }: Dependencies,
  papers: PaperPanels,
): Pick<PaperDetails, "identify" | "confirm"> => ({
  identify: async (entry, identity, file, isReplaced) => {
    const isNew =
      entry.pdf !== undefined &&
      ((isReplaced && (await standalonePapers.guessAgain(entry.pdf, identity))) ||
        (await standalonePapers.identify(entry.pdf, identity)));
    const current = entry.pdf && isNew ? await currentEntry(library, entry.pdf) : entry;
    await papers.addIfRequested(current, file);
    return (await library.session(current.uri)) ?? current;
  },
  confirm: async (entry, identity) => {
    const { pdf } = await notes.prepare(entry);
    if (pdf) await standalonePapers.confirm(pdf, identity);
    const current = pdf ? await currentEntry(library, pdf) : entry;
    await notes.updateDetails(current).catch((error: unknown) => log.warn(String(error)));
    return current;
  },
});
