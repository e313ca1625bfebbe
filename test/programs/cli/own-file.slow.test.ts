// Runs the built CLI on users' simulation files, each of which it runs in a separate process.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { readRunFile } from "#programs/wire/run-text";
import { labFrom, template } from "#test/support/own-lab";

const program = join(import.meta.dirname, "../../../dist/cli.js");
const root = mkdtempSync(join(tmpdir(), "own-files-"));
/** Its own files run directly, and those in its subfolders run in the sandbox. */
const folder = join(root, "labs");
mkdirSync(folder);
const commit = template("two-phase-commit");
const counted = "const yes = [...state.yes, from].sort();";
/** The compiler allows this name only in a file that declares it somewhere. */
const namesProcess = "const same = (process) => process;";
afterAll(() => rmSync(root, { recursive: true }));

function call(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], {
    cwd: folder,
    encoding: "utf8",
  });
  return { code: status, out: stdout, err: stderr };
}
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);

it("runs, checks and sweeps a user's file", () => {
  write("mine.lab.ts", commit);
  expect(call("run", "mine.lab.ts")).toMatchObject({
    code: 0,
    out: expect.stringContaining("P2 receives Decide commit"),
  });
  expect(call("check", "mine.lab.ts", "--off", "promise", "--workers", "2")).toMatchObject({
    code: 1,
    out: expect.stringContaining("violated in 6 steps: agreement"),
  });
  expect(call("check", "mine.lab.ts", "--progress")).toMatchObject({
    code: 1,
    out: expect.stringMatching(
      /never reached in an endless run: Every node that is up knows the decision\n[^]*C crashes/,
    ),
  });
  const sweep = ["--measure", "committed", "--axis", "nodes=3..4", "--seeds", "5", "--out", "sweep.json"];
  expect(call("sweep", "mine.lab.ts", ...sweep)).toEqual({ code: 0, out: "", err: "" });
  expect(call("sweep", "--merge", "sweep.json").out).toContain("5 of 5");
});

