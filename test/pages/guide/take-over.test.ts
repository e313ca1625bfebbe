// Touching a guide's run hands it to the reader, from the state that the picture shows.
import { expect, test } from "vitest";
import { followText, showAllControls, simulationBeside } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { openSession, sessionFrom } from "../session-page";
import { readAt, stageOf, untilStaged } from "./article-parts";

const filler = `${"The keepers talk it over until the lamp is lit. ".repeat(30)}\n`;

const session = sessionFrom(`---
id: own
number: 1
title: Drinks
when: soon
readings: []
---

## A ballot

> [Tea is chosen](lab:paxos/leader-leaves#chosen)

${filler}
## A question

> [What will Rome propose?](lab:paxos/leader-leaves#asked "hide: Oslo")

Oslo crashes.

- [ ] Coffee.
- [x] Tea.

> [Rome gives up its coffee](lab:paxos/leader-leaves#again)

${filler}
## A chart

> [Tokyo learns geography](lab:bandits/one-learner)

Tokyo picks its peers. ${filler}`);

test("a click on a run's picture, or “Take the controls”, plays on from its state", async () => {
  const { page } = await openSession(session, { viewport: { width: 1000, height: 640 } });
  await page.emulateMedia({ reducedMotion: "reduce" });
  const stage = stageOf(page);
  const player = simulationBeside(page).locator(".player.turn");
  const slider = stage.getByRole("slider");
  await readAt(page.getByText(/^The keepers/).first());
  await slider.press("End");
  const picture = stage.locator(".stage-picture:not([data-moving])");
  await stage.locator(".touch-areas > rect").first().waitFor();
  await step("a node begins the turn, and a second click crashes it", async () => {
    await stage.getByText("tea is chosen").first().waitFor();
    const shown = await picture.getAttribute("data-step");
    await stage.locator(".touch-areas > rect").first().click();
    expect(await player.getAttribute("data-step")).toBe(shown);
    expect(await runAxe(page)).toEqual([]);
    await player.getByRole("button", { name: /^Node Oslo/ }).click();
    await player.getByRole("button", { name: /^Node Oslo, down/ }).waitFor();
  });
  await step("the keyboard leaves it and resumes it", async () => {
    await player.press("Escape");
    await page.getByRole("button", { name: "Take the controls" }).press("Enter");
    await player.getByRole("button", { name: /^Node Oslo, down/ }).waitFor();
    await player.and(page.locator(":focus")).waitFor();
  });
  await step("an open question cannot be played past", async () => {
    // The button is pressed before the scroll has settled.
    await page
      .getByRole("button", { name: "Close", exact: true })
      .evaluate((button: HTMLElement) => addEventListener("scroll", () => button.click(), { once: true }));
    await readAt(page.getByText("Oslo crashes.", { exact: true }));
    await stage.getByText("What will Rome propose?").waitFor();
    await picture.locator("svg.scene").waitFor();
    expect(
      await stage
        .locator(".touch-areas")
        .or(page.getByRole("button", { name: "Take the controls" }))
        .count(),
    ).toBe(0);
  });
});

test("the controls stay put across lessons, runs, goals and charts, and nothing covers the picture", async () => {
  const { page } = await openSession(session, { viewport: { width: 1000, height: 600 } });
  await page.emulateMedia({ reducedMotion: "reduce" });
  const pane = simulationBeside(page);
  const press = (name: string) => pane.getByRole("button", { name, exact: true }).click();
  const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!;
  const centres = () =>
    pane.locator(":is(.lab-header, .controls) button:not(.ask-run), .timeline").evaluateAll((all) =>
      all.map((one) => {
        const { x, y, height } = one.getBoundingClientRect();
        return [x, y + height / 2];
      }),
    );
  await readAt(page.getByText(/^The keepers/).first());
  await page.getByRole("button", { name: "Take the controls" }).click();
  await pane.locator(".stage").waitFor();
  await page.evaluate(() => document.fonts.ready);
  const unmoved = (await centres()).map((point) => point.map((at) => expect.closeTo(at, 0)));
  await press("Start the lesson");
  await pane.locator(".turn-suggestion").click();
  expect(await centres()).toEqual(unmoved);
  await press("Runs");
  await page.getByRole("menuitem").first().click();
  const picture = await boxOf(".player > .pictures");
  expect((await boxOf(".player .notice")).y).toBeGreaterThanOrEqual(picture.y + picture.height);
  expect(await centres()).toEqual(unmoved);
  await press("Break it");
  await press("Rules");
  await pane.getByRole("switch", { name: "Keep your promise" }).click();
  const rules = await boxOf(".side-panel");
  expect(rules.x + rules.width).toBeLessThan((await boxOf(".outcome")).x);
  expect(await centres()).toEqual(unmoved);
  expect(await runAxe(page)).toEqual([]);
  await page.keyboard.press("Escape");
  expect([await pane.locator(".side-panel").count(), await pane.count()]).toEqual([0, 1]);

  await followText(page);
  await readAt(page.getByText(/^Tokyo picks/), 0.2);
  await untilStaged(page, "Tokyo learns geography");
  await page.getByRole("button", { name: "Take the controls" }).click();
  await pane.locator(".chart-marks").waitFor();
  await showAllControls(pane);
  // The header starts with the simulation's name, so only the bottom bar is the same in both.
  const count = await pane.locator(".controls button, .timeline").count();
  const inChart = await centres();
  expect(inChart.slice(-count)).toEqual(unmoved.slice(-count));
  await pane.locator(".turn-suggestion").click();
  await pane.getByRole("button", { name: "Undo", disabled: false }).waitFor();
  expect(await centres()).toEqual(inChart);
  await press("Runs");
  await page.getByRole("menuitem").first().click();
  await pane.locator(".study-headline + .study-picture .chart-marks").waitFor();
  // A finding without moves has fewer controls.
  expect(inChart).toEqual(expect.arrayContaining(await centres()));
  await press("Break it");
  await press("Options");
  await press("Settings and data");
  expect(await centres()).toEqual(inChart);
});
