// A lesson in the text beside its picture, and in the card of a narrow window.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { cursor, eventually, simulationBeside } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { WAIT_MS } from "#test/editor/timeouts";
import { wear } from "../player/colours";
import { findings } from "../findings";
import { type EditorOptions, startEditor } from "../joined";

/** The page of a 1138×640 window without a sidebar. */
const viewport = { width: 1090, height: 545 };

async function runCommand(lab: string, options: EditorOptions) {
  const editor = await startEditor({ guides: "all", ...options });
  const window = await editor.openWindow();
  await window.inHost(() => window.execute(`idsrg.runSimulation.${lab}`));
  return { editor, window };
}

/** The static copy is also absent before the document has been parsed. */
const untilLive = (page: Page) => page.locator("body:not(:has(#first-paint)) .player").waitFor();
const articleIn = (page: Page) => page.locator(".run-column:not(.first-paint)");
const paragraphsIn = (page: Page) => articleIn(page).locator("p").allTextContents();

/** Reaches one of the article's buttons with a few presses of Tab, and checks that it is on screen. */
async function tabTo(page: Page, label: string): Promise<void> {
  const button = articleIn(page).getByRole("button", { name: new RegExp(`^${label.replace("’", ".")}$`) });
  const focused = button.and(page.locator(":focus"));
  await button.waitFor();
  for (let tabs = 0; tabs < 3 && (await focused.count()) === 0; tabs++) await page.keyboard.press("Tab");
  const { y, height } = (await focused.boundingBox())!;
  expect(y > 0 && y + height < viewport.height, `“${label}” is on screen`).toBe(true);
}

test("a keyboard follows a lesson through a wrong answer, and a reload keeps the article", async () => {
  const { editor, window } = await runCommand("spanner", { viewport });
  const page = await window.activeTab.loaded();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await wear(page, "Dark Modern");
  await untilLive(page);
  await articleIn(page).getByRole("button", { name: "Make the album private" }).focus();
  await page.keyboard.press("Enter");
  const rest = ["108", "Go back to Ann’s write", "Its start", "Above 108", "Correct B1’s clock", "8 ms"];
  for (const [nth, label] of rest.entries()) {
    await tabTo(page, label);
    await takePicture(page, `lesson-${nth}`);
    await page.keyboard.press("Enter");
  }
  await articleIn(page).getByRole("button", { name: "Now break it" }).waitFor();
  await simulationBeside(page).getByRole("button", { name: "Make it work (done)" }).waitFor();
  await wear(page, "Light Modern");
  await takePicture(page, "lesson-end");
  expect(await findings(page, "a finished lesson", { within: ".run-column" })).toEqual([]);
  const written = await paragraphsIn(page);
  expect(written.join()).toContain("The boss can see it.");

  await step("the arrow keys vary the clocks' uncertainty, which leaves the lesson as it is", async () => {
    await articleIn(page).getByRole("slider", { name: "Clock uncertainty" }).press("ArrowLeft");
    await articleIn(page).getByRole("status").getByText("±3 ms, Ann waits 6 ms").waitFor();
    await simulationBeside(page)
      .getByRole("img", { name: /private at timestamp 106\./ })
      .waitFor();
    await takePicture(page, "lesson-slider");
    expect(await paragraphsIn(page)).toEqual(written);
  });

  await step("a reload keeps it", async () => {
    await editor.settled();
    await window.reload();
    await articleIn(window.page).getByText("You said “108”").waitFor();
    expect(await paragraphsIn(window.page)).toEqual(written);
  });
});

test("a chart's lesson is written into the text too, and Undo takes a passage back", async () => {
  const { window } = await runCommand("bandits", { viewport });
  const page = await window.activeTab.loaded();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await wear(page, "Dark Modern");
  await page.locator("#first-paint").waitFor({ state: "detached" });
  for (const name of ["Call Paris", "Call Seoul"]) await articleIn(page).getByRole("button", { name }).click();
  await articleIn(page).getByRole("button", { name: "Stay with Seoul" }).waitFor();
  await takePicture(page, "lesson-chart");
  const leads = () => articleIn(page).locator(".prompt-lead").allTextContents();
  expect((await leads()).map((lead) => lead.split(" ")[0])).toEqual(["You", "Paris", "Seoul"]);
  await simulationBeside(page).getByRole("button", { name: "Undo" }).click();
  await articleIn(page).getByRole("button", { name: "Call Seoul" }).waitFor();
  expect(await leads()).toHaveLength(2);
});

