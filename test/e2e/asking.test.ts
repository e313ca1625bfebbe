// Questions and commentaries through the editor's own language-model API, with the provider in stand-in-model.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { soundReview, tandemPdf, tandemReply } from "#test/support/drafted-simulation";
import { runById, setTheme, webviewFrame } from "#test/editor/drive";
import { writeFiles } from "#test/editor/session";
import { QUIET, READER_OPENS_PDFS } from "#test/editor/settings";
import { step } from "#test/editor/step";
import { START_MS } from "#test/editor/timeouts";
import { line, printed } from "#test/pages/paper-parts";
import { tandemCommentary } from "#test/support/papers/tandem-commentary";
import { useSession } from "./fixture";
import { eventually, openSidebar, row } from "./panels";

const session = useSession({
  settings: { ...QUIET, ...READER_OPENS_PDFS, "chat.disableAIFeatures": false },
  viewport: { width: 1138, height: 640 },
  files: { "island.pdf": printed, "tandem.pdf": tandemPdf() },
});

const readIfPresent = (path: string): string => (existsSync(path) ? readFileSync(path, "utf8") : "");
const paneOf = (paper: Frame) => paper.getByRole("region", { name: "Your question" });

async function write(paper: Frame, button: "Note" | "Ask", words: string, text: string): Promise<void> {
  await line(paper, words).dblclick({ position: { x: 8, y: 8 } });
  await paper.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: button }).click();
  await paper.locator(".note-editor > textarea").fill(text);
  await paper.page().keyboard.press(button === "Ask" ? "Enter" : "ControlOrMeta+Enter");
}

