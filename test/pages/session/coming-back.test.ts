// What the reader has done comes back: as their place, as questions in the next session, and in Discussion.
import { expect, test } from "vitest";
import { outlineOf } from "#reading/path/outline";
import { pathNotStarted } from "#reading/path/progress";
import { progressEntries } from "#reading/path/progress-changes";
import { eventually, standing } from "#test/e2e/panels";
import { openPart } from "#test/e2e/path-bar";
import { step } from "#test/editor/step";
import { slipway } from "#test/support/papers/slipway";
import { wear } from "../player/colours";
import { findings } from "../findings";
import { readAt } from "../guide/article-parts";
import { startEditor } from "../joined";
import { openPaper, openSession, type SessionOptions, shipped } from "../session-page";

const viewport = { width: 1138, height: 640 };

test("a minute in a paper counts as work, and so does a note, but a glance does not", async () => {
  const { page, window, entry, editor } = await openPaper(slipway());
  const readAt = () => window.services.paperProgress.pathIn(entry).readAt?.["island"];
  await page.locator(".read-paper[aria-busy=false]").waitFor();
  const start = Date.now();
  const pressAfter = async (seconds: number): Promise<void> => {
    await page.evaluate((now) => void (Date.now = () => now), start + seconds * 1000);
    await page.keyboard.press("Shift");
    await editor.settled();
  };
  await pressAfter(3600);
  expect(readAt(), "an hour's absence is not an hour's reading").toBeUndefined();
  await pressAfter(3630);
  expect(readAt()).toBe(start + 3_630_000);
  await pressAfter(3635);
  await openPart(page, "Notes");
  await page.getByText("What does it claim? What is the evidence? What do you doubt?").waitFor();
  await page.getByRole("textbox", { name: "Summary" }).fill("Moves need not block.");
  await page.keyboard.press("Control+Enter");
  await eventually(() => window.services.paperProgress.pathIn(entry).workedAt).toBe(start + 3_635_000);
});

test("Note on a question's answers opens at the question", async () => {
  const { page, editor, storedNotes } = await openSession(shipped(2), { viewport });
  const answers = page.getByRole("group", { name: "What should Rome propose?" });
  await readAt(answers, 0.25);
  await answers.getByText(/^Coffee/).click();
  await readAt(answers, 0.25);
  await page.getByRole("button", { name: "Write a note" }).click();
  await page.getByRole("textbox", { name: "Note on this passage" }).fill("Why tea here?");
  await page.keyboard.press("Escape");
  await editor.settled();
  expect(JSON.stringify(await storedNotes())).toContain("Rome has missed all of this.");
});

test("a jump to the end of the guide does not finish it, but scrolling there does", async () => {
  const { page, call, editor, window, entry } = await openSession(shipped(2), { viewport });
  const progress = () => window.services.paperProgress.pathIn(entry);
  const isRead = () => progress().done.some((id) => id.startsWith("guide"));
  const last = page.locator(".body p[data-block]:not(:is(.closing, .point, .folded, [hidden]) *)").last();
  const middle = page.getByRole("heading", { name: "The leader leaves the Chamber" });
  await readAt(middle);
  await eventually(() => progress().at).toBe("guide");
  await call("showWords", { block: Number(await last.getAttribute("data-block")), words: [] });
  await editor.settled();
  expect(isRead()).toBe(false);
  await call("reveal", { anchor: (await middle.getAttribute("id"))! });
  await readAt(last);
  await eventually(isRead).toBe(true);
});

test("both ways to continue pass over a glance at the paper and a simulation's entry, after a reload", async () => {
  const editor = await startEditor({ guides: "all", viewport });
  const window = await editor.openWindow();
  const session = shipped(2).uri;
  await window.run("idsrg.open", { session });
  await window.page.locator("body:not(:has(#first-paint)) .session-notes").waitFor({ state: "attached" });
  await readAt(window.page.getByRole("heading", { name: "A letter from an old ballot" }));
  await eventually(() => window.services.progress.placeIn(session)?.heading).toBe("A letter from an old ballot");
  const { block } = await standing(window.page.mainFrame());
  for (const command of ["idsrg.open", "idsrg.startRoute"]) {
    await openPart(window.page, "Paper");
    // Until the page finds that it has no PDF, the simulation would open beside the paper instead of its entry.
    await window.page.getByRole("button", { name: "Get the paper" }).first().waitFor();
    await editor.settled();
    await window.inHost(() => window.execute("idsrg.runSimulation.paxos"));
    await window.page.locator(".entry.is-running[open]").waitFor();
    await editor.settled();
    await window.reload();
    await window.inHost(() => window.execute(command, { session, atBookmark: true }));
    await window.page.locator(".path:not(.open) .path-bar:not(:has(.path-back))").waitFor();
    await editor.settled();
    expect(await window.page.locator(".path.open").count(), command).toBe(0);
    await eventually(async () => (await standing(window.page.mainFrame())).block).toBe(block);
  }
});

