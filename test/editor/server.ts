// Runs the launcher's editor with a disposable profile: a temporary home directory, no token and any free port.
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Editor } from "../../scripts/launcher/installation";
import { probePort } from "../../scripts/launcher/ports";
import { type Profile, type Server, startServer } from "../../scripts/launcher/server";
import { KEYBINDINGS } from "./keybindings";
import { cachePath } from "./paths";
import { LANGUAGE_SERVERS, QUIET, WANTED_BUILTINS, type Settings } from "./settings";

export type { Server, ServerAddress } from "../../scripts/launcher/server";

export interface ServerOptions {
  readonly editor: Editor;
  /** Holds settings, logs, state and sockets. The caller removes it. */
  readonly dataFolder: string;
  readonly extensionsFolder?: string;
  /** Overrides for QUIET. */
  readonly settings?: Settings;
  readonly omitsLanguageServers?: boolean;
  /** Required to run a suite inside the extension host. It also suppresses notification toasts and rejects dialogs. */
  readonly smokeTestDriver?: boolean;
  readonly onOutput?: (text: string) => void;
}

export async function startTestServer(options: ServerOptions): Promise<Server> {
  const { editor, dataFolder, extensionsFolder = join(dataFolder, "extensions"), onOutput } = options;
  const port = await probePort(0);
  if (port === undefined) throw new Error("There is no free port.");
  // Workspace trust is turned off by a setting and not by a flag, so that a test can turn it on.
  renewUser(dataFolder, { ...QUIET, ...options.settings });
  const flags = [
    "--without-connection-token",
    "--builtin-extensions-dir",
    linkBuiltins(options, join(dataFolder, "builtins")),
    "--reconnection-grace-time",
    "1", // the extension host deactivates and exits soon after its window closes
    ...(options.smokeTestDriver === true ? ["--enable-smoke-test-driver"] : []),
  ];
  return startServer({ editor, profile: testProfile(dataFolder, extensionsFolder), port, flags, onOutput });
}

/** The editor's home directory, so that tests never write to the real one. `renewUser` empties it. */
export const userHomeOf = (dataFolder: string): string => join(dataFolder, "data/User/home");

export const testProfile = (dataFolder: string, extensionsFolder: string): Profile => ({
  dataFolder,
  extensionsFolder,
  env: {
    ...process.env,
    HOME: userHomeOf(dataFolder),
    XDG_RUNTIME_DIR: dataFolder, // for the sockets
    NODE_COMPILE_CACHE: cachePath("compile-cache"),
  },
});

/** Resets the user's settings, storage and home directory. The profile is the subfolder `data`. */
export function renewUser(dataFolder: string, settings: Settings): void {
  const user = join(dataFolder, "data/User");
  rmSync(user, { recursive: true, force: true, maxRetries: 3 });
  mkdirSync(userHomeOf(dataFolder), { recursive: true });
  writeFileSync(join(user, "settings.json"), JSON.stringify(settings, null, 2));
  writeFileSync(join(user, "keybindings.json"), JSON.stringify(KEYBINDINGS));
}

/** Fills `folder` with symbolic links to the built-in extensions in WANTED_BUILTINS. */
function linkBuiltins({ editor, omitsLanguageServers }: ServerOptions, folder: string): string {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(join(editor.vscode, "extensions"))) {
    if (omitsLanguageServers && LANGUAGE_SERVERS.has(name)) continue;
    if (WANTED_BUILTINS.has(name)) symlinkSync(join(editor.vscode, "extensions", name), join(folder, name));
  }
  return folder;
}
