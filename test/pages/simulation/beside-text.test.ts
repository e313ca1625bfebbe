// A simulation that is opened while a session is showing.
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, followText, nodes, resumeRun, simulationBeside, standing, takeControls } from "#test/e2e/panels";
import { openPart, openPoint } from "#test/e2e/path-bar";
import { runAxe } from "#test/editor/axe";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { readAt, stageOf, untilStaged } from "../guide/article-parts";
import { startEditor } from "../joined";
import { besideText, printed } from "../paper-parts";
import { openReadIt, openSession } from "../session-page";
import { canteen } from "./canteen";
import { storedRuns } from "#programs/webview/pane/stored-runs";

/** The page of a 1280×720 editor with its sidebar open. */
const viewport = { width: 932, height: 623 };

const playerIn = (page: Page): Locator => simulationBeside(page).locator(".player");

async function expectBeside(page: Page, text: Locator): Promise<void> {
  await playerIn(page).waitFor();
  const [words, pane] = [(await text.boundingBox())!, (await simulationBeside(page).boundingBox())!];
  expect(await text.isVisible()).toBe(true);
  expect(words.width).toBeGreaterThan(300);
  expect(words.x + words.width).toBeLessThanOrEqual(pane.x + 1);
}

test("a run that is taken over stays while the reader scrolls, and is one click away once it is closed", async () => {
  const { page, call, editor } = await openSession(canteen, { viewport });
  await page.emulateMedia({ reducedMotion: "reduce" });
  const pane = simulationBeside(page);
  const crashed = pane.getByRole("button", { name: /^Node Lima ?, down/ });
  const loops = "Two majorities overlap";
  await readAt(page.getByText(/^The second leader/), 0.1);
  await untilStaged(page, "A second leader yields");
  await editor.settled();
  const pictured = await stageOf(page).locator(".stage-picture").getAttribute("data-step");
  await takeControls(page);
  expect(await playerIn(page).getAttribute("data-step")).toBe(pictured);
  expect(await stageOf(page).locator("svg").count()).toBe(0);
  await step("a switch in the text changes that run, and changes it back", async () => {
    const name = /^A leader adopts/;
    await page.getByRole("switch", { name }).first().click();
    await page.getByRole("switch", { name, checked: false }).first().waitFor();
    await pane.getByRole("button", { name: "Rules 1 off" }).waitFor();
    await page.getByRole("switch", { name }).first().click();
    await eventually(() => page.getByRole("switch", { name }).first().isChecked()).toBe(true);
    expect(await playerIn(page).getAttribute("data-step")).toBe(pictured);
  });
  await step("the next passage's instruction looks inactive, and brings its picture", async () => {
    await pane.getByRole("button", { name: /^Node Lima/ }).click();
    await crashed.waitFor();
    await readAt(page.getByText(/^Five canteens/));
    await editor.settled();
    expect(await crashed.isVisible()).toBe(true);
    await page.locator(".instruction.is-inactive", { hasText: "Drag the loops" }).click();
    await untilStaged(page, loops);
    await page.locator(".instruction:not(.is-inactive)", { hasText: "Drag the loops" }).waitFor();
    expect(await pane.count()).toBe(0);
  });
  await step("the closed run resumes, and Close is the one way to close it", async () => {
    await resumeRun(page);
    await crashed.waitFor();
    expect(await page.getByRole("button", { name: /close|read on/i }).allTextContents()).toEqual(["Close"]);
    await followText(page);
    await pane.waitFor({ state: "detached" });
  });
  await step("a run that another has replaced is under Notes", async () => {
    await call("playBeside", { lab: "durability" });
    await pane.locator(".study").waitFor();
    await page.locator(".to-ready").click();
    await page.getByRole("button", { name: /^Paxos.*, from “A second leader yields”/ }).click();
    await crashed.waitFor();
  });
  await step("the divider moves by pointer and by keyboard", async () => {
    const left = async () => Math.round((await pane.boundingBox())!.x / 10);
    await page.mouse.move((await pane.boundingBox())!.x + 2, 300);
    await page.mouse.down();
    await page.mouse.move(373, 300, { steps: 3 });
    await page.mouse.up();
    await eventually(left).toBe(37);
    await page.getByRole("separator", { name: "Width of the pane" }).press("ArrowRight");
    await eventually(left).toBe(42);
  });
});

