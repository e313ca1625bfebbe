// Writing a note beside a paper: its quotation, its keys, pasted pictures and the focus.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { notEqual, paperWithFormula } from "#test/support/papers/formulas";
import { column, ledger } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { paperWithScripts } from "#test/support/papers/scripts";
import { home } from "#test/support/stand-in/window";
import { highlighted, line, select, showNoteList, textIsRead, useTool } from "../paper-parts";
import { openPdf } from "../session-page";

test("a note on a formula is written with the list of notes open", async () => {
  const pdf = paperWithScripts("it takes O(n^{14}) steps or 2^{|C|} tries");
  const { page, editor, window } = await openPdf(pdf, { viewport: { width: 1090, height: 820 } });
  await textIsRead(page);
  await showNoteList(page);
  await select(page, "Hence it takes", "tries here.");
  await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Note" }).click();
  const field = page.getByPlaceholder("Your note…");

  await step("the editor has the quotation that will be saved", async () => {
    await eventually(() => page.locator(".note-editor .note-quote").textContent()).toContain("O(n¹⁴) steps or 2^(|C|)");
  });

  await step("Ctrl+B and Ctrl+I mark text, and do not reach the editor", async () => {
    await page.evaluate(() =>
      addEventListener("keydown", ({ key, ctrlKey }) => ctrlKey && key === "b" && (document.title = "reached")),
    );
    await page.keyboard.type("Far ");
    await page.keyboard.press("Control+b");
    await page.keyboard.type("too");
    await page.keyboard.press("Control+b");
    await page.keyboard.type(" slow");
    for (let count = 0; count < 4; count++) await page.keyboard.press("Shift+ArrowLeft");
    const values = [];
    for (const key of ["i", "b", "i", "z"]) {
      await page.keyboard.press(`Control+${key}`);
      values.push(await field.inputValue());
    }
    expect(values).toEqual(["*slow*", "***slow***", "**slow**", "***slow***"].map((end) => `Far **too** ${end}`));
    expect(await page.title()).not.toBe("reached");
    await page.keyboard.press("End");
  });

  await step("Undo takes back a completion", async () => {
    const before = await field.inputValue();
    await page.keyboard.type(" [[");
    await page.getByRole("listbox").getByRole("option").first().click();
    expect(await field.inputValue()).toMatch(/\]\]$/);
    for (let count = 0; count < 4 && (await field.inputValue()) !== before; count++)
      await page.keyboard.press("Control+z");
    expect(await field.inputValue()).toBe(before);
  });

  await step("the card keeps the focus when the layout changes", async () => {
    for (const width of [1392, 700, 1090]) {
      await page.setViewportSize({ width, height: 820 });
      await editor.settled();
      await page.keyboard.type("!");
    }
    expect(await field.inputValue()).toMatch(/\*!!!$/);
  });

  await step("a pasted picture is saved and linked", async () => {
    await page.keyboard.type(" ");
    await field.evaluate(async (area) => {
      const canvas = Object.assign(document.createElement("canvas"), { width: 4, height: 4 });
      const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, "image/jpeg"));
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File([blob!], "photo.jpg", { type: "image/jpeg" }));
      area.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    });
    await eventually(() => field.inputValue()).toMatch(/!\[Picture\]\(\.\.\/pictures\/n-\w+\.pasted\.png\)$/);
    expect(Object.values(editor.disk.textsUnder(`${home}/pictures`))).toEqual([expect.stringMatching(/^.PNG/)]);
    await takePicture(page, "writing-note");
  });

  await step("the quotation keeps its exponents, and its mark returns after a reload", async () => {
    await page.keyboard.press("Control+Enter");
    await editor.settled();
    const quotation = "Hence it takes O(n¹⁴) steps or 2^(|C|) tries here.";
    await page.locator(".note-list").getByText(quotation).waitFor();
    const picture = page.locator(".note-list").getByRole("link", { name: "Picture" }).getByRole("img");
    await eventually(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(4);
    await takePicture(page, "written-note");
    expect(Object.values(editor.disk.textsUnder(`${home}/pdfs`)).join()).toContain("> Hence it takes O(n¹⁴) steps");
    await window.reload();
    await eventually(async () => (await highlighted(window.page, "note")).join("")).toContain("O(n14) steps");
  });
});

