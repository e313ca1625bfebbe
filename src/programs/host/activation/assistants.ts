// Registers the CLI as a Model Context Protocol (MCP) server, so that AI assistants in the editor can run simulations.
// The editor starts the server on first use. Other assistants start it through a launcher, which is kept up to date.
import * as vscode from "vscode";
import { mcpServerCommand, updateMcpLauncher } from "../platform/mcp-command";

interface WithCursor {
  /** Cursor accepts VS Code's provider but ignores it, and has this API instead. */
  readonly cursor?: {
    readonly mcp?: {
      registerServer(config: { readonly name: string; readonly server: ReturnType<typeof mcpServerCommand> }): void;
      unregisterServer(name: string): void;
    };
  };
}

/**
 * Registers nothing if the editor lacks the MCP API or runs in a browser, which cannot start processes. The server can
 * run workspace simulations, so it is offered only in a trusted workspace.
 */
export function registerMcpServer(context: vscode.ExtensionContext): readonly vscode.Disposable[] {
  const { extension, extensionUri } = context;
  const { cursor } = vscode as WithCursor;
  if (extensionUri.scheme !== "file") return [];
  void updateMcpLauncher(context);
  const mcp = cursor?.mcp;
  if (mcp) {
    const register = (): void => mcp.registerServer({ name: "idsrg", server: mcpServerCommand(extensionUri) });
    if (vscode.workspace.isTrusted) register();
    return [vscode.workspace.onDidGrantWorkspaceTrust(register), { dispose: () => mcp.unregisterServer("idsrg") }];
  }
  if (!("registerMcpServerDefinitionProvider" in vscode.lm)) return [];
  const { version, displayName } = extension.packageJSON as { readonly version: string; readonly displayName: string };
  const { command, args, env } = mcpServerCommand(extensionUri);
  // The owner has trusted the workspace, so the server may run its `labs` folders as the editor does.
  const trusted = (): string =>
    (vscode.workspace.workspaceFolders ?? [])
      .map(({ uri }) => uri.fsPath)
      .join(process.platform === "win32" ? ";" : ":");
  const definition = (): vscode.McpServerDefinition =>
    new vscode.McpStdioServerDefinition(
      displayName,
      command,
      [...args],
      { ...env, IDSRG_TRUSTED_FOLDERS: trusted() },
      version,
    );
  return [
    vscode.lm.registerMcpServerDefinitionProvider("idsrg", {
      onDidChangeMcpServerDefinitions: vscode.workspace.onDidGrantWorkspaceTrust,
      provideMcpServerDefinitions: () => (vscode.workspace.isTrusted ? [definition()] : []),
    }),
  ];
}
