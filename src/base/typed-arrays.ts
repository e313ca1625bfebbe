// Growth of typed arrays, which have a fixed length.

/** Returns a copy that is twice as long, padded with zeros. */
export function doubled(words: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(2 * words.length);
  larger.set(words);
  return larger;
}