test("a question is answered by the editor's model, survives every failure, and reopens after a reload", async () => {
  const { page, home, shot, reload } = session();
  const folder = join(home, "../model");
  const script = (fields: object) => writeFiles(folder, { "script.json": JSON.stringify(fields) });
  const requests = () => readIfPresent(join(folder, "requests.txt"));
  const notes = () => readIfPresent(join(home, "pdfs/The Lock Service of a Small Island.md"));
  // Until the extension has been registered, the PDF would open as text.
  await openSidebar(page);
  await row(page, "Summer 2021").waitFor();
  await runById(page, "workbench.files.action.focusFilesExplorer");
  await eventually(async () => {
    await row(page, "island.pdf").dblclick();
    return page.getByRole("tab", { name: "island" }).isVisible();
  }).toBe(true);
  const paper = await webviewFrame(page, ".read-paper[aria-busy=false]");
  const pane = paneOf(paper);
  const press = (name: string) => pane.getByRole("button", { name, exact: true }).click();

  await step("signed out, the reader can sign in or copy the request", async () => {
    await write(paper, "Note", "Small Island", "Zqnote #private");
    await write(paper, "Ask", "The clerk acknowledges", "When is a lease no lock?");
    await pane.getByRole("button", { name: "Copy the request" }).waitFor();
    await pane.getByRole("button", { name: "Sign in to Copilot" }).waitFor();
    await shot("ask-without-model");
  });

  await step(
    "the models that answer appear after a sign-in, and nothing is sent before the reader agrees",
    async () => {
      script({ reply: "Half an answer", ending: "never" });
      await pane.getByLabel("Model", { exact: true }).selectOption("Oracle (copilot)");
      expect(await pane.getByRole("option").allTextContents()).toEqual(["Copilot Auto (copilot)", "Oracle (copilot)"]);
      await shot("ask-consent");
      expect(requests()).toBe("");
      await press("Allow for this paper");
    },
  );

  await step("Stop reaches the provider, and each failure has its own message", async () => {
    await pane.getByText("Half an answer").waitFor();
    await press("Stop");
    await eventually(requests).toContain("[cancelled]");
    for (const [fields, message] of [
      [{ reply: "Sorry, I can't assist with that." }, "Oracle declined to answer."],
      [{ ending: "filtered" }, "A filter blocked the reply from Oracle."],
      [{ ending: "blocked" }, "Oracle has had too many requests."],
      [{ ending: "unsupported" }, "Oracle is not available."],
      [{ ending: "rateLimited" }, "Oracle has had too many requests."],
      [{ ending: "denied" }, "The editor has not allowed IDSRG Reader to use Oracle."],
      [{ ending: "quota" }, "Your quota for Oracle is used up."],
      [{ ending: "cancelled" }, "The request to Oracle was cancelled."],
      [{ reply: "Half an answer. And then the", ending: "tooLong" }, "Oracle stopped before the end."],
    ] as const) {
      script({ reply: "Half an answer", ...fields });
      await press("Try again");
      await pane.getByRole("alert").getByText(message).waitFor();
    }
    await shot("ask-failed");
    await eventually(notes).toMatch(/When is a lease no lock\?[^]*, unfinished\*\*\n>\n> Half an answer/);
  });

  await step("the answer is saved with its evidence, and no request held a note", async () => {
    script({
      reply:
        "It is no lock once it has run out {{a lease that has run out is no lock}}. See Figure 1.\nPicture: Figure-1",
    });
    await press("Ask again");
    await pane.getByRole("figure", { name: "Figure 1" }).waitFor();
    await shot("ask-answered");
    await eventually(notes).toMatch(/Answer by Oracle \(a language model\)[^]*“a lease that has run out is no lock”/);
    expect(notes()).not.toContain("Half an answer");
    expect(requests()).toContain("Figure 1 shows why");
    expect([notes().includes("Zqnote"), requests().includes("Zqnote")]).toEqual([true, false]);
  });

  await step("the box asks about the paper, and the model gets the figure that the question names", async () => {
    script({ reply: "It shows two offices.\n\n1. One lends the lock.\n2. The other waits.\n\nPicture: none" });
    await press("Close the answer");
    await shot("ask-mark");
    await setTheme(page, "Light Modern");
    // Beside the Explorer there is no room for the pane.
    await page.setViewportSize({ width: 1500, height: 640 });
    await paper.getByLabel("Ask about this paper").fill("What does Figure 1 show?");
    await shot("ask-box");
    await paper.getByLabel("Ask about this paper").press("Enter");
    await pane.getByText("The other waits.").waitFor();
    await shot("ask-about-paper");
    expect(readFileSync(join(folder, "picture.png")).toString("latin1", 1, 4)).toBe("PNG");
    await eventually(notes).toContain("The other waits.");
    await page.setViewportSize({ width: 900, height: 800 });
    await shot("ask-narrow");
    await page.setViewportSize({ width: 1138, height: 640 });
  });

  await step("after a reload it reopens without a request", async () => {
    const sent = requests();
    await reload("island.pdf");
    const restored = await webviewFrame(page, ".read-paper[aria-busy=false]", { timeout: START_MS });
    await restored.locator('.note-pin.answered[title^="When is a lease"]').click();
    await restored
      .locator(".notes-slot:focus-within")
      .getByRole("button", { name: "Show the answer by Oracle" })
      .click();
    await paneOf(restored).getByRole("link", { name: "It is no lock once it has run out" }).waitFor();
    expect(requests()).toBe(sent);
  });
});

