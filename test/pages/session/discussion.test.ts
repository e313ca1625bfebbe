// "Discussion", "Notes" and the path's forward button.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import type { ExportedNotebook } from "#reading/export/export-notebook";
import { outlineSteps } from "#reading/path/outline";
import type { Note } from "#programs/wire/note";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { wear } from "../player/colours";
import { groupFile, groupSessions } from "#test/programs/host/fixtures/group-sessions";
import { storySource } from "#test/reading/scenes/scene-sources";
import { lighthouseText, noteOf, onPassage, otherPoint } from "../lighthouse";
import { findings } from "../findings";
import { slipway, slipwayAbstract } from "#test/support/papers/slipway";
import {
  openReadIt,
  openSession,
  sessionFrom,
  type SessionOptions,
  shippedSessions,
  type TestSession,
} from "../session-page";
import { exportNotes, openPart, openRow } from "#test/e2e/path-bar";
import { movedFiles } from "#test/programs/site/moved-files";

/** Opens a session at the first step of a kind, with every earlier step done. */
async function openAt(entry: TestSession, part: string, options: SessionOptions = {}) {
  const steps = outlineSteps(entry.session);
  const index = steps.findIndex((step) => step.part === part);
  const session = await openSession(entry, {
    viewport: { width: 1392, height: 812 },
    path: { isOpen: true, at: steps[index]?.id, done: steps.slice(0, index).map(({ id }) => id) },
    prepare: (opened) => opened.emulateMedia({ reducedMotion: "reduce" }),
    guides: "all",
    ...options,
  });
  const { page } = session;
  await wear(page, "Dark Modern");
  const button = (name: string | RegExp) => page.locator("#path").getByRole("button", { name }).first();
  const field = (name: string) => page.locator("#path").getByRole("textbox", { name });
  return { ...session, button, field };
}

async function expectAccessible(page: Page, name: string): Promise<void> {
  expect.soft(await findings(page, name, { within: "#path" })).toEqual([]);
}

const noteOn = (id: string, kind: Note["kind"], body: string, quotation: string): Note => ({
  id,
  kind,
  body,
  done: false,
  target: { session: "s1" },
  citation: { reading: "r1", page: "1", quotation },
  created: "",
  modified: "",
});

const f4 = shippedSessions.find(({ session }) => session.readings[0]?.title.startsWith("f4"))!;
const file = groupFile(1, ["f4: Facebook's Warm BLOB Storage System"]);
/** With the steps that it borrows from the guide. */
const club = { ...sessionFrom(file.source), session: groupSessions([file])[0]!.session };

test("our answers wait for the reader's, on the same page as the group's points", async () => {
  let slow = Promise.resolve();
  const { page, button, field, storedNotes } = await openAt(sessionFrom(storySource), "check", {
    intercept: { changeNote: () => slow },
  });
  await step("a question shows its answer without waiting for its one save, or without an answer", async () => {
    let release = (): void => {};
    slow = new Promise<void>((resolve) => (release = resolve));
    const comparison = page.getByText("Our answer", { exact: true });
    await field("My answer").fill("To ask, <b>if</b> anybody knows.");
    expect.soft(await comparison.count()).toBe(0);
    await page.keyboard.press("Control+Enter");
    await comparison.waitFor();
    await button("Next question").click();
    await openRow(page, "question 1, done");
    await field("My answer").fill("To ask, <b>if</b> anybody has voted.");
    await button("Next question").click();
    await button("Show our answer").click();
    release();
    await expectAccessible(page, "a question");
  });
  await step("the selected point has our view in the pane, and takes the reader's note", async () => {
    await page.getByRole("heading", { name: "What the group discussed" }).waitFor();
    await openRow(page, "point 1");
    const views = [await page.locator(".beside").innerText()];
    while (await button("Next point").isVisible()) {
      await button("Next point").press("Enter");
      if (await button("Show our view").isVisible()) await button("Show our view").click();
      views.push(await page.locator(".beside").innerText());
    }
    for (const text of ["The others bail.", "the ferry waits for it"])
      expect(views.filter((view) => view.includes(text))).toHaveLength(1);
    const point = page.locator(".think-point", { hasText: "How large is a boat?" });
    await point.getByText("How large is a boat?").click();
    await point.getByRole("button", { name: "Add note" }).click();
    await page.keyboard.type("Small.");
    await page.keyboard.press("Control+Enter");
    await point.getByRole("checkbox", { name: "bring this up" }).check();
    await page.locator(".beside").getByText("It holds three.").waitFor();
    expect(await page.locator(".beside-picture > *").count(), "a point without a run has no picture").toBe(0);
    const [pane, words] = await Promise.all([".beside", ".beside-words"].map((at) => page.locator(at).boundingBox()));
    expect(words!.height / pane!.height, "so its answer has the pane").toBeGreaterThan(0.9);
    await expectAccessible(page, "the discussion");
  });
  await openPart(page, "Notes");
  await page.locator(".brief-mine").getByText("To ask, <b>if</b> anybody has voted.").waitFor();
  await page.locator("section", { hasText: /^My questionsMy view · How large/ }).waitFor();
  await page.locator(".brief section", { hasText: /^On the discussionGo to How large.*Small\./ }).waitFor();
  await eventually(async () => (await storedNotes()).map(({ body }) => body.split("\n\n").at(-1)).toSorted()).toEqual([
    "How large is a boat?",
    "Small.",
    "To ask, <b>if</b> anybody has voted.",
  ]);
  await button(/^Discussion ?, done/).waitFor();
  await button("Go to").click();
  await page.locator(".think-point[aria-current]", { hasText: "How large is a boat?" }).waitFor();
});

