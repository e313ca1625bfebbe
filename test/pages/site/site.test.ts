// A website as `idsrg site` writes it, served on loopback under a sub-path, on a desktop and on a phone.
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { sum } from "#base/numbers";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { readAnnotations } from "#reading/notes/notes-annotations";
import { type PreviewServer, startPreviewServer } from "#programs/site/preview-server";
import { meetingFragment, pathFragment } from "#programs/wire/site-links";
import {
  cursor,
  eventually,
  followText,
  resumeRun,
  showAllControls,
  simulationBeside,
  takeControls,
} from "#test/e2e/panels";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { WAIT_MS } from "#test/editor/timeouts";
import { keepFailure, takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { seasonText, siteProject } from "#test/support/site-project";
import {
  accessibilityOf,
  lampSession,
  minutedSession,
  phone,
  servePage,
  simulationIn,
  smallControls,
} from "./site-parts";
import { readAt } from "../guide/article-parts";
import { currentPart, openGuidePart, openPart, openRow } from "#test/e2e/path-bar";

const project = siteProject();
let preview: PreviewServer;

beforeAll(async () => {
  project.write("sessions/spring/season.md", seasonText("library: all\n"));
  project.write("sessions/spring/4-lamp.md", lampSession);
  project.write("sessions/spring/5-minuted.md", minutedSession);
  execFileSync(process.execPath, [join(projectRoot, "dist/cli.js"), "site", project.season, "--out", project.out], {
    stdio: "pipe",
  });
  preview = await startPreviewServer(project.out);
});
afterAll(() => {
  preview.dispose();
  rmSync(project.root, { recursive: true });
});

const desktop = { viewport: { width: 1280, height: 720 }, permissions: ["clipboard-read", "clipboard-write"] };

/** Opens a page, and fails the test if that page throws or requests anything that is not on loopback. */
async function open(path: string, options: BrowserContextOptions, beforeScripts?: () => void) {
  const context = await (await sharedBrowser()).newContext({ ...options, reducedMotion: "reduce" });
  context.setDefaultTimeout(WAIT_MS);
  const requested = new Set<string>();
  const errors = new Array<string>();
  context.on(
    "request",
    (request) => /^https?:/.test(request.url()) && requested.add(request.url().replace(/[?#].*/, "")),
  );
  context.on("weberror", (error) => errors.push(error.error().message));
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") await keepFailure(page, task.name);
    await context.close();
    expect([...errors, ...[...requested].filter((url) => new URL(url).hostname !== "127.0.0.1")]).toEqual([]);
  });
  const page = await context.newPage();
  if (beforeScripts) await page.addInitScript(beforeScripts);
  await page.goto(preview.url + path);
  const sizeOf = (path: string): number => gzipSync(readFileSync(join(project.out, path))).length;
  const expectTransferWithin = (bytes: number): void => {
    const sizes = [...requested].map((url) => url.slice(preview.url.length)).map((at) => [at, sizeOf(at)] as const);
    const total = (isFont: boolean): number =>
      sum(sizes.filter(([path]) => path.endsWith(".woff2") === isFont).map(([, size]) => size));
    expect(total(false), sizes.join(" ")).toBeLessThanOrEqual(bytes);
    // The text does not wait for its typefaces, so they have a budget of their own.
    expect(total(true), sizes.join(" ")).toBeLessThanOrEqual(168_000);
  };
  return { page, expectTransferWithin };
}

test("a guide is readable without JavaScript within 100 kB, before its typefaces", async () => {
  const { page, expectTransferWithin } = await open("guides/classics/raft.html", {
    ...phone,
    javaScriptEnabled: false,
  });
  await page.locator(".body h2").first().waitFor();
  expectTransferWithin(100_000);
  const next = page.getByRole("navigation", { name: "Read next" }).getByRole("link").first();
  expect((await fetch(await next.evaluate((link: HTMLAnchorElement) => link.href))).status).toBe(200);
});

test("a member prepares for the next meeting, and attends it", async () => {
  const { page } = await open("index.html", desktop);
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const downloaded = async (button: string): Promise<string> => {
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      button === "Export…"
        ? press("More tools").then(() => page.getByRole("menuitem", { name: button }).click())
        : press(button),
    ]);
    return readFileSync(await download.path(), "utf8");
  };
  const note = async (passage: string, text: string): Promise<void> => {
    await page.locator(passage).first().selectText();
    await press("Note");
    await page.locator(".note-editor").getByRole("textbox").fill(text);
    await press("Done");
  };

  await step("the home page leads to the meeting", async () => {
    expect(await page.getByRole("link", { name: /^Subscribe/ }).getAttribute("href")).toMatch(
      /^webcal:.*calendar\.ics$/,
    );
    expect(await accessibilityOf(page)).toEqual([]);
    const next = page.locator(".site-next:visible");
    expect(await next.textContent()).toMatch(/^Next meeting.*Room 4(?!.*SECRET)/);
    expect(await page.locator(".site-schedule [aria-current] h3").textContent()).toMatch(/^Consensus.* Next$/);
    await takePicture(page, "site-home");
    await next.getByRole("link", { name: "Prepare for the meeting" }).click();
    await page.locator(".session-notes").waitFor({ state: "attached" });
    expect(await accessibilityOf(page)).toEqual([]);
  });

  await step("notes are taken on the group's text and on the paper's guide", async () => {
    await note("text=Bring a lighthouse", "Who keeps the <b>lamp</b>?");
    expect(await page.locator(".to-guide").textContent(), "a jump past the guide").not.toContain("done");
    await page.getByRole("link", { name: /^(Start|Continue) the session/ }).click();
    await page.locator(".guide-stage .stage-frame svg").first().waitFor();
    await note(".borrowed > p[data-block]", "Timeouts are random.");
    await takePicture(page, "site-borrowed-article");
  });

  await step("the brief has them, and its question survives a reload and is copied", async () => {
    await openRow(page, "point 1");
    await openPart(page, "Notes");
    for (const text of ["Timeouts are random.", "2099"]) await page.locator(".brief").getByText(text).waitFor();
    await press("Ask a question");
    await page.getByRole("textbox", { name: "Your question" }).fill("Why five servers?");
    await press("Just save");
    await press("Ask the group");
    await page.reload();
    await press("Copy for chat");
    await page.getByText("Copied, but not sent yet.").waitFor();
    await takePicture(page, "site-ask-from-path");
    expect(await accessibilityOf(page)).toEqual([]);
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
      /^Question: Why five servers\?[^]*spring\/consensus\.html$/,
    );
    expect(await downloaded("Export…")).toMatch(/2099.*Why five servers\?.*Timeouts are random/s);
  });

  await step("the notes have survived too, and are exported with the member's name", async () => {
    await openGuidePart(page);
    await page.locator("article.note").getByText("Who keeps the <b>lamp</b>?").waitFor();
    await page.getByLabel("Sign exported notes as").fill("Tess");
    expect(readAnnotations(await downloaded("Export my notes"), "")?.notes).toContainEqual(
      expect.objectContaining({ body: "Who keeps the <b>lamp</b>?", season: "spring", creator: "Tess" }),
    );
  });

  await step("the group's own simulation runs, and Back returns to the text", async () => {
    await page.getByRole("link", { name: "run our commit protocol" }).click();
    await simulationBeside(page).locator(".turn-suggestion.primary").click();
    await page.waitForURL(/#\/run\?lab=ours.*step=[1-9]/);
    await takePicture(page, "site-own-simulation");
    await page.goBack();
    await simulationBeside(page).waitFor({ state: "hidden" });
  });

  await step("the meeting view has the same agenda as the page", async () => {
    const listed = await page.locator(".site-agenda li > a").allTextContents();
    await page.getByRole("link", { name: "Lead the meeting" }).click();
    const meeting = page.getByRole("region", { name: "Meeting" });
    await meeting.getByRole("button", { name: "Show your copy of the paper…" }).waitFor();
    const stops = await meeting.locator(".meeting-overview li > button > span:last-child").allTextContents();
    // Only the meeting also stops at the remarks on the paper.
    const remarks = withCurlyQuotes(readFileSync(join(projectRoot, "sessions/classics/remarks/raft.md"), "utf8"));
    const questions = stops.filter((stop) => !remarks.includes(`> [${stop}]`));
    expect(questions.slice(1, -1)).toEqual(listed);
    expect(await meeting.locator("header img").evaluate((logo: HTMLImageElement) => logo.naturalWidth)).not.toBe(0);

    await meeting.getByRole("button", { name: "Paste questions…" }).click();
    await page.keyboard.insertText("Mei Lin\n  9:12 AM\nWhy five?\n:eyes:\n2\n9:13\nRunning late");
    expect(await accessibilityOf(page)).toEqual([]);
    await meeting.getByRole("button", { name: "Add 1 question" }).click();
    // The question follows the design and three remarks.
    for (let move = 0; move < 4; move++)
      await meeting.getByRole("group", { name: "Why five?" }).getByRole("button", { name: "Move earlier" }).click();
    await meeting.getByRole("button", { name: "Drop this stop" }).nth(1).click();
    const labels = await meeting.locator(".meeting-overview li b").allTextContents();
    const firstSpare = labels.find((label) => label.startsWith("If needed"));
    expect([labels[0], firstSpare]).toEqual(["Mei Lin asks ", "If needed: The design in two minutes "]);

    const fromGuide = meeting.getByRole("button", { name: /^From the guide/ });
    await fromGuide.nth(1).click();
    await meeting.locator("svg.scene").waitFor();
    await meeting.getByRole("textbox", { name: "Minutes" }).fill("Agreed");
    expect(await accessibilityOf(page)).toEqual([]);
  });
});

