// Pages are drawn in the worker, through members of pdf.js that an upgrade may change.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { island, longIsland } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { isStream, line, sheet, textIsRead, useTool } from "../paper-parts";
import { openWholePages } from "../session-page";

/** Opens whole pages, and marks each canvas that is filled with one bitmap, as the worker's pages are. */
const openMarked = (pdf: Uint8Array) =>
  openWholePages(pdf, {
    prepare: (page) =>
      page.addInitScript(() => {
        localStorage.setItem("idsrg one column", "false");
        const { prototype } = CanvasRenderingContext2D;
        prototype.drawImage = new Proxy(prototype.drawImage, {
          apply(draw, context: CanvasRenderingContext2D, values: unknown[]) {
            if (values.length === 3 && values[0] instanceof ImageBitmap) context.canvas.dataset["by"] = "worker";
            return Reflect.apply(draw, context, values);
          },
        });
      }),
  });

const square = "0 0 0 rg 100 100 200 200 re f";

/** Returns where a page was drawn, and its colour in the middle of `square`. */
const drawingOf = (page: Page, number: number) =>
  sheet(page, number)
    .locator(".canvasWrapper > canvas")
    .evaluate((canvas: HTMLCanvasElement) => {
      const copy = new OffscreenCanvas(1, 1).getContext("2d")!;
      copy.drawImage(canvas, canvas.width / 3, 0.75 * canvas.height, 1, 1, 0, 0, 1, 1);
      const [red, green, blue] = copy.getImageData(0, 0, 1, 1).data;
      return { by: canvas.dataset["by"] ?? "page", colour: [red, green, blue] };
    });

test("pages come from the worker, even after others were cancelled, and their fonts stay out of the document", async () => {
  const pdf = makePdf(setPaper(longIsland(160), journal), { ...journal, raw: { operators: square, fonts: {} } });
  const { page, editor } = await openMarked(pdf);
  await textIsRead(page);
  await editor.settled();
  expect(await drawingOf(page, 1)).toEqual({ by: "worker", colour: [0, 0, 0] });

  await sheet(page, 6).evaluate(async (target) => {
    target.scrollIntoView();
    await new Promise(requestAnimationFrame);
    // A change of scale cancels the page that is being drawn.
    const options = { bubbles: true, cancelable: true, ctrlKey: true, deltaY: 20, clientX: 300, clientY: 300 };
    target.dispatchEvent(new WheelEvent("wheel", options));
  });
  await editor.settled();
  await sheet(page, 6).locator(".endOfContent").waitFor({ state: "attached" });
  await editor.settled();
  expect(await drawingOf(page, 6)).toEqual({ by: "worker", colour: [0, 0, 0] });
  const families = await page.evaluate(() => [...document.fonts].map(({ family }) => family));
  expect(families.filter((family) => family.includes("g_d"))).toEqual([]);
});

test("the worker draws a page's own picture, even if it has skipped the pages before, and the sheet keeps its colour", async () => {
  const pages = setPaper(longIsland(160), journal).map((marks, at) =>
    at === 5 ? [{ kind: "picture", x: 100, y: 100, width: 2000, height: 2000 } as const] : marks,
  );
  const { page, editor } = await openMarked(makePdf(pages, journal));
  await textIsRead(page);
  await sheet(page, 6).evaluate((target) => target.scrollIntoView());
  await sheet(page, 6).locator(".endOfContent").waitFor({ state: "attached" });
  await editor.settled();
  expect(await drawingOf(page, 6)).toEqual({ by: "worker", colour: [0x30, 0x30, 0xd0] });
  expect(await sheet(page, 6).evaluate((target) => getComputedStyle(target).backgroundColor)).toMatch(/^rgb\(/);
});

test("a page that needs a filter is drawn by the page itself, and can still be cut into one column", async () => {
  const inverted = "<< /FunctionType 2 /Domain [0 1] /C0 [1] /C1 [0] /N 1 >>";
  const raw = {
    operators: `/G gs 1 0 0 rg 100 100 200 200 re f`,
    resources: ` /ExtGState << /G << /TR ${inverted} >> >>`,
  };
  const pdf = makePdf(setPaper(island, journal), { ...journal, raw: { ...raw, fonts: {} } });
  const { page, editor } = await openMarked(pdf);
  await textIsRead(page);
  await editor.settled();
  expect(await drawingOf(page, 1)).toEqual({ by: "page", colour: [0, 255, 255] });
  await useTool(page, "One column");
  await editor.settled();
  expect(await isStream(page)).toBe(true);
  expect(await line(page, "Introduction").isVisible()).toBe(true);
});

test("a page's text does not wait for an off-screen page that takes long to draw", async () => {
  const strokes = Array.from({ length: 40_000 }, (_, at) => `${at % 2} G ${at % 600} 20 m ${at % 600} 22 l S`);
  const pages = setPaper(longIsland(60), journal).slice(0, 2);
  const pdf = makePdf(pages, { ...journal, raw: { operators: strokes.join(" "), fonts: {} } });
  const { page } = await openWholePages(pdf, {
    viewport: { width: 1392, height: 500 },
    prepare: (loading) =>
      loading.addInitScript(() => {
        localStorage.setItem("idsrg one column", "false");
        new MutationObserver(() => {
          if (document.querySelector(".endOfContent"))
            document.body.dataset["drawnAtText"] ??= String(
              document.querySelectorAll(".canvasWrapper > canvas").length,
            );
        }).observe(document, { childList: true, subtree: true });
      }),
  });
  await sheet(page, 2).locator(".canvasWrapper > canvas").waitFor({ state: "attached" });
  await sheet(page, 1).locator(".endOfContent").waitFor({ state: "attached" });
  expect(await page.locator("body").getAttribute("data-drawn-at-text")).toBe("1");
});