it("saves a counterexample as a diagram and as a run that replays, and nothing if there is none", () => {
  const source = commit.replace(/title: "[^"]*"/, 'title: "<A&B>"');
  write("saved.lab.ts", source);
  const files = ["--svg", "bug.svg", "--out", "bug.labrun.json"];
  expect(call("check", "saved.lab.ts", ...files)).toMatchObject({ code: 0, err: expect.stringContaining("no file") });
  expect(existsSync(join(folder, "bug.svg"))).toBe(false);
  const { code, out } = call("check", "saved.lab.ts", "--off", "promise", "--json", ...files);
  expect([code, JSON.parse(out).violations]).toMatchObject([1, [{ length: 6 }]]);
  const svg = readFileSync(join(folder, "bug.svg"), "utf8");
  expect(svg).toMatch(/^<svg [^]*<title>Violated: [^]*>&#60;A&#38;B&#62;, without [^]*>Prepare<[^]*>6<[^]*<\/svg>\n$/);
  const saved = readRunFile(readFileSync(join(folder, "bug.labrun.json"), "utf8"));
  if (saved.kind !== "run") throw new Error(saved.sentence);
  const { recording, changes } = replayRun(labFrom({ "saved.lab.ts": source }), saved.run);
  expect([saved.run.lab, changes]).toEqual(["saved", []]);
  expect(recording.verdicts()).toContainEqual(expect.objectContaining({ property: "agreement", decidedAt: 6 }));
});

it("writes the picture of a step, and leaves the file alone if the step or the picture is invalid", () => {
  const svg = (): string => readFileSync(join(folder, "vote.svg"), "utf8");
  write("drawn.lab.ts", commit.replace('"waits for the decision"', '"<A&B>"'));
  expect(call("run", "drawn.lab.ts", "--step", "3", "--svg", "vote.svg")).toEqual({ code: 0, out: "", err: "" });
  const written = svg();
  expect(written).toMatch(/^<svg [^]*, step 3<\/title>[^]*>&#60;A&#38;B&#62;<\/text>[^]*<\/svg>\n$/);
  expect(call("run", "drawn.lab.ts", "--step", "99", "--svg", "vote.svg")).toMatchObject({
    code: 2,
    err: expect.stringContaining("not 99"),
  });
  write("faulty.lab.ts", commit.replace('"empty"', '"blank"'));
  expect(call("run", "faulty.lab.ts", "--svg", "vote.svg")).toMatchObject({
    code: 2,
    err: expect.stringContaining("In “C outcome”, “state” must be one of"),
  });
  expect(svg()).toBe(written);
});

it("warns about an invalid picture in a run, and refuses to check it", () => {
  write("warned.lab.ts", commit.replace('"empty"', '"blank"'));
  const reason = "warned.lab.ts:\\d+: picture: In “C outcome”, “state” must be one of .*\n$";
  expect(call("run", "warned.lab.ts")).toMatchObject({ code: 0, err: expect.stringMatching(`^warning: ${reason}`) });
  expect(call("check", "warned.lab.ts")).toMatchObject({ code: 2, err: expect.stringMatching(`^${reason}`) });
});

it("grades a folder with one line per file, and stops a file that hangs", () => {
  mkdirSync(join(folder, "answers"));
  const change = (name: string, before: string, after: string): void =>
    write(`answers/${name}.lab.ts`, commit.replace(before, after));
  change("stuck", counted, `"${"a".repeat(50)}b".match("^(a+)+$"); ${counted}`);
  change("hasty", "here.rules.unanimous ? here.peers.length : 1", "1");
  change("never", 'return decide({ ...state, yes }, "commit", here)', "return { ...state, yes }");
  change("right", "", "");
  change("typing", counted, "const yes = [;");
  const line = commit.slice(0, commit.indexOf(counted)).split("\n").length;
  const { code, out } = call("check", "answers");
  expect([code, ...out.trim().replaceAll(join("answers", "/"), "").split("\n")]).toEqual([
    2,
    "hasty.lab.ts   violated in 4 steps: One node committed the transaction, and another aborted it.",
    "never.lab.ts   too careful: no run reaches “Every node commits”",
    "right.lab.ts   correct in all 1,368 states; no violation in 2 scenarios and 3 further searches, but 1 warning",
    `stuck.lab.ts   line ${line}: A function did not finish, so the simulation was stopped. It may have a loop that does not end.`,
    `typing.lab.ts  line ${line}: Unexpected token.`,
  ]);
});

it("names a file with a syntax error by the path that the user gave", () => {
  mkdirSync(join(folder, "drafts"));
  write("drafts/typing.lab.ts", "const yes = [;");
  const path = join("drafts", "typing.lab.ts");
  expect(call("run", path)).toEqual({ code: 2, out: "", err: `${path}:1: Unexpected token.\n` });
});

it("denies a file in labs write access to the file system, and stops it if it hangs", () => {
  const path = "a.lab.ts";
  write(path, `${namesProcess} process.getBuiltinModule("node:fs").writeFileSync("x", "");\nexport default 1;`);
  expect(call("run", path)).toEqual({ code: 2, out: "", err: expect.stringMatching(/a\.lab\.ts:1: Access to this/) });
  write(path, `"${"a".repeat(50)}b".match("^(a+)+$");`);
  expect(call("run", path)).toEqual({ code: 2, out: "", err: expect.stringContaining("still running after 5 s") });
});

it("runs a guide's simulation in the sandbox, in every thread", () => {
  mkdirSync(join(folder, "guide"));
  write("guide/guide.md", "");
  write("guide/a.lab.ts", `${namesProcess} process.exit(0);`);
  expect(call("check", "guide/a.lab.ts")).toMatchObject({ code: 2, err: expect.stringContaining("is not defined") });
  write(
    "guide/a.lab.ts",
    `${namesProcess} if (typeof process !== "undefined") throw new Error("Not sandboxed");\n${commit}`,
  );
  expect(call("hunt", "guide/a.lab.ts", "--seeds", "1..4", "--workers", "2")).toMatchObject({ code: 0 });
});

it("replays and draws a saved counterexample, finding its simulation by name", () => {
  mkdirSync(join(folder, "models"));
  write("models/kept.lab.ts", commit);
  call("check", "models/kept.lab.ts", "--off", "promise", "--out", "kept.labrun.json");
  const replayed = { code: 1, out: expect.stringMatching(/aborts by itself[^]*violated after step 6/) };
  expect(call("run", "kept.labrun.json")).toMatchObject(replayed);
  expect(call("run", "models/kept.lab.ts", "kept.labrun.json", "--svg", "kept.svg").code).toBe(0);
  expect(readFileSync(join(folder, "kept.svg"), "utf8")).toContain("2 votes, 2 needed");
  rmSync(join(folder, "models"), { recursive: true });
  expect(call("run", "kept.labrun.json")).toMatchObject({ code: 2, err: expect.stringContaining("was not found") });
});

it("checks the verdict of the manual's proposal, and of a wrong one", () => {
  const manual = readFileSync(
    join(import.meta.dirname, "../../../docs/reference/write-your-own-simulation.md"),
    "utf8",
  );
  const rule = /^ {4}explicit: \{\n[^`]*/m.exec(manual)![0];
  const source = commit
    .replace("  rules: {\n", `$&${rule}`)
    .replace('      here.send(from, { type: "Vote"', 'if (vote === "no" && !here.rules.explicit) return;\n$&');
  const check = (text: string) => {
    write("proposal.lab.ts", text);
    return call("check", "proposal.lab.ts", "--proposals");
  };
  expect(check(source)).toMatchObject({
    code: 0,
    out: expect.stringMatching(/It works, as far as[^]*was bounded[^]*with unanimous off instead, agreement fails/),
  });
  expect(check(source.replace('"works"', '"breaks"').replace(/unlike: .*/, ""))).toMatchObject({
    code: 1,
    out: expect.stringContaining('The simulation declares "breaks".'),
  });
  expect(check(source.replace('["unanimous"]', '["unanimus"]')).err).toContain("unanimus");
  expect(check(commit).err).toContain("has no proposals");
});
