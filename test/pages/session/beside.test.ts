// How "The paper" shares a window between the paper and a simulation, and how a reader finds a rule's switch.
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, followText, setSpeed, simulationBeside, takeControls } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { column } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { findings } from "../findings";
import { besideText, closeBeside, isInView, line, painted, printed, textIsRead, useTool } from "../paper-parts";
import { openReadIt, sessionFrom, stating } from "../session-page";

const session = (section: string) =>
  sessionFrom(`---
id: own
number: 1
title: Locks
when: soon
readings:
  - id: island
    role: primary
    kind: paper
    title: The Lock Service of a Small Island
    authors: [Nobody]
    plan:
      - read: "${section}"
        text: ${"This note is too long for one line. ".repeat(8)}
---
`);

const filler = Array<string>(18).fill(
  "Each keeper lights a lamp at dusk and writes down its hour in a book of record.",
);
const lastLine = "that is how a keeper who has slept through a storm is kept from taking charge.";
const sentence = ["A keeper refuses a vote to anybody whose book is behind his own book, and so", lastLine];
const oneColumn = makePdf([
  [...column(126, 720, ["1 Voting"], 14, "Times-Bold"), ...column(126, 690, [...filler, ...sentence, ...filler], 11)],
  column(126, 720, [...filler, ...filler], 11),
]);

const statement = "A server votes only for a log that is as up to date as its own.";

function openWithRule(pdf = oneColumn) {
  const rules = [
    { lab: "raft", id: "upToDate", title: "Election restriction", statement, phrase: "refuses a vote" },
    { lab: "raft", id: "oneVote", title: "One vote per term", statement: "", phrase: "not in this paper" },
  ];
  return openReadIt(session("§1 Voting"), pdf, stating({ title: "Locks", rules }));
}

const boxOf = async (element: Locator) => (await element.boundingBox()) ?? expect.fail();

