// Notes on each screen of a session, and what they quote.
import { expect, test } from "vitest";
import { searchablePage } from "#reading/finding";
import { findQuote } from "#reading/anchors/anchors";
import { currentPart, openRow } from "#test/e2e/path-bar";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { printed, select } from "../paper-parts";
import { openReadIt, openSession, sessionFrom, shipped } from "../session-page";

test("New Note writes on the screen that is showing", async () => {
  const { page, call, editor, storedNotes } = await openReadIt(shipped(6), undefined, {
    viewport: { width: 932, height: 623 },
  });
  await step("a plan without its PDF takes a note under the selected section", async () => {
    await page.locator(".plan-notes li > p").nth(1).selectText();
    await call("compose", { kind: "note" });
    await page.keyboard.type("Fields have numbers.");
    await takePicture(page, "plan-note");
    // Leaving for the palette or another window keeps a draft, and says so.
    await page.locator("textarea:focus").blur();
    await page.getByRole("button", { name: "Done", exact: true }).click();
    await editor.settled();
    expect(await storedNotes()).toMatchObject([
      { body: expect.stringMatching(/Protocol Buffers[^]*Fields have numbers/) },
    ]);
    expect(await currentPart(page).textContent()).toContain("Article");
  });
  await step("Ctrl+Enter saves such a note, and does not finish the reading", async () => {
    await page.locator(".plan-notes textarea").first().fill("A stub hides the network.");
    await page.keyboard.press("Control+Enter");
    await editor.settled();
    expect([(await storedNotes()).length, await page.locator(".paper-plan").count()]).toEqual([2, 1]);
  });
  await step("any other step gets a form", async () => {
    await openRow(page, "question 1");
    await call("compose", { kind: "todo" });
    await page.getByRole("textbox", { name: "To-do on this session" }).fill("Look up deadlines.");
    await takePicture(page, "step-note");
    await page.getByRole("button", { name: "Done", exact: true }).click();
    await editor.settled();
    expect(await storedNotes()).toContainEqual(expect.objectContaining({ kind: "todo", body: "Look up deadlines." }));
    expect(await currentPart(page).textContent()).toContain("Discussion");
  });
});

test("a quotation omits the hidden headline of a picture, and is found again", async () => {
  const { page, call, editor, entry, storedNotes } = await openSession(shipped(1));
  const [before, headline, after] = await page.evaluate(() => {
    const cue = document.querySelector(".body p[data-block] + [data-cue]:has(+ p[data-block])")!;
    const blocks = [cue.previousElementSibling!, cue, cue.nextElementSibling!] as const;
    getSelection()!.setBaseAndExtent(blocks[0], 0, blocks[2], blocks[2].childNodes.length);
    return blocks.map(({ textContent }) => textContent.trim());
  });
  await call("compose", { kind: "highlight" });
  await editor.settled();
  const quote = (await storedNotes())[0]!.target.quote!;
  expect(headline).not.toBe("");
  expect(quote.exact).toBe(`${before}\n${after}`);
  const { searched } = searchablePage(entry.page());
  const span = { start: searched.text.indexOf(before!), end: searched.text.indexOf(after!) + after!.length };
  expect(findQuote(searched, quote)).toEqual({ kind: "found", span });
});

const illustrated = sessionFrom(`---
id: own
number: 1
title: Locks
when: soon
readings:
  - id: island
    role: primary
    kind: paper
    title: The Lock Service of a Small Island
    authors: [Nobody]
    plan:
      - { read: "§1 Introduction", text: Start here., lab: raft/split-vote }
---
`);

test("a note stays readable while the pane holds a picture", async () => {
  const { page, editor } = await openReadIt(illustrated, printed, { viewport: { width: 1232, height: 623 } });
  await page.locator(".beside-picture svg").first().waitFor();
  await select(page, "in case");
  await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Note" }).click();
  await page.getByRole("textbox", { name: "Note on this passage" }).fill("Who holds the lock meanwhile?");
  await page.getByRole("button", { name: "Done", exact: true }).click();
  await editor.settled();
  const line = page.locator(".inline-notes .note-body");
  expect(await line.allInnerTexts()).toEqual(["Who holds the lock meanwhile?"]);
  expect(await page.locator(".beside-picture").isVisible()).toBe(true);
  await takePicture(page, "pinned-note");
  await line.click();
  await page.locator(".notes-slot:focus-within").waitFor();
});
