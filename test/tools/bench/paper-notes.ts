// `npm run bench paper-notes`: a 300-page paper with 3,000 notes. Measures how long the visible page's highlights take
// to appear, how memory grows with scrolling, and how long it takes to compute the notes files for one more note.
import type { Page } from "playwright-core";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { addNote, addNotes } from "#reading/notes/notes";
import { draftSessionSource } from "#reading/papers/identity/paper-session";
import { parseSession } from "#reading/session/parse-session";
import type { Note } from "#programs/wire/reader";
import { launchBrowser } from "#test/editor/browser";
import { openPaperIn } from "#test/pages/session-page";
import { longIsland } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { preprint, setPaper } from "#test/support/papers/set-paper";

const pages = setPaper(longIsland(2800), preprint).slice(0, 300);
// The worst case: the notes have no anchors, and the text uses few distinct words.
const notes = pages.flatMap((marks, index) =>
  marks
    .flatMap((mark) => (mark.kind === "words" && /case \d+/.test(mark.text) ? [mark.text] : []))
    // The generated text repeats itself, so a page's first two lines may be taken for running heads.
    .slice(2, 12)
    .map((quotation, row): Note => ({
      id: `n-${index}-${row}`,
      kind: "highlight",
      done: false,
      target: { session: "" },
      citation: { reading: "island", page: String(index + 1), quotation },
      body: row % 2 === 0 ? "" : "Why?",
      created: "",
      modified: "",
    })),
);

const report = (what: string, ms: number, aim = ""): void =>
  console.log(`${what.padEnd(48)} ${ms.toFixed(0).padStart(6)} ms   ${aim}`);

/** Returns the page's clock when all ten highlights of a page are painted. */
async function highlightsPainted(page: Page, number: number): Promise<number> {
  const time = await page.waitForFunction((wanted) => {
    const sheet = document.querySelector(`.page[data-page-number="${wanted}"]`);
    return (sheet?.querySelectorAll("[data-highlight=note-highlight]:has(div)").length ?? 0) >= 10 && performance.now();
  }, number);
  return Number(await time.jsonValue());
}

const recordArrival = async (page: Page): Promise<void> => {
  await page.addInitScript(() =>
    addEventListener("message", ({ data }) => data?.value?.file?.kind === "bytes" && performance.mark("file"), true),
  );
};

console.log(`${pages.length} pages, ${notes.length} notes`);
const browser = await launchBrowser();
const view = { page: 150, left: 0, top: preprint.height, scale: "page-width" } as const;
const { page, call } = await openPaperIn(browser, makePdf(pages, preprint), {
  prepare: recordArrival,
  notes,
  arrange: ({ progress }, { uri }) => progress.reachedInPaper(uri, "island", view),
});
const painted = await highlightsPainted(page, view.page);
const arrived = await page.evaluate(() => performance.getEntriesByName("file")[0]?.startTime ?? NaN);
const now = (): Promise<number> => page.evaluate(() => performance.now());
report("from the file to the highlights on page 150", painted - arrived, "aim: at most 2000");
await page.locator(".read-paper .note").first().waitFor({ state: "attached", timeout: 120_000 });
report("from the file to the cards, with all text read", (await now()) - arrived);
const jumped = await now();
await call("showPaper", { reading: "island", place: "p. 280" });
report("from a jump to the highlights on page 280", (await highlightsPainted(page, 280)) - jumped, "aim: at most 2000");

/** Scrolls back through some pages, and returns the size of the JavaScript heap plus the canvases. */
async function memoryAfter(count: number): Promise<number> {
  const pixels = await page.locator(".sheets").evaluate(async (sheets, frames) => {
    for (let frame = 0; frame < frames; frame++) {
      sheets.scrollTop -= sheets.querySelector(".page")!.clientHeight / 6;
      await new Promise(requestAnimationFrame);
    }
    return [...sheets.querySelectorAll("canvas")].reduce((sum, { width, height }) => sum + width * height, 0);
  }, 6 * count);
  const session = await page.context().newCDPSession(page);
  await session.send("HeapProfiler.collectGarbage");
  return (await session.send("Runtime.getHeapUsage")).usedSize + 4 * pixels;
}
const afterTen = await memoryAfter(10);
console.log(
  `memory after 200 pages: ${((await memoryAfter(190)) / afterTen).toFixed(2)} times that after 10 (aim: 1.5)`,
);
await browser.close();

const source = draftSessionSource({ id: "island", reading: "island", number: 1, title: "Island", labs: [] });
const { session } = parseSession(source, "island.md", knownLabs);
const texts = addNotes({ markdown: "", anchors: "" }, session, notes) ?? { markdown: "", anchors: "" };
const started = performance.now();
addNote(texts, session, { id: "n-new", kind: "note", done: false, target: { session: "" }, body: "New", at: "" });
report("adding a note to the notes files", performance.now() - started);
