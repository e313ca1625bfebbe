// Locators and actions for the sidebar and panels. They use accessible names where possible, so that a control without
// one fails a test.
import type { Frame, Locator, Page } from "playwright-core";
import { openPoint } from "./path-bar";
import { expect, vi } from "vitest";
import { openContainer, runById, webviewFrame } from "#test/editor/drive";
import { WAIT_MS } from "#test/editor/timeouts";
import { DISPLAY_NAME } from "#test/editor/vsix";

export const SESSION_2 = "What Archeology Can Teach Us about Distributed Systems";
export const PAXOS = "Paxos";

/** Waits for the extension's activity bar icon. Until it appears, the commands are missing from the palette too. */
export async function known(page: Page): Promise<void> {
  await page.locator(`.activitybar .action-label[aria-label^=${JSON.stringify(DISPLAY_NAME)}]`).waitFor();
}

/** How long the editor gets to react before an action is repeated. */
const PATIENCE_MS = 5000;

/** Unlike `eventually`, this also works in `beforeAll`. */
export async function repeatUntil(target: Locator, state: "attached" | "detached", action: () => Promise<void>) {
  for (let waited = PATIENCE_MS; ; waited += PATIENCE_MS) {
    await action();
    try {
      return await target.waitFor({ state, timeout: PATIENCE_MS });
    } catch (error) {
      if (waited >= WAIT_MS) throw error;
    }
  }
}

/** Closes all tabs and notifications, and waits until no closed panel can be mistaken for the next one. */
export async function clearWorkbench(page: Page): Promise<void> {
  const tabs = page.locator(".tabs-container .tab");
  // A test that failed may have left a quick pick open.
  const input = page.locator(".quick-input-box input");
  if (await input.isVisible()) await input.press("Escape");
  // "Start here" may still be opening.
  await repeatUntil(tabs.or(page.locator("iframe.webview")).first(), "detached", async () => {
    if ((await tabs.count()) > 0) await runById(page, "workbench.action.closeAllEditors");
  });
  await runById(page, "notifications.clearAll");
}

/** Returns the first sidebar row whose accessible name matches `name`. */
export function row(page: Page, name: string | RegExp): Locator {
  return page.locator(".part.sidebar").getByRole("treeitem", { name }).first();
}

/** Unfolds a row by means of `gesture`, which is repeated because a tree ignores it while it is being refreshed. */
export async function unfold(target: Locator, gesture = (): Promise<void> => target.click()): Promise<void> {
  const unfolded = target.and(target.page().locator("[aria-expanded=true]"));
  await target.waitFor();
  await repeatUntil(unfolded, "attached", async () => {
    if ((await unfolded.count()) === 0) await gesture();
  });
}

/** Chooses an item from a row's context menu. Returns the labels of all its items. */
export async function fromMenu(target: Locator, entry: string): Promise<readonly string[]> {
  const page = target.page();
  await target.click({ button: "right" });
  const item = page.getByRole("menuitem", { name: entry, exact: true });
  await item.waitFor();
  const all = await page.getByRole("menuitem").evaluateAll((items) => items.map((each) => each.textContent ?? ""));
  // A menu ignores clicks just after it opens.
  await item.hover();
  await page.locator(".action-item.focused", { has: item }).waitFor();
  await page.keyboard.press("Enter");
  await item.waitFor({ state: "detached" });
  return all;
}

/**
 * Chooses from a row's context menu until that takes effect, and returns the menu's labels. While a tree refreshes, as
 * ours do whenever the window regains the focus, the editor runs the command without its row.
 */
export async function chooseFromMenu(
  target: Locator,
  entry: string,
  isDone: () => Promise<boolean>,
): Promise<readonly string[]> {
  for (let timeout = WAIT_MS / 4; ; timeout *= 2) {
    const entries = await fromMenu(target, entry);
    try {
      await vi.waitUntil(isDone, { timeout, interval: 100 });
      return entries;
    } catch (error) {
      if (timeout >= WAIT_MS) throw error;
      console.warn(`Retrying "${entry}".`);
      await target.page().keyboard.press("Escape");
    }
  }
}

