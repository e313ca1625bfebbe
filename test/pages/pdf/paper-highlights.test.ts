// Highlights in a paper: they survive redraws, have colours and adjustable ends, and merge where they overlap.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { ledger } from "#test/support/papers/ledger";
import { clearNotes } from "../lighthouse";
import {
  besideText,
  closeBeside,
  highlighted,
  isInView,
  line,
  painted,
  select,
  showNoteList,
  useTool,
} from "../paper-parts";
import { openPaper } from "../session-page";

const first = "The keeper lights the lamp at dusk and writes down the hour.";
const second = "Two entries for one hour contradict each other immediately.";
const third = "Nothing that was written is ever crossed out by any keeper.";

async function highlight(page: Page, from: string, to = from): Promise<void> {
  await select(page, from, to);
  await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Highlight" }).click();
}

async function chooseColour(page: Page, text: string, name: string): Promise<void> {
  await line(page, text).click();
  await page.locator(".note:focus-within").getByRole("radio", { name }).click();
}

test("on a Mac, passages are highlighted, adjusted, coloured and listed", async () => {
  const { page, editor, storedNotes } = await openPaper(ledger(), {
    prepare: (mac) => mac.addInitScript("Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })"),
  });
  await editor.settled();

  await step("text is found with Cmd+F, selected and highlighted by keyboard alone", async () => {
    const selection = () => page.evaluate(() => String(getSelection()));
    await page.keyboard.press("Shift+ArrowRight");
    expect(await selection()).toMatch(/^\S+$/);
    await page.keyboard.press("Control+f");
    expect(await page.getByRole("searchbox").count()).toBe(0);
    await page.keyboard.press("Meta+f");
    await page.keyboard.insertText("lights the lamp");
    await page.getByRole("status").getByText(/^1 of/).waitFor();
    await page.keyboard.press("Escape");
    await eventually(selection).toBe("lights the lamp");
    for (const key of ["Right", "Right", "Right", "Left"]) await page.keyboard.press(`Shift+Arrow${key}`);
    await page.getByRole("toolbar", { name: "Selection" }).waitFor();
    for (const key of ["Enter", "Enter"]) await page.keyboard.press(key);
    await eventually(() => highlighted(page)).toEqual(["lights the lamp at dusk"]);
    await page.locator(".sheets:focus").waitFor();
    await clearNotes(editor);
  });

  await step("a selection survives when the pages are fitted to a new width", async () => {
    await select(page, first);
    await page.setViewportSize({ width: 1500, height: 1000 });
    await editor.settled();
    await eventually(() => page.evaluate(() => getSelection()?.toString())).toBe(first);
  });

  await step("a highlight survives Find and zoom", async () => {
    await highlight(page, first);
    await eventually(() => highlighted(page)).toEqual([first]);
    await page.getByRole("button", { name: "Find", exact: true }).click();
    await page.getByRole("searchbox").fill("lamp");
    await eventually(() => painted(page, "find-current")).toEqual(["lamp"]);
    await eventually(() => highlighted(page)).toEqual([first]);
    await page.keyboard.press("Escape");
    await eventually(() => painted(page, "find-current")).toEqual([]);
    await eventually(() => highlighted(page)).toEqual([first]);
    await useTool(page, "Zoom in");
    await eventually(() => highlighted(page)).toEqual([first]);
    await useTool(page, "Fit width");
    await editor.settled();
  });

  await step("a corrected quotation is saved and listed, and its highlight stays on the printed words", async () => {
    await line(page, first).click();
    await page.locator(".note:focus-within").getByRole("button", { name: "Add a note" }).click();
    await page.getByText("Correct the quotation").click();
    await page.getByRole("textbox", { name: "Quotation" }).fill("□(x ⇒ ◇y)");
    await page.keyboard.press("Control+Enter");
    await editor.settled();
    expect(await storedNotes()).toMatchObject([{ citation: { quotation: "□(x ⇒ ◇y)", around: { printed: first } } }]);
    expect(await highlighted(page)).toEqual([first]);
    await showNoteList(page);
    await besideText(page).getByText("□(x ⇒ ◇y)").waitFor();
    await closeBeside(page);
    await clearNotes(editor);
  });

  await step("the ends of a highlight are moved by dragging and by keyboard", async () => {
    await highlight(page, first);
    await line(page, first).click();
    await page.getByRole("button", { name: "Adjust" }).click();
    await page.getByRole("button", { name: "End of the passage" }).hover();
    await page.mouse.down();
    const { x, y, width, height } = (await line(page, second).boundingBox()) ?? expect.fail();
    await page.mouse.move(x + width * 0.9, y + height / 2, { steps: 3 });
    await page.mouse.up();
    await eventually(() => highlighted(page)).toEqual([first + second.slice(0, -1)]);
    await page.getByRole("button", { name: "Adjust" }).press("Enter");
    for (const key of ["ArrowLeft", "Shift+Tab", "ArrowRight", "ArrowRight", "Enter"]) await page.keyboard.press(key);
    await eventually(() => highlighted(page)).toEqual([
      "lights the lamp at dusk and writes down the hour.Two entries for one hour contradict each other",
    ]);
    await eventually(() => page.getByRole("article").count()).toBe(1);
    await clearNotes(editor);
  });

  await step(
    "the outline lists the annotations in reading order, with their colours and pages, and filters them",
    async () => {
      await highlight(page, third);
      await highlight(page, first);
      await chooseColour(page, first, "Green");
      await showNoteList(page);
      const list = besideText(page);
      const rows = (): Promise<string[]> => list.locator(".note-quote").allTextContents();
      await eventually(rows).toEqual([`“${first}”`, `“${third}”`]);
      expect(await list.locator(".swatch[type=radio]:checked").first().getAttribute("title")).toBe("Green");
      await list.getByRole("checkbox", { name: "Only yellow" }).click();
      await eventually(rows).toEqual([expect.stringContaining(third)]);
      await page.locator(".sheets").evaluate((sheets) => sheets.scrollTo(0, sheets.scrollHeight));
      await list.getByRole("button", { name: "p. 1" }).click();
      await eventually(() => isInView(line(page, third))).toBe(true);
      await list.getByRole("searchbox").fill("lamp");
      await list.getByText("0 of 2").waitFor();
      await list.getByRole("searchbox").fill("");
      await list.getByRole("checkbox", { name: "Only yellow" }).click();
      expect(await runAxe(page.mainFrame())).toEqual([]);
      await closeBeside(page);
    },
  );

  await step("the arrow keys change a colour, and undo restores it", async () => {
    await editor.settled();
    expect(await highlighted(page, "green")).toEqual([first]);
    await line(page, first).click();
    const checked = await page
      .locator(".colour-green .note-colours")
      .evaluateAll((groups) => groups.map((group) => group.querySelectorAll(":checked").length));
    expect(checked, "the colour on the cards beside the paper and in the guide").toEqual([1, 1]);
    await page.getByRole("radio", { name: "Green", checked: true }).press("ArrowRight");
    await eventually(() => highlighted(page, "blue")).toEqual([first]);
    expect(await highlighted(page, "green")).toEqual([]);
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await page.getByText("Colour changed.").waitFor();
    await page.keyboard.press("Control+z");
    await eventually(() => highlighted(page, "green")).toEqual([first]);
    await clearNotes(editor);
  });

  await step("a selection that overlaps a highlight extends it, and one undo shortens it again", async () => {
    await highlight(page, first);
    await chooseColour(page, first, "Pink");
    await highlight(page, third);
    await eventually(() => page.getByRole("article").count()).toBe(2);
    await highlight(page, first, second);
    await eventually(async () => (await highlighted(page, "pink")).toSorted()).toEqual([third, first + second]);
    await page.getByText("Highlight adjusted.").waitFor();
    await page.keyboard.press("Control+z");
    await eventually(async () => (await highlighted(page, "pink")).toSorted()).toEqual([third, first]);
    await chooseColour(page, third, "Blue");
    await highlight(page, first, second);
    await eventually(() => page.getByRole("article").count()).toBe(3);
  });
});

test("closing Find on a sentence that a figure interrupts shows only the sentence as selected", async () => {
  const { page, editor } = await openPaper(ledger());
  await editor.settled();
  const looksSelected = (text: string) =>
    line(page, text).evaluate(
      (word) =>
        getSelection()!.containsNode(word, true) &&
        getComputedStyle(word, "::selection").backgroundColor !== "rgba(0, 0, 0, 0)",
    );
  await page.keyboard.press("ControlOrMeta+f");
  await page.keyboard.insertText("always identifies the entry");
  await page.getByRole("status").getByText(/^1 of/).waitFor();
  await page.keyboard.press("Escape");
  await editor.settled();
  const texts = ["always identifies", "Figure 8: The tower", "the entry that it corrects"];
  expect(await Array.fromAsync(texts, looksSelected)).toEqual([true, false, true]);
  await line(page, "Figure 8: The tower").click({ clickCount: 2 });
  expect(await looksSelected("Figure 8: The tower")).toBe(true);
});
