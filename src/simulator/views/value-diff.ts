// A token-level diff of two values.

interface DiffSegment {
  readonly kind: "same" | "gone" | "new";
  readonly text: string;
}

/** Values with more tokens than this are treated as wholly replaced. */
const TOKENS_MAX = 400;

export function diffValues(old: string, now: string): readonly DiffSegment[] {
  const a = tokenize(old);
  const b = tokenize(now);
  const replaced = mergeAdjacent([
    { kind: "gone", text: old },
    { kind: "new", text: now },
  ]);
  if (a.length > TOKENS_MAX || b.length > TOKENS_MAX) return replaced;
  const common = lcsTable(a, b);
  const segments: DiffSegment[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length || j < b.length) {
    if (i < a.length && j < b.length && a[i] === b[j]) {
      segments.push({ kind: "same", text: a[i] ?? "" });
      i = i + 1;
      j = j + 1;
    } else if (i < a.length && (j === b.length || at(common, i + 1, j) >= at(common, i, j + 1)))
      segments.push({ kind: "gone", text: a[i++] ?? "" });
    else segments.push({ kind: "new", text: b[j++] ?? "" });
  }
  // If only punctuation or spaces match, showing both values whole is easier to read.
  const hasCommonText = segments.some(({ kind, text }) => kind === "same" && /[\p{L}\p{N}]/u.test(text));
  return hasCommonText ? mergeAdjacent(segments) : replaced;
}

const tokenize = (text: string): readonly string[] => text.match(/[\p{L}\p{N}]+|\s+|[^\p{L}\p{N}\s]/gu) ?? [];

type Table = readonly (readonly number[])[];

const at = (table: Table, i: number, j: number): number => table[i]?.[j] ?? 0;

/** Builds the longest-common-subsequence table for all suffixes. */
function lcsTable(a: readonly string[], b: readonly string[]): Table {
  const table: number[][] = Array.from({ length: a.length + 1 }, () => []);
  for (let i = a.length - 1; i >= 0; i--) {
    const row = table[i] ?? [];
    for (let j = b.length - 1; j >= 0; j--)
      row[j] = a[i] === b[j] ? at(table, i + 1, j + 1) + 1 : Math.max(at(table, i + 1, j), row[j + 1] ?? 0);
  }
  return table;
}

/** Merges adjacent pieces of the same kind. */
function mergeAdjacent(segments: readonly DiffSegment[]): readonly DiffSegment[] {
  const out: DiffSegment[] = [];
  for (const segment of segments) {
    const last = out.at(-1);
    if (segment.text === "") continue;
    if (last?.kind === segment.kind) out[out.length - 1] = { kind: last.kind, text: last.text + segment.text };
    else out.push(segment);
  }
  return out;
}
