// Notes stay anchored when their guide is edited, whether it is open or not.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { home, uriOf } from "#test/support/stand-in/window";
import type { EditorWindow } from "../joined";
import { lighthouse, lighthouseText, noteOf, onPassage } from "../lighthouse";
import { painted } from "../paper-parts";
import { openSession, sessionFrom } from "../session-page";

/** Sentences are moved, changed and added, and one is deleted. */
const edited = lighthouseText
  .replace(
    "A keeper lights the lamp at dusk",
    "There are two keepers on the island, who never meet.\n\nAt dusk a keeper lights the great lamp",
  )
  .replace("Every entry names the keeper who made it. ", "")
  .replace("ever crossed out.", "ever crossed out. Every entry names the keeper who made it.")
  .replace("A correction is an entry of its own, which names the one it corrects.", "Pages are numbered.");

/** Selects text through the DOM, because selecting a given phrase by keyboard is impractical. */
async function select(reader: Page, words: string): Promise<void> {
  await reader.evaluate((wanted) => {
    const walker = document.createTreeWalker(document.querySelector(".body") as Element, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const at = (node.textContent ?? "").indexOf(wanted);
      if (at < 0) continue;
      (document.activeElement as HTMLElement | null)?.blur();
      getSelection()?.setBaseAndExtent(node, at, node, at + wanted.length);
      return;
    }
  }, words);
  await eventually(() => reader.evaluate(() => getSelection()?.toString() ?? "")).toBe(words);
}

const marked = async (reader: Page, kind: string): Promise<readonly string[]> =>
  (await painted(reader, `note-${kind}`)).map((text) => text.replace(/\s+/g, " "));

async function write(
  window: EditorWindow,
  command: `new${"Highlight" | "Question" | "Todo"}`,
  words: string,
  body = "",
) {
  const { page } = window;
  await select(page, words);
  await window.run(`idsrg.${command}`);
  if (body === "") return;
  const field = page.getByRole("textbox", { name: /on this passage$/ });
  await field.and(page.locator(":focus")).waitFor();
  await page.keyboard.type(body);
  await page.keyboard.press("ControlOrMeta+Enter");
  await field.waitFor({ state: "detached" });
}

/** Asserts that a note's card is among those directly below the paragraph with these words. */
async function expectBelow(reader: Page, words: string, note: string): Promise<void> {
  const paragraph = reader.locator(".body > p", { hasText: words });
  const slot = paragraph.locator("+ .notes-slot");
  await slot.getByRole("article").filter({ hasText: note }).waitFor();
  const [above, below] = await Promise.all([paragraph.boundingBox(), slot.boundingBox()]);
  const gap = below!.y - above!.y - above!.height;
  expect(gap).toBeGreaterThanOrEqual(0);
  expect(gap).toBeLessThan(40);
}

test("notes stay anchored after a reload and after the guide is edited", async () => {
  const earlier = "Out crossed ever is written was that nothing";
  const moved = [
    noteOf("n-reworded", "Mine.", onPassage(earlier, "section-the-lamp")),
    noteOf("n-deleted", "Mine.", onPassage("Quinces ripen slowly", "section-the-night")),
    noteOf("n-folded", "Mine.", onPassage("Quinces ripen slowly", "section-more-about-the-oil")),
  ];
  const { page, editor, window } = await openSession(lighthouse, { notes: moved });
  const file = (): string => Object.entries(editor.disk.textsUnder(home)).find(([name]) => name.endsWith(".md"))![1];

  await step("notes on an earlier version follow a reworded sentence or fall back to their section", async () => {
    await page.getByRole("status").getByText("3 notes now appear at the closest passage or section").waitFor();
    await expectBelow(page, "Nothing that was written", earlier.slice(0, 40));
    expect(await page.locator("[data-note=n-reworded]").textContent()).toContain("This passage has been reworded.");
    expect(await page.locator("#section-the-night + .notes-slot [data-note=n-deleted]").count()).toBe(1);
    expect(await page.locator("details:has(#section-more-about-the-oil) [data-note=n-folded]").count()).toBe(1);
    expect(await page.locator(":is(.lost-notes, summary) .note").count()).toBe(0);
  });

  await step("the commands write notes below their passages", async () => {
    await write(window, "newHighlight", "writes the hour into the ledger");
    expect(await marked(page, "highlight")).toEqual(["writes the hour into the ledger"]);
    await write(window, "newQuestion", "names the keeper who made it", "How does it know? #clocks");
    await write(window, "newTodo", "which names the one it corrects", "Ask for an example.");
    await expectBelow(page, "Every entry", "How does it know?");
    await expectBelow(page, "A correction", "Ask for an example.");
    await page
      .getByRole("article", { name: "Your to-do on a passage" })
      .getByRole("checkbox", { name: "Done" })
      .press("Space");
    await editor.settled();
    expect(file().match(/^.*(?= \^n-)/gm)).toEqual(
      expect.arrayContaining([
        "**Highlight** on a passage in [The lamp](#the-lamp)",
        "- [ ] **Question** on a passage in [The lamp](#the-lamp)",
        "- [x] **To-do** on a passage in [The ledger](#the-ledger)",
      ]),
    );
  });

  await window.reload();
  const again = window.page;

  await step("a reload restores them all, and does not repeat the notice", async () => {
    expect(await marked(again, "question")).toEqual(["names the keeper who made it"]);
    for (const { id } of moved) await again.locator(`[data-note=${id}]`).waitFor({ state: "attached" });
    expect(await again.getByText("now appear at").count()).toBe(0);
  });

  await step("they follow their passages while the guide is edited", async () => {
    editor.disk.put(uriOf(lighthouse.uri).path, edited);
    await editor.settled();
    await again.getByText("There are two keepers on the island").waitFor();
    expect(await marked(again, "highlight")).toEqual(["writes the hour into the ledger"]);
    expect(await marked(again, "question")).toEqual(["names the keeper who made it"]);
    await expectBelow(again, "Nothing that was written", "How does it know?");
  });

  await step("a to-do whose sentence was replaced stays in its paragraph, and can be attached again", async () => {
    const todo = again.getByRole("article").filter({ hasText: "Ask for an example." });
    await todo.getByText("This passage has been reworded.").waitFor();
    await todo.getByText("which names the one it corrects").waitFor();
    await select(again, "Pages are numbered.");
    await todo.getByRole("button", { name: "Attach to selection" }).press("Enter");
    await editor.settled();
    expect(await marked(again, "done")).toEqual(["Pages are numbered."]);
    await expectBelow(again, "Nothing that was written", "Ask for an example.");
    expect(file()).toMatch(
      /^- \[x\] \*\*To-do\*\* on a passage in .+ \^n-\w+\n\n> Pages are numbered\.\n\nAsk for an example\.$/m,
    );
  });
});

test("a passage below a simulation's entry still belongs to its section", async () => {
  const entry = "::: entry lab:raft Try it\nPress [Write x=2](control:).\n:::\n\n";
  const { editor, window } = await openSession(sessionFrom(lighthouseText.replace("Nothing that was", `${entry}$&`)));
  await write(window, "newHighlight", "ever crossed out");
  await editor.settled();
  const stored = Object.values(editor.disk.textsUnder(home)).join();
  expect(stored).toContain("the-ledger");
  expect(stored).not.toContain("try-it");
});
