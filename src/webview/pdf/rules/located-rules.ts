// The rules of a paper's simulations, placed in the reader's copy.
import { lacksTitle } from "../../../reading/papers/lacks-title";
import type { PassageFinder } from "../../../reading/papers/passages";
import { type FoundSentence, SentenceFinder } from "../../../reading/papers/sentence-finder";
import type { PaperDescription, PaperRule } from "../../../wire/paper";
import type { RulesInPlay } from "../../player/rules-in-play";
import type { TextLayerMap } from "../notes/text-layer-map";

export interface LocatedRule extends PaperRule, FoundSentence {
  /** The paper's sentence. */
  readonly text: string;
}

/** Returns the rules whose sentences this copy has, in reading order. A different paper has none. */
export function locateRules(passages: PassageFinder, stated: PaperDescription["stated"]): readonly LocatedRule[] {
  const { paper } = passages;
  if (!stated || lacksTitle(paper, stated.title)) return [];
  const finder = new SentenceFinder(passages);
  return stated.rules
    .flatMap((rule) => {
      const found = finder.find(rule.phrase);
      const text = found?.spans.map(({ start, end }) => paper.text.slice(start, end)).join("") ?? "";
      return found ? [{ ...rule, ...found, text: text.replaceAll(/\s+/g, " ").trim() }] : [];
    })
    .toSorted((one, other) => (one.spans[0]?.start ?? 0) - (other.spans[0]?.start ?? 0));
}

export const isRuleOff = ({ lab, id }: PaperRule, inPlay: RulesInPlay | undefined): boolean =>
  inPlay?.lab === lab && inPlay.off.includes(id);

/** Strikes through the sentences of the rules that are off, and lights those that the current step applies. */
export function paintRules(
  rules: readonly LocatedRule[],
  inPlay: RulesInPlay | undefined,
  textLayers: TextLayerMap | undefined,
): void {
  const styleOf = (rule: LocatedRule): "rule-off" | "rule-applied" | undefined => {
    const isOff = isRuleOff(rule, inPlay);
    // Such a sentence is in force exactly when the rule is off.
    if (rule.fit === "opposite") return isOff ? "rule-applied" : undefined;
    if (isOff) return "rule-off";
    return inPlay?.lab === rule.lab && inPlay.applied.includes(rule.id) ? "rule-applied" : undefined;
  };
  for (const style of ["rule-off", "rule-applied"] as const) {
    const spans = rules.filter((rule) => styleOf(rule) === style).flatMap((rule) => rule.spans);
    CSS.highlights.set(style, new Highlight(...spans.flatMap((span) => textLayers?.ranges(span) ?? [])));
  }
}
