// A seed must give the same run on every engine: 1,000 steps of the Synod with faults have the same trace hashes in
// Node and Chromium.
import { build } from "esbuild";
import { expect, test } from "vitest";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { hostileThousand, type Thousand } from "./thousand-steps";

declare const run: { readonly hostileThousand: () => Thousand };

test("Node and Chromium simulate the same thousand steps", async () => {
  const {
    outputFiles: [script],
  } = await build({
    absWorkingDir: projectRoot,
    entryPoints: ["test/pages/simulation/thousand-steps.ts"],
    write: false,
    bundle: true,
    format: "iife",
    globalName: "run",
    target: "es2022",
  });
  const page = await (await sharedBrowser()).newPage();
  try {
    await page.addScriptTag({ content: script?.text ?? "" });
    const there = await page.evaluate(() => run.hostileThousand());
    const here = hostileThousand();
    expect(there).toEqual(here);
    expect(here.steps).toBe(1000);
    expect(new Set(here.hashes).size).toBe(here.hashes.length);
  } finally {
    await page.close();
  }
});
