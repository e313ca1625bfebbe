// `npm run bench paper` compares our paper page with pdf.js's own viewer, alternating in one browser: frame rate while
// scrolling 200 pages, and memory after 200 pages against 10. It also times the import of 100 embedded annotations.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { launchBrowser } from "../editor/browser";
import { projectRoot } from "../editor/paths";
import { openPaperIn } from "../pages/session-page";
import { longIsland } from "../papers/island";
import { makePdf } from "../papers/make-pdf";
import { preprint, setPaper } from "../papers/set-paper";

const pdfjs = join(projectRoot, "node_modules/pdfjs-dist");
const paperOf = (paragraphs: number): Uint8Array => makePdf(setPaper(longIsland(paragraphs), preprint), preprint);

async function openOurs(browser: Browser, file: Uint8Array): Promise<Page> {
  return (
    await openPaperIn(browser, file, {
      // The margin takes the extra width, so both viewers draw pages of about the same size.
      viewport: { width: 1200, height: 1000 },
    })
  ).page;
}

/** Opens the stock pdf.js viewer, without its toolbar. */
async function openTheirs(browser: Browser, file: Uint8Array): Promise<Page> {
  const page = await (await browser.newContext({ viewport: { width: 900, height: 1000 } })).newPage();
  const html = `<!DOCTYPE html><link rel="stylesheet" href="/legacy/web/pdf_viewer.css">
<style>body { margin: 0 } .sheets { position: absolute; inset: 0; overflow: auto }</style>
<div class="sheets"><div class="pdfViewer"></div></div>
<script type="module">
import * as pdfjs from "/legacy/build/pdf.mjs";
globalThis.pdfjsLib = pdfjs;
const { EventBus, PDFLinkService, PDFViewer } = await import("/legacy/web/pdf_viewer.mjs");
pdfjs.GlobalWorkerOptions.workerSrc = "/legacy/build/pdf.worker.mjs";
const eventBus = new EventBus();
const linkService = new PDFLinkService({ eventBus });
const viewer = new PDFViewer({ container: document.querySelector(".sheets"), eventBus, linkService });
linkService.setViewer(viewer);
eventBus.on("pagesinit", () => { viewer.currentScaleValue = "page-width"; });
const data = await (await fetch("/paper.pdf")).arrayBuffer();
const loaded = await pdfjs.getDocument({ data, cMapUrl: "/cmaps/", cMapPacked: true, standardFontDataUrl: "/standard_fonts/" }).promise;
viewer.setDocument(loaded);
linkService.setDocument(loaded);
</script>`;
  await page.route("http://viewer.test/**", async (route) => {
    const name = new URL(route.request().url()).pathname;
    const types = { mjs: "text/javascript", css: "text/css", "/": "text/html" } as const;
    const contentType =
      Object.entries(types).find(([ending]) => name.endsWith(ending))?.[1] ?? "application/octet-stream";
    await route.fulfill({
      contentType,
      body: name === "/" ? html : name === "/paper.pdf" ? Buffer.from(file) : readFileSync(join(pdfjs, name)),
    });
  });
  await page.goto("http://viewer.test/");
  return page;
}

/** Scrolls through `pages` pages at six frames per page, and returns the frames per second. */
const scroll = (page: Page, pages: number): Promise<number> =>
  page.evaluate(
    (count) =>
      new Promise<number>((done) => {
        const sheets = document.querySelector(".sheets");
        const height = document.querySelector<HTMLElement>(".page")?.offsetHeight ?? 0;
        const frames = count * 6;
        let frame = 0;
        const begun = performance.now();
        const next = (): void => {
          if (sheets) sheets.scrollTop += height / 6;
          if (++frame < frames) requestAnimationFrame(next);
          else done((frames / (performance.now() - begun)) * 1000);
        };
        requestAnimationFrame(next);
      }),
    pages,
  );

/** Returns the size of the JavaScript heap plus the canvases, in megabytes. */
async function memory(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send("HeapProfiler.collectGarbage");
  const { usedSize } = await session.send("Runtime.getHeapUsage");
  const drawn = await page.evaluate(() =>
    [...document.querySelectorAll("canvas")].reduce((sum, { width, height }) => sum + width * height * 4, 0),
  );
  return (usedSize + drawn) / 1e6;
}

const say = (what: string, ours: number, theirs: number, aim: string): void =>
  console.log(
    `${what.padEnd(38)} ${ours.toFixed(0).padStart(6)} ${theirs.toFixed(0).padStart(8)} ${(ours / theirs).toFixed(2).padStart(7)}   ${aim}`,
  );

const browser = await launchBrowser();
const viewers = [openOurs, openTheirs];
console.log(`${"".padEnd(38)} ${"ours".padStart(6)} ${"pdf.js’".padStart(8)} ${"ratio".padStart(7)}   aim`);

const long = paperOf(1700);
const frames: number[] = [];
const ten: number[] = [];
const all: number[] = [];
for (const open of viewers) {
  const page = await open(browser, long);
  await page.locator(".page[data-loaded] canvas").first().waitFor();
  await scroll(page, 10);
  ten?.push(await memory(page));
  frames?.push(await scroll(page, 190));
  all?.push(await memory(page));
  await page.context().close();
}
say("scrolling 200 pages, frames a second", frames?.[0] ?? 0, frames?.[1] ?? 0, "at least 1");
say("memory after 200 pages, after 10, MB", all?.[0] ?? 0, ten?.[0] ?? 0, "at most 1.5 (both ours)");

/** Times the import of 100 annotations, which should take a single write. */
async function hundredAnnotations(): Promise<void> {
  const pages = setPaper(longIsland(120), preprint);
  const lines = pages.flatMap((marks, index) =>
    marks.flatMap((mark) => (mark.kind === "words" && mark.text.length > 40 ? [{ page: index + 1, ...mark }] : [])),
  );
  const highlights = lines
    .slice(0, 100)
    .map(({ page, x, y, size }) => ({ page, box: [x, y - 2, x + 200, y + size] as const, says: "" }));
  const { page, sent } = await openPaperIn(browser, makePdf(pages, { ...preprint, highlights }), {});
  await page.getByRole("button", { name: "More tools" }).click();
  const button = page.getByRole("menuitem", { name: "Import as notes" });
  await button.waitFor();
  const begun = performance.now();
  await button.click();
  await button.waitFor({ state: "detached" });
  const ms = Math.round(performance.now() - begun);
  const writes = sent("addNotes").map(({ notes }) => notes.length);
  console.log(`100 annotations as notes: ${ms} ms, notes in each write: ${writes.join(", ")} (aim: 100 in one write)`);
}

await hundredAnnotations();
await browser.close();
