// What Spanner's snapshot invariant makes of a read whose timestamp a wrong clock has put below zero.
import { expect, it } from "vitest";
import { findPhantomVersion } from "#simulations/protocols/spanner/properties";

const judge = (version: number) =>
  findPhantomVersion([
    { type: "call", client: "T1", kind: "read", input: -2 },
    { type: "answer", client: "T1", output: { A: version } },
  ] as never);

it("accepts an empty row, but not a later version", () => {
  expect([judge(0), judge(3)?.at]).toEqual([undefined, 3]);
});
