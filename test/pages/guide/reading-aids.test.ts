// Layout-dependent reading aids: the page bar, focus mode, hover cards and side notes.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { workspace } from "#test/support/stand-in/vscode";
import { expectVisibleFocus, keysTo } from "#test/e2e/keys";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { storySource } from "#test/reading/scenes/scene-sources";
import { openSession, sessionFrom, shipped } from "../session-page";
import { readAt } from "./article-parts";

type Visit = Awaited<ReturnType<typeof openSession>>;

const WIDE = { width: 900, height: 1000 };
const NARROW = { width: 430, height: 700 };

async function openStory(viewport: typeof WIDE): Promise<Visit> {
  const visit = await openSession(sessionFrom(storySource), { viewport, intercept: { openLab: () => ({}) } });
  await wear(visit.page, "Dark Modern");
  return visit;
}

test("a card explains a term, a citation or a run", async () => {
  const visit = await openStory(WIDE);
  await step("a glossary term shows its modern equivalent", () => checkGlossary(visit.page));
  await step("a focused citation shows its card, and Escape dismisses it", () => checkCitation(visit.page));
  await step("a link in a fold previews its run, and opens the simulator", () => checkRunCard(visit));
});

test("the text keeps its place, and the stage the picture that was asked for, when the pane moves below it, and back", async () => {
  const { page } = await openSession(shipped(5), { viewport: { width: 920, height: 620 } });
  const paragraph = page.locator(".body p", { hasText: "No amount of learning" });
  const afterFrames = () =>
    paragraph.evaluate(async (one) => {
      for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
      return one.getBoundingClientRect().top;
    });
  await page.mouse.wheel(0, 1);
  await readAt(paragraph, 0.07);
  await paragraph.getByText("share out the losses").click();
  const headline = page.locator(".guide-stage .stage-headline");
  await eventually(() => headline.allTextContents()).toEqual([expect.stringMatching(/share out the losses/i)]);
  const chosen = await headline.allTextContents();
  const top = await afterFrames();
  for (const width of [540, 920, 1400, 700]) {
    await page.setViewportSize({ width, height: 620 });
    expect.soft(Math.abs((await afterFrames()) - top), `at ${width} px`).toBeLessThan(30);
    await page.waitForTimeout(300);
    expect.soft(await headline.allTextContents(), `at ${width} px`).toEqual(chosen);
  }
});

