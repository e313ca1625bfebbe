// A turn in a real browser: the opening, the gestures and the clock. Its words are tested in Node.
import type { Frame, Locator } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { findLab } from "#simulations/index";
import {
  act,
  chooseScenario,
  cursor,
  eventually,
  expectCursor,
  node,
  outcome,
  rule,
  runName,
  scenarioButton,
  scrubber,
  setSpeed,
  showAllControls,
  sidePanel,
  situation,
  stage,
  tool,
  transport,
} from "#test/e2e/panels";
import { panes } from "#test/simulations/play/live-problems";
import { findings } from "../findings";
import { go, openLab } from "../lab-page";
import { step } from "#test/editor/step";

const raft = "lab=raft&scenario=one-command";
const beside = { width: 560, height: 800 };
const editor = { width: 932, height: 630 };

const message = (lab: Frame, name: string): Locator => stage(lab).getByRole("button", { name: `Message ${name}` });

const requestButton = (lab: Frame, name: string): Locator =>
  lab.getByRole("group", { name: "Requests" }).getByRole("button", { name });

/** Counts the frames that the page requests while the browser shows ten. */
const requestedFrames = (lab: Frame): Promise<number> =>
  lab.evaluate(async () => {
    const request = window.requestAnimationFrame.bind(window);
    let count = 0;
    window.requestAnimationFrame = (callback) => {
      count++;
      return request(callback);
    };
    for (let frame = 0; frame < 10; frame++) await new Promise(request);
    window.requestAnimationFrame = request;
    return count;
  });

test("Paxos is played to its goal with single clicks, and the picture keeps its place", async () => {
  // The player reads the preference for reduced motion when it opens.
  const lab = await openLab(raft, editor);
  await go(lab, "lab=paxos&goal");
  const picture = await lab.locator(".pictures").boundingBox();
  await step("it waits for one request, and then tells what followed", async () => {
    await setSpeed(lab, 4);
    await showAllControls(lab);
    expect(await cursor(lab)).toBe(0);
    await requestButton(lab, "Propose tea at Oslo").click();
    await lab.getByRole("log").getByRole("listitem").nth(2).waitFor();
    await lab.getByRole("log").getByText("You: Propose tea at Oslo").waitFor();
    expect(await findings(lab.page(), "the first act")).toEqual([]);
  });
  await step("a goal sets itself up", async () => {
    await lab.getByRole("button", { name: "Break it", exact: true }).click();
    await outcome(lab)
      .getByRole("button", { name: /^Goals/ })
      .click();
    await outcome(lab).getByRole("button", { name: "Overturn a value that has been chosen" }).click();
    await situation(lab)
      .getByText(/a message to hold it/)
      .waitFor();
  });
  await step("a button, a line and a message each take one click", async () => {
    const line = (await stage(lab).getByRole("button", { name: "Link Rome–Lima" }).boundingBox())!;
    await lab.page().mouse.click(line.x + line.width / 2, line.y + line.height / 2);
    await stage(lab).getByRole("button", { name: "Link Rome–Lima, cut" }).waitFor({ state: "attached" });
    await message(lab, "“tea is chosen”, Oslo to Rome").click();
    await message(lab, "“tea is chosen”, Oslo to Rome, held").waitFor();
    await requestButton(lab, "Propose coffee at Rome").click();
    const playOn = outcome(lab).getByRole("button", { name: "Play on" });
    if (await playOn.isVisible()) await playOn.click();
  });
  await step("the rule is named, and the replay without it wins", async () => {
    await outcome(lab)
      .getByRole("heading", { name: "One rule stopped you: “Adopt the latest earlier vote”" })
      .waitFor();
    await stage(lab)
      .getByText(/^Adopt the latest/)
      .waitFor();
    expect(await findings(lab.page(), "a verdict")).toEqual([]);
    await outcome(lab).getByRole("button", { name: "Switch it off and replay" }).click();
    await outcome(lab)
      .getByText("It took a cut and a held message, without “Adopt the latest earlier vote”.")
      .waitFor();
    expect(await lab.locator(".pictures").boundingBox()).toEqual(picture);
  });
  await step("a stepper replays the moves, and keeps the wins", async () => {
    await lab.getByRole("button", { name: "Servers: more" }).click();
    await node(lab, "Doha").waitFor();
    await lab.getByRole("log").getByText("You: Propose coffee at Rome").waitFor();
    await transport(lab, "Start over").click();
    await eventually(() => lab.locator(".goals-toggle .is-won").count()).toBe(1);
  });
  await step("the pane is no smaller than the layout tests assume", async () => {
    const windows = [{ width: 1440, height: 900 }, { width: 1000, height: 700 }, editor];
    for (const [at, assumed] of Object.values(panes).entries()) {
      await lab.page().setViewportSize(windows[at]!);
      const { width, height } = (await lab.locator(".stage-pane").boundingBox())!;
      expect([width >= assumed.width, height >= assumed.height], `${width}×${height}`).toEqual([true, true]);
    }
  });
});

