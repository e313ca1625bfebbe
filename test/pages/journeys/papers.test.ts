// A paper with its guide, and PDFs that belong to no session.
import { PDFDocument } from "pdf-lib";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import type { CancellationToken } from "vscode";
import { parseSharedPaper } from "#programs/wire/shared-paper";
import { eventually } from "#test/e2e/panels";
import { step } from "#test/editor/step";
import { ferryGuide, ferryPdf } from "#test/support/papers/ferry";
import { island } from "#test/support/papers/island";
import { ledger } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, preprint, setPaper } from "#test/support/papers/set-paper";
import { openGuidePart } from "#test/e2e/path-bar";
import { lighthouseText } from "../lighthouse";
import { besideText, closeBeside, highlighted, line } from "../paper-parts";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { home, uriOf } from "#test/support/stand-in/window";
import { folder, openWorkspace, type Workspace } from "./workspace";

/** Opens a folder with a guide that cites §2.3, and its paper. */
const openAttached = (): Promise<Workspace> =>
  openWorkspace(
    {
      "sessions/coast/1-lamp.md": lighthouseText.replace("an open page.", "an open page (§2.3)."),
      "papers/island.pdf": makePdf(setPaper(island, journal)),
      "notes/coast/papers.json": JSON.stringify({ version: 1, papers: { keepers: "../../papers/island.pdf" } }),
    },
    { guides: "none", viewport: { width: 1392, height: 812 } },
  );

async function highlight({ editor }: Workspace, page: Page, text: string): Promise<void> {
  await line(page, text).selectText();
  await page.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Highlight" }).click();
  await editor.settled();
}

test("the guide and the paper link to each other, and a note on the paper survives a reload and a new edition", async () => {
  const { editor, window, read, write } = await openAttached();
  const { page } = await window.openSession("own");
  const toSection = page.locator(".body").getByRole("link", { name: "§2.3" }).first();
  await toSection.click();
  const heading = line(page, "2.3 The Basic Protocol");
  await editor.settled();
  expect((await heading.boundingBox())?.y).toBeLessThan(400);

  await window.run("idsrg.findInPaper");
  // Typed key by key, a prefix of the phrase would report "3 of 4" too.
  await page.keyboard.insertText("recapitulates the outstanding requests");
  await page.getByRole("status").getByText("3 of 4").waitFor();
  await window.run("idsrg.newQuestion");
  await page.keyboard.type("Which clerk?");
  await page.keyboard.press("ControlOrMeta+Enter");
  const note = () => window.page.getByRole("article", { name: "Your question on a passage" }).getByText("Which clerk?");
  await note().waitFor();
  await editor.settled();
  const written = read(`${home}/coast (club)/1-lamp.md`);
  expect(written).toMatch(
    /> recapitulates the outstanding requests\n>\n> — \[Nobody, p\. 13\d\]\(.*\?id=keepers&.*\)\n\nWhich clerk\?/,
  );

  await page.locator(".paper-bar").getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "More tools" }).click();
  await page.getByRole("menuitem", { name: "Mark what the guide cites" }).click();
  await page.getByRole("button", { name: /^§2\.3, mentioned in the session/ }).click();
  await page.locator(".mention-card").getByRole("button").first().click();
  await page.locator(".revealed").first().waitFor({ state: "attached" });

  await toSection.click();
  await editor.settled();
  write("papers/island.pdf", makePdf(setPaper(island, preprint), preprint));
  await window.reload();
  await eventually(() => window.page.locator(".page[data-page-number]").count()).toBe(4);
  await note().waitFor();
  world.answer = () => `vscode://idsrg.reading-group/note?id=${/(?<=\^)n-\w+/.exec(written)?.[0]}`;
  await window.run("idsrg.openLink");
  await eventually(() => highlighted(window.page, "question")).toHaveLength(1);

  await step("a PDF that was attached earlier opens in its session's one tab", async () => {
    const titles = () => window.tabs.map(({ panel }) => panel.title);
    const before = titles();
    await openGuidePart(window.page);
    await window.run("idsrg.readPdf", uriOf(`${folder}/papers/island.pdf`));
    await window.page.locator(".read-paper .textLayer:visible").first().waitFor();
    expect([before.length, titles()]).toEqual([1, before]);
  });
});

