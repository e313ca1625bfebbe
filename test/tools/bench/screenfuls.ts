// `PAPERS=folder OUT=folder npm run bench screenfuls` pages through each annotated paper, and saves a screenshot of
// every screenful with its pane, for a census. A PDF is named after its file of remarks, as in raft.pdf. Options: ONLY
// (such names, with commas), SIZE (1018x678), THEME (light or dark) and STOPS=remarks, which stops at each remark.
//
// The target is a pane that helps on 85% of screenfuls (75% for Dynamo, GFS and MapReduce), without title matter and
// references.
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Page } from "playwright-core";
import { launchBrowser } from "#test/editor/browser";
import { textIsRead } from "#test/pages/paper-parts";
import { openSessionIn, shippedSessions } from "#test/pages/session-page";
import { wear } from "#test/pages/player/colours";

const { PAPERS, OUT, ONLY, SIZE = "1018x678", THEME, STOPS } = process.env;

/** Long enough for the pane to follow the pages, and to draw its picture. */
const restMs = 900;

/** Runs in the page, whose clock is put forward as if the screenful had been read. Returns false at the end. */
function pageDown(sheets: Element): boolean {
  const now = performance.now.bind(performance);
  performance.now = () => now() + 20_000;
  const before = sheets.scrollTop;
  sheets.scrollBy(0, 0.875 * sheets.clientHeight);
  return sheets.scrollTop > before;
}

async function* screenfuls(page: Page): AsyncGenerator<void> {
  const sheets = page.locator(".sheets");
  await sheets.evaluate((each) => each.scrollTo(0, 0));
  do yield;
  while (await sheets.evaluate(pageDown));
}

async function* remarks(page: Page): AsyncGenerator<void> {
  for (const bar of await page.locator(".remark-bar").all()) {
    await bar.evaluate((each) => each.scrollIntoView({ block: "center" }));
    await page.waitForTimeout(restMs / 3);
    await bar.locator("button").dispatchEvent("click");
    yield;
  }
}

async function run(folder: string, out: string): Promise<void> {
  const [width = 0, height = 0] = SIZE.split("x").map(Number);
  const papers = shippedSessions.flatMap((entry) =>
    entry.session.readings.flatMap(({ id: reading, remarks: file }) => {
      const name = basename(file?.path ?? "", ".md");
      const path = join(folder, `${name}.pdf`);
      const isWanted = (ONLY?.split(",").includes(name) ?? true) && existsSync(path);
      return isWanted ? [{ entry, reading, name, pdf: readFileSync(path) }] : [];
    }),
  );
  const browser = await launchBrowser();
  try {
    for (const { entry, name, ...paper } of papers) {
      const { page, window } = await openSessionIn(browser, entry, { ...paper, viewport: { width, height } });
      await page.emulateMedia({ reducedMotion: "reduce" });
      await wear(page, THEME === "dark" ? "Dark Modern" : "Light Modern");
      await textIsRead(page);
      await page.locator(".remark-bar").first().waitFor({ state: "attached" });
      let count = 0;
      for await (const _ of STOPS === "remarks" ? remarks(page) : screenfuls(page)) {
        await page.waitForTimeout(restMs);
        await page.getByText("Loading the figure").waitFor({ state: "hidden" });
        await page.screenshot({ path: join(out, `${name}-${String(++count).padStart(2, "0")}.png`) });
      }
      console.log(`${name}: ${count} screenshots in ${out}`);
      await window.close();
    }
  } finally {
    await browser.close();
  }
}

if (PAPERS && OUT) await run(PAPERS, OUT);
else console.log("Set PAPERS to a folder of the annotated papers, and OUT to one for the screenshots.");