test("a keyboard and a screen reader follow a chart's lesson to its end", async () => {
  const page = await openLesson("parrots");
  await wear(page, "Light Modern");
  const live = (await articleIn(page).locator("[aria-live]").elementHandle())!;
  await articleIn(page).getByRole("button", { name: "Choose “dance”" }).focus();
  for (const [label, heard] of [
    ["Choose “dance”", "only two words"],
    ["Add “on the”", "one of the port’s rules?"],
    ["It must be", "You said “It must be”. Then one notice"],
    ["Draw “fire”, and go on at random", "stochastic parrot"],
    ["Ask after the tortoise", "blocklist"],
    ["Something else", "You were right."],
    ["Stop", "as fluent as ever"],
  ] as const) {
    await tabTo(page, label);
    await page.keyboard.press("Enter");
    await eventually(() => live.evaluate((region) => region.isConnected && region.textContent)).toContain(heard);
    await takePicture(page, `lesson-parrot-${label.slice(0, 3)}`);
  }
  await tabTo(page, "Now break it");
  expect(await findings(page, "a chart's finished lesson", { within: ".run-column" })).toEqual([]);
});

test("a keyboard follows a chart without a written lesson, and a reload keeps the article", async () => {
  const { editor, window } = await runCommand("in-context", { viewport });
  const page = await window.activeTab.loaded();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await wear(page, "Dark Modern");
  await page.locator("#first-paint").waitFor({ state: "detached" });
  const live = articleIn(page).locator("[aria-live]");
  await live.getByText("Given 8 examples").waitFor();
  await takePicture(page, "lesson-derived");
  expect(await page.locator(".entry.is-running .is-instruction").isVisible()).toBe(true);
  expect((await page.locator(".entry.is-running h3").boundingBox())!.y, "the entry's title stays").toBeGreaterThan(0);
  await articleIn(page).getByRole("button", { name: "Try 2" }).press("Enter");
  await live.getByText("Given 2 examples").waitFor();
  await articleIn(page).locator(".turn-suggestion:not([aria-disabled=true])").waitFor();
  await page.keyboard.press("Enter");
  await live.getByText("look back only 10 words").waitFor();
  await takePicture(page, "lesson-derived-next");
  const written = await paragraphsIn(page);
  expect(written.join()).toMatch(/Given 8 examples.*Given 2 examples/);
  await editor.settled();
  await window.reload();
  await eventually(() => paragraphsIn(window.page)).toEqual(written);
});

test.each([
  ["paxos", [".run-column .turn-suggestion", ".scene text:text-is('Oslo')"]],
  ["parrots", [".run-column .turn-suggestion"]],
])("the script takes over from the first paint of %s without moving it", async (lab, parts) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const prepare = (page: Page) => page.route("**/*.js", (route) => released.then(() => route.fallback()));
  const { window } = await runCommand(lab, { viewport: { width: 1018, height: 671 }, prepare });
  const page = await window.activeTab.loaded();
  const boxes = () => Promise.all(parts.map((part) => page.locator(`${part}:visible`).first().boundingBox()));
  await page.locator(".run-column.first-paint").waitFor();
  await page.evaluate(() => document.fonts.ready);
  await takePicture(page, `lesson-first-paint-${lab}`);
  const before = await boxes();
  release();
  await page.locator("#first-paint").waitFor({ state: "detached" });
  await articleIn(page).locator(".turn-suggestion").waitFor();
  await takePicture(page, `lesson-live-${lab}`);
  const near = (value: number) => expect.closeTo(value, -1);
  expect(await boxes()).toEqual(before.map((box) => expect.objectContaining({ x: near(box!.x), y: near(box!.y) })));
});

test("on a phone, the card under the picture keeps its buttons in view", async () => {
  const { window } = await runCommand("paxos", { viewport: { width: 390, height: 664 } });
  const page = await window.activeTab.loaded();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.locator("#first-paint").waitFor({ state: "detached" });
  const card = page.locator(".player-card");
  for (const name of [
    "Propose tea at Oslo",
    "Hold up the request to Lima",
    "Propose coffee at Rome",
    "Lima's",
    "Refuse",
  ]) {
    const button = card.getByRole("button", { name });
    const [own, box] = [(await button.boundingBox())!, (await card.boundingBox())!];
    expect(own.y + own.height, name).toBeLessThanOrEqual(box.y + box.height);
    await takePicture(page, "lesson-phone");
    await button.click();
  }
  expect(await articleIn(page).locator("*").count()).toBe(0);
});

async function openLesson(lab: string, options: EditorOptions = {}): Promise<Page> {
  const { window } = await runCommand(lab, { viewport, ...options });
  const page = await window.activeTab.loaded();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await untilLive(page);
  return page;
}

/** Opens Spanner's lesson at its static copy. `release` lets the scripts load. */
async function openFirstPaint() {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const prepare = (opening: Page) => opening.route("**/*.js", (route) => released.then(() => route.fallback()));
  const { window } = await runCommand("spanner", { viewport, prepare });
  return { page: await window.activeTab.loaded(), release };
}

