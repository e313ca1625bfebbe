// Narration as data: a sentence is a list of typed fragments, so that a mention of a node, a term or a value can be
// highlighted, linked and spoken, and no view has to parse prose.

export type PhraseFragment =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "node"; readonly node: string }
  /** A term from the paper, such as a message's name. The user may choose to display it under another name. */
  | { readonly kind: "term"; readonly term: string }
  /**
   * A value. Values with the same `tint` key, such as all mentions of one ballot, are coloured and highlighted
   * together.
   */
  | { readonly kind: "value"; readonly text: string; readonly tint?: string }
  | { readonly kind: "rule"; readonly rule: string };

export type Phrase = readonly PhraseFragment[];

/** Why a handler did what it did: the rule that decided, the section of the paper, and the sentence with its values. */
export interface Explanation {
  readonly rule?: string;
  readonly section: string;
  readonly phrase: Phrase;
  /** The phrase describes the whole step, in place of the protocol's own narration. */
  readonly replacesNarration?: true;
}

export const nodeRef = (id: string): PhraseFragment => ({ kind: "node", node: id });
export const termRef = (name: string): PhraseFragment => ({ kind: "term", term: name });
export const ruleRef = (id: string): PhraseFragment => ({ kind: "rule", rule: id });
export const valueRef = (text: string | number, tint?: string): PhraseFragment =>
  tint === undefined ? { kind: "value", text: String(text) } : { kind: "value", text: String(text), tint };

/** A template tag that builds a phrase. Strings and numbers become text, and nested phrases are flattened. */
export function phrase(
  strings: TemplateStringsArray,
  ...parts: readonly (PhraseFragment | Phrase | string | number)[]
): Phrase {
  const fragments: PhraseFragment[] = [];
  const push = (part: PhraseFragment | Phrase | string | number): void => {
    if (typeof part === "string" || typeof part === "number") {
      if (part !== "") fragments.push({ kind: "text", text: String(part) });
    } else if ("kind" in part) fragments.push(part);
    else part.forEach(push);
  };
  strings.forEach((text, index) => {
    push(text);
    const part = parts[index];
    if (part !== undefined) push(part);
  });
  return fragments;
}

/** Joins items as in prose: "B", "B and C", "B, C and D". */
export function listPhrase(parts: readonly (PhraseFragment | Phrase | string)[]): Phrase {
  return parts.flatMap((part, index): Phrase => {
    if (index === 0) return phrase`${part}`;
    return index === parts.length - 1 ? phrase` and ${part}` : phrase`, ${part}`;
  });
}

/** Lists nodes as "A, B and C", or "nobody" if there are none. */
export const nodeList = (ids: readonly string[]): Phrase =>
  ids.length === 0 ? phrase`nobody` : listPhrase(ids.map(nodeRef));

/** Renders a phrase as plain text. `displayName` maps each node, term and rule id to its text. */
export function phraseToText(fragments: Phrase, displayName: (name: string) => string = (name) => name): string {
  return fragments
    .map((part) => {
      switch (part.kind) {
        case "text":
          return part.text;
        case "node":
          return displayName(part.node);
        case "term":
          return displayName(part.term);
        case "value":
          return part.text;
        case "rule":
          return displayName(part.rule);
      }
    })
    .join("");
}
