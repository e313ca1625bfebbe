// Reads titles, authors and text from PDFs, and typesets articles. The extension host never parses a PDF or a web page
// itself, so this opens a temporary webview.
import * as vscode from "vscode";
import type { PaperContent } from "#reading/guide-check/source-paper";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import type { PaperIdentity } from "#reading/papers/identity/identity";
import { ignoring } from "#programs/wire/failures";
import { identifyHostContract, identifyPageContract } from "#programs/wire/identify";
import type { PaperPages } from "#programs/wire/paper-file";
import type { SharedPaperRecord } from "#programs/wire/shared-paper";
import { PageConnection } from "../platform/page-connection";
import type { PanelResources } from "../platform/panel-resources";
import { viewTypes } from "../platform/view-types";
import type { PaperTexts } from "../library/papers/paper-texts";
import { readPaperFile, resourceHandlers } from "../library/papers/read-files";
import type { Typesetter } from "../library/download/articles";

type PdfPageLink = PageConnection<typeof identifyHostContract, typeof identifyPageContract>;

interface IdentifiedPdf extends PaperIdentity {
  readonly fingerprint: string;
}

/**
 * Returns one result per file, in order; undefined for a file that cannot be read. A tab shows the progress. If the
 * user closes it, or `isCancelled` holds, the result has fewer entries than there are files. With `onText`,
 * each file's text is extracted too.
 */
export async function identifyPdfs(
  resources: PanelResources,
  files: readonly vscode.Uri[],
  isCancelled = (): boolean => false,
  onText?: (file: vscode.Uri, text: PaperPages) => void,
): Promise<readonly (IdentifiedPdf | undefined)[]> {
  const { panel, link } = await openPdfPage(resources);
  const identities: (IdentifiedPdf | undefined)[] = [];
  const identify = async (bytes: Uint8Array): Promise<IdentifiedPdf | undefined> => {
    const fingerprint = fingerprintOfBytes(bytes);
    const identity = await link.request("identify", { bytes })?.catch(ignoring("an unreadable PDF stays unidentified"));
    return identity && { ...identity, fingerprint };
  };
  try {
    for (const uri of files) {
      if (isCancelled() || !link.listening) break;
      panel.title = vscode.l10n.t("Reading PDF {0} of {1}…", identities.length + 1, files.length);
      const file = await readPaperFile(uri);
      const identity = file.kind === "bytes" ? await identify(file.bytes) : undefined;
      if (identity && onText && file.kind === "bytes") {
        const text = await link
          .request("extractText", { bytes: file.bytes })
          ?.catch(ignoring("an unreadable PDF has no text"));
        if (text) onText(uri, text);
      }
      if (identity || link.listening) identities.push(identity);
    }
    return identities;
  } finally {
    panel.dispose();
  }
}

/** Extracts the text that the search index lacks. Closing the progress tab stops the work, and keeps what is done. */
export async function extractPdfTexts(
  resources: PanelResources,
  texts: PaperTexts,
  only?: readonly vscode.Uri[],
): Promise<void> {
  const { panel, link } = await openPdfPage(resources);
  const showProgress = (done: number, all: number): void => {
    if (link.listening) panel.title = vscode.l10n.t("Reading PDF {0} of {1}…", done + 1, all);
  };
  await texts
    .extractMissing((bytes) => link.request("extractText", { bytes }), showProgress, only)
    .finally(() => panel.dispose());
}

/** Returns undefined if the user closes the progress tab. Rejects with a message for the user if there is no text. */
export const readPdfContent = (resources: PanelResources, uri: vscode.Uri): Promise<PaperContent | undefined> =>
  readInPage(resources, uri, async (link, bytes) => link.request("extractContent", { bytes }));

/** Like `readPdfContent`, but also draws the figures. */
export const readPdfWithFigures = (
  resources: PanelResources,
  uri: vscode.Uri,
): Promise<Pick<SharedPaperRecord, "content" | "figures"> | undefined> =>
  readInPage(resources, uri, async (link, bytes) => {
    const content = await link.request("extractContent", { bytes });
    const figures = await link.request("extractFigures", { bytes });
    return content && figures && { content, figures };
  });

async function readInPage<T>(
  resources: PanelResources,
  uri: vscode.Uri,
  read: (link: PdfPageLink, bytes: Uint8Array) => Promise<T | undefined>,
): Promise<T | undefined> {
  const file = await readPaperFile(uri);
  if (file.kind === "problem") throw new Error(file.sentence);
  if (file.kind === "none") return undefined;
  const { panel, link } = await openPdfPage(resources);
  try {
    return await read(link, file.bytes);
  } catch (error) {
    if (link.listening) throw error;
    return undefined;
  } finally {
    panel.dispose();
  }
}

/** Opens a progress tab when the work first needs it. Rejects with a `CancellationError` if the user closes it. */
export async function withTypesetter<T>(
  resources: PanelResources,
  work: (typesetter: Typesetter) => Promise<T>,
): Promise<T> {
  let page: ReturnType<typeof openPdfPage> | undefined;
  try {
    return await work(async (method, params) => {
      const { link } = await (page ??= openPdfPage(resources, vscode.l10n.t("Saving the article…")));
      return link.request(method, params) ?? Promise.reject(new vscode.CancellationError());
    });
  } catch (error) {
    throw (await page)?.link.listening === false ? new vscode.CancellationError() : error;
  } finally {
    (await page)?.panel.dispose();
  }
}

async function openPdfPage(
  resources: PanelResources,
  title = vscode.l10n.t("Reading PDFs…"),
): Promise<{
  readonly panel: vscode.WebviewPanel;
  readonly link: PdfPageLink;
}> {
  const panel = vscode.window.createWebviewPanel(
    viewTypes.identify,
    title,
    { viewColumn: vscode.ViewColumn.Active, preserveFocus: true },
    // The work goes on while the user looks at another tab.
    { ...resources.options(), retainContextWhenHidden: true },
  );
  const { promise: started, resolve: settle } = Promise.withResolvers<void>();
  const handlers = { ...resourceHandlers(resources.extensionUri), ready: () => settle() };
  const link = new PageConnection(panel, {
    serves: identifyHostContract,
    handlers,
    calls: identifyPageContract,
    log: (line) => resources.log.warn(line),
  });
  panel.onDidDispose(settle);
  const html = `<p>${title} ${vscode.l10n.t("This tab closes by itself, and you can work in another meanwhile.")}</p>`;
  resources.fill(panel, "identify", html);
  await started;
  return { panel, link };
}
