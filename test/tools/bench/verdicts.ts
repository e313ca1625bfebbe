// `npm run bench verdicts` has ten clients perform 10,000 operations on one object while eight consistency models check
// the growing history. It measures the main thread's CPU time per frame (target: 16 ms) and how far the verdicts lag.
import type { Page } from "playwright-core";
import { launchBrowser } from "#test/editor/browser";
import { openPlayer } from "#test/pages/player/open";

const each = 1000;
const people = 10;
const most = 16;

/** The number of events sent to the worker, and the time in milliseconds and event count of each batch of verdicts. */
interface Told {
  events: number;
  last: number;
  readonly judged: (readonly [at: number, events: number])[];
}

/** Runs in the page, before its scripts. */
function listen(): void {
  const told: Told = { events: 0, last: 0, judged: [] };
  Object.assign(window, { told });
  window.Worker = class extends Worker {
    constructor(address: string | URL) {
      super(address);
      this.addEventListener("message", ({ data }) => {
        // The page waits for each reply before it sends more, so a reply covers every event so far.
        if (data?.kind === "done") told.judged.push([performance.now(), told.events]);
      });
    }
    override postMessage(message: { readonly events?: readonly unknown[] }): void {
      told.events += message.events?.length ?? 0;
      told.last = performance.now();
      performance.mark("told");
      super.postMessage(message);
    }
  };
}

interface Traced {
  readonly name: string;
  readonly ph: string;
  readonly ts: number;
  readonly tdur?: number;
  readonly pid: number;
  readonly tid: number;
}

/** Returns the main thread's CPU milliseconds for each frame since checking began. */
function workByFrame(trace: readonly Traced[]): readonly number[] {
  const since = Math.min(...trace.filter(({ name }) => name === "told").map(({ ts }) => ts));
  const frames = trace
    .filter(({ name, ts }) => name === "FireAnimationFrame" && ts >= since)
    .sort((a, b) => a.ts - b.ts);
  const [first] = frames;
  const tasks = trace
    .filter(
      ({ name, ph, ts, pid, tid }) =>
        name.endsWith("RunTask") && ph === "X" && pid === first?.pid && tid === first.tid && ts >= first.ts,
    )
    .sort((a, b) => a.ts - b.ts);
  const work = frames.map(() => 0);
  let frame = 0;
  for (const { ts, tdur = 0 } of tasks) {
    while ((frames[frame + 1]?.ts ?? Infinity) <= ts) frame++;
    work[frame] = (work[frame] ?? 0) + tdur / 1000;
  }
  return work.slice(0, -1);
}

/** Waits until every event has been checked. */
async function judged(page: Page): Promise<Told> {
  await page.evaluate(() => {
    const tick = (): void => {
      requestAnimationFrame(tick);
    };
    tick();
  });
  await page.waitForFunction(
    (all) => {
      const { events, judged: heard } = (window as unknown as { told: Told }).told;
      return events >= all && heard.at(-1)?.[1] === events;
    },
    2 * each * people,
    { timeout: 600_000, polling: 200 },
  );
  return page.evaluate(() => (window as unknown as { told: Told }).told);
}

const browser = await launchBrowser();
try {
  for (const reads of process.env["BENCH_READS"]?.split(",") ?? ["log", "another", "session"]) {
    const set = encodeURIComponent(
      JSON.stringify({ nodes: 3 + people, operations: each, unasked: each, pace: 0, reads }),
    );
    await browser.startTracing(undefined, { categories: ["toplevel", "devtools.timeline", "blink.user_timing"] });
    const page = await openPlayer(
      browser,
      `lab=consistency&scenario=rush-hour&prepare=100000&set=${set}`,
      { width: 421, height: 703 },
      listen,
    );
    const told = await judged(page);
    const { traceEvents } = JSON.parse((await browser.stopTracing()).toString("utf8")) as {
      readonly traceEvents: readonly Traced[];
    };
    const work = workByFrame(traceEvents).toSorted((a, b) => a - b);
    const within = (share: number): string => (work[Math.ceil(work.length * share) - 1] ?? Number.NaN).toFixed(1);
    console.log(
      `reads "${reads}": ${told.judged.length} rounds of verdicts, the last ${((told.judged.at(-1)?.[0] ?? 0) - told.last).toFixed(0)} ms after the ` +
        `last operations were told\n  ${work.length} frames: ${within(0.5)} ms of work in the median, ${within(0.95)} in 95 %, ${within(0.99)} in 99 %, ` +
        `${within(1)} at most; ${work.filter((ms) => ms > most).length} above the ${most} that we aim at`,
    );
    await page.close();
  }
} finally {
  await browser.close();
}
