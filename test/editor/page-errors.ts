// Collects the errors that our pages fail to catch, so that the test which caused one fails.
import type { Browser } from "playwright-core";

const errors: string[] = [];

/** The workbench has errors of its own. Ours come from the extension's folder, a website's, or the harness. */
const OUR_SCRIPT = /\/(?:dist\/webview|assets)\/|127\.0\.0\.1:\d+\/[\w-]+\.js/;

/** Watches every page that the browser opens from now on. */
export function watchPageErrors(browser: Browser): Browser {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    context.on("weberror", (thrown) => {
      const { stack = "" } = thrown.error();
      if (OUR_SCRIPT.test(stack)) errors.push(stack);
    });
    return context;
  };
  return browser;
}

/** Returns the errors so far, and forgets them. A test that causes one on purpose takes it with this. */
export const takePageErrors = (): readonly string[] => errors.splice(0);
