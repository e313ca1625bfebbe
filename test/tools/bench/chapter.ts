// `npm run bench chapter` opens a chapter of a 600-page book, and a paper that has the same pages, in turns in one
// browser. It measures the CPU time of the page's main thread until the page is idle. The harness delivers a file as
// base64 through the debugger, which costs more than all the rest, so that time is subtracted. Linux only.
//
// The target is at most 1.5 times as long as a paper with the same pages.
import type { CDPSession, Page } from "playwright-core";
import { median, RUNS } from "#test/editor/bench-windows";
import { launchBrowser } from "#test/editor/browser";
import { untilIdle } from "#test/editor/cpu-time";
import { openSessionIn, sessionFrom } from "#test/pages/session-page";
import { bookPdf, chapterPages } from "#test/support/papers/book";
import { makePdf } from "#test/support/papers/make-pdf";
import { preprint } from "#test/support/papers/set-paper";

const paragraphs = 108;
const chapters = 43;
const pages = chapterPages(15, paragraphs);
const cases = [
  { title: "A Book on Shops, chapter 15", pdf: bookPdf({ chapters, paragraphs }) },
  { title: "The Same Pages on Their Own", pdf: makePdf(pages, preprint) },
].map((each) => ({ ...each, times: [] as number[] }));

const sessionOn = (title: string) =>
  sessionFrom(
    `---\nid: own\nnumber: 1\ntitle: Shops\nwhen: soon\nreadings:\n  - { id: own, role: primary, kind: paper, title: "${title}", authors: [] }\n---\n`,
  );

const browser = await launchBrowser();

/** In milliseconds. */
async function timeToOpen(title: string, pdf: Buffer): Promise<number> {
  let debug: CDPSession | undefined;
  const prepare = async (page: Page): Promise<void> => {
    debug = await page.context().newCDPSession(page);
    await debug.send("Performance.enable", { timeDomain: "threadTicks" });
  };
  const viewport = { width: 1392, height: 900 };
  const { page } = await openSessionIn(browser, sessionOn(title), { pdf, reading: "own", viewport, prepare });
  await page.locator(".read-paper[aria-busy=false] .textLayer span").first().waitFor({ timeout: 120_000 });
  await untilIdle();
  const { metrics = [] } = (await debug?.send("Performance.getMetrics")) ?? {};
  const seconds = (metric: string): number => metrics.find(({ name }) => name === metric)?.value ?? NaN;
  await page.context().close();
  return 1000 * (seconds("TaskDuration") - seconds("DevToolsCommandDuration"));
}

for (let run = 0; run <= RUNS; run++)
  for (const { title, pdf, times } of run % 2 === 0 ? cases : cases.toReversed())
    times.push(await timeToOpen(title, pdf));
await browser.close();

// The first run only warms up the browser.
const [chapter = NaN, paper = NaN] = cases.map(({ times }) => median(times.slice(1)));
console.log(`${pages.length} of ${pages.length * chapters + 1} pages; medians of ${RUNS} (aim: at most 1.5)`);
console.log(`chapter ${chapter.toFixed(0)} ms, paper ${paper.toFixed(0)} ms, ratio ${(chapter / paper).toFixed(2)}`);
