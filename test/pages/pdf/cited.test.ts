// The figures and references beside a paper.
import { expect, test } from "vitest";
import { runAxe } from "#test/editor/axe";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { proofs, withListing } from "#test/support/papers/proofs";
import { slipway } from "#test/support/papers/slipway";
import { besideText, goToPage, line, painted, textIsRead, useTool } from "../paper-parts";
import { openPaper, openPdf } from "../session-page";

const viewport = { width: 1010, height: 672 };

test("a paper in its own tab has what its text cites beside it", async () => {
  const { page, editor } = await openPdf(slipway(2), { viewport });
  const pane = besideText(page);
  const shown = () => pane.getByRole("figure").evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
  const read = (words: string) => line(page, words).evaluate((each) => each.scrollIntoView({ block: "center" }));
  await editor.settled();

  await step("where no figure is cited, the pane has the references and no figure", async () => {
    await pane.locator("cite", { hasText: "Freeze and copy" }).waitFor();
    expect(await pane.locator("canvas").count()).toBe(0);
  });

  await step("the paragraph brings its figure, with the printed caption, and its reference", async () => {
    await read("three stages");
    await pane.getByRole("img", { name: "Figure 1: Writes are relayed during the copy." }).waitFor();
    await pane.locator("cite", { hasText: "understandable consensus" }).waitFor();
    await eventually(() => painted(page, "citing-shown")).toContain("Figure 1");
    expect(await runAxe(page.mainFrame())).toEqual([]);
  });

  await step("a mark is as wide as its printed letters", async () => {
    const mark = await page.locator('[data-highlight="citing-shown"] > div').first().boundingBox();
    const em = await line(page, "three stages").evaluate((each) => each.getBoundingClientRect().height);
    // The widths of "Figure 1" in Times.
    expect(mark!.width / em).toBeCloseTo(3.361, 1);
  });

  await step("Enlarge fits the whole figure to the tab, and Escape returns to the button", async () => {
    const button = pane.getByRole("button", { name: "Enlarge Figure 1" });
    await button.press("Enter");
    const dialog = page.getByRole("dialog", { name: "Figure 1, enlarged" });
    const { x, y, width, height } = (await dialog.getByRole("img", { name: /^Figure 1/ }).boundingBox())!;
    expect(Math.min(width / viewport.width, height / viewport.height)).toBeGreaterThan(0.9);
    expect(Math.max((x + width) / viewport.width, (y + height) / viewport.height)).toBeLessThanOrEqual(1);
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    expect(await button.evaluate((each) => each === document.activeElement)).toBe(true);
  });

  await step("a pinned figure has the next one under it", async () => {
    await pane.getByRole("button", { name: "Pin" }).first().click();
    await read("Figure 3 repeats");
    await eventually(shown).toEqual(["Figure 1", "Figure 3"]);
    await pane.getByRole("button", { name: "Unpin" }).click();
  });

  await step("on whole pages too, pointing at a name shows that figure, and no card covers the text", async () => {
    await useTool(page, "Whole pages");
    await read("Figure 2 compares");
    await editor.settled();
    await line(page, "Figure 2 compares").hover({ position: { x: 10, y: 4 } });
    await eventually(shown).toEqual(["Figure 2"]);
    expect(await page.locator("#reference-card").count()).toBe(0);
  });

  await step("W leaves no blank margin in a small tab, nor beside a pinned figure in a larger one", async () => {
    const widthOf = async (selector: string) => (await page.locator(selector).boundingBox())?.width ?? 0;
    await pane.getByRole("button", { name: "Pin Figure 2" }).click();
    await page.locator(".sheets").press("w");
    await page.setViewportSize({ ...viewport, width: 1300 });
    await eventually(async () => (await widthOf(".sheets")) + (await widthOf(".pinned-figure"))).toBeCloseTo(1300, -1);
    await page.getByRole("button", { name: "Unpin" }).click();
    await eventually(() => widthOf(".read-margin")).toBe(300);
    await page.setViewportSize(viewport);
    await eventually(() => widthOf(".sheets")).toBe(viewport.width);
  });
});

test("a proof has its lemma and equation beside it, and a wide table scrolls", async () => {
  const { page, editor } = await openPdf(proofs(), { viewport });
  const pane = besideText(page);
  const shown = () => pane.getByRole("figure").evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
  await textIsRead(page);
  await editor.settled();
  await goToPage(page, "2");
  await line(page, "By Lemma 1").evaluate((each) => each.scrollIntoView({ block: "center" }));
  await eventually(shown).toEqual(["Lemma 1", "Equation 1"]);
  await pane.getByRole("img", { name: /^Lemma 1: .*burns out\.$/ }).waitFor();

  await goToPage(page, "3");
  await line(page, "Table 1 lists").evaluate((each) => each.scrollIntoView({ block: "center" }));
  await eventually(shown).toEqual(["Table 1"]);
  const { scrolls, width } = await pane.locator(".cited-sheet").evaluate((sheet) => ({
    scrolls: sheet.scrollWidth > sheet.clientWidth,
    width: sheet.querySelector("canvas")!.clientWidth,
  }));
  // The table is 350 points wide in 7-point type, and its caption is wider.
  expect(scrolls).toBe(true);
  expect((7 * width) / 354).toBeCloseTo(10, 0);
  expect(await runAxe(page.mainFrame())).toEqual([]);
});

test("a tall listing scrolls only vertically", async () => {
  const { page } = await openPdf(withListing(), { viewport });
  const pane = besideText(page);
  await textIsRead(page);
  await goToPage(page, "2");
  await line(page, "Figure 1 lists").evaluate((each) => each.scrollIntoView({ block: "center" }));
  await pane.locator(".cited-sheet canvas").waitFor();
  const overflow = () =>
    pane
      .locator(".cited-sheet")
      .evaluate((sheet) => [sheet.scrollHeight > sheet.clientHeight, sheet.scrollWidth > sheet.clientWidth]);
  await eventually(overflow).toEqual([true, false]);
});

test("a PDF with another title can be kept, and is not questioned again", async () => {
  const { page, window, editor } = await openPaper(slipway(), { viewport });
  await page.getByRole("button", { name: "Use this PDF" }).click();
  await page.locator(".read-other-paper").waitFor({ state: "detached" });
  await editor.settled();
  await window.reload();
  await textIsRead(window.page);
  expect(await window.page.locator(".read-other-paper").count()).toBe(0);
});
