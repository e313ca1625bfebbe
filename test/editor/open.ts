// The last step of `npm start`: opens a .vsix (by default the newest) in an installed editor, on a sample folder.
// Linux without one gets the editor from npm, in a browser. `--once` opens that editor headless, saves
// out/shots/open.png and exits.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { findEditor, launchCommand } from "./desktop-editors";
import { hasDisplay } from "./display";
import { webviewFrame } from "./drive";
import { outPath } from "./paths";
import { renewUser } from "./server";
import { dataOf, startDrivenEditor, startEditor, writeFiles } from "./session";
import { UNATTENDED } from "./settings";
import { DISPLAY_NAME, findVsix } from "./vsix";
import { closeWorkbench, openWorkbench, workbenchUrl } from "./workbench";

const SAMPLE = { ".idsrg-welcome": "While this file exists, the folder opens with “Start here”.\n" };

const installByHand = (vsix: string): string =>
  `The extension is at ${vsix}\nIn your editor, run "Extensions: Install from VSIX…" and choose that file.`;

function openDesktopEditor(launcher: string, vsix: string, folder: string): void {
  try {
    for (const words of [["--install-extension", vsix, "--force"], [folder]]) {
      const { file, args, shell } = launchCommand(launcher, words);
      execFileSync(file, args, { stdio: "inherit", shell });
    }
    console.log(`${DISPLAY_NAME} is installed, and opens with “Start here”.`);
  } catch {
    console.error(`${launcher} could not install or open the extension.\n${installByHand(vsix)}`);
    process.exitCode = 1;
  }
}

async function serve(vsix: string, folder: string): Promise<void> {
  const editor = await startEditor({ vsix });
  // The tests' settings would turn off motion, and with it every simulation's opening.
  renewUser(dataOf(editor.folder), UNATTENDED);
  // This editor's home directory is temporary, so name the folder that an installed editor would use for notes. A
  // server ignores a setting with machine scope unless it is in this file.
  const settings = JSON.stringify({ "idsrg.notes.home": join(homedir(), "IDSRG Notes") });
  writeFiles(dataOf(editor.folder), { "data/Machine/settings.json": settings });
  console.log(`\n${DISPLAY_NAME} is at ${workbenchUrl(editor.server, { folder })}\nCtrl+C ends it.`);
  console.log("This editor forwards no ports, so it cannot preview a website or open an export.");
  await new Promise<void>((done) => {
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => done());
  });
  await editor.close();
}

async function lookOnce(vsix: string, folder: string): Promise<void> {
  const editor = await startDrivenEditor({ vsix });
  try {
    const workbench = await openWorkbench(editor.browser, editor.server, { folder });
    await webviewFrame(workbench.page, ".start-here");
    const picture = outPath("shots", "open.png");
    await workbench.page.screenshot({ path: picture });
    await closeWorkbench(workbench, editor.server);
    console.log(`${DISPLAY_NAME} opened; picture in ${picture}`);
  } finally {
    await editor.close();
  }
}

const words = process.argv.slice(2);
const named = words.find((word) => !word.startsWith("--"));
const vsix = named === undefined ? findVsix() : resolve(named);
const folder = writeFiles(outPath("workspace"), SAMPLE);
// In a remote terminal there is no display, but `code` reaches the window that the terminal belongs to.
const canOpenWindow = hasDisplay() || process.env["VSCODE_IPC_HOOK_CLI"] !== undefined;
const launcher =
  process.env["READER_EDITOR"] !== "server" && canOpenWindow
    ? findEditor({ platform: process.platform, env: process.env, exists: existsSync })
    : undefined;
if (words.includes("--once")) await lookOnce(vsix, folder);
else if (launcher !== undefined) openDesktopEditor(launcher, vsix, folder);
else {
  console.log(`Found no VS Code, Insiders, VSCodium or Cursor to open.\n${installByHand(vsix)}`);
  if (process.platform === "linux") await serve(vsix, folder);
}
