// Runs the commands that a page links to. The editor can do so too, with `enableCommandUris`, but in Restricted Mode it
// first demands trust in the workspace. Those of our commands that need trust check for it themselves.
import * as vscode from "vscode";

/** Shows a document that was rendered with `hasCommandLinks`. Its links may run only the `allowed` commands. */
export function showWithCommandLinks({ webview }: vscode.WebviewPanel, html: string, allowed: readonly string[]): void {
  webview.html = html;
  const listener = webview.onDidReceiveMessage((message: unknown) => {
    // A later page in the same panel must not inherit the commands.
    if (webview.html !== html) return void listener.dispose();
    if (typeof message !== "string") return;
    const [, id = "", query = ""] = /^command:([^?]+)\?(.+)$/.exec(message) ?? [];
    if (!allowed.includes(id)) return;
    const parameters = JSON.parse(decodeURIComponent(query)) as readonly unknown[];
    void vscode.commands.executeCommand(id, ...parameters);
  });
}
