// A member reads their own copy of a paper on the website of a season that the planner wrote.
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { readPastedPapers } from "#reading/importer/pasted-papers";
import { newQuestionFiles } from "#reading/meeting/question-files";
import { editPlan, type PlanEdit } from "#reading/planner/edit-plan";
import { emptyPlan } from "#reading/planner/plan";
import { newSeasonChanges } from "#reading/planner/write-plan";
import { parseSession } from "#reading/session/parse-session";
import { type PreviewServer, startPreviewServer } from "#programs/site/preview-server";
import { parsePastedMessages } from "#reading/chat/pasted-messages";
import { meetingFragment } from "#programs/wire/site-links";
import { eventually } from "#test/e2e/panels";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { takePicture } from "#test/editor/picture";
import { WAIT_MS } from "#test/editor/timeouts";
import { step } from "#test/editor/step";
import { moveAsOrganiser } from "#test/programs/site/publishable";
import { ferryPdf, ferryTitle } from "#test/support/papers/ferry";
import { sessionOnFerry } from "#test/support/papers/ferry-folder";
import { relayPdf } from "#test/support/papers/relay";
import { siteProject } from "#test/support/site-project";
import { besideText, highlighted, line, openContents, printed, select } from "../paper-parts";
import { accessibilityOf, phone } from "./site-parts";
import { openPart, openRow } from "#test/e2e/path-bar";

const project = siteProject();
let preview: PreviewServer;

const titles = "f4: Facebook's Warm BLOB Storage System\nThe Lock Service of a Small Island";
const question = { text: "Why ten data blocks?", by: "Ada" };
const parse = (source: string) => parseSession(source, "", { lab: () => undefined, ids: [] }).session;

beforeAll(async () => {
  const edits: PlanEdit[] = [
    { kind: "set", field: "group", text: "Tuesday Papers" },
    { kind: "set", field: "ask", text: "https://chat.example/archives/C0PAPERS" },
    { kind: "add", papers: readPastedPapers(titles, []) },
    { kind: "schedule", start: "2099-01-20", rhythm: "weekly" },
    { kind: "time", time: "18:00" },
  ];
  const plan = edits.reduce(editPlan, emptyPlan("2099-01-01", "Europe/Berlin"));
  for (const { name, change } of newSeasonChanges(plan, "winter", "u1")) {
    project.write(`sessions/winter/${name}`, change(""));
    for (const { fileName, source } of name.includes("f4") ? newQuestionFiles(parse(change("")), [question], 0) : [])
      project.write(`sessions/winter/${fileName}`, source);
  }
  project.write("sessions/spring/season.md", "---\nid: spring\ntitle: Spring\npublish: [pdfs]\n---\n");
  const seal = "{ id: seal, title: Seals, summary: The last entry., text: It ends a log., names: [seal] }";
  project.write("sessions/ideas.yaml", `ideas: [${seal}]`);
  // The padding keeps the file's offsets valid.
  const withSymbols = printed.toString("latin1").replace("/BaseFont /Times-Roman", "/BaseFont /Symbol     ");
  project.write("papers/raft.pdf", Buffer.from(withSymbols, "latin1"));
  for (const [number, file] of [
    [4, ""],
    [5, ", file: ../../papers/raft.pdf"],
  ]) {
    const post = `{ id: p${number}, role: primary, kind: article, title: Post ${number}, authors: [], link: "https://blog.example/${number}"${file} }`;
    project.write(
      `sessions/spring/${number}.md`,
      `---\nid: w${number}\nnumber: ${number}\ntitle: A post\nmeeting: 2099-06-0${number}\nreadings: [${post}]\n---\n`,
    );
  }
  project.write("sessions/spring/7.md", sessionOnFerry(", file: ../../papers/ferry.pdf").replace("2099-01", "2099-07"));
  project.write("papers/ferry.pdf", ferryPdf());
  const ferry = `{ id: paper, role: primary, kind: paper, title: "${ferryTitle}", authors: [], remarks: remarks/ferry.md }`;
  project.write(
    "sessions/ferry/guide.md",
    `---\nid: ferry\ntitle: Ferry\nshort: Ferry\ndrafted: assistant\nreadings: [${ferry}]\n---\n`,
  );
  project.write(
    "sessions/ferry/remarks/ferry.md",
    "## §2.1 Sealing\n\n> [Why twelve seconds?](lab:none)\n\n> A lease lasts twelve seconds\n\nClocks drift.\n",
  );
  const args = [join(projectRoot, "dist/cli.js"), "site", "sessions/winter", "sessions/spring", "--out", "site"];
  const folders = ["winter", "spring"].map((name) => join(project.root, "sessions", name));
  for (const folder of folders) await moveAsOrganiser(folder, Date.now(), folders);
  execFileSync(process.execPath, args, { cwd: project.root, stdio: "pipe" });
  preview = await startPreviewServer(project.out);
});
afterAll(() => {
  preview.dispose();
  rmSync(project.root, { recursive: true });
});

