// Copy MCP Configuration: lets an assistant outside the editor start the bundled server, without the terminal package.
import * as vscode from "vscode";
import { writeMcpLauncher } from "../../platform/mcp-command";

export async function copyMcpConfiguration(context: vscode.ExtensionContext): Promise<void> {
  if (context.extensionUri.scheme !== "file")
    throw new Error(vscode.l10n.t("The MCP server needs a desktop editor or a remote machine."));
  const configuration = { mcpServers: { idsrg: await writeMcpLauncher(context) } };
  await vscode.env.clipboard.writeText(JSON.stringify(configuration, undefined, 2));
  void vscode.window.showInformationMessage(vscode.l10n.t("Copied. Paste it into your assistant's MCP settings."));
}