test("a menu of requests does not open while none of them is possible", async () => {
  const lab = await openLab("lab=paxos&goal", { width: 500, height: 600 });
  await showAllControls(lab);
  const more = requestButton(lab, "More requests").first();
  await node(lab, "Oslo").click();
  await eventually(() => more.isDisabled()).toBe(true);
  await more.press("Enter");
  expect(await lab.getByRole("menu").count()).toBe(0);
  await node(lab, "Oslo", "down").click();
  await more.click();
  await lab.getByRole("menuitem").first().waitFor();
});

test("Raft runs after one request, and no frame is drawn unless something moves", async () => {
  const lab = await openLab(raft, beside);
  await lab.page().emulateMedia({ reducedMotion: "no-preference" });
  await go(lab, "lab=raft&goal");
  await outcome(lab).locator(".turn-suggestion").click();
  await step("a message stops under the pointer, and a click holds it", async () => {
    const first = stage(lab).locator("button.message").first();
    await first.dispatchEvent("pointermove", { pointerType: "mouse" });
    await lab.locator(".verbs").getByText("Hold").waitFor();
    await eventually(() => requestedFrames(lab)).toBe(0);
    await first.click();
    await stage(lab).locator(".message.is-held").waitFor();
    await lab.page().mouse.move(0, 0);
  });
  await step("drawing stops off screen", async () => {
    await node(lab, "S1").click();
    await node(lab, "S1", "down").and(lab.locator(":focus")).waitFor();
    await eventually(() => requestedFrames(lab)).toBeGreaterThan(0);
    await lab.locator(".player").evaluate(({ style }) => style.setProperty("translate", "0 200vh"));
    await eventually(() => requestedFrames(lab)).toBe(0);
    await lab.locator(".player").evaluate(({ style }) => style.removeProperty("translate"));
  });
  await step("a long press opens the menu, which holds the clock", async () => {
    await node(lab, "S2").dispatchEvent("pointerdown", { pointerType: "touch" });
    await lab.getByRole("menuitem", { name: "Pause S2" }).waitFor();
    await node(lab, "S2").dispatchEvent("click");
    await eventually(() => requestedFrames(lab)).toBe(0);
    expect(await node(lab, "S2", "up").count(), "the click that ends the press makes no move").toBe(1);
    await lab.page().keyboard.press("Escape");
  });
  await step("Undo takes a move back", async () => {
    await transport(lab, "Undo").click();
    await node(lab, "S1", "up").waitFor();
  });
});

test("the opening story plays into a turn, which can be paused, stepped both ways and steered from its menus", async () => {
  const lab = await openLab(raft, beside);
  await step("the timeline has its full length from the start", async () => {
    const length = Number(await scrubber(lab).getAttribute("max"));
    await go(lab, `${raft}&step=${length - 1}`);
    expect(Number(await scrubber(lab).getAttribute("max"))).toBe(length);
    await transport(lab, "Play").click();
    await outcome(lab).waitFor();
  });
  await lab.locator(".player").press("Home");
  const start = await cursor(lab);
  await act(lab, node(lab, "S2"), /stand for election/);
  const requests = message(lab, "“vote for me?”");
  await requests.first().click({ button: "right" });
  await lab.getByRole("row", { name: /^term 2/ }).waitFor();
  await lab.getByRole("menuitem", { name: /^Delay “vote for me\?”/ }).click();
  await act(lab, requests.last(), /^Drop/);
  await expectCursor(lab, start + 3);
  expect(await requests.count()).toBe(1);
  await scrubber(lab).press("ArrowLeft");
  await eventually(() => requests.count()).toBe(2);
  await transport(lab, "Step").click();
  await (
    await sidePanel(lab, "The run so far")
  )
    .locator("li:not(.is-ahead)")
    .getByText(/^You: Drop/)
    .waitFor();
  await act(lab, node(lab, "S3"), "Show its state");
  expect(await lab.locator(".menu .node-state").innerText()).toMatch(/follower[^]*On disk/);
});

