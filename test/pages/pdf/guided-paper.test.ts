// A paper with a reading plan: the size of its text, the reading order, the keyboard, notes, and ways in and out.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, simulationBeside } from "#test/e2e/panels";
import { openGuidePart, openPart, openSection } from "#test/e2e/path-bar";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import {
  finishedText,
  highlighted,
  isInView,
  isStream,
  line,
  openContents,
  printed,
  select,
  sheet,
  shownPage,
  textIsRead,
} from "../paper-parts";
import { openPaper, openReadIt, sessionFrom, type SessionOptions } from "../session-page";

const session = sessionFrom(`---
id: own
number: 1
title: Locks
when: soon
paper: island
readings:
  - id: island
    role: primary
    kind: paper
    title: The Lock Service of a Small Island
    authors: [Nobody]
    plan:
      - { read: "§1 Introduction", text: Start here. }
      - { read: "§2.1 Leases", text: A lease is a lock that expires. }
      - { read: "§3 Many Locks", text: Now there are many. }
  - { id: ledger, role: related, kind: paper, title: The Ledger, authors: [Nobody] }
---

## Summary

There are many locks (§3), and one ferry (Figure 1).
`);

const onGuide = {
  id: "n-guide",
  kind: "note",
  done: false,
  target: { session: "own", quote: { exact: "many locks", prefix: "There are ", suffix: " (", start: 17 } },
  body: "How many?",
  created: "",
  modified: "",
} as const;

const openGuided = (options: SessionOptions = {}) =>
  openPaper(printed, { viewport: { width: 1392, height: 812 }, ...options }, session);
const forward = (page: Page) => page.locator(".path-forward");
const scrollTop = (page: Page) => page.locator(".sheets").evaluate((sheets) => sheets.scrollTop);
const textSize = (page: Page) =>
  line(page, "in case").evaluate((words) => parseFloat(getComputedStyle(words).fontSize));

/** Returns the numbers of the paper's numbered sentences that are wholly in view. */
const casesInView = (page: Page): Promise<number[]> =>
  page.locator(".sheets").evaluate((sheets) => {
    const view = sheets.getBoundingClientRect();
    return [...sheets.querySelectorAll(".textLayer span")].flatMap((words) => {
      const { top, bottom, left } = words.getBoundingClientRect();
      const isInView = top >= view.top && bottom <= view.bottom && left >= view.left && left < view.right;
      return isInView ? [...words.textContent.matchAll(/case (\d+)\./g)].map(([, number]) => Number(number)) : [];
    });
  });

/** Expects Space to show one column after the other, to skip no text and to complete no step. */
async function expectSpaceToRead(page: Page, ready: ".slices" | ".shifted"): Promise<void> {
  await page.locator(ready).first().waitFor();
  await page.locator(".textLayer").first().locator(".endOfContent").waitFor({ state: "attached" });
  const firstPage = await page.locator(".textLayer").first().locator("span").allTextContents();
  const expected = firstPage.flatMap((text) => [...text.matchAll(/case (\d+)\./g)].map(([, number]) => Number(number)));
  const seen = new Set<number>();
  // The page number changes once the next page fills most of the view, which may be before this one's end has shown.
  const isPast = async (): Promise<boolean> => seen.has(expected.at(-1)!) && (await shownPage(page)) !== "133";
  for (let presses = 0; presses < 12 && !(await isPast()); presses++) {
    for (const number of await casesInView(page)) seen.add(number);
    await page.keyboard.press("Space");
  }
  expect(expected.length).toBeGreaterThan(20);
  expect([...seen]).toEqual(expect.arrayContaining(expected));
  if (ready === ".slices") expect([...seen]).toEqual([...seen].toSorted((a, b) => a - b));
  await page.keyboard.press("Shift+Space");
  expect(await casesInView(page)).toContain(expected.at(-1));
  expect(await page.getByRole("button", { name: /, done$/ }).count()).toBe(0);
}

