// With graphics acceleration, which the other tests turn off, a canvas loses its pixels when the GPU process restarts.
import type { Browser, Locator } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { launchAcceleratedBrowser } from "#test/editor/browser";
import { openContents, printed, sheet, textIsRead, useTool } from "../paper-parts";
import { openPaperIn } from "../session-page";

/** Returns the share of an element's pixels that are dark on screen. */
async function inkIn(element: Locator): Promise<number> {
  const png = [...(await element.page().screenshot({ clip: (await element.boundingBox())! }))];
  return element.evaluate(async (_, bytes) => {
    const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
    const context = new OffscreenCanvas(image.width, image.height).getContext("2d", { willReadFrequently: true })!;
    context.drawImage(image, 0, 0);
    const { data } = context.getImageData(0, 0, image.width, image.height);
    return (4 * data.filter((red, at) => at % 4 === 0 && red < 128).length) / data.length;
  }, png);
}

async function restartGraphics(browser: Browser): Promise<void> {
  const session = await browser.newBrowserCDPSession();
  const processId = async () =>
    (await session.send("SystemInfo.getProcessInfo")).processInfo.find(({ type }) => type === "GPU")?.id;
  const before = await processId();
  await session.send("Browser.crashGpuProcess");
  await eventually(async () => ![undefined, before].includes(await processId())).toBe(true);
}

test("pages and figures are still drawn after the graphics process has restarted", async () => {
  const browser = await launchAcceleratedBrowser();
  const { page, editor } = await openPaperIn(browser, printed, {});
  onTestFinished(() => editor.close().finally(() => browser.close()));
  const { gpu } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getInfo");
  expect(gpu.featureStatus?.["2d_canvas"]).toMatch(/^enabled/);

  const expectInkToLast = async (...elements: readonly Locator[]): Promise<void> => {
    const measure = () => Array.fromAsync(elements, inkIn);
    await editor.settled();
    const before = await measure();
    expect(Math.min(...before)).toBeGreaterThan(0.005);
    await restartGraphics(browser);
    await editor.settled();
    await eventually(measure).toEqual(before.map((ink) => expect.closeTo(ink, 3)));
  };

  await textIsRead(page);
  await editor.settled();
  await sheet(page, 1).locator(".slices").waitFor();
  const thumbnail = (await openContents(page, "Figures")).locator("canvas").first();
  await thumbnail.waitFor();
  await expectInkToLast(sheet(page, 1), thumbnail);

  await page.keyboard.press("Escape");
  await useTool(page, "Whole pages");
  await sheet(page, 1).locator(".slices").waitFor({ state: "detached" });
  await expectInkToLast(sheet(page, 1));
});
