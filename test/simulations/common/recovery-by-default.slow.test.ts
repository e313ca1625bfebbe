// The first faults that a student tries, with default settings.
import { expect, it } from "vitest";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { stallOf } from "#simulator/lab-kit/story/stall";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { openScenario, type SetupOverrides, setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { joinNarration, narrate } from "#simulator/views/narration";
import { formatPhrase } from "#simulator/views/presenter";
import { scenarioOf } from "../scenario-run";
import { injectActions } from "../inject-actions";

/** Plays a scenario with these values of `--after`, and then lets it run. */
function play(path: string, after: readonly string[], overrides: SetupOverrides = {}) {
  const [id = "", name = ""] = path.split("/");
  const lab = findLab(id)!;
  const scenario = scenarioOf(lab, name);
  const setup = setupFor(lab, scenario, overrides);
  const run = openScenario(lab, scenario, setup);
  injectActions({ lab, setup, run }, new ScriptRunner(scenario), after);
  run.run(200);
  const sentences = run.events.map((event) => joinNarration(narrate(event, run.worlds, lab.presenter)));
  const text = sentences.map((sentence) => formatPhrase(sentence, lab.presenter)).join("\n");
  return { lab, setup, run, text, stall: stallOf(lab, setup, run) };
}

it.each([
  ["paxos/one-president", ["10:crash A"], /takes over[^]*records α/],
  ["paxos/one-president", ["5:crash A"], /the client repeats the request for α[^]*records α/],
  ["zab/new-epoch", ["21:crash S1"], /S2 becomes the established leader of epoch 2/],
  ["zab/new-epoch", ["21:cut S1 S2", "22:cut S1 S3"], /S1 steps down[^]*S2 becomes the established leader of epoch 2/],
  ["spanner/one-write", ["3:crash A1"], /A2 honours its lease vote[^]*A2 gives up on A1/],
  ["chord/lookup", ["1:crash N42"], /key 54 belongs to N56/],
  ["chord/lookup", ["1:crash N42"], /N48 adopts N38 as its predecessor/],
  ["chord/lookup", ["1:crash N14", "2:crash N21"], /N32 adopts N8 as its predecessor/],
])("%s recovers after %j", (path, after, expected) => {
  const { text, stall } = play(path, after);
  expect(text).toMatch(expected);
  if (!after[0]?.includes("cut")) expect(stall).toBeUndefined();
});

it("lets a new president pass the decree that the old one left unfinished", () => {
  const { text, stall } = play("multi-paxos/standing-president", ["12:crash A"]);
  expect(text).toMatch(/notices that A has stopped responding[^]*becomes leader[^]*adds milk/);
  expect(stall?.waiting).toBe("The scenario's next request is for A, which is down.");
});

it("marks a decree as chosen once a majority has voted, although its president has left", () => {
  const { lab, setup, run } = play("multi-paxos/standing-president", ["12:crash A"]);
  const cursor = run.events.findIndex(({ action }) => action.type === "fire");
  const diagram = JSON.stringify(diagramOfRun({ lab, setup, run, cursor }, { width: 900, height: 560 }));
  expect(diagram).toContain("chosen");
  expect(diagram).not.toContain("undecided");
});

it("says that a restarted president has forgotten its ballot", () => {
  expect(play("multi-paxos/standing-president", ["12:crash A", "13:restart A"]).text).toContain(
    "A has forgotten this ballot",
  );
});

it("completes a Dynamo write on stand-ins while two of its replicas are down", () => {
  const { run, stall } = play("dynamo/ring", ["1:crash C", "2:crash D"]);
  expect(run.events.some(({ recorded = [] }) => recorded.some(({ type }) => type === "answer"))).toBe(true);
  expect(stall?.explanation).toContain("hinted handoff");
});

it("waits out the lease when the user starts a Spanner election too early", () => {
  const { run } = play("spanner/leader-dies", []);
  const elected = run.worlds.findIndex(({ nodes }) => (nodes["A2"]!.state as { lease: unknown }).lease !== null);
  expect(run.events[elected - 1]?.at).toBeGreaterThan(10_000);
});

it("names the keys that a Chord node without a live successor may misroute", () => {
  const { lab, run } = play("chord/lookup", ["1:crash N14", "2:crash N21"]);
  const violation = lab.presenter.violation("successor", run, 3);
  expect(formatPhrase(violation, lab.presenter)).toBe("N8 has no live successor, so keys 9 to 32 may be misrouted.");
});

it.each([
  ["paxos/one-president", ["1:crash B", "2:crash Γ", "3:crash Δ"], true, "act"],
  ["zab/new-epoch", ["21:crash S1", "22:crash S2"], true, "act"],
  ["spanner/one-write", ["3:crash A1", "4:crash A2"], true, "act"],
  ["transaction-commit/lost-decision", ["0:crash B"], undefined, "act"],
])("%s explains the stall after %j", (path, after, blocks, kind) => {
  expect(play(path, after).stall).toMatchObject({ blocks, next: { kind } });
});

it("offers to switch recovery back on", () => {
  const { stall } = play("zab/new-epoch", ["21:crash S1"], { parameters: { elections: false } });
  expect(stall).toMatchObject({ blocks: false, next: { kind: "set", parameters: { elections: true } } });
});
