// `npm run bench player` measures the protocol panel in headless Chromium.
// First: main-thread time per animation frame for seven Raft servers in motion, read from a trace.
// Second: the same in free play, with the time from an action to its picture, and the frames drawn at rest or hidden.
// Third: frame intervals while scrubbing through and playing a run of 100,000 steps, beside an empty page as the
// baseline and with the CPU throttled to a quarter. BENCH_VIEWS=diagram limits the views; an empty list skips it.
import type { Browser, CDPSession, Page } from "playwright-core";
import { launchBrowser } from "#test/editor/browser";
import { reportFrames, traceFrames } from "#test/pages/player/frame-costs";
import { openPlayer } from "#test/pages/player/open";

const STEPS = 100_000;
const FRAMES = 240;
const WARM_UP = 60;

interface Drive {
  /** The steps by which the slider moves per frame; 0 leaves it alone. */
  readonly stride: number;
  readonly count: number;
}

interface Frames {
  /** The intervals between frames, in milliseconds. */
  readonly frames: readonly number[];
  /** The durations of tasks longer than 50 ms. */
  readonly long: readonly number[];
  readonly elements: number;
}

/** Runs in the page. */
function drive({ stride, count }: Drive): Promise<Frames> {
  return new Promise((done) => {
    const slider = document.querySelector<HTMLInputElement>("[aria-label='Position in the run']");
    if (!slider && stride > 0) throw new Error("There is no slider.");
    const frames: number[] = [];
    const long: number[] = [];
    const observer = new PerformanceObserver((list) => long.push(...list.getEntries().map(({ duration }) => duration)));
    observer.observe({ type: "longtask" });
    let at = Number(slider?.max) / 2;
    let way = stride;
    let before = 0;
    const frame = (now: number): void => {
      if (before > 0) frames.push(now - before);
      before = now;
      if (frames.length >= count) {
        observer.disconnect();
        return done({ frames, long, elements: document.querySelectorAll("*").length });
      }
      if (slider && stride > 0) {
        if (at + way > Number(slider.max) || at + way < 0) way = -way;
        at += way;
        slider.value = String(at);
        slider.dispatchEvent(new InputEvent("input", { bubbles: true }));
      }
      requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  });
}

class Meter {
  constructor(
    readonly page: CDPSession,
    readonly browser: CDPSession,
  ) {}

  static async of(page: Page, browser: Browser): Promise<Meter> {
    const meter = new Meter(await page.context().newCDPSession(page), await browser.newBrowserCDPSession());
    await meter.page.send("Performance.enable", { timeDomain: "threadTicks" });
    return meter;
  }

  /** Returns the CPU milliseconds used so far by the page's main thread and by the whole browser. */
  async spent(): Promise<readonly [own: number, all: number]> {
    const { metrics } = await this.page.send("Performance.getMetrics");
    const { processInfo } = await this.browser.send("SystemInfo.getProcessInfo");
    const own = metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN;
    return [1000 * own, 1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)];
  }
}

const columns = [
  "frames/s",
  "median ms",
  "95 % ms",
  "99 % ms",
  "longest",
  "over 20 ms",
  "long tasks",
  "thread ms",
  "CPU ms",
  "elements",
] as const;

async function measure(page: Page, meter: Meter, what: string, stride: number): Promise<void> {
  await page.evaluate(drive, { stride, count: WARM_UP });
  const before = await meter.spent();
  const { frames, long, elements } = await page.evaluate(drive, { stride, count: FRAMES });
  const [own, all] = (await meter.spent()).map((spent, at) => (spent - (before[at] ?? 0)) / FRAMES);
  const sorted = frames.toSorted((a, b) => a - b);
  const within = (share: number): string => (sorted[Math.ceil(FRAMES * share) - 1] ?? Number.NaN).toFixed(1);
  const total = frames.reduce((sum, each) => sum + each, 0);
  const cells = [
    ((1000 * FRAMES) / total).toFixed(1),
    within(0.5),
    within(0.95),
    within(0.99),
    within(1),
    String(frames.filter((each) => each > 20).length),
    long.length === 0 ? "0" : `${long.length} ≤ ${Math.round(Math.max(...long))}`,
    own?.toFixed(1) ?? "",
    all?.toFixed(1) ?? "",
    String(elements),
  ];
  console.log(what.padEnd(44) + cells.map((cell, at) => cell.padStart((columns[at]?.length ?? 0) + 2)).join(""));
}

