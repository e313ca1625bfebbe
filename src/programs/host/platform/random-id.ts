// Generates unguessable, collision-resistant ids for notes and nonces.
import { idFromBytes } from "#programs/wire/id-from-bytes";

export const randomId = (length: number): string => idFromBytes(crypto.getRandomValues(new Uint8Array(length)));
