// Groups a text's tokens into tiles that can be drawn. A token can end inside a character or before its accent, so one
// tile may hold several tokens.
import type { TokenChunk } from "../chart-kit";

/** A character with its combining marks, and any consonants that a Devanagari or Burmese virama joins to it. */
const cluster = /\P{M}(?:[\u094d\u1039]\p{L}|\p{M})*|\p{M}+/gu;

function utf8Length(text: string): number {
  let bytes = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x1_0000 ? 3 : 4;
  }
  return bytes;
}

/**
 * Cuts `text` wherever a token boundary falls between two clusters. `lengths` are the tokens' lengths in bytes, and a
 * length of 0 gives an empty tile.
 */
export function cutIntoTiles(text: string, lengths: readonly number[]): readonly TokenChunk[] {
  const clusters = text.match(cluster) ?? [];
  const tiles: TokenChunk[] = [];
  let next = 0;
  let surplus = 0;
  let tile = { text: "", tokens: 0 };
  for (const length of lengths) {
    tile.tokens++;
    surplus -= length;
    for (let piece; surplus < 0 && (piece = clusters[next++]) !== undefined; surplus += utf8Length(piece))
      tile.text += piece;
    if (surplus > 0) continue;
    tiles.push(tile);
    tile = { text: "", tokens: 0 };
  }
  return tiles;
}

/** Joins each chunk that starts with a combining mark to the chunk before it. */
export function joinAccents(chunks: readonly TokenChunk[]): readonly TokenChunk[] {
  const tiles: TokenChunk[] = [];
  for (const { text, tokens } of chunks) {
    const base = /^\p{M}/u.test(text) ? tiles.pop() : undefined;
    tiles.push({ text: (base?.text ?? "") + text, tokens: (base?.tokens ?? 0) + tokens });
  }
  return tiles;
}

/** Describes how finely a text is cut. */
export function describeCuts(tiles: readonly TokenChunk[]): string {
  const written = tiles.filter(({ text }) => /\p{L}/u.test(text));
  const isMost = (test: (tile: TokenChunk, at: number) => boolean): boolean =>
    written.filter(test).length > 0.6 * written.length;
  const perCharacter = [2, 3].find((count) =>
    written.every(({ text, tokens }) => tokens === count && [...text].length === 1),
  );
  if (perCharacter) return `every character takes ${perCharacter === 2 ? "two" : "three"} tokens`;
  if (isMost(({ tokens }) => tokens > 1)) return "most characters take several tokens";
  const startsWord = (tile: TokenChunk | undefined): boolean => tile === undefined || tile.text.startsWith(" ");
  if (isMost((tile, at) => startsWord(tile) && startsWord(written[at + 1]))) return "most tokens are whole words";
  return written.some(startsWord) ? "words are cut into pieces" : "a token is a few characters at most";
}
