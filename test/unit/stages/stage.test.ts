// However a stage of `npm test` ends, its finished tests and those still running are reported.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { lineOf, readResults } from "../../stages/results";
import { runStage, type Surroundings } from "../../stages/stage";

const folder = mkdtempSync(join(tmpdir(), "stage-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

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

it("a results line that was truncated by a kill is ignored", () => {
  const results = readResults(`${lineOf({ is: "started", title: "one" })}{"is":"pas`);
  expect(results).toEqual({ passed: 0, failures: [], running: ["one"], ended: false });
});
