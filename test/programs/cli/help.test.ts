// The CLI's help, `list` command and progress line.
import { describe, expect, it, vi } from "vitest";
import { runCommandLine } from "#programs/cli/command-line";
import { commandByName, commands, type CommandName } from "#programs/cli/commands";
import { StatusLine } from "#programs/cli/status-line";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { offeredParameters } from "#simulator/lab-kit/settings";
import { labs, studies } from "#simulations/index";

async function printed(...words: readonly string[]) {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  const code = await runCommandLine(words);
  const out = log.mock.calls.join("\n");
  log.mockRestore();
  return { code, out };
}
const verbs = Object.keys(commands) as readonly CommandName[];

describe("help", () => {
  it.each(["--help", "-h", "help"])("fits an 80×24 screen and lists every command when called as %s", async (word) => {
    const { code, out } = await printed(word);
    const lines = out.split("\n");
    expect([code, lines.length <= 24, lines.every((line) => line.length <= 80)]).toEqual([0, true, true]);
    for (const verb of verbs) expect(out).toMatch(new RegExp(`^ {2}${verb} `, "m"));
  });

  it.each(verbs)("lists every option of %s", async (verb) => {
    const { code, out } = await printed(verb, "--help");
    expect(code).toBe(0);
    for (const option of commandByName(verb).options) expect(out).toContain(`  --${option}`);
    expect((await printed("help", verb)).out).toBe(out);
  });
});

describe("list", () => {
  it("leaves out a setting that only saved runs need", async () => {
    const { out } = await printed("list", "pbft");
    expect([out.includes("replicas"), out.includes("perSender")]).toEqual([true, false]);
  });

  it("lists every simulation", async () => {
    const { code, out } = await printed("list");
    expect(code).toBe(0);
    const lines = out.split("\n");
    const told = ({ id, title }: { readonly id: string; readonly title: string }): boolean =>
      lines.some((line) => line.startsWith(`  ${id} `) && line.endsWith(` ${title}`));
    expect([...labs, ...withoutParts(studies)].filter((one) => !told(one))).toEqual([]);
  });

  it.each([...labs, ...studies].map((one) => [one.id, one] as const))(
    "lists the scenarios, rules, parameters and measures of %s",
    async (id, one) => {
      const { out } = await printed("list", id);
      const parts =
        one.kind === "study"
          ? [...one.findings, ...one.parameters, ...one.measures]
          : [...one.scenarios, ...one.rules, ...offeredParameters(one), ...one.measures];
      expect(parts.filter((part) => !out.includes(`\n  ${part.id} `))).toEqual([]);
    },
  );
});

describe("StatusLine", () => {
  function terminal(isTTY: boolean) {
    let time = 0;
    let text = "";
    const stream = { isTTY, write: (more: string) => ((text += more), true) };
    const progress = new StatusLine(stream, () => time);
    return { progress, at: (ms: number) => (time = ms), said: () => text };
  }

  it("prints nothing for short work, shows the remaining time for long work, and clears itself at the end", () => {
    const { progress, at, said } = terminal(true);
    progress.updatePercentage(1, 100);
    progress.end();
    expect(said()).toBe("");
    at(1000);
    progress.updatePercentage(25, 100);
    progress.updatePercentage(26, 100);
    expect(said()).toBe("\r25 %, about 3 s left\u001B[K");
    progress.end();
    expect(said().endsWith("left\u001B[K\r\u001B[K")).toBe(true);
  });

  it("prints nothing when the stream is not a terminal", () => {
    const { progress, at, said } = terminal(false);
    at(5000);
    progress.updatePercentage(1, 2);
    progress.announce("Reading…");
    progress.end();
    expect(said()).toBe("");
  });
});
