// Finds out whether the editor's chat can call the MCP server's tools. An organisation's policy often forbids it.
import * as vscode from "vscode";

/** Returns a sentence for each obstacle. */
async function obstacles(): Promise<readonly string[]> {
  // Cursor registers the server through its own API, and has neither these settings nor these models.
  if ("cursor" in vscode) return [];
  const chat = vscode.workspace.getConfiguration("chat");
  const turnedOff = (setting: string, what: string): string =>
    vscode.l10n.t("The setting {0}, which your organisation may control, turns off {1}.", setting, what);
  if (chat.get("disableAIFeatures") === true) return [turnedOff("chat.disableAIFeatures", vscode.l10n.t("the chat"))];
  const isRegistered = "registerMcpServerDefinitionProvider" in vscode.lm;
  const mcpSetting =
    chat.get("mcp.access") === "none" ? "chat.mcp.access" : chat.get("mcp.enabled") === false && "chat.mcp.enabled";
  return [
    !isRegistered && vscode.l10n.t("This editor cannot register an MCP server."),
    mcpSetting && turnedOff(mcpSetting, vscode.l10n.t("MCP servers")),
    chat.get("agent.enabled") === false && turnedOff("chat.agent.enabled", vscode.l10n.t("agent mode")),
    (await vscode.lm.selectChatModels()).length === 0 &&
      vscode.l10n.t("The editor has no language model. You may need to sign in."),
  ].filter((sentence) => sentence !== false);
}

/** Says what is missing, if anything. Returns false unless the reader has an assistant that can do the work. */
export async function confirmAssistant(): Promise<boolean> {
  const found = await obstacles();
  if (found.length === 0) return true;
  const remedy = vscode.l10n.t(
    "An assistant outside the editor can still connect. For remarks alone, use “Explain this paper” beside the paper, which needs no MCP server.",
  );
  const choice = await vscode.window.showWarningMessage(
    vscode.l10n.t("The editor's chat cannot use IDSRG Reader's tools."),
    { modal: true, detail: [...found, remedy].join("\n\n") },
    vscode.l10n.t("Use Another Assistant"),
  );
  return choice !== undefined;
}
