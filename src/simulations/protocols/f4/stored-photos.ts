// The simulation's blocks hold a few bytes each, which keeps its states small. For the guide's picture, this file
// repeats a run's work on whole photos: it encrypts them, computes their parity and XOR, and decodes from the same
// blocks as the run did.
import type { Pixels } from "../lab-kit";
import { asPixels, moonPhoto, strangersPhoto, withCipher } from "./photos";
import { encodeParity, reconstructBlock, reedSolomonCode, xor } from "./reed-solomon";
import { type Config, duplicatedBlock, type Volume } from "./state";

/** A picture is drawn at every step, and the same few results recur. */
const cache = new Map<string, Uint8Array>();
const cacheSizeMax = 300;

function cached(key: readonly unknown[], { settings, rules }: Config, compute: () => Uint8Array): Uint8Array {
  const id = JSON.stringify([key, settings.data, settings.parity, rules.anyTen]);
  if (cache.size > cacheSizeMax) cache.clear();
  const bytes = cache.get(id) ?? compute();
  cache.set(id, bytes);
  return bytes;
}

/** Each photo has a key of its own. */
const keyOf = (volume: Volume, block: number): number => 2 * block + Number(volume === "B");

function plainPhoto(volume: "A" | "B", block: number): Uint8Array {
  if (volume === "B") return strangersPhoto(3 * block);
  return block === 0 ? moonPhoto() : strangersPhoto(block);
}

/** Returns the data block whose photo a block holds, or undefined if it holds parity. */
function originalOf(block: number, { settings, rules }: Config): number | undefined {
  if (!rules.anyTen) return duplicatedBlock(block, settings);
  return block < settings.data ? block : undefined;
}

const codeOf = ({ settings }: Config) => reedSolomonCode(settings.data, settings.parity);

/** Returns the bytes on a block's disk. */
export const storedBytes = (volume: Volume, block: number, config: Config): Uint8Array =>
  cached(["stored", volume, block], config, () => {
    if (volume === "A⊕B") return xor(storedBytes("A", block, config), storedBytes("B", block, config));
    const original = originalOf(block, config);
    if (original !== undefined) return withCipher(plainPhoto(volume, original), keyOf(volume, original));
    const data = Array.from({ length: config.settings.data }, (_, at) => storedBytes(volume, at, config));
    return encodeParity(codeOf(config), data)[block - data.length] ?? new Uint8Array();
  });

/** Returns what a block looks like to somebody with the keys. Parity and XORs have no key, and stay as they are. */
export function viewedBytes(volume: Volume, block: number, config: Config): Uint8Array {
  const stored = storedBytes(volume, block, config);
  const original = originalOf(block, config);
  if (volume === "A⊕B" || original === undefined) return stored;
  return cached(["viewed", volume, block], config, () => withCipher(stored, keyOf(volume, original)));
}

/** The blocks of one volume that a read has used: its first block alone, or enough others to decode that. */
export interface Source {
  readonly volume: Volume;
  readonly blocks: readonly number[];
}

function firstBlockFrom({ volume, blocks }: Source, config: Config): Uint8Array {
  const copy = blocks.find((block) => originalOf(block, config) === 0);
  if (copy !== undefined) return storedBytes(volume, copy, config);
  const others = blocks.map((index) => ({ index, bytes: storedBytes(volume, index, config) }));
  return reconstructBlock(codeOf(config), others, 0);
}

const subjects = { A: "the moon", B: "a balloon", "A⊕B": "noise" } as const;

/** XORs what the sources yield, and decrypts the result as the first block of `volume`. */
export function recoveredPhoto(volume: Volume, sources: readonly Source[], config: Config): Pixels {
  const bytes = cached(["recovered", volume, sources], config, () => {
    const sealed = sources.map((source) => firstBlockFrom(source, config)).reduce(xor);
    return volume === "A⊕B" ? sealed : withCipher(sealed, keyOf(volume, 0));
  });
  return asPixels(bytes, subjects[volume]);
}