test("a rule's proposal takes the run's place, and the guess outlasts the player", async () => {
  const { text, reason } = findLab("raft")!.proposals.find(({ changes }) => changes === "oneVote")!;
  const lab = await openLab(raft);
  onTestFinished(() => lab.evaluate(() => localStorage.clear()));
  const ask = async (): Promise<void> => {
    const item = await rule(lab, "oneVote");
    await item.locator("summary").click();
    await item.getByRole("button", { name: "Would this work?" }).click();
  };
  const picture = await lab.locator(".pictures").boundingBox();
  await ask();
  await lab.getByRole("heading", { name: text }).waitFor();
  expect(await lab.locator(".pictures").boundingBox()).toEqual(picture);
  await lab.locator(".pictures").getByRole("img", { name: /S1/ }).waitFor();
  expect(await lab.locator(".pictures button").count(), "moves before the guess").toBe(0);
  await lab.getByRole("button", { name: "It gets stuck" }).click();
  await lab.getByRole("heading", { name: /^Not quite: / }).waitFor();
  await lab.getByText(reason).waitFor();
  expect(await findings(lab.page(), "an answer")).toEqual([]);
  await lab.getByRole("slider", { name: "Position in the run" }).press("Home");
  await lab.locator(".proposal-clip .touch-areas rect").last().click();
  await lab.locator(".player.turn").waitFor();
  await lab.getByRole("button", { name: "Back to the answer" }).click();
  await lab.getByRole("button", { name: "Step by step" }).click();
  await lab.locator(".player.narrated .caption").waitFor();
  await go(lab, raft);
  await ask();
  await lab.getByRole("group", { name: "Your answer" }).waitFor();
  expect(await lab.getByText(text).count(), "the question that was answered before").toBe(0);
  await lab.getByRole("button", { name: "Close the question" }).click();
  await transport(lab, "Next").waitFor();
});

test("Runs lists six featured runs and then the others by fault, and “About this simulation” lists all", async () => {
  const described = findLab("raft")!;
  const runs = described.scenarios.filter(({ goal }) => !goal);
  const featured = described.featured!.flatMap((id) => runs.filter((one) => one.id === id));
  const lab = await openLab(raft, beside);
  await scenarioButton(lab).click();
  const items = lab.getByRole("menuitem");
  const inGroup = (name: string) => lab.getByRole("group", { name }).getByRole("menuitem").allTextContents();
  const titles = featured.map(({ title }) => title);
  expect(await items.allTextContents()).toEqual([
    ...titles.slice(0, 6),
    expect.stringMatching(/^\d+ more runs…$/),
    "Tools…",
  ]);
  expect(await items.and(lab.locator("[aria-current]")).allTextContents()).toEqual([await runName(lab).textContent()]);
  await items.filter({ hasText: "more runs…" }).click();
  expect(await inGroup("Start here")).toEqual(titles.slice(6));
  expect(await inGroup("A node crashes or pauses")).toContain("Does a vote survive a crash?");
  await lab.page().keyboard.press("End");
  expect((await items.last().boundingBox())!.y).toBeLessThan(beside.height);
  expect(await findings(lab.page(), "the title's menu")).toEqual([]);
  await lab.page().keyboard.press("Escape");
  const { title } = runs.findLast((one) => !featured.includes(one))!;
  await chooseScenario(lab, title);
  await runName(lab).getByText(title).waitFor();
  await lab.getByRole("button", { name: "Break it" }).click();
  await outcome(lab)
    .getByRole("button", { name: /^Goals/ })
    .click();
  expect(await lab.getByRole("list", { name: "Goals" }).getByRole("button").count()).toBe(
    described.play.challenges.length,
  );
});

