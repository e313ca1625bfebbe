// GFS under settings and faults that its scenarios do not cover.
import { expect, it } from "vitest";
import { play } from "../../faulted-scenario";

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
