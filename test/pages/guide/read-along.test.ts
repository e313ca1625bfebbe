// The picture reads along while the page rests, however the reader scrolls. The page runs on a fake clock.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, takeControls } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { openSession, sessionFrom } from "../session-page";
import { readAt, stageOf, untilStaged } from "./article-parts";
import { type FakeClock, installClock } from "./fake-clock";
import { readGuide } from "./simulated-reader";

declare const clock: FakeClock;

const talk = "The keepers talk it over until the lamp is lit. ".repeat(2);

const session = sessionFrom(`---
id: own
number: 1
title: Drinks
when: soon
readings: []
---

## An island

> [Nothing has happened](lab:paxos/leader-leaves#0)

${talk.repeat(10)}

## A ballot

> [Tea is chosen](lab:paxos/leader-leaves#chosen)

Oslo [opens a ballot](step:Oslo-opens). ${talk} Then [Lima promises](step:Lima-promises). ${talk} At last
[Lima votes](step:chosen).

> [Rome gives up its coffee](lab:paxos/leader-leaves#again)

Oslo [crashes](step:Oslo-crashes). ${talk} Rome [proposes tea](step:end).

[A leader adopts an earlier vote.](rule:paxos/B3)

${talk.repeat(6)}

## A crash

> [What is lost was never promised](lab:primary-backup/output-rule "drag: crash A in 0..800")

${talk} The crash may also come [in good time](step:saved). ${talk}

[The primary holds back its reply.](rule:primary-backup/output "It waits / It replies")

> [The island](figure:island)

That is all. ${talk.repeat(6)}
`);

const open = (height = 720) =>
  openSession(session, { viewport: { width: 1280, height }, prepare: (page) => page.addInitScript(installClock) });

const readFor = (page: Page, seconds: number) =>
  page.evaluate(async (ticks) => {
    await clock.paint();
    for (let tick = 0; tick < ticks; tick++) await clock.advance(250);
  }, seconds * 4);

const titleOn = (page: Page) => stageOf(page).locator(".stage-headline:not(.pending), .stage-interim").textContent();

test.each([
  ["wheel", 720],
  ["keys", 1080],
  ["button", 600],
] as const)("every scene is seen through with the %s, in a window %i px high", async (habit, height) => {
  const { page } = await open(height);
  expect(await readGuide(page, habit)).toMatchObject({ scenes: 5, missed: [], unfinished: [] });
});

const animated = sessionFrom(`---
id: own
number: 1
title: Gossip
when: soon
readings: []
---

## An island

> [Nothing has happened](lab:paxos/leader-leaves#0)

${talk.repeat(10)}

## A rumour

> [Some sites never hear it](lab:rumours/spread)

Word gets around.

> [The island](figure:island)

That is all. ${talk.repeat(6)}
`);

test("a chart's headline waits for its animation, which moving on ends and a control does not restart", async () => {
  const { page } = await openSession(animated, {
    viewport: { width: 1280, height: 720 },
    prepare: async (moving) => {
      await moving.emulateMedia({ reducedMotion: "no-preference" });
      await moving.addInitScript(installClock);
    },
  });
  const motion = stageOf(page).locator(".moving");
  const slider = stageOf(page).getByRole("slider").last();
  await untilStaged(page, "Nothing has happened");
  await readAt(page.getByRole("heading", { name: "A rumour" }), 0.2);
  await eventually(() => readFor(page, 0.25).then(() => motion.count())).toBe(1);
  await readFor(page, 1.5);
  expect(await titleOn(page)).toBe("Does a rumour reach everybody?");
  await readAt(page.getByText("That is all."), 0);
  await readFor(page, 0.5);
  expect([await slider.count(), await motion.count(), await titleOn(page)]).toEqual([1, 0, "Some sites never hear it"]);
  // The new result would end the animation, so look before it can arrive.
  const isMoving = await slider.evaluate(async (input: HTMLInputElement) => {
    input.stepUp();
    await Promise.resolve(input.dispatchEvent(new Event("input", { bubbles: true })));
    return document.querySelector(".moving") !== null;
  });
  expect(isMoving).toBe(false);
});

test("the stage follows a slow scroll that never pauses", async () => {
  const { page } = await open();
  await untilStaged(page, "Nothing has happened");
  await readAt(page.getByRole("heading", { name: "A ballot" }), 0.42);
  await page.evaluate(async () => {
    for (let frame = 0; frame < 50; frame++) {
      scrollBy({ top: 2, behavior: "instant" });
      await clock.paint();
      await clock.advance(50);
    }
  });
  await untilStaged(page, "Tea is chosen");
});