test("in the pane, lists leave the picture in view, and the keys and the pointer do what they show", async () => {
  const lab = await openLab("lab=paxos&goal", { width: 500, height: 600 });
  const { keyboard, mouse } = lab.page();
  const boxOf = async (selector: string) => (await lab.locator(selector).boundingBox())!;
  const breakIt = (): Promise<void> => lab.getByRole("button", { name: "Break it" }).click();
  await breakIt();
  await step("the rules open in the card's place, and can be pulled up", async () => {
    const [picture, card] = [await boxOf(".pictures"), await boxOf(".player-card")];
    await sidePanel(lab, "Rules");
    expect([await boxOf(".pictures"), await boxOf(".side-panel")]).toEqual([picture, card]);
    await mouse.move(250, card.y + 5);
    await mouse.down();
    await mouse.move(250, card.y - 95);
    await mouse.up();
    expect((await boxOf(".side-panel")).y).toBeCloseTo(card.y - 100, 0);
    expect((await boxOf(".pictures")).height).toBeCloseTo(picture.height - 100, 0);
    expect(await findings(lab.page(), "the sheet")).toEqual([]);
    await lab.getByRole("button", { name: "Show less" }).press("Enter");
    expect(await boxOf(".pictures")).toEqual(picture);
    await keyboard.press("Escape");
  });
  await step("the arrows move between the servers as they are drawn, and leave the run alone", async () => {
    const before = await cursor(lab);
    await node(lab, "Oslo").press("ArrowRight");
    await node(lab, "Lima").and(lab.locator(":focus")).waitFor();
    expect([await cursor(lab), await lab.locator(".stage-keys").isVisible()]).toEqual([before, true]);
  });
  await step("a power switch crashes its node, and restarts it", async () => {
    await lab.locator(".power").first().click();
    await node(lab, "Oslo", "down").waitFor();
    await lab.locator(".power.for-restart").click();
    await node(lab, "Oslo", "up").waitFor();
  });
  await step("a verdict closes the list that lies over it", async () => {
    await go(lab, "lab=clocks&goal");
    await breakIt();
    await sidePanel(lab, "The run so far");
    await requestButton(lab, "Let P1 tick").click();
    await outcome(lab).getByRole("heading", { name: /^Done/ }).waitFor();
    await lab.locator(".goals-toggle .is-won").waitFor();
    await lab.evaluate(() => localStorage.clear());
  });
  await step("nothing pops up between two buttons", async () => {
    await go(lab, "lab=anti-entropy&goal");
    await breakIt();
    await lab.locator(".hit[aria-label='Call Tokyo from Canada']").dispatchEvent("mouseenter");
    expect(await lab.locator(".verbs").count()).toBe(0);
  });
  await step("any of Lamport's events can be selected", async () => {
    await go(lab, "lab=clocks&goal");
    await breakIt();
    const future = stage(lab).getByText(/^happened after/);
    expect(await future.count()).toBe(0);
    await stage(lab).getByRole("button", { name: "P1's event with timestamp 2" }).click();
    await future.waitFor();
  });
});

test("typed logs are refused with a reason, and otherwise start the servers", async () => {
  const lab = await openLab(`${raft}&tab=rules`, beside);
  const settings = await tool(lab, "All settings");
  await settings.getByRole("combobox", { name: /^Initial logs/ }).selectOption({ label: "Your own logs" });
  const field = settings.getByRole("textbox", { name: "Your own logs" });
  await field.fill("1 2 / 2 1");
  await field.press("Enter");
  await settings.getByText("S2's terms fall at index 2").waitFor();
  const reason = (await settings.getByRole("alert").boundingBox())!;
  const panel = (await settings.boundingBox())!;
  expect(reason.y + reason.height, "the reason is in view").toBeLessThanOrEqual(panel.y + panel.height + 1);
  expect(await field.inputValue()).toBe("1 2 / 2 1");
  await field.fill("1 17 / 1");
  await field.press("Enter");
  await lab.getByRole("button", { name: "Close", exact: true }).click();
  await stage(lab).getByText("17", { exact: true }).first().waitFor();
});
