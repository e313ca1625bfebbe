// Reaching notes while reading a paper: the list, Find, a section's note, other members' notes, and tags.
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { uriOf } from "#test/support/stand-in/window";
import { noteOf } from "../lighthouse";
import {
  besideText,
  goToPage,
  highlighted,
  isInView,
  line,
  openContents,
  painted,
  printed,
  select,
  textIsRead,
  useTool,
} from "../paper-parts";
import { openPaper, sessionFrom, type SessionOptions } from "../session-page";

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
---

## Summary

There are many locks (§3).
`);

const target = { session: "own" };
const noteOn = (id: string, page: number, quotation: string, body: string) =>
  noteOf(id, body, { target, citation: { reading: "island", page: String(page), quotation } });

async function open(options: SessionOptions) {
  const opened = await openPaper(printed, { viewport: { width: 1280, height: 720 }, ...options }, session);
  await textIsRead(opened.page);
  await opened.editor.settled();
  return opened;
}

const card = (page: Page, text: string) => page.locator(".read-paper .notes-slot .note", { hasText: text });
const boxOf = async (element: Locator) => (await element.boundingBox())!;

async function chooseWhose(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "Size and layout" }).press("Enter");
  await page.getByRole("menuitem", { name }).press("Enter");
}

test("beside a guide, the list opens at the page being read and follows it", async () => {
  const notes = [133, 134, 135].flatMap((page) =>
    Array.from({ length: 30 }, (_, at) => noteOn(`n-p${page}x${at}`, page, "", `Thought ${at} on ${page}.`)),
  );
  const { page, editor } = await open({ notes });
  const listed = (text: string) => page.locator(".note-list .note", { hasText: text });
  const expectAtTop = async (text: string): Promise<void> => {
    await eventually(async () => Math.abs((await boxOf(listed(text))).y - 60)).toBeLessThan(50);
  };
  await goToPage(page, "135");
  await editor.settled();
  await useTool(page, "My notes");
  await expectAtTop("Thought 0 on 135");
  await takePicture(page, "notes-list-follows");
  expect((await boxOf(besideText(page).getByRole("button", { name: "Close", exact: true }))).y).toBeGreaterThan(0);
  expect(await page.locator(".listed-notes > [aria-current]").count()).toBe(30);

  await goToPage(page, "134");
  await expectAtTop("Thought 0 on 134");

  await step("a note that turns the pages stays under the pointer", async () => {
    const place = listed("Thought 1 on 135").getByRole("button", { name: "p. 135" });
    await place.scrollIntoViewIfNeeded();
    const before = await boxOf(place);
    await place.click();
    await page.locator(".listed-notes > [aria-current]", { hasText: "Thought 1 on 135" }).waitFor();
    await editor.settled();
    expect((await boxOf(place)).y).toBeCloseTo(before.y, -1);
  });

  await page.getByRole("button", { name: "Show earlier notes" }).click();
  await listed("Thought 0 on 133").waitFor();
});

test("the list follows the wheel, a new highlight and a clicked one, and keeps its filter in view", async () => {
  const summary = noteOf("n-summary", "Locks expire.\n\n".repeat(12), { target, answers: "summary" });
  const notes = [133, 134].flatMap((page) =>
    Array.from({ length: 12 }, (_, at) => noteOn(`n-p${page}x${at}`, page, "", `Thought ${at} on ${page}.`)),
  );
  const { page, editor, call } = await open({ notes: [summary, ...notes] });
  const listed = (text: string) => page.locator(".note-list .note", { hasText: text });
  const isShown = async (element: Locator): Promise<boolean> => {
    await editor.settled();
    const { y, height } = await boxOf(element);
    return y > 0 && y + height < 720;
  };
  const filter = page.getByRole("searchbox", { name: "Filter notes" });
  await goToPage(page, "133");
  await useTool(page, "My notes");
  await editor.settled();
  await takePicture(page, "notes-list-summary");
  expect.soft((await boxOf(page.locator(".note-list .paper-summary"))).height).toBeLessThan(180);

  await step("the focus that was left in the list does not hold it back", async () => {
    await page.getByRole("button", { name: "Edit summary" }).press("Shift");
    await page.locator(".sheets").hover({ position: { x: 20, y: 200 } });
    while (!(await page.locator(".listed-notes > [aria-current]", { hasText: "on 134" }).count())) {
      await page.mouse.wheel(0, 500);
      await editor.settled();
    }
    expect.soft(await isShown(listed("Thought 0 on 134"))).toBe(true);
  });

  await step("a highlight is shown when it is made, and when it is clicked", async () => {
    await goToPage(page, "135");
    await select(page, "3 Many Locks");
    await call("compose", { kind: "highlight" });
    expect.soft(await isShown(listed("3 Many Locks"))).toBe(true);
    await listed("Thought 0 on 133").scrollIntoViewIfNeeded();
    await line(page, "3 Many Locks").click();
    expect.soft(await isShown(listed("3 Many Locks"))).toBe(true);
    expect.soft(await isShown(filter)).toBe(true);
    await takePicture(page, "notes-list-highlight");
    expect.soft((await boxOf(page.locator(".notes-column .notes-slot:focus-within"))).height).toBeLessThan(45);
  });

  await filter.fill("Thought");
  expect(await isShown(listed("Thought 0 on 133"))).toBe(true);
});

test("a section's note stands under its heading, is counted, and is stored as before", async () => {
  const notes = [
    noteOf("n-section", "On §2.1, Leases:\n\nWho renews them?", { target, answers: "read:island/2.1" }),
    noteOf("n-gone", "On §9:\n\nAnother edition.", { target, answers: "read:island/9" }),
    noteOn("n-first", 133, "in case 17", "A #claim"),
  ];
  const { page, editor, storedNotes } = await open({ notes });
  await card(page, "Another edition").waitFor();
  const row = (await openContents(page)).getByRole("button", { name: /Leases/ });
  expect(await row.innerText()).toContain("1 note");
  await row.click();
  await editor.settled();
  await takePicture(page, "notes-section");
  const heading = await boxOf(line(page, "2.1 Leases"));
  const gap = (await boxOf(card(page, "Who renews"))).y - heading.y - heading.height;
  expect(gap).toBeGreaterThan(0);
  expect(gap).toBeLessThan(25);

  await card(page, "Who renews").locator("[data-edit]").press("Enter");
  await page.keyboard.press("Control+End");
  await page.keyboard.type(" #cl");
  await page.getByRole("listbox", { name: "Tags" }).getByRole("option", { name: "#claim" }).waitFor();
  for (const key of ["Enter", "Control+Enter"]) await page.keyboard.press(key);
  await editor.settled();
  const stored = (await storedNotes()).find(({ id }) => id === "n-section");
  expect([stored?.body, stored?.answers, stored?.citation]).toEqual([
    "On §2.1, Leases:\n\nWho renews them? #claim",
    "read:island/2.1",
    undefined,
  ]);
});

const sharedQuestion = (number: number) => `- [ ] **Question** on p. 133 ^n-member000${number}

