// "Simulate this paper": from a PDF that nobody has annotated to its protocol failing on the group's website.
import { execFileSync } from "node:child_process";
import { globSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { startPreviewServer } from "#programs/site/preview-server";
import { soundReview, tandemPdf, tandemReply } from "#test/support/drafted-simulation";
import { eventually } from "#test/e2e/panels";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { tandemCommentary } from "#test/support/papers/tandem-commentary";
import { wear } from "../player/colours";
import { siteProject } from "#test/support/site-project";
import { scriptedModel } from "#test/support/stand-in/language-models";
import { choosing } from "#test/support/stand-in/prompts";
import { workspace, world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { findings } from "../findings";
import { besideText, pasteReply, select } from "../paper-parts";
import { openPdf } from "../session-page";
import { folder, openWorkspace } from "./workspace";

const viewport = { width: 1010, height: 700 };
const press = (page: Page, name: string) => besideText(page).getByRole("button", { name, exact: true }).click();
const bars = (page: Page) => page.locator(".remark-bar > button");
const picture = (page: Page) => page.locator(".remark-picture").getByText("Ann", { exact: true }).first();
const loadedBy = (page: Page): Promise<string> =>
  page.evaluate(() =>
    performance
      .getEntriesByType("resource")
      .map(({ name }) => name)
      .join(),
  );

test("a paper is explained and simulated in an untrusted folder, and is shared and published", async () => {
  const { editor, window } = await openWorkspace({ "tandem.pdf": tandemPdf() }, { guides: "none", viewport });
  workspace.isTrusted = false;
  onTestFinished(() => void (workspace.isTrusted = true));
  const { promise: rest, resolve: sendRest } = Promise.withResolvers<string>();
  const broken = tandemReply.replace("const clients =", "const clients = =");
  const never = new Promise<string>(() => {});
  const model = scriptedModel([tandemCommentary, [broken.slice(0, 900), rest], tandemReply, ["", never], soundReview]);
  world.languageModels = [model];
  let { page } = await window.openFile(`${folder}/tandem.pdf`);
  const pane = () => besideText(page);
  const saved = () => editor.disk.textsUnder(`${home}/commentaries`);

  await step("the reader reads the commentary while the simulation is written", async () => {
    await press(page, "Explain this paper");
    expect(
      await pane()
        .getByLabel(/Simulate its protocol too.*two to six more requests/)
        .isChecked(),
    ).toBe(true);
    await takePicture(page, "simulate-a-offer");
    await press(page, "Allow for this paper");
    await pane().getByText("Oracle is writing a simulation").waitFor();
    await bars(page).first().click();
    await pane().getByText("So that no confirmed sale is lost").waitFor();
    await takePicture(page, "simulate-b-wait");
    expect([Object.keys(saved()).length, await loadedBy(page)]).toEqual([1, expect.not.stringContaining("sandbox")]);
    sendRest(broken.slice(900));
  });

  await step("a draft outlasts its window, unlisted, and continues with the round that was cut short", async () => {
    await eventually(() => model.requests.length).toBe(4);
    await window.reload();
    ({ page } = window);
    expect(Object.keys(saved())).toHaveLength(1);
    await press(page, "Continue the simulation");
    await eventually(() => model.requests[4]).toBe(model.requests[3]);
  });

  await step("after a repair and a review, a card says what was checked", async () => {
    const card = pane().getByRole("region", { name: "The simulation is ready" });
    await card.getByRole("heading", { name: "Tandem now runs beside §2 and §3" }).waitFor();
    expect(await card.innerText()).toMatch(
      /“The seat is sold at most once” holds in all [\d,]+ states[^]*Only S1 may crash[^]*Not checked/,
    );
    expect(model.requests[2]).toContain("does not compile");
    expect(editor.disk.paths.filter((path) => path.includes("drafts/simulations"))).toEqual([]);
    await takePicture(page, "simulate-c-arrival");
    expect(await findings(page, "arrival", { within: ".beside" })).toEqual([]);
    await press(page, "Show me");
    await pane().getByText("The primary decides who gets the seat").waitFor();
    await picture(page).waitFor();
    await takePicture(page, "simulate-d-first");
  });

  await step("after a reload, a remark and the run on its passage each have their own words", async () => {
    await window.reload();
    ({ page } = window);
    await bars(page).nth(1).click();
    await pane()
      .getByRole("link", { name: /So that no confirmed sale is lost/ })
      .waitFor();
    await bars(page).nth(2).click();
    await pane().getByText("Because a crash can destroy a sale").first().waitFor();
    await pane().getByText("The checker found that the property fails if S1 or S2 restarts").first().waitFor();
    await picture(page).waitFor();
    expect(await bars(page).count()).toBe(5);
    await wear(page, "Light Modern");
    await takePicture(page, "simulate-e-run");
    expect(await findings(page, "drafted run", { within: ".beside" })).toEqual([]);
    await press(page, "Walk me through it");
    await picture(page).waitFor();
    await pane().getByText("Checked for two buyers, one seat and one failover").click();
    await pane().getByText("Only a language model has compared the two").waitFor();
    await takePicture(page, "simulate-f-details");
  });

  await step("the paper's sentence is a switch", async () => {
    await page.locator(".rule-switch").first().click();
    await pane().getByText("and crashed before S2 had a copy").first().waitFor();
    await takePicture(page, "simulate-g-switch");
    await page.keyboard.press("Escape");
  });

  await step("a passage that was left out can be simulated, and Stop changes nothing", async () => {
    const before = saved();
    const second = scriptedModel([["Story: One", new Promise(() => {})]]);
    world.languageModels = [second];
    await bars(page).last().scrollIntoViewIfNeeded();
    await pane().getByRole("button", { name: "Is a second quick?" }).click();
    await press(page, "Simulate this");
    await eventually(() => second.requests.join()).toMatch(/<passage>\s*Failover takes under a second/);
    await press(page, "Stop");
    await pane().getByText("5 remarks by Oracle").waitFor();
    await eventually(() => second.tokens[0]?.isCancellationRequested).toBe(true);
    expect(saved()).toEqual(before);
  });

  await step("once shared, ▷ opens the paper at its first run, with the simulation's lesson", async () => {
    world.answer = choosing(["Share"]);
    await press(page, "Share with the group");
    await eventually(() => Object.keys(editor.disk.textsUnder(`${folder}/sessions`))).toContain("tandem/guide.md");
    await editor.settled();
    await window.act(() => window.activeTab.panel.dispose());
    await window.run("idsrg.runSessionSimulation", { session: "tandem/tandem" });
    const opened = (await window.frameWith(".read-paper[aria-busy=false]")).page();
    await opened.locator(".remark-bar.has-pane").first().waitFor();
    await opened.getByRole("region", { name: "Simulation" }).getByText("Make it work").first().waitFor();
    await opened.getByRole("region", { name: "Simulation" }).getByText("A language model wrote this").waitFor();
    await takePicture(opened, "simulate-h-lesson");
  });

  await step("it plays on the group's website, without the PDF", async () => {
    const project = siteProject();
    onTestFinished(() => rmSync(project.root, { recursive: true }));
    for (const [path, text] of Object.entries(editor.disk.textsUnder(`${folder}/sessions`)))
      project.write(`sessions/${path}`, text);
    const command = [join(projectRoot, "dist/cli.js"), "site", "sessions/tandem", "--out", "site"];
    execFileSync(process.execPath, command, { cwd: project.root, stdio: "pipe" });
    const preview = await startPreviewServer(project.out);
    const site = await (await sharedBrowser()).newPage({ viewport, reducedMotion: "reduce" });
    onTestFinished(() => site.close().finally(() => preview.dispose()));
    const [session] = globSync("**/tandem.html", { cwd: project.out });
    await site.goto(`${preview.url}${session}#/read/paper`);
    await site.getByRole("button", { name: "Why not confirm the sale at once?" }).click();
    await picture(site).waitFor();
    await site.getByText("Checked for two buyers").first().waitFor();
    await takePicture(site, "simulate-i-site");
  });
});

test("“Simulate this paper” serves an explained paper, states its cost, and keeps the commentary if it fails", async () => {
  const { editor, window } = await openWorkspace({ "tandem.pdf": tandemPdf() }, { guides: "none", viewport });
  const model = scriptedModel([tandemCommentary, ...Array.from({ length: 4 }, () => "Here is a poem instead.")]);
  world.languageModels = [model];
  const { page } = await window.openFile(`${folder}/tandem.pdf`);
  const pane = besideText(page);
  await press(page, "Explain this paper");
  await pane.getByLabel(/Simulate its protocol too/).uncheck();
  await press(page, "Allow for this paper");
  await pane.getByRole("button", { name: "Simulate this paper" }).waitFor();
  const before = editor.disk.textsUnder(`${home}/commentaries`);
  expect(model.requests.length).toBe(1);

  await press(page, "Simulate this paper");
  await pane.getByText(/so it is not shown.*The commentary is as it was/).waitFor();
  await press(page, "Use a chat instead");
  await pane.getByText("two to six more requests").waitFor();
  await takePicture(page, "simulate-m-cost");
  await press(page, "Not now");
  await pane.getByRole("button", { name: "Simulate this paper" }).waitFor();
  expect([model.requests.length, editor.disk.textsUnder(`${home}/commentaries`)]).toEqual([5, before]);
});

test("without a folder or a model, each reply is pasted, and “no protocol” and the paper's own failure are reported", async () => {
  const { window } = await openPdf(tandemPdf(), { viewport });
  let { page } = window;
  const pane = () => besideText(page);
  const answer = async (heading: RegExp, reply: string): Promise<void> => {
    await pane().getByRole("heading", { name: heading }).waitFor();
    await pasteReply(page, reply);
  };
  await press(page, "Explain this paper");
  await answer(/Ask in any chat/, tandemCommentary);
  await answer(/Ask any chat for a simulation/, "No protocol: it only sells seats.");
  await pane().getByText("A chat assistant found no protocol to simulate: “it only sells seats.”").waitFor();
  await takePicture(page, "simulate-j-none");
  await window.reload();
  ({ page } = window);
  await pane().getByText("found no protocol to simulate").waitFor();
  expect(
    await pane()
      .getByRole("button", { name: /^Simulate/ })
      .count(),
  ).toBe(0);

  await select(page, "A client sends its request");
  await press(page, "Simulate this");
  const addsRule = tandemReply.replace(
    'inPaper: { phrase: "the backup refuses every copy from" },',
    'notInPaper: true, inPaper: { phrase: "the backup refuses every copy from", fit: "opposite" },',
  );
  await answer(/Ask any chat for a simulation/, addsRule);
  await answer(/Now ask a new chat/, soundReview);
  await pane().getByText("An open question:").waitFor();
  await page.setViewportSize({ width: 760, height: 600 });
  await takePicture(page, "simulate-k-question");
  await press(page, "Show the run");
  await pane().getByText("after it had sold the seat itself").first().waitFor();
  await takePicture(page, "simulate-l-order");
  expect(await pane().getByText("found no protocol").count()).toBe(0);
});
