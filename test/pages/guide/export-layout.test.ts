// The style sheet of a session that is exported as one HTML file.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";

const phone = { viewport: { width: 390, height: 760 }, isMobile: true } as const;

test("an exported session keeps its figures legible on a phone", async () => {
  const page = await (await sharedBrowser()).newPage(phone);
  onTestFinished(() => page.close());
  const css = readFileSync(join(projectRoot, "dist/webview/export.css"), "utf8");
  const figure =
    '<figure class="lab"><div class="lab-stage"><svg width="640" height="300" viewBox="0 0 640 300"/></div></figure>';
  await page.setContent(
    `<meta name="viewport" content="width=device-width"><style>${css}</style><main id="page"><div class="page"><div class="body">${figure}`,
  );
  expect((await page.locator("svg").boundingBox())?.width).toBeGreaterThanOrEqual(640 * 0.85);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phone.viewport.width);
});
