// The command that starts the bundled CLI as a Model Context Protocol (MCP) server.
import * as vscode from "vscode";

export const mcpServerCommand = (extensionUri: vscode.Uri) => ({
  command: process.execPath,
  args: [vscode.Uri.joinPath(extensionUri, "dist/cli.js").fsPath, "mcp"],
  // On the desktop, `process.execPath` is Electron, which acts as Node only with ELECTRON_RUN_AS_NODE.
  env: { ELECTRON_RUN_AS_NODE: "1", IDSRG_URI_SCHEME: vscode.env.uriScheme },
});
