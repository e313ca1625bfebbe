// "Paper": with and without a guide, and without the paper's PDF.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, followText, resumeRun, simulationBeside, takeControls } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { ledger } from "#test/support/papers/ledger";
import {
  besideText,
  highlighted,
  line,
  openContents,
  painted,
  playBeside,
  printed,
  select,
  sheet,
  textIsRead,
  useTool,
} from "../paper-parts";
import { openReadIt, pdfPath, sessionFrom, stating } from "../session-page";
import { world } from "#test/support/stand-in/vscode";
import { uriOf } from "#test/support/stand-in/window";
import { openRow, openSection } from "#test/e2e/path-bar";

const session = (plan: string) =>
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
    link: https://example.org/island.pdf
${plan}
---

## Words

<!-- key -->
| On the island | Today |
| --- | --- |
| ferry | message |

::: more Why do leases expire?
Because their holder may have drowned (§2.1).
:::
`);

const guided = session(`    plan:
      - read: "§1 Introduction"
        text: Start here.
      - read: "§2.1 Leases"
        text: "A lease is a lock that expires. [The ferry is slow.](beside:in-case-184) [Nowhere.](beside:not-in-this-edition)"
        lab: paxos/one-president
      - skim: "§2.4 Tides"
        text: Only in the journal.
      - read: "§7 Many Locks"
        text: Now there are many.
      - skip: "§ Related Work"`);

const goTo = async (page: Page, name: string) => (await openContents(page)).getByRole("button", { name }).click();
const forward = (page: Page, name: string) => page.locator(".path-bar").getByRole("button", { name });
const topOf = async (page: Page, text: string): Promise<number> => (await line(page, text).boundingBox())?.y ?? NaN;

/** Points at the first underlined word on screen, and returns the cards that are open. */
async function hoverFirstWord(page: Page): Promise<readonly string[]> {
  const [x = 0, y = 0] = await page.evaluate(() => {
    const boxes = [...document.querySelectorAll("[data-highlight=glossary-word] > div")].map((word) =>
      word.getBoundingClientRect(),
    );
    return boxes
      .filter(({ top }) => top > 40)
      .toSorted((a, b) => a.y - b.y)
      .flatMap((box) => [box.x + 4, box.y + 4]);
  });
  await page.mouse.move(x, y);
  return page.getByRole("tooltip").allTextContents();
}

test("the note follows the section, a figure plays beside one column, and highlights survive leaving", async () => {
  const { page, call, window, entry } = await openReadIt(guided, printed);
  const pane = besideText(page);
  await page.locator(".slices").first().waitFor();
  await eventually(() => hoverFirstWord(page)).toEqual(["Today: message"]);

  await step("finishing a section replaces a link's run with the next section's picture", async () => {
    await playBeside(page, { lab: "raft", scenario: "split-vote" });
    await pane.getByText("A split vote").first().waitFor();
    await forward(page, "Done with §1").click();
    await pane.getByText("One president passes a decree").waitFor();
  });
  await pane.getByText("A lease is a lock that expires.").waitFor();
  await eventually(() => topOf(page, "2.1 Leases")).toBeLessThan(120);
  await step("a `beside:` link is a remark on its sentence, or on its section if this edition lacks that", async () => {
    await pane.getByText("not found in this copy").waitFor();
    await page.locator(".sheets").evaluate((sheets) => sheets.scrollBy(0, 750));
    await pane.locator(".remark").getByText("The ferry is slow.").waitFor();
    await page.locator(".sheets").evaluate((sheets) => sheets.scrollBy(0, -750));
    await pane.getByText("A lease is a lock that expires.").waitFor();
  });
  await pane.getByRole("button", { name: "Pane options" }).click();
  await page.getByRole("menuitem", { name: "More on this section" }).click();
  await pane.getByText("may have drowned").waitFor();
  await pane.getByRole("button", { name: "Close", exact: true }).click();
  await takeControls(page);
  await simulationBeside(page).locator(".player.turn").waitFor();
  await sheet(page, 1).locator(".slices").waitFor();
  await followText(page);

  await select(page, "2.1 Leases");
  await call("compose", { kind: "question" });
  await page.keyboard.type("Whose clock?");
  await page.keyboard.press("Control+Enter");
  await step("beside a picture, a finished note stays in the text", async () => {
    await page.locator(".inline-notes .note").getByText("Whose clock?").waitFor();
    await (await openContents(page)).getByRole("button", { name: "2.1 Leases 1 note" }).waitFor();
    await page.keyboard.press("Escape");
  });
  await step("W gives the paper the whole width, and gives it back", async () => {
    await page.locator(".sheets").press("w");
    await pane.waitFor({ state: "detached" });
    await page.keyboard.press("w");
    await pane.locator("svg.scene").waitFor();
  });
  expect(await runAxe(page.mainFrame())).toEqual([]);
  await openRow(page, "question 1");
  await openSection(page, "2.1");
  await eventually(() => highlighted(page, "question")).toEqual(["2.1 Leases"]);
  await eventually(() => topOf(page, "2.1 Leases")).toBeLessThan(120);

  await goTo(page, "Related Work");
  await pane.getByText("Related Work Skip").waitFor();
  await page.locator(".sheets").evaluate((sheets) => sheets.scrollTo(0, 0));
  await pane.getByText("Start here.").waitFor();
  await useTool(page, "Whole pages");
  await page.locator(".section-extent").first().waitFor();
  await goTo(page, "Tides");
  await pane.getByText("This copy has no section that matches").waitFor();
  expect(await page.locator(".section-extent").count()).toBe(0);
  expect(window.services.paperProgress.pathIn(entry).done).toEqual(["read:island/1"]);
});

test("a rule's failure leads on to the proposals that would change the rule, without leaving the paper", async () => {
  const rule = {
    lab: "raft",
    id: "upToDate",
    title: "Election restriction",
    statement: "",
    phrase: "an entry of its own",
  };
  const { page } = await openReadIt(guided, ledger(), stating({ title: "Ledger", rules: [rule] }));
  const player = besideText(page).or(simulationBeside(page));
  await page.getByRole("switch", { name: "Rule: Election restriction" }).click();
  await player.getByRole("slider").press("End");
  await player.getByRole("button", { name: "Would this work?" }).click();
  await player.getByRole("heading", { name: /longer log/ }).waitFor();
  await player.getByRole("button", { name: "It breaks" }).click();
  await player.getByRole("heading", { name: "Right: it breaks." }).waitFor();
  await player.getByRole("slider").press("End");
  expect(await runAxe(page.mainFrame())).toEqual([]);
  await openSection(page, "2.1");
  await followText(page);
  await besideText(page).getByRole("button", { name: "Put the rule back" }).waitFor();
});

test("a rule's switch strikes its sentence through and plays the failure, and a step lights the rule it applies", async () => {
  const rule = { lab: "raft", id: "oneVote", title: "One vote per term", statement: "", phrase: "an entry of its own" };
  const { page } = await openReadIt(guided, ledger(), stating({ title: "Ledger", rules: [rule] }));
  const toggle = page.getByRole("switch", { name: "Rule: One vote per term" });
  const player = besideText(page);
  const sentence = [
    "A correction is an entry of its own, and it always identifies",
    "the entry that it corrects and the keeper who was mistaken.",
  ];
  await toggle.press("Space");
  await eventually(() => painted(page, "rule-off")).toEqual(sentence);
  await player.getByRole("heading", { name: "One vote per term" }).waitFor();
  await player.getByRole("slider").waitFor();
  expect(await toggle.isChecked()).toBe(false);
  await page.keyboard.press("Space");
  await eventually(() => painted(page, "rule-off")).toEqual([]);
  await playBeside(page, { lab: "raft", scenario: "split-vote" });
  await player.getByRole("slider").press("End");
  await player.getByRole("button", { name: "Replay" }).click();
  await eventually(() => painted(page, "rule-applied")).toEqual(sentence);
  await takeControls(page);
  const run = simulationBeside(page);

  // Neither a rule's switch nor finishing a section discards the reader's moves.
  const crashed = run.getByRole("button", { name: /^Node S4, down/ });
  await run.getByRole("button", { name: /^Node S4/ }).press("Shift+Enter");
  await page.getByRole("menuitem", { name: "Crash S4" }).click();
  await crashed.waitFor();
  await toggle.press("Space");
  await run.getByRole("button", { name: "Rules 1 off" }).waitFor();
  await eventually(() => painted(page, "rule-off")).toEqual(sentence);
  await forward(page, "Done with").click();
  await crashed.waitFor();
  await followText(page);
  await eventually(() => toggle.isChecked()).toBe(true);
  await resumeRun(page);
  await crashed.waitFor();
});

test("a rule that this edition lacks is marked in the list, and an opposite sentence's switch follows the sentence", async () => {
  const rules = [
    { lab: "raft", id: "oneVote", title: "One vote per term", statement: "", phrase: "at most one candidate" },
    {
      lab: "dynamo",
      id: "usual",
      title: "Strict quorums",
      statement: "",
      phrase: "an entry of its own",
      fit: "opposite",
      caveat: "The keepers chose this on purpose.",
    },
  ] as const;
  const { page } = await openReadIt(guided, ledger(), stating({ title: "Ledger", rules: [...rules] }));
  const toggle = page.locator(".rule-switch");
  const player = besideText(page);
  await useTool(page, "Rules…");
  await page.getByRole("menuitem", { name: "One vote per term Not found in this edition" }).click();
  await player.getByRole("heading", { name: "One vote per term" }).waitFor();
  expect(await painted(page, "rule-off")).toEqual([]);
  expect([await toggle.getAttribute("aria-label"), await toggle.isChecked()]).toEqual([
    "Without the rule: Strict quorums",
    false,
  ]);
  await toggle.click();
  await player.getByRole("slider").waitFor();
  await player.getByText("The keepers chose this on purpose.").waitFor();
  await eventually(() => toggle.isChecked()).toBe(true);
  await eventually(async () => (await painted(page, "rule-applied")).length).toBe(2);
  await toggle.click();
  await player.getByRole("heading", { name: /^Commentary on/ }).waitFor();
  expect([await toggle.isChecked(), await painted(page, "rule-off")]).toEqual([false, []]);
});

test("a paper without a guide gets a plan", async () => {
  const { page } = await openReadIt(session(""), printed);
  await forward(page, "Done with §1").waitFor();
  expect(await runAxe(page.mainFrame())).toEqual([]);
  await forward(page, "Done with §1").click();
  await eventually(() => topOf(page, "2 The Single Lock")).toBeLessThan(120);
});

async function startNote(page: Page, passage: string, text: string): Promise<void> {
  await textIsRead(page);
  await select(page, passage);
  await page.getByRole("button", { name: "Note", exact: true }).click();
  await page.locator(".note-editor textarea").fill(text);
}

test("leaving a step saves the open note and closes an empty one, but scrolling does neither", async () => {
  let isDiskFull = false;
  const { page, editor } = await openReadIt(guided, printed, {
    path: { isOpen: true, done: [], at: "read:island/7" },
    intercept: { changeNote: () => (isDiskFull ? Promise.reject(new Error("The disk is full.")) : undefined) },
  });
  await step("the paper opens at the step's section, and stays there after a look at the brief", async () => {
    await page.locator(".slices").first().waitFor();
    await eventually(() => topOf(page, "Many Locks")).toBeLessThan(120);
    await page.locator(".read-paper").getByText("Now there are many.").waitFor();
    for (const name of ["Notes", "Paper"]) await page.locator(".path-track").getByRole("button", { name }).click();
    await page.locator(".read-paper").getByText("Now there are many.").waitFor();
    await eventually(() => topOf(page, "Many Locks")).toBeLessThan(120);
  });
  await openSection(page, "1");
  await editor.settled();
  const editors = () => page.locator(".note-editor").count();
  await startNote(page, "1 Introduction", "By the button");
  await forward(page, "Done with §1").click();
  await eventually(editors).toBe(0);

  await startNote(page, "2.1 Leases", "");
  await goTo(page, "Many Locks");
  await eventually(editors).toBe(0);

  await editor.settled();
  await startNote(page, "Many Locks", "By the bar");
  await page.locator(".sheets").evaluate((sheets) => sheets.scrollTo(0, 0));
  await page.locator(".read-paper").getByText("Start here.").waitFor();
  expect(await editors()).toBe(1);
  await forward(page, "Notes").click();
  await page.locator(".read-paper").waitFor({ state: "detached" });
  for (const text of ["By the button", "By the bar"]) await page.locator(".path-body").getByText(text).waitFor();
  await openSection(page, "1");
  await editor.settled();
  isDiskFull = true;
  await step("a note that cannot be saved on leaving says so, and keeps its text", async () => {
    await startNote(page, "1 Introduction", "Who rows?");
    await forward(page, "Done with §1").click();
    await page.getByRole("alert").getByText("The disk is full.").waitFor();
    await forward(page, "Notes").click();
    await page.getByRole("status").getByText("The disk is full.").waitFor();
    await openSection(page, "1");
    expect(await page.locator(".note-editor textarea").inputValue()).toBe("Who rows?");
  });
});

test("a paper that the reader lacks has its plan, with their notes on its sections", async () => {
  const { page, editor, window, entry, storedNotes } = await openReadIt(guided, undefined, {
    intercept: { download: () => ({ failure: { said: "This link leads to a web page.", remedy: "browse" } }) },
    files: { "/downloads/island.pdf": printed },
    notes: [
      {
        id: "n-1",
        kind: "note",
        done: false,
        target: { session: "own" },
        answers: "read:island/1",
        created: "",
        modified: "",
        body: "On §1, Introduction:\n\nWho rows?",
      },
    ],
  });
  await page.locator(".paper-plan").getByText("A lease is a lock that expires.").waitFor();
  await page.locator(".section-notes").getByText("Who rows?").waitFor({ state: "attached" });
  const field = page.getByRole("textbox", { name: "My notes on §1" });
  expect(await field.inputValue()).toBe("Who rows?");
  await field.fill("Who steers?");
  await field.press("Control+Enter");
  await eventually(async () => (await storedNotes()).map(({ body }) => body)).toEqual([
    "On §1, Introduction:\n\nWho steers?",
  ]);
  await step("after a failed download, the first button leads to the browser and then to the saved file", async () => {
    const first = page.locator(".read-get .primary");
    for (const label of ["Get the paper", "Open in the browser"]) await first.getByText(label).click();
    await eventually(() => first.textContent()).toBe("Choose a PDF…");
    expect(await page.locator(".read-get [role=alert]").textContent()).toBe("This link leads to a web page.");
  });
  await step("a PDF without the reading's title opens with a notice, until the right one is chosen", async () => {
    const retitled = island.map((block) => (block.kind === "title" ? { ...block, text: "Counting Sheep" } : block));
    editor.disk.put(pdfPath, makePdf(setPaper(retitled, journal)));
    await window.act(({ paperFiles }) => paperFiles.attach(entry, "island", uriOf(pdfPath)));
    world.answer = () => "/downloads/island.pdf";
    const notice = page.getByText("This looks like “Counting Sheep”");
    await textIsRead(page);
    expect(await notice.count()).toBe(1);
    await page.getByRole("button", { name: "Choose another PDF…" }).click();
    await line(page, "The Lock Service").waitFor();
    await textIsRead(page);
    expect(await notice.count()).toBe(0);
  });
  await page.locator(".to-ready").click();
  await eventually(() => page.locator(".brief-entry .note-body").innerText()).toBe("Who steers?");
});
