// A systematic Reed–Solomon code over GF(256), with the polynomial x⁸ + x⁴ + x³ + x² + 1. The generator is a
// Vandermonde matrix normalised so that its top square is the identity, which matches Backblaze's JavaReedSolomon,
// klauspost/reedsolomon and the Rust crate reed-solomon-erasure.
import { memoize } from "../lab-kit";

export interface ReedSolomonCode {
  readonly data: number;
  readonly parity: number;
  /** The generator matrix: `rows[i][j]` is the coefficient of data block j in block i. */
  readonly rows: readonly Uint8Array[];
}

interface Block {
  /** The zero-based position in the stripe. Parity blocks follow the data blocks. */
  readonly index: number;
  readonly bytes: Uint8Array;
}

const logarithm = new Uint8Array(256);
const power = new Uint8Array(510);
for (let exponent = 0, value = 1; exponent < 255; exponent++) {
  power[exponent] = power[exponent + 255] = value;
  logarithm[value] = exponent;
  value = (value << 1) ^ (value & 0x80 ? 0x11d : 0);
}

const byteAt = (bytes: Uint8Array, index: number): number => bytes[index] as number;
const gfMultiply = (a: number, b: number): number =>
  a === 0 || b === 0 ? 0 : byteAt(power, byteAt(logarithm, a) + byteAt(logarithm, b));
const inverse = (a: number): number => byteAt(power, 255 - byteAt(logarithm, a));

/** Returns the code for a stripe of at most 256 blocks. */
export const reedSolomonCode = memoize((data: number, parity: number): ReedSolomonCode => {
  const powers = Array.from({ length: data + parity }, (_, row) =>
    Uint8Array.from({ length: data }, (__, column) =>
      column === 0 ? 1 : row === 0 ? 0 : byteAt(power, (byteAt(logarithm, row) * column) % 255),
    ),
  );
  const upper = invertMatrix(powers.slice(0, data));
  return { data, parity, rows: powers.map((row) => linearCombination(row, upper)) };
});

/** Returns the linear combination of `rows` with the given coefficients. */
function linearCombination(coefficients: Uint8Array, rows: readonly Uint8Array[]): Uint8Array {
  const sum = new Uint8Array(rows[0]?.length ?? 0);
  rows.forEach((row, index) => {
    const coefficient = byteAt(coefficients, index);
    if (coefficient === 0) return;
    // The multiplication is inlined, because calls in a user's copy of this file are counted and limited.
    const shift = byteAt(logarithm, coefficient);
    for (let column = 0; column < sum.length; column++) {
      const byte = row[column] as number;
      if (byte !== 0) sum[column] = (sum[column] as number) ^ (power[shift + (logarithm[byte] as number)] as number);
    }
  });
  return sum;
}

/** Gauss–Jordan inversion. Throws on a singular matrix, which any `data` distinct rows of a code never are. */
function invertMatrix(matrix: readonly Uint8Array[]): readonly Uint8Array[] {
  const size = matrix.length;
  const left = matrix.map((row) => row.slice());
  const right: Uint8Array[] = matrix.map((_, row) =>
    Uint8Array.from({ length: size }, (__, column) => (row === column ? 1 : 0)),
  );
  const both: readonly Uint8Array[][] = [left, right];
  for (let pivot = 0; pivot < size; pivot++) {
    const found = left.findIndex((row, index) => index >= pivot && row[pivot] !== 0);
    if (found < 0) throw new Error("These rows do not determine the data.");
    for (const rows of both) [rows[pivot], rows[found]] = [rows[found] as Uint8Array, rows[pivot] as Uint8Array];
    const scale = inverse(byteAt(left[pivot] as Uint8Array, pivot));
    for (const rows of both) rows[pivot] = (rows[pivot] as Uint8Array).map((value) => gfMultiply(value, scale));
    for (let row = 0; row < size; row++) {
      const share = byteAt(left[row] as Uint8Array, pivot);
      if (row === pivot || share === 0) continue;
      for (const rows of both)
        rows[row] = (rows[row] as Uint8Array).map(
          (value, column) => value ^ gfMultiply(share, byteAt(rows[pivot] as Uint8Array, column)),
        );
    }
  }
  return right;
}

/** Reconstructs a block, or a range of it, from the same range of `data` other blocks. Throws if there are fewer. */
export function reconstructBlock(
  { data, rows }: ReedSolomonCode,
  others: readonly Block[],
  missingIndex: number,
): Uint8Array {
  const used = others.slice(0, data);
  if (used.length < data) throw new Error(`${used.length} blocks do not determine ${data}.`);
  const coefficients = linearCombination(
    rows[missingIndex] as Uint8Array,
    invertMatrix(used.map(({ index }) => rows[index] as Uint8Array)),
  );
  return linearCombination(
    coefficients,
    used.map(({ bytes }) => bytes),
  );
}

export function xor(a: Uint8Array, b: Uint8Array): Uint8Array {
  const sum = new Uint8Array(a.length);
  for (let index = 0; index < sum.length; index++) sum[index] = (a[index] as number) ^ (b[index] as number);
  return sum;
}

