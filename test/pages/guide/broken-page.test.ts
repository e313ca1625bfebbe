// A page whose script fails.
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { takePageErrors } from "#test/editor/page-errors";
import { openSession, shipped } from "../session-page";

test("an uncaught error reaches the log with its stack, and the page says so and reloads", async () => {
  const { page, window } = await openSession(shipped(2));
  const logged: string[] = [];
  window.services.log.warn = (line) => void logged.push(line);
  await page.evaluate(() => {
    Element.prototype.getBoundingClientRect = () => {
      throw new Error("No layout");
    };
    scrollBy(0, 300);
  });
  const notice = page.getByRole("alert").filter({ hasText: "Something went wrong" });
  await notice.waitFor();
  await eventually(async () => logged.join("\n")).toMatch(/Uncaught in the page: Error: No layout\n\s+at /);
  // A locator's own action is retried for ever if the reload swallows its answer.
  await notice.getByRole("button", { name: "Reload" }).focus();
  await page.keyboard.press("Enter");
  await notice.waitFor({ state: "detached" });
  await page.locator("body:not(:has(#first-paint)) .session-notes").waitFor({ state: "attached" });
  expect(await page.evaluate(() => document.body.getBoundingClientRect().width)).toBeGreaterThan(0);
  expect(takePageErrors().join()).toContain("No layout");
});
