// Sharing and exporting a run from the player, and opening it again.
import { describe, expect, it } from "vitest";
import { checkOf } from "#simulator/lab-kit/runs/run-check";
import { traceHash } from "#simulator/kernel/recording";
import type { SafetyResult } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos, physicalClocks } from "#simulations/index";
import { parseCssColour } from "#programs/webview/player/share/draw-picture";
import { followLink, openTarget } from "#programs/webview/player/state/opening";
import { seek, stepForward } from "#programs/webview/player/state/moves";
import { type PlayerState, recordingOf, storyIn } from "#programs/webview/player/state/player-state";
import { showPropertyCounterexample } from "#programs/webview/player/search/searches";
import { shareOrExport, linkCaption, type SharePort } from "#programs/webview/player/share/share";
import { fromSavedLab, toSavedLab } from "#programs/webview/player/state/saved-state";
import { type LabTarget, savedLabSchema } from "#programs/wire/run";
import { listRuns, readRunFile, type RunParseResult, writeRunFile } from "#programs/wire/run-text";
import { withOtherStep } from "#test/pages/player/other-step";

const lab = paxos as Lab;

/** A user's run in which A crashes after step 5, followed by three more steps. */
function own(): PlayerState {
  const left = withOtherStep(seek(openTarget(lab, { lab: "paxos", scenario: "b3-bites" }), 5), {
    type: "crash",
    node: "A",
  });
  return stepForward(stepForward(stepForward(left)));
}

function listening() {
  const heard: { how: string; run: LabTarget; title: string }[] = [];
  const port: SharePort = {
    share: async (given) => {
      heard.push(given);
      return { said: `done ${given.how}` };
    },
    exportAs: async ({ kind, name }) => ({ said: `${kind} ${name}` }),
  };
  return { heard, port };
}

describe("sharing", () => {
  it.each(["link", "fence", "file"] as const)("round-trips the run and cursor as a %s", async (how) => {
    const { heard, port } = listening();
    const state = seek(own(), 7);
    expect(await shareOrExport(state, how, port)).toBe(`done ${how}`);
    const opened = openTarget(lab, JSON.parse(JSON.stringify(heard[0]?.run)) as LabTarget);
    expect(opened.notice?.text).toBeUndefined();
    expect([opened.cursor, opened.length]).toEqual([7, state.length]);
    expect(traceHash(recordingOf(opened))).toBe(traceHash(recordingOf(state)));
  });

  it("titles a shared run, names an exported file, and returns the ShiViz pattern", async () => {
    const { heard, port } = listening();
    await shareOrExport(seek(openTarget(lab, { lab: "paxos", scenario: "without-b3" }), 4), "fence", port);
    expect(heard[0]?.title).toBe("Paxos: Without B3: two decrees, without B3, at step 4");
    expect(await shareOrExport(own(), "json", port)).toBe("json paxos-b3-bites");
    expect(await shareOrExport(own(), "shiviz", port)).toContain("(?<clock>{.*})");
  });
});

describe("counterexample with drifting clocks", () => {
  const clocks = physicalClocks as Lab;
  const start = openTarget(clocks, { lab: "physical-clocks", scenario: "set-back" });
  const setup = { ...start.setup, parameters: { ...start.setup.parameters, processes: 2, apart: 2, least: 0 } };
  const path = [
    { type: "wait", until: 1 },
    { type: "input", node: "P0", input: { type: "act" } },
    { type: "fire", node: "P1", timer: "send" },
    { type: "deliver", envelope: { from: "P1", to: "P0", message: { type: "time", stamp: 1 } }, nth: 0 },
  ].map((action) => ({ action, picks: [] }));
  const found = showPropertyCounterexample(start, "order", {
    setup,
    result: { violations: [{ property: "order", path }], byChance: true } as unknown as SafetyResult,
  });

  it("reproduces the violation in the player and after sharing", async () => {
    const broken = { property: "order", decidedAt: found.length };
    expect(recordingOf(found).verdicts()).toContainEqual(broken);
    expect(storyIn(found)?.found?.text).toMatch(
      /^“.+” is violated after 3 steps and 1 wait\. There may be a shorter run\.$/,
    );
    const { heard, port } = listening();
    await shareOrExport(found, "link", port);
    const opened = openTarget(clocks, JSON.parse(JSON.stringify(heard[0]?.run)) as LabTarget);
    expect([opened.notice, recordingOf(opened).verdicts()]).toEqual([undefined, recordingOf(found).verdicts()]);
  });

  it("is compared with the same steps under all rules, which do not violate the property", () => {
    const { length, recording } = found.replaced!;
    expect([length, recording.verdicts().find(({ property }) => property === "order")!.decidedAt]).toEqual([
      found.length,
      undefined,
    ]);
  });
});

