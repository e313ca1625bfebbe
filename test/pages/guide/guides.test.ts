// Lays out every built-in guide, beside its stage and on a phone. One page shows them all in turn.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { openSession, shipped, shippedSessions } from "../session-page";
import { oneIn } from "#test/support/sample";

/** Returns what is wider than its place, or is a dead link. A table in a fold may scroll sideways. */
const faults = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    for (const part of document.querySelectorAll("details.folded")) part.toggleAttribute("open", true);
    for (const part of document.querySelectorAll(".guide-part")) part.removeAttribute("hidden");
    const { right } = document.querySelector(".body")!.getBoundingClientRect();
    const wide = [document.documentElement, ...document.querySelectorAll(".body table:not(.folded *)")].filter(
      (each) => each.scrollWidth > each.clientWidth + 1,
    );
    const outside = [...document.querySelectorAll(".body :is(table, figure, pre)")].filter(
      (each) => each.getBoundingClientRect().right > right + 1,
    );
    const broken = [...document.querySelectorAll(".paper-link")].filter((link) => link.getClientRects().length > 1);
    return [...wide, ...outside, ...broken, ...document.querySelectorAll(".body :is(.inert, .lab.missing)")].map(
      (each) => `${each.localName}: ${each.textContent.trim().slice(0, 40)}`,
    );
  });

test("every built-in guide fits its page, and has a passage for each scene", async () => {
  const { page, call } = await openSession(shipped(2), {
    // The stage has tests of its own.
    prepare: async (each) => {
      await each.route("**/stage.js*", () => {});
    },
  });
  for (const [turn, entry] of shippedSessions.entries()) {
    const { id, body } = entry.session;
    await call("show", { html: entry.page() });
    for (const width of oneIn(2, [420, 900], turn)) {
      await page.setViewportSize({ width, height: 600 });
      expect.soft(await faults(page), `${id} at ${width} px`).toEqual([]);
    }
    const [scenes, starts, switches] = await page.evaluate(() => [
      (JSON.parse(document.querySelector<HTMLElement>(".session-header")!.dataset["path"]!) as { scenes: [] }).scenes
        .length,
      document.querySelectorAll("[data-scene]").length,
      document.querySelectorAll(".sentence-switch:not(.article-aid *)").length,
    ]);
    expect.soft([starts, switches], id).toEqual([scenes, body.split("](rule:").length - 1]);
  }
});
