// The README's first steps, and the tasks after them, from an empty window with default settings on a small laptop. The
// same steps run in the desktop editor (`npm test -- desktop`).
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";
import { expect, inject, test } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { pick, reachFileDialog, runCommand, uploadPdf, webviewFrame } from "#test/editor/drive";
import { writeFiles } from "#test/editor/session";
import { UNATTENDED } from "#test/editor/settings";
import { START_MS } from "#test/editor/timeouts";
import { step } from "#test/editor/step";
import { readAt, stageOf, untilStaged } from "#test/pages/guide/article-parts";
import { finishedText } from "#test/pages/paper-parts";
import { ledger } from "#test/support/papers/ledger";
import { useSession } from "./fixture";
import {
  clearWorkbench,
  eventually,
  followText,
  openSidebar,
  repeatUntil,
  row,
  simulationBeside,
  unfold,
} from "./panels";
import { chooseForRow } from "./planner";
import { standInPaxos, standInRaft } from "./picture-paper";
import { openGuidePart, openPart, openRow, openSection } from "./path-bar";

const session = useSession({ settings: UNATTENDED, viewport: { width: 1280, height: 720 } });

/** Puts a PDF in the home directory, and chooses it in the editor's file dialog. */
async function choosePdf(name: string, pdf: Uint8Array): Promise<void> {
  const { page, home } = session();
  const folder = writeFiles(join(home, "../Downloads"), { [name]: pdf });
  await reachFileDialog(page);
  await pick(page, `${folder}/`, name);
}

test("a first visit opens a session, crosses out a rule, writes a note, runs the simulation and opens the paper", async () => {
  const { page, shot, home } = session();
  const tabs = page.locator(".tabs-container .tab");
  const isWelcome = /Welcome|Walkthrough/;
  await tabs.filter({ hasText: isWelcome }).waitFor();
  await openSidebar(page);
  expect(await row(page, "Summer 2021").getAttribute("aria-expanded")).toBe("true");
  await row(page, "Start here").click();
  const start = await webviewFrame(page, ".start-here");
  await start.getByRole("switch").click();
  await start.getByText("Both tea and coffee are chosen", { exact: true }).waitFor();
  expect(await start.locator(".stage-picture").textContent(), "both ballots have succeeded").not.toContain("needs 2");
  expect(await start.locator('a[title^="command:"]').count(), "tooltips that show an internal address").toBe(0);
  await shot("path-start-here");
  await start.getByRole("link", { name: "Start with Paxos" }).click();
  const reader = await webviewFrame(page, ".guide-stage svg");
  await eventually(() => tabs.filter({ hasNotText: isWelcome }).count()).toBe(1);
  await row(page, /^Session 2:/).click();

  await reader.getByRole("button", { name: /Tea, although/ }).click();
  await reader.getByRole("switch", { name: /A leader that hears of an earlier vote/ }).click();
  await stageOf(reader).locator(".stage-headline.failure").waitFor({ timeout: START_MS });

  await reader.getByText("Rome cannot tell whether").dblclick({ position: { x: 70, y: 10 } });
  await reader.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Note" }).click();
  await reader.getByRole("textbox", { name: "Note on this passage" }).fill("So it plays safe.");
  await reader.getByRole("button", { name: "Done", exact: true }).click();
  const saved = () => readFileSync(join(home, "summer-2021/2-part-time-parliament.md"), "utf8");
  await eventually(saved).toContain("So it plays safe.");

  await reader
    .getByText("Rome cannot tell whether")
    .first()
    .dblclick({ position: { x: 10, y: 10 } });
  await reader.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Ask" }).click();
  await reader
    .getByRole("textbox", { name: "Question on this passage" })
    .fill("Why copy a vote from an earlier ballot?");
  await page.keyboard.press("Enter");
  await reader.getByRole("region", { name: "Related" }).waitFor();
  await reader.getByRole("button", { name: "Copy the request" }).waitFor();
  await shot("asked");
  await reader.getByRole("button", { name: "Close the answer" }).click();

  await page.keyboard.press("F1");
  await page.locator(".quick-input-box input").pressSequentially("simulation paxos");
  await page.locator(".quick-input-list .focused", { hasText: "2. Paxos" }).waitFor();
  await page.keyboard.press("Enter");
  await simulationBeside(reader).getByRole("button", { name: "Invent it" }).waitFor();
  await reader.locator(".entry.is-running").waitFor();
  await reader.getByRole("button", { name: "Back to where you were" }).click();

  await openPart(reader, "Paper");
  await reader.getByRole("button", { name: "Get the paper" }).first().waitFor();
  await choosePaper(reader, "paxos.pdf", await standInPaxos(await sharedBrowser()));
  await openSection(reader, "2.1");
  await reader
    .getByRole("switch", { name: /^Rule: / })
    .first()
    .waitFor();
  await runCommand(page, "View: Close Editor");
});

