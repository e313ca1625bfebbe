// Runs of Multi-Paxos whose verdicts are easy to get wrong.
import { expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { type AnyCue, cue } from "#simulator/lab-kit/public/kit-cues";
import { findLab } from "#simulations/index";
import { noOp } from "#simulations/protocols/multi-paxos/state";
import { drawnBoard } from "../../drawn-board";
import { play, turnAfter, verdictOn } from "../../played-verdict";
import { scriptedRun } from "../../scripted-run";

const parameters = { writes: 3, reads: 1, riding: false, reading: "any" };
const parliament = (off: readonly string[], script: readonly AnyCue[], settings = {}) =>
  scriptedRun(
    findLab("multi-paxos")!,
    "goal-two",
    script as never,
    { off, parameters: { ...parameters, ...settings } },
    script.length,
  );

const elect = (president: string, voter: string): readonly AnyCue[] => [
  cue.request(president, { type: "preside" }),
  cue.deliver("NextBallot", president, voter),
  cue.deliver("LastVotes", voter, president),
];
const times = (count: number, line: AnyCue): readonly AnyCue[] => Array<AnyCue>(count).fill(line);
const write = cue.request("A", { type: "pass" });

it.each([
  [2, "violated after step 11"],
  [1, "holds"],
])("judges a read that sees the first of two overlapping writes when %i are confirmed: %s", (confirmed, verdict) => {
  const run = parliament(
    [],
    [
      ...elect("A", "B"),
      ...times(2, write),
      ...times(2, cue.deliver("BeginBallot", "A", "B")),
      ...times(confirmed, cue.deliver("Voted", "B", "A")),
      cue.deliver("Success", "A", "Γ"),
      cue.request("Γ", { type: "read" }),
    ],
  );
  expect(verdictOn(run, "linearizable")).toBe(verdict);
});

it.each([
  [["latestVote"], "violated after step 9"],
  [[], "holds"],
])("judges entries that are chosen but in no ledger, without %j: %s", (off, verdict) => {
  const run = parliament(off, [
    ...elect("A", "B"),
    write,
    cue.deliver("BeginBallot", "A", "B"),
    ...elect("B", "Γ"),
    cue.deliver("BeginBallot", "B", "Γ"),
  ]);
  expect([verdictOn(run, "agree"), verdictOn(run, "chosen")]).toEqual(["holds", verdict]);
});

it("tells two no-ops apart when they are executed in different orders", () => {
  const run = parliament(
    ["order"],
    [
      ...elect("A", "B"),
      ...times(3, write),
      cue.deliverLatest("BeginBallot", "A", "B"),
      ...elect("B", "Γ"),
      ...times(3, cue.deliver("BeginBallot", "B", "Γ")),
      ...times(3, cue.deliver("Voted", "Γ", "B")),
      cue.deliver("Success", "B", "Γ"),
      cue.deliverLatest("Success", "B", "Γ"),
    ],
  );
  expect(verdictOn(run, "prefix")).toBe("violated after step 18");
});

it.each([
  ["half", expect.stringMatching(/^violated/)],
  ["double", "holds"],
])("runs the lease of a server that has left office by its clock, at %s speed", (speed, verdict) => {
  const run = play("multi-paxos/lease", {}, ["22:crash A", `23:Run A's clock at ${speed} speed`], 28);
  // The voters' leases have ended by now, but by a slow clock A's lasts until 210 ms.
  simulate(run, () => ({ action: { type: "input", node: "B", input: { type: "preside" } }, at: 150 }), 29);
  simulate(run, chooseBySeed, 36);
  expect(run.last.nodes["B"]!.state).toMatchObject({ reign: { answered: null } });
  expect(verdictOn(run, "alone")).toEqual(verdict);
});

it("raises no alarm when two no-ops are announced together and executed in the leader's order", () => {
  const script = [
    ...elect("A", "B"),
    ...times(3, write),
    cue.deliverLatest("BeginBallot", "A", "B"),
    ...elect("B", "Γ"),
    cue.deliverLatest("BeginBallot", "B", "Γ"),
    cue.deliver("Voted", "Γ", "B"),
    cue.deliverLatest("BeginBallot", "B", "Γ"),
    cue.deliver("Voted", "Γ", "B"),
    cue.request("B", { type: "pass" }),
    cue.deliverLatest("BeginBallot", "B", "Γ"),
  ];
  const run = parliament(["order"], script, { riding: true });
  expect(run.last.nodes["Γ"]!.state).toMatchObject({ done: [noOp, noOp] });
  expect(verdictOn(run, "prefix")).toBe("holds");
});

it("counts the lease that a leader has without any votes while its clock reads less than zero", () => {
  const back = Array.from({ length: 6 }, (_, step) => `${step}:Set A's clock 10 ms back`);
  const run = play("multi-paxos/lease", {}, [
    ...back,
    "6:Let A try to become leader",
    "15:isolate A",
    "16:Let B try to become leader",
  ]);
  expect(verdictOn(run, "alone")).toMatch(/^violated/);
});

it("draws the entry that a new leader is finishing, even if three later ones follow it", () => {
  const moves = [
    "26:Ask A to add butter",
    "31:Let C try to become leader",
    "36:Let A try to become leader",
    "38:Ask C to add corn",
  ];
  const stranded = ["48:isolate A", "50:Ask A to add apples", "55:Ask A to add pasta", "60:Ask A to add cheese"];
  const turn = turnAfter("multi-paxos/shopping-list", [...moves, ...stranded]);
  const titles = turn.run.worlds.slice(60, 80).map((_, at) => drawnBoard({ ...turn, cursor: 60 + at }).callout?.title);
  expect(titles).toContain("C finishes the open entries");
});
