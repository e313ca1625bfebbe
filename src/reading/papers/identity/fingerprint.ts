// Identifies a PDF by its content.
import { hashText } from "../../hash";

/** How many bytes at each end of a file are hashed. A PDF ends with its id and the offsets of all its objects. */
const sampleBytes = 65_536;

/** Not `toString`, which lists a Uint8Array's bytes but decodes a Buffer's. */
const listBytes = (sample: Uint8Array): string => sample.join();

/** Returns the size and a hash, as "SIZE-HASH". Fingerprints are stored, so the result must never change. */
export const fingerprintOfBytes = (bytes: Uint8Array, encode = listBytes): string =>
  `${bytes.length}-${hashText([bytes.subarray(0, sampleBytes), bytes.subarray(-sampleBytes)].map(encode).join())}`;