test("a split paper shares its notes between the views, and each view keeps its own draft after a reload", async () => {
  const { editor, window } = await openAttached();
  await window.run("idsrg.openPaper", { session: "own", reading: "keepers" });
  const first = window.page;
  const field = (page: Page) => page.getByRole("textbox", { name: /^Note on this pa/ });
  await window.run("idsrg.newNote");
  await field(first).fill("Left unfinished");

  await window.run("idsrg.splitPaper");
  const second = window.page;
  expect(await field(second).count(), "the first view's draft is not copied").toBe(0);
  await window.run("idsrg.newNote");
  await field(second).fill("Written on the right");
  await field(second).press("ControlOrMeta+Enter");
  await first.getByRole("article").getByText("Written on the right").waitFor({ state: "attached" });
  expect(await field(first).inputValue()).toBe("Left unfinished");

  await window.run("idsrg.newNote");
  await field(second).fill("Right unfinished");
  await editor.settled();
  await window.reload();
  const drafts = await Promise.all(window.tabs.map(({ page }) => field(page).inputValue()));
  expect(drafts).toEqual(["Left unfinished", "Right unfinished"]);
});

test("a PDF is highlighted in three actions, recognised, listed, reloaded when it changes, and read with its guide", async () => {
  const title = "In Search of an Understandable Consensus Algorithm";
  const workspace = await openWorkspace({ "download.pdf": ledger(title) });
  const { editor, window, read, write } = workspace;
  const { page } = await window.openFile(`${folder}/download.pdf`);
  await page.getByRole("button", { name: "Simulate Figure 8" }).waitFor();
  await highlight(workspace, page, "Figure 8 shows the tower");
  const notes = `${home}/classics/1-raft.md`;
  expect(read(notes)).toMatch(/> — \[.*, p\. 1\]\(.*\?id=ongaro-raft&/);

  write("download.pdf", ledger(title, "A second edition."));
  await line(page, "A second edition.").waitFor();
  await editor.settled();
  expect((await window.services.library.standalone()).map(({ session }) => session.title)).toEqual([title]);
  await page
    .locator(".path-track")
    .getByRole("button", { name: /^Guide/ })
    .waitFor();
  expect([(await highlighted(page)).length, window.tabs.length]).toEqual([1, 1]);
  await highlight(workspace, page, "A second edition.");
  expect(read(notes)).toContain("> A second edition.");

  const simulation = page.getByRole("region", { name: "Simulation" });
  await window.inHost(() => window.execute("idsrg.runSimulation.raft"));
  await simulation.getByRole("button", { name: "Break it" }).waitFor();
  expect(window.tabs).toHaveLength(1);
  await page.getByRole("button", { name: "Simulate Figure 8" }).click();
  await besideText(page).getByRole("heading", { name: "Figure 8" }).waitFor();

  await step("the PDF and its guide have one row in the sidebar, and one tab with the session's name", async () => {
    const titles = () => window.tabs.map(({ panel }) => panel.title);
    await closeBeside(page);
    await window.run("idsrg.open", { session: "raft" });
    expect(titles()).toEqual(["Raft"]);
    await window.run("idsrg.readPdf", uriOf(`${folder}/download.pdf`));
    await line(window.page, "A second edition.").waitFor();
    expect(titles()).toEqual(["Raft"]);
    expect(await window.services.sessionsTree.getChildren({ kind: "papers" })).toMatchObject([
      { command: "readPdf" },
      { kind: "allPapers", count: 1 },
    ]);
  });
});

/** Returns Ferry with a red annotation over the whole of each page, as another program would store it. */
async function annotatedFerry(): Promise<Buffer> {
  const pdf = await PDFDocument.load(ferryPdf());
  for (const page of pdf.getPages()) {
    const Rect = [0, 0, page.getWidth(), page.getHeight()];
    const look = pdf.context.stream(`1 0 0 rg ${Rect.join(" ")} re f`, { Subtype: "Form", BBox: Rect });
    // The flag 4 asks for it to be printed too.
    const annotation = { Type: "Annot", Subtype: "Square", Rect, F: 4, AP: { N: pdf.context.register(look) } };
    page.node.addAnnot(pdf.context.register(pdf.context.obj(annotation)));
  }
  return Buffer.from(await pdf.save());
}

test("a shared paper includes its figures, without the reader's highlights or the PDF's annotations", async () => {
  const workspace = await openWorkspace({ "preprint.pdf": await annotatedFerry() });
  const { editor, window, read } = workspace;
  await window.run("idsrg.readPdf", uriOf(`${folder}/preprint.pdf`));
  const { page } = window;
  await highlight(workspace, page, "Latency during");
  world.answer = choosing(["Use Another Assistant", "Share Paper", "Copy Request"]);
  await window.run("idsrg.annotatePaper");
  const copy = () => editor.disk.paths.find((path) => path.endsWith(".idsrg/shared-papers/ferry.json"));
  await eventually(copy).toBeDefined();
  const figures = parseSharedPaper("ferry.json", read(copy()!))?.figures ?? [];
  expect(figures.map(({ name }) => name)).toEqual(["Figure 1"]);
  const pixels = await page.evaluate(async (png) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0))]));
    const context = new OffscreenCanvas(image.width, image.height).getContext("2d")!;
    context.drawImage(image, 0, 0);
    const rows = Array.from({ length: image.height }, (_, y) =>
      [...new Uint32Array(context.getImageData(0, y, image.width, 1).data.buffer)].map((pixel) =>
        [0, 8, 16].map((shift) => (pixel >> shift) & 255),
      ),
    );
    return {
      hasCaption: rows.slice(-40).some((row) => row.some((each) => Math.max(...each) < 80)),
      colouredRows: rows.filter((row) => row.some((each) => Math.max(...each) - Math.min(...each) > 10)).length,
    };
  }, figures[0]!.png);
  // Only the picture has colour. It is 90 points high, at three pixels to the point.
  expect(pixels.hasCaption).toBe(true);
  expect(Math.abs(pixels.colouredRows - 270)).toBeLessThanOrEqual(2);
});

