// A saved article in the reader: its column, its code and its wide listings.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { blogPage, paragraphsOf } from "#test/support/papers/web-pages";
import { uriOf } from "#test/support/stand-in/window";
import { folder, openWorkspace } from "../journeys/workspace";
import { made, pageCount, sheet, textIsRead, useTool } from "../paper-parts";
import { openPdf } from "../session-page";

/** The editor's area on screens of 1280×720 and 1366×768, with the sidebar open. */
const laptops = [
  { width: 932, height: 623 },
  { width: 1018, height: 671 },
] as const;
const wide = `service Ferry {\n\trpc Cross(stream Car) returns (stream Car); // ${"and back, ".repeat(16)}again\n}`;

/** Returns the size of a word's type on the screen, in pixels. */
const typeSize = (page: Page, word: string): Promise<number> =>
  page
    .locator(".textLayer span:not(.markedContent)", { hasText: word })
    .evaluate((span) => span.getBoundingClientRect().height);

/** Counts the first page's pixels in a keyword's purple. */
const keywordPixels = (page: Page): Promise<number> =>
  sheet(page, 1)
    .locator(".slices canvas")
    .first()
    .evaluate((canvas: HTMLCanvasElement) => {
      const { data } = canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height);
      return data.filter((red, at) => at % 4 === 0 && red > data[at + 1]! + 40 && data[at + 2]! > red + 15).length;
    });

test("beside a guide, an article is one sheet with legible, coloured code", async () => {
  const html = `<pre>short_listing</pre><pre><code class="language-proto">${wide}</code></pre>${paragraphsOf(20)}`;
  const { window } = await openWorkspace(
    { "page.html": blogPage("Introduction to gRPC", html) },
    {
      viewport: laptops[0],
      prepare: (page) => page.addInitScript(() => localStorage.setItem("idsrg one column", "false")),
    },
  );
  await window.act(async ({ library, paperFiles }) => {
    const copy = await paperFiles.typeset([uriOf(`${folder}/page.html`)]);
    await paperFiles.attach((await library.session("s6"))!, "grpc-what-is", copy);
  });
  await window.run("idsrg.openPaper", { session: "s6", reading: "grpc-what-is" });
  const { page } = window;
  await textIsRead(page);

  await step("its pages join, even for a reader who prefers whole ones", async () => {
    await sheet(page, 1).locator(".slices").waitFor();
    expect(await pageCount(page)).toBeGreaterThan(1);
    const gap = await sheet(page, 1).evaluate(
      (first) => first.nextElementSibling!.getBoundingClientRect().top - first.getBoundingClientRect().bottom,
    );
    expect(Math.abs(gap)).toBeLessThan(0.1);
    expect(await page.locator(".folio:not([data-label=''])").count()).toBe(0);
  });

  await step("its code is coloured, and at least 12 px on a laptop", async () => {
    await eventually(() => keywordPixels(page)).toBeGreaterThan(20);
    for (const viewport of laptops.toReversed()) {
      await page.setViewportSize(viewport);
      await eventually(async () => (await sheet(page, 1).boundingBox())!.width).toBeLessThan(viewport.width - 400);
      await eventually(() => typeSize(page, "short_listing")).toBeGreaterThanOrEqual(12);
    }
  });

  await step("only the wide listing opens, as text that scrolls and copies", async () => {
    const button = page.getByRole("button", { name: /^Enlarge the listing/ });
    await button.press("Enter");
    const listing = page.getByRole("group", { name: "Listing" });
    await listing.locator(".code-keyword", { hasText: "stream" }).first().waitFor();
    await takePicture(page, "article-listing");
    expect(await listing.textContent()).toBe(wide);
    await page.keyboard.press("ArrowRight");
    await eventually(() => listing.evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
    await page.keyboard.press("Control+a");
    expect(await page.evaluate(() => String(getSelection()))).toBe(wide);
    await page.evaluate(() => {
      navigator.clipboard.writeText = async (text) => void (document.body.dataset["copied"] = text);
    });
    await page.locator(".whole-listing").getByRole("button", { name: "Copy" }).click();
    expect(await page.locator("body").getAttribute("data-copied")).toBe(wide);
    await page.keyboard.press("Escape");
    await page.locator(".enlarge > button:focus[aria-expanded=false]").waitFor();
  });

  await step("it zooms in beyond its column", async () => {
    await useTool(page, "Zoom in");
    await eventually(() => typeSize(page, "short_listing")).toBeGreaterThan(13.5);
    expect(await page.locator(".sheets.stream").count()).toBe(1);
  });
});

test("a copy from release 0.9 is one sheet too", async () => {
  const { page } = await openPdf(made("released-article"), { viewport: { width: 1500, height: 900 } });
  await page.locator(".folio[data-label='']").first().waitFor({ state: "attached" });
  await page.getByRole("button", { name: "Size and layout" }).click();
  expect(await page.getByRole("menu").innerText()).not.toContain("Whole pages");
});
