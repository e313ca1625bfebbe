// Saves to a file that is open in a tab, while another process watches it as Git or a sync program would.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import * as vscode from "vscode";
import { assert, assertEqual } from "./assert";
import { closeAll, eventually, inWorkspace, theReader, write } from "./the-reader";

const saves = 100;
const numbered = (word: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => `${word} ${at}.`);

/** Polls until its input ends, and then prints how often it looked and how often the file was missing. */
const pollScript = `
  const { existsSync } = require("node:fs");
  let [looks, misses] = [0, 0];
  const timer = setInterval(() => {
    for (let look = 0; look < 20; look++, looks++) if (!existsSync(process.argv[1])) misses++;
  }, 1);
  console.log("polling");
  process.stdin.resume().on("end", () => (clearInterval(timer), console.log(JSON.stringify({ looks, misses }))));`;

/** Appends a line a hundred times, and checks that the file and its tab were there throughout. */
async function saveWhilePolled(file: vscode.Uri): Promise<void> {
  const { files } = await theReader();
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: "1" };
  const poller = spawn(process.execPath, ["-e", pollScript, file.fsPath], { env });
  let closedTabs = 0;
  const listener = vscode.window.tabGroups.onDidChangeTabs(({ closed }) => (closedTabs += closed.length));
  try {
    await once(poller.stdout, "data");
    for (const line of numbered("Saved", saves))
      await files.change(file, (text) => (text.includes(line) ? text : `${text}\n${line}`));
    poller.stdin.end();
    const { looks, misses } = JSON.parse(String(await once(poller.stdout, "data")));
    assert(looks > saves, `only ${looks} looks`);
    assertEqual({ misses, closedTabs }, { misses: 0, closedTabs: 0 }, "the file and its tab");
  } finally {
    listener.dispose();
    poller.kill();
  }
}

async function openInTab(name: string, text: string): Promise<vscode.TextEditor> {
  await write(inWorkspace(name), text);
  // The request fails if another tab, such as an earlier test's, opens at the same time.
  return eventually(name, async () =>
    vscode.window.showTextDocument(inWorkspace(name), { preview: false }).then(undefined, () => undefined),
  );
}

const type = (text: string): Thenable<unknown> => vscode.commands.executeCommand("type", { text });

describe("a hundred saves", () => {
  afterEach(closeAll);

  it("never remove a file whose tab is in the background", async () => {
    const { uri } = (await openInTab("behind.txt", "Start")).document;
    await openInTab("in-front.txt", "");
    await saveWhilePolled(uri);
    assertEqual(readFileSync(uri.fsPath, "utf8").split("\n"), ["Start", ...numbered("Saved", saves)], "the file");
  });

  it("never remove a file into which the user is typing, and lose no keystroke", async () => {
    const { document } = await openInTab("typed.txt", "\nStart");
    let typed = "";
    const state = { isSaving: true };
    const saving = saveWhilePolled(document.uri).finally(() => (state.isSaving = false));
    // The pauses vary, so that keystrokes arrive at every stage of a save, and find the tab both clean and dirty.
    for (let key = 0; state.isSaving; key++) {
      typed += key % 10;
      await type(String(key % 10));
      await pause((key * 37) % 250);
    }
    await saving;
    assert(await document.save(), "the editor could not save");
    const lines = readFileSync(document.uri.fsPath, "utf8").split(/\r?\n/);
    assertEqual(lines, [typed, "Start", ...numbered("Saved", saves)], "the file");
  });
});

it("a save leaves the cursor where it is, even where the new text begins", async () => {
  const editor = await openInTab("at-end.txt", "Unfinished\n\n");
  await vscode.commands.executeCommand("cursorBottom");
  await type("three");
  const { files } = await theReader();
  await files.change(editor.document.uri, () => "Finished\n\nthree\nAdded\n");
  await type("more");
  await editor.document.save();
  assertEqual(editor.document.getText(), "Finished\n\nthreemore\nAdded\n", "the text");
  await closeAll();
});
