// What only the installed extension in a real workbench can show: trust, keys, focus, trees, text editors, tabs, themes
// and an update. The tests share one window, which starts untrusted and ends with a later version installed.
import { once } from "node:events";
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, dirname, join } from "node:path";
import type { Locator } from "playwright-core";
import { afterAll, beforeEach, expect, inject, onTestFinished, test } from "vitest";
import { openPoint } from "./path-bar";
import { complaints, runAxe } from "#test/editor/axe";
import { installVsix } from "../../scripts/launcher/server";
import { pick, runById, setTheme, type Theme, THEMES, webviewFrame } from "#test/editor/drive";
import { installTestEditor } from "#test/editor/installation";
import { testProfile } from "#test/editor/server";
import { dataOf } from "#test/editor/session";
import { QUIET, READER_OPENS_PDFS } from "#test/editor/settings";
import { START_MS } from "#test/editor/timeouts";
import { step } from "#test/editor/step";
import { DISPLAY_NAME, packageAs } from "#test/editor/vsix";
import { template } from "#test/support/own-lab";
import { broken } from "#test/pages/journeys/broken-sessions";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { preprint, setPaper } from "#test/support/papers/set-paper";
import { coloursFile } from "#test/pages/player/colours";
import { oneIn } from "#test/support/sample";
import { useSession } from "./fixture";
import * as tour from "./keyboard-tour";
import { countPointers } from "./keys";
import { memoryOf } from "./memory";
import { notesFile, notesText, sessionFile, sessionText, title } from "./own-session";
import {
  chooseFromMenu,
  clearWorkbench,
  eventually,
  expectCursor,
  labFrame,
  openNotesView,
  openSidebar,
  readerFrame,
  row,
} from "./panels";
import { coloursIn } from "./theme-colours";

/** A server that the simulation tries to reach. */
const requests: string[] = [];
const server = createServer((request, response) => {
  requests.push(request.url ?? "");
  response.end();
}).listen(0, "127.0.0.1");
await once(server, "listening");
const { port } = server.address() as AddressInfo;

afterAll(() => {
  server.close();
  expect(requests, "requests from the workspace's code").toEqual([]);
});

// The compiler allows `fetch` in a file that declares that name, so only the security policy stops this request.
const attempt = `void ((fetch) => fetch), void fetch("http://127.0.0.1:${port}/").catch(() => {})`;
const commit = template("two-phase-commit")
  .replace('title: "Two-phase commit"', 'title: "Our own commit"')
  .replace("init: () => (", `init: () => (${attempt}, `);

const hostile = broken.at(-1)!;
const session = useSession({
  files: {
    [sessionFile]: sessionText,
    [notesFile]: notesText,
    [`sessions/mine/${hostile.file}`]: hostile.text,
    "labs/curious.lab.ts": commit,
    "locked.pdf": makePdf(setPaper(island, preprint), { ...preprint, password: "olive" }),
    "plain.txt": "Only text.",
  },
  settings: {
    ...QUIET,
    ...READER_OPENS_PDFS,
    "chat.disableAIFeatures": false,
    "security.workspace.trust.enabled": true,
    "security.workspace.trust.startupPrompt": "never",
  },
  viewport: { width: 1400, height: 900 },
  permissions: ["clipboard-read", "clipboard-write"],
});

const path = (name: string): string => join(session().workspace, name);
const personalNotes = (): string => join(session().home, `lighthouse (${basename(session().workspace)})`, "1-lamp.md");
const quickInput = (): Locator => session().page.locator('.quick-input-widget:not([style*="display: none"])');
const noteRow = (words: RegExp): Locator => session().page.getByRole("treeitem", { name: words }).last();

beforeEach(() => clearWorkbench(session().page));

test("an untrusted workspace explains why its simulation cannot run, and runs it as soon as trust is granted", async () => {
  const { page, workspace } = session();
  await step("the links of Start here need no trust", async () => {
    await runById(page, "idsrg.startHere");
    await (await webviewFrame(page, ".start-here")).getByRole("link", { name: "Browse the library" }).click();
    await page.getByRole("tab", { name: "Library" }).waitFor();
    await clearWorkbench(page);
  });
  await runById(page, "idsrg.runSimulation");
  await pick(page, "Our own commit");
  const refused = await webviewFrame(page, ".sentence");
  await refused.getByText("It runs once you trust the workspace.").waitFor();
  writeFileSync(join(workspace, "labs/curious.lab.ts"), commit.replace("Our own commit", "Saved meanwhile"));
  await refused.getByRole("link", { name: "Manage Workspace Trust" }).click();
  await page.getByRole("button", { name: "Trust", exact: true }).click();
  await page.getByRole("tab", { name: "Our own commit" }).click();
  await labFrame(page, "Saved meanwhile");
});

