// "Explain this paper": from a PDF that nobody has annotated to a meeting on its commentary.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { ferryPdf } from "#test/support/papers/ferry";
import { ferryBrief, ferryRemarks, ferryReply } from "#test/support/papers/ferry-commentary";
import { relayPdf } from "#test/support/papers/relay";
import { scriptedModel } from "#test/support/stand-in/language-models";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { findings } from "../findings";
import { besideText, pasteReply, printed, textIsRead } from "../paper-parts";
import { openPaper, openPdf } from "../session-page";
import { folder, openWorkspace } from "./workspace";

const viewport = { width: 1018, height: 640 };
const [first, second, third] = ferryRemarks;
const press = (page: Page, name: string) => besideText(page).getByRole("button", { name, exact: true }).click();
const bars = (page: Page) => page.locator(".remark-bar > button");
const scrollTop = (page: Page) => page.locator(".sheets").evaluate((sheets) => sheets.scrollTop);

async function explainOnly(page: Page): Promise<void> {
  await press(page, "Explain this paper");
  await besideText(page).getByLabel("Simulate its protocol too").uncheck();
}

async function menuItems(page: Page): Promise<string> {
  await press(page, "Pane options");
  const items = await page.getByRole("menu").innerText();
  await page.keyboard.press("Escape");
  return items;
}

async function choose(page: Page, name: string): Promise<void> {
  await press(page, "Pane options");
  await page.getByRole("menuitem", { name }).click();
}

test("a PDF is explained, survives a reload, is corrected and shared, and becomes a meeting", async () => {
  const { editor, window, read, write } = await openWorkspace(
    { "preprint.pdf": ferryPdf() },
    { guides: "none", viewport },
  );
  const model = scriptedModel([
    [ferryBrief + first + second.slice(0, 60), new Promise(() => {})],
    `${second}${third}End of commentary`,
    "It could otherwise write after its lease.",
  ]);
  world.languageModels = [model];
  let { page } = await window.openFile(`${folder}/preprint.pdf`);
  const file = `${home}/commentaries/ferry.md`;
  const pathOf = () => editor.disk.paths.find((path) => /\/commentaries\/[^.]+\.md$/.test(path)) ?? file;
  const pane = () => besideText(page);

  await step("nothing is loaded or sent before the reader asks and agrees", async () => {
    await pane().getByRole("button", { name: "Explain this paper" }).waitFor();
    const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    expect(loaded.join()).not.toContain("ask.");
    await explainOnly(page);
    await pane().getByRole("heading", { name: "Ask Oracle about this paper?" }).waitFor();
    expect([model.requests, await findings(page, "consent", { within: ".beside" })]).toEqual([[], []]);
    await press(page, "Allow for this paper");
  });

  await step("the brief and the first remark appear, and are saved, while the model is still writing", async () => {
    await pane().getByText("Oracle is writing: 1 remark so far").waitFor();
    await pane().getByRole("heading", { name: "The paper in brief" }).waitFor();
    expect(read(pathOf())).toMatch(/The idea:[^]*Why not agree at once/);
    expect(await findings(page, "brief", { within: ".beside" })).toEqual([]);
  });

  await step("a claim leads to its evidence and back, and its words stay", async () => {
    await pane().getByRole("link", { name: "A crossing still takes 32 ms" }).press("Enter");
    await page.getByRole("button", { name: "Back to p. 1" }).waitFor();
    await eventually(() => scrollTop(page)).toBeGreaterThan(600);
    await pane().getByRole("heading", { name: "The paper in brief" }).waitFor();
    await page.keyboard.press("Escape");
    await eventually(() => scrollTop(page)).toBeLessThan(100);
  });

  await step("after a reload, the work goes on from the last remark", async () => {
    await window.reload();
    ({ page } = window);
    await pane().getByText("1 remark by Oracle, unfinished").waitFor();
    await press(page, "Continue");
    await pane().getByText("3 remarks by Oracle", { exact: true }).waitFor();
    expect(model.requests[1]).toMatch(/between distant offices\s+\[Your remarks start here\]/);
    expect(model.requests[1]).not.toContain("Idea:");
  });

  await step("a remark has its figure below it, lists its steps, and goes with a question", async () => {
    await bars(page).nth(1).click();
    await pane().getByText("So that a former owner cannot add to it.").waitFor();
    await pane().getByRole("figure", { name: "Figure 1" }).waitFor();
    expect(await findings(page, "remark", { within: ".beside" })).toEqual([]);
    await press(page, "Walk me through it");
    expect(await pane().locator(".remark").innerText()).toMatch(/a former owner[^]*Suppose Ann[^]*Bob seals/);
    await page.getByLabel("Ask about this paper").fill("Why would it?");
    await page.keyboard.press("Enter");
    await page.getByRole("region", { name: "Your question" }).getByText("It could otherwise write").waitFor();
    expect(model.requests[2]).toMatch(/<remark>[^]*a former owner[^]*<question>\nWhy would it\?/);
    await eventually(() => Object.values(editor.disk.textsUnder(`${home}/pdfs`)).join()).toContain("could otherwise");
    await page.getByRole("button", { name: "Close the answer" }).click();
  });

  await step("it can be corrected, deleted and put back", async () => {
    await bars(page).nth(1).click();
    await choose(page, "Correct this remark");
    const line =
      read(pathOf())
        .split("\n")
        .findIndex((each) => each.includes("Why seal")) + 1;
    await eventually(() => world.opened).toContain(`${pathOf()}:${line}`);
    write(pathOf(), read(pathOf()).replace("a former owner", "a deposed owner"));
    await pane().getByText("a deposed owner").waitFor();
    await choose(page, "Delete this remark");
    await pane().getByText("2 remarks by Oracle").waitFor();
    await page.getByRole("button", { name: "Undo" }).click();
    await pane().getByText("3 remarks by Oracle").waitFor();
  });

  await step("consent can be withdrawn, once", async () => {
    await choose(page, "Change or stop using the model");
    await page.getByText("You will be asked before this paper is sent").first().waitFor();
    await eventually(() => menuItems(page)).not.toContain("using the model");
  });

  await step("once shared, its remarks are the meeting's stops, labelled as drafted", async () => {
    world.answer = choosing(["Share", "Lead the Meeting"]);
    await press(page, "Share with the group");
    const meeting = (await window.frameWith(".meeting")).getByRole("region", { name: "Meeting" });
    await meeting.getByRole("button", { name: /Why seal a segment/ }).click();
    await meeting.getByRole("button", { name: /^Reveal/ }).click();
    await meeting.getByText("a deposed owner").waitFor();
    await meeting.getByText("Drafted by an assistant").waitFor();
    const shared = read("sessions/ferry/remarks/ferry.md");
    expect([shared.includes("a deposed owner"), shared.includes("Why would it")]).toEqual([true, false]);
  });
});

