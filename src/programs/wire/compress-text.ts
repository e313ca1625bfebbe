// Compresses text for a link, as deflate in base64url.
import { decodeUnicode } from "#base/unicode";
import { compress, decompress } from "./compress";

export async function compressText(text: string): Promise<string> {
  const bytes = await compress(new TextEncoder().encode(text), "deflate-raw");
  const binaryText = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return binaryText.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

/**
 * Rejects invalid input. Deflate expands about a thousandfold at most, so limiting the input also limits the output.
 */
export async function decompressText(packed: string): Promise<string> {
  const binaryText = atob(packed.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(binaryText, (letter) => letter.charCodeAt(0));
  return decodeUnicode(await decompress(bytes, "deflate-raw"));
}
