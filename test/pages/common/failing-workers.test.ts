// When a worker fails, its page either does the work itself or reports the failure.
import type { Page } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { breakRule } from "#test/e2e/panels";
import { sharedBrowser } from "#test/editor/browser";
import { step } from "#test/editor/step";
import { openBareLab } from "../bare-lab";
import { openPaper } from "../session-page";

/** The script that replaces every worker's own. With `null`, the browser refuses to create workers. */
const failures = {
  "is refused": null,
  "fails to start": "throw new Error('Out of memory.')",
  "throws while working": "onmessage = () => postMessage({ kind: 'failed', why: 'Out of memory.' })",
} as const;

type Failure = keyof typeof failures;

/** Runs in the page: makes each worker fail as `window.name` says. */
function replaceWorkers(scripts: typeof failures): void {
  window.Worker = class extends Worker {
    constructor() {
      const script = scripts[(window.name || "is refused") as Failure];
      if (script === null) throw new Error("Workers are disabled.");
      super(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
    }
  };
}

const prepare = async (page: Page): Promise<void> => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.addInitScript(replaceWorkers, failures);
};
const failWorkers = (page: Page, failure: Failure): Promise<void> =>
  page.evaluate((name) => void (window.name = name), failure);

test("a simulation does its workers' jobs itself", async () => {
  const paxos = { lab: "paxos", scenario: "one-president", tab: "rules" };
  const { page, call, close } = await openBareLab(await sharedBrowser(), {
    target: paxos,
    viewport: { width: 900, height: 700 },
    prepare,
  });
  onTestFinished(close);

  await step("a search finishes if the worker is refused", async () => {
    await breakRule(page.mainFrame(), "B3");
    await page.locator(".caption.is-violation").waitFor();
  });

  for (const failure of Object.keys(failures) as Failure[])
    await step(`a long history's violation is found if the worker ${failure}`, async () => {
      const violation = page.getByRole("button", { name: /^fails: “Lineari/ });
      await failWorkers(page, failure);
      await call("show", {
        lab: "consistency",
        scenario: "rush-hour",
        parameters: { operations: 8, unasked: 8 },
        step: 100_000,
      });
      await violation.waitFor();
      await call("show", paxos);
      await violation.waitFor({ state: "detached" });
    });
});

test("a paper reports that its worker is refused, or fails to start", async () => {
  const files = [new TextEncoder().encode("%PDF-1.4"), undefined, new TextEncoder().encode("%PDF-1.5")];
  const paperFile = () => {
    const bytes = files.shift();
    return { version: "", file: bytes ? { kind: "bytes", bytes: new Uint8Array(bytes) } : { kind: "none" } };
  };
  const { page, call } = await openPaper(undefined, { prepare, intercept: { paperFile } });
  const report = page.getByText("The PDF viewer could not be started.");
  await step("refused", () => report.waitFor());
  await call("paperChanged", { reading: "island" });
  await report.waitFor({ state: "detached" });
  await failWorkers(page, "fails to start");
  await call("paperChanged", { reading: "island" });
  await step("failed to start", () => report.waitFor());
});
