// Reads the settings that a session's page receives.
import * as vscode from "vscode";
import { type PageSettings, pageSettingsSchema } from "#programs/wire/settings";

const names = Object.keys(pageSettingsSchema.shape);

export function readPageSettings(): PageSettings {
  const configuration = vscode.workspace.getConfiguration("idsrg");
  return pageSettingsSchema.parse(Object.fromEntries(names.map((name) => [name, configuration.get(name)])));
}

export const affectsPageSettings = (event: vscode.ConfigurationChangeEvent): boolean =>
  names.some((name) => event.affectsConfiguration(`idsrg.${name}`));
