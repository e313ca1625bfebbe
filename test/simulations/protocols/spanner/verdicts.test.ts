// Runs of Spanner in which a lost or duplicated message, or a very short lease, could falsify a verdict.
import { expect, it } from "vitest";
import { brokenAssumptions } from "#simulator/kernel/assumptions";
import { startChallenge, takeOver } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle } from "#simulator/lab-kit/play/turn";
import { setupFor } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { verdictsOf } from "#simulator/views/verdicts";
import { play, turnAfter, verdictOn } from "../../played-verdict";
import { scenarioRun } from "../../scenario-run";

it("counts a leader that is elected during its predecessor's lease, even if its own has already ended", () => {
  const parameters = { epsilon: 1000, error: 100, lease: 1500 };
  const moves = ["0:isolate A1", "1:Start an election at A2"];
  const verdict = (...off: string[]) =>
    verdictOn(play("spanner/one-write", { off, parameters }, moves, 20), "disjoint");
  expect(verdict("leases")).toBe("violated after step 6");
  expect(verdict()).toBe("holds");
});

it("counts a commit timestamp in the participant's group, even if the participant has not heard of it", () => {
  const overrides = { off: ["afterPrepare", "start"], parameters: { ownCounter: true, machines: 1, groups: 2 } };
  const run = play("spanner/one-write", overrides, ["0:Write to B from B1", "2:Write to A and B from A1"], 5);
  expect(verdictOn(run, "order")).toBe("violated after step 5");
  expect(verdictOn(run, "snapshot")).toBe("no longer checked after step 5");
});

it("does not take a duplicated lock request for a deadlock", () => {
  const moves = ["1:Duplicate lock Ben's transaction to A1"];
  expect(verdictOn(play("spanner/older-wins", {}, moves, 20), "stuck")).toBe("holds");
});

it("says which reads a property exempts", () => {
  const verdicts = verdictsOf(play("spanner/one-write", { parameters: { past: 10, updates: 1 } }));
  const caveatOn = (id: string) => verdicts.find(({ property }) => property === id)?.caveat;
  expect(caveatOn("external")).toMatch(/^Snapshot reads are exempt/);
  expect(caveatOn("snapshot")).toMatch(/^Reads within a read-write transaction are exempt/);
  expect(caveatOn("seen")).toMatch(/^Snapshot reads .* Reads within/);
});

it("judges a committed transaction that a deposed leader has removed from the participant's log", () => {
  const overrides = { off: ["leases"], parameters: { groups: 2, updates: 1 } };
  const election = ["0:cut A1 A2", "1:Start an election at A2"];
  const update = ["6:Start a read-write transaction at A2", "14:cut A2 B1"];
  const run = play(
    "spanner/one-write",
    overrides,
    [...election, ...update, "30:Write to B from B1", "42:heal A2 B1"],
    70,
  );
  expect(verdictOn(run, "lost")).toMatch(/^violated/);
});

it("reports a lost update only if the transaction commits", () => {
  expect(verdictOn(play("spanner/lost-write"), "lost")).toBe("violated after step 7");
  expect(verdictOn(play("spanner/lost-write", {}, ["6:crash A1", "7:restart A1"]), "lost")).toBe("holds");
});

it("does not take an earlier write with a misordered timestamp for a change since the read", () => {
  const overrides = {
    off: ["afterPrepare", "start"],
    parameters: { ownCounter: true, machines: 1, groups: 2, updates: 1 },
  };
  const writes = ["0:Write to B from B1", "2:Write to B from B1", "4:Write to A and B from A1"];
  const run = play("spanner/one-write", overrides, [...writes, "8:Start a read-write transaction at A1"], 14);
  expect(verdictOn(run, "lost")).toBe("holds");
});

it("counts a commit in the only group as one in each group", () => {
  expect(verdictOn(play("spanner/one-write"), "both")).toMatch(/^reached/);
});

it.each([
  ["a write with an earlier timestamp", { type: "write", groups: "B" }, 0, ["inversion"]],
  ["a write with the same timestamp", { type: "write", groups: "B" }, 8, []],
  ["a read", { type: "read" }, 0, []],
])("judges the inversion challenge when Ann's write is followed by %s", (_, request, delay, won) => {
  const start = startChallenge(findLab("spanner")!, "inversion");
  const first = act(start, { kind: "request", node: "A1", request: { type: "write", groups: "A" } }, 1000);
  const end = settle(act(settle(first), { kind: "request", node: "B1", request }, 1000 + delay));
  expect(verdictOn(end.run, "external")).toMatch(/^violated/);
  expect(end.won).toEqual(won);
});

const spanner = findLab("spanner")!;

it.each(spanner.scenarios.filter(({ id }) => spanner.featured?.includes(id) || id === "follower-read"))(
  "lets idle leaders keep their leases after a takeover in $id",
  (scenario) => {
    const run = scenarioRun(spanner, scenario);
    const cursor = run.events.findIndex(({ action }) => action.type === "fire") + 1;
    const turn = takeOver({ lab: spanner, scenario, setup: setupFor(spanner, scenario), run, cursor });
    const { extensions, machines } = turn.setup.parameters;
    // A lone server renews its lease only when a request needs it.
    const idle = settle(turn);
    const write = { kind: "request", node: "A1", request: { type: "write", groups: "A" } } as const;
    const commitsLate = () => /has committed/.test(outlookOf(settle(act(idle, write, 60_000))).headline);
    expect(machines === 1 ? commitsLate() : Number(extensions) > 0).toBe(true);
  },
);

it("commits in a healthy group long after a follower of the other was isolated", () => {
  const turn = turnAfter("spanner/follower-read", ["11:isolate B2", "45:Let Ann write at A1"]);
  expect(outlookOf(turn).headline).toMatch(/has committed/);
});

it.each([
  ["10 ms back", ["trueTime"]],
  ["10 ms forward", []],
])("knows whether setting a slow clock %s breaks TrueTime's bound", (jump, broken) => {
  const run = play("spanner/two-groups", { parameters: { epsilon: 8 } }, [`14:Set A2's clock ${jump}`]);
  expect(brokenAssumptions(run, run.length).map(({ assumption }) => assumption.id)).toEqual(broken);
});
