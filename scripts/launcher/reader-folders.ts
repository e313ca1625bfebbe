// The folders in which `npm start` keeps a reader's work. They are outside the clone, and nothing here deletes them.
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";

const WELCOME_MARKER = ".idsrg-welcome";

/** The first settings of a served editor. It has no assistant to chat with, and no way to update itself. */
const FIRST_SETTINGS = {
  "workbench.startupEditor": "none",
  "workbench.secondarySideBar.defaultVisibility": "hidden",
  "workbench.welcomePage.experimentalOnboarding": false,
  "chat.disableAIFeatures": true,
  "chat.commandCenter.enabled": false,
  // The extension asks for trust when it needs it.
  "security.workspace.trust.startupPrompt": "never",
  "security.workspace.trust.banner": "never",
  // The editor would otherwise use the network unasked. Its built-in extensions ignore --disable-telemetry.
  "telemetry.telemetryLevel": "off",
  "workbench.enableExperiments": false,
  "workbench.settings.enableNaturalLanguageSearch": false,
  "extensions.autoCheckUpdates": false,
  "json.schemaDownload.enable": false,
  "typescript.disableAutomaticTypeAcquisition": true,
  "remote.autoForwardPorts": false,
};

/** Returns the folder that the editor opens, and so the default for a new season. Creates it on the first start. */
export function prepareGroupFolder(home: string, projectRoot: string): string {
  // Earlier releases opened this folder. Progress refers to a session by its path, so one that is in use stays in use.
  const former = join(projectRoot, "out/workspace");
  if (existsSync(former) && readdirSync(former).some((name) => !name.startsWith("."))) return former;
  const folder = join(home, "IDSRG Group");
  if (!existsSync(folder))
    writeIfMissing(join(folder, WELCOME_MARKER), "While this file exists, the folder opens with “Start here”.\n");
  return folder;
}

/** Returns the folder for a served editor's settings, extensions, downloaded papers and versions of notes. */
export function dataFolderOf(home: string, { XDG_DATA_HOME: base = "" }: NodeJS.ProcessEnv): string {
  return join(isAbsolute(base) ? base : join(home, ".local/share"), "idsrg-reader");
}

export const tokenFileIn = (dataFolder: string): string => join(dataFolder, "token");

export const readToken = (dataFolder: string): string => readFileSync(tokenFileIn(dataFolder), "utf8").trim();

/** Creates whatever the data folder lacks. Only its owner can read it. */
export function prepareDataFolder(dataFolder: string): void {
  mkdirSync(dirname(dataFolder), { recursive: true });
  mkdirSync(dataFolder, { recursive: true, mode: 0o700 });
  const tokenFile = tokenFileIn(dataFolder);
  if (!existsSync(tokenFile) || !/^[\w-]+$/.test(readToken(dataFolder)))
    writeFileSync(tokenFile, randomUUID(), { mode: 0o600 });
  writeIfMissing(join(dataFolder, "data/User/settings.json"), `${JSON.stringify(FIRST_SETTINGS, null, 2)}\n`);
}

function writeIfMissing(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  if (!existsSync(file)) writeFileSync(file, text);
}
