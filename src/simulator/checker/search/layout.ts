// Assigns each field of a state a range of bits. A field is a small integer (the id of an interned value), so a state
// with a dozen fields fits in two or three words, which are fast to hash and compare and cheap to store by the million.
import { fieldSalt } from "./hash";

/** The maximum width of a field, which keeps ids and masks non-negative. */
const bitsMax = 30;

export class BitLayout {
  /** Each field's offset from the low end of its word, and its mask after shifting down. */
  readonly shift: Int32Array;
  readonly mask: Int32Array;
  /** Words per state, at least two. */
  readonly words: number;
  /** Each field's multiplier in a state's checksum. */
  readonly salt: Int32Array;
  readonly #allFields: Int32Array;

  /** `bits` gives each field's width, and `word` the word that holds it. */
  constructor(
    readonly bits: Int32Array,
    readonly word: Int32Array,
  ) {
    const used: number[] = [];
    this.shift = word.map((at, field) => {
      const shift = used[at] ?? 0;
      used[at] = shift + (bits[field] as number);
      return shift;
    });
    this.mask = bits.map((width) => (1 << width) - 1);
    this.words = Math.max(2, used.length);
    this.salt = word.map((_, field) => fieldSalt(field));
    this.#allFields = word.map((_, field) => field);
  }

  /** Returns a layout of at least `wordsMin` words with room for the given number of ids in each field. */
  static forSizes(sizes: readonly number[], wordsMin: number): BitLayout {
    const bits = Int32Array.from(sizes, bitsFor);
    const tight = assignWords(bits, wordsMin, (freeBits, width) => freeBits.findIndex((free) => free >= width));
    // Use as many words as the tight packing needs, but fill them evenly, to postpone the next change of layout.
    const even = assignWords(bits, tight.freeBits.length, (freeBits) => freeBits.indexOf(Math.max(...freeBits)));
    const { word, freeBits } = even.freeBits.some((free) => free < 0) ? tight : even;
    freeBits.forEach((free, at) =>
      distributeFreeBits(
        free,
        sizes,
        bits,
        [...word.keys()].filter((field) => word[field] === at),
      ),
    );
    return new BitLayout(bits, word);
  }

  fitsSizes(sizes: ArrayLike<number>): boolean {
    return this.bits.every((width, field) => (sizes[field] as number) <= 2 ** width);
  }

  /** Whether every id fits in its field. */
  fitsIds(ids: Int32Array): boolean {
    for (let field = 0; field < ids.length; field++)
      if ((ids[field] as number) > (this.mask[field] as number)) return false;
    return true;
  }

  /** Returns a state-sized mask that covers the given fields. */
  maskOf(fields: Iterable<number>): Int32Array {
    const masks = new Int32Array(this.words);
    for (const field of fields) {
      const word = this.word[field] as number;
      masks[word] = (masks[word] as number) | ((this.mask[field] as number) << (this.shift[field] as number));
    }
    return masks;
  }

  pack(ids: Int32Array, to: Int32Array, at: number): void {
    for (let word = 0; word < this.words; word++) to[at + word] = 0;
    for (let field = 0; field < this.word.length; field++) {
      const offset = at + (this.word[field] as number);
      to[offset] = (to[offset] as number) | ((ids[field] as number) << (this.shift[field] as number));
    }
  }

  /** Writes the ids of the given fields, by default all, into `ids`. */
  unpack(from: Int32Array, at: number, ids: Int32Array, fields = this.#allFields): void {
    const { word, shift, mask } = this;
    for (let next = 0; next < fields.length; next++) {
      const field = fields[next] as number;
      ids[field] =
        ((from[at + (word[field] as number)] as number) >>> (shift[field] as number)) & (mask[field] as number);
    }
  }

  /** Returns the checksum: the sum of each id times its field's salt. It does not depend on the layout. */
  checksum(from: Int32Array, at: number): number {
    const { word, shift, mask, salt } = this;
    let sum = 0;
    for (let field = 0; field < word.length; field++) {
      const id =
        ((from[at + (word[field] as number)] as number) >>> (shift[field] as number)) & (mask[field] as number);
      sum = (sum + Math.imul(id, salt[field] as number)) | 0;
    }
    return sum;
  }

  /** Re-encodes a state, a masked state or the difference of two states from the `old` layout. */
  reencode(old: BitLayout, from: Int32Array, at: number, to: Int32Array, start: number): void {
    for (let word = 0; word < this.words; word++) to[start + word] = 0;
    for (let field = 0; field < this.word.length; field++) {
      const id =
        ((from[at + (old.word[field] as number)] as number) >>> (old.shift[field] as number)) &
        (old.mask[field] as number);
      const offset = start + (this.word[field] as number);
      to[offset] = (to[offset] as number) | (id << (this.shift[field] as number));
    }
  }
}

/** Assigns fields to words, widest first. Returns each field's word and each word's free bits. */
function assignWords(
  bits: Int32Array,
  words: number,
  choose: (freeBits: readonly number[], width: number) => number,
): { readonly word: Int32Array; readonly freeBits: number[] } {
  const word = new Int32Array(bits.length);
  const freeBits = Array.from({ length: words }, () => 32);
  for (const field of [...bits.keys()].sort((a, b) => (bits[b] as number) - (bits[a] as number))) {
    const width = bits[field] as number;
    const chosen = choose(freeBits, width);
    const at = chosen < 0 ? freeBits.push(32) - 1 : chosen;
    word[field] = at;
    freeBits[at] = (freeBits[at] as number) - width;
  }
  return { word, freeBits };
}

/** Returns the number of bits needed to distinguish `size` ids. */
const bitsFor = (size: number): number => 32 - Math.clz32(size - 1);

/** Gives a word's free bits to its fields, fullest first, which postpones the next change of layout. */
function distributeFreeBits(free: number, sizes: readonly number[], bits: Int32Array, fields: readonly number[]): void {
  const fullness = (field: number): number => (sizes[field] as number) / 2 ** (bits[field] as number);
  for (let remaining = free; remaining > 0; remaining--) {
    const growing = fields.filter((field) => (bits[field] as number) < bitsMax);
    if (growing.length === 0) return;
    const fullest = growing.reduce((best, field) => (fullness(field) > fullness(best) ? field : best));
    bits[fullest] = (bits[fullest] as number) + 1;
  }
}