const withSingleSlash = (url: string): string => url.replace(/^(http:\/\/[^/]+)\/\//, "$1/");

/** Fails the test if a page throws, breaks its content security policy, or does anything but read from the site. */
async function open(path: string, options: BrowserContextOptions = { viewport: { width: 1440, height: 860 } }) {
  const context = await (await sharedBrowser()).newContext({ ...options, reducedMotion: "reduce" });
  context.setDefaultTimeout(WAIT_MS);
  const requests = new Array<string>();
  const errors = new Array<string>();
  context.on(
    "request",
    (request) =>
      request.url().startsWith("http") && requests.push(`${request.method()} ${withSingleSlash(request.url())}`),
  );
  context.on("weberror", (error) => errors.push(error.error().message));
  context.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  onTestFinished(async () => {
    await context.close();
    expect([...errors, ...requests.filter((request) => !request.startsWith(`GET ${preview.url}`))]).toEqual([]);
  });
  const page = await context.newPage();
  await page.goto(preview.url + path);
  return { page, requests, hasViewer: () => requests.some((request) => /\/(?:paper\.js|pdf)/.test(request)) };
}

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();
const paperIsRead = (page: Page): Promise<void> => page.locator('.read-paper[aria-busy="false"]').waitFor();

async function choose(page: Page, buffer: Buffer, button = "Read your copy here"): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, button)]);
  await chooser.setFiles({ name: "mine.pdf", mimeType: "application/pdf", buffer });
}

test("a session opens at an address with a doubled slash", async () => {
  const { page } = await open("index.html");
  for (const name of ["Prepare for the meeting", "Start the session"]) await page.getByRole("link", { name }).click();
  const { origin, pathname } = new URL(page.url());
  // Unlike the preview server, most hosts ignore the extra slash.
  await page.route(`${origin}//**`, async (route) =>
    route.fulfill({ response: await route.fetch({ url: route.request().url().replace(`${origin}//`, `${origin}/`) }) }),
  );
  await page.goto(`${origin}/${pathname}`);
  await openPart(page, "Paper");
  await page.getByRole("button", { name: "Read your copy here" }).waitFor();
  expect(page.url()).toContain(`${origin}/${pathname}#`);
});

test("the article becomes the viewer once a member chooses their copy, which stays with its highlights", async () => {
  const { page, hasViewer } = await open("index.html");
  for (const name of ["Prepare for the meeting", "Start the session"]) await page.getByRole("link", { name }).click();
  await page.locator(".guide-stage .stage-frame svg").first().waitFor();
  await takePicture(page, "site-article");
  const [stage, bar] = await Promise.all([".guide-stage", ".path-bar"].map((part) => page.locator(part).boundingBox()));
  expect(stage!.y + stage!.height).toBeLessThanOrEqual(bar!.y + 1);
  expect(await accessibilityOf(page)).toEqual([]);
  await openPart(page, "Paper");
  await choose(page, Buffer.from("<html>Sign in</html>"));
  await page.getByText("mine.pdf is not a PDF.").waitFor();
  expect(hasViewer()).toBe(false);

  await choose(page, printed);
  await paperIsRead(page);
  expect(hasViewer()).toBe(true);
  await select(page, "Introduction");
  await press(page, "Note");
  await page.locator(".note-editor").getByRole("textbox").fill("Who rows?");
  await page.keyboard.press("Control+Enter");
  await page.locator(".read-paper article.note").waitFor({ state: "attached" });
  await page.reload();
  await eventually(() => highlighted(page, "note")).toEqual([expect.stringContaining("Introduction")]);
  await takePicture(page, "site-paper");

  await press(page, "More tools");
  await page.getByRole("menuitem", { name: "Import as notes" }).click();
  await page.locator(".read-paper article.note").getByText("Read this twice").waitFor({ state: "attached" });
  await press(page, "More tools");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("menuitem", { name: "Export PDF with notes" }).click(),
  ]);
  expect(readFileSync(await download.path(), "latin1")).toMatch(/^%PDF-/);
  await page.goto(`${preview.url}guides/summer-2021/s3.html#/path`);
  await openPart(page, "Paper");
  await page.locator(".read-paper").getByText("Who rows?").first().waitFor({ state: "attached" });
});

