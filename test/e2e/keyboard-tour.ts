// The steps of one visit to a session, in which the workbench and a panel pass keys and the focus to each other.
import { lstatSync, readFileSync, renameSync, symlinkSync } from "node:fs";
import type { Frame, Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { openGuidePart, openPart } from "./path-bar";
import { pick, runById, runCommand } from "#test/editor/drive";
import { expectVisibleFocus, keyboardIn, keysTo } from "./keys";
import { title } from "./own-session";
import {
  cursor,
  eventually,
  expectCursor,
  labFrame,
  readerFrame,
  row,
  scrollText,
  standing,
  type Standing,
  simulationBeside,
} from "./panels";

export const addNoteButton = (reader: Frame): Locator =>
  reader.getByRole("button", { name: "Add note on point l1.oil.1" });
export const noteField = (reader: Frame): Locator => reader.getByRole("textbox", { name: "Note on this point" });

/** The Continue row may have the title too. */
export const sessionRowName = new RegExp(`^Session \\d+: ${title}`);

/** Opens the session from the sidebar with the standard tree keys. */
export async function openByTree(page: Page): Promise<Frame> {
  await runById(page, "idsrg.sessions.focus");
  await row(page, sessionRowName).waitFor();
  await page.locator(".part.sidebar [role=tree]:focus-within").waitFor();
  const focused = page.locator(".part.sidebar .monaco-list-row.focused");
  await page.keyboard.press("Home");
  while (!sessionRowName.test((await focused.getAttribute("aria-label")) ?? "")) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  const reader = await readerFrame(page, title);
  await keyboardIn(reader);
  return reader;
}

export async function openByName(page: Page): Promise<Frame> {
  await runById(page, "idsrg.openSession");
  await pick(page, title);
  const reader = await readerFrame(page, title);
  await keyboardIn(reader);
  return reader;
}

/** Opens a run by its link, beside the session, and steps back and forth. Returns one step past the link's. */
export async function stepThroughRun(page: Page): Promise<number> {
  await runById(page, "idsrg.openLink");
  const input = page.locator(".quick-input-box input:focus");
  await input.fill("vscode://idsrg.reading-group/run?lab=paxos&scenario=two-presidents&step=4");
  await input.press("Enter");
  const lab = await labFrame(page);
  await keyboardIn(lab);
  expect(await page.locator(".tabs-container .tab").count(), "the session's tab is the only one").toBe(1);
  const linked = await cursor(lab);
  for (const [key, offset] of [
    ["ArrowLeft", -1],
    ["ArrowRight", 0],
    ["ArrowRight", 1],
  ] as const) {
    await page.keyboard.press(key);
    await expectCursor(lab, linked + offset);
  }
  return linked + 1;
}

/** Adds a note to a point. The focus moves into the editor, and to the note once it is saved. */
export async function writeNote(page: Page, reader: Frame, file: string): Promise<void> {
  const text = "Concurrent is what no message links.";
  await page.keyboard.press("Escape");
  await simulationBeside(reader).waitFor({ state: "detached" });
  await keyboardIn(reader);
  await reader.locator(".to-check").press("Enter");
  // The first point is a question that a member has shared.
  await reader.getByRole("button", { name: "point 2", exact: true }).press("Enter");
  await addNoteButton(reader).waitFor();
  await keysTo(page, addNoteButton(reader));
  await expectVisibleFocus(addNoteButton(reader));
  await page.keyboard.press("Enter");
  await keysTo(page, noteField(reader), "Tab", 1);
  await page.keyboard.type(text);
  await page.keyboard.press("ControlOrMeta+Enter");
  const note = reader.getByRole("article", { name: "Your note" }).filter({ hasText: text });
  await keysTo(page, note.getByRole("button", { name: "Edit" }), "Tab", 1);
  await eventually(() => readFileSync(file, "utf8")).toContain(text);
  await reader.locator(".to-guide").press("Enter");
}

/** The page scrolls by whole pixels, but a block can lie at a fraction of one. */
async function expectAt(reader: Frame, { block, offset }: Standing): Promise<void> {
  await eventually(() => standing(reader)).toSatisfy(
    (now: Standing) => now.block === block && Math.abs(now.offset - offset) <= 1,
  );
}

export async function goBackAndForward(page: Page, reader: Frame): Promise<void> {
  await scrollText(reader, 1200);
  const before = await standing(reader);
  // Playwright's click would first scroll the link into view, which changes the place to return to.
  await reader.locator(".body").getByRole("link", { name: "a correction" }).dispatchEvent("click");
  await eventually(async () => (await standing(reader)).block).toBeGreaterThan(before.block);
  const there = await standing(reader);
  await keyboardIn(reader);
  await page.keyboard.press("Alt+ArrowLeft");
  await expectAt(reader, before);
  await page.keyboard.press("Alt+ArrowRight");
  await expectAt(reader, there);
  await runById(page, "idsrg.goBack");
  await expectAt(reader, before);
  await reader.evaluate(() =>
    document.dispatchEvent(new MouseEvent("mouseup", { button: 4, bubbles: true, cancelable: true })),
  );
  await expectAt(reader, there);
}

export async function toggleFocusMode(page: Page, reader: Frame): Promise<void> {
  await runById(page, "idsrg.toggleFocus");
  await reader.locator("body.focus-mode").waitFor({ state: "attached" });
  await reader.getByRole("heading", { level: 1 }).click();
  for (const key of ["Control+K", "Shift+F"]) await page.keyboard.press(key);
  await reader.locator("body:not(.focus-mode)").waitFor({ state: "attached" });
}

export async function findFoldedText(page: Page, reader: Frame): Promise<void> {
  const find = page.locator(".simple-find-part.visible");
  await reader.locator("details").evaluateAll((folds) => folds.forEach((fold) => fold.removeAttribute("open")));
  expect(await reader.getByText("harbourmaster").isVisible(), "the word starts out folded").toBe(false);
  await runById(page, "idsrg.findInSession");
  await find.locator("input").first().waitFor();
  await page.keyboard.press("Escape");
  await find.waitFor({ state: "hidden" });
  await reader.getByRole("heading", { level: 1 }).click();
  await page.keyboard.press("ControlOrMeta+F");
  await find.locator("input:focus").waitFor();
  await page.keyboard.type("harbourmaster");
  await eventually(() => reader.evaluate(() => getSelection()?.toString())).toBe("harbourmaster");
  await page.keyboard.press("Escape");
  await find.waitFor({ state: "hidden" });
}

export async function searchByPalette(page: Page, reader: Frame): Promise<void> {
  await runCommand(page, "IDSRG: Search Sessions, Simulations and Notes…", "barnacles cover the slipway");
  await keyboardIn(reader);
  await eventually(() => reader.evaluate(() => CSS.highlights.get("note-found")?.size)).toBeGreaterThan(0);
}

/** Annotates three passages by their chords, while the notes file is a symbolic link. */
export async function annotateByKeys(page: Page, reader: Frame, file: string): Promise<void> {
  const target = `${file}.target`;
  renameSync(file, target);
  symlinkSync(target, file);
  for (const [night, key, heading] of [
    [1, "h", "**Highlight**"],
    [2, "q", "- [ ] **Question**"],
    [3, "t", "- [ ] **To-do**"],
  ] as const) {
    await reader.locator(".body p", { hasText: `On night ${night},` }).selectText();
    for (const each of ["ControlOrMeta+K", key]) await page.keyboard.press(each);
    if (key !== "h") {
      await reader
        .getByRole("textbox", { name: /on this passage$/ })
        .and(reader.locator(":focus"))
        .waitFor();
      await page.keyboard.type("By key");
      await page.keyboard.press("ControlOrMeta+Enter");
    }
    await eventually(() => readFileSync(target, "utf8")).toContain(`${heading} on a passage in [`);
  }
  expect(readFileSync(target, "utf8")).toContain("Concurrent is what no message links.");
  expect(lstatSync(file).isSymbolicLink()).toBe(true);
  renameSync(target, file);
}

/** The palette takes the focus from the page, which must remember its point. */
export async function startNoteByPalette(page: Page, reader: Frame): Promise<void> {
  await openPart(reader, "Discussion");
  await addNoteButton(reader).focus();
  await runCommand(page, "IDSRG Reader: New Note");
  await keyboardIn(reader);
  await keysTo(page, noteField(reader), "Tab", 1);
  await page.keyboard.press("Escape");
  await openGuidePart(reader);
}
