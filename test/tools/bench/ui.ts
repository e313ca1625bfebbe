// `npm run bench ui` measures activation, and how soon a session and a simulation with its text appear,
// in turns with the editor's own Markdown preview. Times run from the Enter that accepts the command to the first
// visible paint inside the panel, by the browser's clock.
import type { Page } from "playwright-core";
import { type Activation, activationOf, runCommand } from "#test/editor/drive";
import { activationRows, benchWindows, type InWindow, median, print, type Row, RUNS } from "#test/editor/bench-windows";
import { EXTENSION_ID } from "#test/editor/vsix";

const WARM = 3 * RUNS;
const DRAWN_RATIO_MAX = 1.1;
const LIVE_RATIO_MAX = 2;
const OPEN_TAB_RATIO_MAX = 1;
/** A reader looks at a session before running its simulation. */
const READING_MS = 2000;

/** The workbench's window. `drawn` and `live` are milliseconds since the last Enter. */
interface Clocked extends Window {
  times?: { readonly entered: number; drawn?: number; live?: number };
}

/** Each cold run has its own window and storage, so that no panel is restored. */
async function measureAll(inWindow: InWindow): Promise<readonly Row[]> {
  const woken: Activation[] = [];
  const fresh: number[] = [];
  const sessions: number[] = [];
  const labs: number[] = [];
  const lessons: number[] = [];
  const lessonsInOpenTab: number[] = [];
  const previews: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    await inWindow(async (page) => {
      fresh.push(await session(page));
      woken.push(await activationOf(page, EXTENSION_ID));
    });
  }
  await inWindow(async (page) => {
    for (let run = 0; run < WARM; run++) {
      await runCommand(page, "View: Close All Editors");
      sessions.push(await session(page));
      await page.waitForTimeout(READING_MS);
      await runCommand(page, "Simulation: 2. Paxos");
      lessonsInOpenTab.push(await timeTo(page, "live"));
      // With a session showing, the simulation would not get a page of its own to time.
      await runCommand(page, "View: Close All Editors");
      await runCommand(page, "Simulation: 2. Paxos");
      labs.push(await timeTo(page, "drawn"));
      lessons.push(await timeTo(page, "live"));
      await runCommand(page, "View: Close All Editors");
      previews.push(await markdownPreview(page));
    }
  });
  return [
    ...activationRows("activation as the editor reports it, while it starts", woken),
    besidePreview("session, from Enter to its picture and forward button", sessions, previews),
    { what: "the same, of an editor just started", values: fresh },
    besidePreview("simulation, from Enter to its passage and picture", labs, previews),
    besidePreview("the same, to its lesson with live controls", lessons, previews, LIVE_RATIO_MAX),
    besidePreview("the same, in a tab that is open", lessonsInOpenTab, previews, OPEN_TAB_RATIO_MAX),
    { what: "the editor's Markdown preview, from Enter to its text", values: previews },
  ];
}

const besidePreview = (
  what: string,
  values: readonly number[],
  previews: readonly number[],
  ratioMax = DRAWN_RATIO_MAX,
): Row => ({
  what: `${what} (${(median(values) / median(previews)).toFixed(2)} times the preview)`,
  aim: Math.round(ratioMax * median(previews)),
  values,
});

async function session(page: Page): Promise<number> {
  await runCommand(page, "IDSRG Reader: Open Session…", "Archeology");
  return timeTo(page, "drawn");
}

async function markdownPreview(page: Page): Promise<number> {
  await runCommand(page, "Go to File...", "notes.md");
  await page.locator(".monaco-editor", { hasText: "Notes" }).first().waitFor();
  // The shorter titles of the preview commands also match one another in the palette.
  await runCommand(page, "Markdown: Open Locked Preview to the Side");
  return timeTo(page, "drawn");
}

/** Polls infrequently, and only in the workbench frame, because polling runs on the thread being measured. */
async function timeTo(page: Page, event: "drawn" | "live"): Promise<number> {
  const time = await page.waitForFunction((name) => (window as Clocked).times?.[name], event, { polling: 250 });
  return Number(await time.jsonValue());
}

/**
 * Runs at the start of every frame. Records the last Enter, and the first paint after a picture or a Markdown
 * preview has become visible in a child frame.
 * (A script in the panel's own frame would be discarded when VS Code writes the panel's document.)
 */
function clock(): void {
  const now = (): number => performance.timeOrigin + performance.now();
  const start = ({ key }: KeyboardEvent): void => {
    if (key === "Enter") (top as Clocked).times = { entered: now() };
  };
  addEventListener("keydown", start, { capture: true });
  const noteAtPaint = (event: "drawn" | "live"): void =>
    void requestAnimationFrame(() => {
      const { times } = top as Clocked;
      if (times) times[event] ??= now() - times.entered;
    });
  let isDrawn = false;
  const look = (): void => {
    // The editor hides a frame until it becomes the active one.
    const page = document.querySelector<HTMLIFrameElement>("#active-frame")?.contentDocument;
    const shows = (selector: string): boolean =>
      [...(page?.querySelectorAll(selector) ?? [])].some((part) => part.checkVisibility({ visibilityProperty: true }));
    const showsPicture = (): boolean =>
      shows(".simulation-beside svg.scene") || (shows(".guide-stage svg") && shows(".path-forward"));
    if (!isDrawn && (isDrawn = shows(".markdown-body h1") || showsPicture())) noteAtPaint("drawn");
    if (!page?.getElementById("first-paint") && shows(".simulation-beside .stage svg")) noteAtPaint("live");
    else requestAnimationFrame(look);
  };
  if (location.pathname.endsWith("/pre/index.html")) requestAnimationFrame(look);
}

print("ui, in ms", await benchWindows(clock, measureAll));
