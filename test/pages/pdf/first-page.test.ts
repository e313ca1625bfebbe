// A PDF without a guide is drawn before the session's page is even requested, which then takes it over as it is.
import { PDFDocument } from "pdf-lib";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { viewTypes } from "#programs/host/platform/view-types";
import { step } from "#test/editor/step";
import { ledger } from "#test/support/papers/ledger";
import { slipway } from "#test/support/papers/slipway";
import { uriOf } from "#test/support/stand-in/window";
import { startEditor } from "../joined";
import { goToPage, highlighted, printed, select, sheet, shownPage } from "../paper-parts";
import { pdfPath } from "../session-page";

/** Holds back whatever waits for it while it is closed. */
function gate() {
  let passage = Promise.resolve();
  let open = (): void => {};
  const close = (): void => void (passage = new Promise((resolve) => (open = resolve)));
  return { close, open: () => open(), pass: () => passage };
}

const drawnPages = (page: Page): Promise<readonly (string | undefined)[]> =>
  page
    .locator(".page[data-loaded]:not(.loadingIcon):has(canvas)")
    .evaluateAll((pages) => pages.map(({ dataset }) => dataset["pageNumber"]));

async function startWindow(file = printed) {
  const scripts = gate();
  const text = gate();
  let requested: (drawn: ReturnType<typeof drawnPages>) => void;
  const editor = await startEditor({
    files: { [pdfPath]: file },
    viewport: { width: 1092, height: 812 },
    // The whole text is read after this call.
    intercept: { identified: text.pass },
    prepare: (page) =>
      page.route(/\/(reader|read-it|paper|shared-\w+)\.js/, (route) => {
        requested(drawnPages(page));
        return scripts.pass().then(() => route.fallback());
      }),
  });
  const window = await editor.openWindow();
  /** Returns when the rest of the page is requested, with the pages that were drawn by then. */
  const open = async (fragment = "") => {
    scripts.close();
    text.close();
    const drawn = new Promise<readonly (string | undefined)[]>((resolve) => (requested = resolve));
    await window.inHost(() =>
      window.execute("vscode.openWith", Object.assign(uriOf(pdfPath), { fragment }), viewTypes.paper),
    );
    return { drawn: await drawn, page: window.page, tab: window.activeTab };
  };
  const takeOver = async (): Promise<void> => {
    scripts.open();
    await window.page.locator("body:not(:has(#first-paint)) button.paper-title").waitFor({ state: "attached" });
  };
  const finish = async (): Promise<void> => {
    text.open();
    await editor.settled();
  };
  return { window, open, scripts, takeOver, finish };
}

test("the reader's page is drawn first, and whatever the reader does there survives the rest's arrival", async () => {
  const { window, open, scripts, takeOver, finish } = await startWindow();
  const close = (): Promise<void> => window.act(() => window.activeTab.panel.dispose());
  /** Expects the page with this number to be drawn first and to stay in place, whatever happens `meanwhile`. */
  const expectFirst = async (number: number, meanwhile?: (page: Page) => Promise<void>) => {
    const { drawn, page, tab } = await open();
    expect(drawn).toContain(String(number));
    expect([...tab.sent("ready"), ...tab.sent("paperInfo")]).toEqual([]);
    const canvas = await sheet(page, number).locator("canvas").last().elementHandle();
    const before = await canvas!.boundingBox();
    await meanwhile?.(page);
    await takeOver();
    expect(await canvas!.boundingBox()).toEqual(before);
    await finish();
    return { page, tab };
  };

  await step("the first page stays in place, also at the first note", async () => {
    const { page, tab } = await expectFirst(1);
    const place = await sheet(page, 1).boundingBox();
    await tab.call("compose", { kind: "note" });
    await page.locator(".note-editor textarea").fill("Why a lease?");
    expect(await sheet(page, 1).boundingBox(), "the first note moves nothing").toEqual(place);
    await page.keyboard.press("ControlOrMeta+Enter");
    await goToPage(page, "135");
    await finish();
    await close();
  });

  await step("the last page read comes first, and an early selection can be highlighted", async () => {
    let selected = "";
    const { page } = await expectFirst(3, async (early) => {
      selected = await sheet(early, 3).locator(".textLayer span", { hasText: "in case" }).first().innerText();
      await select(early, selected);
      await window.inHost(() => window.execute("idsrg.newHighlight"));
    });
    expect(await highlighted(page)).toEqual([selected]);
    await close();
  });

  await step("a link with a page opens that page, where a link that is pressed meanwhile is followed", async () => {
    const { drawn, page } = await open("page=1");
    expect(drawn).toContain("1");
    await page.locator(".linkAnnotation a").hover();
    await page.mouse.down();
    scripts.open();
    await page.locator("#screen .no-paper").waitFor({ state: "attached" });
    await page.mouse.up();
    await finish();
    expect(await shownPage(page)).toBe("135");
  });
});

test("a paper that was never opened has its toolbar and its column with the first page", async () => {
  const { open, takeOver, finish } = await startWindow(slipway(6));
  const { page } = await open();
  const places = () =>
    page
      .locator('[data-page-number="1"] .slices > canvas, .paper-bar :is(.paper-title, .write-note)')
      .evaluateAll((all) =>
        all.map((each) => each.getBoundingClientRect()).map(({ x, y, height }) => [x, y + height / 2]),
      );
  const before = await places();
  expect(await page.locator('.stream [data-page-number="1"] [data-kind="right"]').count()).toBeGreaterThan(0);
  await page.getByRole("button", { name: "Find" }).click();
  await takeOver();
  await page.getByRole("searchbox").press("Escape");
  await finish();
  expect(await places()).toEqual(before);
});

test("a document that only starts with running text goes back to whole pages", async () => {
  const pdf = await PDFDocument.load(slipway(3));
  for (let added = 0; added < 12; added++) pdf.addPage();
  const { open, takeOver, finish } = await startWindow(Buffer.from(await pdf.save()));
  const { page } = await open();
  expect(await page.locator(".stream .page.cut").count()).toBeGreaterThan(0);
  await takeOver();
  await finish();
  await expect.poll(() => page.locator(".stream, .page.cut, .page.shifted").count()).toBe(0);
  await page.locator('[data-page-number="1"] .canvasWrapper > canvas').first().waitFor();
});

test("a paper that Open a PDF recognises gains its guide, and keeps its tab and the selection", async () => {
  const recognition = gate();
  recognition.close();
  const editor = await startEditor({
    files: { [pdfPath]: ledger("In Search of an Understandable Consensus Algorithm") },
    guides: "all",
    viewport: { width: 1092, height: 812 },
    intercept: { identified: recognition.pass },
  });
  const window = await editor.openWindow();
  await window.inHost(() => window.execute("idsrg.readPdf", uriOf(pdfPath)));
  await window.frameWith("button.paper-title");
  const { page, activeTab } = window;
  const sentence = "Nothing that was written is ever crossed out by any keeper.";
  await select(page, sentence);
  recognition.open();
  await editor.settled();
  expect(window.tabs.map((tab) => [tab === activeTab, tab.panel.title])).toEqual([[true, "Raft"]]);
  await page.locator(".path-track .to-guide").waitFor();
  expect(await page.evaluate(() => String(getSelection()))).toBe(sentence);
});
