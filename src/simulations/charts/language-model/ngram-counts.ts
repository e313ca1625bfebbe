// Counts n-grams of up to `order` words. Each is stored as a (prefix id, last word) pair in an open-addressing hash
// table. Most long n-grams occur once, as do all their extensions, so the table records only where such an n-gram ended
// in the text. A non-negative id is therefore a table entry, and a negative id is a singleton that ends at offset
// `~id`.

/**
 * The fields of an entry: prefix, last word, count, and the number of distinct followers or, for a singleton, its end
 * offset.
 */
const fieldsPerEntry = 4;
const maxLoadFactor = 0.7;
/** Separates texts in `#text`. */
const separator = -1;

/** The empty sequence, which is the root prefix. */
export const emptyNgram = 0;

interface Successors {
  readonly first: Int32Array;
  readonly entries: Int32Array;
}

export class NgramCounts {
  /** The number of distinct n-grams. */
  distinct = 0;
  /** The number of n-gram occurrences. */
  counted = 0;
  #text = new Int32Array(256);
  #length = 0;
  #entries = new Int32Array(fieldsPerEntry * 256);
  #size = 1;
  /** Hash slots that hold entry ids. 0 marks a free slot, since the empty sequence is never looked up. */
  #slots = new Int32Array(512);

  #successors: Successors | undefined;

  constructor(readonly order: number) {}

