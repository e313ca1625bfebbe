// A short, deterministic, non-cryptographic hash of a string.

/** Hashes are stored, so the result must never change. Signed arithmetic keeps the loop free of allocations. */
export function hashText(text: string): string {
  let high = 0x811c9dc5 | 0;
  let low = 0x1000193;
  for (let index = 0; index < text.length; index++) {
    const code = text.codePointAt(index) ?? 0;
    if (code > 0xffff) index++;
    high = Math.imul(high ^ code, 0x01000193);
    low = Math.imul(low + code, 0x85ebca6b);
    low ^= low >>> 13;
  }
  return `${(high >>> 0).toString(36)}${(low >>> 0).toString(36)}`;
}
