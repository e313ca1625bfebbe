// Divides a line of a reply into claims, each with the evidence that the model offers for it.
import type { Inline } from "./reply-inlines";

/** A stretch of a paragraph, and the evidence that is offered for it. Without any, it is the model's own reasoning. */
export interface Claim {
  readonly inlines: readonly Inline[];
  readonly evidence: readonly string[];
}

/** Divides a paragraph. Evidence covers the words before it, back to their clause's start or to other evidence. */
export function claimsIn(inlines: readonly Inline[]): readonly Claim[] {
  const claims: Claim[] = [];
  let words: Inline[] = [];
  for (const inline of inlines) {
    const last = claims.at(-1);
    if (inline.kind !== "evidence") words.push(inline);
    else if (last && words.length === 0) claims.splice(-1, 1, { ...last, evidence: [...last.evidence, inline.text] });
    else {
      const [before, covered] = splitAtLastClause(words);
      claims.push({ inlines: before, evidence: [] }, { inlines: covered, evidence: [inline.text] });
      words = [];
    }
  }
  return [...claims, { inlines: words, evidence: [] }].filter((each) => each.inlines.length + each.evidence.length > 0);
}

/**
 * A bare comma or "and" is no boundary, because it may join the items of a list. Outside ASCII, no space need follow a
 * full stop.
 */
const earlierClauses =
  /^.*(?:(?:[.?!;:][”’")]?|, (?:so|but|while|whereas|since|as)|,? because) |(?![.?!])[\p{STerm}；：][”」』）]* ?)/su;

function splitAtLastClause(inlines: readonly Inline[]): readonly [readonly Inline[], readonly Inline[]] {
  for (const [at, { kind, text }] of [...inlines.entries()].toReversed()) {
    const words = kind !== "text" ? "" : at === inlines.length - 1 ? text.replace(/[\s\p{Term}”」』）]+$/u, "") : text;
    const head = (earlierClauses.exec(words) ?? (at === 0 ? /^[\s,.;:，、]+/.exec(words) : undefined))?.[0];
    if (head !== undefined)
      return [
        [...inlines.slice(0, at), { kind, text: head }],
        [{ kind, text: text.slice(head.length) }, ...inlines.slice(at + 1)],
      ];
  }
  return [[], inlines];
}
