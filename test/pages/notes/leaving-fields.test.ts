// When a note is saved, and what the reader sees if it cannot be.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { runAxe } from "#test/editor/axe";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { home } from "#test/support/stand-in/window";
import { themes } from "../findings";
import { besideText, showNoteList } from "../paper-parts";
import { clickWord, dragOver, mark, notesInFiles, openWords, startWithWords, withoutPane } from "./marked-words";

const height = 900;

/** Expects one message, and below it two drafts, all within the window. */
async function expectOneMessageAboveDrafts(page: Page): Promise<void> {
  const message = page.getByText("is read-only");
  expect([await message.count(), await page.locator(".status").textContent()]).toEqual([1, "Not saved."]);
  const parts = [message, ...(await page.locator(".note-editor").all())];
  const boxes = await Promise.all(parts.map(async (part) => (await part.boundingBox())!));
  const edges = [0, ...boxes.flatMap((box) => [box.y, box.y + box.height]), height];
  expect([parts.length, edges]).toEqual([3, edges.toSorted((one, other) => one - other)]);
}

test.each(["paper", "guide"] as const)(
  "a read-only folder gives one message above the drafts, on a %s",
  async (text) => {
    const editor = await startWithWords({ width: 1440, height });
    const { page } = await openWords(editor, text);
    await mark(page, { first: 20, last: 21 }, "Highlight");
    await editor.settled();
    editor.disk.readOnly.push(home);
    await mark(page, { first: 0, last: 3 }, "Note");
    await page.keyboard.type("Who spells it so?");
    await page.keyboard.press("Control+Enter");
    await editor.settled();
    await mark(page, { first: 8, last: 10 }, "Highlight");
    await editor.settled();
    await wear(page, themes[0]!);
    await takePicture(page, `read-only-${text}`);

    await step("in a wide window", () => expectOneMessageAboveDrafts(page));
    expect(await runAxe(page, { within: "[data-slot-unsaved]" })).toEqual([]);

    if (text === "paper")
      await step("in a narrow window", async () => {
        await page.setViewportSize({ width: 700, height });
        await editor.settled();
        await expectOneMessageAboveDrafts(page);
      });

    await step("both are saved once the folder can be written to", async () => {
      editor.disk.readOnly.length = 0;
      for (let left = 2; left > 0; left--)
        await page.getByRole("button", { name: "Save", exact: true }).first().click();
      await editor.settled();
      expect(
        notesInFiles(editor)
          .map(({ quotation, body }) => `${quotation}: ${body}`)
          .toSorted(),
      ).toEqual(["alfa bravo charlie delta: Who spells it so?", "india juliett kilo: ", "uniform victor: "]);
      expect(await page.getByText("is read-only").count()).toBe(0);
    });
  },
);

test("notes on a passage are saved when the reader moves on, and not before", async () => {
  const editor = await startWithWords(undefined, withoutPane);
  const window = await openWords(editor, "paper");
  const fields = { "a passage": ".note-editor > textarea" };
  const saved = async (): Promise<string> => {
    await editor.settled();
    return notesInFiles(editor)
      .map(({ body }) => body)
      .join();
  };
  await mark(window.page, { first: 0, last: 1 }, "Note");

  await step("a drag over the paper, to copy a phrase, leaves the note open", async () => {
    await window.page.keyboard.type("Hal");
    await dragOver(window.page, { first: 9, last: 12 });
    expect(await window.page.evaluate(() => String(getSelection()))).toContain("kilo lima");
    expect([await saved(), await window.page.locator(fields["a passage"]).count()]).toEqual(["", 1]);
  });

  await step("a switch to another window saves nothing", async () => {
    for (const selector of Object.values(fields)) {
      await window.page.locator(selector).fill("Half");
      // This is all that a page learns of the switch.
      await window.page.locator(selector).blur();
    }
    expect(await saved()).toBe("");
  });

  await window.reload();
  for (const [place, selector] of Object.entries(fields)) {
    const field = window.page.locator(selector);
    await step(`a glance at the restored draft on ${place} saves nothing`, async () => {
      await field.focus();
      await clickWord(window.page, 20);
      expect([await saved(), await field.inputValue()]).toEqual([expect.not.stringContaining("Half"), "Half"]);
    });
    await step(`a click elsewhere saves what was typed on ${place}`, async () => {
      await field.fill(`All of ${place}`);
      await clickWord(window.page, 20);
      expect(await saved()).toContain(`All of ${place}`);
    });
  }

  await step("a paper without a guide has no second page, and no second copy of a card", async () => {
    await window.run("idsrg.openGuide");
    const { page } = window;
    expect([await page.locator(".read-paper").isVisible(), await page.locator(".to-guide").count()]).toEqual([true, 0]);
    expect(await page.locator("#guide .note").count()).toBe(0);
  });

  const list = besideText(window.page);
  const file = (): string => editor.disk.textsUnder(home)["pdfs/A Spelling Alphabet.md"] ?? "";
  await step("the summary completes a link, and is saved above the notes", async () => {
    const { page } = window;
    await showNoteList(page);
    await list.getByRole("textbox", { name: "Summary" }).pressSequentially("Unlike [[a test");
    await list.getByRole("option", { name: /^A test of time/ }).waitFor();
    await page.keyboard.press("Enter");
    await clickWord(page, 20);
    await editor.settled();
    expect(file()).toContain("”\n\nUnlike [[9-words|A test of time]]\n\n## ");
    expect(await list.getByRole("link").allTextContents()).toEqual(["A test of time"]);
  });

  await step("a note is edited in the list, and an emptied summary is deleted", async () => {
    await list.getByRole("article").first().getByRole("button", { name: "Edit" }).click();
    await window.page.keyboard.type(", $x$");
    expect(await window.page.locator(".note-editor").count()).toBe(1);
    await list.getByRole("button", { name: "Edit summary" }).click();
    await list.getByRole("textbox", { name: "Summary" }).fill("");
    await clickWord(window.page, 20);
    expect([await saved(), await list.locator("math").count()]).toEqual([expect.stringContaining("passage, $x$"), 1]);
    expect(file()).not.toContain("Unlike");
  });

  await step("no draft comes back", async () => {
    await window.reload();
    expect(await window.services.drafts.all()).toEqual([]);
  });
});
