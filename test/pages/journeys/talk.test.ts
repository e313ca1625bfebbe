// From a PDF that belongs to no session to a talk, which is given after a restart.
import { expect, test } from "vitest";
import { soundReview, tandemPdf, tandemReply } from "#test/support/drafted-simulation";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { ferryPdf } from "#test/support/papers/ferry";
import { ferryReply } from "#test/support/papers/ferry-commentary";
import { tandemCommentary } from "#test/support/papers/tandem-commentary";
import { scriptedModel } from "#test/support/stand-in/language-models";
import { world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { findings } from "../findings";
import { besideText, pasteReply } from "../paper-parts";
import { openPdf, pdfPath } from "../session-page";

test("a commentary, a note and a run become a talk that survives its tab", async () => {
  const { editor, window, ...opened } = await openPdf(ferryPdf(), { viewport: { width: 1280, height: 720 } });
  let { page } = opened;
  const meeting = () => page.getByRole("region", { name: "Meeting" });
  const press = (name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
  const headings = () => meeting().locator("li > button:not([data-kind=other]) > span:last-child").allTextContents();

  await step("the presenter has the paper explained, writes a note, and adds a run at its step", async () => {
    await besideText(page).getByRole("button", { name: "Explain this paper" }).click();
    await besideText(page).getByLabel("Simulate its protocol too").uncheck();
    await pasteReply(page, ferryReply);
    await besideText(page).getByText("3 remarks by a chat assistant").first().waitFor();
    await press("Write a note");
    await page.keyboard.type("Key point\nSeal first.");
    await page.keyboard.press("Control+Enter");
    await opened.call("playBeside", { lab: "raft", scenario: "disk-lost", step: 5 });
    await press("Options");
    await page.getByRole("group", { name: "Options" }).getByRole("button", { name: "Add to my talk" }).click();
  });

  await step("the order is prepared without filling the window", async () => {
    await press("My talk");
    await press("Add from my notes and answers");
    await meeting().getByRole("checkbox", { name: "Key point" }).check();
    await meeting().getByLabel("Length").fill("20");
    await meeting().getByRole("group", { name: "Raft" }).getByRole("button", { name: "Change the heading" }).click();
    await page.keyboard.type("A lost disk\n");
    const card = (name: string) => meeting().getByRole("button", { name });
    await card("Key point").dragTo(card("Why not agree at once?"));
    await card("A lost disk").dragTo(card("Key point"));
    await eventually(async () => (await headings()).slice(1, 4)).toEqual([
      "The paper in brief",
      "A lost disk",
      "Key point",
    ]);
    await page.locator("#meeting-line").focus();
    for (const key of [..."Results", "Shift+Enter", ..."Half", "Enter"]) await page.keyboard.press(key);
    await meeting().getByRole("group", { name: "Results" }).getByRole("button", { name: "Edit the point" }).click();
    expect(await meeting().getByLabel("Point", { exact: true }).inputValue()).toBe("Results\nHalf");
    await meeting().getByLabel("Point", { exact: true }).fill("The result\nHalf the storage");
    await page.keyboard.press("Enter");
    await eventually(headings).toContain("The result");
    expect(await findings(page, "the preparation")).toEqual([]);
    expect(window.activeTab.sent("fillWindow")).toEqual([]);
  });

  await step("a new window has the same talk", async () => {
    const before = await headings();
    await editor.settled();
    expect(JSON.stringify(editor.disk.textsUnder(home))).toContain("A lost disk");
    await window.close();
    await window.start();
    ({ page } = await window.openFile(pdfPath));
    await press("My talk");
    await eventually(headings).toEqual(before);
  });

  await step("the brief makes one point at a time, with its label", async () => {
    await press(/^Begin/);
    await meeting().getByText("20 min left").waitFor();
    await meeting()
      .getByRole("heading", { name: /^Ferry/ })
      .waitFor();
    await press(/^Next/);
    await meeting().getByText("Drafted by an assistant").waitFor();
    const words = meeting().getByRole("status", { name: "The main points" });
    const isInView = async (text: string): Promise<boolean> => {
      const { x } = (await words.getByText(text).boundingBox())!;
      return x > 0 && x < 640;
    };
    expect([await isInView("The idea"), await isInView("It assumes")]).toEqual([true, false]);
    await press(/^More/);
    await eventually(() => isInView("It assumes")).toBe(true);
    expect(await findings(page, "the brief in a meeting")).toEqual([]);
    expect(window.activeTab.sent("fillWindow")).toEqual([{ isOn: true }]);
    await press(/^More/);
    await press(/^Next: A run/);
  });

  await step("the run waits at its step, and moves by one beat with each press", async () => {
    await meeting().locator("svg.scene").waitFor();
    const slider = meeting().getByRole("slider");
    const beat = async () => Number(await slider.inputValue());
    const waiting = await beat();
    expect(waiting).toBeGreaterThan(0);
    await press(/^Next step/);
    await eventually(beat).toBe(waiting + 1);
    await page.keyboard.press("PageUp");
    await eventually(beat).toBe(waiting);
    await slider.press("End");
    await press(/^Next: A note/);
    await meeting().getByText("Seal first.").waitFor();
  });

  await step("a note that was written with nothing selected shows its sentence only on request", async () => {
    expect(await meeting().locator(".meeting-paper").count()).toBe(0);
    await press("Show the passage");
    await meeting().locator(".meeting-paper").waitFor();
  });
});

test("a drafted simulation plays in the meeting, at a remark and in an answer", async () => {
  const { editor, window, ...opened } = await openPdf(tandemPdf(), { viewport: { width: 1280, height: 720 } });
  let { page } = opened;
  const press = (name: string | RegExp) => page.getByRole("button", { name }).first().click();
  const run = "```run\nrequest Bob book\ndeliver\n```";
  world.languageModels = [scriptedModel([tandemCommentary, tandemReply, soundReview, run, "Bob asks {{step 1}}."])];
  await besideText(page).getByRole("button", { name: "Explain this paper" }).click();
  await press("Allow for this paper");
  await page.getByRole("region", { name: "The simulation is ready" }).waitFor();
  await page.getByRole("textbox", { name: "Ask about this paper" }).fill("What if Bob books first?");
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "Bob asks" }).waitFor();
  await page.getByRole("region", { name: "Your question" }).getByRole("button", { name: "Add to my talk" }).click();
  await editor.settled();
  await window.close();
  await window.start();
  ({ page } = await window.openFile(pdfPath));

  const meeting = page.getByRole("region", { name: "Meeting" });
  await press(/^My talk/);
  await meeting.getByRole("button", { name: /Why not confirm the sale at once/ }).waitFor();
  await press(/^Begin/);
  for (const [heading, label] of [
    ["Why not confirm the sale at once?", "Drafted by an assistant"],
    ["What if Bob books first?", "Answer by Oracle (a language model)"],
  ] as const) {
    await press(/^Overview/);
    await press(heading);
    if (label.startsWith("Answer")) {
      await press(/^Next step/);
      expect(await meeting.getByRole("status", { name: "Answer" }).count()).toBe(0);
      await meeting.getByRole("slider").press("End");
    }
    await press(/^Reveal/);
    await meeting.getByText("Ann", { exact: true }).first().waitFor();
    await meeting.getByText(label).first().waitFor();
  }
  await meeting.getByRole("button", { name: "step 1" }).click();
  await meeting.getByText("Bob asks for the last seat.").first().waitFor();
});