test("links, notes and search results in the guide's former discussion select their point", async () => {
  const text = lighthouseText
    .replace("## Discussion\n", "## Discussion\n\nWe met on the pier.\n")
    .replace("keeper knows the hour.\n:::", "keeper knows the hour.[^log]\n\n[^log]: The log of 1902.\n:::");
  const { page, call, editor } = await openSession(sessionFrom(text), {
    notes: [noteOf("n-1", "Which hour?", onPassage("So that the next keeper knows"))],
  });
  expect(await page.locator("#section-discussion").isVisible()).toBe(false);
  const block = Number(await page.locator(".point .claim").last().getAttribute("data-block"));
  const selected = page.locator(".think-point[aria-current]");
  for (const [go, words] of [
    [() => call("reveal", { anchor: otherPoint }), "Who trims the wick?"],
    [() => call("reveal", { anchor: "section-discussion" }), "Why keep a ledger?"],
    [() => call("showWords", { block, words: ["wick"] }), "Who trims the wick?"],
    [() => call("showNote", { id: "n-1" }), "Which hour?"],
  ] as const) {
    await go();
    await selected.getByText(words).waitFor();
    await call("travel", { direction: "back" });
    await page.locator(".to-guide[aria-current]").waitFor();
  }
  await openRow(page, "point 1");
  await page.locator("#path").getByText("We met on the pier.").waitFor();
  await selected.getByText("The log of 1902.", { exact: true }).waitFor();
  await step("a command's own point wins over the selected one, which outlasts other parts and a reload", async () => {
    await call("compose", { kind: "note", point: otherPoint });
    await page.locator(`[data-slot-point="${otherPoint}"] textarea`).press("Escape");
    await openRow(page, "point 2");
    for (const part of ["ready", "check"] as const) await call("showPart", { part });
    await editor.settled();
    await page.reload();
    await selected.getByText("Who trims the wick?").waitFor();
  });
});

test("a private summary is not printed, and the export has its picture while the pane shows a run", async () => {
  const exported = new Array<ExportedNotebook>();
  const { page, call, field } = await openAt(f4, "ready", {
    intercept: { exportNotebook: (brief) => exported.push(brief) },
  });
  await call("playBeside", { lab: "raft" });
  await field("Summary").fill("Like our outage. #private");
  await field("Summary").press("Control+Enter");
  const summary = page.locator(".paper-summary .note-body");
  await summary.waitFor();
  await page.locator(".brief-printed svg").first().waitFor({ state: "attached" });
  await exportNotes(page);
  await eventually(() => exported[0]?.svg).toContain("Datacentre");
  expect(JSON.stringify(exported)).not.toContain("our outage");
  await page.emulateMedia({ media: "print" });
  expect([await summary.isVisible(), await page.locator(".brief-printed").isVisible()]).toEqual([false, true]);
});

