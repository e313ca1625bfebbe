// Encodes random bytes as an id that is safe in file names, headings and URLs.

const alphabet = "abcdefghijklmnopqrstuvwxyz234567";

/** Each character carries 5 random bits. */
export const idFromBytes = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => alphabet.charAt(byte % alphabet.length)).join("");
