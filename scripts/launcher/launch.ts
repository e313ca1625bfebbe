// Builds the product and shows it: in an installed editor, else in one served to the browser, else as a website.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { errorMessage } from "#base/errors";
import { type Choice, choicesFor, type ServedEditor, startFirst } from "./choices";
import { launchCommand } from "./desktop-editors";
import { isBuildCurrent } from "./last-build";
import { dataFolderOf, prepareGroupFolder } from "./reader-folders";
import { findRunningEditor, serveEditor } from "./serve-editor";
import { serveWebsite } from "./serve-website";
import { installBuild } from "./install-build";

interface Project {
  readonly root: string;
  readonly vsix: string;
  /** Writes `dist` and the .vsix. */
  readonly build: () => void;
}

/** A server that runs until the reader stops it. */
interface Serving {
  /** Resolves with the server's output if it exits by itself. */
  readonly crashed?: Promise<string>;
  stop(): Promise<void> | void;
}

export async function launch(project: Project): Promise<void> {
  const { platform, env } = process;
  const { root, vsix, build } = project;
  const choices = choicesFor({ platform, env, exists: existsSync });
  const running = choices[0]?.kind === "server" && (await findRunningEditor(dataFolderOf(homedir(), env)));
  if (running) return console.log(`IDSRG Reader is already running at\n\n  ${running}\n`);
  if (!isBuildCurrent(root, [vsix, join(root, "dist/posters/posters.json")])) build();
  const serving = await startFirst(choices, (choice) => start(choice, project), reportFailure);
  if (serving) await serveUntilStopped(serving);
}

async function start(choice: Choice, project: Project): Promise<Serving | undefined> {
  switch (choice.kind) {
    case "desktop":
      return void openDesktopEditor(choice.command, project);
    case "server":
      return startEditor(choice, project);
    case "website":
      return startWebsite(project);
  }
}

function reportFailure(failed: Choice, error: unknown): void {
  const name = failed.kind === "server" ? `VS Code ${failed.release.version}` : "Your editor";
  console.error(`\n${name} could not be started. ${errorMessage(error).trim()}\n`);
}

function openDesktopEditor(command: string, { root, vsix }: Project): void {
  console.log(`Opening with ${command}. To use another editor, set READER_EDITOR to its command or path.`);
  const run = (words: readonly string[], stdio: "pipe" | "inherit" = "pipe"): string => {
    const { file, args, shell } = launchCommand(command, words);
    return execFileSync(file, args, { stdio, shell, encoding: "utf8" });
  };
  const outcome = installBuild({ command, run }, vsix, dataFolderOf(homedir(), process.env));
  // The editor would keep a pipe open for as long as it runs.
  run([prepareGroupFolder(homedir(), root)], "inherit");
  console.log(outcome);
}

async function startEditor(choice: ServedEditor, { root, vsix }: Project): Promise<Serving> {
  const folder = prepareGroupFolder(homedir(), root);
  const dataFolder = dataFolderOf(homedir(), process.env);
  const cacheFolder = join(root, "node_modules/.cache");
  const { url, exited, output, stop } = await serveEditor({ ...choice, vsix, folder, dataFolder, cacheFolder });
  console.log(`
IDSRG Reader is running in VS Code ${choice.release.version}. Open this address in your browser:

  ${url}

Keep the address to yourself, because it gives access to your files.
Ctrl+C stops the editor and loses nothing. Your notes and progress are saved in “IDSRG Notes” in your home folder,
and a new season in ${folder}.`);
  return { crashed: exited.then(output), stop };
}

async function startWebsite({ root, vsix }: Project): Promise<Serving> {
  const { url, dispose } = await serveWebsite(root);
  console.log(`
IDSRG Reader is running as a website. Open this address in your browser:

  ${url}

It has every guide and simulation, and keeps your notes and progress in the browser. Ctrl+C stops it.
An editor adds the sidebar of sessions, commands, notes as Markdown files, your own PDFs, and planning a season.
To get those, install VS Code from https://code.visualstudio.com and run npm start again.
If you already have an editor, set READER_EDITOR to the path of its command, or run
“Extensions: Install from VSIX…” in your editor and choose ${vsix}`);
  return { stop: dispose };
}

async function serveUntilStopped({ crashed, stop }: Serving): Promise<void> {
  // The listeners stay, because npm passes on a signal that the terminal has already sent to this process.
  const interruption = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => interruption.abort());
  const interrupted = once(interruption.signal, "abort").then(() => undefined);
  const output = await Promise.race([interrupted, crashed ?? interrupted]);
  await stop();
  if (output !== undefined) throw new Error(`${output.trim()}\nThe editor has stopped. Run npm start to continue.`);
}
