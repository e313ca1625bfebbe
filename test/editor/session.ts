// Starts a complete editor with the packaged extension installed: a server and, optionally, a browser.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Browser } from "playwright-core";
import { installVsix } from "../../scripts/launcher/server";
import { launchBrowser } from "./browser";
import { installTestEditor } from "./installation";
import { temporaryFolder } from "./paths";
import { startTestServer, testProfile, type Server, type ServerOptions } from "./server";

export interface EditorOptions extends Pick<ServerOptions, "settings" | "omitsLanguageServers"> {
  readonly vsix: string;
  /** The .vsix files of other extensions to install. */
  readonly others?: readonly string[];
}

export interface RunningEditor {
  readonly server: Server;
  /** A temporary folder, which `close` deletes. */
  readonly folder: string;
  close(): Promise<void>;
}

export interface DrivenEditor extends RunningEditor {
  readonly browser: Browser;
}

/** Returns the folder that holds an editor's settings and state. */
export const dataOf = (folder: string): string => join(folder, "data");

/** Starts a server with the .vsix installed in a fresh extensions folder. */
export async function startEditor({ vsix, others = [], ...options }: EditorOptions): Promise<RunningEditor> {
  const editor = installTestEditor();
  const folder = temporaryFolder();
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  try {
    const dataFolder = dataOf(folder);
    const extensionsFolder = join(folder, "extensions");
    for (const each of [vsix, ...others]) await installVsix(editor, testProfile(dataFolder, extensionsFolder), each);
    const server = await startTestServer({ editor, dataFolder, extensionsFolder, ...options });
    return { server, folder, close: () => server.stop().finally(remove) };
  } catch (error) {
    remove();
    throw error;
  }
}

/** Like `startEditor`, but also launches a browser. */
export async function startDrivenEditor(options: EditorOptions): Promise<DrivenEditor> {
  const editor = await startEditor(options);
  try {
    const browser = await launchBrowser();
    const close = async (): Promise<void> => {
      await browser.close().catch(() => {}); // it may have crashed
      await editor.close();
    };
    return { ...editor, browser, close };
  } catch (error) {
    await editor.close();
    throw error;
  }
}

/** Writes `files`, keyed by relative path, into `folder` and returns the folder. */
export function writeFiles(folder: string, files: Readonly<Record<string, string | Uint8Array>>): string {
  mkdirSync(folder, { recursive: true });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}