test("a paper without a guide is read from a copy, even one that cannot be stored", async () => {
  const { page } = await open("index.html");
  const warning = page.getByText("could not store the PDF");

  await step("it promises no path, and a dropped copy opens without any storage", async () => {
    await page.getByRole("link", { name: /^The Lock Service/ }).click();
    await page.locator(".session-notes").waitFor({ state: "attached" });
    expect(await page.getByRole("link", { name: /(Start|Continue) the session/ }).count()).toBe(0);
    await page.evaluate(() => Object.defineProperty(window, "indexedDB", { value: undefined }));
    await page.getByRole("link", { name: "Read your copy here" }).click();
    await page.locator(".read-get").waitFor();
    await takePicture(page, "site-no-guide");
    const dataTransfer = await page.evaluateHandle(
      (bytes) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([new Uint8Array(bytes)], "island.pdf"));
        return transfer;
      },
      [...printed],
    );
    await page.locator(".read-get").dispatchEvent("drop", { dataTransfer });
    await warning.waitFor();
    await line(page, "Introduction").waitFor();
    await page.getByText("Continue reading").waitFor({ state: "attached" });
  });

  await step("a copy is not reported as stored if the browser runs out of space while it commits", async () => {
    await page.reload();
    await page.locator(".read-get").waitFor();
    // A full disk lets the request succeed, and then aborts its transaction.
    await page.evaluate(() => {
      const { put } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = function (...args) {
        const request = put.apply(this, args);
        request.addEventListener("success", () => this.transaction.abort());
        return request;
      };
    });
    await page.evaluate((fragment) => (location.hash = fragment), meetingFragment);
    await choose(page, relayPdf(), "Show your copy of the paper…");
    await warning.waitFor();
  });

  await step("the leader's copy joins the meeting", async () => {
    await page.locator(".meeting-overview [data-kind=paper]").first().click();
    await page.locator(".meeting-paper [role=img] canvas").waitFor();
    await page.keyboard.press("Escape");
    const address = page.url().replace(/#.*/, "");
    await press(page, "Stop leading");
    await page.waitForURL(/\/index\.html$/);
    await page.goto(address);
    await page.getByRole("link", { name: "Continue reading" }).click();
    await choose(page, relayPdf());
  });

  await step("the copy's ideas are explained, with the group's own, and a known one stays quiet", async () => {
    await openContents(page, "Ideas");
    await page.locator(".read-ideas").getByText("Seals", { exact: true }).waitFor();
    await page.locator(".read-ideas").getByRole("button", { name: /^Raft/ }).click();
    const card = page.getByRole("dialog", { name: "Raft" });
    await card.locator(".idea-poster > svg").waitFor();
    await card.getByText("I know this").click();
    await page.reload();
    await openContents(page, "Ideas");
    await page.locator(".read-ideas li", { hasText: /^Raft/ }).getByRole("img", { name: "known" }).waitFor();
    await page.locator(".read-ideas").getByRole("button", { name: /^Raft/ }).click();
    await card.getByRole("button", { name: "Read more" }).click();
    await page.waitForURL(/guides\/classics\/raft\.html/);
  });
});

