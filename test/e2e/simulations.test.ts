// Simulations and histories in the workbench: sharing and exporting a run, invalid files, and restored settings.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";
import { beforeEach, expect, test } from "vitest";
import { pick, runCommand, webviewFrame } from "../editor/drive";
import { takePicture } from "../editor/picture";
import { useSession } from "./fixture";
import { commandByKeys, keyboardIn, keysTo, takeProposed } from "./keys";
import { memoryOf, reload, storedPanels } from "./memory";
import {
  caption,
  chooseScenario,
  clearWorkbench,
  cursor,
  eventually,
  expectCursor,
  labFrame,
  leavePoster,
  node,
  openBoth,
  options,
  pauseAtMove,
  PAXOS,
  scenarioButton,
  showDiagram,
  tab,
  toolSheet,
  transport,
} from "./panels";

const disks = `---
id: s3
number: 3
title: How long does data live?
---

## Disks

With disks that live long, coded blocks are [the safer choice](lab:durability/cheaper).

\`\`\`lab
lab: durability
scenario: short-lived
caption: Disks that die early.
\`\`\`
`;

const session = useSession({
  files: {
    "sessions/mine/3-disks.md": disks,
    "broken.edn": "{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value ]\n",
    "broken.labrun.json": '{"format": "idsrg-run", "version": 1, "lab": "paxos", "steps": [{}]}',
  },
  context: { viewport: { width: 1600, height: 1000 }, permissions: ["clipboard-read", "clipboard-write"] },
});

beforeEach(() => clearWorkbench(session().page));

const QUICK_INPUT = '.quick-input-widget:not([style*="display: none"]) .quick-input-box input';

/** Chooses an item from the Share menu. */
async function share(lab: Frame, item: string): Promise<void> {
  await options(lab);
  await lab.getByRole("button", { name: "Share" }).click();
  await lab.getByRole("menu", { name: "Share" }).getByRole("menuitem", { name: item }).click();
}

const said = (lab: Frame, words: string | RegExp): Promise<void> =>
  lab.getByRole("status").filter({ hasText: words }).waitFor();

/** Returns the text on the clipboard. */
const clipboard = (page: Page): Promise<string> => page.evaluate(() => navigator.clipboard.readText());

/** Customises the run by crashing A and taking one more step. Returns the current step. */
async function ownRun(lab: Frame): Promise<number> {
  await node(lab, "A").click();
  await lab.getByRole("menuitem", { name: /^Crash [AB]/ }).click();
  await node(lab, "A", "down").waitFor();
  await pauseAtMove(lab);
  await transport(lab, "Step").click();
  return cursor(lab);
}

test("a run copied as a code block reopens from a note", async () => {
  const { page, shot } = session();
  const { reader, lab } = await openBoth(page);
  const there = await ownRun(lab);
  await options(lab);
  await lab.getByRole("button", { name: "Share" }).focus();
  await page.keyboard.press("Enter");
  await shot("share-1-menu");
  await keysTo(page, lab.getByRole("menuitem", { name: "Copy as Code Block" }), "ArrowDown");
  await page.keyboard.press("Enter");
  await said(lab, "Code block copied.");
  const fence = await clipboard(page);
  expect(fence).toMatch(/^```lab\nlab: paxos\n[^]*"crash"[^]*```\n$/);
  await reader.getByRole("button", { name: "Add note on point s2.paxos.1" }).click();
  await reader.getByRole("textbox", { name: "Note on this point" }).fill(`What if A leaves just then?\n\n${fence}`);
  await reader.getByRole("button", { name: "Done", exact: true }).click();
  const note = reader.getByRole("article", { name: "Your note" });
  await note.getByText("What if A leaves just then?").waitFor();
  const notes = join(session().home, "summer-2021/2-part-time-parliament.md");
  await eventually(() => (existsSync(notes) ? readFileSync(notes, "utf8") : "")).toContain(fence.trim());
  await shot("share-2-note");
  const back = async (): Promise<void> => {
    await expectCursor(lab, there);
    await node(lab, "A", "down").waitFor();
  };
  const elsewhere = async (): Promise<void> => {
    await chooseScenario(lab, "One president passes a decree");
    await caption(lab, "poster").waitFor();
    await leavePoster(lab);
    await node(lab, "A", "up").waitFor();
  };
  await elsewhere();
  await note.getByRole("img", { name: new RegExp(`^${there}\\. `) }).waitFor();
  await note.getByRole("button", { name: "Open run" }).click();
  await back();
  await elsewhere();
  // Keep the focus in the simulation, as happens when the page handles a click before the editor does. The text editor
  // must not cover the simulation.
  await scenarioButton(lab).focus();
  await note.getByRole("button", { name: "Open file" }).dispatchEvent("click");
  await page.locator(".codelens-decoration a", { hasText: "Open Run" }).click();
  await back();
  await shot("share-3-opened");
});

