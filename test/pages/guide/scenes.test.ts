// A guide as one text beside its stage: scenes, predictions and switches, in today's syntax and the last release's.
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { isSafeSvg } from "#reading/render/printable";
import { searchablePage } from "#reading/finding";
import { pathAnchor } from "#reading/model/anchor";
import { eventually } from "#test/e2e/panels";
import { currentPart, openPart } from "#test/e2e/path-bar";
import { step } from "#test/editor/step";
import { routeSource, storySource, twoArticlesSource } from "#test/reading/scenes/scene-sources";
import { findings } from "../findings";
import { openSession, sessionFrom } from "../session-page";
import { isOnScreen, readAt, stageOf, untilStaged } from "./article-parts";

const story = sessionFrom(storySource);
const small = { width: 900, height: 600 };

type Visit = Awaited<ReturnType<typeof openSession>>;
const inText = (page: Page, words: string): Locator => page.locator(".body").getByText(words).first();
const isBlurred = (element: Locator): Promise<boolean> =>
  element.evaluate((each) => getComputedStyle(each).filter.includes("blur"));
const forward = (page: Page, label: string): Promise<void> => page.locator(".path-forward", { hasText: label }).click();
const progressOf = ({ window, entry }: Visit) => window.services.paperProgress.pathIn(entry);
const boxOf = async (element: Locator) => (await element.boundingBox())!;

test("a reader in a small window predicts, crosses out and finishes, and finds everything again", async () => {
  const visit = await openSession(story, { viewport: small });
  const { page, sent, editor } = visit;
  await step("the first screen has the title and the text, beside the picture", async () => {
    await untilStaged(page, "An island");
    const text = await boxOf(page.locator(".body"));
    const stage = await boxOf(stageOf(page));
    expect.soft(stage.x).toBeGreaterThan(text.x + text.width);
    expect.soft(stage.y + stage.height).toBeLessThanOrEqual((await boxOf(page.locator(".path-bar"))).y);
    expect.soft(await isOnScreen(inText(page, "never meet"))).toBe(true);
    expect.soft(await page.locator(".path-track").innerText()).toMatch(/Guide\s+Paper\s+Discussion\s+Notes/);
  });
  await step("Read on reaches the next scene, which has the guide's cast", async () => {
    while (!(await isOnScreen(inText(page, "A value is")))) await forward(page, "Read on");
    await editor.settled();
    if ((await stageOf(page).innerText()).includes("An island")) await forward(page, "Read on");
    await untilStaged(page, "Bergen asks first");
    await stageOf(page).locator("svg").getByText("Bergen").first().waitFor();
    await eventually(() => progressOf(visit).at).toBe("guide");
  });
  await step("a link plays on the stage, and the keyboard goes to the picture and back", async () => {
    await page.getByRole("link", { name: "chosen by the last vote" }).click();
    await untilStaged(page, "Chosen by the last vote");
    const cue = page.locator('[data-cue$="#promised"] a');
    await cue.press("Enter");
    await untilStaged(page, "Bergen asks first");
    await page.locator(".guide-stage:focus").press("Escape");
    await cue.and(page.locator(":focus")).waitFor();
    expect.soft(sent("openLab")).toEqual([]);
  });
  await step("a prediction hides its outcome until the click", () => predict(visit));
  await step("a switch replays the run, and reaches the brief", async () => {
    const toggle = page.getByRole("switch", { name: "The latest vote decides the value." });
    await toggle.click();
    await stageOf(page).getByText("Rome proposes coffee").first().waitFor();
    expect.soft(await toggle.isChecked()).toBe(false);
    await eventually(() => progressOf(visit).choices).toHaveProperty(["rule:paxos/B3"]);
    await toggle.click();
    await untilStaged(page, "Rome gives in");
  });
  await step("a reader who scrolls on or searches is not kept from the text", () => readPast(page));
  await step("the end of the guide completes it, and the paper is optional", async () => {
    await readAt(inText(page, "The group asked"));
    await stageOf(page).locator(".player").waitFor();
    await page.getByRole("link", { name: /Write the rule.*creates files/ }).waitFor();
    await readAt(page.getByRole("heading", { name: "More about ferries" }), 0.7);
    await eventually(() => progressOf(visit).done).toContain("guide:own");
    await forward(page, "Next: Paper");
    await page.locator(".paper-plan").getByRole("button", { name: "Get the paper" }).waitFor();
    expect.soft(await findings(page, "the paper's plan")).toEqual([]);
    await forward(page, "Next: Discussion");
    expect.soft(progressOf(visit).done.filter((id) => id.startsWith("read:"))).toEqual([]);
  });
  await step("the brief leads back to a wrong guess, and a reload keeps it", async () => {
    await openPart(page, "Notes");
    await page
      .locator(".brief-mishap", { hasText: "I said “Coffee.”" })
      .getByRole("button", { name: "See why" })
      .click();
    await eventually(() => isOnScreen(inText(page, "Rome wants coffee"))).toBe(true);
    await editor.settled();
    await page.reload();
    await page.locator(".prediction .wrong").getByText("Another vote may be hidden.").waitFor();
    expect.soft(await isOnScreen(inText(page, "Rome wants coffee"))).toBe(true);
  });
  await step("a citation shows the note on its section, and Back returns", async () => {
    await page.locator(".body").getByRole("link", { name: "§7", exact: true }).click();
    await page.locator(".paper-plan [aria-current]:focus").getByText("Now there are many.").waitFor();
    await visit.call("travel", { direction: "back" });
    await eventually(() => isOnScreen(inText(page, "Rome wants coffee"))).toBe(true);
  });
  await step("in print and in an export, scenes are stills and predictions can be read", () => print(visit));
});

