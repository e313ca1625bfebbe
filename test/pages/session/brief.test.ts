// Notes remembers the rules that the reader crossed out, their own failing runs and their wrong guesses.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exportNotes, openGuidePart } from "#test/e2e/path-bar";
import { guideExamplePath } from "#simulations/examples";
import { findLab } from "#simulations/index";
import type { ExportedNotebook } from "#reading/export/export-notebook";
import { pathAnchor } from "#reading/model/anchor";
import type { PathProgress } from "#reading/path/progress";
import { movedTextBetween } from "#reading/season/moved-text";
import { withBrokenRule } from "#programs/webview/session/notes/broken-rules";
import { withGuess } from "#programs/webview/session/discussion/guesses";
import { readLink } from "#programs/wire/link-text";
import { eventually, followText, takeControls } from "#test/e2e/panels";
import { complaints, runAxe } from "#test/editor/axe";
import { projectRoot } from "#test/editor/paths";
import { takePicture } from "#test/editor/picture";
import { ledger } from "#test/support/papers/ledger";
import { wear } from "../player/colours";
import { sourceWith, storySource } from "#test/reading/scenes/scene-sources";
import { besideText, select, textIsRead } from "../paper-parts";
import {
  openPdf,
  openSession,
  sessionFrom,
  type SessionOptions,
  shippedSessions,
  type TestSession,
} from "../session-page";
import { followHints } from "./hints";

const atBrief: PathProgress = { isOpen: true, at: "ready", done: [] };

async function open(session: TestSession, path: PathProgress, options?: SessionOptions) {
  const opened = await openSession(session, {
    viewport: { width: 1392, height: 812 },
    prepare: (page) => page.emulateMedia({ reducedMotion: "reduce" }),
    path,
    ...options,
  });
  await wear(opened.page, "Dark Modern");
  return opened;
}

test("the brief lists, replays and exports what the reader broke and guessed wrong", async () => {
  const paxos = findLab("paxos")!;
  const scenario = paxos.scenarios.find(({ off }) => off.includes("B3"))!;
  const run = { lab: "paxos", scenario: scenario.id, step: scenario.steps };
  const [wrong, right] = paxos.proposals.filter(({ verdict }) => verdict === "breaks");
  let progress: PathProgress = { ...atBrief, choices: { "predict:paxos/b3-bites": 1 } };
  for (const rule of [
    { lab: "clocks", id: "IR2" },
    { lab: "paxos", id: "B3", run },
    { lab: "gone", id: "B3" },
  ])
    progress = withBrokenRule(progress, rule);
  progress = withGuess(progress, { lab: "paxos", id: wrong!.id }, "works");
  progress = withGuess(progress, { lab: "paxos", id: right!.id }, "breaks");
  const exported: ExportedNotebook[] = [];
  const { page } = await open(sessionFrom(storySource), progress, {
    intercept: { exportNotebook: (brief) => exported.push(brief) },
  });

  const entries = page.locator(".brief-mishap");
  await eventually(() => entries.allTextContents()).toEqual([
    expect.stringMatching(/Logical Clocks, IR2A message carries .* past it\. +Replay$/),
    expect.stringMatching(/ I did it by hand\. Replay$/),
    expect.stringMatching(/I said “.+” See why$/),
    expect.stringMatching(/I said it works, but it breaks\. See why$/),
  ]);
  const [label, quotation] = await Promise.all([0, 1].map((at) => entries.first().locator("p").nth(at).boundingBox()));
  expect(label!.y + label!.height, "a long label is above its quotation").toBeLessThanOrEqual(quotation!.y + 1);
  await page.locator(".beside svg").first().waitFor();
  await takePicture(page, "brief-mishaps");
  expect(complaints(await runAxe(page, { within: "#path" }))).toEqual([]);

  await exportNotes(page);
  await eventually(() => exported.length).toBe(1);
  const itemsOf = (title: string) => exported[0]!.lists.find((list) => list.title === title)!.items;
  const runs = await Promise.all(
    [...itemsOf("What I broke"), ...itemsOf("Where I guessed wrong")].map(({ link }) =>
      readLink("run", link!.slice(5)),
    ),
  );
  expect(runs).toMatchObject([
    { run: { lab: "clocks" } },
    { run },
    { run: { lab: "paxos", scenario: "tea-or-coffee", step: 8 } },
    { run: { lab: "paxos" } },
  ]);

  const player = page.getByRole("region", { name: "Simulation" });
  await entries.nth(1).getByRole("button", { name: "Replay" }).click();
  await player.getByRole("slider").press("End");
  await takePicture(page, "brief-replay");
  await page.keyboard.press("Escape");
  await entries.nth(1).locator("button:focus").waitFor();
  await wear(page, "Light Modern");
  await entries.nth(3).getByRole("button", { name: "See why" }).click();
  await player
    .getByText(/It breaks/i)
    .first()
    .waitFor();
  await takePicture(page, "brief-proposal");
  await page.setViewportSize({ width: 420, height: 812 });
  await takePicture(page, "brief-narrow");
  expect(await page.locator(".path-body").evaluate((body) => body.scrollWidth - body.clientWidth)).toBe(0);
  await entries.nth(2).getByRole("button", { name: "See why" }).click();
  await page.locator(".prediction .wrong").waitFor();
});