test("a run reopens with its moves from a file, and then from a link", async () => {
  const { page, workspace, shot } = session();
  const { lab } = await openBoth(page);
  const there = await ownRun(lab);
  await share(lab, "Save Run…");
  await takeProposed(page, "paxos-two-presidents.labrun.json");
  await said(lab, "Saved as paxos-two-presidents.labrun.json.");
  expect(readFileSync(join(workspace, "paxos-two-presidents.labrun.json"), "utf8")).toContain('"format": "idsrg-run"');
  await clearWorkbench(page);
  await runCommand(page, "IDSRG: Open Saved Run…");
  await page.locator(".quick-input-widget").getByText("paxos-two-presidents.labrun.json").click();
  const opened = await labFrame(page);
  await expectCursor(opened, there);
  await node(opened, "A", "down").waitFor();
  await (await tab(opened, "Story")).getByRole("button", { name: "Crash A" }).waitFor();
  await shot("share-4-file");

  await share(opened, "Copy Link");
  await said(opened, /Link copied \(\d+ characters\)/);
  const link = await clipboard(page);
  expect(link).toMatch(/^[\w-]+:\/\/idsrg\.reading-group\/run\?lab=paxos&/);
  await clearWorkbench(page);
  await runCommand(page, "IDSRG: Open Link…");
  await page.locator(QUICK_INPUT).fill(link);
  await page.keyboard.press("Enter");
  const linked = await labFrame(page);
  await expectCursor(linked, there);
  await node(linked, "A", "down").waitFor();
  await shot("share-5-link");
});

