// `npm run bench chapter` opens a chapter of a 600-page book, and a paper that has the same pages and file size, in
// turns in one browser. It measures the browser's CPU time from the opening of the tab until the text has been read,
// and until the browser is idle. Linux only.
import { median, RUNS } from "../editor/bench-windows";
import { launchBrowser } from "../editor/browser";
import { cpuTime, untilIdle } from "../editor/cpu-time";
import { openSessionIn, sessionFrom } from "../pages/session-page";
import { bookPdf, chapterPages } from "../papers/book";
import { makePdf } from "../papers/make-pdf";
import { preprint } from "../papers/set-paper";

const paragraphs = 108;
const chapters = 43;
const book = bookPdf({ chapters, paragraphs });

/** The harness sends a file as base64 through the debugger, which costs far more than in an editor. */
function paddedToBook(pdf: Buffer): Buffer {
  const trailer = pdf.subarray(pdf.lastIndexOf("startxref"));
  return Buffer.concat([pdf, Buffer.alloc(book.length - pdf.length - trailer.length, "%\n"), trailer]);
}

const cases = [
  { title: "A Book on Shops, chapter 15", pdf: book },
  { title: "Chapter Fifteen on Its Own", pdf: paddedToBook(makePdf(chapterPages(15, paragraphs), preprint)) },
].map((each) => ({ ...each, read: [] as number[], idle: [] as number[] }));

const sessionOn = (title: string) =>
  sessionFrom(
    `---\nid: own\nnumber: 1\ntitle: Shops\nwhen: soon\nreadings:\n  - { id: own, role: primary, kind: paper, title: "${title}", authors: [] }\n---\n`,
  );

const browser = await launchBrowser();
// The first run only warms up the browser.
for (let run = 0; run <= RUNS; run++)
  for (const { title, pdf, read, idle } of run % 2 === 0 ? cases : cases.toReversed()) {
    await untilIdle();
    const before = cpuTime();
    const viewport = { width: 1392, height: 900 };
    const { page } = await openSessionIn(browser, sessionOn(title), { pdf, reading: "own", viewport });
    await page.locator(".read-paper[aria-busy=false] .textLayer span").first().waitFor({ timeout: 120_000 });
    if (run > 0) read.push(cpuTime() - before);
    await untilIdle();
    if (run > 0) idle.push(cpuTime() - before);
    await page.context().close();
  }
await browser.close();

const pages = chapterPages(15, paragraphs).length;
console.log(`${pages} of ${pages * chapters + 1} pages; medians of ${RUNS}, in ms of CPU time (aim: at most 1.5)`);
for (const [what, key] of [
  ["until the text has been read", "read"],
  ["until idle", "idle"],
] as const) {
  const [chapter = NaN, paper = NaN] = cases.map((each) => median(each[key]));
  console.log(`${what.padEnd(30)} chapter ${chapter}, paper ${paper}, ratio ${(chapter / paper).toFixed(2)}`);
}