test("a picture that is taken over keeps its width, four fifths of its height, and the word “voted”", async () => {
  // The page of a 1366×768 editor.
  const { page } = await openSession(canteen, { viewport: { width: 1018, height: 671 } });
  await page.emulateMedia({ reducedMotion: "reduce" });
  const measure = async (pane: Locator) => {
    const picture = pane.locator("svg.scene");
    await eventually(() => picture.getByText("voted", { exact: true }).count()).toBe(4);
    return (await picture.boundingBox())!;
  };
  await readAt(page.getByText(/^The second leader/), 0.1);
  await untilStaged(page, "A second leader yields");
  await stageOf(page).getByRole("slider").press("End");
  const before = await measure(stageOf(page));
  await takeControls(page);
  const after = await measure(playerIn(page));
  expect(after.width).toBeGreaterThanOrEqual(before.width);
  expect(after.height / before.height).toBeGreaterThan(0.8);
});

test("a link's run stays beside the guide, until the reader closes it", async () => {
  const { page, window, editor } = await openSession(canteen, { viewport });
  const run = () => window.inHost(({ labs }) => labs.open({ lab: "paxos" }, { source: { kind: "text" } }));
  const pane = simulationBeside(page);
  const paragraph = page.getByText(/^Any two canteens/);
  await readAt(paragraph);
  const place = await standing(page.mainFrame());
  await run();
  await expectBeside(page, paragraph);
  expect([window.tabs.length, await standing(page.mainFrame())]).toEqual([1, place]);

  await step("it has its name, goals and rules", async () => {
    await pane.getByRole("heading", { name: "Paxos", level: 2 }).waitFor();
    await pane.getByRole("button", { name: "Break it" }).click();
    await pane
      .getByRole("button", { name: /^Goals/ })
      .first()
      .waitFor();
    await takePicture(page, "beside-guide");
    await pane.getByRole("button", { name: "Rules" }).click();
    await pane.getByRole("switch").first().waitFor();
    await takePicture(page, "beside-rules");
    expect(await runAxe(page)).toEqual([]);
  });
  await step("their button says that a rule is off", async () => {
    const rule = pane.getByRole("switch").first();
    await rule.uncheck();
    await pane.getByRole("button", { name: "Rules 1 off" }).waitFor();
    await rule.check();
  });
  await step("Escape closes the rules first, and scrolling leaves the run", async () => {
    await page.keyboard.press("Escape");
    await pane.getByRole("list", { name: "Rules" }).waitFor({ state: "detached" });
    await readAt(page.getByText(/^A broken link/));
    await editor.settled();
    expect([await pane.isVisible(), await stageOf(page).isVisible()]).toEqual([true, false]);
  });
  await step("an option gives it the whole width, and back", async () => {
    await page.getByRole("button", { name: "Use the whole width" }).click();
    await pane.locator(".player.with-column").waitFor();
    expect(await paragraph.isVisible()).toBe(false);
    await takePicture(page, "beside-wide");
    await page.getByRole("button", { name: "Show the text" }).click();
    await expectBeside(page, paragraph);
  });
  await step("a command that leads into the text shows it again", async () => {
    await page.getByRole("button", { name: "Use the whole width" }).click();
    await window.run("idsrg.openGuide");
    await pane.locator(".player:not(.with-column)").waitFor();
    await readAt(page.getByText(/^A broken link/));
  });
  await step("Escape brings back the picture for the text that is now being read, and loses no move", async () => {
    await nodes(page.mainFrame()).last().click();
    const crashed = pane.getByRole("button", { name: /^Node \w+ ?, down/ });
    await crashed.waitFor();
    await playerIn(page).press("Escape");
    await stageOf(page).getByText("Ben").first().waitFor();
    expect(await pane.count()).toBe(0);
    await resumeRun(page);
    await crashed.waitFor();
  });
  await step("a reload restores it", async () => {
    await editor.settled();
    await window.reload();
    await simulationBeside(window.page)
      .getByRole("button", { name: /^Node \w+ ?, down/ })
      .waitFor();
  });
  await step("a switch in the text plays its pair if the run lacks its rule", async () => {
    await window.inHost(({ labs }) => labs.open({ lab: "raft" }, { source: { kind: "text" } }));
    await window.page.locator(".simulation-name", { hasText: "Raft" }).waitFor();
    await window.page.locator(".body").getByRole("switch").first().click();
    await stageOf(window.page).locator(".shows-pair").waitFor();
    expect(await simulationBeside(window.page).count()).toBe(0);
  });
});

test("a point stays where it is while its run opens, and an answer brings the guide's picture back", async () => {
  const path = { isOpen: true, done: [], at: "discuss" };
  const { page, window } = await openSession(canteen, { viewport, path });
  const point = await openPoint(page, "own.stock.1");
  const before = (await point.boundingBox())!.y;
  await page
    .locator(".beside")
    .getByRole("link", { name: /a new drink arrives/ })
    .click();
  await simulationBeside(page).locator(".study").waitFor();
  expect(Math.abs((await point.boundingBox())!.y - before)).toBeLessThan(3);
  await window.run("idsrg.openGuide");
  await resumeRun(page);
  await simulationBeside(page).locator(".study").waitFor();
  await page.locator(".prediction [data-choice] button").first().click();
  await simulationBeside(page).waitFor({ state: "detached" });
});

