// On a busy computer the editor can time out while serving a page's files, so the page retries them.
import { expect, onTestFinished, test } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { openBareLab } from "../bare-lab";
import { lighthouse } from "../lighthouse";
import { openSession } from "../session-page";

test("a page retries a style sheet, a script and a shared module that failed to load", async () => {
  const failed: string[] = [];
  // Resolves only once the page's script has run.
  const { page } = await openSession(lighthouse, {
    prepare: (opened) =>
      opened.route(/(reader\.css|reader\.js|shared-\w+\.js)$/, (route) => {
        const [name = ""] = /reader\.\w+$|shared/.exec(route.request().url()) ?? [];
        const count = (file: string): number => failed.filter((each) => each === file).length;
        // The shared module fails once the script itself has arrived.
        const fails = name === "shared" ? count("reader.js") === 2 && count(name) === 0 : count(name) < 2;
        if (!fails) return route.fallback();
        failed.push(name);
        return route.fulfill({ status: 408 });
      }),
  });
  expect(failed.toSorted()).toEqual(["reader.css", "reader.css", "reader.js", "reader.js", "shared"]);
  await expect.poll(() => page.evaluate(() => getComputedStyle(document.body).visibility)).toBe("visible");
  expect(await page.evaluate(() => document.styleSheets.length)).toBeGreaterThan(1);
});

test("a simulation's panel retries its own code, and loads no other", async () => {
  const requested: string[] = [];
  const { page, close } = await openBareLab(await sharedBrowser(), {
    target: { lab: "register" },
    prepare: async (opened) =>
      void (await opened.route(/\/labs\//, (route) =>
        requested.push(new URL(route.request().url()).pathname) === 1 ? route.abort() : route.fallback(),
      )),
  });
  onTestFinished(close);
  await page.locator(".player").waitFor();
  expect(requested).toEqual(["/labs/register.js", "/labs/register.js"]);
});

test("a page shows an error if its script never loads", async () => {
  const { page, close } = await openBareLab(await sharedBrowser(), {
    prepare: (opened) => opened.route(/lab\.js$/, (route) => route.fulfill({ status: 408 })).then(() => {}),
  });
  await page.getByRole("alert").getByText("This page could not be loaded completely.").waitFor();
  await close();
});
