// Converts the sentences that a simulation returns into phrases: lists of fragments in which node names are marked.
import { nodeRef, type Phrase, type PhraseFragment, ruleRef, termRef, valueRef } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Sentence } from "../contract/contract";

/** Users' files run without type-checking, so anything but a list of fragments is treated as text. */
export function toPhrase(sentence: Sentence, names: readonly NodeId[] = [], actors: readonly NodeId[] = []): Phrase {
  const isPhrase = Array.isArray(sentence) && sentence.every((part) => typeof part === "object" && part !== null);
  if (!isPhrase) return withNodes(`${sentence}`, names, actors);
  // `phrase` keeps each interpolated string as a fragment, so a node's name is never confused with the word “A”.
  const isNode = (text: string): boolean => names.includes(text) || actors.includes(text);
  return (sentence as Phrase).map((part) =>
    part.kind === "text" && isNode(part.text) ? nodeRef(part.text) : sanitize(part),
  );
}

function sanitize(part: PhraseFragment): PhraseFragment {
  switch (part.kind) {
    case "node":
      return nodeRef(`${part.node}`);
    case "term":
      return termRef(`${part.term}`);
    case "rule":
      return ruleRef(`${part.rule}`);
    case "value":
      return valueRef(part.text, part.tint === undefined ? undefined : `${part.tint}`);
    default:
      return { kind: "text", text: `${part.text}` };
  }
}

/** Marks the node names in a sentence. “A” and “I” are also words, so they count only if they are among the actors. */
function withNodes(text: string, names: readonly NodeId[], actors: readonly NodeId[]): Phrase {
  const parts: PhraseFragment[] = [];
  for (const word of text.split(/([\p{L}\p{N}]+)/u)) {
    const last = parts.at(-1);
    if (actors.includes(word) || (names.includes(word) && !/^[AI]$/.test(word))) parts.push(nodeRef(word));
    else if (last?.kind === "text") parts[parts.length - 1] = { kind: "text", text: last.text + word };
    else if (word !== "") parts.push({ kind: "text", text: word });
  }
  return parts;
}
