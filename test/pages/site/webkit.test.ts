// The website's main flows in WebKit, the engine of Safari and of every browser on iOS.
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type PreviewServer, startPreviewServer } from "#programs/site/preview-server";
import { projectRoot } from "#test/editor/paths";
import { WAIT_MS } from "#test/editor/timeouts";
import { step } from "#test/editor/step";
import { isWebKitAvailable, openWebKit, type WebKitPage } from "#test/editor/webkit";
import { siteProject } from "#test/support/site-project";
import { dragOverIntroduction, printed, selectionStyle } from "../paper-parts";
import { lampSession } from "./site-parts";

/** Runs in the page. */
const clippedLabels = (): string[] =>
  [...document.querySelectorAll<HTMLElement>(".meeting :is(h1, .stage-caption, footer > button)")]
    .filter((label) => label.scrollWidth > label.clientWidth + 2 || label.getBoundingClientRect().right > innerWidth)
    .map((label) => label.ariaLabel ?? label.textContent);

describe.runIf(isWebKitAvailable())("in WebKit", () => {
  let project: ReturnType<typeof siteProject>;
  let preview: PreviewServer;
  let page: WebKitPage;

  beforeAll(async () => {
    project = siteProject();
    // The site publishes only the simulations that its sessions link to.
    project.write("sessions/spring/4-lamp.md", lampSession.replace("by boat.", "by [boat](lab:parrots)."));
    execFileSync(process.execPath, [join(projectRoot, "dist/cli.js"), "site", project.season, "--out", project.out], {
      stdio: "pipe",
    });
    preview = await startPreviewServer(project.out);
    page = await openWebKit();
  });
  afterAll(async () => {
    await page?.close();
    preview.dispose();
    rmSync(project.root, { recursive: true });
  });

  test("a guide is read, answered and annotated, and all of that survives a reload", async () => {
    const address = `${preview.url}sessions/spring/own.html`;
    const isOnStage = (part: string) =>
      page.waitFor(`//*[contains(@class, 'guide-stage')]${part}//*[name()='svg'][contains(@class, 'scene')]`);
    await page.goto(address);

    await step("a prediction is taken, and its scene plays", async () => {
      await page.waitFor("//nav[@class='path-bar']");
      await page.click("//a[.='Start the session']");
      await isOnStage("");
      await page.click("//*[@data-choice]//button[contains(., 'Coffee')]");
      await page.waitFor("//*[@data-choice][@class='wrong']");
    });

    await step("the article fits its page, and a rule that is crossed out in it fails", async () => {
      await page.evaluate(() => document.querySelector(".sentence-switch")?.scrollIntoView({ block: "center" }));
      await page.click("//button[@role='switch']");
      await isOnStage("//*[contains(@class, 'shows-pair')]");
      const layout = await page.evaluate(() => ({
        overflow: document.documentElement.scrollWidth - document.documentElement.clientWidth,
        line: getComputedStyle(document.querySelector(".rule-sentence")!).textDecorationLine,
      }));
      expect(layout).toEqual({ overflow: 0, line: "line-through" });
    });

    await step("a note is written", async () => {
      await page.evaluate(() => document.querySelector(".session-notes")?.scrollIntoView({ block: "center" }));
      await page.click("//*[contains(@class, 'session-notes')]//button");
      await page.type("//*[contains(@class, 'session-notes')]//textarea", "Whose clock is right?");
      await page.click("//button[.='Done']");
      await page.waitFor("//article[contains(@class, 'note')]");
    });

    await step("both are there after a reload", async () => {
      await page.goto(address);
      expect(await page.waitFor("//article[contains(@class, 'note')]")).toContain("Whose clock is right?");
      expect(await page.waitFor("//*[@data-choice][@class='wrong']")).toContain("Not quite.");
    });
  });

  test("a member prepares for the next meeting, and attends it", async () => {
    const address = `${preview.url}sessions/spring/consensus.html`;
    const marked = () =>
      page.evaluate(
        () => document.querySelector<HTMLElement>("[data-highlight=note-highlight]:has(div)")?.dataset["text"] ?? "",
      );

    await step("the home page leads to the meeting", async () => {
      await page.goto(`${preview.url}index.html`);
      await page.waitFor("//li[@aria-current='date']");
      await page.click("//a[.='Prepare for the meeting']");
    });

    await step("the meeting view runs a question's simulation, fits its labels and takes minutes", async () => {
      await page.click("//a[contains(., 'Lead the meeting')]");
      // The stops for the paper's remarks arrive later, and move the others.
      await page.waitFor("//button[contains(., 'A rule to break')]");
      await page.click("//button[starts-with(normalize-space(.), 'Begin')]");
      await page.click("//button[starts-with(@aria-label, 'Overview')]");
      await page.click("//button[@data-kind='guide'][contains(., 'A client gets no reply')]");
      await page.waitFor("//*[@class='meeting-run']//*[name()='svg'][contains(@class, 'scene')]");
      await page.type("//*[@id='meeting-line']", "Agreed");
      expect(await page.evaluate(clippedLabels)).toEqual([]);
    });

    await step("the minutes survive a reload", async () => {
      await page.goto(address);
      await page.waitFor("//*[@id='meeting-line']");
      expect(await page.evaluate(() => document.querySelector<HTMLTextAreaElement>("#meeting-line")?.value)).toBe(
        "Agreed",
      );
      await page.click("//button[starts-with(@aria-label, 'Overview')]");
      await page.click("//button[.='Stop leading']");
      await expect.poll(() => page.evaluate(() => location.pathname), { timeout: WAIT_MS }).toMatch(/index\.html$/);
      await page.goto(address);
      await page.waitFor("//*[contains(@class, 'path-bar')]");
      expect(await page.evaluate(() => document.querySelector("#meeting-line"))).toBeNull();
    });

    await step(
      "a member's own copy opens without Safari's missing stream iterator, and keeps a highlight",
      async () => {
        project.write("mine.pdf", printed);
        await page.evaluate(() => void (location.hash = "/read/raft"));
        await page.evaluate(() => {
          Reflect.deleteProperty(ReadableStream.prototype, Symbol.asyncIterator);
          // WebDriver cannot operate the system's file dialog.
          HTMLInputElement.prototype.click = () => {};
        });
        await page.click("//button[.='Read your copy here']");
        await page.chooseFile(join(project.root, "mine.pdf"));
        await page.waitFor("//*[@aria-busy='false']//*[*[@class='endOfContent']]//span[contains(., 'Introduction')]");
        await page.waitFor("//*[@class='slices']");
        const { from, to, text } = await page.evaluate(dragOverIntroduction);
        await page.drag(from, to);
        expect(await page.evaluate(selectionStyle)).toEqual({ isTextHidden: true, isTinted: true });
        await page.click("//button[.='Highlight']");
        await expect.poll(marked, { timeout: WAIT_MS }).toBe(text);
        await page.goto(`${address}?again#/read/raft`);
        await expect.poll(marked, { timeout: WAIT_MS }).toContain("Introduction");
      },
    );

    await step("a highlight in the guide has its colour, although WebKit does not inherit it", async () => {
      await page.click("//*[contains(@class, 'to-guide')]");
      await page.waitFor("//p[@data-block]");
      await page.evaluate(() => {
        const words = document.querySelector(".body p[data-block]")!;
        words.scrollIntoView({ block: "center" });
        getSelection()?.selectAllChildren(words);
      });
      await page.click("//button[.='Highlight']");
      const colour = () =>
        page.evaluate(() => {
          const words = document.querySelector(".body p[data-block]");
          return words && getComputedStyle(words, "::highlight(note-highlight)").backgroundColor;
        });
      await expect.poll(colour, { timeout: WAIT_MS }).toBe("rgba(255, 204, 0, 0.32)");
    });
  });

  test("a chart's picture is computed, and takes the theme's colours", async () => {
    await page.goto(`${preview.url}simulations/parrots.html`);
    await page.waitFor("//*[@class='chart-marks']//*[name()='rect']");
    const fills = await page.evaluate(() =>
      ["var(", "color-mix("].map((start) => {
        const mark = document.querySelector(`.chart-marks [fill^="${start}"]`);
        return mark && getComputedStyle(mark).fill;
      }),
    );
    for (const fill of fills) expect(fill).toMatch(/^(rgb|color)\((?!0, 0, 0\))/);
  });

  test("the gallery filters its posters", async () => {
    await page.goto(`${preview.url}simulations.html`);
    const shown = () =>
      page.evaluate(() =>
        [...document.querySelectorAll("li[data-keywords]:not([hidden]) a")]
          .map((link) => link.getAttribute("href"))
          .join(),
      );
    expect(await shown()).toContain("ours");
    await page.type("//input", "raft");
    await expect.poll(shown, { timeout: WAIT_MS }).toMatch(/^(?!.*ours).*raft/);
  });

  test("search finds a session", async () => {
    await page.goto(`${preview.url}search.html`);
    await page.type("//input", "heliograph");
    expect(await page.waitFor("//*[@id='results']/li[contains(., 'heliograph')]")).toContain("Spring papers");
  });
});
