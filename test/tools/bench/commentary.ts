// `PAPERS=folder npm run bench commentary` scrolls through each annotated paper, and counts the remarks that the pane
// never names or never opens. A PDF is named after its file of remarks, as in raft.pdf. Options: ONLY (part of such a
// name), HABITS (wheel,keys,trackpad), SIZE (1010x672) and LAYOUT (One column).
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Page } from "playwright-core";
import { sum } from "#base/numbers";
import { launchBrowser } from "#test/editor/browser";
import { textIsRead, useTool } from "#test/pages/paper-parts";
import { openSessionIn, shippedSessions } from "#test/pages/session-page";

const { PAPERS, ONLY = "", HABITS = "wheel,keys,trackpad", SIZE = "1010x672", LAYOUT } = process.env;

interface Habit {
  /** The moves between two rests: in pixels or, if below 1, as a share of the view. */
  readonly moves: readonly number[];
  readonly restMs: number;
}

const habits: Readonly<Record<string, Habit>> = {
  wheel: { moves: [130, 130, 130, 130], restMs: 20_000 },
  keys: { moves: [0.875], restMs: 20_000 },
  trackpad: { moves: [30, 50, 20], restMs: 4000 },
};

/** Runs in the page, whose clock is put forward in place of each rest. The pane is read only at a rest. */
async function readThrough({ moves, restMs }: Habit) {
  const sheets = document.querySelector(".sheets")!;
  const now = performance.now.bind(performance);
  let clock = now();
  performance.now = () => clock;
  const frame = () => new Promise(requestAnimationFrame);
  const numbersOf = (selector: string): readonly number[] =>
    [...document.querySelectorAll(`${selector} > .remark-number`)].map(({ textContent }) => Number(textContent));
  const [named, opened] = [new Set<number>(), new Set<number>()];
  while (true) {
    await frame().then(frame);
    for (const number of numbersOf(".remark-list button")) named.add(number);
    for (const number of numbersOf('.remark-list [aria-expanded="true"]')) opened.add(number);
    if (sheets.scrollTop + sheets.clientHeight >= sheets.scrollHeight - 2) break;
    clock += restMs;
    for (const move of moves) {
      clock += 40;
      sheets.scrollBy(0, move < 1 ? move * sheets.clientHeight : move);
      await frame();
    }
  }
  const all = numbersOf(".remark-bar > button");
  return { all, unnamed: all.filter((each) => !named.has(each)), unopened: all.filter((each) => !opened.has(each)) };
}

async function measure(page: Page, habit: Habit) {
  await textIsRead(page);
  if (LAYOUT) await useTool(page, LAYOUT);
  await page.locator(".remark-bar").first().waitFor({ state: "attached" });
  await page.locator(".sheets").evaluate((sheets) => sheets.scrollTo(0, 0));
  return page.evaluate(readThrough, habit);
}

async function run(folder: string): Promise<void> {
  const [width = 0, height = 0] = SIZE.split("x").map(Number);
  const papers = shippedSessions.flatMap((entry) =>
    entry.session.readings.flatMap(({ id: reading, remarks }) => {
      const name = basename(remarks?.path ?? "", ".md");
      const path = join(folder, `${name}.pdf`);
      return name.includes(ONLY) && existsSync(path) ? [{ entry, reading, name, pdf: readFileSync(path) }] : [];
    }),
  );
  const browser = await launchBrowser();
  try {
    for (const [title, habit] of Object.entries(habits).filter(([name]) => HABITS.includes(name))) {
      const counts = [];
      for (const { entry, name, ...paper } of papers) {
        const { page, window } = await openSessionIn(browser, entry, { ...paper, viewport: { width, height } });
        const count = await measure(page, habit).finally(() => window.close());
        const { all, unnamed, unopened } = count;
        console.log(`  ${name}: of ${all.length}, never named [${unnamed.join()}], never opened [${unopened.join()}]`);
        counts.push(count);
      }
      const total = sum(counts.map(({ all }) => all.length));
      const share = (missed: readonly number[]): string => `${(100 - (100 * sum(missed)) / total).toFixed(1)}%`;
      const named = share(counts.map(({ unnamed }) => unnamed.length));
      const opened = share(counts.map(({ unopened }) => unopened.length));
      console.log(`${title}: of ${total} remarks, ${named} named (target: 100%), ${opened} opened (target: 90%)`);
    }
  } finally {
    await browser.close();
  }
}

if (PAPERS) await run(PAPERS);
else console.log("Set PAPERS to a folder of the annotated papers.");