// A fast encoder, which computes four parity blocks at once, at one table lookup per data byte.

/**
 * Lookup tables per code, indexed by group of four parity rows, data block and byte value. Each word packs the four
 * products.
 */
const productsOf = memoize((code: ReedSolomonCode): readonly (readonly Int32Array[])[] => {
  const parity = code.rows.slice(code.data);
  return Array.from({ length: Math.ceil(parity.length / 4) }, (_, four) =>
    Array.from({ length: code.data }, (__, column) =>
      Int32Array.from({ length: 256 }, (___, byte) =>
        parity
          .slice(4 * four, 4 * four + 4)
          .reduce((word, row, index) => word | (gfMultiply(row[column] as number, byte) << (8 * index)), 0),
      ),
    ),
  );
});

/** The number of words processed at a time, small enough for the sums to stay in the CPU cache. */
const wordsPerSlice = 1024;
const zeroTable = new Int32Array(256);

/** Returns the parity blocks for data blocks of equal length. */
export function encodeParity(code: ReedSolomonCode, blocks: readonly Uint8Array[]): readonly Uint8Array[] {
  const length = blocks[0]?.length ?? 0;
  const wordCount = Math.ceil(length / 4);
  const data = blocks.map((block) => asWords(block, wordCount));
  const sums = new Int32Array(4 * Math.min(wordsPerSlice, wordCount));
  const parityBlocks = productsOf(code).flatMap((tables) => {
    const parity = [0, 1, 2, 3].map(() => new Int32Array(wordCount)) as [
      Int32Array,
      Int32Array,
      Int32Array,
      Int32Array,
    ];
    for (let from = 0; from < wordCount; from += wordsPerSlice) {
      const to = Math.min(from + wordsPerSlice, wordCount);
      sums.fill(0);
      for (let block = 0; block < data.length; block += 2) {
        const first = data[block] as Int32Array;
        addProducts(
          sums,
          from,
          to,
          first,
          tables[block] as Int32Array,
          data[block + 1] ?? first,
          tables[block + 1] ?? zeroTable,
        );
      }
      unpackSums(sums, from, to, ...parity);
    }
    return parity;
  });
  return parityBlocks.slice(0, code.parity).map(({ buffer }) => new Uint8Array(buffer, 0, length));
}

/** Views a block as words, copying it only if it is not word-aligned. */
function asWords(block: Uint8Array, wordCount: number): Int32Array {
  if (block.byteOffset % 4 === 0 && block.length === 4 * wordCount)
    return new Int32Array(block.buffer, block.byteOffset, wordCount);
  const copy = new Uint8Array(4 * wordCount);
  copy.set(block);
  return new Int32Array(copy.buffer);
}

/** Reserved for Int32Array, so that the element access in the hot loops stays monomorphic. */
const wordAt = (words: Int32Array, index: number): number => words[index] as number;

/** Accumulates the products of two data blocks. `sums` has one word for each byte of a block. */
function addProducts(
  sums: Int32Array,
  from: number,
  to: number,
  a: Int32Array,
  ofA: Int32Array,
  b: Int32Array,
  ofB: Int32Array,
): void {
  for (let index = from, sum = 0; index < to; index++, sum += 4) {
    const one = wordAt(a, index);
    const other = wordAt(b, index);
    sums[sum] = wordAt(sums, sum) ^ wordAt(ofA, one & 255) ^ wordAt(ofB, other & 255);
    sums[sum + 1] = wordAt(sums, sum + 1) ^ wordAt(ofA, (one >>> 8) & 255) ^ wordAt(ofB, (other >>> 8) & 255);
    sums[sum + 2] = wordAt(sums, sum + 2) ^ wordAt(ofA, (one >>> 16) & 255) ^ wordAt(ofB, (other >>> 16) & 255);
    sums[sum + 3] = wordAt(sums, sum + 3) ^ wordAt(ofA, one >>> 24) ^ wordAt(ofB, other >>> 24);
  }
}

/** Transposes the packed sums into the four parity blocks. */
function unpackSums(
  sums: Int32Array,
  from: number,
  to: number,
  p: Int32Array,
  q: Int32Array,
  r: Int32Array,
  s: Int32Array,
): void {
  for (let index = from, sum = 0; index < to; index++, sum += 4) {
    const a = wordAt(sums, sum);
    const b = wordAt(sums, sum + 1);
    const c = wordAt(sums, sum + 2);
    const d = wordAt(sums, sum + 3);
    p[index] = (a & 255) | ((b & 255) << 8) | ((c & 255) << 16) | (d << 24);
    q[index] = ((a >>> 8) & 255) | (b & 0xff00) | ((c & 0xff00) << 8) | ((d & 0xff00) << 16);
    r[index] = ((a >>> 16) & 255) | ((b >>> 8) & 0xff00) | (c & 0xff0000) | ((d & 0xff0000) << 8);
    s[index] = (a >>> 24) | ((b >>> 16) & 0xff00) | ((c >>> 8) & 0xff0000) | (d & 0xff000000);
  }
}