test("the way on from a win is in view, and the picture keeps its size", async () => {
  const { page, window } = await openSession(canteen, { viewport });
  await window.inHost(({ labs }) => labs.open({ lab: "f4" }, { source: { kind: "text" } }));
  const pane = simulationBeside(page);
  await pane.getByRole("button", { name: "Break it" }).click();
  const picture = await pane.locator(".pictures").boundingBox();
  await pane.getByRole("button", { name: "Hint" }).click();
  await pane.getByRole("button", { name: "Show me" }).click();
  await pane.locator(".outcome.is-won").waitFor();
  expect(await pane.locator(".pictures").boundingBox()).toEqual(picture);
  await takePicture(page, "beside-win");
  const offers = (await pane.locator(".outcome-offers").boundingBox())!;
  expect(offers.y + offers.height).toBeLessThanOrEqual((await pane.locator(".controls").boundingBox())!.y + 1);
});

test("it can be resumed beside each part of the session, and below the text in a narrow window", async () => {
  const { page, window } = await openSession(canteen, { viewport });
  await window.inHost(() => window.execute("idsrg.runSimulation.paxos"));
  for (const [name, text] of [
    ["Paper", ".paper-plan > .split-text"],
    ["Discussion", ".discussion > .column-text"],
    ["Notes", ".brief > .column-text"],
  ] as const) {
    await openPart(page, name);
    await resumeRun(page);
    await expectBeside(page, page.locator(text));
    await takePicture(page, `beside-${text.slice(1).split(" ")[0]}`);
  }
  await page.setViewportSize({ width: 440, height: 800 });
  const pane = (await simulationBeside(page).boundingBox())!;
  const notes = (await page.locator(".brief").boundingBox())!;
  expect(notes.y + notes.height).toBeLessThanOrEqual(pane.y + 1);
  await takePicture(page, "beside-narrow");
  expect(window.tabs).toHaveLength(1);
});

test("beside a PDF it is the same simulation, and the pages stay in view", async () => {
  const { page, window } = await openReadIt(canteen, printed, { viewport: { width: 1232, height: 623 } });
  await page.locator(".read-paper[aria-busy=false]").waitFor();
  await window.inHost(() => window.execute("idsrg.runSimulation.paxos"));
  await simulationBeside(page).getByRole("navigation", { name: "Acts" }).waitFor();
  await expectBeside(page, page.locator(".sheets"));
  await takePicture(page, "beside-pdf");
});

test("it keeps the focus during a meeting, and Escape closes it and leaves the meeting's screen", async () => {
  const { page, window, call, editor } = await openSession(canteen, { viewport });
  await call("discuss", {});
  const meeting = page.locator(".meeting");
  await meeting.getByRole("heading").first().waitFor();
  await window.inHost(() => window.execute("idsrg.runSimulation.paxos"));
  await expectBeside(page, meeting);
  await playerIn(page).press("End");
  await editor.settled();
  expect(await simulationBeside(page).evaluate((pane) => pane.matches(":focus-within"))).toBe(true);
  await page.keyboard.press("Escape");
  await simulationBeside(page).waitFor({ state: "detached" });
  expect(await meeting.isVisible()).toBe(true);
});

test("a move is stored at once, and another tab's run does not replace it after a reload", async () => {
  const { page, window, editor, entry } = await openSession(canteen, { viewport });
  await window.inHost(({ labs }) => labs.open({ lab: "raft" }, { source: { kind: "text" } }));
  await page.getByRole("button", { name: /^Node S3/ }).click();
  await eventually(() => storedRuns(window.services.paperProgress.pathIn(entry)).length).toBe(1);
  const other = { ...window.services.progress.lab!, runId: 1, cursor: 0, turn: undefined, keptAt: Date.now() + 1e6 };
  await followText(page);
  await editor.settled();
  await window.reload();
  await window.inHost(({ progress }) => progress.ran(other));
  await resumeRun(window.page);
  await window.page.getByRole("button", { name: /^Node S3, down/ }).waitFor();
});

test("a simulation that is not pictured starts in the session's cast, and resumes after another", async () => {
  const { page, call } = await openReadIt(canteen, undefined, { viewport });
  await page.locator(".plan-chart").waitFor();
  await call("playBeside", { lab: "raft" });
  await page.getByRole("button", { name: /^Node S3/ }).click();
  await page.getByRole("button", { name: /^Node S3, down/ }).waitFor();
  await call("playBeside", { lab: "clocks" });
  await simulationBeside(page).locator(".player.turn svg").getByText("Cleo").first().waitFor();
  await call("playBeside", { lab: "raft" });
  await page.getByRole("button", { name: /^Node S3, down/ }).waitFor();
});