test("a click on the static article makes the lesson's first move", async () => {
  const { page, release } = await openFirstPaint();
  await page.getByRole("button", { name: "Make the album private" }).click();
  release();
  await eventually(() => articleIn(page).getByRole("button", { name: "108", exact: true }).count()).toBe(1);
});

test("a press on the static copy that lasts until the player is live counts", async () => {
  const { page, release } = await openFirstPaint();
  await page.getByRole("button", { name: "Break it" }).hover();
  await page.mouse.down();
  release();
  await page.locator("#screen .player").waitFor();
  await page.mouse.up();
  await eventually(() => page.locator("#screen .acts [aria-current]").textContent()).toBe("Break it");
});

test("the player's keys step through a lesson while the focus is in the text", async () => {
  const page = await openLesson("spanner");
  await articleIn(page).getByRole("button", { name: "Make the album private" }).click();
  await articleIn(page).getByRole("button", { name: "108", exact: true }).focus();
  const end = await cursor(page.mainFrame());
  await page.keyboard.press("ArrowLeft");
  await eventually(() => cursor(page.mainFrame())).toBeLessThan(end);
  await page.keyboard.press("n");
  await eventually(() => cursor(page.mainFrame())).toBe(end);
});

test("Escape closes the rules, and clears a selection from the text, before it closes the run", async () => {
  const page = await openLesson("spanner");
  await simulationBeside(page).getByRole("button", { name: "Break it" }).click();
  await simulationBeside(page)
    .getByRole("button", { name: /^Rules/ })
    .click();
  const rules = simulationBeside(page).getByRole("list", { name: "Rules" });
  await rules.waitFor();
  await page.keyboard.press("Escape");
  await rules.waitFor({ state: "detached" });
  await simulationBeside(page).getByRole("button", { name: "Make it work" }).click();
  await articleIn(page).getByRole("button", { name: "Make the album private" }).click();
  const option = articleIn(page).getByRole("button", { name: "108", exact: true });
  await option.waitFor();
  await simulationBeside(page).locator(".player").press("e");
  await option.press("Escape");
  expect(await simulationBeside(page).count()).toBe(1);
  await option.press("Escape");
  await simulationBeside(page).waitFor({ state: "detached" });
});

test("the verdict on a prediction is announced once, by a live region that was already there", async () => {
  const page = await openLesson("spanner");
  for (const name of ["Make the album private", "108", /^Go back/, "Its start", "Above 108", /^Correct B1/])
    await articleIn(page).locator(".outcome").getByRole("button", { name, exact: true }).click();
  const region = (await articleIn(page).locator("[aria-live]").elementHandle())!;
  await articleIn(page).getByRole("button", { name: "8 ms", exact: true }).click();
  await articleIn(page).getByRole("button", { name: "Now break it" }).waitFor();
  const verdict = (await articleIn(page).locator(".lesson-move b").last().textContent())!;
  expect(await region.evaluate((live) => live.isConnected && live.textContent)).toContain(verdict);
  expect(await articleIn(page).getByRole("status").filter({ hasText: verdict }).count()).toBe(0);
});

test.each([
  ["locks", false],
  ["one-copy", false],
  ["spanner", true],
])("the lesson of %s, which version 0.13 stored as finished, is done: %s", async (lab, isDone) => {
  const key = `idsrg goals ${lab} lesson`;
  const page = await openLesson(lab, {
    prepare: (opening) => opening.addInitScript((name) => (localStorage[name] ??= '[["finished",0,null]]'), key),
  });
  const done = simulationBeside(page).getByRole("button", { name: "Make it work (done)" });
  await articleIn(page).locator(".turn-suggestion").first().click();
  await articleIn(page).locator(".lesson-move").first().waitFor();
  await eventually(() => done.count()).toBe(Number(isDone));
  if (lab !== "locks") return;
  const pressNext = async (): Promise<number> => {
    await articleIn(page)
      .locator(".is-guided:not(.is-won) .turn-suggestion")
      .evaluateAll(([next]) => (next as HTMLElement | undefined)?.click());
    return done.count();
  };
  // Each of the lesson's parts plays at the reader's pace.
  await expect.poll(pressNext, { timeout: 3 * WAIT_MS }).toBe(1);
  const stored = await page.evaluate((name) => JSON.parse(localStorage[name]) as [string][], key);
  expect(stored.map(([mark]) => mark).toSorted()).toEqual(["concluded", "finished"]);
});

test("the margin's bars are hidden while a lesson is in the text", async () => {
  const page = await openLesson("paxos");
  const suggestion = articleIn(page).locator(".turn-suggestion").first();
  const bars = () => page.locator(".scene-bars").evaluate((element) => getComputedStyle(element).visibility);
  await suggestion.waitFor();
  expect(await bars()).toBe("hidden");
  await suggestion.press("Escape");
  await simulationBeside(page).waitFor({ state: "detached" });
  expect(await bars()).toBe("visible");
});
