// Run files and lab fences round-trip, and invalid ones are refused with a reason.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { runStepsMax } from "#simulator/lab-kit/runs/run";
import { readEmbed } from "#reading/markdown/lab-embed";
import { parseSession } from "#reading/session/parse-session";
import { Problems } from "#reading/model/problem";
import { parseRun, readRunFile, runOfReference, writeRunFence, writeRunFile } from "#programs/wire/run-text";
import { sessionText } from "#test/reading/session/session-text";

const run = {
  lab: "paxos",
  scenario: "b3-bites",
  seed: 9,
  off: ["B3"],
  steps: [3, { action: { type: "crash", node: "A" } as const }],
  step: 4,
};
const file = writeRunFile(run, "1.0.0");

describe("run files", () => {
  it("writes one step per line, and reads it back even with a byte order mark", () => {
    expect(file.split("\n")).toContain('    {"action":{"type":"crash","node":"A"}}');
    expect(readRunFile(`\uFEFF${file}`)).toEqual({ kind: "run", run });
  });

  it.each([
    ["", "This file is empty."],
    ["# Notes", "This file is not a saved run: it is not JSON."],
    ["[1, 2]", 'This file is not a saved run: it does not say "format": "idsrg-run".'],
    [
      file.replace('"version": 1', '"version": 2'),
      "This run was saved by a newer version of IDSRG Reader (format 2). Update the extension to open it.",
    ],
    [file.replace('"version": 1,', ""), "The format version is missing in this file. Expected version 1."],
    [file.replace('"paxos"', "7"), "“lab” must be the ID of a simulation."],
    [file.replace('"crash"', '"explode"'), "Step 2 of this run cannot be read."],
    [file.replace("9,", "1e99,"), "“seed” must be a whole number."],
  ])("refuses %j: %s", (text, sentence) => expect(readRunFile(text)).toEqual({ kind: "refused", sentence }));

  it("refuses a run that exceeds the step limit", () => {
    expect(parseRun({ lab: "paxos", steps: [runStepsMax] }).kind).toBe("run");
    expect(parseRun({ lab: "paxos", steps: [runStepsMax, 1] })).toEqual({
      kind: "refused",
      sentence: "“steps” must be a list of at most 100,000 steps.",
    });
  });
});

describe("lab fences", () => {
  const read = (text: string) => {
    const embed = readEmbed(text.replace(/^```lab\n|```\n$/g, ""), 0, new Problems());
    return embed && [runOfReference(embed.reference), embed.caption];
  };

  it("round-trips names that YAML would otherwise parse as other types or as syntax", () => {
    for (const name of ["null", "true", "no", "12", "1e3", "2021-06-24", "~", "-", "a: b", "#", "“x”"]) {
      const named = { lab: name, scenario: name, off: [name], step: 2 };
      expect(read(writeRunFence(named, name)), name).toEqual([{ kind: "run", run: named }, name]);
    }
  });

  it("reports an invalid step on the fence's line in the session", () => {
    const text = sessionText(
      { groups: undefined },
      "```lab\nlab: paxos\nsteps: [2, { action: { type: explode } }]\n```\n",
    );
    const { session, problems } = parseSession(text, "1-x.md", knownLabs);
    expect(problems.map(({ message }) => message)).toEqual(["Step 2 of this run cannot be read."]);
    expect(session.body.split("\n")[(problems[0]?.line ?? 0) - session.bodyLine]).toBe("```lab");
  });
});
