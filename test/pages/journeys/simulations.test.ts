// Simulations and histories beside a session: sharing and exporting a run, invalid files, and reloads.
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { keysTo } from "#test/e2e/keys";
import {
  caption,
  chooseScenario,
  cursor,
  expectCursor,
  leavePoster,
  node,
  options,
  pauseAtMove,
  PAXOS,
  showDiagram,
  sidePanel,
  toolSheet,
  transport,
} from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { template } from "#test/support/own-lab";
import { wear } from "../player/colours";
import { choosing } from "#test/support/stand-in/prompts";
import { Uri, world } from "#test/support/stand-in/vscode";
import { type EditorWindow } from "../joined";
import { folder, labIn, notesFile, openBoth, openWorkspace } from "./workspace";

async function closeTabs(window: EditorWindow): Promise<void> {
  await window.act(() => window.tabs.forEach(({ panel }) => panel.dispose()));
}

/** Chooses an item from the Share menu. */
async function share(lab: Frame, item: string): Promise<void> {
  await options(lab);
  await lab.getByRole("button", { name: "Share" }).click();
  await lab.getByRole("menu", { name: "Share" }).getByRole("menuitem", { name: item }).click();
}

const said = (lab: Frame, words: string | RegExp): Promise<void> =>
  lab.getByRole("status").filter({ hasText: words }).waitFor();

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
  const { editor, window, read, reader, lab } = await openBoth();
  const page = lab.page();
  const there = await ownRun(lab);
  await options(lab);
  await lab.getByRole("button", { name: "Share" }).focus();
  await page.keyboard.press("Enter");
  await keysTo(page, lab.getByRole("menuitem", { name: "Copy as Code Block" }), "ArrowDown");
  await page.keyboard.press("Enter");
  await said(lab, "Code block copied.");
  const fence = world.clipboard;
  expect(fence).toMatch(/^```lab\nlab: paxos\n[^]*"crash"[^]*```\n$/);
  await reader.getByRole("button", { name: "Add note on point" }).click();
  await reader.getByRole("textbox", { name: "Note on this point" }).fill(`What if A leaves just then?\n\n${fence}`);
  await reader.getByRole("button", { name: "Done", exact: true }).click();
  const note = reader.getByRole("article", { name: "Your note" });
  await note.getByText("What if A leaves just then?").waitFor();
  await editor.settled();
  expect(read(notesFile)).toContain(fence.trim());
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
  await note.getByRole("link", { name: "Open run" }).click();
  await back();
  await elsewhere();
  await window.run("idsrg.openRunInText", fence.split("\n").slice(1, -2).join("\n"));
  await back();
  await step("the Sweep a Parameter command opens that tool", async () => {
    world.answer = (labels) => labels.find((label) => label === PAXOS);
    await window.run("idsrg.sweep");
    await toolSheet(lab, "Sweep a setting").getByRole("button", { name: "Sweep" }).waitFor();
  });
});

test("a run reopens with its moves from a file and then from a link, and exports in every format", async () => {
  const { window, read, lab } = await openBoth();
  world.answer = choosing(["paxos-two-presidents.labrun.json"]);
  const there = await ownRun(lab);
  await share(lab, "Save Run…");
  await said(lab, "Saved as paxos-two-presidents.labrun.json.");
  expect(read("paxos-two-presidents.labrun.json")).toContain('"format": "idsrg-run"');
  await closeTabs(window);
  await window.run("idsrg.openSavedRun");
  const opened = await labIn(window);
  await expectCursor(opened, there);
  await node(opened, "A", "down").waitFor();
  await (await sidePanel(opened, "The run so far")).getByRole("button", { name: "Crash A" }).waitFor();

  await share(opened, "Copy Link");
  await said(opened, /Link copied \(\d+ characters\)/);
  const link = world.clipboard;
  expect(link).toMatch(/^[\w-]+:\/\/idsrg\.reading-group\/run\?lab=paxos&/);
  await closeTabs(window);
  world.answer = () => link;
  await window.run("idsrg.openLink");
  const linked = await labIn(window);
  await expectCursor(linked, there);
  await node(linked, "A", "down").waitFor();
  await step("SVG, PNG, a JSON trace and a ShiViz log", () => expectExports(linked));
});