async function choosePaper(reader: Frame, name: string, pdf: Uint8Array): Promise<void> {
  const button = reader.getByRole("button", { name: "Choose a PDF…" }).first();
  await button.waitFor();
  if (inject("isDesktop")) await button.click().then(() => choosePdf(name, pdf));
  else await uploadPdf(reader.page(), () => button.click(), name, pdf);
  await reader.locator(".read-paper[aria-busy=false]").waitFor();
}

test("Raft's guide, paper, simulation and questions are read in one tab, and can be resumed", async () => {
  const { page, shot, home } = session();
  await runCommand(page, "IDSRG Reader: Open Session…");
  await pick(page, "Raft");
  const reader = await webviewFrame(page, ".guide-stage svg");
  const press = (label: string): Promise<void> => reader.locator(".path-forward", { hasText: label }).press("Enter");
  await press("Read on");
  await reader.locator(".prediction li button").first().click();
  await reader.locator(".prediction .right").first().waitFor();
  await shot("path-feedback");

  const rule = reader.locator(".body").getByRole("switch").first();
  await rule.click();
  await stageOf(reader).getByRole("button", { name: "In code" }).click();
  await stageOf(reader).locator("pre mark").first().waitFor();
  await shot("crossed-out");
  await expectSideBySide(reader);
  await rule.click();
  await dragCrash(reader);

  const raft = await standInRaft(await sharedBrowser());
  await openPart(reader, "Paper");
  await choosePaper(reader, "raft.pdf", raft);
  await openSection(reader, "5.2");
  await reader.getByRole("switch", { name: "Rule: One vote per term" }).click();
  await reader.locator(".beside-picture").getByText("One election, two leaders").first().waitFor();
  expect(await page.locator(".part.sidebar").isVisible(), "the sidebar stays beside a PDF").toBe(true);
  await shot("paper-rule");
  await playActs(reader);

  await openRow(reader, "question 1");
  await reader.getByRole("textbox", { name: "My answer" }).fill("A majority is not enough.");
  await reader.getByRole("button", { name: "Show our answer" }).click();
  await reader.getByText("Saved to your notes").waitFor();
  expect(readFileSync(join(home, "classics/1-raft.md"), "utf8")).toContain("A majority is not enough.");
  await page.locator(".statusbar-item", { hasText: "Saved in IDSRG Notes" }).waitFor();
  await openRow(reader, "question 2");
  await reader.getByRole("button", { name: "It works" }).click();
  await reader.getByRole("heading", { name: "Not quite: it breaks." }).waitFor();
  await shot("verdict");

  await openGuidePart(reader);
  await openSidebar(page);
  await row(page, /^Continue, Raft/).waitFor();
  await shot("path-guide");
  await resumePath(page);
});

async function expectSideBySide(reader: Frame): Promise<void> {
  expect(await reader.page().locator(".part.sidebar").isVisible(), "the sidebar is open").toBe(true);
  const text = await reader.locator(".body").getByRole("switch").first().boundingBox();
  const picture = await stageOf(reader).boundingBox();
  expect(picture?.x, "the simulation's left edge").toBeGreaterThanOrEqual(text ? text.x + text.width : Infinity);
}

/** Drags S1's crash to each end of its strip, where the run ends differently. */
async function dragCrash(reader: Frame): Promise<void> {
  const { page, shot } = session();
  const headline = "Whenever S1 crashes, no promise is broken";
  await readAt(reader.getByText("Drag S1"), 0.1);
  await untilStaged(reader, headline);
  const strip = stageOf(reader).locator(".chart-slider");
  const outcome = () => strip.getByRole("slider").getAttribute("aria-valuetext");
  await strip.hover();
  const { x, y, width, height } = (await strip.boundingBox())!;
  await page.mouse.down();
  await page.mouse.move(x + 1, y + height / 2, { steps: 4 });
  await eventually(outcome).toMatch(/stranded/);
  await page.mouse.move(x + width - 1, y + height / 2, { steps: 4 });
  await page.mouse.up();
  await eventually(outcome).toMatch(/promised, and kept/);
  await shot("dragged");
}

