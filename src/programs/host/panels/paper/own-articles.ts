// Saves an article from a file or from an address that the user has entered, with a temporary page to typeset it.
import * as vscode from "vscode";
import type { JoinedReading } from "#reading/articles/article-urls";
import { directPdfUrl } from "#reading/papers/identity/pdf-url";
import { downloadArticle, type SavedPage, typesetSavedPages } from "../../library/download/articles";
import { describeDownloadError, describeSavedPageError } from "../../library/download/download-messages";
import { editorNetwork } from "../../library/download/editor-network";
import { DoubtfulPageError, type DownloadOptions } from "../../library/download/fetch-file";
import type { PaperFiles } from "../../library/papers/paper-files";
import { exists } from "../../platform/files";
import type { PanelResources } from "../../platform/panel-resources";
import { withTypesetter } from "../identify-pdfs";

/** Returns the stored copy of the page at `url`, and first makes one if there is none. Undefined if cancelled. */
export async function saveFromWeb(
  url: string,
  paperFiles: PaperFiles,
  resources: PanelResources,
): Promise<vscode.Uri | undefined> {
  const file = paperFiles.copyOfPage(url);
  if (await exists(file)) return file;
  const download = (acceptsPage: boolean): Promise<Uint8Array | undefined> =>
    withDownloadProgress(url, (options) =>
      withTypesetter(resources, (typesetter) =>
        downloadArticle([directPdfUrl(url)], { ...options, typesetter, acceptsPage }),
      ),
    );
  const bytes = await download(false).catch(async (error: unknown) => {
    if (!(error instanceof Error && error.cause instanceof DoubtfulPageError)) throw error;
    const read = vscode.l10n.t("Read This Page as the Article");
    return (await vscode.window.showWarningMessage(error.message, read)) === read ? download(true) : undefined;
  });
  if (bytes) await paperFiles.storeCopyOfPage(url, bytes);
  return bytes && file;
}

/** Runs an article's download under a notification. Undefined if cancelled. Rejects with a message for the user. */
export async function withDownloadProgress(
  url: string,
  download: (options: DownloadOptions) => Promise<Uint8Array>,
): Promise<Uint8Array | undefined> {
  const title = vscode.l10n.t("Getting the article from {0}…", new URL(url).hostname);
  return vscode.window.withProgress(
    { location: vscode.ProgressLocation.Notification, title, cancellable: true },
    async (_, token) => {
      const cancellation = new AbortController();
      const { signal } = cancellation;
      token.onCancellationRequested(() => cancellation.abort());
      try {
        return await download({ ...editorNetwork(), signal, progress: () => {} });
      } catch (error) {
        if (signal.aborted) return undefined;
        throw error instanceof vscode.CancellationError
          ? error
          : new Error(describeDownloadError(error, "article").said, { cause: error });
      }
    },
  );
}

/** Rejects with a message for the user. */
export const pdfOfSavedPages = (
  files: readonly SavedPage[],
  reading: JoinedReading | undefined,
  resources: PanelResources,
): Promise<Uint8Array> =>
  withTypesetter(resources, (typesetter) =>
    typesetSavedPages(files, typesetter, reading).catch((error: unknown) => {
      throw new Error(describeSavedPageError(error), { cause: error });
    }),
  );