test("the brief sends a question with its passage, and exports all but private notes", async () => {
  const sent = new Array<unknown>();
  const exported = new Array<ExportedNotebook>();
  const { page, button, field, storedNotes } = await openAt(club, "ready", {
    drafts: [
      { id: "c", at: 1, replaces: [], draft: { type: "answer", key: "check:gone", text: "An answer", base: "" } },
      { id: "d", at: 1, replaces: [], draft: { type: "answer", key: "n-gone", text: "Half an ans", base: "" } },
    ],
    notes: [
      noteOn("n-1", "question", "Who backs up the key database?", "The keys live in a separate database."),
      noteOn("n-3", "note", "Like our outage. #private", "A slow host and a dead host look the same."),
    ],
    arrange: ({ notes }) => {
      const { citation, ...note } = noteOn(
        "n-2",
        "note",
        "So a failure costs ten seeks.",
        "Only the requested range is decoded.",
      );
      return notes.addTo(f4, notes.index.destinationOf(f4), [
        { ...note, citation: { ...citation!, reading: f4.session.readings[0]!.id } },
      ]);
    },
    intercept: {
      group: () => ({ name: "Tuesday Papers", ask: "club@example.org", canAddToAgenda: false, member: "Noor" }),
      sendQuestion: (question) =>
        sent.push(question) === 1 ? Promise.reject(new Error("No mail program.")) : { outcome: "Send the email." },
      exportNotebook: (brief) => exported.push(brief),
    },
  });
  await step("the brief offers the drafts of questions that have been deleted", async () => {
    for (const count of [2, 1]) {
      await eventually(() => page.locator(".draft-form").count()).toBe(count);
      await button("Keep as a note").click();
    }
    await page.getByText("Unsaved drafts").waitFor({ state: "hidden" });
    expect((await storedNotes()).map(({ body }) => body).slice(-2)).toEqual(["An answer", "Half an ans"]);
  });
  await button("Ask the group").first().click();
  await field("Ask Tuesday Papers").fill("Who backs it up?");
  await page.getByRole("heading", { name: "What to remember" }).waitFor();
  await expectAccessible(page, "brief");
  await button("Send by email").click();
  await page.getByRole("alert").getByText("No mail program.").waitFor();
  await page.keyboard.press("Control+Enter");
  await page.getByText("Email drafted").waitFor();
  expect(sent[1]).toEqual({
    route: "message",
    text: "Who backs it up? (p. 1)",
    by: "Noor",
    passage: "The keys live in a separate database.",
  });
  expect([exported, await page.locator(":focus").textContent()]).toEqual([[], "Ask again"]);
  await page.getByText("leaves out 1 private note").waitFor();
  await exportNotes(page);
  await eventually(() => JSON.stringify(exported)).toMatch(/My questions.*key database.*ten seeks.*What to remember/);
  expect(JSON.stringify(exported)).not.toMatch(/outage|slow host|larger zone/);
});

test("without a guide, each check has its own part of the paper, and the brief gives everything back", async () => {
  const entry = sessionFrom(
    "---\nid: s1\nnumber: 1\ntitle: Slipway\nreadings: [{ id: r1, role: primary, kind: paper, title: Slipway }]\n---\n",
  );
  const planned: unknown[] = [];
  const notes = [
    noteOn("n-1", "question", "Is this fair?", "compares the latency of Slipway"),
    noteOn("n-2", "highlight", "", "A move has three stages"),
  ];
  const { page } = await openReadIt(entry, slipway(), {
    notes,
    path: { isOpen: true, done: [], at: outlineSteps(entry.session)[1]?.id },
    intercept: { group: () => ({ canAddToAgenda: false, member: "" }), run: (paper) => planned.push(paper) },
  });
  await wear(page, "Dark Modern");
  for (const [beside, answer] of [
    [slipwayAbstract, "Moves block writes."],
    [/^What the authors say.*A relay.*highlighted“A move has three stages”$/, "Relay them."],
    [/^Figures in.*highlighted“compares the latency of Slipway”$/, "Only one shard."],
  ] as const) {
    await page.locator(".beside", { hasText: beside }).waitFor();
    await page.getByRole("textbox", { name: "My answer" }).fill(answer);
    if (answer === "Only one shard.") {
      await page.locator(".beside").getByRole("img", { name: "Figure 2" }).waitFor();
      await page.getByRole("checkbox", { name: "bring this up" }).check();
    }
    await page.getByRole("button", { name: /^Next/ }).click();
  }
  await eventually(() => page.locator(".brief").textContent()).toMatch(
    /My questions§3, p\. 1 “compares.*Is this fair.*Still unsure.*Only one shard.*On the paper§2.*“A move.*On the discussion.*Moves block.*Relay them.*without a pause/s,
  );
  await expectAccessible(page, "brief-no-guide");
  await page.getByRole("button", { name: "Read this with a group" }).click();
  await eventually(() => planned).toEqual([{ command: "newSession", reading: "r1" }]);
});

