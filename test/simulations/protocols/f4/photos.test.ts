// The photos in the guide's pictures go through the real cipher, erasure code and XOR.
import { expect, it } from "vitest";
import { moonPhoto } from "#simulations/protocols/f4/photos";
import type { Config } from "#simulations/protocols/f4/state";
import { recoveredPhoto, storedBytes } from "#simulations/protocols/f4/stored-photos";

const config = { settings: { data: 10, parity: 4 }, rules: { anyTen: true } } as Config;
const lastTen = [4, 5, 6, 7, 8, 9, 10, 11, 12, 13];

/** Returns the share of bytes that are the moon's. Noise matches one in 256 by chance. */
const likeness = (bytes: Uint8Array): number =>
  moonPhoto().filter((byte, at) => byte === bytes[at]).length / bytes.length;

it("stores the moon, its parity and its XOR as noise", () => {
  const stored = [storedBytes("A", 0, config), storedBytes("A", 10, config), storedBytes("A⊕B", 0, config)];
  expect(Math.max(...stored.map(likeness))).toBeLessThan(0.01);
});

it("decodes the moon from ten other blocks", () => {
  expect(likeness(recoveredPhoto("A", [{ volume: "A", blocks: lastTen }], config).bytes)).toBe(1);
});

it("recovers the moon from a decoded XOR and its buddy, but not from the XOR alone", () => {
  const xor = { volume: "A⊕B", blocks: lastTen } as const;
  expect(likeness(recoveredPhoto("A", [xor, { volume: "B", blocks: [0] }], config).bytes)).toBe(1);
  expect(likeness(recoveredPhoto("A", [xor], config).bytes)).toBeLessThan(0.01);
});
