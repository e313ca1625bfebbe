// What a note's card and handles change, and what they leave alone, on a paper. A guide's cards are tested in jsdom.
import { expect, test } from "vitest";
import { step } from "#test/editor/step";
import { home } from "#test/support/stand-in/window";
import { clearNotes } from "../lighthouse";
import { highlighted } from "../paper-parts";
import {
  clickWord,
  mark,
  notesInFiles,
  openCard,
  openWords,
  select,
  startWithWords,
  withoutPane,
} from "./marked-words";

test("the cards of notes on a paper change only what they are asked to", async () => {
  const editor = await startWithWords(undefined, withoutPane);
  const { page } = await openWords(editor, "paper");

  await step("Escape and Undo in a text field change no note", async () => {
    await mark(page, { first: 1, last: 3 }, "Highlight");
    await editor.settled();
    const before = editor.disk.textsUnder(home);
    const card = await openCard(page, notesInFiles(editor)[0]!.id);
    await card.getByRole("button", { name: "Adjust" }).press("Enter");
    for (const key of ["ArrowRight", "Escape"]) await page.keyboard.press(key);
    // The end cannot pass the start.
    await card.getByRole("button", { name: "Adjust" }).press("Enter");
    for (const key of ["Left", "Left", "Left", "Left", "Right", "Right"]) await page.keyboard.press(`Arrow${key}`);
    await page.keyboard.press("Enter");
    await card.getByRole("button", { name: "Add a note" }).press("Enter");
    await page.keyboard.type("x");
    for (const key of ["Control+z", "Escape"]) await page.keyboard.press(key);
    await editor.settled();
    expect([editor.disk.textsUnder(home), await page.locator(".note-editor").count()]).toEqual([before, 0]);
    await clearNotes(editor);
  });

  await step("a highlight across two others leaves both, and a click finds the innermost", async () => {
    for (const [first, last] of [
      [1, 2],
      [5, 6],
      [0, 10],
    ] as const)
      await mark(page, { first, last }, "Highlight");
    await editor.settled();
    expect(
      notesInFiles(editor)
        .map(({ quotation }) => quotation.split(" ").length)
        .toSorted((one, other) => one - other),
    ).toEqual([2, 2, 11]);
    await clickWord(page, 5);
    expect(await page.locator(".note:focus-within .note-quote").textContent()).toBe("“foxtrot golf”");
    await clearNotes(editor);
  });

  await step("a note can be ticked, and attached to another passage", async () => {
    await mark(page, { first: 0, last: 3 }, "Note");
    await page.keyboard.type("Check");
    await page.getByRole("combobox", { name: "Kind" }).selectOption("To-do");
    await page.getByRole("button", { name: "Done", exact: true }).click();
    await editor.settled();
    expect(await highlighted(page, "todo")).toEqual(["alfa bravo charlie delta"]);
    const { id } = notesInFiles(editor)[0]!;
    await (await openCard(page, id)).getByRole("checkbox").press("Space");
    await editor.settled();
    expect([await highlighted(page, "todo"), await highlighted(page, "done")]).toEqual([
      [],
      ["alfa bravo charlie delta"],
    ]);

    for (const [path, content] of Object.entries(editor.disk.textsUnder(home)))
      editor.disk.put(`${home}/${path}`, content.replace("alfa bravo charlie delta", "some words that have gone"));
    await editor.settled();
    await select(page, { first: 9, last: 10 });
    await page.getByRole("button", { name: "Attach to selection" }).last().dispatchEvent("click");
    await editor.settled();
    expect(notesInFiles(editor)).toEqual([{ id, quotation: "juliett kilo", body: "Check" }]);
    expect(await highlighted(page, "done")).toEqual(["juliett kilo"]);
    await clearNotes(editor);
  });

  await step("a question fits the narrowest card and is ticked there, and the status covers no page", async () => {
    await select(page, { first: 1, last: 2 });
    await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Ask" }).click();
    await page.locator(".note-editor textarea").first().fill("Why?");
    await page.keyboard.press("Control+Enter");
    await editor.settled();
    const [status, sheets] = await Promise.all([".status", ".sheets"].map((each) => page.locator(each).boundingBox()));
    expect(status!.x).toBeGreaterThanOrEqual(sheets!.x + sheets!.width);
    const card = await openCard(page, notesInFiles(editor)[0]!.id);
    const head = await card.locator(".note-kind").evaluate((row) => {
      row.style.inlineSize = "190px";
      return { overflow: row.scrollWidth - row.clientWidth, height: row.clientHeight };
    });
    expect(head).toEqual({ overflow: 0, height: 24 });
    await card.getByRole("checkbox", { name: "Answered" }).click();
    await editor.settled();
    expect(Object.values(editor.disk.textsUnder(home)).join()).toContain("\n- [x] **Question**");
    await clearNotes(editor);
  });

  await step("one click highlights in a colour, and one key deletes", async () => {
    await select(page, { first: 1, last: 2 });
    await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Green" }).click();
    await mark(page, { first: 5, last: 6 }, "Highlight");
    await editor.settled();
    expect(await highlighted(page, "green")).toEqual(["bravo charlie", "foxtrot golf"]);

    await openCard(page, notesInFiles(editor).find(({ quotation }) => quotation === "bravo charlie")!.id);
    // The second one is the repeat of a key that is held.
    for (const _ of [1, 2]) await page.keyboard.down("Delete");
    await page.keyboard.up("Delete");
    await editor.settled();
    expect(notesInFiles(editor).map(({ quotation }) => quotation)).toEqual(["foxtrot golf"]);
    await page.keyboard.press("Control+z");
    await editor.settled();
    expect((await highlighted(page, "green")).toSorted()).toEqual(["bravo charlie", "foxtrot golf"]);
  });
});