test("the picture reads along, can be paused, and stays as the reader left it", async () => {
  const { page } = await open();
  const stage = stageOf(page);
  const wait = (seconds: number) => readFor(page, seconds);
  const goTo = async (name: string, share: number, seconds: number) => {
    await readAt(page.getByRole("heading", { name }), share);
    await wait(seconds);
  };
  const title = () => titleOn(page);
  const state = () => stage.locator(".stage-picture").getAttribute("data-step");
  await untilStaged(page, "Nothing has happened");

  await step("the section's title stands in for the headline, and Pause stops the picture", async () => {
    await goTo("A ballot", 0.1, 4);
    expect(await title()).toBe("A ballot");
    expect(await stage.locator(".stage-caption").textContent()).toContain("opens ballot 1");
    expect(await page.locator(".is-next").textContent()).toBe("Lima promises");
    await stage.getByRole("button", { name: "Pause" }).click();
    await wait(60);
    expect(await state()).toBe("1");
  });
  await step("the cue's link plays the scene to its end", async () => {
    await page.locator('[data-cue$="#chosen"] a').press("Enter");
    await wait(9);
    expect(await title()).toBe("Tea is chosen");
  });
  await step("reading continues into the next passage, but not beyond the window", async () => {
    await goTo("A ballot", 0.05, 120);
    expect(await title()).toBe("Rome gives up its coffee");
    expect(await stage.getByRole("button", { name: "Replay" }).count()).toBe(1);
  });
  await step("a look back restarts no scene, and resets no switch", async () => {
    await page.getByRole("switch").first().click();
    await goTo("A ballot", 0.3, 1);
    await goTo("A ballot", 0.9, 1);
    expect(await title()).toBe("Nothing has happened");
    await goTo("A ballot", 0.2, 1);
    expect(await title()).toBe("Tea is chosen");
    await goTo("A ballot", -0.2, 1);
    expect(await title()).toBe("Both tea and coffee are chosen");
  });
  await step("a flipped switch outlasts a selection, and a note that pushes it out of view", async () => {
    const phrase = page.getByRole("link", { name: "proposes tea" });
    await readAt(phrase);
    await phrase.click({ clickCount: 3 });
    await phrase.evaluate(({ parentElement }) => (parentElement!.style.paddingBottom = "100vh"));
    await wait(2);
    expect(await title()).toBe("Both tea and coffee are chosen");
    await page.evaluate(() => getSelection()?.removeAllRanges());
  });
  await step("a handle goes back to the headline's case after an aside, and waits there", async () => {
    await goTo("A crash", 0.1, 1);
    await stage.locator(".handle-strips").waitFor();
    await wait(1);
    await page.getByRole("link", { name: "in good time" }).click();
    await wait(1);
    expect(await title()).toBe("Another case: saved");
    await wait(60);
    expect(await title()).toBe("What is lost was never promised");
  });
  await step("Replay takes a dragged handle through its phrases again", async () => {
    await stage.getByRole("slider").press("Home");
    await stage.getByRole("button", { name: "Replay" }).click();
    await wait(3);
    expect(await title()).toBe("Another case: saved");
  });
  await step("a switch shows its harm from a harmless position", async () => {
    await stage.getByRole("slider").press("End");
    await page.getByRole("switch").last().click();
    await wait(1);
    expect(await stage.locator(".is-failure").textContent()).toContain("although Ann has been told");
  });
});

test("a click on a phrase does not dismiss a run that is taken just after it", async () => {
  const { page } = await open();
  await untilStaged(page, "Nothing has happened");
  await readAt(page.getByRole("heading", { name: "A ballot" }), 0.1);
  await page.locator(".step-phrase[aria-current]").waitFor();
  await page.evaluate(() => clock.advance(0));
  await page.getByRole("link", { name: "Lima promises" }).click();
  await page.getByRole("button", { name: "Take the controls" }).click();
  await page.evaluate(() => clock.advance(1000));
  expect(await page.getByRole("button", { name: "Close", exact: true }).count()).toBe(1);
});

test("a passage's bar shows its picture, in place of the reader's run", async () => {
  const { page } = await open();
  await untilStaged(page, "Nothing has happened");
  await readAt(page.getByRole("heading", { name: "A ballot" }), 0.1);
  await untilStaged(page, "Tea is chosen");
  await takeControls(page);
  const bar = page.locator(".scene-bar").nth(2);
  await bar.click({ position: { x: 12, y: 12 } });
  await untilStaged(page, "Rome gives up its coffee");
  expect(await bar.getAttribute("class")).toContain("scene-marker");
});
