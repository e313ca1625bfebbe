// `npm run bench save` measures the time from Ctrl+S until the panel shows a workspace simulation's new version, broken
// down by phase, using the browser's clock.
import type { Page } from "playwright-core";
import { labFrame } from "#test/e2e/panels";
import { benchWindows, type InWindow, print, type Row, RUNS } from "#test/editor/bench-windows";
import { pick, runCommand } from "#test/editor/drive";

const marks = ["saved", "told", "started", "began", "tried", "drawn"] as const;
type Clocked = Partial<Record<(typeof marks)[number], number>>;

const parts: readonly (readonly [from: (typeof marks)[number], to: (typeof marks)[number], what: string])[] = [
  ["saved", "told", "the editor saves, the host compiles, the panel hears of it"],
  ["told", "started", "the panel prepares the worker's script"],
  ["started", "began", "the worker starts"],
  ["began", "tried", "the scenarios are played in the worker"],
  ["tried", "drawn", "the panel draws the run"],
];

async function measureAll(inWindow: InWindow): Promise<readonly Row[]> {
  const all: Clocked[] = [];
  await inWindow(async (page) => {
    await runCommand(page, "IDSRG: Write a Simulation…");
    await pick(page, "What time is it when a message arrives?");
    await page.getByRole("dialog").getByRole("button", { name: "Create Files" }).click();
    await labFrame(page, "Exercise: what time is it when a message arrives?");
    await page.locator(".view-line").first().click();
    for (let run = 0; run < 2 * RUNS; run++) all.push(await save(page, run));
  });
  const between = (from: keyof Clocked, to: keyof Clocked): readonly number[] =>
    all.map((at) => (at[to] ?? Number.NaN) - (at[from] ?? Number.NaN));
  return [
    { what: "from Ctrl+S to the new picture", aim: 300, values: between("saved", "drawn") },
    ...parts.map(([from, to, what]) => ({ what: `  ${what}`, values: between(from, to) })),
  ];
}

/** Adds a comment to create a new version, saves, and returns the timestamps. */
async function save(page: Page, run: number): Promise<Clocked> {
  const panels = page.frames().filter((frame) => frame.url().includes("/pre/index.html"));
  for (const frame of panels) await frame.evaluate(() => Object.assign(window, { clocked: {} }));
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.insertText(`// ${run}\n`);
  await page.keyboard.press("ControlOrMeta+S");
  const drawn = panels.map(async (frame) => {
    const at = await frame.waitForFunction(() => {
      const { clocked } = window as unknown as { readonly clocked?: Clocked };
      return clocked?.drawn === undefined ? undefined : clocked;
    });
    return (await at.jsonValue()) as Clocked;
  });
  const panel = await Promise.any(drawn);
  const saved = await page.evaluate(() => (window as unknown as { readonly clocked: Clocked }).clocked.saved);
  return { ...panel, ...(saved !== undefined && { saved }) };
}

/**
 * Runs at the start of every frame. A panel's wrapper frame records the messages from the host and the worker, and when
 * the panel is painted.
 */
function clock(): void {
  const here = window as unknown as { clocked: Clocked };
  const note = (mark: keyof Clocked): void => {
    here.clocked[mark] ??= performance.timeOrigin + performance.now();
  };
  here.clocked = {};
  window.addEventListener(
    "keydown",
    ({ key, ctrlKey, metaKey }) => {
      if (key.toLowerCase() !== "s" || !(ctrlKey || metaKey)) return;
      here.clocked = {};
      note("saved");
    },
    { capture: true },
  );
  const follow = (panel: Window & { Worker: typeof Worker }): void => {
    const player = (): Element | null => panel.document.querySelector(".player");
    panel.Worker = class extends panel.Worker {
      constructor(address: string | URL) {
        super(address);
        note("started");
        this.addEventListener("message", ({ data }) => {
          if (data.kind === "began" || data.kind === "runs") note(data.kind === "began" ? "began" : "tried");
        });
      }
    };
    panel.addEventListener("message", ({ data }) => {
      if (!JSON.stringify(data)?.includes('"codeChanged"')) return;
      here.clocked = {};
      note("told");
      const before = player();
      const look = (): void => {
        if (player() === before) requestAnimationFrame(look);
        else requestAnimationFrame(() => note("drawn"));
      };
      requestAnimationFrame(look);
    });
  };
  const find = (): void => {
    const panel = Array.from(window.frames).find(({ document }) => document.querySelector(".player"));
    if (panel) follow(panel as unknown as Parameters<typeof follow>[0]);
    else requestAnimationFrame(find);
  };
  if (location.pathname.endsWith("/pre/index.html")) requestAnimationFrame(find);
}

print("a save, in ms", await benchWindows(clock, measureAll));
