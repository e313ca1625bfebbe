// Handles the requests of a page that shows a session's guided path.
import * as vscode from "vscode";
import { publicSession } from "#reading/publishing/privacy";
import { errorMessage } from "#base/errors";
import { notebookAsMarkdown } from "#reading/export/notebook-markdown";
import { notebookAsHtml, type ExportedNotebook } from "#reading/export/export-notebook";
import { formatPlainCitation } from "#reading/model/citation";
import { composePage } from "#reading/path/compose-page";
import { outlineOf } from "#reading/path/outline";
import { recallAnswer } from "#reading/path/recall";
import { publicNotebook } from "#reading/export/public-notebook";
import type { pathCoreContract } from "#programs/wire/path";
import type { RpcHandlers } from "#programs/wire/rpc";
import type { SessionEntry } from "../../library/catalogue";
import { ignoring } from "#programs/wire/failures";
import { joinMyPapers } from "../../library/papers/my-papers";
import { offerToOpen, stylesheet } from "./export-files";
import { publicNotes } from "#reading/publishing/public-notes";
import { recallBefore } from "../../library/progress-recall";
import { knownTextOf } from "../../library/known-text";
import { refuseIfPrivate, saveExport } from "../../library/save-export";
import { stemOf } from "../../library/note-locations";
import type { CoreServices } from "../../library/core";
import { GatheredNotes } from "../../notes/gathered-notes";
import type { NoteStore } from "../../notes/note-store";
import { inlinePictures } from "../../notes/shown-pictures";

interface Dependencies extends Pick<CoreServices, "library" | "paperProgress" | "linkBase"> {
  readonly notes: NoteStore;
}

export function pathHandlers(services: Dependencies, entry: () => SessionEntry): RpcHandlers<typeof pathCoreContract> {
  return {
    changeProgress: async ({ changes }) => {
      await services.paperProgress.change(entry(), changes);
      if (changes.some(({ field }) => field === "talk" || field === "talkMinutes"))
        await joinMyPapers(services.library, entry()).catch(ignoring("the talk is saved, and opens with its PDF"));
    },
    recall: async () => ({ recall: recallBefore(entry(), await services.library.catalogue(), services.paperProgress) }),
    recalled: async ({ session, prediction, choice }) => {
      const earlier = await services.library.session(session);
      if (earlier) await services.paperProgress.change(earlier, [recallAnswer(prediction, choice)]);
    },
    remarks: ({ reading }) => entry().remarks(reading),
    // Does not wait, because saving prompts the user.
    exportNotebook: (content) => {
      exportNotebook(services, entry(), content).catch((error: unknown) =>
        vscode.window.showErrorMessage(errorMessage(error)),
      );
    },
  };
}

async function exportNotebook(
  { library, notes, linkBase, paperProgress }: Dependencies,
  entry: SessionEntry,
  notebook: ExportedNotebook,
): Promise<void> {
  refuseIfPrivate(entry);
  const { readings } = composePage(outlineOf(entry.session), paperProgress.pathIn(entry));
  const chosen = publicSession(entry.session).readings.filter(({ id }) => readings.some((each) => each.id === id));
  const content = { ...notebook, citations: chosen.map(formatPlainCitation) };
  const isMarkdown = ({ path }: vscode.Uri): boolean => /\.md$/i.test(path);
  const shown = publicNotebook(content, entry.session, knownTextOf(entry));
  const written = await new GatheredNotes(notes, library).all(entry);
  const render = async (uri: vscode.Uri): Promise<string> => {
    const own = written.filter(({ author }) => author === undefined);
    const notePictures = await inlinePictures({ notes, library }, entry, publicNotes(own, knownTextOf(entry)));
    if (isMarkdown(uri)) return notebookAsMarkdown(shown, linkBase, notePictures);
    const css = await stylesheet(library.extensionUri, "brief");
    return notebookAsHtml(shown, { css, linkBase, renderNote: entry.renderNote, notePictures });
  };
  const saved = await saveExport({
    name: `${stemOf(entry)} (brief).html`,
    filters: { HTML: ["html"], Markdown: ["md"] },
    isPersonal: true,
    render: async (uri) => [{ uri, content: await render(uri) }],
  });
  if (saved) await offerToOpen(saved, isMarkdown(saved) ? "md" : "html");
}
