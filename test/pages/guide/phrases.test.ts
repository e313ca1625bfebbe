// The text drives the picture: pointing, focus and Read on, with motion on. For time, see `read-along.test.ts`.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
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
title: Drinks
when: soon
readings: []
---

\`\`\`cast
colours: tea = purple
\`\`\`

## An island

> [The island](figure:island)

${filler}
## A ballot

> [Tea is chosen](lab:paxos/leader-leaves#chosen)

${talk} Oslo [opens a ballot](step:Oslo-opens). ${talk} Then [Lima promises](step:Lima-promises#Lima). ${talk} At last
[Lima votes](step:chosen) for tea, unknown to Rome. ${talk}

${filler}
## A question

> [What will Rome propose?](lab:paxos/leader-leaves#asked "hide: Oslo")

${talk} Oslo [crashes](step:Oslo-crashes).

- [ ] Coffee.
- [x] Tea.

> [Rome gives up its coffee](lab:paxos/leader-leaves#again)

Rome [proposes tea](step:end). ${filler}
## A chart

> [A photo cools down](lab:placement/cooling)

${talk} It [starts whole](step:start). ${talk} Then [one move is made](step:1). ${talk}

${filler}`);

test("phrases move the picture both ways", async () => {
  const { page } = await openSession(session, { viewport: { width: 1000, height: 640 } });
  await wear(page, "Dark Modern");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const stage = stageOf(page);
  const phrase = (words: string) => page.locator(".step-phrase", { hasText: words });
  const restsAt = (state: number) => stage.locator(`.stage-picture[data-step="${state}"]:not([data-moving])`).waitFor();
  const lit = () => page.locator('.step-phrase[aria-current="step"]').allTextContents();
  const halos = () => stage.locator('svg.scene [stroke="#ffc21a"]').count();

  await step("a phrase is a link that lights its marks, and announces its step", async () => {
    await readAt(page.getByRole("heading", { name: "A ballot" }), 0.1);
    await untilStaged(page, "Tea is chosen");
    await page.getByRole("link", { name: "Lima promises" }).press("Enter");
    await page.locator(".narration", { hasText: /^Lima promises/ }).waitFor();
    await restsAt(2);
    expect(await lit()).toEqual(["Lima promises"]);
    expect(await halos()).toBe(1);
    expect(await stage.locator(".stage-caption").textContent()).toMatch(/^Lima promises/);
    await phrase("opens a ballot").press("Enter");
    await restsAt(1);
    expect(await halos()).toBe(0);
    expect(await runAxe(page.mainFrame())).toEqual([]);
  });

  await step("Read on, the pointer and the focus need no scrolling", async () => {
    const top = await page.evaluate(() => scrollY);
    await page.getByRole("button", { name: "Read on" }).dispatchEvent("click");
    await restsAt(2);
    await phrase("opens a ballot").hover();
    await restsAt(1);
    await page.mouse.move(0, 0);
    await phrase("opens a ballot").press("Tab");
    await restsAt(2);
    expect(await page.evaluate(() => scrollY)).toBe(top);
  });

  await step("the slider overrules the text, and narrates, until a phrase is pressed", async () => {
    await stage.getByRole("slider").press("ArrowLeft");
    await restsAt(1);
    await stage.locator(".stage-caption").getByText("opens ballot 1").waitFor();
    await phrase("Lima votes").press("Enter");
    await restsAt(4);
  });

  await step("a name takes its colour, and lights its mark", async () => {
    const [coloured, rome] = await phrase("Lima votes").evaluate(({ nextSibling }) => {
      const range = new Range();
      const start = nextSibling!.textContent!.indexOf("Rome");
      range.setStart(nextSibling!, start);
      range.setEnd(nextSibling!, start + 4);
      return [CSS.highlights.get("name-purple")!.size, range.getBoundingClientRect().toJSON()];
    });
    // The other “tea” is far below the window.
    expect(coloured).toBe(1);
    await page.mouse.move(rome.x + 8, rome.y + 8);
    await eventually(halos).toBe(1);
    await page.mouse.move(0, 0);
  });

  await step("a scroll that reaches nothing new writes nothing, which would repaint the coloured names", async () => {
    const writesPerFrame = (): Promise<number> =>
      page.evaluate(async () => {
        const frames = 10;
        let writes = 0;
        const observer = new MutationObserver((records) => (writes += records.length));
        observer.observe(document, { subtree: true, attributes: true, childList: true });
        for (let frame = 0; frame < frames; frame++) {
          scrollBy({ top: frame % 2 === 0 ? 1 : -1, behavior: "instant" });
          await new Promise(requestAnimationFrame);
        }
        observer.disconnect();
        return writes / frames;
      });
    await eventually(writesPerFrame).toBeLessThan(0.5);
  });

  await step("a question's situation plays once its answers are in view", async () => {
    await readAt(page.getByRole("heading", { name: "A question" }), 0.1);
    await untilStaged(page, "What will Rome propose?");
    await stage.getByRole("button", { name: "Replay" }).waitFor();
  });

  await step("an answer's outcome stays, although the pointer rests on the question", async () => {
    const { x, y } = (await page.getByRole("button", { name: "Tea." }).boundingBox())!;
    await page.mouse.click(x + 20, y + 10);
    await untilStaged(page, "Rome gives up its coffee");
    await page.waitForTimeout(600);
    expect(await stage.locator(".stage-headline").textContent()).toBe("Rome gives up its coffee");
    await page.mouse.move(0, 0);
  });

  await step("a chart's moves follow its phrases", async () => {
    const back = stage.getByRole("button", { name: "Step back" });
    await readAt(phrase("one move is made"));
    await phrase("one move is made").press("Enter");
    await untilStaged(page, "A photo cools down");
    await eventually(() => back.isEnabled()).toBe(true);
    await phrase("starts whole").press("Enter");
    await eventually(() => back.isEnabled()).toBe(false);
  });

  await step("a chart has the same transport as a run", async () => {
    const position = stage.getByRole("slider", { name: "Position in the run" });
    await eventually(() => position.getAttribute("max")).not.toBe("0");
    // Take over from the text, which may be playing the picture itself.
    await position.fill("0");
    await stage.getByRole("button", { name: "Play", exact: true }).click();
    await eventually(() => position.inputValue()).not.toBe("0");
    await stage.getByRole("button", { name: "Pause" }).click();
    await position.press("End");
    await stage.getByRole("button", { name: "Replay" }).waitFor();
  });
});