test("questions for the group are not lost while earlier ones are saved", async () => {
  let slow = Promise.resolve();
  let release = (): void => {};
  const { page, call, editor, button, field, sent } = await openAt(club, "discuss", {
    intercept: {
      group: () => ({ name: "Tuesday Papers", canAddToAgenda: true, member: "Noor" }),
      changeNote: () => slow,
      syncMinutes: async () => slow.then(() => ({ minutes: {} })),
    },
  });
  const delaySaves = (): void => void (slow = new Promise<void>((resolve) => (release = resolve)));
  await step("a member who clears their name asks anonymously", async () => {
    await button("Ask the group").click();
    await field("Ask Tuesday Papers").fill("Why?");
    await field("Your name (optional)").clear();
    await button("Add to the agenda").click();
    await eventually(() => sent("sendQuestion")).toMatchObject([{ text: "Why?", by: "" }]);
  });
  await editor.settled();
  delaySaves();
  await step("a second question can be begun while the first is still being saved", async () => {
    await button("Ask the group").click();
    await field("Ask Tuesday Papers").fill("How?");
    await button("Add to the agenda").click();
    await field("Ask Tuesday Papers").waitFor({ state: "detached" });
    await button("Ask the group").click();
    expect(await field("Ask Tuesday Papers").inputValue()).toBe("");
  });
  release();
  await editor.settled();
  delaySaves();
  await step("in a meeting, a question that is typed while the last one is being saved is kept", async () => {
    await call("discuss", {});
    const line = page.getByRole("region", { name: "Meeting" }).getByRole("textbox");
    await line.pressSequentially("@Mei When?\nAnd then?");
    release();
    await editor.settled();
    expect(await line.inputValue()).toBe("And then?");
    await page.getByRole("button", { name: "Mei asks When?" }).waitFor();
  });
});

test("a question's run waits at its moment, and a point's run is beside its answer", async () => {
  const source = `---
id: own
number: 1
title: Pictures
when: soon
readings: []
check:
  - ask: "S1 crashes before hearing back. Can the entry be lost?"
    answer: "No."
    lab: raft/succession#stored
    play: "wait; fault: crash S1; until: 3"
    caption: "S2 has stored it."
groups: [{ id: ours, title: Ours }]
---

## Discussion

::: point own.ours.1
What can go wrong with an empty disk?

It can vote twice.

[Try it: two leaders at once](lab:raft/disk-lost#two-leaders)
:::

::: point own.ours.2
Did the island help?

Less than [the servers](lab:paxos/one-leader) did.

\`\`\`figure
name: island
caption: The Chamber
\`\`\`
:::
`;
  const { page, button } = await openAt(sessionFrom(source), "check", { viewport: { width: 1280, height: 720 } });
  const side = page.locator(".beside");
  const stepShown = async () => Number(await side.locator(".stage-picture").getAttribute("data-step"));
  await step("a run that waits plays on after the answer", async () => {
    await side.locator(".stage-caption").getByText("S1 crashes").waitFor();
    expect(await side.innerText()).toMatch(/^S2 has stored it/);
    const waitsAt = await stepShown();
    await button("Show our answer").click();
    await eventually(stepShown).toBe(waitsAt + 3);
    expect(await side.innerText()).not.toContain("S2 has stored it");
  });
  await step("a point's link gives its run a headline", async () => {
    await openRow(page, "point 1");
    await side.getByText("Two leaders at once", { exact: true }).waitFor();
    await side.locator("svg.scene").waitFor();
  });
  await step("a point's drawing is its picture, although the answer links to a run", async () => {
    await openRow(page, "point 2");
    await side.getByText("The Chamber", { exact: true }).waitFor();
    await side.locator(".stage-picture svg").waitFor();
    expect(await side.locator("svg.scene, .discussion-view svg").count()).toBe(0);
  });
});

