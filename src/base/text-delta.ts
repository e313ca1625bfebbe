// Delta encoding: stores a text as ranges copied from a base text, and the literal text between them.
import { getOrInsert } from "./maps";

export interface TextDelta {
  /** The text before each copy, and after the last. */
  readonly literals: readonly string[];
  /** For each copy, its start relative to the end of the previous copy. Small numbers compress better. */
  readonly jumps: readonly number[];
  readonly lengths: readonly number[];
}

/** A shorter match costs more as a copy than as a compressed literal. */
const matchMin = 20;

/** Greedily copies the longest match at each position. */
export function encodeDelta(text: string, base: string): TextDelta {
  const starts = new Map<string, number[]>();
  for (let at = 0; at + matchMin <= base.length; at++)
    getOrInsert(starts, base.slice(at, at + matchMin), () => []).push(at);
  const literals = new Array<string>();
  const jumps = new Array<number>();
  const lengths = new Array<number>();
  let at = 0;
  let literalStart = 0;
  let copyEnd = 0;
  while (at < text.length) {
    let start = 0;
    let length = 0;
    for (const candidate of starts.get(text.slice(at, at + matchMin)) ?? []) {
      let matched = matchMin;
      while (at + matched < text.length && text[at + matched] === base[candidate + matched]) matched++;
      if (matched > length) {
        start = candidate;
        length = matched;
      }
    }
    if (length === 0) at++;
    else {
      literals.push(text.slice(literalStart, at));
      jumps.push(start - copyEnd);
      lengths.push(length);
      literalStart = at += length;
      copyEnd = start + length;
    }
  }
  return { literals: [...literals, text.slice(literalStart)], jumps, lengths };
}

export function decodeDelta({ literals, jumps, lengths }: TextDelta, base: string): string {
  let copyEnd = 0;
  const parts = literals.map((literal, index) => {
    const start = copyEnd + (jumps[index] ?? 0);
    copyEnd = start + (lengths[index] ?? 0);
    return literal + base.slice(start, copyEnd);
  });
  return parts.join("");
}
