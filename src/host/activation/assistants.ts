// Registers the CLI as a Model Context Protocol (MCP) server, so that AI assistants in the editor can run simulations.
// The editor starts the server on first use. Other assistants start it through a launcher, which is kept up to date.
import * as vscode from "vscode";
import { mcpServerCommand, updateMcpLauncher } from "../platform/mcp-command";
import { ignoring } from "../../wire/failures";

/** The MCP API, available since VS Code 1.101. */
interface WithAssistants {
  readonly lm?: {
    registerMcpServerDefinitionProvider?(
      id: string,
      provider: {
        readonly onDidChangeMcpServerDefinitions: vscode.Event<void>;
        provideMcpServerDefinitions(): readonly object[];
      },
    ): vscode.Disposable;
  };
  /** Cursor accepts VS Code's provider but ignores it, and has this API instead. */
  readonly cursor?: {
    readonly mcp?: {
      registerServer(config: { readonly name: string; readonly server: ReturnType<typeof mcpServerCommand> }): void;
      unregisterServer(name: string): void;
    };
  };
  readonly McpStdioServerDefinition: new (
    label: string,
    command: string,
    args: readonly string[],
    env: Readonly<Record<string, string>>,
    version: string,
  ) => object;
}

/**
 * Registers nothing if the editor lacks the MCP API or runs in a browser, which cannot start processes. The server can
 * run workspace simulations, so it is offered only in a trusted workspace.
 */
export function registerMcpServer(context: vscode.ExtensionContext): readonly vscode.Disposable[] {
  const { extension, extensionUri } = context;
  const { lm, cursor, McpStdioServerDefinition } = vscode as unknown as WithAssistants;
  if (extensionUri.scheme !== "file") return [];
  void updateMcpLauncher(context);
  const mcp = cursor?.mcp;
  if (mcp) {
    const register = (): void => mcp.registerServer({ name: "idsrg", server: mcpServerCommand(extensionUri) });
    if (vscode.workspace.isTrusted) register();
    return [vscode.workspace.onDidGrantWorkspaceTrust(register), { dispose: () => mcp.unregisterServer("idsrg") }];
  }
  if (!lm?.registerMcpServerDefinitionProvider) return [];
  const { version, displayName } = extension.packageJSON as { readonly version: string; readonly displayName: string };
  const { command, args, env } = mcpServerCommand(extensionUri);
  const definition = (): object => new McpStdioServerDefinition(displayName, command, args, env, version);
  try {
    return [
      lm.registerMcpServerDefinitionProvider("idsrg", {
        onDidChangeMcpServerDefinitions: vscode.workspace.onDidGrantWorkspaceTrust,
        provideMcpServerDefinitions: () => (vscode.workspace.isTrusted ? [definition()] : []),
      }),
    ];
  } catch (error) {
    return ignoring("VS Code 1.100 has this function only as a proposed API", [])(error);
  }
}