test("the same model explains the paper, a reload in mid-reply loses nothing, and the commentary is shared", async () => {
  const { page, home, workspace, shot, reload } = session();
  const script = (fields: object) => writeFiles(join(home, "../model"), { "script.json": JSON.stringify(fields) });
  const remark = (number: number) => `Remark: Why case ${number}?\nPassage: in case ${number}.\nBecause it must.\n`;
  const saved = () => readIfPresent(join(home, "commentaries/the-lock-service-of-a-small-island.md"));
  const besidePaper = async () =>
    (await webviewFrame(page, ".read-paper[aria-busy=false]", { timeout: START_MS })).locator(".beside");
  await (await webviewFrame(page, ".answer-pane")).getByRole("button", { name: "Close the answer" }).click();
  let pane = await besidePaper();

  await step("the consent that was given for a question covers it", async () => {
    const brief = "Idea: An old lease is no lock {{a lease that has run out is no lock}}.\n";
    script({ reply: brief + remark(100) + remark(171), ending: "never" });
    // Beside the Explorer there is no room for the pane, so the toolbar has the offer.
    const offer = (await webviewFrame(page, ".read-paper")).getByRole("button", { name: "Explain this paper" });
    await offer.waitFor();
    await shot("explain-offer");
    await offer.click();
    await pane.getByText("Oracle is writing: 1 remark so far").waitFor();
    await pane.getByRole("link", { name: "An old lease is no lock" }).waitFor();
    await shot("explain-writing");
    expect(saved()).toContain("Why case 100?");
  });

  await step("after a reload it goes on", async () => {
    await reload("island.pdf");
    pane = await besidePaper();
    script({ reply: `${remark(171)}${remark(241)}End of commentary` });
    await pane.getByRole("button", { name: "Continue" }).click();
    await pane.getByText("3 remarks by Oracle", { exact: true }).waitFor();
    await shot("explain-finished");
  });

  await step("sharing writes a guide folder", async () => {
    await pane.getByRole("button", { name: "Share with the group" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Share", exact: true }).click();
    await page.getByRole("button", { name: "Lead the Meeting" }).waitFor();
    await shot("explain-shared");
    const [name = ""] = readdirSync(join(workspace, "sessions"));
    expect(readIfPresent(join(workspace, "sessions", name, "guide.md"))).toContain("drafted: assistant");
  });
});

test("the model also simulates a paper, whose switches work beside it and survive a reload", async () => {
  const { page, home, shot, reload } = session();
  const replies = { "Another model wrote": soundReview, "No protocol:": tandemReply };
  writeFiles(join(home, "../model"), { "script.json": JSON.stringify({ reply: tandemCommentary, replies }) });
  const openPaper = () => webviewFrame(page, ".read-paper[aria-busy=false]", { timeout: START_MS });
  await runById(page, "workbench.action.closeAllEditors");
  // Closing moves the focus, which would dismiss the list of themes.
  await page.locator(".tabs-container .tab").first().waitFor({ state: "detached" });
  await setTheme(page, "Dark Modern");
  await runById(page, "workbench.files.action.focusFilesExplorer");
  await row(page, "tandem.pdf").dblclick();
  await page.setViewportSize({ width: 1366, height: 768 });
  let paper = await openPaper();
  const press = (name: string) => paper.getByRole("button", { name, exact: true }).click();

  await step("one consent covers the commentary, the draft, its check and its review", async () => {
    await press("Explain this paper");
    await paper.getByLabel("Simulate its protocol too").waitFor();
    await shot("simulate-offer");
    await press("Allow for this paper");
    await paper.getByText("Oracle is writing a simulation").waitFor();
    await shot("simulate-writing");
    await paper.getByRole("heading", { name: /^Tandem now runs beside/ }).waitFor({ timeout: START_MS });
    await shot("simulate-arrival");
    expect(readdirSync(join(home, "commentaries")).filter((name) => name.endsWith(".lab.ts"))).toHaveLength(1);
    await press("Show me");
    await paper.locator(".remark-picture").getByText("Ann", { exact: true }).first().waitFor();
    await shot("simulate-remark");
  });

  await step("after a reload, crossing out the paper's sentence sells the seat twice", async () => {
    await reload("tandem.pdf");
    paper = await openPaper();
    await setTheme(page, "Light Modern");
    await paper.locator(".remark-bar > button").nth(2).click();
    await paper.getByText("Checked for two buyers").waitFor();
    await paper.locator(".remark-picture").getByText("Ann", { exact: true }).first().waitFor();
    await shot("simulate-remark-light");
    await paper.locator(".rule-switch").first().click();
    await paper.getByText("and crashed before S2 had a copy").first().waitFor();
    await shot("simulate-switch");
  });
});
