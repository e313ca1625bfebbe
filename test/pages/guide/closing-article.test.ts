// The closing article's bench, which runs a simulation for every change.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { openGuidePart, openPart } from "#test/e2e/path-bar";
import { step } from "#test/editor/step";
import { readAt } from "./article-parts";
import { openSession, shippedSessions } from "../session-page";

/** Runs in the page: counts the tasks that are sent to workers, and the chart's redraws. */
function countWork(): void {
  const count = (): void => void (document.body.dataset["work"] = `${Number(document.body.dataset["work"] ?? 0) + 1}`);
  Worker.prototype.postMessage = new Proxy(Reflect.get(Worker.prototype, "postMessage"), {
    apply: (post, worker, message): unknown => {
      count();
      return Reflect.apply(post, worker, message);
    },
  });
  new MutationObserver(count).observe(document.querySelector(".study-picture")!, { subtree: true, attributes: true });
}

test("the bench is worked by keyboard, and computes nothing while the article is hidden", async () => {
  const closing = shippedSessions.find(({ session }) => session.closing)!;
  const { page } = await openSession(closing, { viewport: { width: 925, height: 630 } });
  const work = () => page.evaluate(() => Number(document.body.dataset["work"] ?? 0));
  const caption = page.locator(".stage-frame .study-headline");
  await caption.getByText("too close to call").waitFor();
  await page.evaluate(countWork);
  await step("hiding the article ends its animation, and scrolling starts nothing", async () => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.getByText("The learner gets burnt").evaluate((text) => text.scrollIntoView());
    await page.locator(".stage-headline").getByText("takes its business elsewhere").waitFor();
    await page.locator(".study-picture.moving").waitFor();
    await openPart(page, "Notes");
    await page.locator(".study-picture.moving").waitFor({ state: "detached", timeout: 1500 });
    // Longer than the stage waits before it prepares the next scenes.
    await page.waitForTimeout(1500);
    const before = await work();
    await page.mouse.wheel(0, 2000);
    await page.waitForTimeout(1000);
    expect([before > 0, await work()]).toEqual([true, before]);
  });
  await step("a key moves a weight of the reward", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openGuidePart(page);
    await readAt(page.getByText("The writers are back in Mumbai"));
    await caption.getByText("none of the three meters").waitFor();
    const described = () => page.locator(".stage-frame .chart-marks").getAttribute("aria-label");
    const before = await described();
    const title = () => page.locator(".stage-headline").textContent();
    expect(await title()).toBe("Your turn: design the reward");
    await page.getByRole("slider", { name: /^Speed/ }).press("ArrowRight");
    await eventually(described).not.toBe(before);
    expect(await title()).toBe("Your turn: design the reward");
  });
  await step("Enter on the instruction moves a slider too", async () => {
    const values = () =>
      page
        .locator(".stage-frame")
        .getByRole("slider")
        .evaluateAll((all) => all.map((each) => each.ariaValueText).join());
    const before = await values();
    await page.getByRole("link", { name: "here is one answer" }).focus();
    await page.keyboard.press("Shift+Tab");
    await page.keyboard.press("Enter");
    await eventually(values).not.toBe(before);
  });
});