test("the brief shows the run that the reader made by hand, in place of the one that they watched", async () => {
  const watched = withBrokenRule(atBrief, { lab: "dynamo", id: "overlap" });
  const { page, window, entry: session } = await open(sessionFrom(storySource), watched);
  const entry = page.locator(".brief-mishap");
  const player = page.getByRole("region", { name: "Simulation" });
  await entry.getByRole("button", { name: "Replay" }).click();
  await besideText(page).getByRole("slider").press("End");
  await page.locator(".stage-headline.failure").waitFor();
  await takeControls(page);
  await player.locator(".outcome").waitFor();
  expect(await player.locator(".turn-suggestion").count(), "a hint that nobody asked for").toBe(0);
  await followHints(player);
  await eventually(() => Object.keys(window.services.paperProgress.pathIn(session).runs ?? {})).toContain(
    "rule:dynamo/overlap",
  );
  expect(complaints(await runAxe(page, { within: ".player" }))).toEqual([]);
  await entry.getByText("I did it by hand.").waitFor();
  await followText(page);
  await page.getByRole("button", { name: "Put the rule back" }).click();
  await page.locator(".beside svg").first().waitFor();
  await takePicture(page, "brief-by-hand");
  const failure = (await entry.locator("p").last().textContent())!.replace(/ I did it.*/, "");
  expect(failure).not.toBe("");
  await entry.getByRole("button", { name: "Replay" }).click();
  await player.getByRole("slider").press("End");
  await player.getByRole("heading", { name: failure }).waitFor();
});

test("a replay from Notes has its rule's caveat above it, which only a group's own simulation has", async () => {
  const example = readFileSync(join(projectRoot, guideExamplePath, "percolator.lab.ts"), "utf8");
  const lab = example.replace('clause: "so the reading"', 'caveat: "Here a read never backs off."');
  const progress = withBrokenRule(atBrief, { lab: "percolator", id: "waitForLock" });
  const { page } = await open(sessionFrom(storySource), progress, { files: { "/club/labs/percolator.lab.ts": lab } });
  await page.locator(".brief-mishap").getByRole("button", { name: "Replay" }).click();
  await besideText(page).getByText("Here a read never backs off.").waitFor();
  await besideText(page).getByRole("slider").waitFor();
  await takePicture(page, "brief-caveat");
});

test("a note on a PDF is the reader's own and can be edited, although it is stored with the paper's guide", async () => {
  const { page } = await openPdf(ledger("In Search of an Understandable Consensus Algorithm"), {
    guides: "all",
    viewport: { width: 1392, height: 812 },
  });
  await page.locator(".path-track .to-guide").waitFor();
  await textIsRead(page);
  await select(page, "A correction is an entry");
  await page.getByRole("button", { name: "Note", exact: true }).click();
  await page.locator(".note-editor textarea").fill("Clock drift matters.");
  await page.locator(".path-track .to-ready").click();
  const entry = page.locator(".brief-entry", { hasText: "Clock drift matters." });
  await entry.hover();
  await entry.getByRole("button", { name: "Edit" }).click();
  await page.locator(".brief .note-editor textarea").fill("Clock drift matters. A lot.");
  await page.keyboard.press("Control+Enter");
  await entry.getByRole("button", { name: /p\. 1/ }).click();
  await page.locator(".read-paper .note-body").getByText("Clock drift matters. A lot.").waitFor();
});

test("an empty brief offers the summary, says how to make a note, and leads back to the guide", async () => {
  const { page, call } = await open(shippedSessions[0]!, atBrief);
  await page.getByText("Select any words in the guide").waitFor();
  await page.getByRole("textbox", { name: /summary/i }).waitFor();
  expect(await page.locator(".brief").innerText()).not.toMatch(/What has happened/);
  await page.getByRole("heading", { name: "What to remember" }).waitFor();
  await page.getByRole("button", { name: "Text size" }).click();
  await page.getByRole("menuitem", { name: "Larger text" }).click();
  await page.keyboard.press("Escape");
  const size = await page.locator(".brief-lists").evaluate((lists) => parseFloat(getComputedStyle(lists).fontSize));
  expect(size).toBeCloseTo((15 * 15) / 14, 1);
  expect(await page.locator(".beside-picture > *").count()).toBe(0);
  await call("reveal", { anchor: pathAnchor("ready") });
  await page.getByRole("heading", { name: /^What has happened since/ }).waitFor();
  await openGuidePart(page);
  await page.locator(".to-guide[aria-current]").waitFor();
});

