// Runs of chain replication in which the damage to a history is easy to overlook.
import { expect, it } from "vitest";
import type { ClientEvent } from "#simulator/kernel/client-history";
import type { SetupOverrides } from "#simulator/lab-kit/settings";
import { isSingleCopy } from "#simulations/protocols/chain-replication/properties";
import { handlers } from "#simulations/protocols/chain-replication/protocol";
import type { ChainNode } from "#simulations/protocols/chain-replication/state";
import { winsChallenge } from "../../attempted-challenge";
import { play, verdictOn } from "../../played-verdict";

const empty = "chain-replication/goal-old";
const send = (update: string, head = "A"): string => `Send the update ${update} to ${head}`;
const forward = (server: string): string => `Let ${server} forward its updates`;

/** Makes one move in each step, and stops there. */
const playSteps = (moves: readonly string[], overrides: SetupOverrides = { parameters: { updates: 9 } }) =>
  play(
    empty,
    overrides,
    moves.map((move, at) => `${at}:${move}`),
    moves.length,
  );

it("finds a gap in a batch that ends with a repeated update", () => {
  const run = playSteps([
    send("buy tea"),
    forward("A"),
    send("paid"),
    forward("A"),
    "Duplicate Update 1 to B",
    "Deliver Update 1 to B",
    forward("B"),
    "Drop Update 1 to C",
    "Deliver Update 2 to B",
    "Deliver Update 1 to B",
    forward("B"),
    "Deliver Updates 2, 1 to C",
  ]);
  expect(verdictOn(run, "prefix")).toBe("violated after step 12");
});

it("compares a history with the head's although the head has crashed", () => {
  const run = playSteps([
    send("buy tea"),
    forward("A"),
    "Duplicate Update 1 to B",
    "crash A",
    "Deliver Update 1 to B",
    "Deliver Update 1 to B",
  ]);
  expect(verdictOn(run, "propagation")).toBe("violated after step 6");
});

it("finds a gap that another head's update with the same sequence number fills", () => {
  const overrides = { parameters: { servers: 4, updates: 9, rejoins: 1, addressed: false } };
  const moves = [
    "cut A B",
    send("buy tea"),
    ...["A", "B", "D"].map((server) => `crash ${server}`),
    ...["A", "D", "B"].flatMap((server) => [`restart ${server}`, `Let ${server} rejoin the chain`]),
    "crash D",
    "heal A B",
    send("buy tea (C)", "C"),
    send("paid (C)", "C"),
  ];
  const after = moves.reduce<readonly string[]>(
    (done, move) => [...done, `${play(empty, overrides, done).length}:${move}`],
    [],
  );
  const run = play(empty, overrides, after);
  expect((run.last.nodes["B"]!.state as ChainNode).history).toEqual([1, 202]);
  expect(verdictOn(run, "prefix")).toMatch(/^violated/);
});

it("does not judge histories if two updates can share a number", () => {
  const run = play("chain-replication/one-update", { parameters: { distinct: false } });
  for (const property of ["prefix", "propagation"])
    expect(verdictOn(run, property)).toBe("not checked with these settings");
});

it("requires a query to extend a confirmed history, and not only to include its updates", () => {
  const call = (client: string, input: string | null): ClientEvent => ({
    type: "call",
    client,
    object: "x",
    kind: input === null ? "read" : "write",
    input,
  });
  const answer = (client: string, output: string | null): ClientEvent => ({ type: "answer", client, output });
  const writes = [call("a", "1, 202"), call("b", "1, 202, 1, 202"), answer("b", null)];
  expect(isSingleCopy([...writes, call("reader", null), answer("reader", "1, 202")])).toBe(false);
});

it("offers no update after the 99th, whose sequence number would wrap around", () => {
  const rules = { tailReads: true, tailKnowsFirst: true, tailAlone: true };
  const run = { nodes: ["A", "B"], settings: { updates: 99, reads: 0, distinct: true }, rules } as never;
  const offered = (last: number) =>
    handlers.requests!({ ...handlers.init("A", run), member: true, history: [last] }, "A", run);
  expect([offered(98), offered(99)]).toEqual([[{ type: "update", update: 99 }], []]);
});

it("finds a gap behind a head whose own history ends with a repeated update", () => {
  const moves = [
    send("buy tea"),
    forward("A"),
    send("paid"),
    forward("A"),
    "Duplicate Update 1 to B",
    "Deliver Update 1 to B",
    forward("B"),
    "Deliver Update 1 to C",
    "Deliver Update 2 to B",
    "Deliver Update 1 to B",
    forward("B"),
    "Drop Updates 2, 1 to C",
    "crash A",
  ];
  const after = [...moves.map((move, at) => `${at}:${move}`), `99:${send("paid (B)", "B")}`];
  const run = play(empty, { parameters: { updates: 9 } }, after);
  expect((run.last.nodes["C"]!.state as ChainNode).history).toEqual([1, 102]);
  expect(verdictOn(run, "prefix")).toMatch(/^violated/);
});

it("credits a rescue only if the crash stops the update, before or after it reaches the server", () => {
  const resends = (step: number) =>
    winsChallenge("chain-replication/resent", [`0:${send("buy tea")}`, `${step}:crash B`]);
  expect([2, 3, 4].map(resends)).toEqual([true, true, false]);
});

it("refuses an update that was sent before both its sender and its receiver crashed and rejoined", () => {
  const after = [
    "9:cut A B",
    "10:Send the update paid to A",
    "12:crash A",
    "15:restart A",
    "16:Let A rejoin the chain",
    "24:crash B",
    "27:crash C",
    "30:restart C",
    "31:Let C rejoin the chain",
    "38:restart B",
    "39:Let B rejoin the chain",
    "47:crash C",
    "52:heal A B",
    "55:Query B",
    "56:Send the update paid (A′) to A",
    "59:Query B",
    "60:crash B",
    "63:Query A",
  ];
  const violations = (addressed: boolean) =>
    play("chain-replication/one-update", { parameters: { addressed } }, after)
      .violations()
      .map(({ property }) => property);
  expect(violations(true)).toEqual([]);
  expect(violations(false)).toContain("oneCopy");
});
