// The `study` command: its default range, merged charts and SVG files.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, it, vi } from "vitest";
import { runCommandLine } from "#programs/cli/command-line";

const folder = mkdtempSync(join(tmpdir(), "study-svg-"));
const file = join(folder, "chart.svg");
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(file, { force: true });
});
afterAll(() => rmSync(folder, { recursive: true }));

async function printed(...words: readonly string[]): Promise<string> {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  expect(await runCommandLine(words)).toBe(0);
  return String(log.mock.lastCall);
}

async function drawn(...words: readonly string[]): Promise<string> {
  expect(await runCommandLine(["study", ...words, "--svg", file])).toBe(0);
  return readFileSync(file, "utf8");
}

it("ends the default range at the largest value that the other settings allow (14 racks per cell)", async () => {
  const { question } = JSON.parse(await printed("study", "cell-failures", "racks", "--json"));
  expect(question.over.values).toEqual(Array.from({ length: 15 }, (_, racks) => racks));
});

it("computes a merged chart's finding under its host's id too, and lists only the host", async () => {
  expect(await printed("study", "cell-years", "racks", "--json")).toBe(
    await printed("study", "cell-failures", "racks", "--json"),
  );
  expect(await printed("list")).toContain("cell-years");
  expect(await printed("list")).not.toContain("cell-failures");
  expect(await printed("list", "cell-years")).toMatch(/^ +racks /m);
  expect(await printed("list", "--json")).toContain('"id":"cell-failures"');
});

it("prints what a picture shows, and no empty unit beside a measure", async () => {
  expect(await printed("study", "parrots", "stitched")).toMatch(/^(?![^]*Perplexity)[^]*nobody may dance on the fire/);
  expect(await printed("study", "parrots", "size")).toContain("Perplexity on new text, over");
});

it("prints a finding's own values, its headline and its claim", async () => {
  const text = await printed("study", "truetime", "far-master");
  expect(text.match(/^ +[\d.]+\sms +\d+$/gm)).toHaveLength(5);
  expect(text).toMatch(/ε peaks at 36\sms\..*\nClaim: With time masters in the datacentre/);
});

it("omits the claim under other settings than those for which it was tested", async () => {
  expect(await printed("study", "truetime", "far-master", "--set", "poll=60")).not.toContain("Claim:");
});

it("prints the table that a finding opens on", async () => {
  expect(await printed("study", "grpc-real", "libraries")).toMatch(/Where two libraries differ.*\n.* \| /);
});

it("draws a chart under its headline, with literal colours, in the size and theme asked for", async () => {
  const svg = await drawn("commit-wait", "window", "--seeds", "3", "--size", "1200x630", "--theme", "dark");
  expect(svg).toContain('<rect width="1200" height="630" fill="#1f1f1f"/>');
  expect(svg).toMatch(/<tspan fill="#e3e3e3"[^>]*>4\sms<\/tspan>/);
  expect(svg).not.toMatch(/var\(|class=|style|href|undefined|NaN/);
});

it("draws the picture that a chart opens on, of the run that --seed chooses", async () => {
  const svg = await drawn("stomping");
  expect(svg).toContain("Each square is one write.");
  expect(await drawn("stomping", "--seed", "2")).not.toBe(svg);
});

it("draws the chart that the options describe", async () => {
  const original = await drawn("durability");
  expect(await drawn("durability", "--set", "rebuild=3")).not.toBe(original);
  expect(original).not.toContain("Time span");
  expect(await drawn("durability", "--over", "years=1..5")).toContain("Time span");
});

it.each([
  [["--theme", "dark"], "--theme applies to a picture, so it needs --svg FILE."],
  [["--seed", "2"], "--seed applies to a picture, so it needs --svg FILE."],
  [["--csv", "--svg", file], "--svg and --csv cannot be combined."],
  [["--set", "years=-4", "--svg", file], "Time span"],
  [["nothing", "--svg", file], 'durability has no finding "nothing"'],
])("rejects invalid arguments (%#)", async (words, message) => {
  const error = vi.spyOn(console, "error").mockImplementation(() => {});
  expect(await runCommandLine(["study", "durability", ...words])).toBe(2);
  expect(error.mock.calls.join("\n")).toContain(message);
  expect(existsSync(file)).toBe(false);
});

it("accepts a choice whose name is a number", async () => {
  expect(await printed("study", "learning", "rate", "--set", "period=30")).toContain("With a change every 30 s");
  const curves = await printed("study", "learning", "rate", "--over", "period=30", "--seeds", "1", "--json");
  expect(JSON.parse(curves).question.over.values).toEqual(["30"]);
});