  /** Returns a sequence's count, which for the empty sequence is the number of words. */
  count(sequence: number): number {
    return sequence < 0 ? 1 : (this.#entries[fieldsPerEntry * sequence + 2] as number);
  }

  /** Returns the number of distinct words that followed the sequence. */
  followerCount(sequence: number): number {
    if (this.#isSingleton(sequence)) return this.#text[this.#nextOf(sequence)] === separator ? 0 : 1;
    return this.#entries[fieldsPerEntry * sequence + 3] as number;
  }

  /** Returns the sequence extended by one word, or undefined if that never occurred. */
  extend(sequence: number, word: number): number | undefined {
    if (!this.#isSingleton(sequence)) return this.#slots[this.#slotOf(sequence, word)] || undefined;
    const next = this.#nextOf(sequence);
    return this.#text[next] === word ? ~next : undefined;
  }

  /** Calls back with each word that followed the sequence, and its count. */
  forEachFollower(sequence: number, visit: (word: number, count: number) => void): void {
    if (this.#isSingleton(sequence)) {
      if (this.followerCount(sequence) > 0) visit(this.#text[this.#nextOf(sequence)] as number, 1);
      return;
    }
    const { first, entries } = (this.#successors ??= this.#sortByPrefix());
    for (let at = first[sequence] as number; at < (first[sequence + 1] as number); at++) {
      const entry = fieldsPerEntry * (entries[at] as number);
      visit(this.#entries[entry + 1] as number, this.#entries[entry + 2] as number);
    }
  }

  /** Sorts the entries by prefix with a counting sort. `first` holds the start of each prefix's range. */
  #sortByPrefix(): Successors {
    const first = new Int32Array(this.#size + 1);
    const entries = new Int32Array(this.#size - 1);
    const beginning = (entry: number): number => this.#entries[fieldsPerEntry * entry] as number;
    for (let entry = 1; entry < this.#size; entry++)
      first[beginning(entry) + 1] = (first[beginning(entry) + 1] as number) + 1;
    for (let entry = 0; entry < this.#size; entry++)
      first[entry + 1] = (first[entry + 1] as number) + (first[entry] as number);
    const next = first.slice();
    for (let entry = 1; entry < this.#size; entry++) {
      const index = next[beginning(entry)] as number;
      entries[index] = entry;
      next[beginning(entry)] = index + 1;
    }
    return { first, entries };
  }

  /**
   * Counts the n-grams of a text, given as non-negative word ids. Its last word must occur only at the ends of texts.
   * N-grams do not span texts.
   */
  add(words: ArrayLike<number>): void {
    this.#successors = undefined;
    const start = this.#length;
    this.#length += words.length + 1;
    if (this.#length > this.#text.length) this.#text = growArray(this.#text, this.#length);
    this.#text.set(words, start);
    this.#text[this.#length - 1] = separator;
    // `ends[k]` is the sequence of the last k words. Update the longest first, since each extends the previous value of
    // the next shorter.
    const ends = new Int32Array(this.order + 1);
    for (let position = start; position < this.#length - 1; position++) {
      const maxLength = Math.min(this.order, position - start + 1);
      for (let length = maxLength; length > 0; length--)
        ends[length] = this.#countLonger(ends[length - 1] as number, position);
      this.#addOne(emptyNgram + 2);
      this.counted += maxLength;
    }
  }

  #isSingleton(sequence: number): boolean {
    return sequence < 0 || (sequence !== emptyNgram && this.#entries[fieldsPerEntry * sequence + 2] === 1);
  }

  /** Returns the offset of the word that followed a singleton. */
  #nextOf(sequence: number): number {
    return (sequence < 0 ? ~sequence : (this.#entries[fieldsPerEntry * sequence + 3] as number)) + 1;
  }

  #countLonger(sequence: number, position: number): number {
    // A singleton prefix has only just occurred, so its extension is a singleton too.
    if (this.#isSingleton(sequence)) {
      this.distinct++;
      return ~position;
    }
    const word = this.#text[position] as number;
    const found = this.#slotOf(sequence, word);
    const existing = this.#slots[found] as number;
    if (existing === 0) {
      this.distinct++;
      return this.#insert(found, sequence, word, position);
    }
    if (this.#addOne(fieldsPerEntry * existing + 2) === 2) this.#promote(existing);
    return existing;
  }

  /** Starts counting a former singleton's followers, beginning with the word that followed its first occurrence. */
  #promote(sequence: number): void {
    const next = this.#nextOf(sequence);
    const word = this.#text[next] as number;
    this.#entries[fieldsPerEntry * sequence + 3] = 0;
    if (word !== separator) this.#insert(this.#slotOf(sequence, word), sequence, word, next);
  }

  #insert(found: number, sequence: number, word: number, position: number): number {
    const entry = this.#size++;
    if (fieldsPerEntry * this.#size > this.#entries.length)
      this.#entries = growArray(this.#entries, fieldsPerEntry * this.#size);
    const entries = this.#entries;
    entries[fieldsPerEntry * entry] = sequence;
    entries[fieldsPerEntry * entry + 1] = word;
    entries[fieldsPerEntry * entry + 2] = 1;
    entries[fieldsPerEntry * entry + 3] = position;
    this.#addOne(fieldsPerEntry * sequence + 3);
    this.#slots[found] = entry;
    if (this.#size > maxLoadFactor * this.#slots.length) this.#rehash();
    return entry;
  }

  #addOne(at: number): number {
    return (this.#entries[at] = (this.#entries[at] as number) + 1);
  }

  /** Returns the slot of the extended sequence, or the free slot where it belongs. */
  #slotOf(sequence: number, word: number): number {
    const slots = this.#slots;
    const entries = this.#entries;
    const last = slots.length - 1;
    let slot = hash(sequence, word) & last;
    for (let entry = slots[slot] as number; entry !== 0; entry = slots[slot] as number) {
      if (entries[fieldsPerEntry * entry] === sequence && entries[fieldsPerEntry * entry + 1] === word) break;
      slot = (slot + 1) & last;
    }
    return slot;
  }

  #rehash(): void {
    const entries = this.#entries;
    const slots = new Int32Array(2 * this.#slots.length);
    const last = slots.length - 1;
    for (let entry = 1; entry < this.#size; entry++) {
      let slot = hash(entries[fieldsPerEntry * entry] as number, entries[fieldsPerEntry * entry + 1] as number) & last;
      while (slots[slot] !== 0) slot = (slot + 1) & last;
      slots[slot] = entry;
    }
    this.#slots = slots;
  }
}

function hash(sequence: number, word: number): number {
  const mixed = Math.imul(sequence, 0x9e3779b1) ^ Math.imul(word + 1, 0x85ebca6b);
  return mixed ^ (mixed >>> 15);
}

function growArray(numbers: Int32Array, minLength: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(Math.max(minLength, Math.ceil(1.4 * numbers.length)));
  larger.set(numbers);
  return larger;
}
