// `npm run bench article` scrolls through articles from top to bottom, while their simulations follow the text, and
// prints the main thread's CPU time per frame.
//
// The target is 8 ms at the 95th percentile.
import { launchBrowser } from "#test/editor/browser";
import { openSessionIn, shippedSessions } from "#test/pages/session-page";
import { reportFrames, traceFrames } from "#test/pages/player/frame-costs";

const PIXELS_PER_FRAME = 10;

/** Runs in the page. */
async function scrollToEnd(stride: number): Promise<void> {
  for (let before = -1; scrollY > before; await new Promise(requestAnimationFrame)) {
    before = scrollY;
    dispatchEvent(new Event("wheel"));
    scrollBy({ top: stride, behavior: "instant" });
  }
}

const browser = await launchBrowser();
for (const entry of shippedSessions.filter(({ session }) => ["s1", "s2", "raft"].includes(session.id))) {
  const { page, editor } = await openSessionIn(browser, entry, { viewport: { width: 1392, height: 812 } });
  await page.locator(".guide-stage svg").first().waitFor();
  await page.waitForTimeout(2000);
  const costs = await traceFrames(browser, page, () => page.evaluate(scrollToEnd, PIXELS_PER_FRAME));
  reportFrames(`Scrolling through “${entry.session.title}”`, costs);
  for (const window of editor.windows) await window.close();
}
await browser.close();