/** Whether an element is on screen, with nothing in front of it. */
const isUncovered = (element: Locator): Promise<boolean> =>
  element.evaluate((own) => {
    const { x, y, width, height } = own.getBoundingClientRect();
    return own.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

async function chooseRule(page: Page): Promise<void> {
  await useTool(page, "Rules…");
  await page.getByRole("menuitem", { name: "Election restriction" }).click();
  await page.locator(".rule-switch:focus").waitFor();
}

test("a rule is found, crossed out and replaced by another", async () => {
  const { page } = await openWithRule();
  await step("a switch says what it is, stays clear of the text, and is focused from Rules", async () => {
    const toggle = page.getByRole("switch");
    const label = page.locator(".rule-label");
    await chooseRule(page);
    await eventually(async () => (await painted(page, "rule-pointed")).length).toBe(2);
    expect(await label.textContent()).toBe("Rule: Election restriction Switch it off to see what goes wrong.");
    expect(await toggle.getAttribute("aria-description")).toBe(`${statement} Switch it off to see what goes wrong.`);
    const own = await boxOf(toggle);
    const text = await boxOf(line(page, lastLine));
    expect(own.x + own.width).toBeLessThanOrEqual(text.x + 1);
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await page.keyboard.press("Escape");
    await eventually(() => painted(page, "rule-pointed")).toEqual([]);
    await page.keyboard.press("Space");
    await label.waitFor({ state: "detached" });
    await closeBeside(page);
    await toggle.hover();
    await label.waitFor();
  });
  await step("a proposal opens as the reader's run, which leads back to the crossed-out rule", async () => {
    await chooseRule(page);
    await page.keyboard.press("Space");
    await page.getByRole("button", { name: "Would this work?" }).click();
    await simulationBeside(page).getByRole("button", { name: "It breaks" }).waitFor();
    await followText(page);
    await besideText(page).getByRole("button", { name: "Put the rule back" }).waitFor();
  });
  await step(
    "a second switch says that the first is back on, and a running turn offers the timeout that it needs first",
    async () => {
      const player = simulationBeside(page);
      await useTool(page, "Rules…");
      await page.getByRole("menuitem", { name: "One vote per term" }).click();
      await page.getByText("“Election restriction” is back on.").waitFor();
      await besideText(page).getByRole("heading", { name: "One vote per term" }).waitFor();
      await besideText(page).locator(".stage-sides").waitFor();
      await besideText(page).getByRole("slider").press("End");
      await page.locator(".stage-headline.failure").waitFor();
      await takeControls(page);
      await player.getByText("Make this happen by hand").first().waitFor();
      await setSpeed(page, 0.1);
      await player.getByRole("button", { name: "Play", exact: true }).click();
      await player.getByRole("button", { name: /^Node S2/ }).press("Shift+Enter");
      expect(await player.getByRole("button", { name: "Pause" }).count()).toBe(1);
      expect(await page.getByRole("menuitem").first().textContent()).toContain("stand for election");
      await page.keyboard.press("Escape");
      await player.getByRole("button", { name: "Pause" }).click();
      await player.getByRole("button", { name: "Play", exact: true }).waitFor();
    },
  );
});

test("a crossed-out rule leads to a turn", async () => {
  const { page, window } = await openWithRule();
  await step("the picture keeps its room in a pair and in a turn, with the struck sentence in view", async () => {
    const pane = besideText(page).or(simulationBeside(page));
    const picture = () => boxOf(pane.locator(".stage-picture, .stage-pane"));
    await chooseRule(page);
    await page.keyboard.press("Space");
    await pane.getByRole("button", { name: /^Without it/, pressed: true }).waitFor();
    await pane.getByRole("slider").press("End");
    await page.locator(".stage-headline.failure").waitFor();
    // The narrowest page with two columns, and then those of windows of 1000×700 and 1440×900.
    const sizes = [
      [720, 582, 190],
      [944, 582, 280],
      [1384, 780, 400],
    ] as const;
    const expectRoom = async (): Promise<void> => {
      for (const [width, height, least] of sizes) {
        await page.setViewportSize({ width, height });
        await eventually(async () => (await picture()).height).toBeGreaterThanOrEqual(least);
        const parts = [
          page.locator(".rule-switch"),
          line(page, lastLine),
          pane.locator(":is(.controls, .stage-controls) button:visible").last(),
        ];
        await eventually(() => Promise.all(parts.map(isUncovered)), `${width} px`).toEqual([true, true, true]);
      }
    };
    await expectRoom();
    await takeControls(page);
    await pane.locator(".player.turn").waitFor();
    await expectRoom();
    expect(await findings(page, "a turn beside the paper")).toEqual([]);
  });
  await step("the simulation, its crossed-out rule and the reader's turn outlast a reload", async () => {
    await page.getByRole("button", { name: /^Node S3/ }).press("Shift+Enter");
    await page.getByRole("menuitem", { name: "Crash S3" }).click();
    await eventually(async () => JSON.stringify(await window.tabs[0]?.savedState())).toContain('"moves":[[');
    await window.reload();
    await window.page.getByRole("button", { name: /^Node S3, down/ }).waitFor();
    await window.page.locator(".rule-switch[aria-checked=false]").waitFor();
    expect(await window.page.getByRole("button", { name: "Undo" }).getAttribute("aria-disabled")).toBe("false");
  });
});

test("a sentence is always underlined, and its switch is beside its own column, whatever the page's margins", async () => {
  const narrow = (texts: readonly string[]) => texts.map((text) => text.slice(0, 44));
  const columns = makePdf([
    [
      ...column(20, 720, ["1 Voting"], 12, "Times-Bold"),
      ...column(20, 690, narrow([...filler, ...filler, ...filler]), 9),
      ...column(200, 690, narrow([...filler, "A keeper refuses a vote to the others.", ...filler, ...filler]), 9),
    ],
  ]);
  const { page } = await openWithRule(columns);
  await textIsRead(page);
  for (const _ of [1, 2, 3]) await useTool(page, "Zoom out");
  await eventually(async () => (await painted(page, "rule-stated")).join()).toContain("refuses a vote");
  const own = await boxOf(page.getByRole("switch"));
  const text = await boxOf(line(page, "refuses a vote"));
  expect(own.x).toBeGreaterThanOrEqual(text.x + text.width - 1);
});

test("on the pages before the plan, neither the pane nor the forward button speaks of a section", async () => {
  const { page } = await openReadIt(session("§3 Many Locks"), printed, { reading: "island" });
  const pane = besideText(page);
  const forward = page.locator(".path-forward");
  await textIsRead(page);
  await forward.getByText("Start reading").waitFor();
  expect(await pane.textContent()).not.toContain("§");
  await pane.getByRole("button", { name: "Explain this paper" }).waitFor();
  await forward.click();
  await forward.getByText("Done with §3").waitFor();
  await eventually(() => isInView(line(page, "3 Many Locks"))).toBe(true);
  await pane.getByText("Commentary on §3").waitFor();
});

test("a simulation closes the sidebar only if it needs the room, and the window can have one", async () => {
  const { page, sent, call } = await openWithRule();
  // The paper asks for room too, when it arrives.
  await page.locator(".read-paper[aria-busy=false]").waitFor();
  for (const [width, outerWidth, requests] of [
    [1872, 2220, 0],
    [1092, 1440, 0],
    [860, 860, 0],
    [860, 1440, 1],
  ] as const) {
    await page.setViewportSize({ width, height: 812 });
    await page.evaluate((size) => void Object.assign(window, size), { outerWidth });
    await call("playBeside", { lab: "raft" });
    await simulationBeside(page).locator(".player").waitFor();
    await followText(page);
    expect(sent("makeRoom")).toHaveLength(requests);
  }
});