const movedFiles = (whole: string, shown: string) => ({
  "/club/sessions/club/members-only/1-own.md": movedTextBetween(whole, shown),
});

test("the brief shades the recap lines, guesses and notes that its export omits", async () => {
  const scene = (name: string): string =>
    `## ${name}\n\n> [An island](figure:island)\n\n**Who keeps ${name}?**\n\n` +
    `<!-- id: predict:${name} -->\n- [ ] Oslo.\n  No.\n- [x] Rome.\n  Yes.\n\n`;
  const recap = "recap:\n  - Leases expire.";
  const shown = sourceWith(recap, scene("locks"));
  const whole = sourceWith(`${recap}\n  - Ours never do.\n  - Bob lies.`, scene("locks") + scene("salaries"));
  const notes = ["For all.", "For me. #private"].map(
    (body, at) =>
      ({
        id: `n-${at}`,
        kind: "note",
        body,
        done: false,
        target: { session: "own" },
        created: "",
        modified: "",
      }) as const,
  );
  const exported: ExportedNotebook[] = [];
  const { page } = await open(
    sessionFrom(shown),
    { ...atBrief, choices: { "predict:locks": 0, "predict:salaries": 0 } },
    { notes, files: movedFiles(whole, shown), intercept: { exportNotebook: (brief) => exported.push(brief) } },
  );
  await eventually(() => page.locator(".brief-mishap").count()).toBe(2);
  await eventually(() => page.locator(".brief-entry").count()).toBe(2);
  const hatched = await page
    .locator(".brief *")
    .evaluateAll((all) =>
      all
        .filter((each) => getComputedStyle(each).backgroundImage.includes("repeating"))
        .map(({ textContent }) => textContent),
    );
  expect(hatched).toEqual(
    ["For me", "salaries", "Ours never", "Bob lies"].map((each) => expect.stringContaining(each)),
  );
  await exportNotes(page);
  await eventually(() => exported.length).toBe(1);
  expect(exported[0]!.lists.at(-1)!.items.map(({ text }) => text.trim())).toEqual(["Leases expire."]);
});

test("a private scene is shaded on the stage, and its crossed-out sentence in the brief, which does not export it", async () => {
  const sentence = "Our ledger needs overlapping quorums.";
  const shown = sourceWith("", "");
  const whole = sourceWith("", `## Ours\n\n> [An island](figure:island)\n\n[${sentence}](rule:dynamo/overlap)\n`);
  const [session, files] = [sessionFrom(shown), movedFiles(whole, shown)];
  const seen = { sentence, harm: "A stale read", run: { lab: "dynamo", off: ["overlap"] } };
  const exported: ExportedNotebook[] = [];
  const { page } = await open(session, withBrokenRule(atBrief, { lab: "dynamo", id: "overlap", seen }), {
    files,
    intercept: { exportNotebook: (brief) => exported.push(brief) },
  });
  await eventually(() => page.locator(".brief-mishap[data-private]").count()).toBe(1);
  await exportNotes(page);
  await eventually(() => exported.length).toBe(1);
  expect(JSON.stringify(exported)).not.toContain("ledger");
  const guide = await open(session, { isOpen: false, done: [] }, { files });
  await eventually(() => guide.page.locator("#stage[data-private]").count()).toBe(1);
  const caption = guide.page.locator("[data-cue] > figcaption");
  await caption.getByRole("link").focus();
  expect(await caption.evaluate((each) => getComputedStyle(each).backgroundImage)).toContain("gradient");
  await takePicture(guide.page, "private-scene");
});

test("the brief lists and exports the rules that the reader invented", async () => {
  const exported: ExportedNotebook[] = [];
  const invention = JSON.stringify({ design: ["B2", "B3"], beaten: ["latestVote"] });
  const { page } = await open(sessionFrom(storySource), atBrief, {
    prepare: (opened) =>
      opened
        .addInitScript((stored) => localStorage.setItem("idsrg invention paxos", stored), invention)
        .then(() => undefined),
    intercept: { exportNotebook: (brief) => exported.push(brief) },
  });
  await eventually(() => page.locator(".brief-mishap").allTextContents()).toEqual([
    expect.stringMatching(/^§2\.1Hear from over half.*“Quorums overlap”\. See why$/),
    expect.stringMatching(/highest ballot number.*This failed first: Propose the value that has the most votes/),
  ]);
  await exportNotes(page);
  await eventually(() => exported[0]?.lists.find(({ title }) => title === "What I invented")?.items.length).toBe(2);
});
