// Opens things outside the editor on the user's request: a URL in the browser, or an exported file in its default
// application.
import * as vscode from "vscode";
import { baseName } from "./files";
import { lazy } from "./lazy";

export async function openExternal(href: string): Promise<void> {
  if (!/^https?:\/\/[^\s]+$/i.test(href))
    throw new Error(vscode.l10n.t("Cannot open this link, because it is not a web address: {0}", href));
  // Pass a string, which VS Code also accepts. A Uri would decode and re-encode the URL, turning %2B into +.
  await vscode.env.openExternal(href as unknown as vscode.Uri);
}

/** Shows the whole link and asks first, because another application may act on it. */
export async function openInApplication(href: string, scheme: string): Promise<void> {
  const open = vscode.l10n.t("Open");
  const question = vscode.l10n.t("Open this link in the application for “{0}:”?", scheme);
  if ((await vscode.window.showWarningMessage(question, { modal: true, detail: href }, open)) === open)
    await vscode.env.openExternal(href as unknown as vscode.Uri);
}

/** How long an exported file stays available to the browser. */
const servedMs = 60 * 60_000;

/**
 * Opens an exported file. Local applications cannot open a remote file, so it is served to the browser, through a port
 * that the editor forwards. An editor that runs wholly in a browser can only reveal it for download.
 */
export async function openExported(file: vscode.Uri): Promise<void> {
  const isLocalDesktop = vscode.env.remoteName === undefined && vscode.env.uiKind === vscode.UIKind.Desktop;
  if (isLocalDesktop && file.scheme === "file") {
    // On Windows, `openExternal` fails for a path with non-ASCII characters (microsoft/vscode#88273).
    const isUnopenable = file.fsPath.includes("\\") && /[^ -~]/.test(file.fsPath);
    if (isUnopenable) return vscode.commands.executeCommand("revealFileInOS", file);
    if (await vscode.env.openExternal(file)) return;
  }
  if (vscode.env.remoteName !== undefined && lazy.publishing) {
    const { serveFile } = await lazy.publishing();
    const { url, dispose } = await serveFile(baseName(file), () => vscode.workspace.fs.readFile(file));
    setTimeout(dispose, servedMs);
    return openExternal(url);
  }
  if (vscode.workspace.getWorkspaceFolder(file) === undefined) {
    await vscode.window.showTextDocument(file);
    return;
  }
  await vscode.commands.executeCommand("revealInExplorer", file);
  void vscode.window.showInformationMessage(
    vscode.l10n.t(
      "{0} is selected in the Explorer. To open it on your computer, right-click it and choose “Download…”.",
      baseName(file),
    ),
  );
}