/** Opens the sidebar and waits for the sessions to appear. */
export async function openSidebar(page: Page): Promise<void> {
  // Clicking the icon of an open view container would close it. Its title appears before its rows do.
  const title = page.locator(".part.sidebar h2", { hasText: DISPLAY_NAME });
  if (!(await title.or(row(page, "Summer 2021")).first().isVisible())) await openContainer(page, DISPLAY_NAME);
  await row(page, "Summer 2021").waitFor();
}

/** Opens the sidebar and unfolds the Notes view, once there are notes. */
export async function openNotesView(page: Page): Promise<void> {
  await openSidebar(page);
  const header = page.locator(".part.sidebar .pane-header", { hasText: "Notes" }).first();
  // The view replaces its placeholder when the notes have been read.
  await eventually(async () => {
    if ((await header.getAttribute("aria-expanded")) === "false") await header.press("Enter");
    return row(page, /notes: \d/).isVisible();
  }).toBe(true);
}

/** Returns a session's frame once its script has run. */
export async function readerFrame(page: Page, title = SESSION_2): Promise<Frame> {
  const frame = await webviewFrame(page, `.masthead h1:text-is(${JSON.stringify(title)})`);
  await frame.locator(".session-notes").waitFor({ state: "attached" }); // the script creates the note slots
  return frame;
}

/** Returns a simulation's frame once the player has rendered. */
export async function labFrame(page: Page, title = PAXOS): Promise<Frame> {
  const frame = await webviewFrame(page, `.player h1:text-is(${JSON.stringify(title)})`);
  await frame.locator(".player > :is(.pictures, .tool-sheet)").waitFor();
  return frame;
}

/** The frame of the simulation beside a session's text. */
export const simulationBeside = (reader: Frame | Page): Locator => reader.locator(".simulation-beside");

/** Follows the link from a discussion point to the start of the second ballot in the two-presidents scenario. */
export async function openSecondBallot(reader: Frame): Promise<void> {
  const link = "a[data-lab=paxos][data-moment=second-ballot]";
  await openPoint(reader, (await reader.locator(`.point:has(${link})`).first().getAttribute("id"))!);
  await reader.locator(`.beside ${link}`).click();
}

export const stage = (lab: Frame): Locator => lab.getByRole("group", { name: "Nodes and messages" });
export const spaceTime = (lab: Frame): Locator => lab.getByRole("region", { name: "Space-time diagram" });
/** A node's button. With `standing`, it matches only while the node is up or down. */
export const node = (lab: Frame, name: string, standing: "up" | "down" | "" = ""): Locator =>
  stage(lab).getByRole("button", { name: new RegExp(`^Node ${name} ?, ${standing}`) });
/** The buttons of all nodes. */
export const nodes = (lab: Frame): Locator => stage(lab).getByRole("button", { name: /^Node / });
export const scrubber = (lab: Frame): Locator => lab.getByRole("slider", { name: "Position in the run" });
/** A key step's mark on the timeline. It is pointer-only; the keyboard uses N and P. */
export const moment = (lab: Frame, name: string): Locator =>
  lab.locator(`.timeline-mark[title*=${JSON.stringify(name)}]`);

/** A button of the bottom bar (Back, Step, Play, Pause, Undo, Start over), or a story's Next, Skip or Your turn. */
export const transport = (lab: Frame, name: string): Locator =>
  (["Next", "Skip", "Your turn"].includes(name)
    ? lab.locator(".story-card")
    : lab.getByRole("group", { name: "Transport" })
  ).getByRole("button", { name, exact: true });

export async function setSpeed(lab: Pick<Frame, "getByRole">, speed: number): Promise<void> {
  const button = (await options(lab)).getByRole("button", { name: /^Speed/ });
  await button.click();
  await lab.getByRole("menuitem", { name: `${speed}×`, exact: true }).click();
  await button.press("Escape");
}

/** The player's caption, optionally only while it is of one kind. */
export const caption = (lab: Frame, kind?: "poster" | "answer" | "violation" | "conclusion"): Locator =>
  lab.locator(kind ? `.caption.is-${kind}` : ".caption");

