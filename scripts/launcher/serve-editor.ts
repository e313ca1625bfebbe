// Serves VS Code to the reader's browser, with the extension installed.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ServedEditor } from "./choices";
import { installEditor } from "./installation";
import { LOOPBACK, probePort, startOnFreePort } from "./ports";
import { prepareDataFolder, readToken, tokenFileIn } from "./reader-folders";
import { installVsix, type Profile, type Server, startServer } from "./server";

/** The browser keeps the editor's layout and open tabs by port, so every start uses the same one. */
const USUAL_PORT = 4370;

export interface EditorRequest extends ServedEditor {
  readonly vsix: string;
  /** The folder to open. */
  readonly folder: string;
  readonly dataFolder: string;
  /** Holds the editor's program, which can be installed again. */
  readonly cacheFolder: string;
}

const runningFileIn = (dataFolder: string): string => join(dataFolder, "running.json");

const addressOf = (port: number, dataFolder: string): string =>
  `http://${LOOPBACK}:${port}/?tkn=${readToken(dataFolder)}`;

/** Returns the address of the editor that another `npm start` is serving from this data folder, if there is one. */
export async function findRunningEditor(dataFolder: string): Promise<string | undefined> {
  try {
    const { pid, port }: Record<"pid" | "port", number> = JSON.parse(readFileSync(runningFileIn(dataFolder), "utf8"));
    process.kill(pid, 0); // Sends no signal, and throws if the process has ended.
    return (await probePort(port)) === undefined ? addressOf(port, dataFolder) : undefined;
  } catch {
    return undefined;
  }
}

export const readerProfile = (dataFolder: string, env: NodeJS.ProcessEnv): Profile => ({
  dataFolder,
  extensionsFolder: join(dataFolder, "extensions"),
  env: {
    ...env,
    // There is no proxy, so the browser opens a preview or an export at its own address.
    VSCODE_PROXY_URI: "",
    // Tells the extension that there is only one computer to look for files on.
    ...(env["SSH_CONNECTION"] === undefined && { IDSRG_LOCAL_BROWSER: "1" }),
  },
});

/** The returned `url` includes the token. */
export async function serveEditor(request: EditorRequest): Promise<Server> {
  const { release, vsix, folder, dataFolder, cacheFolder } = request;
  const editor = installEditor(release, join(cacheFolder, `editor-${release.version}`));
  prepareDataFolder(dataFolder);
  const profile = readerProfile(dataFolder, process.env);
  await installVsix(editor, profile, vsix);
  const flags = ["--connection-token-file", tokenFileIn(dataFolder), "--default-folder", folder];
  const [server, port] = await startOnFreePort(USUAL_PORT, (free) =>
    startServer({ editor, profile, port: free, flags }),
  );
  if (port !== USUAL_PORT)
    console.warn(`Port ${USUAL_PORT} is in use. Your tabs and layout will be back when it is free again.`);
  writeFileSync(runningFileIn(dataFolder), JSON.stringify({ pid: process.pid, port }));
  return {
    ...server,
    url: addressOf(port, dataFolder),
    stop: () => server.stop().finally(() => rmSync(runningFileIn(dataFolder), { force: true })),
  };
}
