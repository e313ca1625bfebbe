// Layout-dependent behaviour of the session page, in a real browser without an editor.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { openPart } from "#test/e2e/path-bar";
import { sharedBrowser } from "#test/editor/browser";
import { passageAnchor } from "#reading/model/anchor";
import { searchablePage } from "#reading/finding";
import { noteKinds } from "#reading/model/note";
import type { Note } from "#programs/wire/reader";
import { openBareLab } from "../bare-lab";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { groupSessions } from "#test/programs/host/fixtures/group-sessions";
import { storySource } from "#test/reading/scenes/scene-sources";
import { painted } from "../paper-parts";
import { openSession, sessionFrom } from "../session-page";
import { readAt } from "./article-parts";

const entry = sessionFrom(storySource);
const passage = "The group asked";
const found = searchablePage(groupSessions([{ fileName: "1-own.md", source: storySource }])[0]!.page());

/** Generates notes on passages throughout the session. */
function notesOn(count: number, text = found.text): readonly Note[] {
  return Array.from({ length: count }, (_, index) => {
    const start = 40 + ((index * 7919) % (text.length - 200));
    const quote = {
      exact: text.slice(start, start + 60),
      prefix: text.slice(start - 32, start),
      suffix: text.slice(start + 60, start + 92),
      start,
    };
    return {
      id: `n-${index}`,
      kind: noteKinds[index % noteKinds.length] ?? "note",
      done: false,
      body: `Note ${index}`,
      target: { session: entry.session.id, quote },
      created: "",
      modified: "",
    };
  });
}

interface Idle {
  readonly idle: (() => void)[];
}

/** Queues the page's idle callbacks until `slice` runs them. */
const busy = async (page: Page): Promise<void> =>
  void (await page.addInitScript(() => {
    const idle: (() => void)[] = [];
    Object.assign(window, {
      idle,
      cancelIdleCallback: () => {
        idle.length = 0;
      },
      requestIdleCallback: (work: (deadline: IdleDeadline) => void) =>
        idle.push(() => work({ didTimeout: false, timeRemaining: () => 0 })),
    });
  }));

/** Runs one queued idle callback. Returns false if there is none. */
const slice = (page: Page): Promise<boolean> =>
  page.evaluate(() => {
    const next = (window as unknown as Idle).idle.shift();
    next?.();
    return next !== undefined;
  });

const overlaps = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const blocks = [...document.querySelectorAll<HTMLElement>(".body > *, .point > :not(.point-number)")].filter(
      (block) =>
        block.checkVisibility() &&
        block.offsetHeight > 0 &&
        getComputedStyle(block).position === "static" &&
        getComputedStyle(block).float === "none",
    );
    return blocks.flatMap((block, index) => {
      const after = blocks.slice(index + 1).find((other) => !block.contains(other));
      const by = after === undefined ? 0 : block.getBoundingClientRect().bottom - after.getBoundingClientRect().top;
      return by > 1 ? [`${block.textContent?.slice(0, 40)} | ${after?.textContent?.slice(0, 40)} | ${by}`] : [];
    });
  });

const note = (id: string, target: Omit<Note["target"], "session">, body = "Mine."): Note => ({
  id,
  kind: "note",
  done: false,
  created: "",
  modified: "",
  target: { session: "own", ...target },
  body,
});
const quoting = (exact: string) => ({ quote: { exact, prefix: "", suffix: "", start: 0 } });
const run = "lab:paxos/one-leader#chosen";

type Visit = Awaited<ReturnType<typeof openSession>>;

