// What a reader must know before they take a switch's run for the effect of its sentence.
import type { PaperRule } from "#programs/wire/paper";

const standardCaveats = {
  implied: "This sentence only implies the rule.",
  differs: "The simulation's rule differs from this sentence.",
  opposite: "This sentence describes the protocol without the rule.",
};

/** Without a caveat of its own, a sentence that does not quite state its rule is followed by the rule's statement. */
export const caveatOf = ({ caveat, fit, statement }: PaperRule): string | undefined =>
  caveat ?? (fit && `${standardCaveats[fit]} ${statement}`.trim());
