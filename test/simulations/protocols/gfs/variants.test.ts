// GFS under settings and faults that its scenarios do not cover.
import { expect, it } from "vitest";
import { play, violated } from "../../faulted-scenario";

it("says why a scenario that writes cannot start when clients append", () => {
  const { stall } = play("gfs/figure-2", { parameters: { mutation: "append" } });
  expect(stall()?.waiting).toBe("The scenario's next request is for Ann, which cannot accept it.");
});

it("reads Ann's record once the stale replica is out of the client's reach too", () => {
  const { run, step } = play("gfs/stale-read", {}, "appended", "crash S1");
  const results = run.worlds.slice(step + 1).map(({ nodes }) => nodes["Bob"]!.state);
  expect(results).toContainEqual(
    expect.objectContaining({
      reader: expect.objectContaining({ reads: 2, result: { from: "S3", chunk: ["Ann"] } }),
    }),
  );
});

it("holds a write that overtakes another, and then applies and acknowledges both in order", () => {
  const { run, step, stateOf } = play("gfs/overtaken", {}, "overtaken");
  expect(run.worlds[step]!.nodes["S3"]!.state).toMatchObject({ chunk: [], serial: 0, held: [{ serial: 2 }] });
  expect(stateOf("S3")).toMatchObject({ chunk: ["Bob"], serial: 2 });
  expect(stateOf("S3")).not.toHaveProperty("held");
  expect([stateOf("Ann"), stateOf("Bob")]).toMatchObject([{ offset: 0 }, { offset: 0 }]);
});

it("gives up on a write that was lost, and applies the one that it held", () => {
  const { run, stateOf } = play("gfs/overtaken", {}, "overtaken", "drop S1 S3 Apply");
  expect(stateOf("S3")).toMatchObject({ chunk: ["Bob"], serial: 2 });
  expect([stateOf("Ann"), stateOf("Bob")]).toMatchObject([{ offset: null }, { offset: 0 }]);
  expect(violated(run)).toEqual([]);
});

it.each([
  [[], ["Ann", "Ann"]],
  [["leaseExpiry"], ["Ann", "Bob"]],
])("with a silent primary and the rules %j off, Ann and Bob read the records of %j", (off, writers) => {
  const { stateOf } = play("gfs/silent-primary", { off });
  expect([stateOf("Ann"), stateOf("Bob")]).toMatchObject(
    writers.map((writer) => ({ reader: { result: { chunk: [writer] } } })),
  );
});