/** Leaves the poster, if it is shown, for the scenario's first state. */
export async function leavePoster(lab: Frame): Promise<void> {
  if ((await caption(lab, "poster").count()) > 0) await lab.locator(".player").press("ArrowRight");
  await caption(lab, "poster").waitFor({ state: "detached" });
}

/** Hands the run over to the user, unless that has happened already. */
export async function yourTurn(lab: Frame): Promise<void> {
  await lab.locator(".player").waitFor();
  if ((await lab.locator(".player.turn").count()) === 0) await transport(lab, "Your turn").click();
  await lab.locator(".player.turn").waitFor();
}

export const situation = (lab: Frame): Locator => outcome(lab).locator("[aria-live] > p").last();

/** The hint or the verdict on the user's attempt, with its buttons. */
export const outcome = (lab: Frame): Locator => lab.getByRole("region", { name: "Your attempt" });

/** Chooses a move from the menu of a node, link or message. In a turn, a plain click would make a move itself. */
export async function act(lab: Frame, subject: Locator, move: string | RegExp): Promise<void> {
  await subject.click({ modifiers: ["Shift"] });
  await lab.getByRole("menuitem", { name: move }).first().click();
}

/** Pauses a turn at the state just after the user's latest move, however far it has run since. */
export async function pauseAtMove(lab: Frame): Promise<void> {
  await (await sidePanel(lab, "The run so far")).locator(".is-move button").last().click();
  await closeSidePanel(lab);
  await transport(lab, "Play").waitFor();
}

/** Opens the ⋯ menu and returns it. */
export async function options(lab: Pick<Frame, "getByRole">): Promise<Locator> {
  const button = lab.getByRole("button", { name: "Options", exact: true });
  if ((await button.getAttribute("aria-expanded")) === "false") await button.click();
  return lab.getByRole("group", { name: "Options" });
}

/** Shows the controls that a lesson withholds, as a reader would. Does nothing if they are shown already. */
export async function showAllControls(lab: Pick<Frame, "getByRole" | "locator">): Promise<void> {
  const player = lab.locator(".player:not(#first-paint *)").last();
  if ((await player.getAttribute("data-controls")) === "all") return;
  await (await options(lab)).getByRole("button", { name: "Show all controls" }).click();
}

export const toolSheet = (lab: Frame, name: string): Locator => lab.getByRole("region", { name, exact: true });

async function toolItems(lab: Frame): Promise<Locator> {
  const menu = lab.getByRole("menu", { name: "Tools" });
  if (!(await menu.isVisible())) {
    await showAllControls(lab);
    await scenarioButton(lab).click();
    await lab.getByRole("menuitem", { name: "Tools…" }).click();
    await menu.waitFor();
  }
  return menu.getByRole("menuitem").filter({ hasNotText: "‹ Back" });
}

/** Opens an item of Runs → Tools… and returns its contents. */
export async function tool(lab: Frame, name: string): Promise<Locator> {
  await (await toolItems(lab)).filter({ hasText: name }).click();
  return toolSheet(lab, name);
}

/** Opens every tool in turn, then “About this simulation”, and yields each name. Closes the last one. */
export async function* everyTool(lab: Frame): AsyncGenerator<string> {
  for (const name of await (await toolItems(lab)).filter({ hasNotText: "The run so far" }).allTextContents()) {
    await tool(lab, name);
    yield name;
  }
  const about = "About this simulation";
  await (await options(lab)).getByRole("button", { name: about }).click();
  yield about;
  await lab.getByRole("button", { name: "Close", exact: true }).click();
}

export async function showDiagram(lab: Frame): Promise<void> {
  await (await options(lab)).getByRole("button", { name: "Diagram" }).click();
  await lab.getByRole("menuitemcheckbox", { name: "Space-time diagram", checked: false }).click();
  await lab.page().keyboard.press("Escape");
  await spaceTime(lab).waitFor();
}

export const sideNames = ["Rules", "The run so far"] as const;

