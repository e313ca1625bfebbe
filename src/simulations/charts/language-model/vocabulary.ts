// Assigns ids to words in order of first appearance. A word is a lower-cased run of letters, digits and apostrophes, or
// a single punctuation mark. Known words are matched in place, without allocating a string.

/**
 * The class of each ASCII code: 0 for a separator, 1 for part of a word, 2 for a word by itself. Above ASCII,
 * everything but punctuation and spaces is a letter.
 */
const characterClasses = Uint8Array.from({ length: 128 }, (_, code) => {
  const character = String.fromCharCode(code);
  return /[a-z0-9']/.test(character) ? 1 : /[.,;:!?]/.test(character) ? 2 : 0;
});
function kindOf(code: number): number {
  if (code < 128) return characterClasses[code] as number;
  const isPunctuation =
    (code < 0xc0 && code !== 0xaa && code !== 0xba) ||
    (code >= 0x2000 && code < 0x2070 && code !== 0x2019) ||
    code === 0x3000;
  return isPunctuation ? 0 : 1;
}

export const isPunctuation = (word: string): boolean => word.length === 1 && kindOf(word.charCodeAt(0)) === 2;

/** The markers before and after each text. */
export const startMarker = 0;
export const endMarker = 1;

/** Adds the start and end markers. */
export const withBoundaryMarkers = (words: Int32Array): Int32Array => Int32Array.of(startMarker, ...words, endMarker);

export class Vocabulary {
  /** The first two are the start and end markers, which never occur within a text. */
  readonly words: string[] = ["", "¶"];
  #slots = new Int32Array(1024);

  /** Converts text to word ids, adding any new words. */
  read(text: string): Int32Array {
    const lowerCase = text.toLowerCase();
    let found = new Int32Array(Math.ceil(lowerCase.length / 4) + 8);
    let size = 0;
    for (let at = 0; at < lowerCase.length;) {
      const kind = kindOf(lowerCase.charCodeAt(at));
      const start = at++;
      if (kind === 0) continue;
      if (kind === 1) while (at < lowerCase.length && kindOf(lowerCase.charCodeAt(at)) === 1) at++;
      if (size === found.length) {
        const larger = new Int32Array(2 * size);
        larger.set(found);
        found = larger;
      }
      found[size++] = this.#idOf(lowerCase, start, at);
    }
    return found.slice(0, size);
  }

  #idOf(text: string, start: number, end: number): number {
    const last = this.#slots.length - 1;
    let slot = hashOf(text, start, end) & last;
    for (let word = this.#slots[slot] as number; word !== 0; word = this.#slots[slot] as number) {
      if (isAt(this.words[word - 1] as string, text, start, end)) return word - 1;
      slot = (slot + 1) & last;
    }
    // Copy the word, because a slice would keep the whole text in memory.
    this.words.push(text.slice(start, end).split("").join(""));
    this.#slots[slot] = this.words.length;
    if (2 * this.words.length > this.#slots.length) this.#rehash();
    return this.words.length - 1;
  }

  #rehash(): void {
    const slots = new Int32Array(4 * this.#slots.length);
    for (const [number, word] of this.words.entries()) {
      if (number <= endMarker) continue;
      let slot = hashOf(word, 0, word.length) & (slots.length - 1);
      while (slots[slot] !== 0) slot = (slot + 1) & (slots.length - 1);
      slots[slot] = number + 1;
    }
    this.#slots = slots;
  }
}

function hashOf(text: string, start: number, end: number): number {
  let hash = 0;
  for (let at = start; at < end; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash ^ (hash >>> 15);
}

function isAt(word: string, text: string, start: number, end: number): boolean {
  if (word.length !== end - start) return false;
  for (let at = 0; at < word.length; at++) if (word.charCodeAt(at) !== text.charCodeAt(start + at)) return false;
  return true;
}
