// A reader follows a link into a run, takes it over, and finds everything as it was after a reload.
import type { Frame, Page } from "playwright-core";
import { expect, test } from "vitest";
import { openGuidePart, openPart } from "#test/e2e/path-bar";
import {
  act,
  closeSidePanel,
  cursor,
  eventually,
  expectCursor,
  moment,
  node,
  openSecondBallot,
  pauseAtMove,
  scrubber,
  showDiagram,
  situation,
  stage,
  standing,
  type Standing,
  sidePanel,
  transport,
} from "#test/e2e/panels";
import { lighthouseText } from "../lighthouse";
import { labIn, notesFile, openWorkspace, type Workspace } from "./workspace";

const NOTE = "Chubby's authors found the *master lease* the harder part.";

/** Checks that the link in the text has led to a key step of the run, and returns that step. */
async function expectKeyStep(lab: Frame): Promise<number> {
  await moment(lab, "The second ballot starts").and(lab.locator("[aria-current=step]")).waitFor();
  const there = await cursor(lab);
  expect(there).toBeGreaterThan(0);
  await eventually(() => scrubber(lab).getAttribute("aria-valuetext")).toMatch(
    new RegExp(`^Step ${there} of \\d+, .* B wants β, and opens ballot 2`),
  );
  await lab
    .locator("[aria-live=polite]")
    .filter({ hasText: `Step ${there} of` })
    .waitFor({ state: "attached" });
  await lab.getByRole("button", { name: /^Node B ?, up, leader/ }).waitFor();
  await stage(lab)
    .getByRole("button", { name: /^Message NextBallot/ })
    .first()
    .waitFor();
  await showDiagram(lab);
  return there;
}

/** Crashes one node by mouse, which starts the user's turn, and another by keyboard. */
async function crashTwo(page: Page, lab: Frame, there: number): Promise<void> {
  await node(lab, "A").click();
  await lab
    .getByRole("menu", { name: "Node A" })
    .getByRole("menuitem", { name: /^Crash [AB]/ })
    .click();
  await node(lab, "A", "down").waitFor();
  await pauseAtMove(lab);
  await expectCursor(lab, there + 1);
  await node(lab, "B").focus();
  await page.keyboard.press("Shift+Enter");
  const crash = lab.getByRole("menu", { name: "Node B" }).getByRole("menuitem", { name: /^Crash [AB]/ });
  while (!(await crash.evaluate((item) => item === document.activeElement))) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await node(lab, "B", "down").waitFor();
  await pauseAtMove(lab);
  await expectCursor(lab, there + 2);
}

async function expectMoves(lab: Frame): Promise<void> {
  expect(await (await sidePanel(lab, "The run so far")).locator(".is-move").allTextContents()).toEqual([
    "You: Crash A",
    "You: Restart A",
  ]);
  await closeSidePanel(lab);
}

/** Steps back and makes another move, which replaces the second crash. */
async function forkAgain(lab: Frame, there: number): Promise<void> {
  await transport(lab, "Back").click();
  await expectCursor(lab, there + 1);
  await act(lab, node(lab, "A"), /^Restart A/);
  await pauseAtMove(lab);
  await expectCursor(lab, there + 2);
  await expectMoves(lab);
}

/** Adds a note to a point and returns the text of the notes file. */
async function writeNote({ editor, read }: Workspace, reader: Frame): Promise<string> {
  await reader.getByRole("button", { name: "Add note on point own.lamp.2" }).click();
  await reader.getByRole("textbox", { name: "Note on this point" }).fill(NOTE);
  await reader.getByRole("button", { name: "Done", exact: true }).click();
  await reader.getByRole("article", { name: "Your note" }).getByText("authors found the master lease").waitFor();
  await editor.settled();
  const written = read(notesFile);
  expect(written).toContain(NOTE);
  expect(written).toMatch(/^\*\*Note\*\* on \[.+\]\(point:own\.lamp\.2\) \^n-/m);
  return written;
}

/** Checks that the turn and its moves were restored after the reload. */
async function expectRun(lab: Frame, there: number): Promise<void> {
  await expectCursor(lab, there + 2);
  await situation(lab).waitFor();
  expect(await lab.getByRole("alert").count()).toBe(0);
  expect(await lab.locator(".player.turn").getAttribute("aria-label")).toContain("Two presidents, no progress");
  await expectMoves(lab);
  await transport(lab, "Back").click();
  await node(lab, "A", "down").waitFor();
}

/** Checks that the note was restored, and the scroll position to within a few pixels. */
async function expectReading(reader: Frame, before: Standing): Promise<void> {
  await eventually(async () => (await standing(reader)).block).toBe(before.block);
  await eventually(async () => Math.abs((await standing(reader)).offset - before.offset)).toBeLessThan(4);
  await openPart(reader, "Discussion");
  await reader.getByRole("article", { name: "Your note" }).getByText("authors found the master lease").waitFor();
}

/** Checks that a restored turn is still persisted, up to a move made just before the next reload. */
async function compareAndReload({ editor, window }: Workspace): Promise<void> {
  const before = await labIn(window);
  await transport(before, "Undo").click();
  await act(before, node(before, "B"), "Crash");
  await pauseAtMove(before);
  const moved = await cursor(before);
  // Unlike the state just after the move, these are saved only once the run is paused.
  for (const ahead of [1, 2]) {
    await transport(before, "Step").click();
    await expectCursor(before, moved + ahead);
  }
  const step = moved + 2;
  await before.page().keyboard.press("c");
  await before.getByRole("group", { name: "Two runs compared" }).waitFor();
  await editor.settled();
  await window.reload();
  const lab = await window.frameWith(".player [aria-label='Two runs compared']");
  await expectCursor(lab, step);
  await lab.getByRole("button", { name: "End comparison" }).click();
  await node(lab, "B", "down").waitFor();
  expect(await lab.getByRole("alert").count()).toBe(0);
}

test("a user reads, opens and forks a run and writes a note, and everything is restored after a reload", async () => {
  const viewport = { width: 800, height: 950 };
  const workspace = await openWorkspace({ "sessions/coast/1-lamp.md": lighthouseText }, { guides: "none", viewport });
  const { editor, window, read } = workspace;
  const reader = (await window.openSession("own")).page.mainFrame();
  await openSecondBallot(reader);
  const lab = await labIn(window);
  const there = await expectKeyStep(lab);
  await crashTwo(lab.page(), lab, there);
  await forkAgain(lab, there);
  const written = await writeNote(workspace, reader);
  await openGuidePart(reader);
  await reader
    .locator(".body p[data-block]")
    .nth(2)
    .evaluate((paragraph) => scrollBy(0, paragraph.getBoundingClientRect().top + 21));
  await editor.settled();
  const before = await standing(reader);
  expect(before.offset).toBeCloseTo(21, 0);

  await window.reload();
  const guide = (await window.tabs[0]!.loaded()).mainFrame();
  await guide.locator("body:not(:has(#first-paint)) .session-notes").waitFor({ state: "attached" });
  // Each change of part puts the run away.
  const resume = () => guide.getByRole("button", { name: "Resume Paxos" }).click();
  await resume();
  await expectRun(await labIn(window), there);
  await expectReading(guide, before);
  await resume();
  expect(read(notesFile)).toBe(written);
  await compareAndReload(workspace);
});
