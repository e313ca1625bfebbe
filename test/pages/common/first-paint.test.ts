// The pre-rendered first screens: they are complete without a script, which takes over without moving anything.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { prerenderPage } from "#programs/prerendered/prerender.tsx";
import { pathNotStarted, withStepOpen } from "#reading/path/progress";
import { readyStep } from "#reading/path/steps";
import { launchBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { openBareLab } from "../bare-lab";
import { openSession, shippedSessions } from "../session-page";
import { currentPart } from "#test/e2e/path-bar";

const built = (name: string) => readFileSync(join(projectRoot, "dist/first-paint", name), "utf8");
const covers = JSON.parse(built("covers.json"));
const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
const raft = shippedSessions.find(({ session }) => session.id === "raft")!;
const withChoice = shippedSessions.find(({ session }) => session.readings[0]?.role === "choose-one")!;

let browser: Browser;
beforeAll(async () => void (browser = await launchBrowser()));
afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
afterAll(() => browser.close());

/** Opens a page whose scripts load only on `release`. */
async function held(open: (prepare: (page: Page) => Promise<void>) => Promise<{ page: Page }>) {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  const errors: string[] = [];
  const { page } = await open(async (opening) => {
    opening.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    await opening.route("**/*.js", (route) => released.then(() => route.fallback()));
  });
  await page.locator("#first-paint").waitFor({ state: "attached" });
  await page.waitForFunction(() => getComputedStyle(document.body).visibility === "visible");
  const start = async () => {
    release();
    await page.locator("#first-paint").waitFor({ state: "detached" });
    expect(errors).toEqual([]);
  };
  return { page, release, start };
}

const openLab = (lab: string, width = 696, height = 808) =>
  held((prepare) =>
    openBareLab(browser, { target: { lab }, firstPaint: built(`${lab}.html`), viewport: { width, height }, prepare }),
  );

const openFirstScreen = (entry = raft, path = pathNotStarted) =>
  held((prepare) => openSession(entry, { path, prepare, isFirstPaint: true, viewport: { width: 1092, height: 808 } }));

const centresOf = (page: Page, selector: string) =>
  page.locator(`:is(${selector}):visible`).evaluateAll((parts) =>
    parts.map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return { text: part.textContent, x: x + width / 2, y: y + height / 2 };
    }),
  );

async function expectNoJump({ page, start }: Awaited<ReturnType<typeof held>>, selector: string) {
  const before = await centresOf(page, selector);
  await start();
  const after = await centresOf(page, selector);
  expect(before.length).toBeGreaterThan(8);
  expect(after.map(({ text }) => text)).toEqual(before.map(({ text }) => text));
  expect(after.filter(({ x, y }, at) => Math.hypot(x - before[at]!.x, y - before[at]!.y) > 1.5)).toEqual([]);
}

it.each([
  ["paxos", 932, 630],
  ["f4", 546, 808],
])("the first picture of %s stays in place in a panel of %i by %i pixels", async (lab, width, height) => {
  const opened = await openLab(lab, width, height);
  // The run then waits, although its card and its clock say so.
  await opened.page.emulateMedia({ reducedMotion: "reduce" });
  await expectNoJump(opened, ".scene text, h2, .lab-header button, .turn-gestures, .side-panel button");
  const scale = await opened.page.locator(".stage").evaluate((stage) => Number(getComputedStyle(stage).scale));
  expect(scale, "the text is not much reduced").toBeGreaterThan(0.84);
});

it("an early click reaches its node, and a button that is pressed while the script takes over gets its click", async () => {
  const { page, release, start } = await openLab("raft");
  const { x, y } = (await centresOf(page, ".scene text")).find(({ text }) => text === "S2")!;
  await page.mouse.click(x, y);
  await page.getByRole("button", { name: "Options" }).hover();
  await page.mouse.down();
  release();
  await page.locator("#page .stage").waitFor();
  await page.mouse.up();
  await start();
  await page.getByRole("button", { name: "Node S2, down" }).waitFor();
  await page.getByRole("group", { name: "Options" }).waitFor();
});

it("every built-in guide comes with its first scene, unless that might give an answer away", () => {
  const drawn = shippedSessions.filter(({ session }) => {
    const [first] = session.scenes;
    return first?.cue.kind === "run" && !first.prediction;
  });
  expect(drawn.length).toBeGreaterThan(10);
  for (const { page, session } of drawn)
    expect.soft(page([], prerenderPage(pathNotStarted, covers, timeZone)), session.id).toMatch(/scene-cover.*<svg/s);
});

it("a guide's first screen stays in place, and keeps the focus", async () => {
  const opened = await openFirstScreen();
  await opened.page.locator(".guide-stage svg").first().waitFor();
  await opened.page.locator(".path-forward").focus();
  await expectNoJump(
    opened,
    ".session-header :is(h1, p, button), .body > :is(h2, p):nth-child(-n + 6), .path-bar button",
  );
  expect(await opened.page.locator(".path-forward:focus").count()).toBe(1);
});

it("an early click chooses a paper", async () => {
  const { page, start } = await openFirstScreen(withChoice);
  await page.locator(".paper-option").nth(1).click();
  await start();
  await page.locator(".paper-option input").nth(1).and(page.locator(":checked")).waitFor();
});

it("the guide does not flash before an open step", async () => {
  const { page, start } = await openFirstScreen(raft, withStepOpen(pathNotStarted, readyStep.id));
  expect(await page.evaluate(() => document.elementFromPoint(300, 200)?.className)).toBe("path-body");
  await start();
  await currentPart(page).filter({ hasText: "Notes" }).waitFor();
});