test("a second tab erases no answers, progress, questions or minutes", async () => {
  const raft = "guides/classics/raft.html";
  const { page: second } = await open(raft, desktop);
  await second.locator(".session-notes").waitFor({ state: "attached" });
  const first = await second.context().newPage();
  const press = (tab: Page, name: string) => tab.getByRole("button", { name }).first().click();
  const field = (tab: Page, name: string) => tab.getByRole("textbox", { name });
  const openMeeting = (tab: Page) => tab.goto(`${preview.url}${raft}#${meetingFragment}`);

  await step("a question from a guide names its author and the session that reads the paper", async () => {
    const heading = second.locator(".body > h2").first();
    await heading.selectText();
    const words = await second.evaluate(() => String(getSelection()).trim());
    await second.getByRole("link", { name: "Ask the group" }).first().click();
    await second.keyboard.type("Why?");
    await second.getByRole("textbox", { name: /^Your name/ }).fill("Ada");
    await press(second, "Copy for chat");
    await second.getByText("Copied, but not sent yet.").waitFor();
    expect((await second.evaluate(() => navigator.clipboard.readText())).split(/\r?\n/)).toEqual([
      `Question: On “${words}”: Why?`,
      "— Ada, https://club.example/papers/sessions/spring/consensus.html",
    ]);
  });

  await step("the first tab writes while the second is open", async () => {
    await first.goto(preview.url + raft);
    await openRow(first, "question 1");
    await field(first, "My answer").fill("A whole answer");
    await press(first, "Show our answer");
    await first.getByText("Saved to your notes").waitFor();
    await openRow(first, "question 3");
    await field(first, "My answer").fill("Half an ans");
    await openMeeting(first);
    await press(first, "Begin");
    await field(first, "Minutes").pressSequentially("First minutes\n");
    await first.goto(`${preview.url}sessions/spring/consensus.html`);
    await field(first, "Add a question").fill("Half a quest");
    await first.close();
  });

  await step("the second tab writes too, and reports a full storage", async () => {
    await openRow(second, "question 1");
    await openMeeting(second);
    await press(second, "Begin");
    await press(second, "Next question");
    await second.evaluate(() => {
      for (let size = 2 ** 23; size >= 1; size /= 2)
        try {
          localStorage.setItem("filler", (localStorage.getItem("filler") ?? "") + "x".repeat(size));
        } catch {
          // Try half as much.
        }
    });
    await field(second, "Minutes").fill("S");
    const warning = second.getByRole("alert").filter({ hasText: "Your draft is not stored" });
    await warning.waitFor();
    await second.evaluate(() => localStorage.removeItem("filler"));
    await warning.getByRole("button", { name: "Try again" }).click();
    await warning.waitFor({ state: "detached" });
  });

  await step("after a reload, everything from both tabs is there", async () => {
    await second.reload();
    await eventually(() => field(second, "Minutes").inputValue()).toBe("S");
    for (const key of ["PageUp", "ArrowUp"]) await field(second, "Minutes, a question").press(key);
    await eventually(() => field(second, "Minutes of this stop").inputValue()).toBe("- First minutes");
    await second.goto(`${preview.url}sessions/spring/consensus.html`);
    await eventually(() => field(second, "Add a question").inputValue()).toBe("Half a quest");
    await second.getByRole("link", { name: "Continue the session" }).click();
    await openRow(second, "question 1, done");
    await eventually(() => field(second, "My answer").inputValue()).toBe("A whole answer");
    await openRow(second, "question 3");
    await eventually(() => field(second, "My answer").inputValue()).toBe("Half an ans");
  });
});

