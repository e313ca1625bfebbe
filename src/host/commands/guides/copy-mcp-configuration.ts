// Copy MCP Configuration: lets an assistant outside the editor start the bundled server, without the terminal package.
import * as vscode from "vscode";
import { mcpServerCommand } from "../../platform/mcp-command";

export async function copyMcpConfiguration(extensionUri: vscode.Uri): Promise<void> {
  if (extensionUri.scheme !== "file")
    throw new Error(vscode.l10n.t("The MCP server needs a desktop editor or a remote machine."));
  const configuration = { mcpServers: { idsrg: mcpServerCommand(extensionUri) } };
  await vscode.env.clipboard.writeText(JSON.stringify(configuration, undefined, 2));
  void vscode.window.showInformationMessage(
    vscode.l10n.t("Copied. Paste it into your assistant's MCP settings, and again after this extension is updated."),
  );
}
