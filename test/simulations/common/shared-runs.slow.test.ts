// A shared run replays identically in every format, and a simulation that has changed since reports the difference.
import { describe, expect, it } from "vitest";
import { uniqueBy } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import { networkModel } from "#simulator/kernel/network";
import type { NetAction } from "#simulator/kernel/world";
import { traceHash } from "#simulator/kernel/recording";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { paxos } from "#simulations/index";
import type { Lab, Scenario } from "#simulator/lab-kit/lab";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { type SavedRun, runStepsMax } from "#simulator/lab-kit/runs/run";
import { checkOf, checksumPattern, compareWithChecksum, runFingerprint } from "#simulator/lab-kit/runs/run-check";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { shortRun, type DisplayedRun, wholeRun } from "#simulator/lab-kit/runs/write-run";
import { Problems } from "#reading/model/problem";
import { readEmbed } from "#reading/markdown/lab-embed";
import { readRunFile, type RunParseResult, runOfReference, writeRunFence, writeRunFile } from "#programs/wire/run-text";
import { actionTime } from "#simulator/kernel/timing";
import { endlessLab } from "#test/pages/player/endless";
import { anyRun } from "../any-run";
import { scenarioOf } from "../scenario-run";
import { testedLabs } from "../selection";

const lab = paxos as Lab;
const all = testedLabs.flatMap((each) => each.scenarios.map((scenario) => [each, scenario] as const));

const told = (each: Lab, scenario: Scenario): DisplayedRun => anyRun(each, scenario, 0, scenario.steps);
const b3 = (seed = 5): DisplayedRun => anyRun(lab, scenarioOf(lab, "b3-bites"), seed, 30, { off: ["B3"], seed: 9 });

function runIn(answer: RunParseResult): SavedRun {
  if (answer.kind === "refused") throw new Error(answer.sentence);
  return answer.run;
}

/** Parses a `lab` code fence as the reader page does. */
function inFence(text: string): SavedRun {
  const problems = new Problems();
  const embed = readEmbed(text.replace(/^```lab\n|```\n$/g, ""), 0, problems);
  expect(problems.all()).toEqual([]);
  return runIn(runOfReference(embed?.reference ?? { lab: "" }));
}

describe.each(all)("$id: $title", (each, scenario) => {
  const own = anyRun(each, scenario, scenario.seed, Math.min(scenario.steps, 30) + 8);
  const hash = traceHash(own.recording);

  it("replays identically from a run file and from a code fence", () => {
    const travelled = [
      runIn(readRunFile(writeRunFile(wholeRun(own), "1.0.0"))),
      runIn(readRunFile(writeRunFile(shortRun(own), "1.0.0"))),
      inFence(writeRunFence(shortRun(own), "A caption: with “marks”, `ticks` and - dashes")),
      inFence(writeRunFence(wholeRun(own), "9")),
    ];
    // Formats that give back the same run need one replay between them.
    for (const run of uniqueBy(travelled, canonicalJson)) {
      const { recording, setup, changes } = replayRun(each, run);
      expect(changes).toEqual([]);
      expect(traceHash(recording)).toBe(hash);
      expect([canonicalJson(setup), run.step]).toEqual([canonicalJson(own.setup), own.step]);
    }
  });
});

describe("ScriptRunner", () => {
  const asks = (node: string) => ({
    matches: (action: NetAction<unknown>) => action.type === "input" && action.node === node,
  });
  const scripted = { ...scenarioOf(lab, "one-president"), schedule: [], steps: 3 };
  const followed = (cues: readonly ReturnType<typeof asks>[], interfereAt = -1): readonly unknown[] => {
    const scenario = { ...scripted, script: cues };
    const recording = openScenario(lab, scenario, setupFor(lab, scenario));
    const course = new ScriptRunner(scenario);
    while (recording.length < 3) {
      if (recording.length === interfereAt) course.interfered();
      const step = course.next(recording);
      if (!step) break;
      recording.append(step);
    }
    return [
      ...recording.steps.map(({ action }) => (action.type === "input" ? action.node : action.type)),
      ...course.misfit,
    ];
  };

  it("follows the script until a cue does not match, and the seed from then on", () => {
    expect(followed([asks("A"), asks("B"), asks("Γ")])).toEqual(["A", "B", "Γ"]);
    expect(followed([asks("A"), asks("Q"), asks("Γ")])).toEqual([
      "A",
      "deliver",
      "deliver",
      expect.stringContaining("applies only up to step 1"),
    ]);
  });

  it("abandons the script after a user action", () => {
    expect(followed([asks("A"), asks("B"), asks("Γ")], 1)).toEqual(["A", "deliver", "deliver"]);
  });
});