async function expectExports(lab: Frame): Promise<void> {
  const page = lab.page();
  // An export leaves out what has no colour.
  await wear(page, "Light Modern");
  await lab.locator(".player").press("End");
  const steps = await cursor(lab);
  const exported = async (item: string, name: string): Promise<Buffer> => {
    world.answer = choosing([name]);
    await share(lab, item);
    await said(lab, `Saved as ${name}.`);
    return Buffer.from(await world.disk.readFile(Uri.file(`${folder}/${name}`)));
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
  expect(svg).toContain("</title><desc>The run “Paxos: Two presidents, no progress”, seed ");
  expect(svg).toContain(
    `The axis shows each event's vector clock. Filled bands show what happened before step ${selected}`,
  );
  expect(svg).toMatch(/<text[^>]*>before step \d+<[^]*<text[^>]*>⟨\d/);
  expect(svg).not.toMatch(/class=|var\(|color-mix|color\(/);
  const picture = await page.context().newPage();
  await picture.setContent(svg);
  expect(await picture.locator("svg svg title").count()).toBe(steps);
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
}

test("an invalid run file shows an error and can be opened as text", async () => {
  const { editor, window } = await openWorkspace({
    "broken.labrun.json": '{"format": "idsrg-run", "version": 1, "lab": "paxos", "steps": [{}]}',
  });
  world.answer = choosing(["broken.labrun.json"]);
  await window.run("idsrg.openSavedRun");
  await window.page.getByRole("alert").filter({ hasText: "Step 1 of this run cannot be read." }).waitFor();
  await window.page.getByRole("link", { name: "Open as Text" }).click();
  await editor.settled();
  expect(world.opened).toEqual([`${folder}/broken.labrun.json`]);
});

test("a malformed history reports the error and links to its line", async () => {
  const { editor, window } = await openWorkspace({
    "broken.edn": "{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value ]\n",
  });
  world.answer = choosing(["broken.edn"]);
  await window.run("idsrg.checkHistory");
  await window.page.getByText("Line 2: There is a ] where } should be, for what opens on line 2.").waitFor();
  await window.page.getByRole("button", { name: "Go to line 2" }).click();
  await editor.settled();
  expect(world.opened).toEqual([`${folder}/broken.edn:2`]);
});

test("a history and a chart keep their settings after a reload", async () => {
  const { editor, window } = await openWorkspace();
  world.answer = choosing(["late-reader.edn"]);
  await window.run("idsrg.checkHistory");
  let history = window.page.mainFrame();
  await history.getByRole("option", { name: /^4 / }).click();
  await history.getByRole("combobox", { name: /^Model/ }).selectOption("Causal consistency");

  await window.act(() => window.execute("idsrg.runSimulation.durability", "tab"));
  let study = await window.frameWith(".study:not(.compact) svg.chart-marks");
  const slider = study.getByRole("slider", { name: "Parity blocks" });
  await slider.press("ArrowRight");
  await study.getByRole("button", { name: "Start over", disabled: false }).waitFor();
  const set = await slider.getAttribute("aria-valuetext");
  await editor.settled();
  await window.reload();
  study = await window.frameWith(".study:not(.compact) svg.chart-marks");
  expect(await study.getByRole("slider", { name: "Parity blocks" }).getAttribute("aria-valuetext")).toBe(set);

  await window.act(() => window.tabs[0]?.panel.reveal());
  history = window.page.mainFrame();
  await history
    .getByRole("region", { name: "Verdict" })
    .getByRole("status")
    .getByText(/causally consistent/)
    .waitFor();
  await history.getByRole("option", { name: /^4 /, selected: true }).waitFor();
});

test("a workspace simulation is listed and embedded, reloads when its file changes, and cannot reach the network", async () => {
  const requests: string[] = [];
  // The compiler refuses `fetch`, so this request is one that only the page's security policy can stop.
  const attempt = '((call) => (call.open("GET", "http://reached.test/"), call.send()))(new XMLHttpRequest())';
  const commit = template("two-phase-commit")
    .replace('title: "Two-phase commit"', 'title: "Our own commit"')
    .replace("init: () => (", `init: () => (${attempt}, `);
  const { editor, window, write } = await openWorkspace({
    "labs/curious.lab.ts": commit,
    "sessions/ours/1-own.md":
      "---\nid: own\nnumber: 1\ntitle: Ours\n---\n\n## How it goes\n\n```lab\nlab: curious\nscenario: all-agree\n```\n",
  });
  await editor.context.route("http://reached.test/", (route) => {
    requests.push(route.request().url());
    return route.abort();
  });
  let listed: readonly string[] = [];
  world.answer = (labels) => void (listed = labels);
  await window.run("idsrg.runSimulation");
  expect(listed.join()).toContain("Our own commit");

  const reader = (await window.openSession("own")).page.mainFrame();
  const drawn = (name: string) => reader.locator(".guide-stage svg text").getByText(name, { exact: true }).first();
  await drawn("P1").waitFor();
  expect(await reader.getByRole("alert").count()).toBe(0);
  write("labs/curious.lab.ts", commit.replace('"P1", "P2"', '"Q1", "P2"'));
  await drawn("Q1").waitFor();
  expect(requests).toEqual([]);
});
