// The cells and callouts in the diagrams of the Paxos family and the ledger follow the state of the run.
import { expect, test } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act } from "#simulator/lab-kit/play/turn";
import { setupFor } from "#simulator/lab-kit/settings";
import { epaxos, fastPaxos, findLab, multiPaxos, paxos } from "#simulations/index";
import { lawName } from "#simulations/protocols/multi-paxos/state";
import { drawnBoard } from "../drawn-board";
import { scenarioOf, scenarioRun } from "../scenario-run";

/** The board `offset` steps after a key step, or at the end of the run. */
function boardAt(lab: Lab, id: string, moment?: string, offset = 0) {
  const scenario = scenarioOf(lab, id);
  const run = scenarioRun(lab, scenario);
  const when = scenario.moments.find((one) => one.id === moment)?.when;
  const end = when
    ? run.events.findIndex((event, at) => when(event, run.worlds[at + 1]!, run.worlds[at]!)) + 1
    : run.length;
  const cursor = end + offset;
  const { board, marks, callout } = drawnBoard({ lab, setup: setupFor(lab, scenario), run, cursor });
  return {
    arrows: board.arrows,
    mark: (name: string) => marks.find((mark) => "id" in mark && mark.id === name),
    callout,
  };
}

test("Paxos carries an earlier vote into the next proposal", () => {
  expect(boardAt(paxos, "b3-bites", "b3-bites", -1).callout).toBeUndefined();
  const { mark, callout, arrows } = boardAt(paxos, "b3-bites", "b3-bites");
  expect(callout).toMatchObject({
    title: "Δ adopts the earlier vote",
    text: "Δ hears of a vote for α, so it drops β.",
  });
  expect(mark("reply 4 Δ Δ")).toMatchObject({ text: "wants\u00a0β", state: "discarded" });
  expect(mark("proposal")).toMatchObject({ text: "α", detail: "kept" });
  expect(arrows).toContainEqual(expect.objectContaining({ from: "vote 1 A B", to: "reply 4 Δ B" }));
});

test("Paxos names the cause of a second decree", () => {
  expect(boardAt(paxos, "without-b3", "overwritten").callout).toMatchObject({ title: "Γ ignores the vote for α" });
  expect(boardAt(paxos, "without-b3").callout).toMatchObject({
    violation: "conflict",
    text: "Γ ignored the vote for α.",
  });
  expect(boardAt(paxos, "disk-lost").callout).toMatchObject({
    violation: "conflict",
    text: "B forgot its vote for α.",
  });
});

test("Paxos shows the promise that costs an earlier ballot a vote", () => {
  expect(boardAt(paxos, "two-presidents", "refused", -1).mark("vote 1 A Γ")).toMatchObject({ text: "asked" });
  const { mark, callout } = boardAt(paxos, "two-presidents", "refused");
  expect(mark("vote 1 A Γ")).toMatchObject({ text: "refused" });
  expect(callout?.title).toBe("Ballot 2 blocks ballot 1");
});

test("Multi-Paxos shows the gap and the reported vote once a majority has answered", () => {
  expect(boardAt(multiPaxos, "gap", "successor", -1).callout).toBeUndefined();
  const { mark, arrows } = boardAt(multiPaxos, "gap", "successor");
  expect([mark("B decree 1"), mark("B decree 2")]).toMatchObject([{ text: "blank" }, { text: "eggs" }]);
  expect(arrows).toContainEqual(expect.objectContaining({ from: "Γ decree 2", to: "B decree 2" }));
});

test("Multi-Paxos marks a gap only once no live server has the entry", () => {
  expect(boardAt(multiPaxos, "gap", "leaves", -1).mark("B decree 1")).toMatchObject({ state: "unused" });
  expect(boardAt(multiPaxos, "gap", "leaves").mark("B decree 1")).toMatchObject({ text: "missing" });
});

test("Multi-Paxos counts the round trips that it has saved so far", () => {
  expect(boardAt(multiPaxos, "shopping-list", "first").mark("saved")).toBeUndefined();
  const { mark } = boardAt(multiPaxos, "shopping-list");
  expect(["Plain Paxos", "Multi-Paxos", "saved"].map(mark)).toMatchObject([
    { text: "Plain Paxos: 6 round trips" },
    { text: "Multi-Paxos: 4 round trips" },
    { text: "2 saved" },
  ]);
  expect(boardAt(multiPaxos, "gap").mark("round trips")).toBeUndefined();
});

test("Fast Paxos shows its saving only once Lead has counted a fast quorum", () => {
  expect(boardAt(fastPaxos, "two-delays", "learned", -1).mark("saving")).toBeUndefined();
  expect(boardAt(fastPaxos, "two-delays", "learned").mark("saving")).toMatchObject({ tone: "good" });
  expect(boardAt(fastPaxos, "three-delays").mark("saving")).toBeUndefined();
});

test("every law of the parliament has a name of its own", () => {
  const names = [..."ABΓΔECD"].flatMap((priest) =>
    Array.from({ length: 99 }, (_, at) => lawName(`${priest}${at + 1}`)),
  );
  expect(new Set(names).size).toBe(names.length);
});

test("Fast Paxos shows a collision only when no value can win", () => {
  expect(boardAt(fastPaxos, "collision", "collision").mark("round 1")).toMatchObject({
    tint: undefined,
    detail: "fast, needs\u00a04",
  });
  expect(boardAt(fastPaxos, "collision", "short").mark("round 1")).toMatchObject({ detail: "collision" });
  expect(boardAt(fastPaxos, "small-quorum").callout).toMatchObject({
    title: expect.stringMatching(/^Both coffee and tea are chosen$/),
  });
});

test("EPaxos shows each command's path, and flags one that changes after its commit", () => {
  const pathOf = (id: string) => boardAt(epaxos, id, "committed").mark("command A1");
  expect(pathOf("no-leader")).toMatchObject({ detail: expect.stringMatching(/^1 round trip/) });
  expect(pathOf("second-round")).toMatchObject({ detail: expect.stringMatching(/^2 round trips/) });
  expect(boardAt(epaxos, "one-number", "committed").callout ?? {}).not.toHaveProperty("violation");
  expect(boardAt(epaxos, "one-number", "changed").callout?.title).toBe("A's write changes after its commit");
});

test.each([["C"], ["C", "C"], ["C", "A"]])(
  "EPaxos keeps each client at its own replica after writes at %s",
  (...at) => {
    const turn = at.reduce(
      (before, node) => act(before, { kind: "request", node, request: { type: "write", on: "x" } }),
      startTurn(epaxos),
    );
    const { board, marks } = drawnBoard(turn, true);
    expect(marks.flatMap((mark) => ("click" in mark && mark.click?.label) || [])).toEqual(["Write at A", "Write at C"]);
    expect(board.arrows).toContainEqual(expect.objectContaining({ from: "client 1", to: "C" }));
    expect(board.arrows).not.toContainEqual(expect.objectContaining({ from: "client 0", to: "C" }));
  },
);

test("the ledger reveals a forged last hash when it is compared, and marks a forgery that goes unnoticed", () => {
  const ledger = findLab("ledger")!;
  expect(boardAt(ledger, "one-replica", "noticed", -1).mark("R1 hash 3")).toMatchObject({ text: "?" });
  expect(boardAt(ledger, "one-replica", "noticed").mark("R1 hash 3")).toMatchObject({ tint: "changed" });
  expect(boardAt(ledger, "plain-log").callout).toMatchObject({ title: "R2 does not notice the forgery" });
});