test("notes, links and folds keep their places in the text", async () => {
  const visit = await openSession(entry, {
    notes: [
      ...notesOn(12),
      note("n-link", { point: "own.tides.2" }, `See [the names](#${passageAnchor(passage)}) and [a run](${run}).`),
      note("n-folded", quoting("like an olive press")),
      note("n-lost", { point: "own.boats.1", ...quoting("Words of quinces that were never printed") }),
      note("n-rewritten", { section: "section-the-idea", ...quoting("Quinces ripen late on northern slopes") }),
    ],
  });
  const { page, call, sent } = visit;
  await step("a note on a rewritten sentence keeps its quotation, at its section", async () => {
    const slot = page.locator("#section-one-leader + .notes-slot [data-note=n-rewritten]");
    await slot.getByText("Quinces ripen late").waitFor();
  });
  await step("folds take no space, indicate their notes and open when navigated to", () => checkFolds(visit));
  await step("Back goes through in-page jumps, then once to the panel whose link led here", async () => {
    await call("leave", { fromOtherPanel: true });
    await call("reveal", { anchor: "section-more-about-ferries" });
    await page.locator(".outline summary").click();
    await page.locator(".outline a").first().click();
    expect(await call("travel", { direction: "back" })).toEqual({ moved: true });
    expect(sent("goBeyond").length, "the jump within the page comes first").toBe(0);
    expect(await call("travel", { direction: "back" })).toEqual({ moved: true });
    await eventually(() => sent("goBeyond").length).toBe(1);
    expect(await call("travel", { direction: "back" })).toEqual({ moved: false });
  });
  await step("a link in a note leads to its passage, which links back", async () => {
    await openPart(page, "Discussion");
    await page.locator("[data-note=n-link]").getByRole("link", { name: "the names" }).click();
    await eventually(() => painted(page, "note-found")).toEqual([passage]);
    await page.locator(".mentions").filter({ hasText: "Mentioned in" }).getByRole("link").click();
    await page.locator("[data-note=n-link]:focus-within").waitFor();
  });
  await step("Show in session finds the link in the text, not the same link in a note", async () => {
    await call("reveal", { anchor: run });
    await eventually(() => painted(page, "note-found")).toEqual(["chosen by the last vote"]);
    await page.locator("p:focus").getByRole("link", { name: "chosen by the last vote" }).waitFor();
  });
  await step("a note without a selection attaches to the current paragraph, and nothing moves", async () => {
    await page
      .locator(".body > p")
      .getByText(passage)
      .click({ position: { x: 5, y: 5 } });
    const scrolled = (): Promise<number> => page.evaluate(() => Math.round(scrollY));
    const before = await scrolled();
    await call("compose", { kind: "note" });
    await page.getByRole("textbox", { name: "Note on this passage" }).and(page.locator(":focus")).waitFor();
    expect((await painted(page, "note-composing"))[0]).toContain(passage);
    await page.keyboard.press("Escape");
    await page.locator(".note-editor").waitFor({ state: "detached" });
    expect(await scrolled()).toBe(before);
  });
  await step("a note's editor opens whole, even at the bottom of the window", async () => {
    const paragraph = page.locator(".body > p").getByText("Both try at once");
    await readAt(paragraph, 0.85);
    await paragraph.selectText();
    await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: /note/i }).click();
    const done = page.locator(".note-editor").getByRole("button", { name: "Done" });
    const bar = await page.locator(".path-bar").boundingBox();
    await eventually(() => done.evaluate((each) => each.getBoundingClientRect().bottom)).toBeLessThan(bar!.y);
    await page.keyboard.press("Escape");
  });
  await step("a note whose passage is gone can be attached to a suggested one", async () => {
    await call("showNote", { id: "n-lost" });
    await page.locator("[data-note=n-lost]").getByRole("button", { name: "Attach to this passage" }).click();
    await page.locator(".think-point [data-note=n-lost]:not(:has(.note-lost))").waitFor();
    await openPart(page, "Guide");
  });
  for (const width of [480, 1000, 1500]) {
    await page.setViewportSize({ width, height: 900 });
    await eventually(() => overlaps(page), `overlapping blocks at ${width} px`).toEqual([]);
  }
  await call("discuss", { point: "own.boats.2" });
  for (const width of [1200, 700, 440, 320])
    await step(`the meeting's heading and controls at ${width} px`, () => checkHeader(page, width));
});

async function checkFolds({ page, call, sent }: Visit): Promise<void> {
  const find = (words: string) =>
    page.evaluate((text) => {
      const isFound = (window as unknown as { find(...args: unknown[]): boolean }).find(text, false, false, true);
      const { top = -1, bottom = -1 } = getSelection()?.getRangeAt(0).getBoundingClientRect() ?? {};
      const open = [...document.querySelectorAll("details.folded[open] > summary :is(h2, h3)")];
      return { isFound, isInView: top > 0 && bottom < innerHeight, open: open.map((title) => title.textContent) };
    }, words);
  const shown = { isInView: true, open: ["Commentary on the paper"] };
  expect
    .soft(await find("a lock that expires"), "Find opens only the fold with its match")
    .toEqual({ isFound: true, ...shown });
  expect.soft(await find("phlogiston")).toEqual({ isFound: false, ...shown });
  await page.evaluate(() => getSelection()?.removeAllRanges());
  for (const name of ["Commentary on the paper", "More about ferries"])
    await page.getByRole("heading", { name }).click();
  const summary = page.locator("details:not([open]) > summary:has(#section-why-a-ferry)");
  expect.soft(await summary.evaluate((each) => each.parentElement!.offsetHeight - each.clientHeight)).toBeLessThan(4);
  await eventually(() => summary.evaluate((each) => getComputedStyle(each, "::after").content)).toBe('"has notes"');
  await call("showNote", { id: "n-folded" });
  await eventually(() => sent("unfolded").at(-1)?.anchors).toEqual([
    "section-more-about-ferries",
    "section-why-a-ferry",
  ]);
  await call("reveal", { anchor: "section-old-terms" });
  await page.locator("details[open] > summary > #section-glossary:focus").waitFor();
}