/** Shows one of the side panel's pages and returns it. */
export async function sidePanel(lab: Frame, name: (typeof sideNames)[number]): Promise<Locator> {
  const panel = lab.getByRole("region", { name, exact: true });
  await lab.locator(".player > .controls").waitFor();
  if (await panel.isVisible()) return panel;
  // In a tab of its own, the rules may have a button.
  const way = lab.locator(".rules-toggle");
  if (name !== "Rules") await tool(lab, name);
  else if ((await way.count()) > 0) await way.click();
  else await (await options(lab)).getByRole("button", { name, exact: true }).click();
  return panel;
}

/** Beside a text, the side panel covers that text until it is closed. */
export const closeSidePanel = (lab: Frame): Promise<void> => lab.locator(".side-panel > .icon-button").click();

/** Returns a rule's row. */
export const rule = async (lab: Frame, id: string): Promise<Locator> =>
  (await sidePanel(lab, "Rules")).locator(`[data-rule="${id}"]`);

/** Asks the checker for a run that fails without a rule. */
export async function breakRule(lab: Frame, id: string): Promise<void> {
  const item = await rule(lab, id);
  await item.locator("summary").first().click();
  await item.getByRole("button", { name: "Watch it fail" }).click();
}

/** The title of the story on screen. */
export const runName = (lab: Pick<Frame, "locator">): Locator => lab.locator(".run-name");

export const scenarioButton = (lab: Frame): Locator => lab.getByRole("button", { name: "Runs", exact: true });

export async function chooseScenario(lab: Frame, title: string): Promise<void> {
  await showAllControls(lab);
  await scenarioButton(lab).click();
  const item = lab.getByRole("menuitem", { name: title, exact: true });
  await lab.getByRole("menu", { name: "Runs" }).waitFor();
  const more = lab.getByRole("menuitem", { name: /more runs…$/ });
  if ((await item.count()) === 0 && (await more.count()) > 0) await more.click();
  if ((await item.count()) > 0) return item.click();
  await lab.page().keyboard.press("Escape");
  await (await options(lab)).getByRole("button", { name: "About this simulation" }).click();
  await toolSheet(lab, "About this simulation").getByText(title, { exact: true }).click();
}

/** Returns the current step; 0 is the start. */
export async function cursor(lab: Frame): Promise<number> {
  return Number(await lab.locator(".player").getAttribute("data-step"));
}

export async function expectCursor(lab: Frame, step: number): Promise<void> {
  await expect.poll(() => cursor(lab), { timeout: WAIT_MS }).toBe(step);
}

/** Polls `read` until the matcher passes. Webviews update asynchronously, so a single read is never reliable. */
export function eventually<T>(read: () => Promise<T> | T, what?: string): ReturnType<typeof expect.poll<T>> {
  return expect.poll(read, { timeout: WAIT_MS, ...(what === undefined ? {} : { message: what }) });
}

export interface Standing {
  /** The first visible block of the text, and the viewport's offset into it. */
  readonly block: number;
  readonly offset: number;
}

/** Returns the scroll position in a session's text. */
export function standing(reader: Frame): Promise<Standing> {
  return reader.evaluate(() => {
    const blocks = [...document.querySelectorAll<HTMLElement>("[data-block]")];
    const first = blocks.find((block) => block.getBoundingClientRect().bottom > 0);
    return { block: Number(first?.dataset["block"] ?? -1), offset: -(first?.getBoundingClientRect().top ?? 0) };
  });
}

/** Scrolls a session's text, which must have the focus. */
export async function scrollText(reader: Frame, offset: number): Promise<void> {
  // Until there is user input, the page returns to its restored position whenever its layout changes.
  await reader.page().keyboard.press("Shift");
  await reader.evaluate(async (top) => {
    await document.fonts.ready;
    window.scrollTo({ top, behavior: "instant" });
  }, offset);
}

export const takeControls = (page: Page | Frame): Promise<void> =>
  page.getByRole("button", { name: "Take the controls" }).click();

/** Closes the reader's run. */
export const followText = (page: Page | Frame): Promise<void> =>
  page.locator(".pane-switch", { hasText: "Close" }).click();

export const resumeRun = (page: Page | Frame): Promise<void> =>
  page.locator(".pane-switch", { hasText: "Resume" }).click();