// The MCP server and the exercise need the trust that the first test grants.
test("the MCP server is listed, and starts only on request", async () => {
  const { page } = session();
  await openSidebar(page);
  await page.getByRole("tab", { name: "Start here" }).waitFor();
  const entry = (text: string): Locator => page.locator(".quick-input-widget .monaco-list-row", { hasText: text });
  await runById(page, "workbench.mcp.listServer");
  await entry(`${DISPLAY_NAME}Stopped`).click();
  await entry("Start Server").click();
  await eventually(async () => {
    await runById(page, "workbench.mcp.listServer");
    const said = await entry(DISPLAY_NAME).textContent();
    await page.keyboard.press("Escape");
    return said;
  }).toContain("Running");
});

test("keys and commands open a session, step through a run, navigate the text and annotate it", async () => {
  const { page, shot } = session();
  await openSidebar(page);
  const pointers = await countPointers(page.context());
  const reader = await step("the tree opens a session", () => tour.openByTree(page));
  await step("a link opens a run", () => tour.stepThroughRun(page));
  await step("a note is written", () => tour.writeNote(page, reader, personalNotes()));
  expect(pointers(), "pointer presses so far").toBe(0);
  await shot("keyboard-note");
  await step("back and forward", () => tour.goBackAndForward(page, reader));
  await step("focus mode", () => tour.toggleFocusMode(page, reader));
  await step("Find", () => tour.findFoldedText(page, reader));
  await step("the palette finds a passage", () => tour.searchByPalette(page, reader));
  await step("chords annotate passages", () => tour.annotateByKeys(page, reader, personalNotes()));
  await step("the palette starts a note", () => tour.startNoteByPalette(page, reader));
});

test("a PDF's tab undoes typing, is still loaded on return, and asks for its password only once", async () => {
  const { page } = session();
  await runById(page, "workbench.files.action.focusFilesExplorer");
  // The Explorer refreshes when it is shown, and may give the row to another file meanwhile.
  await eventually(async () => {
    await row(page, "locked.pdf").dblclick();
    return page.getByRole("tab", { name: "locked.pdf" }).isVisible();
  }).toBe(true);
  const paper = await webviewFrame(page, "[name=password]");
  expect(await page.getByText("multiple default editors").count(), "questions about the built-in viewer").toBe(0);
  await paper.getByLabel("Password of the PDF").fill("olive");
  await paper.getByLabel("Password of the PDF").press("Enter");
  await paper.locator(".read-paper[aria-busy=false]").waitFor();
  const field = paper.getByRole("searchbox", { name: "Search text" });
  await page.keyboard.press("ControlOrMeta+F");
  await field.pressSequentially("clerk");
  await field.press("ControlOrMeta+a");
  await field.press("x");
  await field.press("ControlOrMeta+z");
  await eventually(() => field.inputValue()).toBe("clerk");

  // Loading a document replaces its page elements.
  const sheet = await paper.locator(".page").first().elementHandle();
  await row(page, "plain.txt").click();
  await page.locator(".view-line").getByText("Only text.").waitFor();
  await row(page, "locked.pdf").click();
  expect(await webviewFrame(page, ".read-paper")).toBe(paper);
  expect(await sheet?.evaluate((element) => element.isConnected)).toBe(true);

  await clearWorkbench(page);
  await row(page, "locked.pdf").click();
  await webviewFrame(page, ".textLayer");
});

test("a hostile session runs neither a script nor a command", async () => {
  const { page } = session();
  await runById(page, "idsrg.openSession");
  await pick(page, "Hostile");
  const frame = await webviewFrame(page, ".body .inert");
  const tabs = await page.getByRole("tab").count();
  for (const word of await frame.locator(".body .inert").all()) await word.click();
  const pwned = page.frames().map((each) => each.evaluate(() => "pwned" in window).catch(() => false));
  expect(await Promise.all(pwned)).not.toContain(true);
  expect(await page.getByRole("tab").count()).toBe(tabs);
});