test("on a phone, the schedule, a past session, the library, the gallery and the search fit", async () => {
  const { page } = await open("index.html", phone);
  const expectUsable = async (): Promise<void> => {
    expect([...(await accessibilityOf(page)), ...(await smallControls(page))], page.url()).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), page.url()).toBe(phone.viewport.width);
  };

  await step("the home page fits", expectUsable);

  await step("a past session leads with its minutes", async () => {
    await page.locator('a[href*="leases"]').getByText("Minutes").click();
    await page.locator(".session-notes").waitFor({ state: "attached" });
    expect(await page.locator("h2:visible").first().textContent()).toBe("Minutes");
    await eventually(() =>
      page.getByAltText("Whiteboard").evaluate((image: HTMLImageElement) => image.naturalWidth),
    ).toBe(900);
    const slides = await page
      .getByRole("link", { name: "Open the slides" })
      .evaluate((link: HTMLAnchorElement) => link.href);
    expect(await (await fetch(slides)).text()).toMatch(/^%PDF-[^]*Slides/);
    await expectUsable();
    expect(await page.locator(".point").isVisible(), "the agenda already shows it").toBe(false);
    await page.getByRole("link", { name: "Who renews a lease?" }).click();
    await page.locator(".think-point[aria-current]").getByRole("button", { name: "Add note" }).waitFor();
    await openGuidePart(page);
  });

  await step("the library fits", async () => {
    await page.getByRole("link", { name: "Guides" }).click();
    await page.waitForURL(/guides\.html$/);
    await expectUsable();
  });

  await step("the gallery applies a filter that was typed before its script arrived", async () => {
    let release = (): void => {};
    const released = new Promise<void>((done) => (release = done));
    await page.route("**/*.js", (route) => released.then(() => route.continue()));
    await page.getByRole("link", { name: "Simulations", exact: true }).click();
    await page.waitForURL(/simulations\.html/, { waitUntil: "commit" });
    await page.getByRole("searchbox").fill("raft");
    await eventually(() => page.locator(".site-poster:visible").count(), "before the script").toBeGreaterThan(1);
    release();
    await page.waitForLoadState();
    const shown = await page
      .locator("li[data-keywords]:visible")
      .evaluateAll((all) => all.map(({ dataset, textContent }) => /raft/i.test(textContent + dataset["keywords"])));
    expect(new Set(shown), "whether each poster matches").toEqual(new Set([true]));
    await expectUsable();
    await page.getByRole("searchbox").fill("xylophone");
    await page.getByText("No simulation matches.").waitFor();
  });

  await step("a search result leads to its passage", async () => {
    await page.goto(`${preview.url}search.html?q=heliograph`);
    const result = page.locator("#results li").filter({ hasText: "Spring papers" }).getByRole("link");
    await result.waitFor();
    expect(await accessibilityOf(page)).toEqual([]);
    await result.click();
    await page.waitForURL(/sessions\/spring\/leases\.html/);
  });

  await step("once every meeting is past, the home page features the last one", async () => {
    await page.clock.setFixedTime("2100-01-01");
    await page.goto(`${preview.url}index.html`);
    expect(await page.locator(".site-next:visible .eyebrow").allTextContents()).toEqual(["Latest meeting"]);
  });
});

