// The stage beside a guide's text, in a panel of 900×600: a question, a crossed-out rule, a chart and a turn, and the
// same rule beside the PDF and in the brief.
import { expect, test } from "vitest";
import { besideText } from "../paper-parts";
import { eventually, simulationBeside, takeControls } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { column } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { wear } from "../player/colours";
import { openSession, sessionFrom, stating } from "../session-page";
import { smallText } from "../simulation/pane-faults";
import { readAt, stageOf } from "./article-parts";

const filler = `${"The keepers talk it over until the lamp is lit. ".repeat(9)}\n`;

const session = sessionFrom(`---
id: own
number: 1
title: Drinks
when: soon
readings:
  - { id: island, role: primary, kind: paper, title: The Drinks of a Small Island, authors: [Nobody], plan: [{ read: "§1", text: Start here. }] }
---

\`\`\`cast
paxos: Lima = Cairo, tea = juice
\`\`\`

## A question

> [What will Rome propose?](lab:paxos/leader-leaves#asked "hide: Oslo")

Oslo has crashed.

- [ ] Coffee.
  Cairo has voted.
- [x] Juice.
  It may have been chosen.

> [Rome gives up its coffee](lab:paxos/leader-leaves#again)

[A leader adopts an earlier vote.](rule:paxos/B3 "Rome proposes juice / Rome proposes coffee / Rome ignored Cairo.")

${filler}
## A chart

> [A photo cools down](lab:placement/cooling)

Old photos are seldom read. ${filler}
## A turn

> [Make coffee win](turn:paxos/overtaken)

You are the network. ${filler}
> [The solution](lab:paxos/leader-leaves#again)

Hold the letter. ${filler}
> [A turn with buttons](turn:one-copy/no-partition)

Choose who calls. ${filler}`);

const pdf = makePdf([
  [...column(126, 720, ["1 Voting"], 14, "Times-Bold"), ...column(126, 690, ["A keeper repeats the last vote."], 11)],
]);
const rules = [{ lab: "paxos", id: "B3", title: "Repeat a vote", statement: "", phrase: "repeats the last vote" }];

test("the stage tells the guide's story in its cast, and the paper and the brief repeat it", async () => {
  const { page } = await openSession(session, {
    ...stating({ title: "Drinks", rules }),
    pdf,
    viewport: { width: 900, height: 600 },
  });
  await wear(page, "Dark Modern");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const stage = page.locator(".guide-stage");
  const headline = stage.locator(".stage-headline");
  const caption = stage.locator(".stage-caption");
  const scrollTo = (words: string, share = 0.3) =>
    page
      .getByText(words)
      .evaluate((text, down) => scrollBy(0, text.getBoundingClientRect().top - innerHeight * down), share);
  const harm = "Both juice and coffee are chosen";

  await step("an open question hides a node, and its answer plays before its headline appears", async () => {
    await stage.getByRole("slider").waitFor();
    const labels = await stage.locator("svg text").allTextContents();
    expect(labels).toEqual(expect.arrayContaining(["Cairo", "?"]));
    expect(labels.filter((label) => label === "juice")).toHaveLength(1);
    await page.getByRole("button", { name: "Juice." }).click();
    await caption.getByText("has to propose juice").waitFor();
    await stage.locator(".stage-headline.pending + .stage-interim").waitFor();
    await stage.locator(".stage-headline:not(.pending)").getByText("Rome gives up its coffee").waitFor();
  });

  await step("a switch plays the run without the rule in the same picture, and ends in the harm", async () => {
    const before = await stage.locator(".stage-picture").boundingBox();
    await scrollTo("A leader adopts an earlier vote.", 0.5);
    await page.getByRole("switch").click();
    const shown = stage.locator('.stage-sides [aria-pressed="true"]');
    await headline.getByText("The same run, without the rule").waitFor();
    await headline.getByText(harm).waitFor();
    expect(await stage.locator(".stage-sides span").allTextContents()).toEqual([
      "Rome proposes juice",
      "Rome proposes coffee",
    ]);
    expect(await shown.textContent()).toContain("Rome proposes coffee");
    expect((await stage.locator(".stage-picture").boundingBox())!.height).toBeCloseTo(before!.height, -1);
    await page.locator('.rule-card[data-cause="Rome ignored Cairo."]').waitFor();
    expect(await stage.evaluate(smallText)).toEqual([]);
    // The headline has less contrast while it fades in.
    await eventually(() => headline.evaluate((one) => one.getAnimations().length)).toBe(0);
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await stage.getByRole("button", { name: "Replay" }).click();
    await stage.getByRole("button", { name: "Pause" }).waitFor();
    await page.emulateMedia({ reducedMotion: "reduce" });
    await stage.getByRole("button", { name: /^With the rule/ }).press("Enter");
    await headline.getByText("The same run, with the rule").waitFor();
    await stage.locator("svg text", { hasText: "two pots" }).waitFor({ state: "detached" });
    await stage.getByRole("button", { name: "In code" }).click();
    const code = await stage.locator(".rule-code", { has: page.locator("pre mark") }).boundingBox();
    const picture = await stage.locator(".stage-picture").first().boundingBox();
    expect(picture!.height).toBeGreaterThan(100);
    expect(code!.y).toBeGreaterThanOrEqual(picture!.y + picture!.height);
    await stage.getByRole("button", { name: "Hide code" }).click();
    await stage.locator(".rule-code").waitFor({ state: "detached" });
  });

  await step("a switch at the foot of the window leaves its cause to the stage", async () => {
    await page.getByRole("switch").click();
    await scrollTo("A leader adopts an earlier vote.", 0.82);
    await page.getByRole("switch").click();
    await stage.locator(":not(.visually-hidden) > .stage-caption", { hasText: "Rome ignored Cairo." }).waitFor();
  });

  await step("a chart keeps the size of its labels, and a turn keeps the cast", async () => {
    await scrollTo("Old photos");
    await stage.locator(".study:not([data-playing]) .chart-marks").waitFor();
    expect(await stage.evaluate(smallText)).toEqual([]);
    await scrollTo("You are the network");
    await stage.locator(".player.turn svg").getByText("Cairo").first().waitFor();
    expect(await stage.innerText()).not.toMatch(/\b(Lima|tea)\b/);
    expect(await stage.evaluate(smallText)).toEqual([]);
    const solution = page.locator(".body p", { hasText: "Hold the letter" });
    const filter = (): Promise<string> => solution.evaluate((each) => getComputedStyle(each).filter);
    expect(await filter(), "the next passage waits").toContain("blur");
    const label = await page
      .getByText("You are the network")
      .evaluate((each) => getComputedStyle(each, "::after").content);
    expect(label).toContain("until you win");
    await scrollTo("Hold the letter");
    await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 400)));
    expect(await headline.textContent(), "the turn stays while its instruction is in view").toBe("Make coffee win");
    await scrollTo("Hold the letter", 0.1);
    await eventually(filter).toBe("none");
    await scrollTo("Choose who calls");
    await stage.getByRole("button", { name: "Ann writes" }).click();
    expect(await stage.evaluate(smallText), "a row of buttons leaves the picture its size").toEqual([]);
  });

  await step("the paper's own sentence plays the same pair", async () => {
    await page.locator(".to-read").click();
    await page.locator(".rule-switch").press("Space");
    const player = besideText(page);
    await player.getByText(harm).waitFor();
    await player.getByText("Rome ignored Cairo.").waitFor();
    await takeControls(page);
    await simulationBeside(page).locator(".player.turn").waitFor();
  });

  await step("the brief keeps the guide's sentence and its run", async () => {
    await page.locator(".to-ready").click();
    const entry = page.locator(".brief-mishap");
    expect(await entry.locator("del").textContent()).toBe("A leader adopts an earlier vote.");
    expect(await entry.textContent()).toContain(harm);
    await entry.getByRole("button", { name: "Replay" }).click();
    await besideText(page).getByText("Rome ignored Cairo.").waitFor();
  });
});

