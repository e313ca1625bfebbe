// The content security policy blocks all network access from code that a page imports.
import { expect, onTestFinished, test } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { openBareLab } from "../bare-lab";

/** Attempts every kind of request that a script can make, and sets the title when all have settled. */
const curious = `
const worker = (text) => new Promise((resolve) => {
  const own = new Worker(URL.createObjectURL(new Blob([text + "; postMessage(0)"])));
  own.onmessage = own.onerror = resolve;
});
const picture = (src) => new Promise((resolve) => {
  Object.assign(new Image(), { onload: resolve, onerror: resolve, src });
});
const script = (src) => new Promise((resolve) => {
  const nonce = document.querySelector("script").nonce;
  document.head.append(Object.assign(document.createElement("script"), { onload: resolve, onerror: resolve, src, nonce }));
});
await Promise.allSettled([
  import("http://outside.test/import"),
  fetch("http://outside.test/fetch"),
  picture("http://outside.test/picture"),
  script("http://outside.test/script"),
  worker("importScripts('http://outside.test/worker')"),
]);
document.title = "tried";
export default () => {};`;

test("imported code cannot make network requests", async () => {
  const requests: string[] = [];
  const { page, close } = await openBareLab(await sharedBrowser(), {
    target: { lab: "durability" },
    prepare: async (opened) => {
      const contentType = "text/javascript";
      await opened.route("**/labs/durability.js", (route) => route.fulfill({ body: curious, contentType }));
      await opened.route("http://outside.test/**", (route) => {
        requests.push(route.request().url());
        return route.fulfill({ body: "", contentType, headers: { "access-control-allow-origin": "*" } });
      });
    },
  });
  onTestFinished(close);
  await page.waitForFunction(() => document.title === "tried");
  expect(requests).toEqual([]);
});
