// Gives each row of a tree a command without arguments. VS Code discards a row's arguments as soon as a refresh begins,
// so a click before the new rows arrive would fail with "Actual command not found".
import * as vscode from "vscode";

export class RowCommands implements vscode.Disposable {
  readonly #actions = new Map<string, () => unknown>();
  readonly #registrations: vscode.Disposable[] = [];

  /** Returns the row's command, which from now on runs `action`. */
  bind(row: string, action: () => unknown): vscode.Command {
    // The underscore keeps the command out of the Keyboard Shortcuts editor.
    const command = `_idsrg.row.${row}`;
    if (!this.#actions.has(row))
      this.#registrations.push(vscode.commands.registerCommand(command, () => this.#actions.get(row)?.()));
    this.#actions.set(row, action);
    return { command, title: vscode.l10n.t("Open") };
  }

  dispose(): void {
    for (const registration of this.#registrations) registration.dispose();
  }
}
