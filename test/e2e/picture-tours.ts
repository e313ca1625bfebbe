// Tours of the product, which follow the manual's steps and stop wherever it has a screenshot.
import { join } from "node:path";
import type { Browser, Frame, Locator, Page } from "playwright-core";
import { startPreviewServer } from "#programs/site/preview-server";
import { pick, reachFileDialog, runCommand, setTheme, uploadPdf, webviewFrame } from "#test/editor/drive";
import { writeFiles } from "#test/editor/session";
import { readAt, stageOf } from "#test/pages/guide/article-parts";
import { line, pasteReply } from "#test/pages/paper-parts";
import { Film } from "./film";
import { act, labFrame, node, openSidebar, outcome, row, transport, yourTurn } from "./panels";
import { chooseForRow, pasteIntoFocus } from "./planner";
import { standInPaper, standInRaft } from "./picture-paper";
import { openGuidePart, openPart, openSection } from "./path-bar";

interface Setup {
  readonly page: Page;
  readonly folder: string;
  readonly browser: Browser;
}

/** Yields each screenshot's name, with the page that shows it or with its film. */
type Stops = AsyncGenerator<readonly [name: string, shown: Page | Film]>;

const YEAR = new Date().getFullYear() + 1;
const SCHEDULE = `# Autumn ${YEAR}

| Date | Paper |
|---|---|
| 5 October ${YEAR} | MapReduce: Simplified Data Processing on Large Clusters |
| 12 October ${YEAR} | The Google File System |
| 19 October ${YEAR} | No meeting |
| 26 October ${YEAR} | The Part-Time Parliament |
| 2 November ${YEAR} | The Tail at Scale |

We also meet on 9 November ${YEAR} to read [the Raft paper](https://raft.github.io/raft.pdf).
`;

const ANSWER = `They may split the votes {{they divide the votes among themselves}}, so that neither reaches a majority and the term ends without a leader. Both then draw new timeouts, and are unlikely to tie again.

The cluster accepts no writes in the meantime, but nothing unsafe happens. The tie costs one more election {{An unlucky draw costs only another election}}.

Picture: none`;

const press = (within: Page | Frame | Locator, name: string): Promise<void> =>
  within.getByRole("button", { name }).first().click();

async function hideSidebar(page: Page): Promise<void> {
  if (await page.locator(".part.sidebar").isVisible())
    await runCommand(page, "View: Toggle Primary Side Bar Visibility");
}

async function clickRow(page: Page, name: string | RegExp): Promise<void> {
  await openSidebar(page);
  await row(page, name).click();
}

/** Chooses one of the folder's files in the open file dialog. */
async function chooseFile({ page, folder }: Setup, name: string): Promise<void> {
  await reachFileDialog(page);
  await pick(page, `${folder}/`, name);
}

async function* reading({ page, browser }: Setup): Stops {
  const paper = await standInRaft(browser);
  await setTheme(page, "Light Modern");
  await runCommand(page, "IDSRG Reader: Open Session…");
  await pick(page, "Raft");
  const reader = await webviewFrame(page, ".path-track");
  await openPart(reader, "Paper");
  await uploadPdf(page, () => press(reader, "Choose a PDF…"), "raft.pdf", paper);
  await reader.locator(".read-paper[aria-busy=false]").waitFor();
  await openSection(reader, "5.2");
  await reader.getByRole("switch", { name: "Rule: One vote per term" }).click();
  await reader.locator(".beside-picture").getByText("One election, two leaders").first().waitFor();
  yield ["reader", page];
  await reader.getByRole("switch", { name: "Rule: One vote per term" }).click();
  await hideSidebar(page);
  await line(reader, "To make that rare").selectText();
  await press(reader.getByRole("toolbar", { name: "Selection" }), "Ask");
  await reader.locator(".note-editor > textarea").fill("What if two servers draw the same timeout?");
  await page.keyboard.press("Enter");
  await pasteReply(reader, ANSWER);
  await reader.getByRole("link", { name: "They may split the votes" }).waitFor();
  await page.mouse.move(560, 2);
  await reader.getByRole("button", { name: "Undo" }).waitFor({ state: "hidden" });
  yield ["asking", page];
}

async function* article({ page }: Setup): Stops {
  await setTheme(page, "Light Modern");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.clock.install();
  await runCommand(page, "IDSRG Reader: Open Session…");
  await pick(page, "Archeology");
  const reader = await webviewFrame(page, ".path-track");
  await openGuidePart(reader);
  await openSidebar(page);
  await press(reader, "Tea, although");
  const rule = reader.locator(".body").getByRole("switch").first();
  await readAt(rule, 0.66);
  await stageOf(reader).getByRole("button", { name: "Replay" }).waitFor();
  const film = await Film.start(page);
  await film.hold(1500);
  await film.click(rule);
  await stageOf(reader).locator(".stage-sides").waitFor();
  await film.rollUntil(stageOf(reader).locator(".stage-headline.failure"));
  await page.clock.resume();
  // The picture makes room for the endings.
  await page.waitForTimeout(1500);
  await film.hold(5000);
  yield ["rule-off", film];
}

