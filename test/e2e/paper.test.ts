// Reading a paper from its guide: following links in both directions, adding a note, reloading and replacing the PDF
// with another edition.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { openContainer, runCommand, webviewFrame } from "../editor/drive";
import { island } from "../papers/island";
import { makePdf } from "../papers/make-pdf";
import { journal, preprint, setPaper } from "../papers/set-paper";
import { useSession } from "./fixture";
import { commandByKeys, keyboardIn } from "./keys";
import { reload, storedPanels } from "./memory";
import { clearWorkbench, eventually, openNotesView, openSession2, openSidebar, row, showSummer } from "./panels";

const session = useSession({
  files: {
    "papers/island.pdf": makePdf(setPaper(island, journal)),
    "locked.pdf": makePdf(setPaper(island, preprint), { ...preprint, password: "olive" }),
    "todo.txt": "Read it.",
    "notes/summer-2021/papers.json": JSON.stringify({
      version: 1,
      papers: { "lamport-parliament": "../../papers/island.pdf" },
    }),
  },
  context: { viewport: { width: 1700, height: 1000 } },
});

const paperFrame = (): Promise<Frame> => webviewFrame(session().page, ".read-paper");

test("the guide and the paper link to each other, and a note on the paper survives a reload and a new edition", async () => {
  const { page, workspace, shot } = session();
  const reader = await openSession2(page);
  await reader.locator(".body").getByRole("link", { name: "§2.3" }).first().click();
  const paper = await paperFrame();
  const heading = paper.locator(".textLayer").getByText("2.3 The Basic Protocol");
  await heading.waitFor();
  await eventually(async () => (await heading.boundingBox())?.y ?? 0).toBeLessThan(400);

  await commandByKeys(page, "IDSRG: Find in Paper", paper.getByRole("searchbox", { name: "Search text" }));
  await keyboardIn(paper);
  await page.keyboard.type("recapitulates the outstanding requests");
  await paper.getByRole("status").getByText(/^1 of/).waitFor();
  await commandByKeys(page, "IDSRG: New Question", paper.getByRole("textbox", { name: "Question on this passage" }));
  await keyboardIn(paper);
  await page.keyboard.type("Which clerk?");
  await page.keyboard.press("ControlOrMeta+Enter");
  const note = (frame: Frame) =>
    frame.getByRole("article", { name: "Your question on a passage" }).getByText("Which clerk?");
  await note(paper).waitFor();
  await shot("paper-note");
  const file = join(session().home, "summer-2021/2-part-time-parliament.md");
  await eventually(() => (existsSync(file) ? readFileSync(file, "utf8") : "")).toMatch(
    /> recapitulates the outstanding requests\n>\n> — lamport-parliament, p\. 13\d\n\nWhich clerk\?/,
  );

  await paper.getByRole("button", { name: "More tools" }).click();
  await paper.getByRole("menuitem", { name: "Mark what the guide cites" }).click();
  await paper.getByRole("button", { name: /^§2\.3, mentioned in the session/ }).click();
  await paper.locator(".mention-card").getByRole("button").first().click();
  await eventually(() => reader.evaluate(() => document.querySelector(".revealed") !== null)).toBe(true);

  await reader.locator(".body").getByRole("link", { name: "§2.3" }).first().click();
  await heading.waitFor();
  writeFileSync(join(workspace, "papers/island.pdf"), makePdf(setPaper(island, preprint), preprint));
  await reload(page, '"reading":"lamport-parliament"');
  const again = await paperFrame();
  await again.getByText("of 4", { exact: true }).waitFor();
  await note(again).waitFor();
  await openNotesView(page);
  await row(page, /Which clerk/).click();
  await eventually(() => again.evaluate(() => [...(CSS.highlights.get("note-question") ?? [])].length)).toBe(1);
  await shot("paper-again");
});

test("a split paper shares its notes between the views, and each view keeps its own draft after a reload", async () => {
  const { page, shot } = session();
  await runCommand(page, "View: Close All Editors");
  await showSummer(page);
  await row(page, /^Session 2:/)
    .first()
    .click();
  await page.locator(".part.sidebar").waitFor({ state: "hidden" });
  const first = await paperFrame();
  await first.locator(".read-paper[aria-busy=false]").waitFor();
  const editor = (frame: Frame) => frame.getByRole("textbox", { name: /^Note on this pa/ });
  await commandByKeys(page, "IDSRG: New Note", editor(first));
  await editor(first).fill("Left unfinished");

  await page.getByRole("button", { name: "Split Paper" }).click();
  const second = await webviewFrame(page, ".textLayer", { not: [first] });
  expect(await editor(second).count(), "the first view's draft is not copied").toBe(0);
  await commandByKeys(page, "IDSRG: New Note", editor(second));
  await editor(second).fill("Written on the right");
  await editor(second).press("ControlOrMeta+Enter");
  await first.getByRole("article").getByText("Written on the right").waitFor({ state: "attached" });
  expect(await editor(first).inputValue()).toBe("Left unfinished");
  await shot("paper-split");

  await commandByKeys(page, "IDSRG: New Note", editor(second));
  await editor(second).fill("Right unfinished");
  const state = '"reading":"lamport-parliament"';
  await eventually(async () => (await storedPanels(page)).split(state).length - 1, "both views are stored").toBe(2);
  await reload(page, state);
  const one = await paperFrame();
  const views = [one, await webviewFrame(page, ".read-paper", { not: [one] })];
  const drafts = views.map(async (view) => {
    await editor(view).first().waitFor();
    return Promise.all((await editor(view).all()).map((field) => field.inputValue()));
  });
  // The editor restores panels in no particular order.
  expect((await Promise.all(drafts)).map(String).toSorted()).toEqual(["Left unfinished", "Right unfinished"]);
});

test("a PDF's tab undoes typing, is still loaded on return, and asks for its password only once", async () => {
  const { page } = session();
  await clearWorkbench(page);
  await openSidebar(page);
  await openContainer(page, "Explorer");
  await row(page, "locked.pdf").dblclick();
  const paper = await webviewFrame(page, "[name=password]");
  await paper.getByLabel("Password of the PDF").fill("olive");
  await paper.getByLabel("Password of the PDF").press("Enter");
  await paper.locator(".read-paper[aria-busy=false]").waitFor();
  const field = paper.getByRole("searchbox", { name: "Search text" });
  await commandByKeys(page, "IDSRG: Find in Paper", field);
  await field.pressSequentially("clerk");
  await field.press("ControlOrMeta+a");
  await field.press("x");
  await field.press("ControlOrMeta+z");
  await eventually(() => field.inputValue()).toBe("clerk");

  // Loading a document replaces its page elements.
  const sheet = await paper.locator(".page").first().elementHandle();
  await row(page, "todo.txt").click();
  await page.locator(".view-line").getByText("Read it.").waitFor();
  await row(page, "locked.pdf").click();
  expect(await paperFrame()).toBe(paper);
  expect(await sheet?.evaluate((element) => element.isConnected)).toBe(true);

  await clearWorkbench(page);
  await row(page, "locked.pdf").click();
  await webviewFrame(page, ".textLayer");
});
