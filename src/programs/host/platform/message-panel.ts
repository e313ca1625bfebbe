// Fills a panel with a message in place of its content, for example for an invalid run file or a restored panel whose
// subject no longer exists.
import type * as vscode from "vscode";
import { showWithCommandLinks } from "./command-links";
import type { CommandId } from "./commands";
import type { PanelResources } from "./panel-resources";
import { commandLink, messagePageHtml } from "./webview-html";

interface PanelSentence {
  readonly heading: string;
  readonly sentence: string;
  /** The suggested remedy. It is the only command that links on this page may run. */
  readonly command: {
    readonly name: CommandId | `workbench.${string}`;
    readonly title: string;
    readonly arguments?: readonly unknown[];
  };
}

export function showMessageInPanel(
  panel: vscode.WebviewPanel,
  resources: PanelResources,
  { heading, sentence, command }: PanelSentence,
): void {
  panel.webview.options = resources.options();
  const link = { title: command.title, href: commandLink(command.name, command.arguments) };
  const html = resources.document(panel.webview, "lab", {
    title: heading,
    script: "none",
    html: messagePageHtml(sentence, { heading, link }),
    hasCommandLinks: true,
  });
  showWithCommandLinks(panel, html, [command.name]);
}