test("without a folder or a model, the reply is pasted, and the pane keeps what the text cites", async () => {
  const { page } = await openPdf(ferryPdf(), { viewport });
  const pane = besideText(page);
  await explainOnly(page);
  await pane.getByRole("button", { name: "Copy the request" }).waitFor();
  await pasteReply(page, "It is a paper on ferries.");
  await pane.getByRole("heading", { name: "That reply could not be used" }).waitFor();
  await pasteReply(page, ferryReply.replace("Picture: Figure-1", ""));
  await pane.getByText("3 remarks by a chat assistant", { exact: true }).waitFor();
  await bars(page).nth(2).click();
  await pane.getByText("The latency during a crossing.").waitFor();
  await pane.getByRole("figure", { name: "Figure 1" }).waitFor();
  world.answer = choosing(["Delete"]);
  await choose(page, "Delete the commentary…");
  await pane.getByRole("button", { name: "Explain this paper" }).waitFor();
  expect(await bars(page).count()).toBe(0);
});

test("a pasted commentary is read by keyboard, shared and discussed, and its paper reopens in place", async () => {
  const { editor, window } = await openWorkspace({ "preprint.pdf": ferryPdf() }, { guides: "none", viewport });
  const { page } = await window.openFile(`${folder}/preprint.pdf`);
  await explainOnly(page);
  await press(page, "Copy the request");
  await pasteReply(page, ferryReply.replace("Picture: Figure-1", "").replace("Picture: none", "Picture: Figure-1"));
  await besideText(page).getByText("3 remarks by a chat assistant", { exact: true }).waitFor();

  await step("Page Down turns the page at once", async () => {
    await page.keyboard.press("PageDown");
    await eventually(() => scrollTop(page)).toBeGreaterThan(300);
  });

  await step("there is no model to change", async () => {
    expect(await menuItems(page)).toMatch(/^(?![^]*using the model)[^]*Delete the commentary/);
  });

  await bars(page).nth(2).click();
  await editor.settled();
  const left = await scrollTop(page);
  world.answer = choosing(["Share", "Lead the Meeting"]);
  await press(page, "Share with the group");
  const frame = await window.frameWith(".meeting");
  const meeting = frame.getByRole("region", { name: "Meeting" });

  await step("the guide's tab replaces the file's, and the reader is told how members get the folder", async () => {
    await eventually(() => window.tabs.length).toBe(1);
    expect(world.messages.join()).toMatch(/commit and push/i);
  });

  await step("the remarks keep the paper's order, wherever their figures are", async () => {
    await meeting.getByRole("button", { name: /What to doubt/ }).waitFor();
    await meeting.getByText("Opening the paper").waitFor({ state: "detached" });
    expect(await meeting.getByRole("navigation").innerText()).toMatch(/Why not agree[^]*Why seal[^]*What falls/);
  });

  await step("a claim shows the room its sentence", async () => {
    await meeting.getByRole("button", { name: /Why not agree/ }).click();
    await meeting.getByRole("button", { name: /^Reveal/ }).click();
    await meeting.getByRole("link", { name: "The log survives such cuts" }).click();
    await meeting.getByRole("img", { name: /The log outlives its harbours/ }).waitFor();
    await meeting.getByRole("button", { name: /^Return/ }).click();
    await meeting.getByText("must sell tickets").waitFor();
  });

  await step("the reasons to doubt the paper answer the question on its evidence", async () => {
    await meeting.getByRole("button", { name: /^Overview/ }).click();
    await meeting.getByRole("button", { name: /What to doubt/ }).click();
    await meeting.getByRole("button", { name: /^Reveal/ }).click();
    await meeting.getByText("It was never tried in a storm").waitFor();
    await meeting.getByText("Drafted by an assistant").waitFor();
  });

  await step("a spare remark is headed by its section", async () => {
    await meeting.getByRole("button", { name: /^Overview/ }).click();
    await meeting.getByRole("button", { name: /Why seal/ }).hover();
    await meeting
      .getByRole("group", { name: /Why seal/ })
      .getByRole("button", { name: "Drop this stop" })
      .click();
    await meeting.getByRole("button", { name: /^If needed: §2.1 .*Why seal/ }).waitFor();
  });

  await step("the paper reopens where it was left, and the guide's page has the brief", async () => {
    await meeting.getByRole("button", { name: /^Begin/ }).click();
    await meeting.getByRole("button", { name: /^Overview/ }).click();
    await meeting.getByRole("button", { name: "Stop leading" }).click();
    await editor.settled();
    await window.openFile(`${folder}/preprint.pdf`);
    const reopened = (await window.frameWith(".sheets")).page();
    await textIsRead(reopened);
    await eventually(() => scrollTop(reopened)).toBeGreaterThan(0.8 * left);
    await reopened.getByRole("button", { name: "Session", exact: true }).click();
    await reopened.getByRole("region", { name: "The paper in brief" }).getByText("Offices may disagree").waitFor();
  });
});

