// Articles in the editor: from a session's link, uploaded, opened on their own, fetched again and printed.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { CancellationToken } from "vscode";
import { CookieJar } from "#programs/host/node/network/guarded-fetch";
import { statIfExists } from "#programs/host/platform/files";
import { lazy } from "#programs/host/platform/lazy";
import { placeName } from "#reading/model/note";
import { eventually } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { scriptedModel } from "#test/support/stand-in/language-models";
import { world } from "#test/support/stand-in/vscode";
import { makePdf } from "#test/support/papers/make-pdf";
import { type Block, preprint, setPaper } from "#test/support/papers/set-paper";
import { blogPage, paragraphsOf, proseOf } from "#test/support/papers/web-pages";
import { home, uriOf } from "#test/support/stand-in/window";
import { currentPart, openPart } from "#test/e2e/path-bar";
import { noteOf } from "../lighthouse";
import { besideText, highlighted, line, made, select, showNoteList, textIsRead, useTool } from "../paper-parts";
import { openPaper, openSession, sessionFrom } from "../session-page";
import { folder, openWorkspace } from "./workspace";

/** Answers every request of the host with one page. */
function serveEverywhere(html: () => string): void {
  const { network } = lazy;
  const serve = async (url: string) =>
    Object.defineProperty(new Response(html(), { headers: { "content-type": "text/html" } }), "url", { value: url });
  Object.assign(lazy, { network: async () => ({ CookieJar, guardedFetch: () => serve }) });
  onTestFinished(() => void Object.assign(lazy, { network }));
}

const sessionOn = (kind: string) =>
  sessionFrom(`---
id: own
number: 1
title: Ferries
meeting: 2099-05-01
readings:
  - { id: post, role: primary, kind: ${kind}, title: "On boats", authors: [], link: "https://harbour.example/ferries" }
---
`);

test("in a small window, an unguided article leaves out the pane to keep its code legible", async () => {
  serveEverywhere(() => blogPage("Counting ferries", `<pre>count_ferries</pre>${paragraphsOf(20)}`));
  const { page } = await openSession(sessionOn("article"), { viewport: { width: 1010, height: 672 } });
  await page.getByRole("link", { name: "Read the article" }).click();
  await page.getByRole("button", { name: "Get the article" }).click();
  await textIsRead(page);
  await besideText(page).waitFor();
  await page.setViewportSize({ width: 786, height: 543 });
  await besideText(page).waitFor({ state: "hidden" });
  const code = page.locator(".textLayer span:not(.markedContent)", { hasText: "count_ferries" });
  await eventually(() => code.evaluate((span) => span.getBoundingClientRect().height)).toBeGreaterThanOrEqual(12);
});

test("an article is explained like a paper, and then keeps its pane in a small window", async () => {
  const opening = "A ferry is counted once when it leaves the quay";
  serveEverywhere(() => blogPage("Counting ferries", `<p>${opening}.</p>${paragraphsOf(6)}`));
  const { page, editor } = await openSession(sessionOn("article"), { viewport: { width: 1010, height: 672 } });
  const reply = `Remark: Why only once?\nPassage: ${opening}\nBecause it comes back.\nEnd of commentary`;
  world.languageModels = [scriptedModel([`Idea: Count departures.\n${reply}`])];
  await page.getByRole("link", { name: "Read the article" }).click();
  await page.getByRole("button", { name: "Get the article" }).click();
  for (const name of ["Explain this paper", "Allow for this paper", "Why only once?"])
    await besideText(page).getByRole("button", { name }).click();
  await page.setViewportSize({ width: 786, height: 543 });
  await editor.settled();
  await besideText(page).getByText("Because it comes back.").waitFor();
  expect(await page.locator(".remark-bar").count()).toBe(1);
});