test("a note on an area is left half written, found after a reload, and its picture copied", async () => {
  const { page: first, editor, window } = await openPdf(ledger(), { viewport: { width: 1366, height: 700 } });
  await textIsRead(first);
  await useTool(first, "Write a note on an area");
  await first.mouse.move(200, 200);
  await first.mouse.down();
  await first.mouse.move(400, 300);
  await first.mouse.up();
  await first.keyboard.type("A claim[^a] about #lamps/oil.\n\n[^a]: Its sou");
  await editor.settled();
  await window.reload();
  const { page } = window;
  const list = page.locator(".note-list");

  await step("the draft is first in My notes, and is finished there", async () => {
    await textIsRead(page);
    await showNoteList(page);
    expect(await list.locator("> *").first().textContent()).toContain("Its sou");
    await takePicture(page, "draft-listed");
    await list.getByRole("button", { name: "Continue writing" }).click();
    await page.keyboard.type("rce");
    await page.keyboard.press("Control+Enter");
    await editor.settled();
    expect(await list.locator(".note-footnote").innerText()).toMatch(/^1\s+Its source$/);
  });

  await step("its tag filters the Notes view", async () => {
    await list.getByRole("link", { name: "#lamps/oil" }).click();
    await editor.settled();
    expect(window.services.notesTree.filter).toEqual(["tag:lamps/oil"]);
  });

  await step("its picture reaches the clipboard", async () => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await list.getByRole("button", { name: "Copy picture" }).click();
    await page.getByText("Picture copied.").waitFor();
    await takePicture(page, "area-card");
    const shape = await page.evaluate(async () => {
      const [item] = await navigator.clipboard.read();
      const { width, height } = await createImageBitmap(await item!.getType("image/png"));
      return width / height;
    });
    expect(shape).toBeCloseTo(2, 0);
  });
});

test("a citation's card starts with the reference under the pointer", async () => {
  const numbers = [1, 2, 3, 4, 5, 6, 7];
  const entries = numbers.flatMap((n) => [
    `[${n}] A. Keeper. Lamps and ledgers, part ${n}. In Proceedings of`,
    `the Harbour Society, 199${n}.`,
  ]);
  const marks = [
    ...column(54, 740, ["Many keepers have written about the lamps [1, 2, 3, 4, 5, 6, 7]"]),
    ...column(54, 700, ["References"], 12, "Times-Bold"),
    ...column(54, 680, entries),
  ];
  const { page } = await openPdf(makePdf([marks]));
  await textIsRead(page);
  const { x, y, width, height } = (await line(page, "Many keepers").boundingBox())!;
  await page.mouse.move(x + width * 0.978, y + height / 2, { steps: 2 });
  await eventually(() => page.locator(".cited-entry").allTextContents()).toHaveLength(7);
  expect(await page.locator(".cited-entry").first().textContent()).toContain("part 7");
  await takePicture(page, "citation-card");
});

test("a highlight keeps its negation, although it is saved before the page's glyphs are read", async () => {
  const { page, editor, window } = await openPdf(paperWithFormula(notEqual));
  await textIsRead(page);
  await select(page, "Hence", "here.");
  await page
    .getByRole("toolbar", { name: "Selection" })
    .getByRole("button", { name: "Highlight" })
    .first()
    .dispatchEvent("click");
  await eventually(async () => Object.values(editor.disk.textsUnder(`${home}/pdfs`)).join()).toContain(
    "> Hence ticket ≠ turn here.",
  );
  await window.reload();
  await eventually(async () => (await highlighted(window.page, "highlight")).join("")).toContain("turn");
});

test("a stacked formula is kept as a picture, and one that the reader types instead is typeset", async () => {
  const overlined = paperWithFormula("(x + y) Tj", "100 682.5 m 105 682.5 l S");
  const { page, editor, window } = await openPdf(overlined, { viewport: { width: 1090, height: 820 } });
  const stored = () => Object.values(editor.disk.textsUnder(`${home}/pdfs`)).join();
  await textIsRead(page);
  await select(page, "Hence", "here.");
  await page
    .getByRole("toolbar", { name: "Selection" })
    .getByRole("button", { name: "Highlight" })
    .first()
    .dispatchEvent("click");
  await eventually(async () => stored()).toMatch(/> !\[Area on p\. 1\]\(\S+\.png\)\n>\n> Hence \\\[formula\\\] here\./);
  await window.reload();
  await eventually(async () => (await highlighted(window.page, "highlight")).join("")).toContain("x + y");
  await showNoteList(window.page);
  const card = window.page.locator(".note-list .note");
  const { width, height } = (await card.getByRole("img", { name: "The formula as it is printed" }).boundingBox())!;
  expect([width > 100, height > 15 && height < 30], "the whole line").toEqual([true, true]);

  await card.getByRole("button", { name: "Add a note" }).press("Enter");
  await window.page.getByRole("button", { name: "Correct the quotation" }).click();
  const typed = String.raw`Hence $\{\bar x + y\}$ here.`;
  await window.page.getByRole("textbox", { name: "Quotation" }).fill(typed);
  await window.page.getByRole("button", { name: "Done" }).click();
  await card.locator(".note-quote math").waitFor();
  await eventually(async () => stored()).toContain(`> ${typed}`);
});
