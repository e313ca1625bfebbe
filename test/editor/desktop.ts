// Downloads the desktop VS Code, installs a .vsix in it, and drives its window through Playwright's Electron support.
import { mkdirSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { downloadAndUnzipVSCode, runVSCodeCommand } from "@vscode/test-electron";
import { _electron, type ElectronApplication, type Page, type ViewportSize } from "playwright-core";
import { vi } from "vitest";
import { runCommand } from "./drive";
import { outPath } from "./paths";
import { userHomeOf } from "./server";
import { dataOf } from "./session";
import { UNATTENDED_FLAGS } from "./settings";
import { START_MS, WAIT_MS } from "./timeouts";
import { drawn } from "./workbench";

/** A window of the desktop editor or of the server, with the operations in which they differ. */
export interface EditorWindow {
  readonly page: Page;
  /** Reloads the window. `kept` is a text in the state of a panel that must survive. */
  reload(kept: string): Promise<void>;
  /** Returns the URL that `action` makes the editor open in the user's browser. */
  urlOpenedBy(action: () => Promise<unknown>): Promise<string>;
  close(): Promise<void>;
}

/** `root` holds the profile that `renewUser` wrote. Closing the window deletes it. */
export async function openDesktop(
  vsix: string,
  root: string,
  size: ViewportSize,
  folder?: string,
): Promise<EditorWindow> {
  const version = process.env["READER_EDITOR_VERSION"] ?? "stable";
  const profile = [`--user-data-dir=${join(dataOf(root), "data")}`, `--extensions-dir=${join(root, "extensions")}`];
  await runVSCodeCommand([...profile, "--install-extension", vsix], { version });
  const app = await _electron.launch({
    executablePath: await downloadAndUnzipVSCode(version),
    args: [
      ...(folder === undefined ? [] : [folder]),
      ...profile,
      ...UNATTENDED_FLAGS,
      "--no-sandbox",
      "--use-mock-keychain",
      `--logsPath=${outPath("results", "logs")}`,
    ],
    env: environmentAt(userHomeOf(dataOf(root))),
    timeout: START_MS,
  });
  const page = await app.firstWindow({ timeout: START_MS });
  page.setDefaultTimeout(WAIT_MS);
  await drawn(page);
  // A small screen limits the window, but not the viewport.
  await (
    await app.browserWindow(page)
  ).evaluate((window, { width, height }) => window.setContentSize(width, height), size);
  await page.setViewportSize(size);
  await page.emulateMedia({ reducedMotion: "reduce" });
  return {
    page,
    reload: () => reload(page),
    urlOpenedBy: (action) => urlOpenedBy(app, action),
    close: async () => {
      // Quitting could wait for an answer about unsaved work.
      await app.evaluate(({ app }) => app.exit()).catch(() => {}); // the connection closes before the reply
      // Windows cannot delete open files, and the editor's helper processes may outlive it.
      await rm(root, { recursive: true, force: true, maxRetries: 5 }).catch(console.warn);
    },
  };
}

function environmentAt(home: string): Record<string, string> {
  // Electron does not start on Windows without these.
  for (const name of ["Roaming", "Local"]) mkdirSync(join(home, "AppData", name), { recursive: true });
  // Variables from an editor's terminal would make the application run as Node, or join that editor.
  const inherited = Object.entries(process.env).filter(([name]) => !/^(ELECTRON|VSCODE)_/.test(name));
  return { ...Object.fromEntries(inherited), HOME: home, USERPROFILE: home };
}

async function reload(page: Page): Promise<void> {
  const loaded = page.waitForEvent("load", { timeout: START_MS });
  await runCommand(page, "Developer: Reload Window");
  await loaded;
  await drawn(page);
}

/** Replaces the call that would start the system's browser. */
async function urlOpenedBy(app: ElectronApplication, action: () => Promise<unknown>): Promise<string> {
  const urls = await app.evaluateHandle(({ shell }) => {
    const opened: string[] = [];
    shell.openExternal = async (url: string) => void opened.push(url);
    return opened;
  });
  await action();
  return vi.waitUntil(() => urls.evaluate(([url]) => url), { timeout: WAIT_MS });
}