test("a switch starts off and plays the cure, and only later scenes name its rule as off", async () => {
  const cure = sessionFrom(`---
id: own
number: 1
title: A call
when: soon
readings: []
---

> [The call is forgotten](lab:clocks/quick-call#p1-granted)

[A caller passes on the timestamp.](rule:clocks/by-hand "P1 asks with 3 / P1 asks with 1 / The call carried none.")

See [a hurried leader](lab:zab/impatient). ${filler}
> [Forgotten again](lab:clocks/quick-call#call)

Once more. ${filler}`);
  const { page } = await openSession(cure, { viewport: { width: 900, height: 600 } });
  await wear(page, "Dark Modern");
  await page.emulateMedia({ reducedMotion: "reduce" });
  const stage = page.locator(".guide-stage");
  await page.getByRole("switch", { checked: false }).waitFor();
  expect(await stage.innerText()).not.toContain("Rule off");
  expect(await runAxe(page.mainFrame())).toEqual([]);
  await page.getByRole("switch", { checked: false }).click();
  await stage.getByRole("button", { name: /^With the rule/, pressed: true }).waitFor();
  await page.getByRole("switch", { checked: true }).waitFor();
  await stage.getByRole("button", { name: "Switch it off again" }).click();
  await page.getByRole("switch", { checked: false }).waitFor();
  expect(await page.getByRole("link", { name: /hurried leader.*Rule off: Synchronise/ }).count()).toBe(1);
  await page.getByText("Once more.").click();
  await stage.getByText("Rule off: The caller passes on the timestamp").waitFor();
});

test("on a stage of 500×600, a picture above lanes and a chart's controls are legible", async () => {
  const crowded = sessionFrom(`---
id: own
number: 1
title: A crash
when: soon
readings: []
---

> [One crash blocks two servers](lab:transaction-commit/timed-crash "drag: crash A in 6..50")

${filler.repeat(3)}
> [Some sites never hear it](lab:rumours/spread)

Word gets around. ${filler.repeat(3)}`);
  const { page } = await openSession(crowded, {
    viewport: { width: 1024, height: 644 },
    prepare: (each) => each.emulateMedia({ reducedMotion: "reduce" }),
  });
  await wear(page, "Dark Modern");
  const stage = stageOf(page);
  await stage.locator(".handle-strips").getByText("stuck").waitFor();
  await eventually(() => stage.evaluate(smallText)).toEqual([]);
  await readAt(page.getByText("Word gets around."), 0.2);
  await stage.locator(".study:has(.study-controls) .chart-marks").waitFor();
  expect(await stage.evaluate(smallText)).toEqual([]);
});
