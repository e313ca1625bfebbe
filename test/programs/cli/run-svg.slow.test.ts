import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { runCommandLine } from "#programs/cli/command-line";

const folder = mkdtempSync(join(tmpdir(), "run-svg-"));
const file = join(folder, "picture.svg");
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(file, { force: true });
});
afterAll(() => rmSync(folder, { recursive: true }));

async function drawn(...words: readonly string[]): Promise<string> {
  expect(await runCommandLine(["run", ...words, "--svg", file])).toBe(0);
  return readFileSync(file, "utf8");
}

it.each(["raft", "paxos", "chord", "spanner"])("writes %s with literal colours and no style sheet", async (id) => {
  const svg = await drawn(id, "--step", "3");
  expect(svg).toMatch(/^<svg xmlns="http:\/\/www.w3.org\/2000\/svg"/);
  expect(svg).not.toMatch(/var\(|class=|style|href|undefined|NaN/);
  const colours = new Set([...svg.matchAll(/ (?:fill|stroke)="([^"]*)"/g)].map(([, colour = ""]) => colour));
  expect([...colours].filter((colour) => !/^(#[\da-f]{6}|none)$/.test(colour))).toEqual([]);
  expect(colours.size).toBeGreaterThan(4);
});

it("draws the requested step, and the last one by default", async () => {
  const start = await drawn("raft", "--step", "0");
  const end = await drawn("raft", "--steps", "14");
  expect(start).not.toMatch(/<text[^>]*>leader/);
  expect(end).toMatch(/<text[^>]*>leader/);
  expect(await drawn("raft", "--steps", "14", "--step", "14")).toBe(end);
});

it("draws the opening scenario's poster with its question, in the size and theme asked for", async () => {
  const svg = await drawn("paxos", "--poster", "--size", "1200x630", "--theme", "dark");
  expect(svg).toContain('<rect width="1200" height="630" fill="#1f1f1f"/>');
  expect(svg).toMatch(/<text[^>]*>May a new leader/);
});

it.each([
  [["--poster"], "--poster applies to a picture, so it needs --svg FILE."],
  [["--poster", "--step", "1", "--svg", file], "--poster chooses its own step"],
  [["--size", "big", "--svg", file], 'such as 1200x630, not "big".'],
  [["--size", "10x9000", "--svg", file], "from 120 to 8000 pixels"],
  [["--theme", "blue", "--svg", file], '--theme takes light or dark, not "blue".'],
  [["--steps", "5", "--step", "6", "--svg", file], "This run ends at step 5, so --step takes 0 to 5, not 6."],
  [["--step=-1", "--svg", file], '--step takes a whole number, not "-1".'],
  [["--step", "1.5", "--svg", file], '--step takes a whole number, not "1.5".'],
  [["--step", "1"], "--step chooses the step that --svg FILE draws."],
  [["--svg", join(folder, "picture.png")], "--svg writes only SVG"],
  [["--json", "--svg", file], "--svg and --json cannot be combined."],
  [["--svg", join(folder, "missing", "picture.svg")], "picture.svg does not exist. Create it"],
])("rejects invalid arguments (%#)", async (words, message) => {
  const error = vi.spyOn(console, "error").mockImplementation(() => {});
  expect(await runCommandLine(["run", "raft", ...words])).toBe(2);
  expect(error.mock.calls.join("\n")).toContain(message);
  expect(existsSync(file)).toBe(false);
});