/** The scrubbing speeds to test in each view, in steps per frame. 977 simulates a drag across the whole run. */
const strides: Readonly<Record<string, readonly number[]>> = {
  diagram: [1, 40, 977],
  Check: [40],
  Measure: [1, 40, 977],
};
const asked = process.env["BENCH_VIEWS"]?.split(",").filter(Boolean) ?? Object.keys(strides);

async function play(page: Page, meter: Meter, what: string): Promise<void> {
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await measure(page, meter, what, 0);
  await page.getByRole("button", { name: "Pause", exact: true }).click();
}

async function open(page: Page, view: string): Promise<void> {
  const [menu, submenu] = view === "diagram" ? ["Options", "Diagram"] : ["Runs", "Tools…"];
  await page.getByRole("button", { name: menu, exact: true }).click();
  await page.locator(".menu").getByText(submenu, { exact: true }).click();
  await page.getByRole("menu").getByText(view).click();
  await page.getByRole("slider", { name: "Position in the run" }).focus();
}

async function measureMotion(browser: Browser): Promise<void> {
  const run = `lab=raft&scenario=first-election&step=0&set=${JSON.stringify({ servers: 7 })}&prepare=400`;
  const page = await openPlayer(browser, run);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  reportFrames("A story of seven Raft servers", await traceFrames(browser, page, () => page.waitForTimeout(20_000)));
  await page.close();
}

/** Runs in the page. Returns the milliseconds from a click until the next frame has been painted. */
async function timeClick(item: HTMLElement): Promise<number> {
  const start = performance.now();
  item.click();
  await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  return performance.now() - start;
}

async function measureTurn(browser: Browser): Promise<void> {
  const page = await openPlayer(browser, "lab=raft&goal");
  const meter = await Meter.of(page, browser);
  const act = async (name: string): Promise<void> => {
    await page.getByRole("button", { name: /^Node S1/ }).click({ button: "right" });
    const item = await page.getByRole("menuitem", { name }).elementHandle();
    const [before] = await meter.spent();
    const latency = await item?.evaluate(timeClick);
    const [after] = await meter.spent();
    console.log(
      `${name}: shown after ${latency?.toFixed(0)} ms (target: under 100 ms), ${(after - before).toFixed(0)} ms of CPU.`,
    );
  };
  const watch = (ms: number) => traceFrames(browser, page, () => page.waitForTimeout(ms));
  const reportIdle = async (what: string): Promise<void> => {
    await page.waitForTimeout(1000);
    console.log(`${what}: ${(await watch(2000)).length} frames in 2 s (target: 0).`);
  };
  for (const name of ["Crash S1", "Restart S1", "Isolate S1"]) await act(name);
  reportFrames("Free play with three Raft servers", await watch(15_000));
  // The run is at rest once it takes no further step.
  const position = (): Promise<string | null> => page.locator(".player").getAttribute("data-step");
  for (let before: string | null = null; before !== (await position()); await page.waitForTimeout(8000))
    before = await position();
  await reportIdle("At rest");
  await act("Reconnect S1");
  await page.locator(".player").evaluate(({ style }) => style.setProperty("translate", "0 200vh"));
  await reportIdle("Running, but off screen");
  await page.close();
}

async function measureLongRun(browser: Browser): Promise<void> {
  console.log(
    `${STEPS.toLocaleString("en")} steps, ${FRAMES} frames each`.padEnd(44) +
      columns.map((name) => `  ${name}`).join(""),
  );
  const empty = await browser.newPage({ viewport: { width: 1200, height: 900 } });
  await measure(empty, await Meter.of(empty, browser), "an empty page", 0);
  await empty.close();
  const page = await openPlayer(browser, `steps=${STEPS}`);
  await page.waitForFunction(
    (steps) => Number(document.querySelector<HTMLInputElement>("[aria-label='Position in the run']")?.max) >= steps,
    STEPS,
    { timeout: 120_000 },
  );
  const meter = await Meter.of(page, browser);
  for (const view of asked) {
    await open(page, view);
    for (const stride of strides[view] ?? [40]) await measure(page, meter, `${view}: scrubbing by ${stride}`, stride);
    await play(page, meter, `${view}: playing`);
    if (view !== asked[0]) continue;
    await meter.page.send("Emulation.setCPUThrottlingRate", { rate: 4 });
    await measure(page, meter, `four times slower, ${view}: scrubbing by 40`, 40);
    await meter.page.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  }
}

const browser = await launchBrowser();
try {
  await measureMotion(browser);
  await measureTurn(browser);
  if (asked.length > 0) await measureLongRun(browser);
} finally {
  await browser.close();
}