async function predict(visit: Visit): Promise<void> {
  const { page } = visit;
  const outcome = inText(page, "Rome adopts the earlier vote");
  await readAt(page.getByRole("heading", { name: "Two leaders" }), 0.1);
  await untilStaged(page, "What does Rome propose?");
  await readAt(outcome);
  await page.locator(".path-forward", { hasText: "Skip the question" }).waitFor();
  await visit.editor.settled();
  expect.soft(await stageOf(page).innerText(), "the outcome is at the reading line").toContain("What does Rome");
  expect.soft(await isBlurred(outcome)).toBe(true);
  expect.soft(await page.locator(".body").ariaSnapshot(), "for a screen reader").toContain("Rome adopts");
  expect.soft(await page.locator(".body").ariaSnapshot()).not.toContain("Another vote");
  expect.soft(await findings(page, "an open prediction")).toEqual([]);
  await page.locator(".prediction").getByRole("button", { name: "Coffee." }).click();
  expect.soft(await page.locator(".prediction .wrong").innerText()).toContain("Not quite. Another vote");
  expect.soft(await isBlurred(outcome)).toBe(false);
  await untilStaged(page, "Rome gives in");
  await eventually(() => progressOf(visit).choices?.["predict:paxos/b3-bites"]).toBe(1);
}

async function readPast(page: Page): Promise<void> {
  const outcome = inText(page, "Nobody yields");
  await page.evaluate(() => scrollTo(0, 1e6));
  await untilStaged(page, "Try it yourself");
  await readAt(page.getByRole("heading", { name: "Rivals" }), 0.1);
  await eventually(() => isBlurred(outcome), "after a fast scroll past the question and back").toBe(true);
  await page.keyboard.press("Control+f");
  expect.soft(await isBlurred(outcome), "while Find is in use").toBe(false);
  await page.evaluate(() => dispatchEvent(new Event("focus")));
  expect.soft(await isBlurred(outcome), "after Find").toBe(true);
  await page.evaluate(() => (window as unknown as { find(text: string): boolean }).find("Nobody yields"));
  await eventually(() => isBlurred(outcome), "found").toBe(false);
  await page.evaluate(() => getSelection()?.removeAllRanges());
}

async function print({ page, call }: Visit): Promise<void> {
  const { pictures } = await call("pictures", {});
  expect.soft(pictures).toHaveLength(5);
  expect.soft(pictures.filter(({ svg }) => !isSafeSvg(svg) || svg.includes(">Oslo<"))).toEqual([]);
  await page.emulateMedia({ media: "print" });
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.locator('[data-cue$="#promised"] svg').getByText("Bergen").first().waitFor();
  expect.soft(await stageOf(page).isVisible()).toBe(false);
  expect.soft(await inText(page, "Each outbids the other").isVisible()).toBe(true);
  expect.soft(await isBlurred(inText(page, "Nobody yields"))).toBe(false);
}

