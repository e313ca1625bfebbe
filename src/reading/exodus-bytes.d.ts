// The part of @exodus/bytes that the decoder uses. src/tsconfig.json says why its own typings are not used.
export function getBOMEncoding(bytes: Uint8Array): string | null;
export function legacyHookDecode(bytes: Uint8Array, fallbackEncoding?: string): string;
