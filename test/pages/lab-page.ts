// Opens a simulation for one test, with real layout, keyboard input and workers but no editor.
import type { Frame, Page } from "playwright-core";
import { onTestFinished } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { keepFailure, takePicture } from "#test/editor/picture";
import { WAIT_MS } from "#test/editor/timeouts";
import { openPlayer } from "./player/open";

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A panel beside a text on a laptop, the narrowest panel, and a whole window. */
export const sizes = {
  laptop: { width: 421, height: 703 },
  narrow: { width: 271, height: 703 },
  wide: { width: 1600, height: 1000 },
} as const;

/** The page left by the previous test. Reusing it is about ten times faster than opening a new one. */
let left: Page | undefined;

/** Navigates the page to another simulation, scenario or key step. */
export const go = (lab: Frame, asked: string): Promise<void> =>
  lab.evaluate(
    (to) =>
      new Promise<void>((done) => {
        addEventListener("hashchange", () => requestAnimationFrame(() => requestAnimationFrame(() => done())), {
          once: true,
        });
        location.hash = to;
      }),
    `${asked}&again=${++shown}`,
  );
let shown = 0;

/** Resets a reused page and shows the requested simulation in it. */
async function renewed(page: Page, asked: string, size: Size): Promise<Page> {
  await page.setViewportSize(size);
  await page.mouse.move(0, 0);
  await page.evaluate(() => {
    document.adoptedStyleSheets = [];
    document.body.className = "vscode-dark";
  });
  await go(page.mainFrame(), asked);
  await page.locator(".player > :is(.pictures, .tool-sheet)").waitFor();
  return page;
}

/** Opens a lab with motion off. `asked` is parsed by test/pages/player/page.tsx, for example "lab=paxos&tab=rules". */
export async function openLab(asked: string, size: Size = { width: 1400, height: 1000 }): Promise<Frame> {
  const found = left;
  left = undefined;
  const page = found ? await renewed(found, asked, size) : await openPlayer(await sharedBrowser(), asked, size);
  page.setDefaultTimeout(WAIT_MS);
  await page.emulateMedia({ reducedMotion: "reduce" });
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "pass" && left === undefined) {
      left = page;
      return;
    }
    if (task.result?.state === "fail") await keepFailure(page, task.name);
    await page.close();
  });
  return page.mainFrame();
}

/** Takes a screenshot of the simulation, if screenshots are enabled. */
export const shot = (lab: Frame, name: string): Promise<void> => takePicture(lab.page(), name);
