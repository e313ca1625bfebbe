// Selecting text in a guide by mouse and keyboard, and the quotation that a note stores.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { searchablePage } from "#reading/finding";
import { eventually } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { addNotes, clearNotes, lighthouse, noteOf, onPassage } from "../lighthouse";
import { highlighted } from "../paper-parts";
import { openSession, read } from "../session-page";

/** Selects the text from `from` to `to` and highlights it. */
async function highlight(page: Page, from: string, to: string): Promise<void> {
  await page.evaluate(
    ([first = "", last = ""]) => {
      const body = document.querySelector(".body") as HTMLElement;
      const place = (words: string): { readonly node: Text; readonly at: number } => {
        const walker = document.createTreeWalker(body, NodeFilter.SHOW_TEXT);
        for (let node = walker.nextNode(); node; node = walker.nextNode()) {
          const at = (node as Text).data.indexOf(words);
          if (at >= 0) return { node: node as Text, at };
        }
        throw new Error(`The text has no "${words}".`);
      };
      const start = place(first);
      const end = place(last);
      start.node.parentElement?.scrollIntoView({ block: "center" });
      getSelection()?.setBaseAndExtent(start.node, start.at, end.node, end.at + last.length);
    },
    [from, to],
  );
  await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Highlight" }).click();
}

const spaced = (text: string): string => text.replaceAll(/\s+/g, " ");

test("a guide's text is selected by keyboard and by mouse", async () => {
  let saving: Promise<void> | undefined;
  const opened = await openSession(lighthouse, {
    viewport: { width: 1100, height: 700 },
    intercept: { changeNote: () => saving },
  });
  const { page, call, editor, entry, sent, storedNotes } = opened;
  const found = searchablePage(entry.page());

  await step("the keyboard moves by word, and a highlight appears before the host has saved it", async () => {
    let save = (): void => {};
    saving = new Promise((resolve) => (save = resolve));
    await read(page, "During watch 3 ");
    const selected = (): Promise<string> => page.evaluate(() => (getSelection()?.toString() ?? "").trim());
    await page.keyboard.press("Shift+ArrowRight");
    expect(await selected()).toBe("During");
    await page.keyboard.press("ArrowRight");
    expect(await selected()).toBe("watch");
    for (let more = 0; more < 2; more++) await page.keyboard.press("Shift+ArrowRight");
    expect(await selected()).toMatch(/^watch \d the$/);
    const words = await selected();
    await call("compose", { kind: "highlight" });
    expect(await page.evaluate(() => CSS.highlights.get("note-highlight")?.size)).toBe(1);
    // Chromium has no need of the slow rules.
    expect(await page.locator(".no-highlight-inheritance").count()).toBe(0);

    await eventually(() => sent("changeNote")).toMatchObject([
      { change: { note: { target: { quote: { exact: words } } } } },
    ]);
    save();
    await clearNotes(editor);
  });

  await step("a selection across a side note's marker quotes and highlights only the main text", async () => {
    await highlight(page, "runs out", "the next");
    await editor.settled();
    const { exact = "", start = -1 } = (await storedNotes())[0]?.target.quote ?? {};
    expect(spaced(exact)).toBe("runs out before dawn, the next");
    expect(found.text.slice(start, start + exact.length), "the host finds it at the same place").toBe(exact);
    expect(spaced((await highlighted(page)).join(""))).toBe(spaced(exact));
    await takePicture(page, "highlight-across-a-side-note");
  });

  await step("the words of a side note can be quoted by themselves", async () => {
    await highlight(page, "nine", "nights");
    await eventually(async () => (await storedNotes()).map(({ target }) => target.quote?.exact)).toContain(
      "nine nights",
    );
    await clearNotes(editor);
  });

  await step("a highlight over two paragraphs marks nothing of the notes between them", async () => {
    const both = found.text.slice(found.text.indexOf("an open page"), found.text.indexOf("who made it"));
    await addNotes(opened, [
      noteOf("n-1", "Between.", onPassage("a dark tower")),
      noteOf("n-2", "", { kind: "highlight", ...onPassage(both) }),
    ]);
    await page.locator("[data-note=n-1]").waitFor();
    const marksNotes = (): Promise<readonly boolean[]> =>
      page.evaluate(() =>
        [...(CSS.highlights.get("note-highlight") ?? [])].map((part) => {
          const range = new Range();
          range.setStart(part.startContainer, part.startOffset);
          range.setEnd(part.endContainer, part.endOffset);
          return [...document.querySelectorAll(".notes-slot")].some((slot) => range.intersectsNode(slot));
        }),
      );
    await eventually(async () => (await marksNotes()).length > 1).toBe(true);
    expect(await marksNotes()).not.toContain(true);
  });

  await step("a selection can start on a link, which only a click follows", async () => {
    const link = page.getByRole("link", { name: "a second keeper claim" });
    // The mouse press must take the focus from this button.
    await page.locator("[data-note=n-1] [data-edit]").focus();
    const scene = page.locator(".stage-headline", { hasText: "A second keeper claim" });
    await link.evaluate((element) => element.scrollIntoView({ block: "center" }));
    const {
      x = 0,
      y = 0,
      width = 0,
      height = 0,
    } = await link.evaluate((element) => element.getClientRects()[0]?.toJSON() as DOMRect);
    /** Otherwise the old selection would be dragged, and its toolbar would cover the link. */
    const letGo = async (): Promise<void> => {
      await page.evaluate(() => getSelection()?.removeAllRanges());
      await page.getByRole("toolbar", { name: "Selection" }).waitFor({ state: "hidden" });
    };
    const drag = async (to: readonly [number, number]): Promise<string> => {
      await letGo();
      await page.mouse.move(x + 2, y + height / 2);
      await page.mouse.down();
      await page.mouse.move(...to, { steps: 4 });
      await page.mouse.up();
      return page.evaluate(() => String(getSelection()));
    };
    const words = (await link.textContent()) ?? "";
    expect(words).toContain((await drag([x + width / 2, y + height / 2])).trim().slice(0, 5) || "no selection");
    expect((await drag([x + width / 2, y + 3 * height])).length).toBeGreaterThan(words.length);
    expect(await scene.count(), "a drag plays nothing").toBe(0);
    await letGo();
    await page.mouse.click(x + 5, y + height / 2);
    await scene.waitFor();
  });
});