/** Opens Raft from the palette, beside the paper, and takes a turn in each of its acts. */
async function playActs(reader: Frame): Promise<void> {
  const { page, shot } = session();
  await page.keyboard.press("F1");
  await page.locator(".quick-input-box input").pressSequentially("raft");
  await page.locator(".quick-input-list .focused", { hasText: "Simulation: Raft" }).waitFor();
  await page.keyboard.press("Enter");
  const pane = simulationBeside(reader);
  const press = (name: string | RegExp): Promise<void> => pane.getByRole("button", { name }).first().click();
  // The palette opens the lesson, whatever the paper's picture showed.
  await pane.locator(".acts [aria-current]", { hasText: "Make it work" }).waitFor();
  expect(await reader.locator(".pdfViewer").first().isVisible(), "the paper stays in view").toBe(true);
  await shot("make-it-work");
  await press("Break it");
  await press(/^Node S1 ?, up/);
  await pane.getByRole("button", { name: /^Node S1 ?, down/ }).waitFor();
  await press("Invent it");
  await press("Attack my design");
  await press("Skip to the end");
  await pane.getByRole("region", { name: "Result" }).waitFor();
  await shot("invent-it");
  await followText(reader);
  await pane.waitFor({ state: "detached" });
}

/** Resumes the path from "Start here" with Ctrl+Enter, and then opens the guide from the sidebar. */
async function resumePath(page: Page): Promise<void> {
  await row(page, "Start here").click();
  await (await webviewFrame(page, ".start-here")).getByRole("heading", { name: "Welcome back" }).click();
  await page.keyboard.press("ControlOrMeta+Enter");
  const reader = await webviewFrame(page, ".path-track > .to-guide[aria-current]");
  await openPart(reader, "Notes");
  await openSidebar(page);
  const library = row(page, /^Library/);
  await unfold(library, () => library.locator(".monaco-tl-twistie").click());
  await unfold(row(page, /^Consensus/));
  const raft = row(page, /^Raft.*(min left|at §)/);
  await unfold(raft, () => raft.locator(".monaco-tl-twistie").click());
  await eventually(() => row(page, /^Notes/).getAttribute("aria-selected"), "the tree shows the place").toBe("true");
  await row(page, /^Guide/).click();
  await reader.locator("body:not(.on-path) .guide-stage").waitFor();
  await row(page, /^Guide/)
    .and(page.locator("[aria-selected=true]"))
    .waitFor();
}

/** The tree renders only the rows that fit, so this folds those that an earlier test left open. */
async function showLastRows(page: Page): Promise<void> {
  await openSidebar(page);
  const unfolded = row(page, /^Library/).and(page.locator("[aria-expanded=true]"));
  await repeatUntil(row(page, "Start a group"), "attached", async () => {
    if ((await unfolded.count()) > 0) await unfolded.locator(".monaco-tl-twistie").click();
  });
}

test("a PDF of the reader's own is opened from the sidebar, zoomed, annotated and listed", async () => {
  const { page, home, shot } = session();
  await clearWorkbench(page);
  await showLastRows(page);
  await unfold(row(page, "My papers"));
  await row(page, "Open a PDF").click();
  await choosePdf("ledger.pdf", ledger());
  await page.getByRole("button", { name: "Make Default" }).click();
  const paper = await webviewFrame(page, ".read-paper[aria-busy=false]");
  const line = paper
    .locator(finishedText)
    .getByText(/^Nothing that was written/)
    .first();
  await step("the zoom keys zoom the paper, and not the window", async () => {
    const width = async () => (await paper.locator(".pdfViewer .page").first().boundingBox())?.width ?? NaN;
    await line.click();
    const fitted = await width();
    await page.keyboard.press("ControlOrMeta+Equal");
    await eventually(width).toBeGreaterThan(fitted * 1.05);
    await shot("zoomed");
    expect(await page.evaluate(() => innerWidth)).toBe(1280);
    await page.keyboard.press("ControlOrMeta+Digit0");
    await eventually(width).toBeCloseTo(fitted, -1);
    await page.keyboard.press("ControlOrMeta+Minus");
    await eventually(width).toBeLessThan(fitted * 0.95);
  });
  await step("a word is copied, pasted into a note, and the second paste is undone", async () => {
    await line.dblclick({ position: { x: 5, y: 5 } });
    await page.keyboard.press("ControlOrMeta+c");
    await paper.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Note" }).click();
    const note = paper.getByRole("textbox", { name: "Note on this passage" });
    // A double click on Windows also selects the next space.
    const typed = async () => (await note.inputValue()).replaceAll(/\s/g, "");
    for (const [key, text] of [
      ["v", "Nothing"],
      ["v", "NothingNothing"],
      ["z", "Nothing"],
    ]) {
      await note.press(`ControlOrMeta+${key}`);
      await eventually(typed).toBe(text);
    }
    await note.press("ControlOrMeta+Enter");
    const file = join(home, "pdfs/The Ledger of the Lighthouse.md");
    await eventually(() => existsSync(file) && readFileSync(file, "utf8")).toMatch(/^Nothing ?$/m);
    await shot("note");
  });
  await openSidebar(page);
  await row(page, "The Ledger of the Lighthouse").waitFor();
});