test("with only the link and a phone, a member prepares, sees the agenda and asks within the session", async () => {
  const { page } = await open("", phone);
  expect(await page.locator(".site-next:visible").textContent()).toMatch(/f4.*January 20.*6:00/);
  await page.getByRole("link", { name: "Prepare for the meeting" }).tap();
  await page.locator(".site-agenda").getByText(question.text).waitFor();
  await takePicture(page, "site-phone-session");
  const session = page.url();
  // Records the channel instead of opening it. Leaving the page would lose the record.
  const opened = await page.evaluateHandle(() => {
    const urls: string[] = [];
    Object.assign(window, { open: (url: string) => urls.push(url) });
    return urls;
  });
  const copied = await page.evaluateHandle(() => {
    const texts: string[] = [];
    navigator.clipboard.writeText = async (text) => void texts.push(text);
    return texts;
  });
  const tap = (name: string | RegExp): Promise<void> => page.getByRole("button", { name }).first().tap();
  await page.getByRole("link", { name: "Prepare with the guide" }).tap();
  await page.locator(".guide-stage .stage-frame svg").first().waitFor();
  await openPart(page, "Paper");
  await page.locator(".read-get").waitFor();
  await takePicture(page, "site-phone-article");
  expect(await accessibilityOf(page)).toEqual([]);
  await page.getByRole("textbox", { name: "My notes on" }).first().fill("Who backs up the keys?");
  await tap("Ask the group");
  await page.locator(".read-own").getByLabel("Your name").fill("Tess");
  expect(await accessibilityOf(page)).toEqual([]);
  await takePicture(page, "site-phone-ask");
  await tap("Copy and open the channel");
  await page.getByText("Copied for the channel").waitFor();
  await choose(page, printed);
  await paperIsRead(page);
  expect(await besideText(page).isVisible()).toBe(false);
  await tap("Show the pane");
  await besideText(page).waitFor();
  await takePicture(page, "site-phone-paper");
  expect(await accessibilityOf(page)).toEqual([]);
  await openRow(page, "point 1");
  await page.locator(".path-body").getByText(question.text).waitFor();
  await openPart(page, "Paper");
  await page.getByRole("button", { name: "Show the pane" }).waitFor();
  await openPart(page, "Notes");
  await eventually(() => page.locator(".brief-entry .note-body").innerText()).toBe("Who backs up the keys?");
  expect(await opened.jsonValue()).toEqual(["https://chat.example/archives/C0PAPERS"]);
  expect(parsePastedMessages((await copied.jsonValue()).join())).toMatchObject([
    {
      text: expect.stringMatching(/^On §1.*Who backs up the keys\?$/),
      by: "Tess",
      page: /winter\/[\w-]+/.exec(session)?.[0],
    },
  ]);
  expect([page.url(), await page.evaluate(() => document.documentElement.scrollWidth)]).toEqual([
    `${session}#/brief`,
    390,
  ]);
});

test("a PDF that the group has published opens by itself, with the fonts that it needs from the site", async () => {
  const { page, requests } = await open("sessions/spring/consensus.html#/read/raft");
  await paperIsRead(page);
  expect(await line(page, "Lock Service").textContent()).toContain("Small Island");
  expect(requests.join()).toContain("/pdf/standard_fonts/FoxitSymbol.pfb");
});

test("on a phone, a drafted remark covers neither its passage nor the forward button", async () => {
  const { page } = await open("sessions/spring/night.html#/read/r1", phone);
  await paperIsRead(page);
  const marker = page.getByRole("button", { name: /^Remark 1/ });
  const sheets = page.locator(".read-paper .sheets");
  await marker.evaluate((button) => button.scrollIntoView({ block: "end" }));
  expect(await sheets.evaluate((each) => each.scrollWidth - each.clientWidth), "no sideways scrolling").toBe(0);
  await marker.tap();
  await page.getByText("Clocks drift.").waitFor();
  await eventually(async () => {
    const [number, paper] = await Promise.all([marker, sheets].map((each) => each.boundingBox()));
    return number!.y < paper!.y + paper!.height;
  }).toBe(true);
  await page.locator(".draft-label").filter({ visible: true }).first().waitFor();
  await page.locator(".path-forward").tap({ position: { x: 22, y: 8 }, trial: true });
});

test("a web article leads with its original and notes on a phone, and with the group's copy on a laptop", async () => {
  const { page } = await open("sessions/spring/w5.html", phone);
  const links = async () =>
    (await page.locator(".site-reading .flex-row a:visible").allInnerTexts()).map((text) => text.trim());
  expect(await links()).toEqual(["Open the article", "Take notes on the saved copy"]);
  await takePicture(page, "site-post-week");
  await page.goto(`${preview.url}sessions/spring/w4.html`);
  await page.getByRole("link", { name: "Take notes" }).click();
  expect((await page.locator(".read-get").innerText()).trim()).toBe("Open the article ↗");
  await takePicture(page, "site-post-notes");
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`${preview.url}sessions/spring/w5.html`);
  expect(await links()).toEqual(["Read the article", "Open the original"]);
  await page.getByRole("link", { name: "Read the article" }).click();
  await paperIsRead(page);
  await page.setViewportSize({ width: 390, height: 664 });
  const boxes = await page
    .locator(".paper-bar button:visible")
    .evaluateAll((all) => all.map((each) => each.scrollWidth - each.clientWidth));
  expect(Math.max(...boxes), "no tool spills over its neighbour").toBe(0);
  expect(await page.locator(".paper-bar .list-notes").isVisible()).toBe(false);
});
