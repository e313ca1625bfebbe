// The GPT-2 tokenizer. It is a separate bundle, because its vocabulary of 50,257 tokens is larger than any of our
// pages.
import { decode, encode } from "gpt-tokenizer/encoding/r50k_base";
import type { TokenChunk } from "#simulator/lab-kit/charts/study-picture";

export function splitIntoTokens(text: string): readonly TokenChunk[] {
  const chunks: TokenChunk[] = [];
  let pending: number[] = [];
  const flush = (): void => {
    if (pending.length > 0) chunks.push({ text: decode(pending), tokens: pending.length });
    pending = [];
  };
  // Treat special-token markers as ordinary text.
  for (const token of encode(text, { disallowedSpecial: new Set() })) {
    pending.push(token);
    // A token can end inside a character, which cannot be decoded until its last byte arrives.
    if (!decode(pending).includes("\uFFFD")) flush();
  }
  flush();
  return chunks;
}
