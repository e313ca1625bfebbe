// Every simulation control is reachable by keyboard, has a visible focus and works as it does by mouse.
import type { Frame, Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { expectVisibleFocus, keysTo } from "#test/e2e/keys";
import { cursor, eventually, expectCursor, moment, node, options, stage, toolSheet, transport } from "#test/e2e/panels";
import { openLab, shot } from "../lab-page";

test("node, message and link actions work by keyboard, and focus stays on their target", async () => {
  const lab = await openLab("lab=paxos&scenario=one-president&step=1");
  const page = lab.page();
  /** Makes the usual move or, if `order` is given, that one from the menu. */
  const on = async (handle: Locator, order?: string | RegExp): Promise<void> => {
    // The stage is a single tab stop, and the arrow keys move within it.
    const within = await stage(lab).evaluate((element) => element.contains(document.activeElement));
    if (!within) await keysTo(page, stage(lab).locator(".hit[tabindex='0']"));
    await keysTo(page, handle, "ArrowDown");
    await expectVisibleFocus(handle);
    await page.keyboard.press(order === undefined ? "Enter" : "Shift+Enter");
    if (order === undefined) return;
    await keysTo(page, lab.getByRole("menuitem", { name: order }), "ArrowDown");
    await page.keyboard.press("Enter");
    await lab.getByRole("menu").waitFor({ state: "detached" });
  };
  const focused = (): Promise<string> =>
    lab.evaluate(() => document.activeElement?.getAttribute("aria-label") ?? document.activeElement?.textContent ?? "");
  await transport(lab, "Your turn").press("Enter");
  await page.keyboard.press("Home");
  const messages = stage(lab).getByRole("button", { name: /^Message / });
  const count = await messages.count();
  await on(messages.nth(0));
  await eventually(focused).toMatch(/^Message “join ballot 1\?”.*, held/);
  await on(messages.nth(0), "Drop");
  await eventually(() => messages.count()).toBe(count - 1);
  await on(node(lab, "B"));
  await eventually(focused).toMatch("Node B, down");
  await on(node(lab, "B", "down"));
  const links = stage(lab).getByRole("button", { name: /^Link / });
  await keysTo(page, links.first(), "ArrowUp");
  await page.keyboard.press("ArrowDown");
  const name = (await focused()).replace("Link ", "");
  await on(stage(lab).getByRole("button", { name: `Link ${name}`, exact: true }));
  await stage(lab)
    .getByRole("button", { name: `Link ${name}, cut` })
    .waitFor({ state: "attached" });
  await on(stage(lab).getByRole("button", { name: `Link ${name}, cut` }));
  await stage(lab)
    .getByRole("button", { name: `Link ${name}`, exact: true })
    .waitFor({ state: "attached" });
  await on(stage(lab).getByRole("button", { name: `Link ${name}`, exact: true }), `Block messages from ${name[0]} to`);
  await stage(lab)
    .getByRole("button", { name: `Link ${name}, cut` })
    .waitFor({ state: "attached" });
});

test("Escape closes the Share menu and then the options around it, and so does leaving them", async () => {
  const lab = await openLab("lab=paxos&scenario=two-presidents", { width: 620, height: 900 });
  await (await options(lab)).getByRole("button", { name: "Share" }).press("Enter");
  await lab.getByRole("menuitem", { name: "Copy Link" }).waitFor();
  for (const [name, stillOpen] of [
    ["Share", 1],
    ["Options", 0],
  ] as const) {
    await lab.page().keyboard.press("Escape");
    await eventually(() => lab.locator(":popover-open").count()).toBe(stillOpen);
    expect(await lab.getByRole("button", { name }).and(lab.locator(":focus")).count()).toBe(1);
  }
  const opened = await options(lab);
  await opened.getByRole("button", { name: "Share" }).focus();
  await transport(lab, "Step").focus();
  await opened.waitFor({ state: "detached" });
});

test("the causal relation between two events and its message chain are available by keyboard", async () => {
  const lab = await openLab("lab=paxos&scenario=two-presidents&step=0");
  const page = lab.page();
  await lab.getByRole("button", { name: "Options" }).press("Enter");
  await keysTo(page, lab.getByRole("button", { name: "Diagram" }));
  await page.keyboard.press("Enter");
  await lab.getByRole("menuitemcheckbox", { name: "Space-time diagram" }).and(lab.locator(":focus")).press("Space");
  await keysTo(page, stage(lab).locator("[data-thing][tabindex='0']"));
  await page.keyboard.press("Home");
  for (let step = 0; step < 3; step++) await page.keyboard.press("ArrowRight");
  await expectCursor(lab, 3);
  await page.keyboard.press("e");
  const said = lab.locator(".caption-detail").filter({ hasText: /(after|before|with) step 3/ });
  const seen = new Set<string>();
  for (let step = 4; step <= 24 && seen.size < 2; step++) {
    await page.keyboard.press("ArrowRight");
    await expectCursor(lab, step);
    const words = (await said.innerText()).trim();
    if (/happened after step 3.*Message chain: .* sent in step \d+, received in step \d+/.test(words))
      seen.add("after");
    if (/is concurrent with step 3/.test(words)) seen.add("concurrent");
    await eventually(() => lab.locator("[aria-live=polite]").first().innerText()).toContain(words);
  }
  await shot(lab, "keyboard-3-relation");
  expect([...seen].toSorted()).toEqual(["after", "concurrent"]);
  await page.keyboard.press("Escape");
  await said.waitFor({ state: "detached" });
});

test("a tool takes the focus, lets the arrows step the run, and closes on Escape", async () => {
  const lab = await openLab("lab=paxos&scenario=one-president", { width: 462, height: 624 });
  const menu = await options(lab);
  expect(await menu.getByRole("button").allTextContents()).toEqual([
    "Speed: 1×",
    "Diagram",
    "Share",
    "About this simulation",
    "Open session",
  ]);
  await lab.getByRole("button", { name: "Runs" }).press("Enter");
  await lab.getByRole("menuitem", { name: "Tools…" }).press("Enter");
  await keysTo(lab.page(), lab.getByRole("menuitem", { name: "Tables and charts" }), "ArrowDown");
  await lab.page().keyboard.press("Enter");
  await toolSheet(lab, "Tables and charts").and(lab.locator(":focus")).waitFor();
  await lab.page().keyboard.press("ArrowRight");
  await expectCursor(lab, 1);
  await lab.page().keyboard.press("Escape");
  await lab.locator(".player:focus .stage").waitFor();
});

/** Steps back and forward, then moves between key steps. */
async function walk(page: Page, lab: Frame, there: number): Promise<void> {
  await page.keyboard.press("ArrowLeft");
  await expectCursor(lab, there - 1);
  await page.keyboard.press("ArrowRight");
  await expectCursor(lab, there);
  await page.keyboard.press("Home");
  await expectCursor(lab, 0);
  await page.keyboard.press("n");
  await moment(lab, "A asks for votes in the first ballot").and(lab.locator("[aria-current=step]")).waitFor();
  await page.keyboard.press("n");
  await expectCursor(lab, there);
}

/** Opens and dismisses a node's menu, then crashes the node from it. */
async function crash(page: Page, lab: Frame, there: number): Promise<void> {
  await keysTo(page, stage(lab).locator("[data-thing][tabindex='0']"));
  await keysTo(page, node(lab, "A"), "ArrowDown");
  await expectVisibleFocus(node(lab, "A"));
  await page.keyboard.press("Enter");
  await lab.getByRole("menu", { name: "Node A" }).waitFor();
  await page.keyboard.press("Escape");
  await lab.getByRole("menu").waitFor({ state: "detached" });
  await keysTo(page, node(lab, "A"), "Tab", 1); // focus has returned to the node
  await page.keyboard.press("Enter");
  await keysTo(page, lab.getByRole("menuitem", { name: /^Crash [AB]/ }), "ArrowDown", 12);
  await page.keyboard.press("Enter");
  await node(lab, "A", "down").waitFor();
  await page.keyboard.press("Home");
  await expectCursor(lab, there);
}

/** Finds the crash under “The run so far”. */
async function findMove(page: Page, lab: Frame): Promise<void> {
  await keysTo(page, lab.getByRole("button", { name: "Runs" }), "Shift+Tab");
  await page.keyboard.press("Enter");
  for (const name of ["Tools…", "The run so far"]) {
    await keysTo(page, lab.getByRole("menuitem", { name }), "ArrowDown");
    await page.keyboard.press("Enter");
  }
  const move = lab.getByRole("region", { name: "The run so far" }).getByRole("button", { name: "Crash A" });
  await keysTo(page, move, "Tab", 6);
  await expectVisibleFocus(move);
  await shot(lab, "keyboard-1-story");
}

async function playAndPause(page: Page, lab: Frame): Promise<void> {
  await keysTo(page, stage(lab).locator("[data-thing][tabindex='0']"), "Shift+Tab");
  await keysTo(page, transport(lab, "Play"));
  await page.keyboard.press("Enter");
  await transport(lab, "Pause").waitFor();
  await page.keyboard.press("Enter");
  await transport(lab, "Play").waitFor();
}

test("a run is stepped, forked and played by keyboard alone", async () => {
  const lab = await openLab("lab=paxos&scenario=two-presidents&moment=second-ballot", { width: 550, height: 800 });
  const page = lab.page();
  await moment(lab, "The second ballot starts").and(lab.locator("[aria-current=step]")).waitFor();
  const there = await cursor(lab);
  await lab.locator(".player").focus();
  await walk(page, lab, there);
  await crash(page, lab, there);
  await findMove(page, lab);
  await playAndPause(page, lab);
});