describe("shortRun", () => {
  it("omits the steps when there was no user action", () => {
    for (const scenario of lab.scenarios) {
      const { recording, setup } = replayRun(lab, { lab: "paxos", scenario: scenario.id });
      const { lateVotes: _, ...parameters } = setup.parameters;
      expect(shortRun({ lab, scenario, setup, recording, step: 2 })).toEqual({
        lab: "paxos",
        scenario: scenario.id,
        parameters,
        off: setup.off,
        seed: setup.seed,
        defaults: 2,
        step: 2,
        check: checkOf(recording),
      });
    }
  });

  it("stores scheduled steps as counts and user actions in full", () => {
    const steps = shortRun(b3()).steps ?? [];
    const done = steps.filter((step) => typeof step !== "number");
    expect(done.length).toBeGreaterThan(0);
    expect(done.length).toBeLessThan(15);
    const length = steps.reduce<number>((sum, step) => sum + (typeof step === "number" ? step : 1), 0);
    expect(length).toBe(30);
  });

  it("stores a step's time when it differs from the scheduled time", () => {
    const run = b3();
    const { recording } = run;
    const [action] = recording.model.enabled(recording.last);
    if (!action) throw new Error("Nothing can be done.");
    const at = actionTime(recording.schedule, action) + 1.25;
    recording.append({ action, at });
    expect(shortRun(run).steps?.at(-1)).toEqual({ action, at });
    expect(traceHash(replayRun(lab, shortRun(run)).recording)).toBe(traceHash(recording));
  });
});

describe("run checksum", () => {
  const { recording } = b3();

  it("has the expected format and matches its own run", () => {
    expect(checkOf(recording)).toMatch(checksumPattern);
    expect(compareWithChecksum(recording, checkOf(recording))).toBeUndefined();
    // A hash of states counts only in the current version. An older one may cover fields that have been renamed.
    const otherStates = checkOf(recording).replace(/\w{8}(?=\.\d+$)/, "00000000");
    expect(compareWithChecksum(recording, otherStates)).toEqual({ kind: "held" });
    expect(compareWithChecksum(recording, otherStates.replace(/\.\d+$/, ""))).toBeUndefined();
    expect(compareWithChecksum(recording.fork(12), otherStates.replace(/\.\d+$/, ""))).toMatchObject({ kind: "way" });
  });

  it("locates the step at which another run diverges or ends", () => {
    const other = anyRun(lab, scenarioOf(lab, "b3-bites"), 6, 30, { off: ["B3"], seed: 9 }).recording;
    const parts = recording.steps.findIndex((step, index) => canonicalJson(step) !== canonicalJson(other.steps[index]));
    expect(compareWithChecksum(other, checkOf(recording))).toEqual({ kind: "way", step: parts + 1, exact: true });
    expect(compareWithChecksum(recording.fork(12), checkOf(recording))).toEqual({ kind: "way", step: 13, exact: true });
    expect(compareWithChecksum(recording, checkOf(recording.fork(12)))).toMatchObject({ step: 13 });
  });

  it("stays short for a long run, and locates the divergence approximately", () => {
    const long = told(lab, scenarioOf(lab, "one-president")).recording.fork(1);
    const packet = long.last.packets[0]?.id ?? -1;
    while (long.length < 500) long.append({ action: { type: "delay", packet, by: 1 + (long.length % 7) }, at: 0 });
    expect(checkOf(long).length).toBeLessThan(160);
    const place = compareWithChecksum(long.fork(400), checkOf(long));
    expect(place).toMatchObject({ kind: "way", exact: false });
    expect(Math.abs((place?.kind === "way" ? place.step : 0) - 401)).toBeLessThan(8);
  });

  it("ignores the wording of explanations", () => {
    const reworded = anyRun(lab, scenarioOf(lab, "b3-bites"), 5, 30, { off: ["B3"], seed: 9 }).recording;
    for (const event of reworded.events) Object.assign(event, { explanations: [] });
    expect(compareWithChecksum(reworded, checkOf(recording))).toBeUndefined();
    expect(runFingerprint(reworded)).toBe(runFingerprint(recording));
  });
});