test("a short post that is listed as a paper is read on request, and its places are headings", async () => {
  serveEverywhere(() =>
    blogPage(
      "Counting ferries",
      `${paragraphsOf(3)}<h2>Night shifts</h2><p>Nobody rows at night.</p><h2>Fog</h2><p>Wait.</p>`,
    ),
  );
  const opened: string[] = [];
  const { page, editor, call } = await openSession(sessionOn("paper"), {
    intercept: { openExternal: ({ href }) => (opened.push(href), {}) },
  });
  await page.getByRole("link", { name: "Read the paper" }).click();
  await page.getByRole("button", { name: "Get the paper" }).click();
  const offer = page.locator(".read-get .primary").getByText("Read this page as the article");
  await offer.waitFor();
  await takePicture(page, "article-offer");
  await offer.evaluate((button: HTMLElement) => {
    const watch = (): void => {
      if (document.querySelector(".read-get:not(:has([role=alert]))")) document.body.dataset["again"] = "";
    };
    new MutationObserver(watch).observe(document.body, { childList: true, subtree: true });
    button.click();
  });
  await textIsRead(page);
  expect(await page.locator("[data-again], .read-other-paper").count(), "neither the offer nor a warning shows").toBe(
    0,
  );
  await page.getByText(/^Opening · \d of \d min$/).waitFor();
  expect(await page.getByTitle("Go to page…").count()).toBe(0);

  await select(page, "Nobody rows");
  await page.getByRole("button", { name: "Ask", exact: true }).click();
  await page.locator(".note-editor").getByRole("textbox").fill("Why not?");
  await page.keyboard.press("Control+Enter");
  await eventually(() => Object.values(editor.disk.textsUnder(home)).join()).toContain("on section “Night shifts”");
  await takePicture(page, "article-note");
  await page.getByRole("button", { name: "Ask the group" }).first().click();
  await page.getByRole("button", { name: "Add to the agenda" }).click();
  await eventually(() => Object.values(editor.disk.textsUnder("/club/sessions")).join()).toContain(
    "Why not? (§ Night shifts)",
  );

  await call("discuss", {});
  const meeting = page.getByRole("region", { name: "Meeting" });
  await meeting.getByRole("button", { name: /^Night shifts/ }).waitFor();
  await page.keyboard.type("@Dee: In the section Fog, what is there to wait for?\n");
  await meeting.getByRole("button", { name: /^Dee asks/ }).click();
  await meeting.getByText("Dee asks · § Fog").waitFor();
  await meeting.getByRole("button", { name: "Open the original" }).click();
  await takePicture(page, "article-meeting");
  await eventually(() => opened).toEqual(["https://harbour.example/ferries"]);
});

/** A question as release 0.9 stored it, with a page but no heading, on that release's copy of an article. */
const openReleased = (options: Parameters<typeof openPaper>[1] = {}) => {
  const citation = { reading: "island", page: "1", quotation: "Each success adds a tenth of a token" };
  const note = noteOf("n-old", "Why?", { kind: "question", target: { session: "own" }, citation });
  return openPaper(made("released-article"), { notes: [note], ...options });
};

test("an earlier note, its question and a search hit are placed by their heading", async () => {
  // That release ran a heading's number into its title.
  const loop = "§ 4.1The loop";
  const { page, window, sent } = await openReleased();
  await textIsRead(page);
  await showNoteList(page);
  await eventually(() => page.locator(".note-list").innerText()).toContain(loop);
  await openPart(page, "Notes");
  await eventually(() => page.locator(".brief-source button").innerText()).toBe(loop);
  await page.locator(".brief-entry").getByRole("button", { name: "Ask the group" }).click();
  await page.getByRole("button", { name: "Add to the agenda" }).click();
  await eventually(() => sent("sendQuestion")).toMatchObject([{ text: `Why? (${loop})` }]);

  const places = (query: string) =>
    window.inHost(async ({ paperTexts }) => {
      await paperTexts.load({ isCancellationRequested: false } as CancellationToken);
      return paperTexts.search(query).map(placeName);
    });
  await eventually(() => places("tenth of a token")).toEqual([loop]);
  expect(await places("already struggling")).toEqual(["§ Opening"]);
});

test("a question's form waits for the group, so that its buttons never change places", async () => {
  let answer = (): void => {};
  let delay = Promise.resolve();
  const { page } = await openReleased({ intercept: { group: () => delay } });
  await textIsRead(page);
  delay = new Promise((resolve) => (answer = resolve));
  await page.getByRole("button", { name: "Ask the group" }).first().click();
  await page.locator(".brief-entry").waitFor();
  await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted))));
  expect(await page.getByRole("button", { name: "Copy for chat" }).count()).toBe(0);
  answer();
  await page.getByRole("button", { name: "Add to the agenda" }).waitFor();
});

test("a page that is uploaded to a served editor gets its pictures from the folder that it was saved in", async () => {
  const saved = mkdtempSync(join(tmpdir(), "saved-"));
  onTestFinished(() => rmSync(saved, { recursive: true }));
  const pictures = ["Ferries", "Other"].map((name) => `<img src="./${name}_files/the%20quay.svg" alt="${name}">`);
  writeFileSync(join(saved, "Ferries.html"), blogPage("On boats", pictures.join("") + paragraphsOf(3)));
  mkdirSync(join(saved, "Ferries_files"));
  writeFileSync(
    join(saved, "Ferries_files/the quay.svg"),
    `<svg xmlns="http://www.w3.org/2000/svg" width="400" height="100"><rect width="400" height="100"/></svg>`,
  );
  const { page } = await openSession(sessionOn("article"));
  world.isInBrowser = true;
  const choose = async (name: string, path: string): Promise<void> => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByRole("button", { name }).click()]);
    await chooser.setFiles(path);
  };
  await page.getByRole("link", { name: "Read the article" }).click();
  await choose("Choose a file…", join(saved, "Ferries.html"));
  await line(page, "(Ferries)").waitFor();
  await takePicture(page, "article-upload");
  await choose("Choose the folder…", saved);
  await line(page, "Figure 1").waitFor();
  await line(page, "(Other)").waitFor();
  expect(await line(page, "(Ferries)").count()).toBe(0);
});

