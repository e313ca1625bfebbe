// `SHOTS=folder npm run bench switches` writes a screenshot of each side of every switch in the built-in guides, beside
// its sentence. It uses the last build.
// Options: ONLY (a regular expression for the guides' ids) and THEME (Light Modern).
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { pathNotStarted } from "#reading/path/progress";
import { launchBrowser } from "#test/editor/browser";
import type { Theme } from "#test/editor/drive";
import { readAt, stageOf } from "#test/pages/guide/article-parts";
import { openSessionIn, shippedSessions } from "#test/pages/session-page";
import { wear } from "#test/pages/player/colours";

const { SHOTS, ONLY = "", THEME = "Light Modern" } = process.env;
const POLL_MS = 250;

/** Waits until the stage has a picture and has stopped changing. */
async function untilAtRest(page: Page): Promise<void> {
  const stage = stageOf(page);
  for (let before = "", now = "?"; now !== before; now = await stage.innerHTML()) {
    before = now;
    await page.waitForTimeout(POLL_MS);
    await stage.locator(".stage-frame:not(.scene-cover) svg").first().waitFor();
    await stage.locator('[aria-busy="true"]').waitFor({ state: "detached" });
  }
}

/** Yields a name for each state of a switch, once it is shown: flipped, the other side, and flipped back. */
async function* statesOf(page: Page, sentence: Locator): AsyncGenerator<string> {
  const position = async (): Promise<string> => ((await sentence.isChecked()) ? "with" : "without");
  const press = async (control: Locator): Promise<void> => {
    await control.dispatchEvent("click");
    await untilAtRest(page);
  };
  await sentence.waitFor();
  await readAt(sentence);
  await untilAtRest(page);
  await press(sentence);
  yield `1-${await position()}`;
  const otherSide = stageOf(page).locator('.stage-sides [aria-pressed="false"]');
  const isPair = await otherSide.isVisible();
  if (isPair) {
    const isKept = (await otherSide.getAttribute("class")) === "kept";
    await press(otherSide);
    yield `2-${isKept ? "with" : "without"}`;
  }
  await press(sentence);
  // Beside handles, the other side is the scene itself.
  if (!isPair) yield `2-${await position()}`;
  // A passage that is still playing waits between its phrases, so it only seems to be at rest.
  if (await stageOf(page).getByRole("button", { name: "Pause" }).isVisible()) {
    await stageOf(page).getByRole("slider").last().press("End");
    await untilAtRest(page);
  }
  yield `3-back-${await position()}`;
}

async function run(folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const browser = await launchBrowser();
  try {
    for (const entry of shippedSessions.filter(({ session }) => new RegExp(ONLY).test(session.id))) {
      const { page, editor } = await openSessionIn(browser, entry, {
        viewport: { width: 1010, height: 700 },
        // Where a session offers a choice of papers, the article on one that is not chosen is hidden.
        path: { ...pathNotStarted, chosen: entry.session.readings.map(({ id }) => id) },
      });
      await page.emulateMedia({ reducedMotion: "reduce" });
      await wear(page, THEME as Theme);
      // The text after a question stays blurred until the question has been answered.
      for (const question of await page.locator("[data-prediction]").all())
        await question.locator("[data-choice] button").first().dispatchEvent("click");
      for (const [at, sentence] of (await page.locator(".sentence-switch:not(.article-aid *)").all()).entries())
        for await (const state of statesOf(page, sentence)) {
          const path = join(folder, `${entry.session.id}-${String(at + 1).padStart(2, "0")}-${state}.png`);
          await page.screenshot({ path });
          console.log(`${path}  ${await sentence.getAttribute("aria-label")}`);
        }
      for (const window of editor.windows) await window.close();
    }
  } finally {
    await browser.close();
  }
}

if (SHOTS) await run(SHOTS);
else console.log("Set SHOTS to the folder for the screenshots.");
