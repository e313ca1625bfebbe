// A stored fingerprint cannot be converted without its file, so a file is matched against every form.
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";

/** Earlier releases hashed most files as UTF-8 text, in which all invalid sequences look alike. */
const decodeBytes = (sample: Uint8Array): string => new TextDecoder("utf-8", { ignoreBOM: true }).decode(sample);

/** Returns today's form first. */
export const fingerprintForms = (bytes: Uint8Array): readonly string[] => [
  fingerprintOfBytes(bytes),
  fingerprintOfBytes(bytes, decodeBytes),
];