test("a plan is read in a panel of any size, with notes beside it", async () => {
  const { page, call, editor } = await openGuided({ viewport: { width: 780, height: 600 }, notes: [onGuide] });
  const returnTo = async (section: string, width: number, height: number): Promise<void> => {
    await openGuidePart(page);
    await page.setViewportSize({ width, height });
    await openSection(page, section);
    await editor.settled();
  };

  await step("Space reads through a stream", () => expectSpaceToRead(page, ".slices"));

  await step("Space reads through whole pages", async () => {
    await returnTo("1", 2200, 600);
    await expectSpaceToRead(page, ".shifted");
  });

  await step("a return to a section in a narrower panel shows the column that holds it", async () => {
    // Reading with Space has left the view inside §2.1, where a return would resume.
    await returnTo("1", 2200, 812);
    await openSection(page, "2.1");
    await editor.settled();
    await openGuidePart(page);
    await page.setViewportSize({ width: 700, height: 450 });
    await openSection(page, "2.1");
    await eventually(() => isStream(page)).toBe(true);
    await eventually(() => isInView(line(page, "2.1 Leases"))).toBe(true);
  });

  await step("a note on the guide stands beside the section that its paragraph cites, and no other", async () => {
    const card = page.getByRole("list", { name: "My notes on the guide" }).getByText(onGuide.body);
    await returnTo("3", 1392, 812);
    await card.waitFor();
    await returnTo("2.1", 1392, 812);
    expect(await card.count()).toBe(0);
  });

  await step("the text is at least 14 px from a laptop's width up, and resizing keeps the step", async () => {
    for (const [width, height] of [
      [1160, 812],
      [1009, 353],
      [1392, 812],
    ] as const) {
      await page.setViewportSize({ width, height });
      await eventually(() => isStream(page)).toBe(true);
      await eventually(() => textSize(page)).toBeGreaterThanOrEqual(14);
      expect((await page.locator(".sheets").boundingBox())?.height).toBeGreaterThan(0.6 * height);
      expect(await forward(page).textContent()).toContain("Done with §2.1");
    }
  });

  await step("a note is under its passage, and becomes a pin on whole pages", async () => {
    await returnTo("1", 1392, 1100);
    // The editor settles without waiting for pdf.js, which draws the pages again after the last step's resizing.
    await line(page, "2.1 Leases").waitFor();
    await eventually(() => page.locator(".page.loadingIcon").count()).toBe(0);
    await select(page, "2.1 Leases");
    await page.locator(".selection-bar:not([hidden])").waitFor({ state: "attached" });
    await call("compose", { kind: "note" });
    await page.getByRole("textbox", { name: "Note on this passage" }).fill("For how long?");
    for (const key of ["Control+Enter", "Escape"]) await page.keyboard.press(key);
    const { y } = (await line(page, "2.1 Leases").boundingBox()) ?? expect.fail();
    const card = page.locator(".inline-notes .note");
    await eventually(async () => (await card.boundingBox())?.y).toBeGreaterThan(y);
    expect(await isInView(card)).toBe(true);
    await page.setViewportSize({ width: 2200, height: 1100 });
    await eventually(() => isStream(page)).toBe(false);
    await call("showPaper", { reading: "island", place: "§2.1" });
    await page.getByRole("button", { name: "Show the note" }).click();
    await page.locator("[data-placement=pinned]:focus-within").getByText("For how long?").waitFor();
    expect(await runAxe(page.mainFrame())).toEqual([]);
  });

  await step("the text is at least 14 px beside a simulation", async () => {
    await returnTo("1", 1392, 812);
    await call("playBeside", { lab: "paxos" });
    await simulationBeside(page).locator(".player").waitFor();
    await eventually(() => isStream(page)).toBe(true);
    expect(await textSize(page)).toBeGreaterThanOrEqual(14);
  });
});

/** The paper's text is not read until the page gets a "release" event. */
async function holdText(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const released = new Promise((release) => addEventListener("release", release));
    const request = requestIdleCallback;
    window.requestIdleCallback = (...args) => (void released.then(() => request(...args)), 0);
  });
}

test("a reader who scrolls before the paper's text has been read stays there", async () => {
  const { page } = await openGuided({ prepare: holdText });
  await line(page, "1 Introduction").waitFor();
  await page.locator(".sheets").hover();
  await page.mouse.wheel(0, 5000);
  await eventually(() => scrollTop(page)).toBeGreaterThan(900);
  await page.evaluate(() => dispatchEvent(new Event("release")));
  await page.locator(".slices").first().waitFor();
  expect(await scrollTop(page)).toBeGreaterThan(900);
});

test("a control keeps the focus when the paper's text has been read", async () => {
  const { page } = await openReadIt(session, printed, { prepare: holdText });
  await line(page, "1 Introduction").waitFor();
  await page.getByRole("button", { name: "More tools" }).focus();
  await page.evaluate(() => dispatchEvent(new Event("release")));
  await textIsRead(page);
  expect(await page.locator(":focus").getAttribute("aria-label")).toBe("More tools");
});

