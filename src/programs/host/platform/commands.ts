// Ties the manifest's commands to the features' handlers, so that a missing or misspelt one does not compile.
import * as vscode from "vscode";
import type manifestStrings from "../../../../package.nls.json";
import { errorMessage } from "#base/errors";
import { withoutLinks } from "./notification-text";

type NameOf<Key> = Key extends `command.${infer Name}` ? Name : never;

/**
 * A command's id without the `idsrg.` prefix. The type is derived from the manifest's `command.NAME` title keys,
 * because TypeScript infers literal types only for a JSON file's keys. The commands that open one simulation each are
 * left out, because both they and their handlers are generated from the list of simulations.
 */
export type CommandName = Exclude<NameOf<keyof typeof manifestStrings>, `runSimulation.${string}`>;
export type CommandId = `idsrg.${CommandName}`;

/** A handler for every command. */
export type Commands = { readonly [Name in CommandName]: (subject: unknown) => unknown };
/** The handlers of one feature. Use it with `satisfies`, which keeps their names in the type. */
export type FeatureCommands = Partial<Commands>;

export const commandId = (name: CommandName): CommandId => `idsrg.${name}`;

/** Runs one of our commands through the editor. */
export const executeCommand = (name: CommandName, subject?: unknown): Thenable<unknown> =>
  vscode.commands.executeCommand(commandId(name), subject);

/** Calls a command's handler. A failure is logged and shown to the user, not rethrown. */
export async function runCommand(
  commands: Readonly<Record<string, (subject: unknown) => unknown>>,
  log: vscode.LogOutputChannel,
  id: string,
  subject: unknown,
): Promise<void> {
  try {
    const handler = commands[id.replace(/^idsrg\./, "")];
    if (!handler) throw new Error(`The command ${id} has no handler.`);
    await handler(subject);
  } catch (error) {
    if (error instanceof vscode.CancellationError) return;
    log.error(error instanceof Error ? error : String(error));
    await vscode.window.showErrorMessage(withoutLinks(errorMessage(error)));
  }
}
