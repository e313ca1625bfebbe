// A reply cites a step of its run as it cites a sentence of the paper: `{{step 7}}`, or `{{steps 7–9}}`.
import type { Inline } from "./reply-inlines";

export interface CitedSteps {
  /** Counted from 1. */
  readonly first: number;
  readonly last: number;
}

export const stepsText = ({ first, last }: CitedSteps): string =>
  first === last ? `step ${first}` : `steps ${first}–${last}`;

const range = /(\d{1,6})(?: ?(?:[–—-]|to) ?(\d{1,6}))?/g;
const citation = new RegExp(
  String.raw`^steps? ?${range.source}(?:(?:[,;]|,? and) ?(?:steps? )?${range.source})*\.?$`,
  "i",
);

/** Returns the steps that evidence cites. There are none if it quotes the paper. */
export function citedSteps(evidence: string): readonly CitedSteps[] {
  if (!citation.test(evidence)) return [];
  return [...evidence.matchAll(range)].map(([, first, last = first]) => ({
    first: Number(first),
    last: Math.max(Number(first), Number(last)),
  }));
}

export const stepsCitedIn = (reply: {
  readonly blocks: readonly { readonly inlines: readonly Inline[] }[];
}): readonly CitedSteps[] =>
  reply.blocks.flatMap(({ inlines }) =>
    inlines.flatMap(({ kind, text }) => (kind === "evidence" ? citedSteps(text) : [])),
  );
