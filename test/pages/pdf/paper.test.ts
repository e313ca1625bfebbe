// A paper on a wide page: navigation, selection, notes and zoom.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { preprint, setPaper } from "#test/support/papers/set-paper";
import { clearNotes } from "../lighthouse";
import {
  goToPage,
  highlighted,
  line,
  openContents,
  pageCount,
  printed,
  sheet,
  shownPage,
  useTool,
} from "../paper-parts";
import { openWholePages, pdfPath } from "../session-page";

/** Selects from one piece of the paper's text to another with the pointer. */
async function drag(page: Page, from: string, to: string): Promise<void> {
  const begins = await line(page, from).boundingBox();
  const ends = await line(page, to).boundingBox();
  if (!begins || !ends) throw new Error("These words are not in sight.");
  await page.mouse.move(begins.x + begins.width / 2, begins.y + begins.height / 2);
  await page.mouse.down();
  await page.mouse.move(ends.x + ends.width / 3, ends.y + ends.height / 2, { steps: 5 });
  await page.mouse.up();
}

test("a paper is read, searched and annotated, and its notes follow it into another edition", async () => {
  const { page, call, editor } = await openWholePages(printed);
  await editor.settled();

  await step("a drag that starts beside a line and ends off the page selects just its column's lines", async () => {
    await line(page, "2.1 Leases").waitFor();
    const spans = sheet(page, 1).locator(".textLayer span", { hasText: /\w/ });
    const all = await spans.evaluateAll((found) =>
      found.map((span) => ({ text: span.textContent, ...(span.getBoundingClientRect().toJSON() as DOMRect) })),
    );
    const paper = (await sheet(page, 1).boundingBox())!;
    const lines = all.filter(({ left, width }) => left > paper.x + paper.width / 2 && width > 200).slice(3, 6);
    const from = lines[0]!;
    const to = lines[2]!;
    await page.mouse.move(from.left - 6, from.top + from.height / 2);
    await page.mouse.down();
    await page.mouse.move(paper.x + paper.width + 5, to.bottom + 0.5, { steps: 8 });
    await page.mouse.up();
    const selected = await page.evaluate(() => String(getSelection()));
    expect(selected.replaceAll(/\s/g, "")).toBe(
      lines
        .map(({ text }) => text)
        .join("")
        .replaceAll(/\s/g, ""),
    );
    await page.evaluate(() => getSelection()?.removeAllRanges());
  });

  await step("the outline, Back, Find and Go to page lead through it", async () => {
    await (await openContents(page)).getByRole("button", { name: "2.2 Sequencers" }).click();
    await eventually(() => shownPage(page)).toBe("134"); // the printed page number
    await page.getByRole("button", { name: "Go back" }).click();
    await eventually(() => shownPage(page)).toBe("133");
    await sheet(page, 3).evaluate((third) => third.scrollIntoView());
    await eventually(() => shownPage(page)).toBe("135");
    await page.keyboard.press("ControlOrMeta+f");
    await page.getByRole("searchbox").fill("2.2 Sequencers");
    await eventually(() => shownPage(page)).toBe("134");
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: "Go back" }).click();
    await eventually(() => shownPage(page), "the page on which Find began").toBe("135");
    await call("showPaper", { reading: "island", place: "§3" });
    await sheet(page, 2).getByText("3 Many Locks").waitFor();
    await call("showPaper", { reading: "island", query: "" });
    await page.getByRole("searchbox").fill("ferry between");
    await page.getByRole("status").getByText("1 of 1").waitFor();
    await page.keyboard.press("Escape");
    await goToPage(page, "135");
    await sheet(page, 3).getByText("4 Related Work").waitFor();
    await sheet(page, 1).locator(".linkAnnotation a").waitFor({ state: "attached" });
  });

  await step(
    "adding an element to a page does not restyle the whole paper, as one careless :has() rule would",
    async () => {
      const browser = page.context().browser()!;
      /** Returns how many of twenty insertions restyle only a few elements. */
      const cheapInsertions = async (extraRule: string): Promise<number> => {
        await browser.startTracing(page, { categories: ["devtools.timeline"] });
        await page
          .locator(".textLayer span")
          .first()
          .evaluate((word, rule) => {
            const sheet = new CSSStyleSheet();
            sheet.replaceSync(rule);
            document.adoptedStyleSheets = [sheet];
            for (let times = 0; times < 20; times++)
              word.appendChild(document.createElement("i")).getBoundingClientRect();
          }, extraRule);
        const trace: { traceEvents: { name: string; args: { elementCount: number } }[] } = JSON.parse(
          String(await browser.stopTracing()),
        );
        return trace.traceEvents.filter(({ name, args }) => name === "UpdateLayoutTree" && args.elementCount < 100)
          .length;
      };
      expect(await cheapInsertions("")).toBeGreaterThan(15);
      expect(await cheapInsertions("body:has(i) span { color: red }")).toBeLessThan(15);
      await page.evaluate(() => void (document.adoptedStyleSheets = []));
    },
  );

  await step("embedded annotations are imported once, and a page can have a note without a selection", async () => {
    await goToPage(page, "133");
    await call("compose", { kind: "note" });
    await page.getByRole("textbox", { name: "Note on this page" }).fill("Begin here");
    await page.keyboard.press("Control+Enter");
    await page.getByRole("article", { name: "Your note" }).getByText("Begin here").waitFor();
    await useTool(page, "This PDF contains one annotation.");
    await page.getByRole("article", { name: "Your note on a passage" }).getByText("Read this twice").waitFor();
    await page.getByRole("button", { name: "More tools" }).click();
    await page.getByRole("menuitem", { name: "Export PDF with notes" }).waitFor();
    expect(await page.getByRole("menuitem", { name: "Import as notes" }).count()).toBe(0);
    await page.keyboard.press("Escape");
    await clearNotes(editor);
  });

  await step("a passage is highlighted across lines and columns, and found again in another edition", async () => {
    await goToPage(page, "133");
    await page.mouse.move(400, 500);
    await page.mouse.wheel(0, 150); // shows the end of one column and the start of the next
    await page.locator(".textLayer span", { hasText: "cation is interrupted, in case 93" }).scrollIntoViewIfNeeded();
    await drag(page, "cation is interrupted, in case 93", "eats, in case 100");
    await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Ask" }).click();
    await page.keyboard.type("Who counts them?");
    const ground = await page
      .locator("[data-highlight=note-composing] > div")
      .first()
      .evaluate((words) => {
        document.documentElement.style.setProperty("--vscode-editor-selectionBackground", "#add6ff");
        return getComputedStyle(words).backgroundColor;
      });
    expect(ground, "the words are seen through the mark").toMatch(/^rgba\(.*, 0\.\d+\)$/);
    await page.keyboard.press("Control+Enter");
    const note = page.getByRole("article", { name: "Your question on a passage" });
    await note.getByText("Who counts them?").waitFor();
    const letters = async (): Promise<string> =>
      (await highlighted(page, "question")).join("").replaceAll(/[\s-]/g, "");
    await eventually(letters).toMatch(
      /^(is)?interrupted,incase93\..+consecutiveheartbeats,incase94\..+heartb?eats,?(in)?(case)?$/,
    );
    const before = await letters();
    const id = (await note.getAttribute("data-note")) ?? "";
    editor.disk.put(pdfPath, makePdf(setPaper(island, preprint), preprint));
    await eventually(() => pageCount(page)).toBe(4);
    await call("showPaper", { reading: "island", note: id });
    await eventually(letters).toBe(before);
    expect(await runAxe(page.mainFrame())).toEqual([]);
  });

  await step("it zooms with Ctrl+wheel, has dark pages on request, and gets an outline from its headings", async () => {
    await editor.settled();
    const widthOf = async (): Promise<number> => (await sheet(page, 1).boundingBox())?.width ?? 0;
    const before = await widthOf();
    await page.mouse.move(400, 400);
    await page.keyboard.down("Control");
    await page.mouse.wheel(0, -120);
    await page.keyboard.up("Control");
    await eventually(async () => (await widthOf()) > before * 1.1).toBe(true);
    const isDark = (): Promise<boolean> => page.evaluate(() => document.querySelector(".dark-paper") !== null);
    await useTool(page, "Dark pages");
    await eventually(isDark).toBe(true);
    await useTool(page, "Light pages");
    await eventually(isDark).toBe(false);
    await (await openContents(page)).getByRole("button", { name: "4 Related Work" }).click();
    await page.locator(".pdfViewer").getByText("4 Related Work").waitFor();
  });
});
