// Runs of GFS whose verdicts are easy to get wrong.
import { expect, it } from "vitest";
import { drawnBoard } from "../../drawn-board";
import { play, turnAfter, verdictOn } from "../../played-verdict";

it.each([
  ["half", expect.stringMatching(/^violated/)],
  ["double", "holds"],
])("runs the lease of a primary that has crashed by its clock, at %s speed", (speed, verdict) => {
  const run = play("gfs/stale", {}, ["1:crash S1", `2:Run S1's clock at ${speed} speed`]);
  expect(run.last.nodes["S2"]!.state).toMatchObject({ lease: { until: expect.any(Number) } });
  expect(verdictOn(run, "onePrimary")).toEqual(verdict);
});

it("draws leases that overlap in separate lanes, even with every rule on", () => {
  const turn = turnAfter("gfs/stale", ["1:crash S1", "2:Run S1's clock at half speed"]);
  const { marks } = drawnBoard({ ...turn, cursor: turn.run.length });
  const pins = marks.flatMap((mark) => (mark.kind === "plot" ? mark.items : []));
  const rowOf = (id: string) =>
    pins.flatMap((pin) => (pin && pin.kind === "pin" && "id" in pin.mark && pin.mark.id === id ? pin.y : []));
  expect(rowOf("S1 lease")[1]).toBeLessThan(rowOf("S2 lease")[0]!);
});

it("goes on judging the replicas' consistency after a retry", () => {
  expect(verdictOn(play("gfs/duplicate"), "consistent")).toBe("holds");
  expect(verdictOn(play("gfs/concurrent", {}, ["0:crash S3", "1:Let Ann append a record"]), "consistent")).toBe(
    "holds",
  );
});

it("lets a client read from another of the replicas that it has cached", () => {
  const run = play("gfs/concurrent", {}, ["0:Let Bob read the chunk", "5:Let Bob read from S2"]);
  expect(run.last.nodes["Bob"]!.state).toMatchObject({ reader: { result: { from: "S2" } } });
});
