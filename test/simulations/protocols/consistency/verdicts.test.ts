// Runs in which the clients' history hides what the store did with their writes.
import { describe, expect, it } from "vitest";
import { findMove } from "#simulator/lab-kit/direct/find-move";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { verdictsOf } from "#simulator/views/verdicts";
import { editedCopy } from "../../edited-copy";
import { atRest, play, verdictOn } from "../../played-verdict";
import { scriptedRun } from "../../scripted-run";

type Cue = ReturnType<typeof cue.crash>;

/** A user can always duplicate a message, but a script needs a budget for it. */
const lab = editedCopy("consistency", "faults: {", "faults: { duplicates: 1,");

/** Ann's nearest replica is R2, Ben's is R3 and Cleo's is R1. */
function verdict(property: string, reads: string, off: readonly string[], script: readonly Cue[]): string {
  const parameters = { reads, nodes: 6 };
  const run = scriptedRun(lab, "your-turn", script, { off, parameters }, script.length);
  return verdictOn(run, property);
}
const submits = (client: string, type: string, at: string): readonly Cue[] => [
  cue.request(client, { type }),
  cue.deliver("Decide", client, at),
];
const decides = (client: string, type: string, at: string): readonly Cue[] => [
  ...submits(client, type, at),
  cue.deliver("Answer", at, client),
];
const reads = (client: string, at: string): readonly Cue[] => [
  cue.request(client, { type: "read" }),
  cue.deliver("Read", client, at),
  cue.deliver("Answer", at, client),
];
const unchecked = /^no longer checked/;
const leaderless = ["oneLeader", "majority"];

describe("a duplicated request that writes an old value again", () => {
  const firstWrite = [
    cue.request("Ann", { type: "write" }),
    cue.duplicate("Decide", "Ann", "R1"),
    cue.deliver("Decide", "Ann", "R1"),
    cue.deliver("Answer", "R1", "Ann"),
  ];
  const secondWrite = [
    cue.request("Ann", { type: "write" }),
    cue.deliverLatest("Decide", "Ann", "R1"),
    cue.deliver("Answer", "R1", "Ann"),
  ];
  const again = cue.deliver("Decide", "Ann", "R1");

  it("puts a person's first change after the second", () => {
    const script = [...firstWrite, ...secondWrite, again, ...reads("Ben", "R1")];
    expect(verdict("monotonic-writes", "leader", ["majority"], script)).toMatch(unchecked);
  });

  it("is harmless if nothing was written in between", () => {
    const script = [...firstWrite, again, ...reads("Ben", "R1")];
    expect(verdict("monotonic-writes", "leader", ["majority"], script)).toBe("holds");
  });
});

it("does not vouch for a client's write once a leaderless read through the log has restored an older one", () => {
  const script = [
    ...decides("Ben", "write", "R3"),
    cue.deliver("Copy", "R3", "R2"),
    ...decides("Ann", "read", "R2"),
    ...decides("Ann", "write", "R2"),
    ...decides("Ben", "read", "R3"),
    ...decides("Ben", "read", "R3"),
    cue.deliverLatest("Copy", "R3", "R2"),
    ...decides("Ann", "read", "R2"),
  ];
  expect(verdict("read-your-writes", "log", leaderless, script)).toMatch(unchecked);
});

it("does not let a later write of an equal value explain a stale read", () => {
  const script = [
    ...decides("Ann", "write", "R1"),
    cue.deliver("Copy", "R1", "R3"),
    ...decides("Ann", "write", "R1"),
    ...decides("Cleo", "write", "R1"),
    ...reads("Ben", "R3"),
  ];
  expect(verdict("linearizable", "own", ["majority"], script)).toMatch(unchecked);
});

it("does not vouch for causality when an effect has the same version number as its cause", () => {
  const script = [
    ...reads("Ben", "R3"),
    ...reads("Cleo", "R1"),
    ...decides("Cleo", "write", "R1"),
    ...reads("Ann", "R2"),
    ...reads("Ann", "R3"),
    ...reads("Ann", "R1"),
    ...decides("Ann", "write", "R2"),
    cue.request("Ann", { type: "tell", friend: "Ben" }),
    cue.deliver("Told", "Ann", "Ben"),
    ...reads("Ben", "R1"),
  ];
  expect(verdict("causal", "session", leaderless, script)).toMatch(unchecked);
});

it("judges a write that is stored behind what its client had read, even if it is never answered", () => {
  const script = [
    ...decides("Cleo", "write", "R1"),
    ...decides("Cleo", "write", "R1"),
    ...reads("Ann", "R2"),
    ...reads("Ann", "R3"),
    ...reads("Ann", "R1"),
    ...submits("Ann", "write", "R2"),
  ];
  expect(verdict("writes-follow-reads", "another", leaderless, script)).toMatch(unchecked);
});

it("names a refused claim as a reason why the history cannot be decided", () => {
  const after = ["0:cut R1 R3", ...atRest("Let Ann make a claim", "Let Ben make a claim", "Let Ben read")];
  const run = play("consistency/your-turn", { parameters: { story: "seat", reads: "own", retries: false } }, after);
  expect(verdictsOf(run).find(({ property }) => property === "monotonic-reads")).toMatchObject({
    status: "unchecked",
    caveat: expect.stringContaining("a conditional write was refused"),
  });
});

describe("going back in time", () => {
  const move = (turn: Turn, name: string): Turn => act(turn, findMove(turn, name));
  const annWritesWithoutR3 = (start: Turn, value = "no tax on olives"): Turn =>
    settle(
      act(move(start, "isolate R3"), {
        kind: "request",
        node: "Ann",
        request: { type: "write", value },
      }),
    );

  it("takes two reads, not just a read that misses a write", () => {
    const turn = settle(
      move(annWritesWithoutR3(startChallenge(lab, "back-in-time"), "19 euros"), "Let Ann read from R3"),
    );
    expect(outlookOf(turn).headline).toBe("Ann knew of version 2, but read version 1.");
    expect(turn.won).toEqual([]);
  });

  it("is not blamed on a read that began before the news arrived", () => {
    let turn = annWritesWithoutR3(startTurn(lab, { parameters: { reads: "session" } }));
    turn = act(turn, { kind: "request", node: "Ann", request: { type: "tell", friend: "Ben" } });
    const told = turn.run.last.packets.at(-1)!;
    turn = settle(act(move(turn, "Let Ben read from R3"), { kind: "deliver", id: told.id }));
    expect(turn.run.last.nodes["Ben"]!.state).toMatchObject({ seen: 1, screen: "There is no law yet." });
    expect(outlookOf(turn).headline).not.toContain("knew of");
  });
});
