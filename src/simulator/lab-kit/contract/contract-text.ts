/** Text for the user. In a plain string, the names of nodes are highlighted automatically. */
export type Sentence = string | Phrase;

/** A sentence whose nodes, values, terms and rules are marked explicitly. Build one with `phrase`. */
export type Phrase = readonly PhraseFragment[];
export type PhraseFragment =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "node"; readonly node: string }
  | { readonly kind: "term"; readonly term: string }
  | { readonly kind: "value"; readonly text: string; readonly tint?: string }
  | { readonly kind: "rule"; readonly rule: string };

/**
 * A template tag for sentences with marked parts. An interpolated node name is marked automatically.
 * @example phrase`${self} votes for ${valueRef(value, `ballot ${ballot}`)}.`
 */
export declare function phrase(
  strings: TemplateStringsArray,
  ...parts: readonly (PhraseFragment | Phrase | string | number)[]
): Phrase;
/** Marks a node explicitly, which is needed only for one that is not among `nodes.names`. */
export declare function nodeRef(node: string): PhraseFragment;
/** A value, in the colour that `tint` has in the picture. */
export declare function valueRef(text: string | number, tint?: string): PhraseFragment;
/** A term of the paper, which a vocabulary may replace. */
export declare function termRef(term: string): PhraseFragment;
/** The name of one of the `rules`. */
export declare function ruleRef(rule: string): PhraseFragment;
/** Lists nodes as “A, B and C”. */
export declare function nodeList(nodes: readonly string[]): Phrase;
/** Lists marked parts as “a, b and c”. */
export declare function listPhrase(parts: readonly (PhraseFragment | Phrase | string)[]): Phrase;
/** Lists strings as “a, b and c”. */
export declare function joinList(items: readonly string[], conjunction?: "and" | "or"): string;
/** Starts a sentence about some nodes: “A is”, “A and B are”. */
export declare function subjectIs(nodes: readonly string[]): string;
/** Returns a number with its noun: “1 vote”, “2 votes”. */
export declare function formatCount(count: number, noun: string): string;
export declare function upperFirst(text: string): string;