test("side notes fit at any width", async () => {
  const { page, call } = await openStory(WIDE);
  await step("a side note in a table cell stays inside the cell", async () => {
    await call("reveal", { anchor: "section-why-a-ferry" });
    await page.locator("td .note-mark a").click();
    const [inner, outer] = await Promise.all(
      ["td .side-note", "td"].map((part) => page.locator(part).first().boundingBox()),
    );
    expect.soft(inner && outer && inner.x >= outer.x && inner.x + inner.width <= outer.x + outer.width).toBe(true);
    expect.soft(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
  });
  await page.setViewportSize(NARROW);
  await step("a side note shows on hover, and expands below its line", async () => {
    const words = "Any two majorities share";
    const note = page.locator(".side-note", { hasText: words });
    const mark = page.locator(".note-mark a").first();
    await readAt(mark, 0.6);
    await mark.hover();
    await page.locator(".hover-card").getByText(words).waitFor();
    await mark.click();
    await note.waitFor({ state: "visible" });
    await mark.click();
    await note.waitFor({ state: "hidden" });
  });
});

async function checkGlossary(page: Page): Promise<void> {
  const card = page.locator(".hover-card");
  const term = page.locator(".key-word", { hasText: "keeper" }).first();
  await term.hover();
  await eventually(() => card.textContent()).toMatch(/keeper.*server/);
  await page.mouse.move(-20, -20); // over another panel
  await card.waitFor({ state: "detached" });
  await term.hover();
  await card.waitFor();
  await page.keyboard.press("Escape");
  expect.soft(await card.count()).toBe(0);
  await keysTo(page, page.locator(".key-word", { hasText: "messenger" }).first());
  await eventually(() => card.textContent()).toContain("network");
}

async function checkCitation(page: Page): Promise<void> {
  const card = page.locator(".hover-card");
  const title = card.getByText("The Lock Service");
  await page.locator("h1").click();
  const citation = page.locator(".body").getByRole("link", { name: "the paper", exact: true });
  await keysTo(page, citation);
  await expectVisibleFocus(citation);
  await title.waitFor();
  expect.soft(await card.textContent()).toContain("Nobody 1998");
  expect.soft(await citation.getAttribute("aria-describedby")).toBe(await card.getAttribute("id"));
  expect.soft(await runAxe(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await card.waitFor({ state: "detached" });
  await keysTo(page, citation, "Tab", 1); // the citation still has the focus
  await page.keyboard.press("Enter");
  await card.waitFor();
  await keysTo(page, card.getByRole("link", { name: "Open the paper" }), "Tab", 2);
  await page.keyboard.press("Tab");
  // The next link may have a card of its own.
  await title.waitFor({ state: "detached" });
}

test("focus mode marks one paragraph, and follows scrolling and clicks", async () => {
  // Under any other heading, the points stay in the text.
  const { page, call } = await openSession(sessionFrom(storySource.replace("## Discussion", "## Our points")), {
    viewport: WIDE,
  });
  await readAt(page.getByText("A value is"));
  await call("toggleFocus", {});
  const atHand = () =>
    page.locator(".at-hand").evaluateAll((all) => all.map(({ dataset }) => Number(dataset["block"])));
  await eventually(async () => (await atHand()).length).toBe(1);
  const [first = NaN] = await atHand();
  await page.evaluate(() => scrollBy(0, 400));
  await eventually(async () => (await atHand())[0]).toBeGreaterThan(first);

  const point = page.locator(".point").first();
  const answer = point.locator("[data-block]:not(.claim)").first();
  await answer.click({ position: { x: 5, y: 5 } });
  expect.soft(await answer.getAttribute("class")).toContain("at-hand");
  const opacity = () => point.locator(".claim").evaluate((question) => getComputedStyle(question).opacity);
  await eventually(opacity, "an answer is read with its question").toBe("1");
  await call("toggleFocus", {});
  await eventually(atHand).toEqual([]);
});

async function checkRunCard({ page, call, sent }: Visit): Promise<void> {
  await call("reveal", { anchor: "section-glossary" });
  const link = page.locator(".body a[data-lab=cleaner]");
  const card = page.locator(".hover-card");
  await link.hover();
  await card.getByText("removed").first().waitFor();
  // Opening the simulation reflows the text and can move the link under a resting pointer. That must not reopen the
  // card.
  const rested = link.evaluate(
    (element) =>
      new Promise<void>((done) => {
        document.addEventListener(
          "pointerdown",
          ({ screenX, screenY }) => {
            document.addEventListener(
              "click",
              () => {
                setTimeout(() => {
                  element.dispatchEvent(new PointerEvent("pointerover", { bubbles: true, screenX, screenY }));
                  // Timers fire in order, so this one follows the card's 250 ms timer however slow the machine is.
                  setTimeout(done, 300);
                });
              },
              { once: true },
            );
          },
          { once: true },
        );
      }),
  );
  await link.click();
  await rested;
  expect(await card.count()).toBe(0);
  expect.soft(sent("openLab")).toMatchObject([{ lab: "cleaner" }]);
}

test("the contents lead to a heading that the stage does not cover", async () => {
  const { page } = await openStory(NARROW);
  const outline = page.getByRole("navigation", { name: "Contents" });
  const link = outline.getByRole("link", { name: "Rivals" });
  await outline.locator("summary").click();
  expect.soft(await runAxe(page)).toEqual([]);
  await link.click();
  await eventually(() => link.isVisible()).toBe(false);
  const [stage, heading] = await Promise.all(
    ["#stage", "#section-rivals"].map((each) => page.locator(each).boundingBox()),
  );
  expect.soft(heading!.y, "the heading is not under the top row").toBeGreaterThanOrEqual(38);
  expect.soft(heading!.y + heading!.height, "the heading is not under the stage").toBeLessThanOrEqual(stage!.y);
});

test("the text can be enlarged, and its size is stored", async () => {
  const { page, editor } = await openStory(NARROW);
  const size = () => page.locator(".body").evaluate((text) => Number.parseFloat(getComputedStyle(text).fontSize));
  const before = await size();
  await page.getByRole("button", { name: "Text size" }).click();
  await page.getByRole("menuitem", { name: "Larger text" }).click();
  expect.soft(await size()).toBeCloseTo((before * 15) / 14, 1);
  await editor.settled();
  expect.soft(editor.machine.settings["idsrg.textSize"]).toBe(15);
});

test("a changed setting reaches an open page without reloading it", async () => {
  const { page, editor } = await openStory(NARROW);
  const text = await page.locator(".body").elementHandle();
  const size = () => text!.evaluate((body) => Number.parseFloat(getComputedStyle(body).fontSize));
  const before = await size();
  await workspace.getConfiguration("idsrg").update("textSize", 21);
  await editor.settled();
  expect(await size()).toBeCloseTo((before * 21) / 14, 1);
});

test("after scrolling, Tab moves to a stop in sight", async () => {
  const { page } = await openStory(NARROW);
  const reached = (): Promise<number> =>
    page.evaluate(() => document.activeElement?.getBoundingClientRect().top ?? NaN);
  await page.getByRole("button", { name: "Text size" }).focus();
  for (const key of ["Tab", "Shift+Tab"]) {
    await readAt(page.locator(".body > p").getByText(key === "Tab" ? "A value is" : "The group asked"), 0.7);
    const place = await page.evaluate(() => scrollY);
    await page.keyboard.press(key);
    expect(Math.abs((await page.evaluate(() => scrollY)) - place), `${key}: the text stays`).toBeLessThan(700);
    expect(await reached(), `${key}: a stop in sight`).toBeGreaterThan(0);
    expect(await reached()).toBeLessThan(700);
  }
});
