// A browser remembers a failed import, so the retry must use a new URL.
import { setTimeout } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { importWithRetry } from "#programs/webview/platform/import-with-retry";

/** The module ends in a comment, so that the retry can append a query. */
const url = "data:text/javascript,export const address = import.meta.url//";

it.each([
  ["Chromium", `Failed to fetch dynamically imported module: ${url}`, undefined],
  ["Firefox", `error loading dynamically imported module: ${url}`, undefined],
  ["WebKit, which names no URL, if the caller knows it", "Importing a module script failed.", url],
])("retries under a new URL in %s", async (_, message, knownUrl) => {
  const load = vi.fn(() => Promise.reject(new TypeError(message)));
  expect((await importWithRetry<{ readonly address: string }>(load, knownUrl)).address).toContain("?again=");
  expect(load).toHaveBeenCalledOnce();
});

it("loads a module only once, however many of its imports fail", async () => {
  const importIt = () => importWithRetry(() => Promise.reject(new TypeError("Failed")), url);
  const first = await importIt();
  await setTimeout(5);
  expect(await importIt()).toBe(first);
});

it("repeats an import whose URL is unknown, and then tells the reader what to do", async () => {
  const load = vi.fn(() => Promise.reject(new TypeError("Importing a module script failed.")));
  await expect(importWithRetry(load)).rejects.toThrow("Close and reopen it.");
  expect(load).toHaveBeenCalledTimes(2);
});