> in case ${number + 17}
>
> — [Nobody, p. 133](vscode://idsrg.reading-group/paper?id=island&page=133)

Why would a keeper wait for the tide when the ferry has already left with bag ${number}, and who would tell the walrus?

And a second paragraph.
`;

test("members' notes take a line each and can be hidden, and Find opens any card that is shown", async () => {
  const { page, editor, call } = await open({
    notes: [noteOn("n-mine", 133, "in case 17", "My own."), noteOn("n-far", 135, "3 Many Locks", "A **wal**rus.")],
    files: { "/club/notes/club/1-own.mei.md": `# Notes\n\n${[1, 2, 3, 4].map(sharedQuestion).join("\n")}` },
    arrange: ({ library }) => library.noteFolders.setSharing(uriOf("/club"), { isShared: false, member: "ada" }),
  });
  const theirs = card(page, "bag 1");
  const status = page.getByRole("search").getByRole("status");
  const find = async (query: string): Promise<void> => {
    await page.getByRole("button", { name: "Find", exact: true }).click();
    await page.getByRole("searchbox", { name: "Search text" }).fill(query);
  };

  await step("a member's note is folded until it is clicked", async () => {
    await takePicture(page, "notes-members");
    expect((await boxOf(theirs)).height).toBeLessThan(28);
    expect(await highlighted(page, "theirs")).toHaveLength(4);
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await theirs.click();
    await eventually(async () => (await boxOf(theirs)).height).toBeGreaterThan(60);
  });

  await step("Find steps through the cards, and leaves the focus in the last", async () => {
    await find("walrus");
    await status.getByText("1 of 5, in a note").waitFor();
    await editor.settled();
    await takePicture(page, "notes-find");
    expect((await boxOf(theirs)).height).toBeGreaterThan(60);
    expect(await painted(page, "find-current")).toEqual(["walrus"]);
    await page.keyboard.press("Shift+Enter");
    await editor.settled();
    expect(await isInView(card(page, "A walrus"))).toBe(true);
    expect(await painted(page, "find-current")).toEqual(["wal", "rus"]);
    await page.keyboard.press("Escape");
    expect(await page.locator('[data-note="n-far"]:focus-within').count()).toBe(1);
    expect(await painted(page, "find-current")).toEqual([]);
  });

  await step("on whole pages, Find opens a pinned card", async () => {
    await useTool(page, "Whole pages");
    await goToPage(page, "133");
    await find("A walrus");
    await status.getByText("1 of 1, in a note").waitFor();
    await editor.settled();
    await takePicture(page, "notes-find-pinned");
    const slot = page.locator(".notes-column .notes-slot", { hasText: "A walrus" });
    expect(await slot.evaluate((own) => getComputedStyle(own).opacity)).toBe("1");
    await page.keyboard.press("Escape");
    await useTool(page, "One column");
    await goToPage(page, "133");
  });

  await step("Mine hides the others' cards and marks, from Find too", async () => {
    await chooseWhose(page, "Mine");
    await editor.settled();
    expect([await theirs.count(), await card(page, "My own").count()]).toEqual([0, 1]);
    expect(await highlighted(page, "theirs")).toEqual([]);
    await find("bag 1");
    await status.getByText("No results").waitFor();
    await page.keyboard.press("Escape");
  });

  await step("None lasts until the reader writes", async () => {
    await chooseWhose(page, "None");
    await editor.settled();
    expect([await card(page, "").count(), await highlighted(page, "plain")]).toEqual([0, []]);
    await call("compose", { kind: "note" });
    await card(page, "My own").waitFor();
    expect(await theirs.count()).toBe(0);
  });
});