test("a row of the reading plan leads to its section's commentary", async () => {
  const { page } = await openReadIt(canteen, undefined, { viewport });
  await page.getByRole("button", { name: /^§2 Ballots \d+ min/ }).click();
  const heading = page.locator(".plan-notes li[data-being-read]:focus > h3", { hasText: "§2" });
  await eventually(async () => (await heading.boundingBox())!.y).toBeLessThan(150);
});

test("without its PDF, the pane follows the commentary on the paper's sections", async () => {
  const { page, window } = await openReadIt(canteen, undefined, { viewport });
  await page.locator(".plan-chart").waitFor();
  await page.locator(".plan-notes h3", { hasText: "§3" }).evaluate((heading) => {
    heading.closest(".split-text")!.scrollBy(0, heading.getBoundingClientRect().top - 180);
  });
  await besideText(page).locator("svg.scene").waitFor();
  await takeControls(page);
  await eventually(async () => JSON.stringify(await window.tabs[0]?.savedState())).toContain('"name":"§3"');
});

test("a command starts the lesson at its passage, and one click brings back the earlier place and run", async () => {
  const { page, window, editor, entry } = await openSession(canteen, { viewport });
  const fromRow = (lab: string) => window.inHost(({ labs }) => labs.open({ lab }, { source: { kind: "row", entry } }));
  await readAt(page.getByText(/^The second leader/), 0.1);
  await takeControls(page);
  await simulationBeside(page)
    .getByRole("button", { name: /^Node Lima/ })
    .click();
  const crashed = simulationBeside(page).getByRole("button", { name: /^Node Lima ?, down/ });
  await crashed.waitFor();
  await editor.settled();
  const { block } = await standing(page.mainFrame());
  await fromRow("multi-paxos");
  await page.locator('.entry:has([data-lab="multi-paxos"]) h3:focus').waitFor();
  await fromRow("consistency");
  await page.locator(".simulation-name", { hasText: "Consistency models" }).waitFor();
  await editor.settled();
  expect(window.services.progress.placeIn(entry.uri)?.block).toBe(block);
  await page.getByRole("button", { name: "Back to where you were" }).click();
  await crashed.waitFor();
  expect((await standing(page.mainFrame())).block).toBe(block);
});

test("Continue returns from a simulation's entry to the bookmark", async () => {
  const { page, window, editor, entry } = await openSession(canteen, { viewport });
  await readAt(page.getByText(/^The second leader/), 0.1);
  await untilStaged(page, "A second leader yields");
  await editor.settled();
  const { block } = await standing(page.mainFrame());
  await window.inHost(({ labs }) => labs.open({ lab: "consistency" }, { source: { kind: "row", entry } }));
  await expectBeside(page, page.locator(".entry.is-running"));
  await window.inHost(() => window.execute("idsrg.open", { session: entry.uri, atBookmark: true }));
  await page.locator(".path-back").waitFor({ state: "detached" });
  await page.locator("body:not(.on-path)").waitFor();
  expect((await standing(page.mainFrame())).block).toBe(block);
});

test("a link to a scene's run focuses the passage's text, and not its hidden cue", async () => {
  const { page, window, entry } = await openSession(canteen, { viewport });
  const [lab, scenario] = ["truetime", "far-master"];
  await window.inHost(({ labs }) => labs.open({ lab, scenario }, { source: { kind: "row", entry } }));
  await page.locator('[data-cue^="lab:truetime"] + p:focus').waitFor();
  expect(window.services.paperProgress.pathIn(entry).chosen).toBeUndefined();
  await takePicture(page, "beside-cue");
});

test("a link to the paper that the reader has not chosen opens it with its plan", async () => {
  const { page, call, editor, window, entry } = await openSession(canteen, { viewport });
  await call("showPaper", { reading: "clocks" });
  await page.locator(".plan-notes h3", { hasText: "Closing Time" }).first().waitFor();
  await editor.settled();
  expect(window.services.paperProgress.pathIn(entry).chosen).toEqual(["clocks"]);
});

test("it has a tab of its own for those who ask", async () => {
  const window = await (await startEditor()).openWindow();
  await window.inHost(() => window.execute("idsrg.runSimulation.paxos", "tab"));
  await window.frameWith("#page > .player");
  await eventually(() => window.tabs.map(({ panel }) => panel.viewType)).toEqual(["idsrg.lab"]);
});
