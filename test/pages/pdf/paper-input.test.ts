// A paper under other ways of typing and pointing, and on a printer.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { column } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { goToPage, highlighted, line, textIsRead } from "../paper-parts";
import { openPdf } from "../session-page";

const lines = [
  "The keeper lights the lamp at dusk. To make the log easy to read, the",
  "harbour separates the entries that a large and very patient majori-",
  "ty of the keepers has signed. The tide then turns, and the boats leave",
  "the harbour one after another until the lamp is put out in the morning.",
];

test("a paper can be selected by clicks, and used with any keyboard", async () => {
  const { page } = await openPdf(makePdf([column(54, 700, lines)]), { viewport: { width: 1392, height: 812 } });
  await textIsRead(page);
  const selected = () => page.evaluate(() => String(getSelection()).replaceAll(/\s+/g, " "));
  const start = { position: { x: 4, y: 6 } };
  await step("a triple click selects the sentence", async () => {
    await line(page, "harbour separates").click({ ...start, clickCount: 3 });
    await eventually(selected).toMatch(/^To make the log .* has signed\.$/);
  });
  await step("a double click selects both halves of a hyphenated word", async () => {
    await page.keyboard.press("Escape");
    await line(page, "ty of the keepers").dblclick(start);
    await eventually(selected).toMatch(/^majori- ?ty$/);
  });
  await step("the number row highlights on a French keyboard", async () => {
    await page.locator(".selection-bar:not([hidden])").waitFor();
    await page.locator(".sheets").dispatchEvent("keydown", { key: "&", code: "Digit1" });
    await eventually(() => highlighted(page)).toHaveLength(1);
  });
  await step("a page that does not exist is reported", async () => {
    await goToPage(page, "385");
    await page.getByText("There is no page 385.").first().waitFor();
  });
  await step("Find leaves an input method's keys to it", async () => {
    await page.locator(".sheets").press("Control+f");
    const field = page.getByRole("searchbox", { name: "Search text" });
    await field.fill("harbour");
    await page.getByText("1 of 2").waitFor();
    for (const key of ["Enter", "Escape"]) await field.dispatchEvent("keydown", { key, isComposing: true });
    expect(await page.locator(".find-bar .found").innerText()).toBe("1 of 2");
  });
  await step("printing gives advice instead of the toolbar", async () => {
    await page.emulateMedia({ media: "print" });
    await page.getByText("Export PDF with notes… and print that copy").waitFor();
    expect(await page.locator(".page-field").isVisible()).toBe(false);
  });
});
