// A PDF that belongs to no session.
import { expect, test } from "vitest";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { ledger } from "#test/support/papers/ledger";
import { select, useTool } from "../paper-parts";
import { openPdf } from "../session-page";

test("a paper of the reader's own opens plainly in a narrow tab, and its details can be corrected", async () => {
  const { page, call, window } = await openPdf(ledger(), { viewport: { width: 760, height: 700 } });
  const forward = page.locator(".path-forward");

  await step("Select All takes only the paper's text", async () => {
    await page.keyboard.press("ControlOrMeta+a");
    const selected = await page.evaluate(() => String(getSelection()));
    expect([selected.includes("The keeper lights"), /Sections|p\. 1/.test(selected)]).toEqual([true, false]);
  });

  await step("it has no bar until its plan is asked for, and a note moves nothing", async () => {
    const pagesWidth = async () => (await page.locator(".sheets").boundingBox())?.width;
    expect([await forward.isVisible(), await pagesWidth()]).toEqual([false, expect.toSatisfy((width) => width > 520)]);
    const width = await pagesWidth();
    await select(page, "The keeper lights");
    await call("compose", { kind: "note" });
    await page.locator(".note-editor textarea:focus").waitFor();
    expect(await pagesWidth()).toBe(width);
    await useTool(page, "Show the reading plan");
    await forward.waitFor();
  });

  await step("guessed details say so until BibTeX corrects them, and a failed lookup loses nothing", async () => {
    await useTool(page, "Guessed from the PDF");
    await page.getByLabel("Year").fill("1998");
    await page.getByLabel("DOI, arXiv id or link").fill("10.1145/1.2");
    await page.getByRole("button", { name: "Look up online" }).click();
    await page.getByText("The service could not be reached.").waitFor();
    expect(await page.getByLabel("Year").inputValue()).toBe("1998");
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await page.getByLabel("Venue").evaluate((field, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }, "@book{a, title = {The Ledger of the Lighthouse}, author = {Author, First and Second Author}, year = 1999}");
    await page.getByText("These are the details in the BibTeX.").waitFor();
    await page.getByLabel("Year").press("Enter");
    await page.getByLabel("Year").waitFor({ state: "detached" });
    await page.getByRole("button", { name: "More tools" }).click();
    await page.getByRole("menuitem", { name: "Edit title and authors…", exact: true }).waitFor();
    expect(await page.getByRole("menuitem", { name: "Export notes…" }).count()).toBe(1);
    const authors = ["First Author", "Second Author"];
    expect((await window.services.library.standalone()).map(({ pdf }) => pdf?.details)).toMatchObject([
      { title: "The Ledger of the Lighthouse", authors, year: 1999, link: "https://doi.org/10.1145/1.2" },
    ]);
  });
});
