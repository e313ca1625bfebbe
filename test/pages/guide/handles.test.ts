// A scene's handle, by pointer, touch, keyboard and text.
import { expect, test } from "vitest";
import { eventually, followText, simulationBeside, takeControls } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { openSession, sessionFrom } from "../session-page";
import { readAt, stageOf, untilStaged } from "./article-parts";

const talk = "The keepers talk it over until the lamp is lit. ".repeat(3);
const filler = `${talk.repeat(4)}\n`;

const session = sessionFrom(`---
id: own
number: 1
title: Bread
when: soon
readings: []
---

## An island

> [The island](figure:island)

${filler}
## A crash

> [What is lost was never promised](lab:primary-backup/output-rule "drag: crash A in 0..800 as Power cut")

${talk} The crash may come [in good time](step:saved). ${talk}

[The primary holds back its reply.](rule:primary-backup/output "It waits / It replies")

${filler}`);

test("a handle follows the text, the keys, the pointer and a finger, and a switch recolours its strip", async () => {
  const { page } = await openSession(session, { viewport: { width: 1100, height: 700 } });
  await wear(page, "Dark Modern");
  const stage = stageOf(page);
  const slider = stage.getByRole("slider", { name: "Power cut" });
  const spoken = () => slider.getAttribute("aria-valuetext");
  const xAt = async (share: number) => {
    const { x, y, width, height } = (await stage.locator(".chart-slider").boundingBox())!;
    return { x: x + width * share, y: y + height - 10 };
  };

  await step("it starts where the scenario has the crash", async () => {
    await readAt(page.getByRole("heading", { name: "A crash" }));
    await untilStaged(page, "What is lost was never promised");
    await eventually(spoken).toMatch(/^at time 200: never promised/);
    expect(await runAxe(page.mainFrame())).toEqual([]);
  });

  await step("a phrase moves it, and then the keys do", async () => {
    await page.locator(".step-phrase").press("Enter");
    await eventually(spoken).toMatch(/: saved/);
    await slider.press("Home");
    await slider.press("ArrowRight");
    await eventually(spoken).toMatch(/^at time 20: never promised/);
  });

  await step("the pointer drags it", async () => {
    const [from, to] = await Promise.all([0.9, 0.25].map(xAt));
    await page.mouse.move(from!.x, from!.y);
    await page.mouse.down();
    await eventually(spoken).toMatch(/: saved/);
    await page.mouse.move(to!.x, to!.y, { steps: 4 });
    await page.mouse.up();
    await eventually(spoken).toMatch(/^at time 200: never promised/);
  });

  await step("a switch keeps its position", async () => {
    await page.getByRole("switch").click();
    await untilStaged(page, "without the rule");
    await eventually(spoken).toMatch(/^at time 200: told saved, and lost/);
    await stage.getByRole("button", { name: "Put the rule back" }).click();
    await eventually(spoken).toMatch(/^at time 200: never promised/);
  });

  await step("a finger drags it", async () => {
    const devTools = await page.context().newCDPSession(page);
    const touch = async (type: "touchStart" | "touchMove", share: number) =>
      devTools.send("Input.dispatchTouchEvent", { type, touchPoints: [await xAt(share)] });
    await touch("touchStart", 0.25);
    for (const share of [0.4, 0.7, 0.995]) await touch("touchMove", share);
    await devTools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await eventually(spoken).toMatch(/^at time 800: saved/);
  });

  await step("the reader can play on from that run", async () => {
    await takeControls(page);
    await simulationBeside(page).locator(".player.turn").waitFor();
    await followText(page);
    await eventually(spoken).toMatch(/^at time 800/);
  });
});
