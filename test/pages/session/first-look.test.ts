// A paper without a guide: how it opens, the first look in its outline, and files that yield little.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { column } from "#test/support/papers/ledger";
import { makePdf } from "#test/support/papers/make-pdf";
import { relayPdf } from "#test/support/papers/relay";
import { slipway, slipwayAbstract } from "#test/support/papers/slipway";
import { draftSessionSource } from "#reading/papers/identity/paper-session";
import { uriOf } from "#test/support/stand-in/window";
import { goToPage, line, openContents, painted, sheet, shownPage, textIsRead, useTool } from "../paper-parts";
import { openPdf, openReadIt, pdfPath, sessionFrom } from "../session-page";

const session = sessionFrom(
  draftSessionSource({ id: "own", number: 1, reading: "slipway", title: "Slipway", labs: [] }),
);

const about = (page: Page) => openContents(page, "About");

test("a paper without a guide shows its own words, or says why it has none", async () => {
  const { page, editor, window, entry } = await openReadIt(session, slipway());
  const attach = async (name: string, pdf: Uint8Array): Promise<void> => {
    editor.disk.put(`/downloads/${name}.pdf`, pdf);
    await window.act(({ paperFiles }) => paperFiles.attach(entry, "slipway", uriOf(`/downloads/${name}.pdf`)));
  };
  await step("the outline shows the paper's own words, and offers remarks", async () => {
    await about(page);
    await page.locator(".first-look").getByText(slipwayAbstract).waitFor();
    expect(await page.locator(".first-look-text").count()).toBe(3);
    expect(await page.locator(".sheets").evaluate(({ scrollTop }) => scrollTop)).toBe(0);
    expect(await runAxe(page.mainFrame())).toEqual([]);
    await page.getByRole("tabpanel").getByRole("button", { name: "Explain this paper" }).click();
    await page.getByRole("button", { name: "Copy the request" }).waitFor();
    await page.getByRole("button", { name: "Not now" }).click();
  });
  await step("it says so if nothing is recognised", async () => {
    await attach("memo", makePdf([column(54, 700, ["A short memo."])]));
    await line(page, "A short memo.").waitFor();
    // Without figures, the pane takes the summary.
    await page.locator(".beside").getByRole("textbox", { name: "Summary" }).waitFor();
    await about(page);
    await page.getByText("No abstract was recognised.").waitFor();
  });
  await step("it shows the pages of a scan, and says that it has no text", async () => {
    await attach("scan", makePdf([[{ kind: "picture", x: 0, y: 0, width: 612, height: 792 }]]));
    await page.getByText("This PDF is a scan without text.").waitFor();
    await page.locator(".page canvas").first().waitFor();
  });
  await step("it follows the password of an encrypted file", async () => {
    await attach("locked", slipway(1, { password: "tide" }));
    await page.getByLabel("Password of the PDF").fill("tide");
    await page.keyboard.press("Enter");
    await line(page, "Introduction").waitFor();
  });
});

test("a paper of the reader's own opens on its first page, and then as it was left", async () => {
  const { page, window, editor } = await openPdf(slipway(4), { viewport: { width: 1392, height: 812 } });
  await textIsRead(page);
  await editor.settled();
  expect(await page.locator(".sheets").evaluate(({ scrollTop }) => scrollTop)).toBe(0);
  expect(await page.locator(".path-bar").isVisible()).toBe(false);
  await useTool(page, "One column");
  await useTool(page, "Show the reading plan");
  await goToPage(page, "135");
  await editor.settled();
  await window.act(() => window.activeTab.panel.dispose());
  const reopened = (await window.openFile(pdfPath)).page;
  await sheet(reopened, 3).locator(".slices").waitFor();
  await reopened.locator(".path-bar").waitFor();
  expect(await shownPage(reopened)).toBe("135");
});

test("the first pane has the paper's claims and ideas, and the reader's notes on a cited paper", async () => {
  const reading = { index: 0, isRead: true, summary: "One leader at a time.", questions: ["Why odd numbers?"] };
  const { page } = await openReadIt(session, relayPdf(), {
    guides: "all",
    intercept: { citedReadings: () => ({ found: [reading] }) },
  });
  const overview = page.locator(".paper-overview");
  await overview.getByText("We present Relay, which moves data").waitFor();
  await overview.getByText("You have read it.").waitFor();
  expect(await page.locator(".cited .own-reading:visible p").allInnerTexts()).toEqual([
    "Your summary: One leader at a time.",
    "You asked: Why odd numbers?",
  ]);
  expect(await runAxe(page.mainFrame())).toEqual([]);
  await overview.getByRole("button", { name: "Abstract" }).click();
  await eventually(async () => (await painted(page, "evidence")).join(" ")).toContain("We present Relay");
  await overview.getByRole("button", { name: "Leases" }).click();
  await page.getByRole("dialog", { name: "Leases" }).waitFor();
  await page.keyboard.press("Escape");
  await (await openContents(page, "Cited")).getByText("One leader at a time.").waitFor();
});

test("a long book can be read before its text has been extracted", async () => {
  const book = makePdf(Array.from({ length: 500 }, () => column(54, 700, ["a"])));
  // Extraction waits for idle periods, and here there are none.
  const prepare = (page: Page) =>
    page.addInitScript(() => Object.assign(globalThis, { requestIdleCallback: () => 0 })).then(() => {});
  const { page } = await openReadIt(session, book, { prepare });
  await page.getByText("Reading the PDF’s text…").waitFor();
  await page.locator(".page canvas").first().waitFor();
});