test("Escape closes the note box on the Notes tab, and saves what it holds", async () => {
  const { page, editor, storedNotes } = await openSession(shipped(2), { viewport });
  await openPart(page, "Notes");
  const field = page.locator(".step-note textarea");
  for (const text of ["", "Two pots."]) {
    await page.getByRole("button", { name: "Write a note" }).click();
    await field.fill(text);
    await editor.settled();
    await page.keyboard.press("Escape");
    await field.waitFor({ state: "detached" });
  }
  expect((await storedNotes()).map(({ body }) => body)).toEqual(["Two pots."]);
});

const predictions = outlineOf(shipped(2).session).scenes.flatMap(({ prediction }) =>
  prediction?.answers.length ? prediction : [],
);
const missed = predictions.at(-1)!;
const choices = Object.fromEntries(
  predictions.map((each) => [each.id, each.answers.find(({ isRight }) => isRight !== (each === missed))!.choice]),
);
const afterPaxos: SessionOptions = {
  viewport,
  prepare: (page) => page.emulateMedia({ reducedMotion: "reduce" }),
  arrange: async ({ library, paperProgress }) =>
    paperProgress.change(
      (await library.session(shipped(2).uri))!,
      progressEntries({ ...pathNotStarted, done: Object.keys(choices), choices }),
    ),
};

test("the next session asks what the reader got wrong, beside its picture, and does not move its text", async () => {
  const { page, editor, window, call } = await openSession(shipped(3), afterPaxos);
  await wear(page, "Dark Modern");
  const offer = page.locator(".recall-offer");
  const dialog = page.getByRole("dialog");
  const textBox = () => page.locator("#guide").boundingBox();
  await offer.getByText("Two questions from").waitFor();
  const before = await textBox();
  const row = (await offer.boundingBox())!;
  const bar = (await page.locator(".path-bar").boundingBox())!;
  expect([row.x, row.y + row.height], "it is a row of the bar").toEqual([bar.x, expect.closeTo(bar.y, -0.5)]);
  await step("a meeting does not show the offer", async () => {
    await call("discuss", {});
    await page.locator(".meeting").waitFor();
    expect(await offer.count()).toBe(0);
    await call("showPart", { part: "guide" });
  });
  await offer.getByRole("button", { name: "Try them" }).click();
  await dialog.getByText(missed.question).waitFor();
  await dialog.locator(".stage-picture svg").first().waitFor();
  await dialog.getByRole("button", { name: missed.answers.find(({ isRight }) => isRight)!.text }).click();
  await dialog.getByText("Right.", { exact: true }).waitFor();
  expect.soft(await findings(page, "a recalled question", { within: ".recall" })).toEqual([]);
  await dialog.getByRole("button", { name: "Next question" }).click();
  await dialog.getByText(predictions[0]!.question).waitFor();
  await dialog.getByRole("button", { name: "Close" }).click();
  await dialog.waitFor({ state: "detached" });
  await editor.settled();
  expect([await offer.count(), await textBox()]).toEqual([0, before]);
  const { library, paperProgress } = window.services;
  expect(paperProgress.pathIn((await library.session(shipped(2).uri))!).choices).toEqual({
    ...choices,
    [`recall:${missed.id}`]: missed.answers.find(({ isRight }) => isRight)!.choice,
  });
  await page.reload();
  await page.locator(".path-bar").waitFor();
  await editor.settled();
  expect(await offer.count(), "it is offered once").toBe(0);
});

test("reading on withdraws the offer", async () => {
  const { page } = await openSession(shipped(3), afterPaxos);
  await page.locator(".recall-offer").waitFor();
  await page.evaluate(() => scrollBy(0, innerHeight));
  await eventually(() => page.locator(".recall-offer").count()).toBe(0);
});

test("Discussion starts with the reader's questions and their paper, and a meeting keeps those private", async () => {
  const { session } = shipped(4);
  const body = "Who pays for the atomic clocks?";
  const { page, call } = await openSession(shipped(4), {
    viewport,
    path: { isOpen: true, at: "discuss", done: [], chosen: ["corbett-spanner"] },
    notes: [
      { id: "n-1", kind: "question", body, done: false, target: { session: session.id }, created: "", modified: "" },
    ],
  });
  await wear(page, "Light Modern");
  const screen = page.locator(".discussion");
  await screen.getByText(body).waitFor();
  const spanner = session.groups.find(({ reading }) => reading === "corbett-spanner")!;
  expect(await screen.locator(".discussion-topic > h2").first().innerText()).toBe(spanner.title);
  const first = session.points.findIndex(({ group }) => group === spanner.id) + 1;
  expect(await screen.locator(".think-claim > button").first().innerText(), "it keeps its number").toBe(`${first}`);
  expect(await screen.locator(".think-point").count()).toBe(session.points.length);
  const objections = session.objections!.filter(({ reading }) => reading === "corbett-spanner");
  expect(await screen.locator(".discussion-arguments summary").count()).toBe(objections.length);
  await screen.locator(".discussion-arguments summary").first().click();
  expect(await screen.locator(".discussion-arguments .guide-quote").first().innerText()).toContain("Table 3");
  expect.soft(await findings(page, "the reader's arguments", { within: "#path" })).toEqual([]);
  await call("discuss", {});
  await page.locator(".meeting").waitFor();
  expect(await page.locator("#screen").textContent()).not.toContain(body);
});
