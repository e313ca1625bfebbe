// One pass through the README's first steps, from an empty window.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { pick, reachFileDialog, webviewFrame } from "../editor/drive";
import { writeFiles } from "../editor/session";
import { START_MS } from "../editor/timeouts";
import { limitPageLoads } from "../editor/visits";
import { stageOf } from "../pages/guide/article-parts";
import { ledger } from "../papers/ledger";
import { useSession } from "./fixture";
import { reload } from "./memory";
import { clearWorkbench, eventually, openSidebar, row, unfold } from "./panels";
import { chooseForRow } from "./planner";
import { standInRaft } from "./picture-paper";
import { openOverview, openStep } from "./path-bar";

// The empty window, the new group's folder, the preview of its website, and one reload.
limitPageLoads(5);

const session = useSession({ isEmptyWindow: true, context: { viewport: { width: 1440, height: 900 } } });

/** Puts a PDF in the home directory, and chooses it in the editor's file dialog. */
async function choosePdf(name: string, pdf: Uint8Array): Promise<void> {
  const { page, home } = session();
  const folder = writeFiles(join(home, "../Downloads"), { [name]: pdf });
  await reachFileDialog(page);
  await pick(page, `${folder}/`, name);
}

test("a first visit reads Raft's guide, crosses out a sentence and judges a change in one tab, and can be resumed", async () => {
  const { page, browser, shot, home } = session();
  await openSidebar(page);
  expect(await row(page, "Summer 2021").getAttribute("aria-expanded")).toBe("true");
  const start = await webviewFrame(page, ".start-season");
  await shot("path-start-here");
  await start.getByRole("link", { name: /Raft/ }).first().click();
  const reader = await webviewFrame(page, ".story-stage svg");
  expect(await page.locator(".tabs-container .tab").count()).toBe(1);

  const press = (label: string): Promise<void> => reader.locator(".path-forward", { hasText: label }).press("Enter");
  await press("Read on");
  await reader.locator(".prediction li button").first().click();
  await reader.locator(".prediction .right").first().waitFor();
  await shot("path-feedback");

  const rule = reader.locator(".body").getByRole("switch").first();
  await rule.click();
  await stageOf(reader).getByRole("button", { name: "In code" }).click();
  await stageOf(reader).locator("del").first().waitFor();
  await rule.click();

  const raft = await standInRaft(browser);
  await openStep(reader, /^The paper/);
  await page.locator(".part.sidebar").waitFor({ state: "hidden" });
  await reader.getByRole("button", { name: "Choose a PDF…" }).first().click();
  await choosePdf("raft.pdf", raft);
  await reader.locator(".read-paper[aria-busy=false]").waitFor();
  await reader.locator(".read-row", { hasText: "Leader election" }).click();
  await reader.getByRole("switch", { name: "Rule: One vote per term" }).click();
  await reader.locator(".beside-player").getByText("One election, two leaders").first().waitFor();

  await openStep(reader, "Think it over: question 1");
  await reader.getByRole("textbox", { name: "My answer" }).fill("A majority is not enough.");
  await press("Compare");
  await reader.getByText("Saved to your notes").waitFor();
  expect(readFileSync(join(home, "classics/1-raft.md"), "utf8")).toContain("A majority is not enough.");
  await page.locator(".statusbar-item", { hasText: "Saved in IDSRG Notes" }).waitFor();
  await openStep(reader, /^Think it over: question 2/);
  await reader.getByRole("button", { name: "It works" }).click();
  await reader.getByRole("heading", { name: "Not quite: it breaks." }).waitFor();

  await openOverview(reader);
  await openSidebar(page);
  await unfold(row(page, /^Consensus/));
  await row(page, /Raft.*in progress/).waitFor();
  await shot("path-overview");
  await resumePath(page);
});

/** Resumes the path from "Start here" with Ctrl+Enter, and then opens the guide from the sidebar. */
async function resumePath(page: Page): Promise<void> {
  await row(page, "Start here").click();
  await (await webviewFrame(page, ".start-feature")).getByRole("heading", { name: "Welcome back" }).click();
  await page.keyboard.press("ControlOrMeta+Enter");
  // The tab comes forward with the guide still on screen. Its bar changes with the step, and moves with the sidebar.
  await page.locator(".part.sidebar").waitFor({ state: "hidden" });
  const reader = await webviewFrame(page, ".path.open");
  await openStep(reader, "My brief");
  await openSidebar(page);
  const raft = row(page, /Raft.*in progress/);
  await raft.hover();
  await raft.getByRole("button", { name: "Read the Guide" }).click();
  await reader.locator("body:not(.on-path) .story-stage").waitFor();
}

test("a PDF of the reader's own is opened from the sidebar, highlighted and listed", async () => {
  const { page, home } = session();
  await clearWorkbench(page);
  await openSidebar(page);
  await row(page, "Open a PDF").click();
  await choosePdf("ledger.pdf", ledger());
  const paper = await webviewFrame(page, ".read-paper[aria-busy=false]");
  await paper.locator(".textLayer").getByText("Figure 8 shows the tower").dblclick();
  await paper.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Highlight" }).click();
  await eventually(() => existsSync(join(home, "pdfs/ledger.md"))).toBe(true);
  await openSidebar(page);
  await row(page, "The Ledger of the Lighthouse").waitFor();
});

const inGroup = (path: string): string => join(session().home, "..", "tuesday-papers", path);
const read = (path: string): string => readFileSync(inGroup(path), "utf8");
/** Waits as long as for a new workbench, because it follows the opening of a folder or a reload. */
const savedPlanner = () => webviewFrame(session().page, 'h1:text-is("Schedule: Winter 2037")', { timeout: START_MS });

test("six papers, weekly dates, a week off and a preview of the website take at most 20 actions", async () => {
  const { page, workbench, shot } = session();
  let actions = 0;
  const act = async (action: Promise<unknown>): Promise<void> => {
    await action;
    actions++;
  };
  await clearWorkbench(page);
  await openSidebar(page);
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
  await act((await savedPlanner()).getByRole("button", { name: "Publish the website" }).click());
  await page.getByText("Nothing is uploaded.").first().waitFor();
  await act(page.keyboard.press("Enter"));
  await act(page.getByRole("button", { name: "Write the Website" }).click());
  const opened = workbench.context.waitForEvent("page");
  await act(page.getByRole("button", { name: "Preview", exact: true }).click());
  const site = await opened;
  // The test editor forwards no ports, so the pages are read from disk.
  await site.waitForURL(/\/preview\/$/);
  await site.close();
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
  const { page, shot } = session();
  const before = await savedPlanner();
  await chooseForRow(before, "Raft", "Swap with the next meeting");
  await before.getByRole("button", { name: "Time, place and website…" }).click();
  await before.getByLabel("Room or call link").fill("Room 4");
  const raft = "sessions/winter-2037/1-raft.md";
  const byHand = `${read(raft).replace("readings:", "presenter: Ada # confirmed\nreadings:")}\nBring Figure 2.\n`;
  writeFileSync(inGroup(raft), byHand);
  await reload(page, "winter-2037");
  const after = await savedPlanner();
  await shot("replanned");
  await after.getByRole("button", { name: "Save changes" }).click();
  await after.getByText("Everything is saved.").waitFor();
  expect(read(raft)).toBe(byHand.replace("number: 1", "number: 2").replace("2037-01-06", "2037-01-13"));
  expect(read("sessions/winter-2037/season.md")).toContain('where: "Room 4"');
});
