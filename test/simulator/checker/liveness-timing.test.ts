// How a liveness search treats timeouts and faults, in models that are written as tables of transitions.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { packModel } from "#simulator/checker/encoding/pack-model";
import type { StepTiming } from "#simulator/checker/encoding/packed";
import { searchLiveness } from "#simulator/checker/liveness/search-liveness";

type Table = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Checks that every run from "start" reaches "goal". A "crash" need not happen, and an "ask" is a request. */
function search(
  table: Table,
  timing: (state: string, action: string) => StepTiming = () => "timely",
  prematureStates = Infinity,
) {
  const packed = packModel({
    init: { at: "start" },
    enabled: ({ at }) => Object.keys(table[at] ?? {}),
    next: ({ at }, action: string) => ({ at: table[at]![action]! }),
    properties: [{ id: "goal", title: "Goal", kind: "reachable", holds: ({ at }: { at: string }) => at === "goal" }],
  });
  const result = runToEnd(
    searchLiveness(
      {
        ...packed,
        timing: (ids, { action }) => timing(packed.state(ids).at, action),
        fairnessKey: ({ action }) => (action === "crash" ? undefined : action),
        isRequest: ({ action }) => action === "ask",
      },
      { statesMax: 100, bytesMax: 2 ** 16 },
      { prematureStates },
    ),
  );
  const { noWayOut, endless } = result.goals[0]!;
  return { ...result, deadEnd: noWayOut?.map(({ action }) => action), loop: endless?.loop.map(({ action }) => action) };
}

const early = (_: string, action: string): StepTiming => (action === "timeout" ? "premature" : "timely");

it("allows no premature timeout in a loop", () => {
  const retries = { start: { timeout: "retry", reply: "goal" }, retry: { timeout: "start", wait: "start" } };
  expect([search(retries).loop !== undefined, search(retries, early).loop]).toEqual([true, undefined]);
});

it("says how many premature timeouts it covered, and finds a dead end behind them", () => {
  const table = {
    start: { timeout: "one", reply: "goal" },
    one: { timeout: "two", reply: "goal" },
    two: { timeout: "three", reply: "goal" },
    three: { timeout: "stuck", reply: "goal" },
  };
  expect(search(table, early, 1)).toMatchObject({ prematureMax: 1, deadEnd: undefined });
  const all = search(table, early);
  expect([all.prematureMax, all.deadEnd?.length, all.bytes > 0]).toEqual([undefined, 4, true]);
});

it("lets fixed timeouts expire together for ever", () => {
  const split = { start: { a: "half", b: "goal" }, half: { b: "tie", reply: "goal" }, tie: { reset: "start" } };
  const timing = (state: string, action: string): StepTiming =>
    state === "start" ? "fixed timeout" : early(state, action === "b" ? "timeout" : action);
  expect(search(split, timing).loop).toEqual(["a", "b", "reset"]);
});

it("prefers the dead end with the fewest requests, and then with the latest fault", () => {
  expect(search({ start: { ask: "x", send: "y", reply: "goal" } })).toMatchObject({ deadEnd: ["send"], depth: 2 });
  const crashes = {
    start: { crash: "down", send: "sent" },
    down: { send: "x", restart: "start" },
    sent: { crash: "y", reply: "goal" },
  };
  expect(search(crashes).deadEnd).toEqual(["send", "crash"]);
});
