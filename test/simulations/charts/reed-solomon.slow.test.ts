// Checks our Reed–Solomon code against the npm build of the Rust crate reed-solomon-erasure.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { ReedSolomonErasure } from "@digitaldefiance/reed-solomon-erasure.wasm";
import { assert, integer, nat, property, record } from "fast-check";
import { describe, expect, it } from "vitest";
import { encodeParity, reconstructBlock, reedSolomonCode } from "#simulations/protocols/f4/reed-solomon";

// The package's loader looks for this file in the wrong directory.
const wasm = createRequire(import.meta.url).resolve("@digitaldefiance/reed-solomon-erasure.wasm/wasm");
const library = ReedSolomonErasure.fromBytes(readFileSync(wasm));
const stripe = record({
  data: integer({ min: 1, max: 12 }),
  parity: integer({ min: 1, max: 6 }),
  length: integer({ min: 1, max: 5000 }),
  seed: nat(),
}).map(({ data, parity, length, seed }) => ({
  data,
  parity,
  length,
  blocks: Array.from({ length: data }, (_, block) =>
    Uint8Array.from({ length }, (__, at) => (seed >>> (at % 23)) + at * (block + 1)),
  ),
}));

describe("Reed–Solomon", () => {
  it("computes the same parity as the library, for any number and length of blocks", async () => {
    await assert(
      property(stripe, ({ data, parity, length, blocks }) => {
        const theirs = new Uint8Array(length * (data + parity));
        blocks.forEach((block, index) => theirs.set(block, index * length));
        expect(library.encode(theirs, data, parity)).toBe(ReedSolomonErasure.RESULT_OK);
        expect(encodeParity(reedSolomonCode(data, parity), blocks)).toEqual(
          Array.from({ length: parity }, (_, index) =>
            theirs.slice((data + index) * length, (data + index + 1) * length),
          ),
        );
      }),
      { numRuns: 30 },
    );
  });

  it("reconstructs every block of f4's stripes from any ten of the fourteen", () => {
    const code = reedSolomonCode(10, 4);
    const blocks = Array.from({ length: 10 }, (_, index) => Uint8Array.of(index + 1, 7 * index, 255 - index));
    const all = [...blocks, ...encodeParity(code, blocks)].map((bytes, index) => ({ index, bytes }));
    const ways = Array.from({ length: 2 ** 14 }, (_, way) => all.filter(({ index }) => (way >> index) & 1)).filter(
      ({ length }) => length === 10,
    );
    expect(ways).toHaveLength(1001);
    for (const way of ways)
      for (const { index, bytes } of all)
        if (!way.some((one) => one.index === index)) expect(reconstructBlock(code, way, index)).toEqual(bytes);
  });

  it("throws when given too few blocks", () => {
    expect(() => reconstructBlock(reedSolomonCode(10, 4), [{ index: 3, bytes: Uint8Array.of(1) }], 0)).toThrow(
      "1 blocks do not determine 10.",
    );
  });
});
