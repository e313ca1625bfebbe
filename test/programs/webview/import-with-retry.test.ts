// A browser remembers a failed import, so the retry must use a new URL.
import { expect, it, vi } from "vitest";
import { importWithRetry } from "#programs/webview/platform/import-with-retry";

/** The module ends in a comment, so that the retry can append a query. */
const url = "data:text/javascript,export const name = 'loaded'//";

it.each([
  ["Chromium", `Failed to fetch dynamically imported module: ${url}`, undefined],
  ["Firefox", `error loading dynamically imported module: ${url}`, undefined],
  ["WebKit, which names no URL, if the caller knows it", "Importing a module script failed.", url],
])("retries under a new URL in %s", async (_, message, knownUrl) => {
  const load = vi.fn(() => Promise.reject(new TypeError(message)));
  expect((await importWithRetry<{ readonly name: string }>(load, knownUrl)).name).toBe("loaded");
  expect(load).toHaveBeenCalledOnce();
});

it("repeats an import whose URL is unknown, and then tells the reader what to do", async () => {
  const load = vi.fn(() => Promise.reject(new TypeError("Importing a module script failed.")));
  await expect(importWithRetry(load)).rejects.toThrow("Close and reopen it.");
  expect(load).toHaveBeenCalledTimes(2);
});