test("a run exports as SVG, PNG, a JSON trace and a ShiViz log", async () => {
  const { page, workspace, shot } = session();
  const { lab } = await openBoth(page);
  await ownRun(lab);
  await lab.locator(".player").press("End");
  const steps = await cursor(lab);
  const exported = async (item: string, name: string): Promise<Buffer> => {
    await share(lab, item);
    await takeProposed(page, name);
    await said(lab, `Saved as ${name}.`);
    return readFileSync(join(workspace, name));
  };
  const stem = `paxos-two-presidents-step-${await cursor(lab)}`;
  const scene = (await exported("Export Picture as SVG…", `${stem}.svg`)).toString();
  expect(scene).toMatch(/<text[^>]*>A</);
  expect(scene).not.toMatch(/class=|var\(|color-mix|color\(|oklch|oklab/);
  expect((await exported("Export Picture as PNG…", `${stem}.png`)).subarray(1, 4).toString()).toBe("PNG");
  // The export includes the diagram's overlays: an event's causal past and future, and the chosen time axis.
  await showDiagram(lab);
  for (const key of ["Home", "e"]) await page.keyboard.press(key);
  const selected = await cursor(lab);
  await lab.getByRole("combobox", { name: "Time axis" }).selectOption({ label: "Vector clock" });
  const svg = (await exported("Export Diagram as SVG…", "paxos-two-presidents.svg")).toString();
  expect(svg).toContain("</title><desc>The run “Paxos: the Synod: Two presidents, no progress”, seed ");
  expect(svg).toContain(
    `The axis shows each event's vector clock. Filled bands show what happened before step ${selected}`,
  );
  expect(svg).toMatch(/<text[^>]*>before step \d+<[^]*<text[^>]*>⟨\d/);
  expect(svg).not.toMatch(/class=|var\(|color-mix|color\(/);
  const picture = await page.context().newPage();
  await picture.setContent(svg);
  expect(await picture.locator("svg svg title").count()).toBe(steps);
  await shot("share-6-player");
  await takePicture(picture, "share-6-svg");
  await picture.close();
  const png = await exported("Export Diagram as PNG…", "paxos-two-presidents.png");
  expect(png.subarray(1, 4).toString()).toBe("PNG");
  expect(png.readUInt32BE(16)).toBeGreaterThan(600);
  const trace = JSON.parse((await exported("Export Trace as JSON…", "paxos-two-presidents.trace.json")).toString()) as {
    readonly events: readonly unknown[];
  };
  expect(trace.events).toHaveLength(steps);
  const log = (await exported("Export Log for ShiViz…", "paxos-two-presidents.log")).toString();
  const events = [...log.matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g)];
  expect(events.length).toBeGreaterThan(steps / 2);
});

test("an invalid run file shows an error and can be opened as text", async () => {
  const { page, workspace, shot } = session();
  await runCommand(page, "IDSRG: Open Saved Run…");
  await page.locator(".quick-input-widget").getByText("broken.labrun.json").click();
  const frame = await webviewFrame(page, ".sentence");
  await frame.getByRole("alert").filter({ hasText: "Step 1 of this run cannot be read." }).waitFor();
  await shot("share-7-broken");
  await frame.getByRole("link", { name: "Open as Text" }).click();
  await page.locator(".monaco-editor .view-line", { hasText: "idsrg-run" }).waitFor();
  expect(existsSync(join(workspace, "broken.labrun.json"))).toBe(true);
});

const historyFrame = (page: Page, file: string): Promise<Frame> =>
  webviewFrame(page, `.history h1:text-is(${JSON.stringify(file)})`);

test("a malformed history reports the error and links to its line", async () => {
  const { page, shot } = session();
  await runCommand(page, "IDSRG: Check an Operation History…");
  await pick(page, "broken.edn");
  const frame = await historyFrame(page, "broken.edn");
  await frame.getByText("Line 2: There is a ] where } should be, for what opens on line 2.").waitFor();
  await shot("history-4-broken");
  await frame.getByRole("button", { name: "Go to line 2" }).click();
  await page.locator(".editor-group-container .monaco-editor .current-line").first().waitFor();
});

test("a history, and a chart that was opened to the side, keep their settings after a reload", async () => {
  const { page, shot } = session();
  await commandByKeys(page, "IDSRG: Check an Operation History…", "late-reader.edn");
  let history = await historyFrame(page, "late-reader.edn");
  await keyboardIn(history);
  await history.getByRole("option", { name: /^4 / }).click();
  await history.getByRole("combobox", { name: /^Model/ }).selectOption("Causal consistency");
  await eventually(() => storedPanels(page)).toContain('"model":"causal"');

  await commandByKeys(page, "IDSRG: Open Session…", "How long does data live?");
  const reader = await webviewFrame(page, ".masthead h1:text-is('How long does data live?')");
  await reader.locator("figure.lab svg.chart-marks").waitFor();
  await reader.getByRole("button", { name: "Run here" }).click();
  await reader.locator("figure.lab .study").locator(".study-picture[aria-busy=false]").waitFor();

  await reader.getByRole("link", { name: "the safer choice" }).click();
  await reader.getByRole("button", { name: "Open to the side" }).click();
  let study = await webviewFrame(page, ".study:not(.compact) svg.chart-marks");
  await shot("study");
  const slider = study.getByRole("slider", { name: "Parity blocks" });
  await slider.press("ArrowRight");
  await study.getByRole("button", { name: "Reset settings" }).waitFor();
  const set = await slider.getAttribute("aria-valuetext");
  await eventually(() => study.locator(".study-picture.stale").count()).toBe(0);
  const blocks = Number(set?.split(" ")[0]);
  await eventually(async () =>
    (await memoryOf(page)).some((stored) =>
      new RegExp(`idsrg.progress.*\\bparity[\\\\"]*:${blocks}\\b`, "s").test(stored),
    ),
  ).toBe(true);
  await reload(page, "idsrg.lab");
  study = await webviewFrame(page, ".study:not(.compact) svg.chart-marks");
  expect(await study.getByRole("slider", { name: "Parity blocks" }).getAttribute("aria-valuetext")).toBe(set);

  await page.getByRole("tab", { name: /late-reader/ }).click();
  history = await historyFrame(page, "late-reader.edn");
  await history
    .getByRole("region", { name: "Verdict" })
    .getByRole("status")
    .getByText(/causally consistent/)
    .waitFor();
  await history.getByRole("option", { name: /^4 /, selected: true }).waitFor();
});

test("the Sweep a Parameter command opens a simulation on that tool", async () => {
  const { page } = session();
  await commandByKeys(page, `Simulation: ${PAXOS}`);
  await labFrame(page);
  await commandByKeys(page, "IDSRG: Sweep a Parameter…", PAXOS);
  const lab = await labFrame(page);
  await toolSheet(lab, "Sweep a setting").getByRole("button", { name: "Sweep" }).waitFor();
});