test("private questions are shaded", async () => {
  const source = `---
id: own
number: 1
title: Locks
when: soon
groups: [{ id: g, title: Ours }]
readings: [{ id: locks, role: primary, kind: paper, title: Locks, authors: [Nobody] }]
check: [{ id: "mine #private", ask: "Is it sound?", answer: Hardly. }]
---

::: point own.g.1
Who holds the lock?
:::

::: point own.g.2
Who is leaving? #private
:::

::: point own.g.3 under=own.g.2
And when?
:::
`;
  const [shown, moved] = movedFiles({ fileName: "1-own.md", source });
  const files = { [`/club/sessions/club/${moved!.fileName}`]: moved!.source };
  const { page } = await openAt(sessionFrom(shown!.source), "check", { guides: "none", files });
  const hatched = (selector: string) =>
    page
      .locator(selector)
      .evaluateAll((all) => all.map((each) => getComputedStyle(each).backgroundImage.includes("gradient")));
  await eventually(() => hatched("#think-question-1")).toEqual([true]);
  await eventually(() => hatched(".think-point > .think-claim > p")).toEqual([false, true, true]);
});

test("New Note on a borrowed guide's point writes on that point", async () => {
  const { page, call, storedNotes } = await openAt(club, "discuss");
  await openRow(page, "point 2");
  const claim = await page.locator("#think-point-2").innerText();
  // The second command finds the card that the first has opened.
  for (const words of ["Only for ", "warm data."]) {
    await page.getByRole("button", { name: "point 2", exact: true }).focus();
    await call("compose", { kind: "note" });
    await page.locator("textarea:focus").waitFor();
    expect(await page.locator(".think-point[aria-current] textarea:focus").count()).toBe(1);
    await page.keyboard.type(words);
  }
  await openPart(page, "Notes");
  await eventually(async () => (await storedNotes()).map(({ body }) => body.split("\n\n"))).toEqual([
    [expect.stringContaining(claim), "Only for warm data."],
  ]);
});

test("a group's unfolded discussion is only under Discussion, with its links and earlier highlights", async () => {
  const source = `---
id: own
number: 1
title: Locks
when: soon
readings: []
groups: [{ id: g, title: Ours }, { id: late, title: Late }]
---

## Discussion

We met on the pier.

::: point own.g.1
Who holds [the lock](https://example.org/lock)?

Whoever asked for it first.
:::

## Minutes

Nobody objected.

## More questions

::: point own.late.1
And who frees it?
:::
`;
  const { page, call } = await openSession(sessionFrom(source), {
    notes: [noteOf("n-1", "", { kind: "highlight", ...onPassage("asked for it first") })],
  });
  const text = await page.locator(".body").innerText();
  expect(text).not.toMatch(/Discussion|pier|Ours|Who holds|More questions|frees/);
  expect(text).toMatch(/Lead the meeting.*Nobody objected/s);
  await openRow(page, "point 1");
  const selected = page.locator(".think-point[aria-current]");
  await page.locator("#path").getByText("We met on the pier.").waitFor();
  await selected.getByRole("link", { name: "the lock" }).waitFor();
  await selected.locator("[data-note=n-1]").getByText("asked for it first").waitFor();
  await step("a point and our view of it can be highlighted", async () => {
    const visible = () =>
      page.evaluate(() =>
        [...(CSS.highlights.get("note-highlight") ?? [])]
          .filter(({ startContainer }) => startContainer.parentElement?.checkVisibility())
          .map(({ startContainer, startOffset, endOffset }) => startContainer.nodeValue?.slice(startOffset, endOffset))
          .toSorted(),
      );
    await expect.poll(visible).toEqual(["asked for it first"]);
    for (const text of [".think-claim > p", ".discussion-view p"]) {
      await selected.locator(text).dblclick({ position: { x: 8, y: 8 } });
      await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Highlight" }).click();
    }
    await expect.poll(visible).toEqual(["Who", "Whoever", "asked for it first"]);
    await openRow(page, "point 2");
    await expect.poll(visible).toEqual(["Who"]);
    await openPart(page, "Notes");
    await openRow(page, "point 1");
    await expect.poll(visible).toEqual(["Who", "Whoever", "asked for it first"]);
    expect(await selected.locator("[data-note]").count()).toBe(3);
  });
  await step("the page follows what an author adds, to either screen", async () => {
    await call("follow", { anchor: "section-minutes" });
    await page.getByText("Nobody objected.").waitFor();
    await call("follow", { anchor: "own.late.1" });
    await selected.getByText("And who frees it?").waitFor();
  });
});

