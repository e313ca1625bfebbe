// `npm run bench open-pdf` opens the same PDFs in our extension and in pdf.js's own viewer, in turns in one editor. It
// measures from the click in the Explorer until the first page has been painted: the elapsed time, and the CPU time of
// all the editor's processes. PAPERS names a folder of PDFs to use instead of the two generated ones. Linux only.
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { getOrInsert } from "#base/maps";
import { row } from "#test/e2e/panels";
import { BARE_SUFFIX, packageBareViewer } from "#test/editor/bare-viewer";
import { benchWindows, median, RUNS } from "#test/editor/bench-windows";
import { cpuTime, untilIdle } from "#test/editor/cpu-time";
import { temporaryFolder } from "#test/editor/paths";
import { READER_OPENS_PDFS } from "#test/editor/settings";
import { longIsland } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";

const RATIO_MAX = 1.3;
const suffixes = { ours: ".pdf", theirs: BARE_SUFFIX } as const;
type Viewer = keyof typeof suffixes;

interface Cost {
  readonly cpu: number;
  readonly elapsed: number;
}

function papers(): readonly (readonly [name: string, bytes: Buffer])[] {
  const folder = process.env["PAPERS"];
  if (folder === undefined)
    return [14, 300].map((pages) => [
      `${pages}-pages`,
      makePdf(setPaper(longIsland(pages * 14), journal).slice(0, pages), journal),
    ]);
  const names = readdirSync(folder).filter((name) => name.endsWith(".pdf"));
  return names.map((name) => [name.slice(0, -".pdf".length), readFileSync(join(folder, name))]);
}

/** Runs at the start of every frame. Logs the time of each click, and of the paint that shows a rendered page. */
function clock(): void {
  const log = (what: string): void => console.debug(what, performance.timeOrigin + performance.now());
  if (window === window.top) window.addEventListener("mouseup", () => log("clicked"), { capture: true });
  // A script in the panel's own frame would be discarded when the editor writes the panel's document.
  const look = (): void => {
    const panel = document.querySelector<HTMLIFrameElement>("#active-frame")?.contentDocument;
    const canvas = panel?.querySelector(".page[data-loaded]:not(.loadingIcon) canvas");
    // Polling in animation frames would make the browser draw them.
    if (!canvas?.checkVisibility({ visibilityProperty: true })) setTimeout(look, 10);
    else requestAnimationFrame(() => setTimeout(() => log("legible")));
  };
  if (location.pathname.endsWith("/pre/index.html")) look();
}

async function logged(page: Page, what: string): Promise<number> {
  const message = await page.waitForEvent("console", (each) => each.text().startsWith(`${what} `));
  return Number(message.text().slice(what.length));
}

async function open(page: Page, file: string): Promise<Cost> {
  await row(page, file).hover();
  await untilIdle();
  const times = Promise.all([logged(page, "clicked"), logged(page, "legible")]);
  const before = cpuTime();
  await page.mouse.down();
  await page.mouse.up();
  const [clicked, legible] = await times;
  const cpu = cpuTime() - before;
  // We recognise a paper once it has been read.
  await page.waitForTimeout(500);
  await page.locator(".tabs-container .tab").click({ button: "middle" });
  await page.locator("iframe.webview").waitFor({ state: "detached" });
  return { cpu, elapsed: legible - clicked };
}

const all = papers();
const costs = new Map<string, Record<Viewer, Cost[]>>();
const scratch = temporaryFolder();

/** Returns a copy of each paper for each viewer. A comment at its end makes it a file that we have not seen. */
function filesOf(run: number): Record<string, Buffer> {
  const named = [...all.slice(0, 1).map(([, bytes]) => ["first", bytes] as const), ...all];
  return Object.fromEntries(
    named.flatMap(([name, bytes]) =>
      Object.values(suffixes).map((suffix) => [
        name + suffix,
        Buffer.concat([bytes, Buffer.from(`\n%${name} ${run}\n`)]),
      ]),
    ),
  );
}

await benchWindows(
  clock,
  async (inWindow) => {
    for (let run = 0; run < RUNS; run++) {
      const turns: readonly Viewer[] = run % 2 === 0 ? ["ours", "theirs"] : ["theirs", "ours"];
      await inWindow(async (page) => {
        const compare = async (name: string, what: string): Promise<void> => {
          const results = getOrInsert(costs, what, () => ({ ours: [], theirs: [] }));
          for (const viewer of turns) results[viewer].push(await open(page, name + suffixes[viewer]));
        };
        await compare("first", `${all[0]?.[0]}, activating the extension`);
        for (const [name] of all) {
          await compare(name, `${name}, first time`);
          await compare(name, `${name}, already known`);
        }
      }, filesOf(run));
    }
  },
  { others: [await packageBareViewer(scratch)], settings: READER_OPENS_PDFS },
).finally(() => rmSync(scratch, { recursive: true }));

const line = (what: string, cells: readonly string[]): void =>
  console.log(what.padEnd(44) + cells.map((cell) => cell.padStart(9)).join(""));
line(`open-pdf, medians of ${RUNS} in ms (aim: ${RATIO_MAX})`, [
  "CPU",
  "pdf.js",
  "ratio",
  "elapsed",
  "pdf.js",
  "ratio",
]);
for (const [what, results] of costs) {
  const cells = (["cpu", "elapsed"] as const).flatMap((measure) => {
    const [ours = 0, theirs = 0] = [results.ours, results.theirs].map((each) =>
      median(each.map((cost) => cost[measure])),
    );
    return [ours.toFixed(0), theirs.toFixed(0), (ours / theirs).toFixed(2)];
  });
  line(what, cells);
}