describe("a saved run with branches", () => {
  // The scenario's run, a fork in which A crashes after step 5, and a fork of that in which A restarts at once.
  const root = openTarget(lab, { lab: "paxos", scenario: "b3-bites" });
  const runs = [root, own(), withOtherStep(seek(own(), 6), { type: "restart", node: "A" })];
  const hashes = runs.map(({ recording }) => traceHash(recording));
  const branches = runs.map(({ recording }, id) => {
    const at = [0, 5, 6][id]!;
    const title = [root.title, "Crash A", "Restart A"][id];
    return {
      id,
      parent: id === 0 ? null : id - 1,
      at,
      title,
      steps: recording.steps.slice(at),
      check: checkOf(recording),
    };
  });
  const { title: _, steps, ...tab } = toSavedLab(own());
  const file = JSON.stringify({
    format: "idsrg-run",
    version: 1,
    ...tab.setup,
    scenario: tab.scenario,
    defaults: tab.defaults,
    steps,
    check: branches[1]!.check,
    remark: { by: ["M."] },
    shown: 1,
    branches: branches.with(1, { ...branches[1]!, steps: undefined!, check: undefined! }),
  });

  function open(result: RunParseResult): PlayerState {
    if (result.kind === "refused") throw new Error(result.sentence);
    return openTarget(lab, JSON.parse(JSON.stringify(result.run)) as LabTarget);
  }
  const runsOf = ({ unknownFields }: PlayerState) => listRuns({ more: unknownFields });
  const outcomes = (state: PlayerState) =>
    runsOf(state).map(({ read }) => open(read()).notice?.text ?? traceHash(open(read()).recording));
  const reload = (saved: object): PlayerState =>
    fromSavedLab(lab, savedLabSchema.parse(JSON.parse(JSON.stringify(saved))));

  it("opens a file at the branch that was shown, and gives every branch as a plain run", () => {
    const opened = open(readRunFile(file));
    expect([opened.notice, traceHash(opened.recording)]).toEqual([undefined, hashes[1]]);
    expect(runsOf(opened).map(({ title }) => title)).toEqual([root.title, "Crash A", "Restart A"]);
    expect(outcomes(opened)).toEqual(hashes);
  });

  it("keeps them all, and any unknown field, through another choice, another step, a reload and a save", async () => {
    const chosen = open(runsOf(open(readRunFile(file)))[2]!.read());
    const { heard, port } = listening();
    await shareOrExport(reload(toSavedLab(withOtherStep(seek(chosen, 2), { type: "crash", node: "B" }))), "file", port);
    const saved = writeRunFile(heard[0]!.run, "1.0.0");
    expect(JSON.parse(saved)).toMatchObject({ remark: { by: ["M."] } });
    expect(outcomes(open(readRunFile(saved)))).toEqual(hashes);
  });

  it("restores a tab at its current branch, with the comparison and every other branch", () => {
    const restored = reload({ ...tab, branches, current: 2, compared: { branch: 0 } });
    expect([restored, restored.compared!].map(({ recording }) => traceHash(recording))).toEqual([hashes[2], hashes[0]]);
    expect(outcomes(reload(toSavedLab(restored)))).toEqual(hashes);
  });

  it("restores a tab with a single branch as a plain run", () => {
    const single = { ...tab, branches: branches.slice(0, 1), current: 0 };
    const restored = reload({ ...single, compared: { before: single } });
    expect([restored, restored.compared!].map(({ recording }) => traceHash(recording))).toEqual([hashes[0], hashes[0]]);
    expect([restored.title, restored.unknownFields]).toEqual([root.title, undefined]);
  });

  it("forks inside a count of steps", () => {
    const counted = { ...JSON.parse(file), steps: [root.length], check: undefined, shown: 0, branches };
    expect(outcomes(open(readRunFile(JSON.stringify(counted))))).toEqual(hashes);
  });

  it.each([
    ["has lost its parent", '"parent":1', '"parent":7'],
    ["is its own parent", '"parent":1', '"parent":2'],
    ["starts after its parent's end", '"at":6,"title"', '"at":600,"title"'],
  ])("says so if a branch %s, and opens the others", (_fault, from, to) => {
    const results = runsOf(open(readRunFile(file.replace(from, to)))).map(({ read }) => read());
    expect(results).toMatchObject([
      { kind: "run" },
      { kind: "run" },
      { sentence: expect.stringContaining("is missing") },
    ]);
  });
});

it("linkCaption names the step", () => {
  const start = seek(openTarget(lab, { lab: "paxos", scenario: "one-president" }), 3);
  expect(linkCaption(start)).toBe("Paxos: One president passes a decree, at step 3");
});

describe("a shared run in an open player", () => {
  it("replaces the current run, with a notice that offers undo", async () => {
    const { heard, port } = listening();
    await shareOrExport(own(), "link", port);
    const before = seek(openTarget(lab, { lab: "paxos", scenario: "b3-bites" }), 3);
    const after = followLink(before, heard[0]?.run as LabTarget);
    expect(after.notice?.text).toBe("A shared run replaced your previous run.");
    expect(after.recording.steps).toEqual(own().recording.steps);
    expect(after.notice?.undo?.cursor).toBe(3);
  });

  it("shows the replayable prefix and reports the impossible step", () => {
    const after = followLink(own(), {
      lab: "paxos",
      scenario: "b3-bites",
      steps: [3, { action: { type: "deliver", packet: 99 } }],
      step: 3,
    });
    expect(after.notice?.text).toBe(
      "Step 4 is not possible here: this message was not sent. Only the first 3 steps are shown.",
    );
    expect([after.length, after.cursor]).toEqual([3, 3]);
  });
});

describe("parseCssColour", () => {
  it.each([
    ["rgb(1, 2, 3)", [1, 2, 3, 1]],
    ["rgba(1, 2, 3, 0.5)", [1, 2, 3, 0.5]],
    ["rgb(1 2 3 / 0.25)", [1, 2, 3, 0.25]],
    ["color(srgb 1 0.5 0 / 0.34)", [255, 127.5, 0, 0.34]],
    ["none", undefined],
    ["color(display-p3 1 0 0)", undefined],
  ])("parses %s, or returns undefined if it is not sRGB", (text, colour) =>
    expect(parseCssColour(text)).toEqual(colour),
  );
});