async function* pdf(setup: Setup): Stops {
  const { page, folder, browser } = setup;
  writeFiles(folder, { "stand-in.pdf": await standInPaper(browser, "sessions/classics/3-dynamo.md") });
  await setTheme(page, "Light Modern");
  await clickRow(page, "My papers");
  await clickRow(page, "Open a PDF");
  await chooseFile(setup, "stand-in.pdf");
  const paper = await webviewFrame(page, ".read-paper");
  await hideSidebar(page);
  await press(paper, "Contents: ");
  await paper.getByRole("tab", { name: "Ideas" }).click();
  await paper.locator(".read-ideas button").first().click();
  await paper.getByRole("dialog").locator(".idea-poster > svg").waitFor();
  await page.keyboard.press("Escape");
  await paper.locator(".cited-idea .idea-poster > svg").waitFor();
  yield ["ideas", page];
}

async function* simulations({ page }: Setup): Stops {
  await setTheme(page, "Dark Modern");
  await hideSidebar(page);
  await runCommand(page, "Simulation: Raft");
  const raft = await labFrame(page, "Raft");
  await raft.getByRole("button", { name: "Use the whole width" }).click();
  await yourTurn(raft);
  await press(raft, "Break it");
  await act(raft, node(raft, "S1"), "Crash S1");
  await outcome(raft)
    .getByText(/took over|has won term/)
    .first()
    .waitFor();
  if (await transport(raft, "Pause").isVisible()) await transport(raft, "Pause").click();
  yield ["simulator", page];
}

async function* history({ page }: Setup): Stops {
  await setTheme(page, "Dark Modern");
  await hideSidebar(page);
  await runCommand(page, "IDSRG: Check an Operation History…");
  await pick(page, "late-reader.edn");
  await (await webviewFrame(page, ".history h1")).getByText("These operations form a cycle").waitFor();
  yield ["history", page];
}

async function* group({ page, folder }: Setup): Stops {
  await setTheme(page, "Light Modern");
  await runCommand(page, "IDSRG: Schedule…");
  const planner = await webviewFrame(page, ".planner");
  await hideSidebar(page);
  await planner.getByLabel("Group", { exact: true }).fill("Systems Reading Group");
  await planner.getByLabel("Season", { exact: true }).fill(`Winter ${YEAR}`);
  for (const name of ["Raft", "Dynamo", "GFS", "Spark", "Chord"])
    await planner.getByRole("checkbox", { name }).first().check();
  await press(planner, "Time, place and website…");
  await planner.getByLabel("First meeting").fill(`${YEAR}-01-12`);
  await planner.getByLabel("Time", { exact: true }).fill("18:30");
  await press(planner, "Time, place and website…");
  await chooseForRow(planner, "Spark", "Skip this week");
  yield ["planner", page];
  await press(planner, "Save 5 meetings");
  await press(await webviewFrame(page, `h1:text-is("Schedule: Winter ${YEAR}")`), "Publish the website");
  await page.getByText("Nothing is uploaded").first().waitFor();
  await page.keyboard.press("Enter");
  await press(page, "Write the Website");
  await page.getByText("Wrote the website").first().waitFor();
  const server = await startPreviewServer(join(folder, "site"));
  try {
    const site = await page.context().newPage();
    await site.goto(server.url);
    yield ["website", site];
    await site.close();
  } finally {
    server.dispose();
  }
  await runCommand(page, "Notifications: Clear All Notifications");
  await runCommand(page, "View: Close All Editor Groups");
  await clickRow(page, /Session 1: .*(Raft|Understandable)/);
  const reader = await webviewFrame(page, ".session-notes");
  await hideSidebar(page);
  await runCommand(page, "Lead the Meeting");
  await press(reader, "Begin");
  await press(reader, "Overview");
  await reader
    .getByRole("button", { name: /^From the guide/ })
    .nth(1)
    .click();
  await reader.getByRole("button", { name: "Reveal" }).click();
  await reader.getByRole("textbox", { name: "Minutes" }).pressSequentially("To do: try this with five servers\n");
  yield ["meeting", page];
  await press(reader, "Overview");
  await press(reader, "Stop leading");
}

async function* importing({ page }: Setup): Stops {
  await setTheme(page, "Light Modern");
  await hideSidebar(page);
  await runCommand(page, "View: Close All Editor Groups");
  await runCommand(page, "IDSRG: Schedule…");
  // If an earlier tour has left a season in the folder, the picture needs a new one.
  const opened = await webviewFrame(page, ".planner");
  if (await opened.getByText("Everything is saved.").isVisible())
    for (const name of ["Time, place and website…", "Start another season"]) await press(opened, name);
  const planner = await webviewFrame(page, 'h1:text-is("New season")');
  await press(planner, "Paste or import…");
  await pasteIntoFocus(planner, SCHEDULE);
  await planner.locator(".with-source").waitFor();
  await planner.getByLabel("Group", { exact: true }).fill("Systems Reading Group");
  await planner.getByLabel("Group", { exact: true }).blur();
  yield ["import", page];
}

async function* writing({ page }: Setup): Stops {
  await setTheme(page, "Dark Modern");
  await hideSidebar(page);
  await runCommand(page, "IDSRG: Write a Simulation…");
  await pick(page, "New protocol");
  await page.getByText("Enter a name for the simulation").first().waitFor();
  await page.keyboard.type("Two-phase commit\n");
  await labFrame(page, "Two-phase commit");
  await runCommand(page, "Notifications: Clear All Notifications");
  yield ["own-simulation", page];
}

/** In order: the first picture shows a newcomer's tree, and a film stops the clock. */
export const tours = { reading, pdf, simulations, history, group, importing, writing, article };