test("Enter opens the session that was typed, although the list has yet to be ranked", async () => {
  const { page } = session();
  await runById(page, "idsrg.openSession");
  await quickInput().getByText("Select a session or a paper to open").waitFor();
  await quickInput().locator(".monaco-list-row").first().waitFor();
  await quickInput()
    .locator(".quick-input-box input")
    .evaluate((input: HTMLInputElement) => {
      input.focus();
      input.value = "ZooKeeper";
      input.dispatchEvent(new Event("input"));
      input.dispatchEvent(
        new KeyboardEvent("keydown", { code: "Enter", keyCode: 13, bubbles: true, cancelable: true }),
      );
    });
  await eventually(() => page.locator(".tabs-container .tab.active .label-name").textContent()).toBe("ZooKeeper");
});

test("an exercise is regraded on every save until it is solved", async () => {
  const { page, shot, workspace } = session();
  await runById(page, "idsrg.newSimulation");
  await pick(page, "What time is it when a message arrives?");
  await page.getByRole("dialog").getByRole("button", { name: "Create Files" }).click();
  const lab = await labFrame(page, "Exercise: what time is it when a message arrives?");
  const exercise = lab.getByRole("region", { name: "Exercise" });
  await exercise.getByText("What does the clock show after a message has arrived?").waitFor();
  await shot("exercise-begun");
  await page.keyboard.type("clock + 1"); // the placeholder is already selected
  await page.keyboard.press("ControlOrMeta+S");
  await exercise.getByText("Violated in 2 steps: A message from 1 arrived at 1.").waitFor();
  await exercise.getByRole("button", { name: "Show the run" }).click();
  await shot("exercise-violated");
  // Save by replacing the file, as Git and many editors do.
  const file = join(workspace, "labs/clocks-receive.lab.ts");
  const solved = readFileSync(file, "utf8").replace("return clock + 1;", "return Math.max(clock, timestamp) + 1;");
  writeFileSync(`${file}.new`, solved);
  renameSync(`${file}.new`, file);
  await exercise.getByText("Solved").waitFor();
});

test("axe finds no violations in any theme, and the page tests use the editor's colours", async () => {
  const { page, shot } = session();
  // The page tests check the other panels, in the colours that this test records.
  await openSidebar(page);
  const reader = await tour.openByName(page);
  await runById(page, "idsrg.checkHistory");
  await pick(page, "appending.edn");
  await webviewFrame(page, ".history h1");
  await runById(page, "workbench.action.moveEditorToNextGroup");
  await readerFrame(page, title);
  const history = await webviewFrame(page, ".history h1");
  await history.getByRole("button", { name: "operation 44 (" }).first().click();
  const colours: [Theme, Readonly<Record<string, string>>][] = [];
  for (const [turn, theme] of (Object.keys(THEMES) as Theme[]).entries()) {
    await setTheme(page, theme);
    await row(page, title).waitFor();
    // VS Code renders a row's label and description without a space, so axe reads them as one word that the accessible
    // name lacks. The to-do checkboxes are VS Code's too, and have a tabindex of 1.
    const disabledRules = ["label-content-name-mismatch", "tabindex"];
    expect(complaints(await runAxe(page, { within: ".part.sidebar [role=tree]", disabledRules }))).toEqual([]);
    for (const panel of [reader, history]) await panel.locator(`body.${THEMES[theme]}`).waitFor({ state: "attached" });
    for (const panel of oneIn(2, [reader, history], turn)) expect(complaints(await runAxe(panel))).toEqual([]);
    colours.push([theme, await coloursIn(history)]);
    await shot(`theme-${THEMES[theme]}`);
  }
  // When a page starts using another variable, run this file with --update.
  await expect(`${JSON.stringify(Object.fromEntries(colours), null, 2)}\n`).toMatchFileSnapshot(coloursFile);
});

