// The simulation's blocks hold a few bytes each, which keeps its states small. For the guide's picture, this file
// repeats a run's work on whole photos: it encrypts them, computes their parity and XOR, and decodes from the same
// blocks as the run did.
import { memoize, type Pixels } from "../lab-kit";
import { asPixels, moonPhoto, strangersPhoto, withCipher } from "./photos";
import { encodeParity, reconstructBlock, reedSolomonCode, xor } from "./reed-solomon";
import { type Config, duplicatedBlock, type Volume } from "./state";

/** The part of a configuration that decides what each block holds. */
interface Layout {
  readonly settings: Pick<Config["settings"], "data" | "parity">;
  readonly rules: Pick<Config["rules"], "anyTen">;
}

const sharedLayout = memoize((data: number, parity: number, anyTen: boolean): Layout => ({
  settings: { data, parity },
  rules: { anyTen },
}));

/** A picture is drawn at every step, and the same few results recur, so equal layouts are one object. */
const layoutOf = ({ settings, rules }: Layout): Layout => sharedLayout(settings.data, settings.parity, rules.anyTen);

/** Each photo has a key of its own. */
const keyOf = (volume: Volume, block: number): number => 2 * block + Number(volume === "B");

function plainPhoto(volume: "A" | "B", block: number): Uint8Array {
  if (volume === "B") return strangersPhoto(3 * block);
  return block === 0 ? moonPhoto() : strangersPhoto(block);
}

/** Returns the data block whose photo a block holds, or undefined if it holds parity. */
function originalOf(block: number, { settings, rules }: Layout): number | undefined {
  if (!rules.anyTen) return duplicatedBlock(block, settings);
  return block < settings.data ? block : undefined;
}

const codeOf = ({ settings }: Layout) => reedSolomonCode(settings.data, settings.parity);

/** Returns the bytes on a block's disk. */
export const storedBytes = (volume: Volume, block: number, config: Layout): Uint8Array =>
  encodedBytes(volume, block, layoutOf(config));

const encodedBytes = memoize((volume: Volume, block: number, config: Layout): Uint8Array => {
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
  return decrypted(stored, keyOf(volume, original));
}

const decrypted = memoize(withCipher);

/** The blocks of one volume that a read has used: its first block alone, or enough others to decode that. */
export interface Source {
  readonly volume: Volume;
  readonly blocks: readonly number[];
}

function firstBlockFrom({ volume, blocks }: Source, config: Layout): Uint8Array {
  const copy = blocks.find((block) => originalOf(block, config) === 0);
  if (copy !== undefined) return storedBytes(volume, copy, config);
  const others = blocks.map((index) => ({ index, bytes: storedBytes(volume, index, config) }));
  return reconstructBlock(codeOf(config), others, 0);
}

const subjects = { A: "the moon", B: "a balloon", "A⊕B": "noise" } as const;

/** The sources come as JSON, because equal lists are not the same object. */
const recoveredBytes = memoize((volume: Volume, sources: string, layout: Layout): Uint8Array => {
  const sealed = (JSON.parse(sources) as readonly Source[]).map((source) => firstBlockFrom(source, layout)).reduce(xor);
  return volume === "A⊕B" ? sealed : withCipher(sealed, keyOf(volume, 0));
});

/** XORs what the sources yield, and decrypts the result as the first block of `volume`. */
export const recoveredPhoto = (volume: Volume, sources: readonly Source[], config: Config): Pixels =>
  asPixels(recoveredBytes(volume, JSON.stringify(sources), layoutOf(config)), subjects[volume]);
