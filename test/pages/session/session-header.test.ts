// The header of a group's session, with and without a guide to borrow, and the bar below it.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { currentPart, openGuidePart } from "#test/e2e/path-bar";
import { complaints, runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { groupFile, memberQuestion } from "#test/programs/host/fixtures/group-sessions";
import { findings } from "../findings";
import { stageOf } from "../guide/article-parts";
import { highlighted } from "../paper-parts";
import { openSession, sessionFrom } from "../session-page";

const options = { viewport: { width: 932, height: 620 }, guides: "all" } as const;

async function openBorrowingSession() {
  const calls: string[] = [];
  const file = groupFile(2, ["Raft"], "primary", 'where: "Room <b>4</b> (https://call.example/a?b=1)."');
  const { page, storedNotes } = await openSession(sessionFrom(file.source), {
    ...options,
    intercept: { run: ({ command }) => calls.push(command) },
  });
  await stageOf(page).locator(".stage-frame:not(.scene-cover) svg").first().waitFor();
  return { page, storedNotes, calls };
}

test("a group's session opens on the guide that it borrows, below its own meeting and agenda", async () => {
  const { page, calls } = await openBorrowingSession();
  expect.soft(await findings(page, "a group's session")).toEqual([]);
  const ids = await page.locator("#page [id]:not(svg *)").evaluateAll((all) => all.map(({ id }) => id));
  expect.soft(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
  await step("the meeting says how soon it is, links its call, and can be saved or moved", async () => {
    const meeting = page.locator(".header-meeting");
    for (const name of ["Add to calendar", "Change the date"]) await meeting.getByRole("button", { name }).click();
    await eventually(() => calls).toEqual(["addToCalendar", "moveSeason"]);
    expect.soft(await meeting.ariaSnapshot()).toMatch(/in [\d,]+ days.*Room <b>4<\/b>/s);
    expect
      .soft(await meeting.getByRole("link", { name: "call.example" }).getAttribute("href"))
      .toBe("https://call.example/a?b=1");
  });
  await step("the agenda opens its questions in the discussion", async () => {
    await page.getByRole("button", { name: memberQuestion }).click();
    await page.locator(".think-point[aria-current]").getByText(memberQuestion).waitFor();
    await openGuidePart(page);
  });
});

test("a rule's sentence in the borrowed text can be highlighted", async () => {
  const { page, storedNotes } = await openBorrowingSession();
  const sentence = page.locator(".borrowed .rule-sentence:not(.article-aid *)").first();
  const words = await sentence.textContent();
  await sentence.scrollIntoViewIfNeeded();
  await sentence.selectText();
  await page.getByRole("button", { name: "Highlight" }).click();
  await eventually(async () => (await storedNotes()).map(({ target }) => target.quote?.exact)).toEqual([words]);
  await eventually(async () => (await highlighted(page)).join("")).toBe(words);
});

test("the bar is one row, and the keyboard reaches any part from it", async () => {
  const { page } = await openBorrowingSession();
  for (const width of [520, 360]) {
    await page.setViewportSize({ width, height: 800 });
    await eventually(() => page.locator(".path-bar button:visible").count()).toBe(5);
    expect.soft(await page.locator(".path-bar").evaluate((bar) => bar.scrollWidth - bar.clientWidth)).toBe(0);
  }
  await currentPart(page).focus();
  expect.soft(complaints(await runAxe(page, { within: ".path-bar" }))).toEqual([]);
  for (const key of ["Tab", "Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await page.locator(".path-track > .to-ready[aria-current]:focus").waitFor();
});

test("a past session without a guide of its own shows a related simulation, and leads to its paper", async () => {
  const { source } = groupFile(3, ["Fast Paxos"]);
  const { page, call } = await openSession(sessionFrom(source.replaceAll("2099", "2019")), options);
  await stageOf(page).locator("svg.scene").first().waitFor();
  const head = await page.locator(".session-header").innerText();
  expect.soft(head).toMatch(/Read the paper[^]*comes from the guide to a related paper[^]*Your group discussed/);
  expect.soft(head).not.toMatch(/2019|your time|Lead the|calendar|Ask the group/);
  expect.soft((await currentPart(page).innerText()).trim()).toBe("Session");
  await page.locator(".path-forward", { hasText: "Next: Paper" }).click();
  await page.getByRole("button", { name: "Choose a PDF…" }).waitFor();
  await page.locator(".path-forward", { hasText: "Done reading" }).click();
  await page.getByRole("button", { name: /^Paper ?, done$/ }).waitFor();
  await call("discuss", {});
  await page.getByRole("region", { name: "Meeting" }).getByRole("button", { name: memberQuestion }).waitFor();
});