test("the Notes view filters its notes, and every item in a note's context menu works", async () => {
  const { page, shot } = session();
  await openNotesView(page);
  rmSync(dirname(personalNotes()), { recursive: true, force: true });
  const sessions = page.locator(".part.sidebar .pane-header", { hasText: "Sessions" });
  await sessions.press("Enter"); // folds them, so that every note's row is in view
  onTestFinished(() => sessions.press("Enter"));
  await noteRow(/^Concurrent/).waitFor({ state: "detached" });
  await noteRow(/^Where did this go/).waitFor();

  await runById(page, "idsrg.filterNotes");
  await quickInput()
    .getByRole("checkbox", { name: /^#clock,/ })
    .waitFor();
  await shot("notes-filter");
  await page.keyboard.type("#clock");
  await quickInput().locator(".monaco-list-row", { hasText: "#clock" }).click();
  await page.keyboard.press("Enter");
  await noteRow(/^Four ways/).waitFor({ state: "detached" });
  await noteRow(/^Who keeps the clocks/).waitFor();
  await page.locator(".pane-header", { hasText: "Notes" }).getByText("#clock").waitFor();
  await runById(page, "idsrg.clearNotesFilter");
  await noteRow(/^Four ways/).waitFor();

  const entries = await chooseFromMenu(noteRow(/^Four ways/), "Open", () =>
    page.locator(".tabs-container .tab.active", { hasNotText: "Start here" }).isVisible(),
  );
  expect(entries.filter((name) => name !== "")).toEqual([
    "Open",
    "Open Note in File",
    "Show Earlier Versions of Notes…",
    "Copy Link",
    "Delete Note…",
  ]);
  const reader = await readerFrame(page, title);
  await reader.locator("[data-note=n-one]").getByText("Four ways to read the law.").waitFor();

  await chooseFromMenu(noteRow(/^Four ways/), "Copy Link", async () =>
    (await page.evaluate(() => navigator.clipboard.readText())).includes("n-one"),
  );

  await chooseFromMenu(noteRow(/^Where did this go/), "Attach to Closest Passage", () =>
    page.getByText("No similar passage found.").first().isVisible(),
  );

  await chooseFromMenu(noteRow(/^Who keeps the clocks/), "Open Note in File", () =>
    page.getByRole("tab", { name: /1-lamp\.md/ }).isVisible(),
  );
  await page.keyboard.press("ControlOrMeta+F4");

  await chooseFromMenu(noteRow(/^Where did this go/), "Delete Note…", () =>
    page.getByRole("dialog").getByText("Where did this go?").isVisible(),
  );
  await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click();
  await eventually(() => readFileSync(path(notesFile), "utf8")).toSatisfy(
    (text: string) => text.includes("## [ ] Question on l1.oil.1 ^n-two") && !text.includes("n-lost"),
  );
  await noteRow(/^Where did this go/).waitFor({ state: "detached" });
});

test("drafts, progress and open panels survive an update and its reload", async () => {
  const { page, shot } = session();
  const done = row(page, new RegExp(`${title}.*\\bdone\\b`));
  await openSidebar(page);
  await chooseFromMenu(row(page, tour.sessionRowName), "Mark as Read", () => done.isVisible());
  const reader = await tour.openByName(page);
  const position = await tour.stepThroughRun(page);
  await openPoint(reader, "l1.oil.1");
  await tour.addNoteButton(reader).click();
  await tour.noteField(reader).fill("Half a thought");
  const { folder } = inject("editor");
  const storedDrafts = (): string =>
    readdirSync(dataOf(folder), { recursive: true, encoding: "utf8" })
      .filter((path) => /drafts\/records\/.*\.json$/.test(path))
      .map((path) => readFileSync(join(dataOf(folder), path), "utf8"))
      .join();
  await eventually(storedDrafts).toContain("Half a thought");
  const progressFile = join(session().home, "reading-progress.json");
  await eventually(() => readFileSync(progressFile, "utf8"), "the finished steps are stored").toContain("check:");

  const later = join(folder, "later.vsix");
  packageAs("99.0.0", later);
  await installVsix(installTestEditor(), testProfile(dataOf(folder), join(folder, "extensions")), later);
  await session().reload(`"cursor":${position}`);

  const again = await webviewFrame(page, ".think-point", { timeout: START_MS });
  await eventually(() => tour.noteField(again).inputValue()).toBe("Half a thought");
  // Leaving the guide put the run away. A reload may bring it back at any moment, so read and press in one step.
  await again.locator(".pane-switch:visible").evaluate((button: HTMLElement) => {
    if (button.textContent.startsWith("Resume")) button.click();
  });
  await expectCursor(await labFrame(page), position);
  await done.waitFor();
  await eventually(async () => (await memoryOf(page)).some((text) => text.includes("reading-group-99.0.0"))).toBe(true);
  await shot("update");
});