test("a saved page opens as an article of its own, with its original a click away", async () => {
  const head = `<link rel="canonical" href="https://blog.example/ferries">`;
  const { window } = await openWorkspace(
    { "ferries.html": blogPage("Counting ferries", paragraphsOf(6), head) },
    { guides: "none" },
  );
  await window.run("idsrg.readPdf", uriOf(`${folder}/ferries.html`));
  await textIsRead(window.page);
  await line(window.page, "blog.example/ferries").waitFor();
  await window.page.getByRole("button", { name: "Open the original" }).waitFor();
  expect(window.tabs.map(({ panel }) => panel.title)).toEqual(["Counting ferries"]);
  expect(await currentPart(window.page).innerText()).toContain("Article");

  await window.act(async ({ paperFiles, sessions }) => {
    const typeset = () => paperFiles.typeset([uriOf(`${folder}/ferries.html`)]);
    const copy = await typeset();
    const before = await statIfExists(copy);
    const entry = sessions.current!;
    const newer = makePdf(setPaper([{ kind: "title", text: "Sign in to read on" }], preprint), preprint);
    await paperFiles.replace({ entry, reading: entry.session.id }, copy, newer);
    expect((await statIfExists(await typeset()))?.size, "choosing the page again restores it").toBe(before!.size);
  });
});

test("one printed page of Session 6's reading is not taken for another paper", async () => {
  const text = proseOf(8).map((each): Block => ({ kind: "text", text: each }));
  const pdf = makePdf(setPaper([{ kind: "title", text: "Introduction to gRPC" }, ...text], preprint), preprint);
  const { window } = await openWorkspace({ "printed.pdf": pdf });
  await window.act(async ({ library, paperFiles }) =>
    paperFiles.attach((await library.session("s6"))!, "grpc-what-is", uriOf(`${folder}/printed.pdf`)),
  );
  await window.run("idsrg.openPaper", { session: "s6", reading: "grpc-what-is" });
  await textIsRead(window.page);
  expect(await window.page.locator(".read-other-paper").count()).toBe(0);
});

test("code is copied and quoted with its lines, and its note survives getting the article again", async () => {
  const code = "def call(*args):\n    while late:\n\n        retry(a_b)";
  let html = blogPage("Counting ferries", `<pre>${code}</pre>${paragraphsOf(6)}`);
  serveEverywhere(() => html);
  const { editor, window } = await openWorkspace({}, { guides: "none" });
  await window.run("idsrg.readArticle", "https://blog.example/ferries");
  const { page } = window;
  await textIsRead(page);
  await select(page, "def", "retry(a_b)");
  const copied = await line(page, "def").evaluate((element) => {
    const clipboardData = new DataTransfer();
    element.dispatchEvent(new ClipboardEvent("copy", { clipboardData, bubbles: true, cancelable: true }));
    return clipboardData.getData("text/plain");
  });
  expect(copied).toBe(code);
  await page.getByRole("button", { name: "Note", exact: true }).click();
  await page.locator(".note-editor").getByRole("textbox").fill(`Where is the backoff?\n\n~~~\n${code}\n~~~`);
  await page.keyboard.press("Control+Enter");
  const background = await page
    .locator(".note-body pre")
    .first()
    .evaluate((element) => {
      document.body.style.setProperty("--vscode-textCodeBlock-background", "black");
      return getComputedStyle(element).backgroundColor;
    });
  expect(background, "a card on the page is light in a dark theme too").not.toBe("rgb(0, 0, 0)");
  await takePicture(page, "article-code-note");
  await eventually(() => Object.values(editor.disk.textsUnder(home)).join()).toContain(
    "> ```\n> def call(*args):\n>     while late:\n>\n>         retry(a_b)\n> ```\n",
  );

  let undo = (): void => {};
  world.answer = (labels) =>
    labels.includes("Undo") ? new Promise((answer) => (undo = () => answer("Undo"))) : undefined;
  html = blogPage("Budgets for retries at sea", `<p>Revised.</p><pre>${code}</pre>${paragraphsOf(6)}`);
  await useTool(page, "Get the article again");
  await line(page, "Revised.").waitFor();
  await editor.settled();
  await eventually(async () => (await highlighted(page, "note")).join()).toMatch(/^def.*retry/s);
  await showNoteList(page);
  expect(await page.locator(".note-quote code").textContent()).toBe(code);
  await takePicture(page, "article-code");

  html = "<p>This domain is for sale.";
  await editor.settled();
  await useTool(page, "Get the article again");
  await page.getByText("has very little text").first().waitFor();
  await line(page, "Revised.").waitFor();
  undo();
  await line(page, "Counting").waitFor();
  await line(page, "Revised.").waitFor({ state: "detached" });
  expect(window.tabs).toHaveLength(1);
});
