// The work that a jump, a scroll and a change of size leave until later, or leave out.
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { openPart } from "#test/e2e/path-bar";
import { longIsland } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { slipway } from "#test/support/papers/slipway";
import { noteOf } from "../lighthouse";
import { besideText, finishedText, highlighted, line, select, selectionStyle, sheet, textIsRead } from "../paper-parts";
import { openPaper, openReadIt, openWholePages, sessionFrom } from "../session-page";

const blocks = [...longIsland(140), { kind: "heading", text: "9 Last Words" } as const, ...longIsland(8)];
const pdf = makePdf(setPaper(blocks, journal), journal);
const noteOnPage = (page: number) =>
  noteOf(`n-${page}`, `On page ${page}. ${"The ferry sails twice a day. ".repeat(6)}`, {
    target: { session: "" },
    citation: { reading: "island", page: String(132 + page), quotation: "" },
  });
const widthOf = async (element: Locator) => (await element.boundingBox())!.width;

test("a distant card takes a narrower column's width only when it comes near, and then covers no text", async () => {
  const { page, editor } = await openPaper(pdf, {
    viewport: { width: 520, height: 700 },
    notes: [1, 8].map(noteOnPage),
  });
  await textIsRead(page);
  await editor.settled();
  const [near, far] = [1, 8].map((number) => page.locator(".inline-notes .note", { hasText: `On page ${number}.` }));
  const before = await widthOf(far!);
  await page.setViewportSize({ width: 400, height: 700 });
  await editor.settled();
  expect(await widthOf(near!)).toBeLessThan(before);
  expect(await widthOf(far!)).toBe(before);
  expect(await page.locator(".sheets").evaluate((own) => own.scrollWidth - own.clientWidth)).toBe(0);

  await sheet(page, 8).evaluate((own) => own.scrollIntoView());
  await editor.settled();
  expect(await widthOf(far!)).toBe(await widthOf(near!));
  const { y, height } = (await far!.boundingBox())!;
  const slice = (await sheet(page, 8).locator(".slices canvas").first().boundingBox())!;
  expect(y + height).toBeLessThanOrEqual(slice.y);
});

const session = sessionFrom(`---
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
    link: https://example.org/island.pdf
    plan:
      - read: "§1"
        text: Start here.
        lab: none
      - read: "§9 Last Words"
        text: Now there are many.
        lab: raft/split-vote
---

## Words

<!-- key -->
| On the island | Today |
| --- | --- |
| ferry | message |
`);

/** Runs in the page: makes each page take a while to draw, and notes whether any was blank when a scene appeared. */
function slowPages(): void {
  const post = Object.getOwnPropertyDescriptor(Worker.prototype, "postMessage")?.value as () => void;
  Worker.prototype.postMessage = function (this: Worker, ...args: [{ readonly painter?: string }]): void {
    if (args[0].painter === "paint") setTimeout(() => Reflect.apply(post, this, args), 400);
    else Reflect.apply(post, this, args);
  };
  new MutationObserver(() => {
    if (!document.querySelector(".read-paper .beside-picture > *") || document.body.dataset["atScene"] !== "") return;
    const view = document.querySelector(".sheets")!.getBoundingClientRect();
    const middle = document.elementFromPoint(view.x + view.width / 2, view.y + 60)?.closest(".page");
    document.body.dataset["atScene"] = middle?.querySelector(".slices") ? "drawn" : "blank";
  }).observe(document, { childList: true, subtree: true });
}

test("after a jump to a section, its scene waits for the page", async () => {
  const { page, editor } = await openReadIt(session, pdf, {
    viewport: { width: 1010, height: 672 },
    prepare: (loading) => loading.addInitScript(slowPages),
  });
  await textIsRead(page);
  await editor.settled();
  await page.locator(".path-forward").evaluate((forward: HTMLElement) => {
    forward.click();
    document.body.dataset["atScene"] = "";
  });
  await besideText(page).getByText("Now there are many.").waitFor();
  await besideText(page).locator(".beside-picture svg").first().waitFor();
  expect(await page.locator("body").getAttribute("data-at-scene")).toBe("drawn");
});

/** Holds back the drawing of one page from now on. Returns the function that lets it through. */
async function holdPage(page: Page, number: number): Promise<() => Promise<void>> {
  const release = await page.evaluateHandle((held) => {
    const post = Object.getOwnPropertyDescriptor(Worker.prototype, "postMessage")?.value as () => void;
    const { promise, resolve } = Promise.withResolvers<void>();
    Worker.prototype.postMessage = function (this: Worker, ...args: [{ readonly job?: { readonly page: number } }]) {
      if (args[0].job?.page === held) void promise.then(() => Reflect.apply(post, this, args));
      else Reflect.apply(post, this, args);
    };
    return resolve;
  }, number);
  return () => release.evaluate((resolve) => resolve());
}