test("steps can be taken before the paper's text has been read", async () => {
  const { page, call } = await openGuided({ prepare: holdText });

  await step("a step says that its section is being found, and is then scrolled to", async () => {
    for (const name of ["Done with §1", "Done with §2.1"]) await page.getByRole("button", { name }).click();
    await page.getByText("Finding §3…").waitFor();
    await page.evaluate(() => dispatchEvent(new Event("release")));
    await eventually(async () => (await line(page, "3 Many Locks").boundingBox())?.y).toBeLessThan(120);
  });

  await step("a section opens with the focus on the pages, and Tab neither scrolls nor changes the step", async () => {
    await page.locator(".sheets:focus").waitFor();
    await (await openContents(page)).getByRole("button", { name: "2.2 Sequencers done" }).waitFor();
    await page.keyboard.press("Escape");
    const top = await scrollTop(page);
    for (const key of ["Tab", "Tab", "Tab", "Shift+Tab", "Shift+Tab", "Shift+Tab"]) await page.keyboard.press(key);
    await page.locator(".sheets:focus").waitFor();
    expect(await scrollTop(page)).toBe(top);
    expect(await forward(page).textContent()).toContain("Done with §3");
  });

  await step("a question on a passage leads to the form that sends it to the group", async () => {
    await select(page, "3 Many Locks");
    await call("compose", { kind: "question" });
    await page.keyboard.insertText("Whose clock?");
    await page.keyboard.press("Control+Enter");
    await page.getByRole("button", { name: "Ask the group" }).click();
    expect(await page.locator(".path form textarea").inputValue()).toBe("Whose clock?");
  });
});

test("the guide leads into the paper and back", async () => {
  const { page, call } = await openGuided({ reading: undefined });

  await step("a figure is previewed and pinned", async () => {
    await page.getByRole("link", { name: "Figure 1" }).hover();
    await page.getByRole("note").getByRole("button", { name: "Pin" }).click();
    await page
      .getByRole("complementary", { name: "Figure 1, pinned" })
      .getByRole("img", { name: /Two offices/ })
      .waitFor();
    await page.getByRole("button", { name: "Unpin" }).click();
  });

  await step(
    "a link in the guide opens its section, further reading opens off the path, and Back returns",
    async () => {
      const link = page.locator(".body").getByRole("link", { name: "§3" });
      await link.click();
      await textIsRead(page);
      await eventually(async () => (await line(page, "3 Many Locks").boundingBox())?.y).toBeLessThan(120);
      await page.locator(".read-paper").getByText("Now there are many.").waitFor();
      await page.getByRole("button", { name: "Go back" }).click();
      await link.waitFor();
      await call("showPaper", { reading: "ledger" });
      await textIsRead(page);
      await page.getByRole("button", { name: "Back to the session" }).click();
      await link.waitFor();
    },
  );
});

test("a guide is not laid out behind its paper, but keeps its place through a change of width", async () => {
  const paragraphs = Array.from({ length: 60 }, (_, at) => `Paragraph ${at}. ${"The ferry is late. ".repeat(20)}`);
  const long = sessionFrom([session.source, ...paragraphs].join("\n\n"));
  const { page, editor } = await openPaper(printed, { reading: undefined }, long);
  const paragraph = page.locator(".body p", { hasText: "Paragraph 50." });
  const top = () => paragraph.evaluate((each) => each.getBoundingClientRect().top);
  await page.keyboard.press("Shift");
  await paragraph.evaluate((each) => scrollBy({ top: each.getBoundingClientRect().top - 5, behavior: "instant" }));
  await editor.settled();
  await openPart(page, "Paper");
  await textIsRead(page);
  expect(await paragraph.evaluate((each) => each.checkVisibility())).toBe(false);
  await page.setViewportSize({ width: 520, height: 1100 });
  await eventually(async () => Math.abs((await top()) - 5)).toBeLessThan(2);
  await openPart(page, "Guide");
  await paragraph.waitFor();
  expect(Math.abs((await top()) - 5)).toBeLessThan(2);
});

test("a paper's tab from an earlier release comes back at its page, with its draft", async () => {
  const savedState = {
    version: 1,
    session: session.uri,
    reading: "island",
    view: { page: 2, left: 0, top: 700, scale: "page-width" },
    noting: true,
    drafts: [{ key: "page 2", kind: "note", target: { session: "", section: "2" }, text: "Half a thought" }],
  };
  const { page } = await openGuided({ state: savedState });
  expect(await page.getByRole("textbox", { name: "Note on this page" }).inputValue()).toBe("Half a thought");
  await eventually(() => shownPage(page)).toBe("134");
  expect(await page.locator(".note-editor").count()).toBe(1);

  await step("a selection extends onto a page that was drawn first, and Tab reaches its toolbar", async () => {
    await textIsRead(page);
    await page.locator(".sheets").focus();
    await page.locator(".sheets").evaluate((sheets) => sheets.scrollBy(0, -500));
    const last = sheet(page, 1).locator(`${finishedText} span`, { hasText: "case" }).last();
    await last.selectText();
    for (const _ of [1, 2, 3]) await page.keyboard.press("Shift+ArrowDown");
    await page.getByRole("toolbar", { name: "Selection" }).waitFor();
    for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
    await eventually(() => highlighted(page)).toEqual([
      expect.stringContaining(await last.innerText()),
      expect.any(String),
    ]);
  });
});
