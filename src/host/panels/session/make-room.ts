// Widens a session's page by closing one of the editor's side bars.
import * as vscode from "vscode";
import type { pathEditorContract } from "../../../wire/path";
import type { RpcParams } from "../../../wire/rpc";

type Need = RpcParams<typeof pathEditorContract, "makeRoom">["need"];

export class RoomMaker {
  #hasClosedChat = false;

  /**
   * Only a PDF may close the sidebar, which holds the sessions. A picture closes the secondary side bar, which a new
   * installation opens for Chat, but only once, so that it stays open for a reader who wants it.
   */
  make(need: Need, isFileTab: boolean): void {
    if (need === "picture") {
      if (!this.#hasClosedChat) void vscode.commands.executeCommand("workbench.action.closeAuxiliaryBar");
      this.#hasClosedChat = true;
      return;
    }
    // Someone who clicks through files still needs the Explorer.
    if (need === "paper and simulation" || !isFileTab)
      void vscode.commands.executeCommand("workbench.action.closeSidebar");
  }
}
