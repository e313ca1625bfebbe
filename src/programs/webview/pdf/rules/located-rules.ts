// The rules of a paper's simulations, placed in the reader's copy.
import type { TextSpan } from "#reading/anchors/searchable-text";
import { lacksTitle } from "#reading/papers/identity/lacks-title";
import type { PassageFinder } from "#reading/papers/quotations/passages";
import { type FoundSentence, SentenceFinder } from "#reading/papers/quotations/sentence-finder";
import type { PaperDescription, PaperRule } from "#programs/wire/paper";
import type { RulesInPlay } from "../../player/rules-in-play";
import type { TextLayerMap } from "../notes/text-layer-map";
import { paintHighlight } from "../../platform/paint-highlight";

export interface LocatedRule extends PaperRule, FoundSentence {
  readonly restatedAt: TextSpan | undefined;
}

export interface PaperRules {
  /** The rules whose sentences this copy has, in reading order. */
  readonly rules: readonly LocatedRule[];
  /** The rules that this edition omits or words differently. */
  readonly missingRules: readonly PaperRule[];
}

/** A different paper has no rules of either kind. */
export function locateRules(passages: PassageFinder, stated: PaperDescription["stated"]): PaperRules {
  const { paper } = passages;
  if (!stated || lacksTitle(paper, stated.title)) return { rules: [], missingRules: [] };
  const finder = new SentenceFinder(passages);
  const rules: LocatedRule[] = [];
  const missingRules: PaperRule[] = [];
  for (const rule of stated.rules) {
    const found = finder.find(rule.phrase, rule);
    if (!found) {
      missingRules.push(rule);
      continue;
    }
    const restatedAt = rule.restated ? finder.findWords(rule.restated) : undefined;
    rules.push({ ...rule, ...found, restatedAt });
  }
  return {
    rules: rules.toSorted((one, other) => (one.spans[0]?.start ?? 0) - (other.spans[0]?.start ?? 0)),
    missingRules,
  };
}

export const isRuleOff = ({ lab, id }: PaperRule, inPlay: RulesInPlay | undefined): boolean =>
  inPlay?.lab === lab && inPlay.off.includes(id);

interface PaintedState extends PaperRules {
  readonly pointedRule: LocatedRule | undefined;
  readonly content: { readonly textLayers: TextLayerMap } | undefined;
}

/** Underlines the rules' sentences, strikes through those that are off, and lights those applied or pointed at. */
export function paintRules({ rules, pointedRule, content }: PaintedState, inPlay: RulesInPlay | undefined): void {
  const styleOf = (rule: LocatedRule): "rule-off" | "rule-applied" | undefined => {
    const isOff = isRuleOff(rule, inPlay);
    // Such a sentence is in force exactly when the rule is off.
    if (rule.fit === "opposite") return isOff ? "rule-applied" : undefined;
    if (isOff) return "rule-off";
    return inPlay?.lab === rule.lab && inPlay.applied.includes(rule.id) ? "rule-applied" : undefined;
  };
  const paint = (style: string, isPainted: (rule: LocatedRule) => boolean): void => {
    const painted = rules
      .filter(isPainted)
      .flatMap(({ spans, restatedAt }) => (style === "rule-off" && restatedAt ? [...spans, restatedAt] : spans));
    paintHighlight(
      style,
      painted.flatMap((span) => content?.textLayers.ranges(span) ?? []),
    );
  };
  for (const style of ["rule-off", "rule-applied"]) paint(style, (rule) => styleOf(rule) === style);
  paint("rule-stated", (rule) => styleOf(rule) === undefined);
  paint("rule-pointed", (rule) => rule === pointedRule);
}
