// Starts and stops VS Code's server, and installs a .vsix into it. The server and its children (the extension host,
// file watcher and others) form one process group, so that they can be stopped together.
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import type { Editor } from "./installation";
import { KEYBINDINGS } from "./keybindings";
import { cachePath } from "./paths";
import { START_MS } from "./timeouts";
import { LANGUAGE_SERVERS, QUIET, WANTED_BUILTINS, type Settings } from "./settings";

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

export interface ServerAddress {
  readonly url: string;
  /** host:port, as it appears in vscode-remote: URIs. */
  readonly authority: string;
}

export interface Server extends ServerAddress {
  output(): string;
  stop(): Promise<void>;
}

const LICENSE = ["--accept-server-license-terms", "--disable-telemetry"];
/** Workspace trust is turned off by a setting (`settings.ts`) and not by a flag, so that a test can turn it on. */
const STILL = ["--disable-experiments", "--disable-getting-started-override"];
/** Runs the server while our end of fd 3 is open, so that the whole group exits if we are killed, even by SIGKILL. */
const GUARDED = '(cat <&3 >/dev/null; kill -TERM 0) & exec "$@" 3<&-';

/** Installs a packaged extension. Call it before starting a server on the same extensions folder. */
export async function installVsix(
  editor: Editor,
  vsix: string,
  extensionsFolder: string,
  dataFolder: string,
): Promise<void> {
  const args = [
    "out/server-main.js",
    ...LICENSE,
    "--server-data-dir",
    dataFolder,
    "--extensions-dir",
    extensionsFolder,
    "--install-extension",
    resolve(vsix),
    "--force",
  ];
  const { stdout, stderr } = await promisify(execFile)(editor.node, args, {
    cwd: editor.vscode,
    env: environment(dataFolder),
  });
  if (!stdout.includes("was successfully installed")) throw new Error(`${vsix} was not installed:\n${stdout}${stderr}`);
}

export async function startServer(options: ServerOptions): Promise<Server> {
  const { editor, dataFolder, extensionsFolder = join(dataFolder, "extensions") } = options;
  const port = await freePort();
  renewUser(dataFolder, { ...QUIET, ...options.settings });
  const command = [
    editor.node,
    "out/server-main.js",
    "--host",
    "127.0.0.1",
    "--port",
    String(port),
    "--without-connection-token",
    "--disable-websocket-compression",
    ...LICENSE,
    ...STILL,
    "--server-data-dir",
    dataFolder,
    "--extensions-dir",
    extensionsFolder,
    "--builtin-extensions-dir",
    linkBuiltins(options, join(dataFolder, "builtins")),
    "--reconnection-grace-time",
    "1", // the extension host deactivates and exits soon after its window closes
    ...(options.smokeTestDriver === true ? ["--enable-smoke-test-driver"] : []),
  ];
  const child = spawn("sh", ["-c", GUARDED, "sh", ...command], {
    cwd: editor.vscode,
    detached: true,
    stdio: ["ignore", "pipe", "pipe", "pipe"],
    env: environment(dataFolder),
  });
  const output = await untilListening(child, options.onOutput);
  const authority = `127.0.0.1:${port}`;
  return { url: `http://${authority}/`, authority, output, stop: () => stop(child) };
}

/**
 * Resolves with a function that returns the server's output once it is listening. Rejects with that output if it fails
 * to start.
 */
function untilListening(child: ChildProcess, onOutput: ServerOptions["onOutput"]): Promise<() => string> {
  return new Promise((listening, failed) => {
    let text = "";
    const fail = (why: string): void => {
      clearTimeout(timer);
      void stop(child).then(() => failed(new Error(`The server ${why}.\n${text}`)));
    };
    const timer = setTimeout(() => fail(`did not listen within ${START_MS / 1000} s`), START_MS);
    const read = (chunk: Buffer): void => {
      text += String(chunk);
      onOutput?.(String(chunk));
      if (!text.includes("Extension host agent listening on")) return;
      clearTimeout(timer);
      listening(() => text);
    };
    child.stdout?.on("data", read);
    child.stderr?.on("data", read);
    child.once("exit", (code) => fail(`exited with ${code}`));
  });
}

async function stop(child: ChildProcess): Promise<void> {
  const group = child.pid;
  if (group === undefined) return;
  const gone = new Promise<void>((done) => {
    if (child.exitCode !== null || child.signalCode !== null) done();
    else child.once("exit", () => done());
  });
  signalGroup(group, "SIGTERM");
  const timer = setTimeout(() => signalGroup(group, "SIGKILL"), 4000);
  await gone;
  clearTimeout(timer);
  signalGroup(group, "SIGKILL"); // any remaining child processes
}

function signalGroup(group: number, signal: NodeJS.Signals): void {
  try {
    process.kill(-group, signal);
  } catch {
    // The group has already exited.
  }
}

/** The editor's home directory, so that tests never write to the real one. `renewUser` empties it. */
export const userHomeOf = (dataFolder: string): string => join(dataFolder, "data/User/home");

function environment(dataFolder: string): NodeJS.ProcessEnv {
  // Disabling the gallery prevents network lookups. The sockets are created in the runtime folder.
  return {
    ...process.env,
    HOME: userHomeOf(dataFolder),
    XDG_RUNTIME_DIR: dataFolder,
    EXTENSIONS_GALLERY: '{"serviceUrl":""}',
    NODE_COMPILE_CACHE: cachePath("compile-cache"),
  };
}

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

function freePort(): Promise<number> {
  return new Promise((found, failed) => {
    const probe = createServer();
    probe.once("error", failed);
    probe.listen(0, "127.0.0.1", () => {
      const address = probe.address();
      probe.close(() => {
        if (address !== null && typeof address === "object") found(address.port);
        else failed(new Error("There is no free port."));
      });
    });
  });
}