test("a page's text waits for the other page in view, but not for ever", async () => {
  const { page, editor } = await openWholePages(pdf, { viewport: { width: 700, height: 700 } });
  await textIsRead(page);
  await editor.settled();
  await holdPage(page, 7);
  const waitedMs = await sheet(page, 6).evaluate(async (own) => {
    own.scrollIntoView();
    own.closest(".sheets")!.scrollBy(0, own.clientHeight - 450);
    // An observer sees the canvas before any timer can start, however busy the machine is.
    const timeOf = (selector: string): Promise<number> =>
      new Promise((resolve) => {
        const look = (): void => void (own.querySelector(selector) && resolve(performance.now()));
        new MutationObserver(look).observe(own, { childList: true, subtree: true });
      });
    const [drawn, written] = await Promise.all([timeOf("canvas"), timeOf(".endOfContent")]);
    return written - drawn;
  });
  expect(waitedMs).toBeGreaterThan(450);
  expect(await sheet(page, 7).locator("canvas").count()).toBe(0);
});

test("a page that finishes off screen is complete when the reader returns", async () => {
  const link = { page: 6, box: [100, 600, 160, 612], to: "https://example.org/ferry" } as const;
  const linked = makePdf(setPaper(blocks, journal), { ...journal, links: [link] });
  const { page, editor } = await openReadIt(session, linked, { viewport: { width: 1010, height: 672 } });
  await textIsRead(page);
  const highlight = async (words: string): Promise<void> => {
    await line(page, words).scrollIntoViewIfNeeded();
    await select(page, words);
    await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Highlight" }).click();
    await editor.settled();
  };
  await line(page, "in case").waitFor();
  const [first = "", , second = ""] = await sheet(page, 1).locator("span", { hasText: "in case" }).allTextContents();
  await highlight(first);
  const before = await highlighted(page);
  expect(before).toHaveLength(1);

  // Another page's text would repaint every mark, and so hide a missing one.
  for (const number of [2, 3, 4, 5, 7]) await holdPage(page, number);
  const wasShown = await sheet(page, 6).evaluate(async (own) => {
    const until = (selector: string): Promise<void> =>
      new Promise((resolve) => {
        const look = (): void => void (own.querySelector(selector) && resolve());
        new MutationObserver(look).observe(own, { childList: true, subtree: true });
      });
    own.scrollIntoView();
    await until("canvas");
    document.querySelector<HTMLElement>(".path-track > .to-guide")!.click();
    await until(".endOfContent");
    return own.isConnected;
  });
  expect(wasShown).toBe(false);

  await openPart(page, "Paper");
  await sheet(page, 6).evaluate((own) => own.scrollIntoView());
  await editor.settled();
  expect(await sheet(page, 6).locator(".slices").count()).toBe(1);
  expect(await sheet(page, 6).locator("[data-highlight=glossary-word]").count()).toBe(1);
  const [owner, annotation] = await Promise.all(
    [".textLayer [aria-owns]", ".linkAnnotation"].map((selector) => sheet(page, 6).locator(selector).boundingBox()),
  );
  expect(Math.abs(owner!.y - annotation!.y), "from a link to where it is read out").toBeLessThan(60);
  await line(page, first).scrollIntoViewIfNeeded();
  await eventually(() => highlighted(page)).toEqual(before);
  await highlight(second);
  expect(await highlighted(page)).toHaveLength(2);
});

test("the pane keeps what it cites until the pages are drawn", async () => {
  const { page, editor } = await openPaper(slipway(40), { viewport: { width: 1010, height: 672 } });
  await textIsRead(page);
  await line(page, "three stages").evaluate((own) => own.scrollIntoView({ block: "center" }));
  const figure = besideText(page).getByRole("figure", { name: "Figure 1" });
  await figure.waitFor();
  await editor.settled();
  const last = await page.locator(".pdfViewer .page").count();
  expect(await sheet(page, last).locator("canvas").count()).toBe(0);
  const release = await holdPage(page, last);
  await page.locator(".sheets").evaluate((own) => own.scrollTo(0, own.scrollHeight));
  await page.waitForTimeout(700);
  expect(await figure.count()).toBe(1);
  await release();
  await figure.waitFor({ state: "detached" });
});

test("words inherit the style of their selection, instead of each matching a rule", async () => {
  const { page } = await openPaper(pdf);
  await page.locator(finishedText).first().waitFor();
  expect(await page.evaluate(selectionStyle)).toEqual({ isTextHidden: true, isTinted: true });
  expect(await page.locator(".no-selection-inheritance").count()).toBe(0);
});

test("the next page is drawn in advance although the view starts in the margin below an undrawn page", async () => {
  const { page, editor } = await openWholePages(pdf, { viewport: { width: 700, height: 500 } });
  await textIsRead(page);
  await editor.settled();
  await sheet(page, 6).evaluate((own) => {
    own.scrollIntoView();
    own.closest(".sheets")!.scrollBy(0, -5);
  });
  await sheet(page, 7).locator("canvas").waitFor({ state: "attached" });
  expect(await sheet(page, 5).locator("canvas").count()).toBe(0);
});
