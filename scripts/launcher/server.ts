// Starts and stops VS Code's server, and installs a .vsix into it. The server and its children (the extension host,
// file watcher and others) form one process group, so that they can be stopped together.
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { resolve } from "node:path";
import { promisify } from "node:util";
import type { Editor } from "./installation";
import { LOOPBACK } from "./ports";

/** Where an editor keeps its state, and the environment that it runs in. */
export interface Profile {
  /** Holds settings, logs and the extensions' storage. */
  readonly dataFolder: string;
  readonly extensionsFolder: string;
  readonly env: NodeJS.ProcessEnv;
}

export interface ServerOptions {
  readonly editor: Editor;
  readonly profile: Profile;
  readonly port: number;
  /** Further arguments for the server. */
  readonly flags: readonly string[];
  readonly onOutput?: ((text: string) => void) | undefined;
}

export interface ServerAddress {
  readonly url: string;
  /** host:port, as it appears in vscode-remote: URIs. */
  readonly authority: string;
}

export interface Server extends ServerAddress {
  readonly exited: Promise<void>;
  output(): string;
  stop(): Promise<void>;
}

/** Only catches a hang. */
const START_MS = 240_000;
/** Runs the server while our end of fd 3 is open, so that the whole group exits if we are killed, even by SIGKILL. */
const GUARDED = '(cat <&3 >/dev/null; kill -TERM 0) & exec "$@" 3<&-';

const commandFor = ({ dataFolder, extensionsFolder }: Profile): readonly string[] => [
  "out/server-main.js",
  "--accept-server-license-terms",
  "--disable-telemetry",
  "--server-data-dir",
  dataFolder,
  "--extensions-dir",
  extensionsFolder,
];

/** Disabling the gallery prevents network lookups. */
const environmentOf = ({ env }: Profile): NodeJS.ProcessEnv => ({ ...env, EXTENSIONS_GALLERY: '{"serviceUrl":""}' });

/** Installs a packaged extension. Call it before starting a server on the same profile. */
export async function installVsix(editor: Editor, profile: Profile, vsix: string): Promise<void> {
  const args = [...commandFor(profile), "--install-extension", resolve(vsix), "--force"];
  const { stdout, stderr } = await promisify(execFile)(editor.node, args, {
    cwd: editor.vscode,
    env: environmentOf(profile),
  });
  if (!stdout.includes("was successfully installed")) throw new Error(`${vsix} was not installed:\n${stdout}${stderr}`);
}

/** Listens on the loopback address only. */
export async function startServer({ editor, profile, port, flags, onOutput }: ServerOptions): Promise<Server> {
  const command = [
    editor.node,
    ...commandFor(profile),
    "--host",
    LOOPBACK,
    "--port",
    String(port),
    "--disable-websocket-compression",
    "--disable-experiments",
    "--disable-getting-started-override",
    ...flags,
  ];
  const child = spawn("sh", ["-c", GUARDED, "sh", ...command], {
    cwd: editor.vscode,
    detached: true,
    stdio: ["ignore", "pipe", "pipe", "pipe"],
    env: environmentOf(profile),
  });
  const exited = new Promise<void>((done) => child.once("exit", () => done()));
  const output = await untilListening(child, onOutput);
  const authority = `${LOOPBACK}:${port}`;
  return { url: `http://${authority}/`, authority, exited, output, stop: () => stop(child) };
}

/**
 * Resolves with a function that returns the server's output once it is listening. Rejects with that output if it fails
 * to start.
 */
function untilListening(child: ChildProcess, onOutput: ServerOptions["onOutput"]): Promise<() => string> {
  return new Promise((listening, failed) => {
    let text = "";
    let isListening = false;
    const fail = (why: string): void => {
      clearTimeout(timer);
      void stop(child).then(() => failed(new Error(`The server ${why}.\n${text}`)));
    };
    const timer = setTimeout(() => fail(`did not listen within ${START_MS / 1000} s`), START_MS);
    const read = (chunk: Buffer): void => {
      text += String(chunk);
      onOutput?.(String(chunk));
      // The server logs this error, and then neither listens nor exits.
      if (!isListening && text.includes("EADDRINUSE")) return fail("could not listen");
      if (!text.includes("Extension host agent listening on")) return;
      isListening = true;
      clearTimeout(timer);
      listening(() => text);
    };
    child.stdout?.on("data", read);
    child.stderr?.on("data", read);
    child.once("error", (error) => fail(`could not be run: ${error.message}`));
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
