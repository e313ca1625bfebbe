// Creates the services for papers' files and panels.
import * as vscode from "vscode";
import type { Services } from "../commands/services";
import { allSessions } from "../library/catalogue";
import { followOpenFiles } from "../library/papers/follow-open-files";
import { PaperTexts } from "../library/papers/paper-texts";
import { PaperFiles } from "../library/papers/paper-files";
import type { PaperDetails } from "../panels/paper/served-paper";
import { paperIdentification } from "../panels/paper/identify-paper";
import { PaperPanels } from "../panels/paper/paper-panels";
import { readingsSharingFile } from "../library/papers/same-paper";
import { loadAuthoring } from "../commands/authoring/authoring-commands";
import { pdfOfSavedPages } from "../panels/paper/own-articles";
import { backUpCopies } from "../library/papers/copy-backups";
import { followProgressByPdf } from "../library/papers/progress-by-pdf";

type Dependencies = Pick<
  Services,
  | "context"
  | "drafts"
  | "library"
  | "log"
  | "notes"
  | "paperIndexes"
  | "paperProgress"
  | "personalStore"
  | "progress"
  | "resources"
  | "standalonePapers"
>;

export function registerPapers(
  services: Dependencies,
  sessions: () => Services["sessions"],
): Pick<Services, "paperFiles" | "papers" | "paperTexts"> & { readonly paperDetails: PaperDetails } {
  const { context, library, log, notes, paperIndexes } = services;
  const paperFiles = new PaperFiles(
    paperIndexes,
    library.noteFolders,
    vscode.Uri.joinPath(context.globalStorageUri, "papers"),
    async (paper) => readingsSharingFile(paper, await library.everywhere()),
    (files, reading) => pdfOfSavedPages(files, reading, services.resources),
  );
  paperFiles.onDidChange(() => notes.index.notify());
  paperFiles.onDidMove(async (readings) => {
    for (const { entry } of readings)
      await notes
        .updateDetails(entry)
        .catch((error: unknown) => log.warn(`A notes file still names a PDF's former path: ${String(error)}`));
  });
  const backUp = backUpCopies(services, paperFiles);
  paperFiles.onDidChange(backUp);
  notes.onDidSave(backUp);
  const paperTexts = new PaperTexts(vscode.Uri.joinPath(context.globalStorageUri, "paper-texts"), async () =>
    paperFiles.all(allSessions(await library.annotatable())),
  );
  const papers = new PaperPanels({ ...services, paperFiles }, sessions);
  const paperDetails: PaperDetails = {
    lookUp: async (link) => (await loadAuthoring()).lookUpDetails(link),
    readBibtex: async (text) => (await loadAuthoring()).detailsFromBibtex(text),
    separate: (entry, file) => papers.separate(entry, file),
    keepOneTab: (entry, file, options) => papers.keepOneTab(entry, file, options),
    ...paperIdentification(services, papers),
  };
  const renames = followOpenFiles(async (files) => {
    await paperFiles
      .followRenames(files, await library.openable())
      .catch((error: unknown) => log.warn(`A link to a renamed PDF was not updated: ${String(error)}`));
  });
  context.subscriptions.push(paperFiles, renames, followProgressByPdf(services, paperFiles, notes.fingerprints));
  return { paperFiles, papers, paperTexts, paperDetails };
}