test("every remark on the screen is answered, with only a link to the idea that its passage introduces", async () => {
  const { page } = await openPdf(relayPdf(), { viewport, guides: "all" });
  const pane = besideText(page);
  await explainOnly(page);
  await pasteReply(
    page,
    `${ferryBrief}
Remark: Why by column?\nPassage: The owner stores each range in a column store\nIt compresses well.
Remark: Why so late?\nPassage: The column store is rebuilt in the background\nThe move comes first.
End of commentary`,
  );
  await pane.getByText("2 remarks by a chat assistant", { exact: true }).waitFor();
  await bars(page)
    .first()
    .evaluate((bar) => bar.scrollIntoView({ block: "center" }));
  await pane.getByText("It compresses well.").waitFor();
  await pane.getByText("The move comes first.").waitFor();
  await pane.getByText("General background:").getByRole("button", { name: "Column stores" }).click();
  await page.getByRole("dialog", { name: "Column stores" }).waitFor();
  expect(await pane.locator(".idea").count()).toBe(0);
});

test("Continue does not bring back a remark that has been deleted", async () => {
  const { page, editor } = await openPaper(printed, { viewport });
  const on = (number: number) => `Remark: Why case ${number}?\nPassage: in case ${number}.\nBecause it must.\n`;
  world.languageModels = [
    scriptedModel([
      [`Idea: A lock is lent.\n${on(241)}${on(242)}`, new Promise(() => {})],
      `${on(241)}${on(243)}End of commentary`,
    ]),
  ];
  const pane = besideText(page);
  await textIsRead(page);
  await explainOnly(page);
  await press(page, "Allow for this paper");
  await pane.getByText(/1 remark so far/).waitFor();
  await press(page, "Stop");
  await bars(page).first().click();
  await choose(page, "Delete this remark");
  await eventually(() => bars(page).count()).toBe(0);
  await press(page, "Continue");
  await pane.getByText("1 remark by Oracle").waitFor();
  await editor.settled();
  expect(
    Object.values(editor.disk.textsUnder(`${home}/commentaries`))
      .join()
      .match(/Why case \d+/g),
  ).toEqual(["Why case 243"]);
});

test("a paper that does not fit goes part by part, and a failure or Stop keeps what has arrived", async () => {
  const { page } = await openPaper(printed, { viewport });
  const on = (number: number) => `Remark: Why case ${number}?\nPassage: in case ${number}.\nBecause it must.\n`;
  const model = scriptedModel(
    [
      "Idea: A lock is lent.\nEnd of commentary",
      `${on(100)}End of commentary`,
      [on(241) + on(242).slice(0, 12), new Error("Overloaded")],
      [on(243) + on(244), new Promise(() => {})],
    ],
    { maxInputTokens: 5000 },
  );
  world.languageModels = [model];
  const pane = besideText(page);
  await textIsRead(page);
  await explainOnly(page);
  await press(page, "Allow for this paper");
  await pane.getByRole("alert").getByText("Oracle did not finish: Overloaded.").waitFor();
  await eventually(() => bars(page).count()).toBe(2);
  await pane.getByText("from the start and the end of the paper").waitFor();
  await press(page, "Try again");
  await pane.getByText(/3 remarks so far \(part 3 of \d\)/).waitFor();
  await press(page, "Stop");
  await pane.getByText("3 remarks by Oracle, unfinished").waitFor();
  await eventually(() => model.tokens.at(-1)?.isCancellationRequested).toBe(true);
  expect(model.requests.filter(({ length }) => length > 16_000)).toEqual([]);
});
