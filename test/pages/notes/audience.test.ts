// A note says who can read it while it is written and afterwards, and its editor helps with formulas and lists.
import { expect, test } from "vitest";
import { step } from "#test/editor/step";
import { home, uriOf } from "#test/support/stand-in/window";
import { findings } from "../findings";
import { openSession, sessionFrom } from "../session-page";
import { mark, words } from "./marked-words";
import { openPart, openRow } from "#test/e2e/path-bar";

const session = sessionFrom(
  `---\nid: own\nnumber: 1\ntitle: Words\nwhen: soon\n---\n\n## Spelling\n\n${words.join(" ")}\n`,
);

test("a note is written for an audience, and moves to the other", async () => {
  const { page, editor } = await openSession(session, {
    viewport: { width: 508, height: 720 },
    arrange: ({ library }) => library.noteFolders.setSharing(uriOf("/club"), { isShared: true, member: "ada" }),
  });
  editor.disk.put(
    "/club/sessions/club/season.md",
    "---\nid: club\ntitle: Club\naudience: public\npublish: [notes]\n---\n",
  );
  await editor.settled();
  const holders = (): readonly string[] =>
    [home, "/club"].filter((folder) => Object.values(editor.disk.textsUnder(folder)).join().includes("racks fail"));
  const field = page.locator(".note-editor > textarea");
  const card = page.locator(".note");

  await step("the editor previews a formula whole, and continues a list", async () => {
    await mark(page, { first: 1, last: 3 }, "Note");
    await field.fill("## My take\n$$\\sum_{i=5}^{14} \\binom{14}{i} p^i (1-p)^{14-i}$$\n- If racks fail alone.");
    await page.keyboard.type("\nOr not.");
    expect(await field.inputValue()).toMatch(/alone\.\n- Or not\.$/);
    await page.locator(".formula-preview math").waitFor();
    expect(await page.locator(".formula-preview > div").evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  });

  await step("it names the website before saving, and a tag overrides the switch", async () => {
    const notice = page.locator(".audience-notice");
    expect(await notice.textContent()).toContain("public website");
    expect(await findings(page, "note editor", { within: ".note-editor" })).toEqual([]);
    const text = await field.inputValue();
    await field.fill(`${text} #private`);
    expect(await page.getByRole("radio", { name: "Group" }).isDisabled()).toBe(true);
    expect(await field.evaluate((area) => getComputedStyle(area).backgroundImage)).toContain("gradient");
    await field.fill(text);
    await page.getByRole("radio", { name: "Only me" }).check();
    expect(await notice.textContent()).toContain("The group cannot read it");
    await page.getByRole("button", { name: "Done", exact: true }).click();
    await editor.settled();
    expect(holders()).toEqual([home]);
    expect(Object.values(editor.disk.textsUnder(home)).join()).toContain("\n### My take\n");
  });

  await step("the card's menu shares it, and Undo takes it back", async () => {
    await card.getByRole("button", { name: "Who can read this: Only me" }).click();
    await page.getByRole("menuitem", { name: "Group, and its public website" }).click();
    await editor.settled();
    expect([holders(), await card.locator(".note-audience").textContent()]).toEqual([["/club"], "Group"]);
    expect(await findings(page, "shared note", { within: ".note" })).toEqual([]);
    await page.keyboard.press("Control+z");
    await editor.settled();
    expect(holders()).toEqual([home]);
  });
});

test("an answer and a summary are not saved for the group on the way to their switch", async () => {
  const fields =
    "readings: [{ id: r, role: primary, kind: paper, title: Tides, authors: [] }]\ncheck: [{ ask: Why?, answer: Because. }]";
  const { page, editor } = await openSession(
    sessionFrom(`---\nid: own\nnumber: 1\ntitle: Words\nwhen: soon\n${fields}\n---\n`),
    {
      viewport: { width: 1008, height: 720 },
      arrange: ({ library }) => library.noteFolders.setSharing(uriOf("/club"), { isShared: true, member: "ada" }),
    },
  );
  await openPart(page, "Discussion");
  await openRow(page, "question 1");
  await page.locator(".writing-card > textarea").fill("A wild guess");
  await page.getByRole("radio", { name: "Only me" }).check();
  await openPart(page, "Notes");
  const summary = page.getByRole("region", { name: "Summary" });
  await summary.getByRole("textbox").fill("Unfinished");
  await page.evaluate(() => dispatchEvent(new Event("blur")));
  await summary.getByRole("textbox").fill("Sound.\n\nBut dull. #private");
  expect(await summary.locator(".audience-notice").textContent()).toContain("leave all of this out");
  await summary.getByRole("button", { name: "Done" }).click();
  await editor.settled();
  expect([await summary.locator(".note-lock").count(), await summary.locator("[data-private]").count()]).toEqual([
    1, 1,
  ]);
  expect(editor.disk.requests.filter((request) => request.startsWith("write /club/notes"))).toEqual([]);
  expect(Object.values(editor.disk.textsUnder(home)).join()).toMatch(/But dull[^]*A wild guess/);
});