describe("replaying a run in a changed simulation", () => {
  const changes = (run: SavedRun, of: Lab = lab): readonly string[] => replayRun(of, run).changes;
  const whole = wholeRun(b3());

  it("reports the step at which the run diverges", () => {
    const mended: Lab = { ...lab, build: (setup) => lab.build({ ...setup, off: [] }) };
    const own = { lab, ...replayRun(lab, { lab: "paxos", scenario: "without-b3" }), step: 0 };
    const { recording, changes: said } = replayRun(mended, shortRun(own));
    const parts = recording.events.findIndex(
      (event, index) => canonicalJson(event.sent) !== canonicalJson(own.recording.events[index]?.sent),
    );
    expect(parts).toBeGreaterThan(0);
    expect(said).toEqual([
      `The simulation has changed since this run was saved: the run diverges at step ${parts + 1}. The new run is shown.`,
    ]);
  });

  it("reports a change in node state when the steps are the same", () => {
    const remembering: Lab = {
      ...lab,
      build: (setup) => {
        const model = lab.build(setup);
        const { protocol } = model;
        return networkModel({
          ...model,
          budget: model.init.budget,
          protocol: {
            ...protocol,
            on: (state, event, env) => {
              const [after, ...effects] = protocol.on(state as never, event as never, env);
              return [{ ...(after as object), heard: event.type }, ...effects] as never;
            },
          },
        });
      },
    };
    expect(changes(shortRun(told(lab, scenarioOf(lab, "one-president"))), remembering)).toEqual([
      "The simulation has changed since this run was saved: the steps are the same, but a node's state differs. The new run is shown.",
    ]);
  });

  it.each([
    [999, "this message was not sent"],
    [0, "the message NextBallot 1 from A to B had arrived in step 2"],
  ])("stops at a step that can no longer deliver message %d, and gives the reason", (packet, why) => {
    const steps = [...(whole.steps ?? []).slice(0, 7), { action: { type: "deliver" as const, packet } }];
    const { recording, changes: said } = replayRun(lab, { ...whole, steps });
    expect(said).toEqual([`Step 8 is not possible here: ${why}.`, "Only the first 7 steps are shown."]);
    expect(recording.length).toBe(7);
  });

  it.each([
    [
      "a scenario",
      { scenario: "gone" },
      "There is no scenario “gone”, so “One president passes a decree” is shown instead.",
    ],
    [
      "a parameter",
      { parameters: { bishops: 3 } },
      'Paxos has no parameter "bishops". The scenario\'s value is used instead.',
    ],
    [
      "a value",
      { parameters: { priests: 99 } },
      '"Servers" must be a whole number from 2 to 7. The scenario\'s value is used instead.',
    ],
    ["a rule", { off: ["B9"] }, "Paxos has no rule “B9” to switch off."],
  ])("reports %s that no longer exists", (_, change, said) =>
    expect(changes({ lab: "paxos", ...change })).toEqual([said]),
  );

  it("reports that the run ends before its recorded step count", () => {
    expect(changes({ lab: "paxos", scenario: "one-president", steps: [5000] })[0]).toMatch(
      /^The run now ends at step \d+/,
    );
  });
});

describe("a hand-edited run", () => {
  const act = (...steps: NonNullable<SavedRun["steps"]>): readonly string[] =>
    replayRun(lab, { lab: "paxos", steps }).changes;

  it.each([
    ["a malformed request", { action: { type: "input", node: "A", input: { decree: { toString: 1 } } } }],
    ["a request to an unknown node", { action: { type: "input", node: "__proto__", input: {} } }],
    ["a cut to an unknown node", { action: { type: "cut", link: ["A", "Q"] } }],
    ["a negative time", { action: { type: "crash", node: "A" }, at: -5 }],
    ["a negative delay", { action: { type: "delay", packet: 0, by: -1 } }],
    ["a choice nobody offered", { action: { type: "input", node: "A", input: { decree: "α" } }, picks: [9, 9] }],
  ] as const)("stops before a step with %s", (_, step) => {
    expect(act(3, step as never)[0]).toMatch(/^Step 4 is not possible here: /);
  });

  it("is truncated at the maximum length", () => {
    const { recording, changes } = replayRun(endlessLab(1), { lab: "endless", steps: [runStepsMax * 5] });
    expect(recording.length).toBe(runStepsMax);
    expect(changes).toEqual([
      `This run exceeds the limit of ${runStepsMax} steps.`,
      `Only the first ${runStepsMax} steps are shown.`,
    ]);
  });
});
