// The terminal's output and exit codes. Commands run in this process, unless the process itself matters.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, it, vi } from "vitest";
import { runCommandLine } from "#programs/cli/command-line";
import { wrapWithHangingIndent } from "#programs/cli/hanging-indent";
import { clocks as logicalClocks } from "#simulations/index";
import { shortestCounterexample } from "#test/simulations/transcript";

const program = join(import.meta.dirname, "../../../dist/cli.js");

/** Hunts and sweeps run in worker threads, which only the built program can start. */
function spawnProgram(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], { encoding: "utf8" });
  return { code: status, out: stdout, err: stderr };
}

async function call(...args: readonly string[]) {
  const [log, error] = (["log", "error"] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => {}));
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  try {
    const code = await runCommandLine(args);
    const out = [...log!.mock.calls, ...write.mock.calls].join("\n");
    return { code, out, err: error!.mock.calls.join("\n") };
  } finally {
    vi.restoreAllMocks();
  }
}
const callLine = (line: string) => call(...line.split(" "));
const check = (...args: readonly string[]) => call("check", ...args);

const answer = async (...args: readonly string[]) => {
  const { code, out } = await check(...args, "--json");
  const { seconds: _, ...rest } = JSON.parse(out);
  return { code, ...rest };
};

describe("check", () => {
  it("reports states, depth and exit code 0 when every property holds, and ignores --workers", async () => {
    const alone = await answer("paxos", "--set", "crashes=0");
    expect(alone).toMatchObject({ code: 0, states: 36_793, depth: 18, complete: true, violations: [] });
    expect(await answer("paxos", "--set", "crashes=0", "--workers", "3")).toEqual(alone);
  });

  it.each([
    ["multi-paxos", "lease", /in 9 steps.*“rice” is added\. Client reads “milk” as the latest entry \(wrong\)\.$/],
    ["raft", "oneVote", /in 6 steps.* 7 \d+ ms The link.*Client then finds no x \(wrong\)\.$/],
    ["raft", "disk", /^(?!.*The link between)/],
  ])("continues %s without %s only if a client then gets a wrong answer", async (id, rule, report) => {
    expect((await check(id, "--off", rule)).out.replaceAll(/\s+/g, " ")).toMatch(report);
  });

  it("reports a violation's rule, property and length with exit code 1", async () => {
    const violated = {
      code: 1,
      violations: [{ rule: "tie-break", property: "total-order", length: 2 }],
    };
    const args = ["clocks", "--off", "tie-break", "--set", "processes=2"] as const;
    const alone = await answer(...args);
    expect(alone).toMatchObject({ ...violated, violations: expect.arrayContaining(violated.violations) });
  });

  it("prints the counterexample, and attributes it to no rule when several are off", async () => {
    const off = ["clocks", "--off", "tie-break", "--off", "IR1", "--set", "processes=2"] as const;
    const { out } = await check(...off);
    expect(out).toMatch(/violated in 2 steps: total-order\n +1 .*\n +2 /);
    expect((await answer(...off)).violations).toContainEqual({ rule: null, property: "total-order", length: 2 });
  });

  it("reports each rule's violation as JSON with --rules", async () => {
    const { violations, rules, complete } = await answer("clocks", "--rules");
    expect(violations).toEqual(
      logicalClocks.rules.map(({ id, protects }) => ({
        rule: id,
        property: protects,
        length: shortestCounterexample(logicalClocks, id),
      })),
    );
    expect(rules.map(({ rule, section }: Record<string, unknown>) => [rule, section])).toEqual(
      logicalClocks.rules.map(({ id, section }) => [id, section]),
    );
    expect(complete).toBe(true);
  });

  it("names the bound that stopped the search, and exits with 2", async () => {
    expect(await check("paxos", "--states", "1000")).toMatchObject({
      code: 2,
      out: expect.stringContaining("stopped at the bound on states"),
    });
    expect(await check("paxos", "--set", "crashes=0", "--memory", "1")).toMatchObject({
      code: 2,
      out: expect.stringContaining("stopped at the bound on memory"),
    });
    expect(await answer("paxos", "--set", "crashes=0", "--memory", "1")).toMatchObject({
      code: 2,
      complete: false,
    });
  });

  it("prints a table of each rule's shortest counterexample length, then the counterexamples, with --rules", async () => {
    const { code, out } = await check("clocks", "--rules");
    expect(code).toBe(0);
    const [head = "", ...lines] = out.split("\n");
    expect(head).toMatch(/^Without +Section +Breaks +Steps +States +Seconds$/);
    const rows = lines.slice(0, lines.indexOf(""));
    const numbers = rows
      .map((row) => row.split(/ {2,}/))
      .map(([title, , broken, steps]) => [title, broken, Number(steps)]);
    expect(numbers).toEqual(
      logicalClocks.rules.map(({ id, title, protects }) => [
        title,
        protects,
        shortestCounterexample(logicalClocks, id),
      ]),
    );
    expect(rows.every((row) => row.length === head.length)).toBe(true);
    for (const { title } of logicalClocks.rules)
      expect(lines).toContainEqual(expect.stringContaining(`Without “${title}”, `));
  });

  it.each([
    ["check no-such-lab", "no simulation"],
    ["check durability", "use: study durability"],
    ["study paxos", "use: run paxos"],
    ["run paxos nosuch", "it has one-president"],
    ["check", "which simulation?"],
    ["chekc paxos", "no command"],
    ["check paxos --workers 0", "--workers"],
    ["check paxos --memory none", "--memory"],
    ["check paxos --memory 0", "--memory"],
    ["check paxos --set priests=99", "servers"],
    ["check paxos b3-bites", "a whole simulation"],
    ["check paxos --seed 3", "takes no --seed"],
    ["check paxos --rules --off B3", "no --off"],
    ["run paxos b3-bites figure-1", "one scenario"],
    ["run paxos --set priest=3", 'no parameter "priest"'],
    ["run paxos --workers 2", "takes no --workers"],
    ["run paxos --set __proto__=3", "no parameter"],
    ["run paxos --off B9", "no rule"],
    ["sweep --merge nowhere.json", "cannot be read"],
    ["sweep paxos --measure passed --axis priests=3,,5", "an axis needs values"],
    ["sweep --merge nowhere.json --seeds 3", "no --seeds"],
    ["hunt paxos --seeds 9..1", "the first and the last"],
    ["hunt paxos --shard 3/2", "--shard takes"],
    ["hunt --merge nowhere.json", "cannot be read"],
  ])("rejects %j with a readable error and exit code 2", async (line, said) => {
    const { code, out, err } = await callLine(line);
    expect([code, out]).toEqual([2, ""]);
    expect(err.toLowerCase()).toContain(said);
    expect(err).not.toMatch(/ {4}at |Error:|ENOENT/);
  });

  it("sweeps a choice whose name is a number", async () => {
    expect(await call("sweep", "flp", "--measure", "messages", "--axis", "start=011", "--seeds", "1")).toMatchObject({
      code: 0,
    });
  });

  it("merges sweep shards from files, and names a missing shard with exit code 2", async () => {
    const folder = mkdtempSync(join(tmpdir(), "parts-"));
    const file = (name: string) => join(folder, name);
    const swept = ["sweep", "paxos", "--measure", "passed", "--axis", "priests=3", "--seeds", "2"];
    const read = (name: string) => readFileSync(file(name), "utf8");
    const part = (which: string) => spawnProgram(...swept, "--shard", which, "--out", file(which[0]!));
    try {
      expect(part("1/2")).toEqual({ code: 0, out: "", err: "" });
      expect(await call("sweep", "--merge", file("1"))).toMatchObject({
        code: 2,
        out: "",
        err: expect.stringContaining("part 2/2 (or 0/2) is missing"),
      });
      const stage = await call("sweep", "--merge", file("1"), "--json");
      expect([stage.code, JSON.parse(stage.out)]).toMatchObject([0, { kind: "sweep" }]);
      expect(stage.err).toContain("This is not the whole sweep yet: part 2/2 (or 0/2) is missing.");
      expect(part("2/2").code).toBe(0);
      const first = read("2");
      expect(spawnProgram(...swept, "--shard", "2/2", "--workers", "2", "--out", file("2")).code).toBe(0);
      expect(read("2")).toBe(first);
      expect(await call("sweep", "--merge", file("1"), file("2"))).toMatchObject({
        code: 0,
        out: expect.stringContaining("2 of 2"),
      });
      expect(readdirSync(folder)).toEqual(["1", "2"]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("hunts with several workers and prints the counterexample for the first failing seed", () => {
    const { code, out } = spawnProgram("hunt", "paxos", "--off", "quorumVoted", "--seeds", "1..20", "--workers", "2");
    expect(code).toBe(1);
    expect(out).toMatch(/violated in 7 steps: written\n +Settings: [^]*\n +1 .*\n/);
    expect(out).toContain("This is the run of seed 4, the first of seeds 1 to 20 to go wrong");
  });

  it("explains a violation that a hunt finds with every rule on", () => {
    const { code, out } = spawnProgram("hunt", "crdts", "plain-set", "--seeds", "1..40");
    expect(code).toBe(1);
    expect(out).toMatch(/Settings: .*type=ordinary/);
    expect(out).toMatch(/type=ordinary instead of or-set[^]*The violation is expected/);
  });

  it("exits with 0 from a hunt shard even after a violation, so that schedulers do not retry it", () => {
    expect(
      spawnProgram("hunt", "paxos", "--off", "quorumVoted", "--seeds", "8..8", "--shard", "0/1", "--json").code,
    ).toBe(0);
  });
});

describe("run", () => {
  it("follows the scenario's script with a rule off, as the panel does, and reports the violation", async () => {
    const { code, out } = await callLine("run paxos b3-bites --off B3");
    expect(code).toBe(1);
    expect(out).toContain("“Adopt the latest earlier vote” is off, so the leader ignores it.");
    expect(out).toMatch(/violated after step \d+: Consistency.*\n  Two different values were chosen: α and β\.\n/);
  });

  it("mentions the step limit only when the run reaches it", async () => {
    expect((await callLine("run paxos one-president --steps 3")).out).toContain("stopped at its limit of 3 steps");
    expect((await callLine("run paxos one-president --steps 999")).out).not.toContain("limit");
  });

  it("exits quietly when the reader closes the pipe", async () => {
    const child = spawn(process.execPath, [program, "check", "clocks", "--rules"]);
    child.stdout.destroy();
    const [errors, [code]] = await Promise.all([text(child.stderr), once(child, "close")]);
    expect({ code, errors }).toEqual({ code: 0, errors: "" });
  });

  it("reports the step after which the script no longer fits the settings", async () => {
    expect((await callLine("run paxos b3-bites --set priests=3")).out).toMatch(
      /applies only up to step \d+\. The remaining steps are random/,
    );
  });
});

describe("wrapWithHangingIndent", () => {
  it("indents continuation lines", () => {
    expect(wrapWithHangingIndent("   1  P0 is asked for an event", 6, 26)).toBe(
      "   1  P0 is asked for an\n      event",
    );
  });

  it("does not wrap without a terminal or in a very narrow one, and never splits a word", () => {
    const long = `   1  ${"word ".repeat(40)}end`;
    expect(wrapWithHangingIndent(long, 6, undefined)).toBe(long);
    expect(wrapWithHangingIndent(long, 6, 20)).toBe(long);
    expect(wrapWithHangingIndent(`   1  ${"w".repeat(60)} end`, 6, 40)).toBe(`   1  ${"w".repeat(60)}\n      end`);
  });
});

describe("check --progress", () => {
  it("exits with 0 when every fair run reaches every goal", async () => {
    expect(await answer("transaction-commit", "--progress", "--set", "crashes=0")).toMatchObject({
      code: 0,
      complete: true,
      goals: [{ goals: ["decided"], noWayOut: null, endless: null }],
      verdict: "Every fair run reaches every goal.",
    });
  });

  it("prints a non-terminating run and exits with 1", async () => {
    const { code, out } = await callLine("check transaction-commit --progress");
    expect(code).toBe(1);
    expect(out).toContain("never reached in an endless run: Every server that is up commits or aborts");
    expect(out).toContain("The steps from here on repeat for ever");
  });

  it("exits with 2 at a bound, and rejects --rules and simulations without liveness goals", async () => {
    expect((await callLine("check transaction-commit --progress --states 100")).code).toBe(2);
    expect((await callLine("check transaction-commit --progress --rules")).err).toContain("--rules or --progress");
    expect((await callLine("check cleaner --progress")).err).toContain("no goal that every run should reach");
  });
});
