import { expect, it } from "vitest";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { act, advance, settle, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { findLab } from "#simulations/index";
import { read } from "#simulations/protocols/f4/play";
import type { Message } from "#simulations/protocols/f4/state";
import { play, verdictOn } from "../../played-verdict";

it("reports a volume that its own cell cannot decode, once the XOR's datacentre has crashed", () => {
  const racks = [1, 3, 5].map((block, step) => `${step}:Fail the rack that holds block ${block} in Cell A`);
  const after = [...racks, "3:crash Cell X"];
  expect(verdictOn(play("f4/one-read", { off: ["distinctRacks"] }, after), "remote")).toBe("violated after step 4");
  expect(verdictOn(play("f4/one-read", {}, after), "remote")).toBe("holds");
});

it("does not vouch for a volume whose migration has stalled, once Haystack has crashed too", () => {
  const after = ["4:Drop Mirror 14 blocks to Cell X", "12:crash Cell A", "13:crash Haystack"];
  expect(verdictOn(play("f4/volume-locks", {}, after), "remote")).toBe("no longer checked after step 14");
});

it("does not report a volume as lost while Haystack serves it", () => {
  const run = play("f4/volume-locks", { off: ["thirdDatacentre"] }, ["4:isolate Haystack", "5:crash Cell A"]);
  expect(verdictOn(run, "remote")).toBe("holds");
});

it("does not count the wrong bytes as a reconstructed photo", () => {
  const after = ["4:Duplicate Mirror 14 blocks to Cell X", "17:crash Cell A", "18:Read moon"];
  const run = play("f4/volume-locks", {}, after);
  expect(verdictOn(run, "right")).toMatch(/^violated/);
  expect(verdictOn(run, "around")).toBe("not reached");
});

const attempt = (challenge: string, moves: readonly Move[]): Turn =>
  moves.reduce((turn, move) => act(turn, move), startChallenge(findLab("f4")!, challenge));
const failDisks = (node: string, blocks: readonly number[]): readonly Move[] =>
  blocks.map((block) => ({ kind: "request", node, request: { type: "fail", what: "disk", block } }));

it("counts the blocks to spare while the decoder reads them, not afterwards", () => {
  let turn = attempt("edge", [...failDisks("Cell A", [0]), read]);
  while (!turn.run.last.packets.some(({ message }) => (message as Message).type === "Decoded")) turn = advance(turn);
  for (const move of failDisks("Cell A", [1, 2, 3])) turn = act(turn, move);
  expect(settle(turn).won).toEqual([]);
  expect(settle(act(settle(turn), read)).won).toEqual(["edge"]);
});

it("does not credit disks that fail after a timeout has already sent the read abroad", () => {
  const timeout: Move = { kind: "timer", node: "Router", timer: "answer" };
  const turn = settle(
    attempt("abroad", [...failDisks("Cell A", [0]), read, timeout, ...failDisks("Cell A", [1, 2, 3, 4])]),
  );
  expect(turn.won).toEqual([]);
  expect(settle(act(turn, read)).won).toEqual(["abroad"]);
});

it("counts a failed disk in any datacentre as touched", () => {
  const wipes = ["Keys 1", "Keys 2"].map((node): Move => ({ kind: "request", node, request: { type: "lose" } }));
  const turn = settle(attempt("keyless", [...failDisks("Cell B", [0]), ...wipes, read]));
  expect(turn.won).toEqual([]);
});

it("loses the photo only if its own disk is among the five, and counts a sixth as one too many", () => {
  expect(settle(attempt("alone", [...failDisks("Cell A", [0, 3, 5, 11, 13]), read])).won).toContain("alone");
  const missed = settle(attempt("alone", [...failDisks("Cell A", [1, 2, 3, 4, 5]), read]));
  expect(missed.won).toEqual([]);
  expect(act(missed, failDisks("Cell A", [0])[0]!).won).toEqual([]);
});
