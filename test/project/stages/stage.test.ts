// However a stage of `npm test` ends, its finished tests and those still running are reported.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { type Entry, lineOf, readResults } from "#test/tools/stages/results";
import { runStage, type Stage, type Surroundings } from "#test/tools/stages/stage";
import { summary } from "#test/tools/stages/summary";

const folder = mkdtempSync(join(tmpdir(), "stage-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

// Otherwise these stages' reruns would appear in the log of the real run.
const log = vi.spyOn(console, "log").mockImplementation(() => {});
afterAll(() => log.mockRestore());

const sample = { ROTATION: "12", CHANGED: "raft" };

const around = (more: Partial<Surroundings> = {}): Surroundings => ({
  root: folder,
  env: process.env,
  fileOf: (name) => join(folder, name),
  silenceMs: 600_000,
  signal: new AbortController().signal,
  ...more,
});

/** Returns a command that writes a stage's test events to a file and then runs `then`. */
const saying = (name: string, then: string): readonly [string, ...string[]] => {
  const said = [
    { is: "started", title: "one" },
    { is: "passed", title: "one" },
    { is: "started", title: "two" },
    { is: "failed", title: "two", message: "no" },
    { is: "started", title: "three" },
  ] as const;
  return [
    "node",
    "-e",
    `require("node:fs").writeFileSync(${JSON.stringify(name)}, ${JSON.stringify(said.map(lineOf).join(""))}); ${then}`,
  ];
};

it("hands a stage more test files than a command line holds on Windows", async () => {
  const testFiles = Array.from({ length: 2000 }, (_, at) => `test/unit/ferry-${at}.test.ts`);
  const count = 'JSON.parse(require("node:fs").readFileSync(process.env.TEST_LIST)).length';
  const command = ["node", "-e", `process.exitCode = ${count} === 2000 ? 0 : 1`] as const;
  expect(await runStage({ name: "many", command, testFiles }, around())).toMatchObject({ passed: 1, failures: [] });
});

it("a killed stage reports its passes, its failures and the test that was running", async () => {
  const stage = {
    name: "suite",
    command: saying("killed", 'process.kill(process.pid, "SIGKILL")'),
    results: ["killed"],
  };
  const { passed, failures } = await runStage(stage, around());
  expect(passed).toBe(1);
  expect(failures[0]).toEqual({ title: "two", message: "no" });
  expect(failures.slice(1)).toEqual([
    // Windows has no signals, and reports exit code 1.
    { title: "killed, not finished", message: expect.stringMatching(/(SIGKILL|code 1)\nStill running:\nthree$/) },
  ]);
});

it("a stage that exits with a non-zero code fails even if all its tests passed", async () => {
  const all = [{ is: "started", title: "one" }, { is: "passed", title: "one" }, { is: "ended" }] as const;
  const script = `require("node:fs").writeFileSync("well", ${JSON.stringify(all.map(lineOf).join(""))}); process.exit(3)`;
  const { passed, failures } = await runStage(
    { name: "suite", command: ["node", "-e", script], results: ["well"] },
    around(),
  );
  expect([passed, failures]).toEqual([1, [{ title: "suite", message: "it ended with code 3" }]]);
});

it("a stage that hangs is stopped, and the reason is reported", async () => {
  const { failures } = await runStage(
    { name: "suite", command: ["node", "-e", "setInterval(() => {}, 1e9)"] },
    around({ silenceMs: 100 }),
  );
  expect(failures.map(({ message }) => message).join("")).toMatch(
    /^it was ended, because no test had started or finished for /,
  );
});

// Windows has neither process groups nor `sh`.
it.skipIf(process.platform === "win32")(
  "an interrupted stage is stopped together with its child processes",
  async () => {
    const { failures } = await runStage(
      { name: "suite", command: ["sh", "-c", "sleep 1000000 & wait"] },
      around({ signal: AbortSignal.abort() }),
    );
    expect(failures).toEqual([{ title: "suite", message: "it was interrupted" }]);
  },
);

it.runIf(process.platform === "linux")("a stage is charged for a descendant that it never waits for", async () => {
  const busy = "while (process.cpuUsage().user < 5e5); console.log(); process.stdin.resume()";
  const parent = `require("node:child_process").spawn("node", ["-e", ${JSON.stringify(busy)}])
    .stdout.once("data", () => setTimeout(() => process.exit(), 2000))`;
  const outcome = await runStage({ name: "busy", command: ["node", "-e", parent] }, around());
  expect(outcome.cpuSeconds).toBeGreaterThan(0.4);
  expect(summary(new Map([["busy", { ...outcome, seconds: 7, cpuSeconds: 12 }]]), [], 7, sample)).toMatch(
    /\nbusy +7 s +12 s /,
  );
});

it("a results line that was truncated by a kill is ignored", () => {
  const results = readResults(`${lineOf({ is: "started", title: "one" })}{"is":"pas`);
  expect(results).toEqual({ passed: 0, skipped: 0, failures: [], files: [], running: ["one"], ended: false });
});

/** The events of a file with three tests, of which the second may fail and the third is skipped. */
function fileOf(path: string, fails = false, seconds = 1): readonly Entry[] {
  const failures = fails ? [{ title: `two (${path})`, message: "no\n  at somewhere" }] : [];
  return [
    { is: "passed", title: `one (${path})` },
    failures[0] ? { is: "failed", ...failures[0] } : { is: "passed", title: `two (${path})` },
    { is: "skipped", title: `three (${path})` },
    { is: "file", path, seconds, passed: 2 - failures.length, skipped: 1, failures },
  ];
}

function reporting(events: readonly Entry[]): Stage["command"] {
  const text = JSON.stringify([...events, { is: "ended" } as const].map(lineOf).join(""));
  const code = Number(events.some(({ is }) => is === "failed"));
  return ["node", "-e", `require("node:fs").writeFileSync("pages", ${text}); process.exit(${code})`];
}

async function runPages(first: readonly Entry[], second: Stage["command"]) {
  const reruns: (readonly string[])[] = [];
  const rerun: Stage["rerun"] = (paths) => {
    reruns.push(paths);
    return second;
  };
  const outcome = await runStage({ name: "pages", command: reporting(first), rerun, results: ["pages"] }, around());
  return { reruns, report: summary(new Map([["pages", outcome]]), [], 7, sample) };
}

it("only the file that failed is rerun, and if it then passes it is named as flaky and counted once", async () => {
  const { reruns, report } = await runPages([...fileOf("a"), ...fileOf("b", true)], reporting(fileOf("b")));
  expect(reruns).toEqual([["b"]]);
  expect(report).toMatch(/\nFLAKY b .*\n {2}two \(b\): no\n +at somewhere\n\n4 passed, 0 failed$/);
});

it("a file that fails twice fails the run, and gets no third try", async () => {
  const { reruns, report } = await runPages(
    [...fileOf("a", true), ...fileOf("b", true)],
    reporting([...fileOf("a"), ...fileOf("b", true)]),
  );
  expect(reruns).toEqual([["a", "b"]]);
  expect(report.match(/^(FLAKY \w|FAILED .*)/gm)).toEqual(["FLAKY a", "FAILED two (b)"]);
  expect(report).toMatch(/\n3 passed, 1 failed$/);
});

it("a rerun excuses neither an error outside every test nor a file that it did not run", async () => {
  const unhandled: Entry = { is: "failed", title: "outside of every test", message: "no" };
  const { report } = await runPages([...fileOf("a", true), ...fileOf("b", true), unhandled], reporting(fileOf("a")));
  expect(report.match(/^FAILED .*/gm)).toEqual(["FAILED two (b)", "FAILED outside of every test"]);
});

it("a rerun that crashes leaves the first failure standing", async () => {
  const { report } = await runPages(fileOf("a", true), ["node", "-e", "process.exit(3)"]);
  expect(report.match(/^(FLAKY|FAILED) .*/gm)).toEqual(["FAILED two (a)", "FAILED pages"]);
});

it("a stage that passes is not rerun, and the report has its time and its ten dearest files", async () => {
  const files = Array.from({ length: 12 }, (_, seconds) => fileOf(`file-${seconds}`, false, seconds));
  const { reruns, report } = await runPages(files.flat(), reporting([]));
  expect(reruns).toEqual([]);
  expect(report.match(/(?<= s {2}file-)\d+/g)?.join(" ")).toBe("11 10 9 8 7 6 5 4 3 2");
  expect(report).toMatch(/\npages +\d+ s.* 24 passed, 0 failed.*\ntotal +7 s.*\n.*\n\n24 passed, 0 failed$/);
});

it("the report counts each skipped test once, even in a rerun file, and says how to repeat the sample", async () => {
  const { report } = await runPages([...fileOf("a"), ...fileOf("b", true)], reporting(fileOf("b")));
  expect(report).toMatch(/\npages .* 2 skipped\ntotal .* 2 skipped\n.*ROTATION=12 CHANGED=raft\n/);
});
