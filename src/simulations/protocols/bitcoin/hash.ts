// A small proof-of-work, from which the picture gets each block's hash. The nodes know a block only by its id.
import type { Block, Chain } from "./state";

const DIGITS = 4;
/** A hash below this begins with two zeros, which takes 256 tries on average. */
const TARGET = 0x100;

const mix = (hash: number, value: number): number => {
  const product = Math.imul(hash ^ value, 0x9e37_79b1);
  return product ^ (product >>> 15);
};

export const meetsTarget = (hash: number): boolean => hash < TARGET;
export const formatHash = (hash: number): string => hash.toString(16).padStart(DIGITS, "0");

export function hashOf(parent: number, { id, pays }: Block, nonce: number): number {
  const contents = Array.from(`${id} ${pays}`, (character) => character.charCodeAt(0)).reduce(mix, parent);
  return mix(mix(contents, nonce), 0) >>> (32 - 4 * DIGITS);
}

/** Tries one nonce after another. A block without proof-of-work has taken the first that misses the target. */
export function findNonce(parent: number, block: Block): number {
  for (let nonce = 0; ; nonce++) if (meetsTarget(hashOf(parent, block, nonce)) === block.hasWork) return nonce;
}

/** Returns the hash of a chain's last block, which depends on every block before it. */
export const hashOfTip = (chain: Chain): string =>
  formatHash(chain.reduce((parent, block) => hashOf(parent, block, findNonce(parent, block)), 0));
