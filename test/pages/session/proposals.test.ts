// "Would this work?" in "Discussion" and in the meeting.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { findLab } from "#simulations/index";
import { outlineSteps } from "#reading/path/outline";
import { eventually } from "#test/e2e/panels";
import { complaints, runAxe } from "#test/editor/axe";
import { takePicture } from "#test/editor/picture";
import { wear } from "../player/colours";
import { openSession, type SessionOptions, shippedSessions } from "../session-page";

const raft = shippedSessions.find(({ session }) => session.id === "raft")!;
const proposal = (id: string) => findLab("raft")!.proposals.find((each) => each.id === id)!;

async function open(options: SessionOptions) {
  const opened = await openSession(raft, {
    viewport: { width: 1392, height: 812 },
    ...options,
  });
  await wear(opened.page, "Dark Modern");
  return opened;
}

async function expectAccessible(page: Page, within: string, name: string): Promise<void> {
  await takePicture(page, `proposal-${name}`);
  expect(complaints(await runAxe(page, { within }))).toEqual([]);
}

test("hides each answer until the reader has guessed, then plays the run or says what was searched", async () => {
  const steps = outlineSteps(raft.session);
  const step = steps.find((each) => "proposals" in each)!;
  const { page, storedNotes } = await open({
    path: { isOpen: true, at: step.id, done: [] },
  });
  const path = page.locator("#path");
  const press = (name: string) => path.getByRole("button", { name }).first().click();
  await press("Try it first");
  await path.locator(".player.turn").waitFor();
  await press("Stop trying");
  const judge = async (id: string, guess: string): Promise<void> => {
    await path.getByText(proposal(id).instead).waitFor();
    expect(await path.innerHTML()).not.toContain(proposal(id).reason);
    if (id === "termFirst") await expectAccessible(page, "#path", "question");
    await press(guess);
    await path.getByText(proposal(id).reason).first().waitFor();
  };

  await judge("termFirst", "It works");
  await path.getByRole("heading", { name: "Not quite: it breaks." }).waitFor();
  await path.getByRole("slider").press("End");
  await eventually(() => path.locator(".stage-picture").getAttribute("data-step")).toBe(
    String(proposal("termFirst").result!.run!.steps.length),
  );
  await path.getByRole("checkbox", { name: "bring this up" }).check();
  await eventually(async () => (await storedNotes()).map(({ body }) => body).join()).toContain(
    proposal("termFirst").text,
  );
  await expectAccessible(page, "#path", "breaks");

  await press("Another one");
  await judge("keepCandidacy", "It works");
  await path.getByRole("heading", { name: /^Right: it works/ }).waitFor();
  await path.getByText("What was searched").click();
  await path.getByText("The search was bounded").waitFor();

  await press("Another one");
  await judge("freshTerm", "It breaks");
  await path.getByText("What was searched").click();
  await press("Search again");
  await path.getByText(/Searched on this machine in/).waitFor();
  await path.getByRole("heading", { name: "Not quite: it gets stuck." }).waitFor();
  await path.getByRole("button", { name: "Next question" }).waitFor();
});

test("a show of hands starts with a proposal that the guide has not given away, and ends in the minutes", async () => {
  const { page, call } = await open({});
  await call("discuss", { point: "hands.raft" });
  const meeting = page.getByRole("region", { name: "Meeting" });
  const press = (name: string) => meeting.getByRole("button", { name }).click();
  const minutes = meeting.getByRole("textbox", { name: "Minutes of this stop" });
  const { text, reason } = proposal("keepVote");
  await meeting.getByRole("heading", { name: text }).waitFor();
  await page.keyboard.type("2 1 0\n");
  await press("It gets stuck");
  await page.keyboard.type("1 doubt\n");
  await expectAccessible(page, ".meeting", "hands");
  await press("Try to break it together");
  await meeting.locator(".player.turn").waitFor();
  expect(await meeting.innerHTML()).not.toContain(reason);
  await press("Reveal");
  await press("Edit");
  await eventually(() => minutes.inputValue()).toBe(
    `- 1 doubt\n- “${text}” Hands: 2 for “it works”, 1 for “it breaks”, 1 for “it gets stuck”. It breaks. ${reason}`,
  );
  await meeting.getByRole("slider").press("End");
  await expectAccessible(page, ".meeting", "hands-verdict");
  await press("Another one");
  await meeting.getByRole("button", { name: /^0 It works/ }).waitFor();
});

test("looking through a show of hands without a count writes no minutes", async () => {
  const { page, call } = await open({});
  await call("discuss", { point: "hands.raft" });
  const meeting = page.getByRole("region", { name: "Meeting" });
  await meeting.getByRole("button", { name: "Reveal" }).click();
  await meeting.getByText(proposal("keepVote").reason).first().waitFor();
  await page.keyboard.type("A remark\n");
  await meeting.getByRole("button", { name: "Edit" }).click();
  expect(await meeting.getByRole("textbox", { name: "Minutes of this stop" }).inputValue()).toBe("- A remark");
});