test("the discussion follows the wheel without taking the focus, and its contents lead to a topic", async () => {
  const { page, button, window, entry } = await openAt(f4, "discuss");
  const place = () => window.services.paperProgress.pathIn(entry).at;
  const start = place();
  const current = page.locator(".think-row[aria-current]");
  await current.hover();
  await page.mouse.wheel(0, 150 + (await page.locator(".discussion-arguments").boundingBox())!.height);
  await page.getByRole("heading", { name: "Our view on point 2" }).waitFor();
  const question = page.locator(".think-question").first();
  const top = async () => (await question.boundingBox())!.y;
  await page.mouse.wheel(0, (await top()) - 60);
  await question.and(current).waitFor();
  expect(await top()).toBeCloseTo(60, -1);
  expect(await page.locator("textarea:focus").count()).toBe(0);
  expect(place(), "a glance does not move the reader's place").toBe(start);
  await question.locator(".discussion-own").click();
  await eventually(place).not.toBe(start);
  await button("Contents: Check yourself").click();
  await page.getByRole("menuitem").first().click();
  await page.getByRole("heading", { name: "Our view on point 1" }).waitFor();
  // The row comes into view a frame after it opens, and that would cut short a scroll that had already begun.
  await eventually(async () => (await current.boundingBox())!.y).toBeGreaterThanOrEqual(0);
  await button(/^point 1$/).press("PageDown");
  await current.locator("button:focus").filter({ hasNotText: /^1$/ }).waitFor();
});

test("the tools stay put from tab to tab", async () => {
  const { page } = await openAt(f4, "discuss", { viewport: { width: 1010, height: 700 } });
  const positions: number[] = [];
  for (const [part, bar] of [
    ["Guide", ".page-bar"],
    ["Paper", ".paper-plan"],
    ["Discussion", ".discussion"],
    ["Notes", ".brief"],
  ] as const) {
    await openPart(page, part);
    positions.push((await page.locator(bar).getByRole("button", { name: "Write a note" }).boundingBox())!.x);
    expect(await page.locator(bar).getByRole("button", { name: "More tools" }).count(), part).toBe(0);
  }
  expect(Math.max(...positions) - Math.min(...positions), positions.join()).toBeLessThan(2);
});

test("without its PDF, a paper has the same tools", async () => {
  const { page } = await openAt(f4, "discuss", { viewport: { width: 1010, height: 700 } });
  await openPart(page, "Paper");
  const plan = page.locator(".paper-plan");
  const section = plan.locator("[data-section='6']");
  const heading = (await section.locator("h3").innerText()).replace("✓", "").trim();
  await plan.getByRole("button", { name: "Contents: Reading plan" }).click();
  await page.getByRole("menuitem").nth(6).click();
  await plan.getByRole("button", { name: `Contents: ${heading}` }).waitFor();
  const { y: top } = (await section.boundingBox())!;
  expect(top).toBeLessThan(100);
  const size = () => section.evaluate((one) => parseFloat(getComputedStyle(one).fontSize));
  const usual = await size();
  await plan.getByRole("button", { name: "Text size" }).click();
  await page.getByRole("menuitem", { name: "Larger text" }).click();
  await eventually(size).toBeGreaterThan(usual);
  await page.keyboard.press("Escape");
  await page.setViewportSize({ width: 1280, height: 700 });
  expect(Math.abs((await section.boundingBox())!.y - top), "the section stays put").toBeLessThan(20);
  await plan.getByRole("button", { name: /^Contents/ }).click();
  const heights = await page.getByRole("menuitem").evaluateAll((all) => all.map((one) => one.clientHeight));
  expect(heights[6], "the tick needs no line of its own").toBe(heights[0]);
  await page.keyboard.press("Escape");
  for (const part of ["Guide", "Discussion"] as const) {
    await openPart(page, part);
    await openPart(page, "Paper");
    await plan.getByRole("button", { name: `Contents: ${heading}` }).waitFor({ timeout: 5000 });
    await plan.locator("[data-remark]").first().waitFor({ state: "attached" });
    await eventually(async () => Math.abs((await section.boundingBox())!.y - top)).toBeLessThan(20);
  }
  await plan.getByRole("button", { name: "Write a note" }).click();
  await section.locator("textarea:focus").waitFor();
  // The last section cannot scroll to the top, so the fields of earlier ones are in view too.
  await plan.getByRole("button", { name: /^Contents/ }).click();
  await page.getByRole("menuitem").last().click();
  await plan.getByRole("button", { name: "Write a note" }).click();
  await plan.locator("[data-section]").last().locator("textarea:focus").waitFor({ timeout: 5000 });
});