const inGroup = (path: string): string => join(session().home, "..", "tuesday-papers", path);
const read = (path: string): string => readFileSync(inGroup(path), "utf8");
/** Waits as long as for a new workbench, because it follows the opening of a folder or a reload. */
const savedPlanner = () => webviewFrame(session().page, 'h1:text-is("Schedule: Winter 2037")', { timeout: START_MS });

const publish = async () => (await savedPlanner()).getByRole("button", { name: "Publish the website" }).click();

test("six papers, weekly dates, a week off and a preview of the website take at most 20 actions", async () => {
  const { page, shot, urlOpenedBy } = session();
  let actions = 0;
  const act = async (action: Promise<unknown>): Promise<void> => {
    await action;
    actions++;
  };
  await clearWorkbench(page);
  await showLastRows(page);
  await act(row(page, "Start a group").click());
  const planner = await webviewFrame(page, ".planner");
  await act(planner.getByLabel("Group", { exact: true }).fill("Tuesday Papers"));
  await act(planner.getByLabel("Season", { exact: true }).fill("Winter 2037"));
  for (const name of ["Raft", "Dynamo", "f4"]) await act(planner.getByRole("checkbox", { name }).check());
  const pasted = "The Google File System\nhttps://example.org/osdi12-final-16.pdf\nThe Tail at Scale";
  await act(planner.getByLabel("Titles or links").fill(pasted));
  await act(planner.getByRole("button", { name: "Add three papers" }).click());
  await act(planner.getByRole("button", { name: "Time, place and website…" }).click());
  await act(planner.getByLabel("First meeting").fill("2037-01-06"));
  await act(planner.getByLabel("Time", { exact: true }).fill("18:30"));
  await act(planner.getByLabel("Time zone").selectOption("Europe/Berlin"));
  await act(planner.getByRole("button", { name: "Actions for GFS" }).click());
  await act(planner.getByRole("menuitem", { name: "Skip this week" }).click());
  await act(planner.getByLabel("Members send questions to").fill("papers@example.org"));
  await shot("planned");
  await act(planner.getByRole("button", { name: "Save 6 meetings" }).click());
  // The new folder opens in Restricted Mode, and has no code that would need trust.
  await act(publish());
  await page.getByText("Nothing is uploaded").first().waitFor();
  await act(page.keyboard.press("Enter"));
  await act(page.getByRole("button", { name: "Write the Website" }).click());
  const preview = page.getByRole("button", { name: "Preview", exact: true });
  expect(await urlOpenedBy(() => act(preview.click()))).toMatch(/\/preview\/$/);
  await shot("published");
  // The test editor forwards no ports, so the pages are read from disk.
  expect(read("site/index.html")).toMatch(/Tuesday Papers[^]*No meeting[^]*Spanner[^]*The Tail at Scale/);

  expect(actions).toBeLessThanOrEqual(20);
  expect(await page.getByRole("tab", { name: /\.md/ }).count(), "open source files").toBe(0);
  const pages = readdirSync(inGroup("site/sessions/winter-2037")).filter((name) => name.endsWith(".html"));
  expect(pages.length).toBeGreaterThanOrEqual(6);
  for (const name of pages)
    expect(read(`site/sessions/winter-2037/${name}`)).not.toMatch(/title of the paper|First Author|not yet known/);
  expect(
    read("site/sessions/winter-2037/calendar.ics")
      .match(/(?<=^DTSTART:2037)\d+(?=T173000Z)/gm)
      ?.join(" "),
  ).toBe("0106 0113 0120 0203 0210 0217");
  expect(read("sessions/winter-2037/season.md")).toMatch(/^uid: "winter-2037-\w{16}"$/m);
});

test("unsaved edits survive a reload, and saving keeps what was written in a file meanwhile", async () => {
  const { reload, shot } = session();
  const before = await savedPlanner();
  await chooseForRow(before, "Raft", "Swap with the next meeting");
  await before.getByRole("button", { name: "Time, place and website…" }).click();
  await before.getByLabel("Room", { exact: true }).fill("Room 4");
  const raft = "sessions/winter-2037/1-raft.md";
  const byHand = `${read(raft).replace("readings:", "presenter: Ada # confirmed\nreadings:")}\nBring Figure 2.\n`;
  writeFileSync(inGroup(raft), byHand);
  await reload("winter-2037");
  const after = await savedPlanner();
  await shot("replanned");
  await after.getByRole("button", { name: "Save changes" }).click();
  await after.getByText("Everything is saved.").waitFor();
  expect(read(raft)).toBe(byHand.replace("number: 1", "number: 2").replace("2037-01-06", "2037-01-13"));
  expect(read("sessions/winter-2037/season.md")).toContain('where: "Room 4"');
});
