// A member's week on the website, in Firefox.
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { ElementHandle } from "puppeteer-core";
import { expect, onTestFinished, test } from "vitest";
import { startPreviewServer } from "#programs/site/preview-server";
import { eventually } from "#test/e2e/panels";
import { isFirefoxAvailable, openFirefox } from "#test/editor/firefox";
import { projectRoot } from "#test/editor/paths";
import { step } from "#test/editor/step";
import { WAIT_MS } from "#test/editor/timeouts";
import { textOf } from "#test/support/papers/read-pdf";
import { siteProject } from "#test/support/site-project";
import { dragOverIntroduction, finishedText, printed, selectionStyle } from "../paper-parts";

test.runIf(isFirefoxAvailable())("in Firefox, a member reads, plays, annotates, leads and prints", async () => {
  const project = siteProject();
  onTestFinished(() => rmSync(project.root, { recursive: true }));
  project.write("mine.pdf", printed);
  project.write("sessions/spring/about.md", "We also like [VMware FT](session:more-classics/vmware-ft).");
  execFileSync(process.execPath, [join(projectRoot, "dist/cli.js"), "site", project.season, "--out", project.out], {
    stdio: "pipe",
  });
  const preview = await startPreviewServer(project.out);
  onTestFinished(() => preview.dispose());
  const browser = await openFirefox(project.root);
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(WAIT_MS);
  const errors = new Array<unknown>();
  page.on("pageerror", (error) => void errors.push(error));
  const shown = (selector: string) =>
    page.locator(selector).filter((element) => element.checkVisibility({ visibilityProperty: true }));
  const textIn = (selector: string) =>
    shown(selector)
      .map((element) => element.textContent)
      .wait();
  /** The guide stays in the page behind the paper, with buttons of the same names. */
  const press = async (label: RegExp): Promise<void> => {
    const find = (source: string) =>
      [...document.querySelectorAll("button")].find(
        (each) => new RegExp(source).test(each.textContent) && each.checkVisibility({ visibilityProperty: true }),
      );
    const button = await page.waitForFunction(find, {}, label.source);
    await (button as ElementHandle).click();
  };
  const fragment = () => page.evaluate(() => location.hash);

  await step("the guide's stage draws a scene", async () => {
    await page.goto(`${preview.url}sessions/spring/consensus.html#/path`);
    await shown(".guide-stage .stage-frame:not(.scene-cover) svg.scene").wait();
  });

  await step("a switch replays the run, and says which decision differs", async () => {
    await page.focus('[data-rule="oneVote"] .sentence-switch');
    await page.keyboard.press("Enter");
    await shown(".shows-pair svg.scene").wait();
    await eventually(() => textIn(".narration")).toMatch(/^With the rule: .+ Without it: /);
  });

  await step("a member's own PDF keeps a note, and Back returns to the guide", async () => {
    await press(/^Paper/);
    const [chooser] = await Promise.all([page.waitForFileChooser(), press(/Read your copy here/)]);
    await chooser.accept([join(project.root, "mine.pdf")]);
    await shown(`[aria-busy="false"] ${finishedText} span::-p-text(Introduction)`).wait();
    const { from, to, text } = await page.evaluate(dragOverIntroduction);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
    expect(await page.evaluate(() => getSelection()?.getRangeAt(0).toString())).toBe(text);
    expect(await page.evaluate(selectionStyle)).toEqual({ isTextHidden: true, isTinted: true });
    await press(/^Note$/);
    await shown(".note-editor textarea").wait();
    await page.keyboard.type("Why here?");
    await press(/^Done$/);
    await page.reload();
    await page.locator(".read-paper article.note ::-p-text(Why here?)").wait();
    expect(await fragment()).toBe("#/read/raft");
    await page.evaluate(() => history.back());
    await shown(".to-guide[aria-current]").wait();
  });

  await step("the first print has the pictures that were never on screen", async () => {
    // A figure shows its scenario's title until it is drawn. Firefox prints a picture's own labels as shapes.
    const titles = await page.$$eval("[data-cue] .lab-fallback", (all) =>
      all
        .filter((each) => each.closest("figure")?.querySelector(".run-caption")?.textContent !== each.textContent)
        .map((each) => each.textContent),
    );
    const { lines } = await textOf(Buffer.from(await page.pdf({ format: "A4", pageRanges: "1-6" })));
    expect([titles.length > 5, lines.length > 30]).toEqual([true, true]);
    expect(lines.map(({ text }) => text).filter((text) => titles.includes(text))).toEqual([]);
  });

  await step("a line of minutes leaves the meeting's bar on one row", async () => {
    await page.evaluate(() => void (location.hash = "/meeting"));
    await press(/^Begin/);
    await press(/^Next.*PgDn/);
    await page.keyboard.type("Agreed\n");
    await shown(".meeting li::-p-text(Agreed)").wait();
    const middles = await page.$$eval(".meeting > footer > button:not([hidden])", (buttons) =>
      buttons.map((button) => button.getBoundingClientRect()).map(({ y, height }) => y + height / 2),
    );
    expect(Math.max(...middles) - Math.min(...middles)).toBeLessThan(8);
  });

  await step("Back leaves the meeting for the home page", async () => {
    await page.evaluate(() => history.back());
    await page.waitForFunction(() => location.pathname.endsWith("/index.html") && document.readyState === "complete");
  });

  await step("the keyboard moves a handle, and the picture follows", async () => {
    await page.goto(`${preview.url}guides/more-classics/vmware-ft.html`);
    await shown(".guide-stage .stage-frame:not(.scene-cover)").wait();
    await page.focus('[data-cue] a[aria-label$="What is lost was never promised"]');
    await page.keyboard.press("Enter");
    const handle = await page.locator(".shows-handles .chart-slider input").waitHandle();
    const picture = () => page.$eval(".shows-handles svg.scene", (scene) => scene.ariaLabel);
    await handle.press("Home");
    await eventually(() => handle.evaluate(({ value, min }) => value === min)).toBe(true);
    const early = await picture();
    await handle.press("End");
    await eventually(picture).not.toBe(early);
  });

  await step("the player answers a request", async () => {
    await page.goto(`${preview.url}simulations/raft.html`);
    await press(/^Write x=2$/);
    await shown('[aria-label="What happens"] ::-p-text(x=2)').wait();
  });

  expect(errors).toEqual([]);
});