test("a search for a simulation leads to its entry, where a closed run resumes", async () => {
  const { page } = await open("search.html?q=TrueTime", desktop);
  await page
    .locator("#results a[href*='s4.html#']")
    .filter({ hasText: /^TrueTime$/ })
    .first()
    .click();
  const entry = page.locator('.entry.is-running[open]:has([data-lab="truetime"])');
  await simulationBeside(page).locator(".study svg").first().waitFor();
  expect((await entry.boundingBox())!.y).toBeLessThan(200);
  await page.waitForURL(/#\/run\?lab=truetime/);
  await page.reload();
  await entry.waitFor();
  await followText(page);
  await entry.waitFor({ state: "detached" });
  await resumeRun(page);
  await entry.waitFor();
});

test("a search from a guide puts that guide first, and a result opens at its passage", async () => {
  const { page } = await open("guides/summer-2021/s4.html", desktop);
  await page.getByRole("link", { name: "Search", exact: true }).click();
  await page.getByRole("searchbox").fill("why leases");
  const first = page.locator("#results li").first();
  await eventually(() => first.innerText()).toMatch(/^Paxos Leader Leases\n[^]*Spanner §4\.1\.1$/);
  await page.getByRole("searchbox").fill("wound-wait");
  await first.getByRole("link", { name: "What is wound-wait?" }).click();
  const remark = page.getByText("It is a rule for who gives way").first();
  const isInView = (own: Element): boolean => {
    const { top } = own.getBoundingClientRect();
    return own.checkVisibility() && top >= 0 && top < innerHeight;
  };
  await eventually(() => remark.evaluate(isInView)).toBe(true);
});

test("a page downloads the related texts only for a question, and finds them in another guide too", async () => {
  const { page } = await open("guides/summer-2021/s4.html", desktop);
  const downloads = () =>
    page.evaluate(
      () =>
        performance.getEntriesByType("resource").filter(({ name }) => /site-related|search\.json/.test(name)).length,
    );
  await page.waitForFunction(() => "hostChannel" in window);
  expect(await downloads()).toBe(0);
  const request = { question: "Is Spanner CP or AP?", selection: "", reading: "corbett-spanner", section: "1" };
  const related = await page.evaluate(`hostChannel.peer.call("related", ${JSON.stringify(request)})`);
  expect(related).toMatchObject({ items: [{ source: "CAP", link: { session: "more-classics/cap" } }] });
  expect(await downloads()).toBe(2);
});

test("the heaviest guide runs its first simulation within the transfer budget", async () => {
  const { page, expectTransferWithin } = await open("guides/summer-2021/s4.html", desktop, () => {
    // The next scenes are fetched at the first idle moment, which would race with the count.
    window.requestIdleCallback = () => 0;
  });
  await page.locator(".guide-stage").scrollIntoViewIfNeeded();
  await page.locator(".guide-stage .stage-frame svg").first().waitFor();
  await takePicture(page, "site-choice");
  // Its first scene is a chart, which needs the engine.
  expectTransferWithin(622_000);
});

test("on a phone, a guide is accessible and its controls are large enough", async () => {
  const { page } = await open("guides/classics/raft.html", phone);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  expect([...(await accessibilityOf(page)), ...(await smallControls(page))]).toEqual([]);
});

test("on a phone, a session leads from its guide to its brief, and a reload returns to the same place", async () => {
  const { page } = await open(`sessions/spring/own.html#${pathFragment}`, phone);
  const expectUsable = async (screen: string): Promise<void> => {
    await takePicture(page, `site-path-${screen}`);
    expect(await accessibilityOf(page), screen).toEqual([]);
    const overflows = await page
      .locator("html, .path-body")
      .evaluateAll((all) => all.map((each) => each.scrollWidth > each.clientWidth));
    expect(overflows, screen).not.toContain(true);
  };

  await step("a prediction is answered", async () => {
    await page.locator(".session-notes").waitFor({ state: "attached" });
    await page.getByRole("button", { name: "Coffee." }).tap();
    await page.getByText("Not quite.").waitFor();
    await page.locator(".guide-stage svg.scene").first().waitFor();
    await expectUsable("prediction");
  });

  await step("an answer survives a reload, and is compared with the guide's", async () => {
    const rows = page.locator(".path-track").getByRole("button");
    expect(await rows.allTextContents()).toEqual([expect.stringMatching(/^Guide/), "Paper", "Discussion", "Notes"]);
    expect(await smallControls(page)).toEqual([]);
    await openRow(page, "question 1");
    await page.getByRole("textbox", { name: "My answer" }).fill("Propose <y>.");
    await page.reload();
    await page.getByRole("button", { name: "Show our answer" }).tap();
    await page.getByText("Our answer", { exact: true }).waitFor();
    const [answer, bar] = await Promise.all(
      [".discussion-answer", ".path-bar"].map((part) => page.locator(part).boundingBox()),
    );
    expect(answer!.y + answer!.height).toBeLessThanOrEqual(bar!.y);
    await page.getByRole("checkbox", { name: /bring this up/ }).click();
    await expectUsable("comparison");
  });

  await step("the discussion and the brief follow", async () => {
    await openRow(page, "point 1");
    await page.locator(".think-point").first().waitFor();
    await expectUsable("discussion");

    await openPart(page, "Notes");
    const unsure = page.locator(".brief-entry", { hasText: /^Still unsure.*Propose <y>\./ });
    await unsure.locator(".guide-quote").waitFor();
    await unsure.getByRole("button", { name: "Ask the group" }).click();
    await expectUsable("brief");
    expect(await smallControls(page)).toEqual([]);
  });
});

test("each part of a session has a URL, which Back, Forward, a reload and a pasted link follow", async () => {
  const { page } = await open("sessions/spring/consensus.html", desktop);
  const expectAt = async (fragment: string, part: string): Promise<void> => {
    await currentPart(page).filter({ hasText: part }).waitFor();
    await eventually(() => new URL(page.url()).hash).toBe(fragment);
  };
  const top = () => page.evaluate(() => scrollY);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  const start = page.getByRole("link", { name: "Start the session" });
  await start.focus();
  const atLink = await top();
  // Scrolling to the link starts the session, which renames it.
  await page.keyboard.press("Enter");
  await eventually(top).toBeGreaterThan(atLink + 100);
  await expectAt("", "Guide");
  const inGuide = await top();
  await page.locator(".to-read").click();
  await expectAt("#/read/raft", "Paper");
  await page.locator(".to-check").click();
  await openRow(page, "question 3");
  await page.reload();
  await expectAt("#/think", "Discussion");
  await page.locator("[aria-live]", { hasText: "Question 3" }).waitFor({ state: "attached" });
  await page.goBack();
  await expectAt("#/read/raft", "Paper");
  await page.goBack();
  await expectAt("", "Guide");
  expect(Math.abs((await top()) - inGuide)).toBeLessThan(30);
  await page.goBack();
  await eventually(top).toBe(atLink);
  for (const _ of [1, 2]) await page.goForward();
  await expectAt("#/read/raft", "Paper");
  await page.goto(`${preview.url}sessions/spring/consensus.html?pasted#/brief`);
  await expectAt("#/brief", "Notes");
});

test("Back returns from a heading in the contents, and from a turn, to the reader's place", async () => {
  const { page } = await open("guides/classics/dynamo.html", phone);
  const top = () => page.evaluate(() => scrollY);
  const expectNear = (place: number) => eventually(async () => Math.abs((await top()) - place)).toBeLessThan(30);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  await page.locator(".outline summary").click();
  const heading = page.locator(".outline").getByRole("link", { name: "A worse day" });
  await heading.focus();
  const atContents = await top();
  await heading.press("Enter");
  await eventually(top).toBeGreaterThan(atContents + 500);
  const atHeading = await top();
  await page.goBack();
  expect(page.url()).toContain("dynamo.html");
  await expectNear(atContents);
  await page.goForward();
  await expectNear(atHeading);

  await page.getByRole("link", { name: "A walks further" }).press("Enter");
  const turn = page.locator(".take-controls");
  await turn.waitFor();
  const atTurn = await top();
  await turn.click();
  await page.waitForURL(/#\/run/);
  const pane = simulationBeside(page);
  await pane.waitFor();
  await page.goBack();
  await pane.waitFor({ state: "hidden" });
  await expectNear(atTurn);
  await page.goForward();
  await pane.locator(".player.turn").waitFor();
  await page.reload();
  await pane.locator(".player.turn").waitFor();
  expect(page.frames()).toHaveLength(1);
  await page.goBack();
  await pane.waitFor({ state: "hidden" });
  await expectNear(atTurn);
});

test("a reload resumes “Invent it” by attacking the design so far", async () => {
  const { page } = await open("simulations/paxos.html", desktop);
  const press = (name: string) => page.getByRole("button", { name }).click();
  await press("Invent it");
  for (const name of ["Attack my design", "Ask most of them"]) {
    await press(name);
    await press("Skip to the end");
  }
  await eventually(() => page.evaluate(() => Object.values(sessionStorage).join())).toContain('"design":["B2"]');
  await page.reload();
  for (const name of ["Skip to the end", "Close on reply", "Skip to the end"]) await press(name);
  const design = page.getByRole("list", { name: "Your design" }).getByRole("listitem");
  await eventually(() => design.allTextContents()).toEqual(["Ask most of them", "Close on reply"]);
});

test("Back leaves a meeting for the home page, and not for the notes", async () => {
  const { page } = await open("sessions/spring/consensus.html#/brief", desktop);
  await currentPart(page).filter({ hasText: "Notes" }).waitFor();
  await page.evaluate(() => location.assign("#/meeting"));
  const meeting = page.getByRole("region", { name: "Meeting" });
  await meeting.getByRole("button", { name: "Begin" }).waitFor();
  await page.goBack();
  await page.waitForURL(/\/index\.html$/);
});

test("without sight or a mouse, a reader hears a scene in the guide's names, and skips to the paper", async () => {
  const { page } = await open("guides/classics/two-phase-commit.html", desktop);
  await page.locator(".sentence-switch").first().waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Tab");
  expect(await page.locator(":focus").textContent()).toBe("Paper");
  const links = page.locator("[data-cue]").getByRole("link", { name: /^Play/ });
  const names = await links.evaluateAll((all) => all.map((link) => link.ariaLabel));
  expect([names.length > 5, new Set(names).size]).toEqual([true, names.length]);
  await links.nth(1).press("Enter");
  const heard = (hasText: string) => page.locator(".narration", { hasText }).waitFor({ state: "attached" });
  await Promise.all(["Shop", "Bank"].map(heard));
  const description = await page.locator(".guide-stage svg.scene").getAttribute("aria-label");
  expect(description).toMatch(/^(?!.*\b[ABC]: ).*Shop/);
});

test("a reload stays at the paper, although the reader left the guide halfway", async () => {
  const { page } = await open("guides/classics/dynamo.html", desktop);
  await page.getByRole("heading", { name: "A worse day" }).evaluate((heading) => heading.scrollIntoView());
  await eventually(() => page.evaluate(() => Object.values(localStorage).join())).toMatch(/"place":\{"block":[1-9]/);
  await page.locator(".to-read").click();
  const offer = page.getByRole("button", { name: /Read your copy here/ });
  await offer.waitFor();
  await page.reload();
  await offer.waitFor();
  await page.waitForLoadState("networkidle");
  expect(new URL(page.url()).hash).toMatch(/^#\/read\//);
});

test("without sight, a reader hears the outcome of a switch that moves a handle", async () => {
  const { page } = await open("guides/classics/dynamo.html", desktop);
  await page.getByRole("switch", { name: /^R \+ W is greater/ }).press("Enter");
  await page.locator(".narration", { hasText: /misses/ }).waitFor({ state: "attached" });
});

test("on a phone, tasks and minutes come before the stage, and the player's buttons keep their size", async () => {
  const { page } = await open("sessions/spring/minuted.html", phone);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  expect((await page.locator("h2:visible").allTextContents()).slice(0, 2)).toEqual(["To do", "Minutes"]);
  expect(await page.locator(".guide-stage").isVisible()).toBe(false);
  await page.getByRole("link", { name: /^Guide: / }).tap();
  await page.locator(".guide-stage svg.scene").waitFor();

  await page.goto(`${preview.url}simulations/spanner.html`);
  await showAllControls(page);
  const prompt = page.locator("button.turn-prompt").first();
  const [drawn, touched] = await prompt.evaluate((button: HTMLElement) => [
    button.offsetHeight,
    Number.parseFloat(getComputedStyle(button, "::after").height),
  ]);
  expect(drawn).toBeLessThan(32);
  expect(touched).toBeGreaterThan(43.5);
});

test("an entry's instruction makes its move, even if it is pressed before the simulation has loaded", async () => {
  const { page } = await open("guides/classics/raft.html", desktop);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route("**/*.js*", (route) => released.then(() => route.continue()));
  await page.getByText("Try it: write to the log").click();
  const instruction = page.getByRole("link", { name: "Write x=2" });
  await instruction.click();
  release();
  await simulationBeside(page).getByRole("button", { name: "Undo", disabled: false }).waitFor();
  await instruction.waitFor({ state: "hidden" });
});

test("taking the controls leaves the text in place while the agenda is still in view above it", async () => {
  const { page } = await open("sessions/spring/consensus.html", desktop);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  const opening = page.locator(".borrowed p[data-block]").first();
  await readAt(opening, 0.55);
  await page.getByRole("button", { name: "Take the controls" }).waitFor();
  const { y } = (await opening.boundingBox())!;
  await takePicture(page, "site-before-takeover");
  await takeControls(page);
  await simulationBeside(page).locator(".player").waitFor();
  await takePicture(page, "site-after-takeover");
  expect(Math.abs((await opening.boundingBox())!.y - y)).toBeLessThan(60);
});

test("asking about a guide's run leaves the text as wide as it was, and describes the run for a chat", async () => {
  const { page } = await open("sessions/spring/consensus.html", desktop);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  const opening = page.locator(".borrowed p[data-block]").first();
  await readAt(opening, 0.55);
  const { width } = (await opening.boundingBox())!;
  await page.getByRole("button", { name: "Ask about this run" }).click();
  await page.getByRole("textbox", { name: "Ask about this run" }).fill("Who leads?");
  await page.keyboard.press("Enter");
  await page.getByText("the run on screen and a description of the simulations").waitFor();
  await takePicture(page, "site-ask");
  expect((await opening.boundingBox())!.width).toBeCloseTo(width, -1);
});

test("on a phone, the card of a run that is taken over keeps its buttons in view", async () => {
  const { page } = await open("guides/classics/raft.html", phone);
  await page.locator(".session-notes").waitFor({ state: "attached" });
  await readAt(page.getByText("Drag S1"), 0.1);
  await takeControls(page);
  const card = simulationBeside(page).locator(".player-card");
  await card.getByRole("heading", { name: "Your move" }).waitFor();
  await takePicture(page, "site-phone-your-move");
  const buttons = (await card.locator(".outcome-offers").boundingBox())!;
  const controls = (await simulationBeside(page).locator(".controls").boundingBox())!;
  expect(buttons.y + buttons.height).toBeLessThanOrEqual(controls.y);
});

test("on a phone, a tap cuts the line under it, the rules open in sight, and no repair is clipped", async () => {
  const { page } = await open("simulations/raft.html", phone);
  await page.getByRole("button", { name: "Break it" }).tap();
  const line = (await page.getByRole("button", { name: "Link S1–S2" }).boundingBox())!;
  await page.touchscreen.tap(line.x + line.width / 2, line.y + line.height / 2);
  await page.getByRole("button", { name: "Link S1–S2, cut" }).waitFor();

  await page.locator(".rules-toggle").tap();
  const panel = (await page.locator(".side-panel").boundingBox())!;
  expect(Math.min(panel.height, page.viewportSize()!.height - panel.y)).toBeGreaterThan(200);
  await takePicture(page, "site-phone-rules");

  await page.getByRole("button", { name: "Invent it" }).tap();
  await page.getByRole("button", { name: "Attack my design" }).tap();
  await page.getByRole("button", { name: "Skip to the end" }).tap();
  const repairs = page.locator(".invent-hand > button");
  await repairs.first().waitFor();
  const overflows = await repairs.evaluateAll((all) => all.map((one) => one.scrollHeight - one.clientHeight));
  expect(Math.max(...overflows)).toBeLessThan(2);
  await takePicture(page, "site-phone-repairs");
});

test("a reading on the web links each step to its own page, beside the guide's note", async () => {
  const { page } = await open("guides/summer-2021/s6.html", desktop);
  await page.getByRole("heading", { name: "Commentary on the documentation" }).click();
  const facts = page.locator(".section-notes h3 + p", { hasText: "Open this section" }).first();
  expect(await facts.getByRole("link", { name: "Open this section" }).getAttribute("href")).toMatch(/^https:.*grpc/);
  expect(await facts.locator("+ p").innerText()).not.toBe("");
  await takePicture(page, "site-web-reading");
});

test("a run can be embedded in a page of another origin, which cannot control it", async () => {
  const path = "simulations/raft.html#/run?lab=raft&scenario=figure-8&step=3";
  const { page } = await open(path, desktop);
  await page.locator(".player").waitFor();
  expect(await accessibilityOf(page)).toEqual([]);
  await page.getByRole("button", { name: "Embed" }).click();
  await page.getByText("Copied the HTML").waitFor();
  await page.goto(await servePage(await page.evaluate(() => navigator.clipboard.readText())));
  const lab = await simulationIn(page);
  expect(await cursor(lab)).toBe(3);
  const request = { kind: "request", id: 1, method: "show", params: { lab: "paxos" } };
  await page.evaluate((message) => frames[0]?.postMessage(message, "*"), request);
  await lab.getByRole("button", { name: "Next", exact: true }).click();
  await lab.waitForURL(/lab=raft.*step=(?!3\b)\d/);
  expect(await lab.locator(".site-bar").isVisible()).toBe(false);
});

test("the next guide asks a wrong prediction again, until the member gets it right", async () => {
  const { page } = await open("guides/summer-2021/s2.html", desktop);
  const prediction = page.locator('[data-prediction="predict:paxos/b3-bites"]');
  const right = await prediction.locator("[data-right] > button").innerText();
  await page.locator(".session-notes").waitFor({ state: "attached" });
  await prediction.locator("[data-choice]:not([data-right]) > button").first().click();
  await prediction.locator(".wrong").waitFor();
  await page.goto(`${preview.url}guides/summer-2021/s3.html`);
  await page.getByRole("button", { name: "Try it", exact: true }).click();
  const dialog = page.getByRole("dialog");
  await dialog.locator(".stage-picture svg").first().waitFor();
  await dialog.getByRole("button", { name: right }).click();
  await dialog.getByRole("button", { name: "Start the session" }).click();
  const looked = page.waitForResponse(/s2\.html$/);
  await page.goto(`${preview.url}guides/summer-2021/s6.html`);
  await (await looked).finished();
  await page.locator(".guide-stage .stage-frame svg").first().waitFor();
  expect(await page.locator(".recall-offer").count()).toBe(0);
});