async function checkHeader(page: Page, width: number): Promise<void> {
  await page.setViewportSize({ width, height: 900 });
  const meeting = page.getByRole("region", { name: "Meeting" });
  const header = meeting.locator("header");
  await header.waitFor();
  const parts = await meeting.locator("header > *, footer button:visible").all();
  expect(parts.length).toBeGreaterThan(3);
  const boxes = await Promise.all(
    parts.map(async (part) => {
      const { x, y, width: wide, height } = (await part.boundingBox()) ?? { x: -1, y: -1, width: 0, height: 0 };
      return { left: x, right: x + wide, top: y, bottom: y + height };
    }),
  );
  for (const [index, one] of boxes.entries()) {
    expect(one.left >= 0 && one.right <= width, `part ${index} is inside the page`).toBe(true);
    for (const other of boxes.slice(index + 1)) {
      const apart =
        one.right <= other.left + 1 ||
        other.right <= one.left + 1 ||
        one.bottom <= other.top + 1 ||
        other.bottom <= one.top + 1;
      expect(apart, JSON.stringify([one, other])).toBe(true);
    }
  }
  expect(await meeting.evaluate((view) => view.scrollWidth)).toBeLessThanOrEqual(width);
}

test("thousands of notes render immediately in the viewport, and elsewhere in small idle batches", async () => {
  const notes = notesOn(1667);
  const viewport = { width: 1500, height: 700 };
  const state = { version: 1, session: entry.uri, place: { block: 0, offset: 0 } };
  const { page } = await openSession(entry, { notes, viewport, state, prepare: busy });
  await page.locator(".note").first().waitFor({ state: "attached" });
  const drawn = await page.locator(".note").count();
  const inSight = await page
    .locator(".at-passage")
    .evaluateAll((slots) =>
      slots
        .filter((slot) => slot.getBoundingClientRect().top < innerHeight)
        .map((slot) => slot.querySelectorAll(".note").length),
    );
  expect(inSight.length).toBeGreaterThan(0);
  expect(Math.min(...inSight)).toBeGreaterThan(0);
  expect(drawn).toBeLessThan(200);
  let most = 0;
  for (let before = drawn; await slice(page);) {
    const after = await page.locator(".note").count();
    most = Math.max(most, after - before);
    before = after;
  }
  expect(most, "cards drawn in one slice that has no time").toBeLessThanOrEqual(8);
  expect(
    await page
      .locator(".at-passage")
      .evaluateAll((slots) => slots.filter((slot) => slot.querySelector(".note") === null).length),
  ).toBe(0);
  const folded = await page
    .locator(".unfold")
    .evaluateAll((buttons) => buttons.reduce((sum, { textContent }) => sum + Number(/\d+/.exec(textContent ?? "")), 0));
  expect((await page.locator(".note").count()) + folded).toBe(notes.length);
});

test("Show in session opens the sentence that links to the current key step, or else the simulation's session", async () => {
  const asked: unknown[] = [];
  let gone = "";
  const sentence = {
    session: entry.uri,
    anchor: "lab:paxos/one-president#chosen",
    scenario: "one-president",
    moment: "chosen",
  };
  const { page, close } = await openBareLab(await sharedBrowser(), {
    target: { lab: "paxos", scenario: "one-president", moment: "chosen" },
    viewport: { width: 421, height: 703 },
    answers: {
      sentences: () => ({ sentences: [sentence] }),
      openSession: (place) => {
        asked.push(place);
        return place.session === gone ? Promise.reject(new Error("It is gone.")) : {};
      },
    },
  });
  const read = async (): Promise<void> => {
    await page.getByRole("button", { name: "Options" }).click();
    await page.getByRole("button", { name: "Show in session" }).press("Enter");
  };
  await read();
  await eventually(() => asked).toEqual([{ session: entry.uri, anchor: sentence.anchor }]);
  gone = entry.uri;
  await read();
  await eventually(() => asked.slice(2)).toEqual([{ session: "s2" }]);
  await close();
});
