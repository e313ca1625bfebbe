// However a stage ends, its finished tests and those still running are reported. Each case runs the real Vitest.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it, onTestFinished, vi } from "vitest";
import { projectRoot } from "#test/editor/paths";
import { RESULTS_VARIABLE } from "#test/editor/results";
import { lineOf, parseResults } from "#test/tools/stages/results";
import { type Context, runStage, type Stage } from "#test/tools/stages/stage";
import { summary } from "#test/tools/stages/summary";

const reporter = pathToFileURL(join(projectRoot, "test/tools/stages/reporter.ts")).href;
const CONFIG = `import { ResultsReporter } from "${reporter}";
  export default { test: { globals: true, reporters: [new ResultsReporter(process.env.${RESULTS_VARIABLE})] } };`;

const vitest: Stage = {
  command: [process.execPath, "--no-warnings", join(projectRoot, "node_modules/vitest/vitest.mjs"), "run"],
  hasResults: true,
  retries: true,
};
const script = (code: string): Stage => ({ command: [process.execPath, "-e", code] });

/** Runs a stage in a folder with these test files, and returns the summary. */
async function report(stage: Stage, files: Record<string, string> = {}, more: Partial<Context> = {}): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), "stage-"));
  // Otherwise these stages' reruns would appear in the log of the real run.
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  onTestFinished(() => {
    log.mockRestore();
    rmSync(root, { recursive: true, force: true, maxRetries: 5 });
  });
  writeFileSync(join(root, "vitest.config.mjs"), CONFIG);
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(root, `${name}.test.mjs`), `import fs from "node:fs";\n${text}`);
  const { signal } = new AbortController();
  const context = { name: "suite", root, resultsFile: join(root, "results"), silenceMs: 600_000, signal, ...more };
  return summary(new Map([["suite", await runStage(stage, [], context)]]));
}

const verdicts = (text: string): readonly string[] => text.match(/^(FLAKY|FAILED|\d+ passed,) .*/gm) ?? [];

const PASSES = 'test("passes", () => {});';
const FAILS = 'test("fails", () => { throw new Error("no"); });';
/** Code that throws in its first run, and runs `then` in any later one. */
const failsOnce = (then = ""): string =>
  `if (!fs.existsSync("tried")) { fs.writeFileSync("tried", ""); throw new Error("not yet"); } ${then}`;

it("a file that fails once is reported as flaky, and its tests are counted once", async () => {
  const text = await report(vitest, { a: PASSES, b: `${PASSES} test("waits", () => { ${failsOnce()} });` });
  expect(verdicts(text)).toEqual(["FLAKY waits (b.test.mjs) failed, then passed", "3 passed, 0 failed"]);
  expect(text).toContain("not yet");
});

it("a failed hook is retried too, but a file that fails twice fails the run", async () => {
  expect(verdicts(await report(vitest, { a: `beforeAll(() => { ${failsOnce()} }); ${PASSES}`, b: FAILS }))).toEqual([
    "FLAKY a.test.mjs failed, then passed",
    "FAILED fails (b.test.mjs)",
    "1 passed, 1 failed",
  ]);
});

it("a worker that crashes fails the run, and a successful rerun of another file does not excuse it", async () => {
  const crashes = 'test("crashes", () => process.kill(process.pid, "SIGKILL"));';
  const text = await report(vitest, { a: crashes, b: `test("waits", () => { ${failsOnce()} });` });
  expect(text).toMatch(/FLAKY waits[^]*FAILED outside of every test[^]*\n1 passed, 1 failed$/);
});

it("a rerun that is killed leaves the first failure standing", async () => {
  const kill = 'process.kill(process.ppid, "SIGKILL"); process.kill(process.pid, "SIGKILL");';
  expect(verdicts(await report(vitest, { a: `test("waits", () => { ${failsOnce(kill)} });` }))).toEqual([
    "FAILED waits (a.test.mjs)",
    "FAILED suite",
    "0 passed, 2 failed",
  ]);
});

it("the report lists the files by their time, which includes loading them", async () => {
  const wait = "await new Promise((resume) => setTimeout(resume, 1500));";
  const text = await report(vitest, { a: PASSES, b: `${wait} ${PASSES}` });
  const [, seconds] =
    /costliest of 2 files.*\n +([\d.]+) s {2}b\.test\.mjs\n +[\d.]+ s {2}a\.test\.mjs\n/.exec(text) ?? [];
  expect(Number(seconds)).toBeGreaterThanOrEqual(1.5);
});

it("a stage in which every test is skipped fails", async () => {
  expect(await report(vitest, { a: 'test.skip("skipped", () => {});' })).toContain("it ran no test");
});

it("a stage that hangs is stopped, and the report names the test that was running", async () => {
  const events = [
    { is: "started", title: "one" },
    { is: "passed", title: "one" },
    { is: "started", title: "two" },
  ] as const;
  const hangs = `fs.writeFileSync("results", ${JSON.stringify(events.map(lineOf).join(""))}); while (true);`;
  expect(await report({ ...script(hangs), hasResults: true }, {}, { silenceMs: 3000 })).toMatch(
    /no test had started or finished .*\n {2}Still running:\n {2}two\n\n1 passed, 1 failed$/,
  );
});

it("a stage without results counts as one test, which its exit code decides", async () => {
  expect(await report(script(""))).toMatch(/\n1 passed, 0 failed$/);
  expect(await report(script("process.exit(3)"))).toMatch(/it ended with code 3\n\n0 passed, 1 failed$/);
});

it("an interrupted stage is stopped", async () => {
  const text = await report(script("setInterval(() => {}, 1e9)"), {}, { signal: AbortSignal.abort() });
  expect(text).toContain("it was interrupted");
});

it("a results line that was truncated by a kill is ignored", () => {
  expect(parseResults(`${lineOf({ is: "ended" })}{"is":"pas`)).toEqual([{ is: "ended" }]);
});