test("a paper is shared with consent, its draft opens with the reader's notes and is checked, and sharing ends", async () => {
  const workspace = await openWorkspace({ "preprint.pdf": ferryPdf() });
  const { editor, window, read, write } = workspace;
  const copies = () => editor.disk.paths.filter((path) => path.endsWith(".idsrg/shared-papers/ferry.json")).map(read);
  await window.run("idsrg.readPdf", uriOf(`${folder}/preprint.pdf`));
  const { page } = window;
  await highlight(workspace, page, "We believe");
  expect(read(`${home}/pdfs/Ferry.md`)).toContain("We believe");

  const draft = async (): Promise<void> => {
    await window.run("idsrg.annotatePaper");
    await editor.settled();
  };
  let consent = "";
  world.answer = (labels, { title, detail }) =>
    labels.includes("Share Paper") ? void (consent += `${title} ${detail}`) : labels[0];
  await draft();
  expect(consent).toContain("see its figures");
  expect(consent).toContain("Your notes, highlights and answers are not shared");
  expect(copies()).toEqual([]);
  world.answer = choosing(["Use Another Assistant", "Share Paper", "Copy Request", "Open Guide"]);
  await draft();
  expect([copies(), world.clipboard]).toEqual([
    [expect.stringContaining("A sealed segment")],
    expect.stringContaining("ferry"),
  ]);

  // Save the draft, as an assistant would.
  const file = "sessions/ferry/guide.md";
  write(file, ferryGuide.replace("(Figure 1)", "(Figure 2)"));
  const guide = await window.frameWith(".masthead .draft-mark");
  await guide.locator(".path-track .to-read").click();
  await besideText(guide.page()).getByText("The authors put").waitFor();
  await besideText(guide.page()).getByText("Drafted by an assistant").waitFor();
  await editor.settled();
  await eventually(() => highlighted(guide.page())).toHaveLength(1);

  const problems = () =>
    [...world.problems.values()]
      .flat()
      .map(({ message }) => message)
      .join();
  await window.run("idsrg.checkGuide");
  expect(problems()).toContain("Figure 2 was not found in the paper.");
  write(file, ferryGuide);
  await eventually(problems).not.toContain("Figure 2");

  world.answer = choosing(["Ferry: A Shared Log"]);
  await window.run("idsrg.stopSharingPaper");
  expect(copies()).toEqual([]);
});

test("a folder of PDFs is imported and indexed, and in the library a tag outlasts the page", async () => {
  const { editor, window, read } = await openWorkspace({
    "shelf/old/1.pdf": ledger("Keeping Lighthouses in Step"),
    "shelf/cut.pdf": ferryPdf().slice(0, 400),
  });
  world.answer = choosing(["A folder of PDFs"], { path: `${folder}/shelf` });
  await window.run("idsrg.importPapers");
  expect(world.messages.join()).toMatch(/Added 1 paper.*Skipped.*cut\.pdf/);
  expect(
    await window.inHost(({ paperTexts }) => paperTexts.load({ isCancellationRequested: false } as CancellationToken)),
  ).toBe(0);
  expect(window.services.paperTexts.search("lamp")).not.toEqual([]);
  const library = await window.frameWith(".own-papers");
  await library.getByRole("button", { name: "Edit the tags of Keeping Lighthouses" }).click();
  await library.getByRole("textbox").fill("coast, to read");
  await library.getByRole("textbox").press("Enter");
  await library.getByRole("button", { name: "coast 1" }).click();
  expect(read(`${home}/pdfs/papers.json`)).toContain("to read");
  await library.getByRole("button", { name: "Keeping Lighthouses in Step", exact: true }).click();
  await window.frameWith(".read-paper.plain");
  await editor.settled();
  await window.run("idsrg.openLibrary");
  await window.page.reload();
  await window.page.getByRole("button", { name: "coast 1", pressed: true }).waitFor();
});
