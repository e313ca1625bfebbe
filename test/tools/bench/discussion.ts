// `SHOTS=folder npm run bench discussion` writes a screenshot of each Discussion point of Summer 2021, with its answer
// and its picture at rest, so that a reviewer can judge whether the picture shows the point. Options: ONLY (a regular
// expression for the points' ids), SIZE (1010x700) and THEME (Light Modern).
//
// The target is that 95% of the pictures show their point.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { outlineSteps } from "#reading/path/outline";
import { openPoint } from "#test/e2e/path-bar";
import { launchBrowser } from "#test/editor/browser";
import type { Theme } from "#test/editor/drive";
import { openSessionIn, shippedSessions } from "#test/pages/session-page";
import { wear } from "#test/pages/player/colours";

const { SHOTS, ONLY = "", SIZE = "1010x700", THEME = "Light Modern" } = process.env;

/** Waits until the pane has finished loading and computing, and has stopped changing. */
async function rest(page: Page, hasRun: boolean): Promise<void> {
  const pane = page.locator(".beside");
  if (hasRun) await pane.locator(".beside-picture :is(svg, table)").first().waitFor({ state: "attached" });
  let before = "";
  while (true) {
    await page.waitForTimeout(400);
    const now = await pane.innerHTML();
    if (now === before && !now.includes('aria-busy="true"')) return;
    before = now;
  }
}

async function run(folder: string): Promise<void> {
  const [width = 0, height = 0] = SIZE.split("x").map(Number);
  mkdirSync(folder, { recursive: true });
  const browser = await launchBrowser();
  try {
    for (const entry of shippedSessions.filter(({ uri }) => uri.includes("/summer-2021/"))) {
      const points = entry.session.points.filter(({ id }) => new RegExp(ONLY).test(id));
      if (points.length === 0) continue;
      const { page, window } = await openSessionIn(browser, entry, {
        viewport: { width, height },
        path: { isOpen: true, done: [], at: outlineSteps(entry.session).find(({ part }) => part === "discuss")?.id },
        prepare: (opened) => opened.emulateMedia({ reducedMotion: "reduce" }),
      });
      await wear(page, THEME as Theme);
      for (const { id } of points) {
        await openPoint(page, id);
        const hasRun = (await page.locator(".beside-picture > *").count()) > 0;
        await rest(page, hasRun);
        await page.screenshot({ path: join(folder, `${id}.png`) });
        console.log(`${id}: ${hasRun ? "picture" : "no picture"}`);
      }
      await window.close();
    }
  } finally {
    await browser.close();
  }
}

if (SHOTS) await run(SHOTS);
else console.log("Set SHOTS to the folder for the screenshots.");