test("on a phone the stage stays below the text, and a reader left in the article returns to it", async () => {
  const { page, editor } = await openSession(story, {
    viewport: { width: 390, height: 760 },
    path: { isOpen: true, at: "guide", done: [] },
    state: { version: 1, session: story.uri, place: { block: 5, offset: 0 } },
  });
  await currentPart(page).filter({ hasText: "Guide" }).waitFor();
  expect.soft(await page.evaluate(() => scrollY)).toBeGreaterThan(300);
  await readAt(inText(page, "Rome wants coffee"), 0.12);
  await untilStaged(page, "What does Rome propose?");
  const width = await page.evaluate(() => document.documentElement.clientWidth);
  const stage = await boxOf(stageOf(page));
  expect
    .soft([Math.round(stage.y + stage.height), stage.width])
    .toEqual([(await boxOf(page.locator(".pane-bar"))).y, width]);
  expect.soft(await isOnScreen(page.getByRole("button", { name: "Tea." }))).toBe(true);
  expect.soft(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  const outcome = inText(page, "Rome adopts the earlier vote");
  expect.soft(await isBlurred(outcome)).toBe(true);
  await readAt(outcome, 0.1);
  await untilStaged(page, "Rome gives in");
  expect.soft(await isBlurred(outcome), "once the question has left the screen").toBe(false);
  await editor.settled();
  expect.soft(await findings(page, "a phone")).toEqual([]);
});

test("a route and an article of the last release play unedited, with the reader's answers", async () => {
  const asked = "predict:paxos/tea-or-coffee";
  const { page, call, storedNotes, entry } = await openSession(sessionFrom(routeSource), {
    viewport: small,
    path: { isOpen: true, at: asked, done: [asked], choices: { [asked]: 0 } },
  });
  await page.locator(".prediction .wrong").getByText("Another vote may be hidden.").waitFor();
  await call("reveal", { anchor: pathAnchor(asked) });
  await eventually(() => isOnScreen(page.getByRole("heading", { name: "A second leader" }))).toBe(true);
  await step("a fault waits for the reader", async () => {
    await call("reveal", { anchor: pathAnchor("inject:paxos/one-leader") });
    await untilStaged(page, "A crash");
    expect.soft(await isBlurred(inText(page, "Two are enough"))).toBe(true);
    await forward(page, "Crash Lima");
    await untilStaged(page, "Two are enough");
  });
  await step("a scenario asks its own question", async () => {
    const question = page.locator('[data-prediction="predict:paxos/b3-bites"]');
    await question.locator("[data-right] button").click();
    await question.getByText("Right.").waitFor();
  });
  await step("blocks and links are scenes", async () => {
    await readAt(inText(page, "Then it proposes"));
    await untilStaged(page, "The picture of one-leader.");
    await readAt(page.getByRole("heading", { name: "A drawing" }));
    await untilStaged(page, "Four ballots.");
  });
  await step("the page has the text that the host expects", async () => {
    await page.evaluate(() => {
      // A quotation omits whatever is hidden.
      document.querySelector(".with-stage")!.classList.remove("with-stage");
      for (const element of document.querySelectorAll(".body [hidden]")) element.removeAttribute("hidden");
      for (const fold of document.querySelectorAll<HTMLDetailsElement>(".body details")) fold.open = true;
      getSelection()?.selectAllChildren(document.querySelector(".body")!);
    });
    await call("compose", { kind: "highlight" });
    await eventually(storedNotes).toHaveLength(1);
    expect((await storedNotes())[0]?.target.quote?.exact).toBe(searchablePage(entry.page()).text.trim());
  });
});

test("the text and the stage follow the paper that the reader chooses", async () => {
  const visit = await openSession(sessionFrom(twoArticlesSource), { viewport: small });
  const { page, call } = visit;
  const headings = () => page.locator(".body h2:visible:not(summary *)").allTextContents();
  expect.soft(await headings()).toEqual(["Two ways across", "Rowing", "The far shore"]);
  await page.getByRole("radio", { name: /^Oars/, checked: true }).press("ArrowRight");
  await eventually(headings).toEqual(["Two ways across", "Sailing", "The far shore"]);
  await eventually(() => progressOf(visit).chosen).toEqual(["sails"]);
  expect.soft(await findings(page, "the choice", { within: ".session-header" })).toEqual([]);
  await readAt(inText(page, "Sails are explained"));
  await untilStaged(page, "Two leaders");
  await call("reveal", { anchor: "section-rowing" });
  await untilStaged(page, "Will it be chosen?");
});
