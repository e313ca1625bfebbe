// Lists the sentences in which papers state a simulation's rules.
import type { RuleSentence } from "./contract/contract";
import { fullStatement, type RuleStatement } from "./rule-statement";

export interface RuleSentences {
  readonly inPaper?: RuleSentence | undefined;
  readonly inOtherPapers?: Readonly<Record<string, RuleSentence>> | undefined;
}

/** A rule, as one paper states it. */
export interface StatedRule extends RuleSentence {
  /** The paper's title. */
  readonly paper: string;
  readonly lab: string;
  readonly id: string;
  readonly title: string;
  readonly statement: string;
  /** Only for a group's own simulation, whose citations the guide check looks up. */
  readonly section?: string;
}

interface CitingLab {
  readonly id: string;
  /** A citation, with the paper's title in quotation marks. */
  readonly paper: string;
  readonly rules: readonly (RuleStatement & RuleSentences & Pick<StatedRule, "id" | "title">)[];
}

export function statedRulesOf({ id: lab, paper: citation, rules }: CitingLab): readonly StatedRule[] {
  const cited = /[“"](.+?),?[”"]/.exec(citation)?.[1] ?? citation;
  return rules.flatMap((rule) => {
    const { id, title, inPaper, inOtherPapers } = rule;
    const sentences = Object.entries({ ...(inPaper && { [cited]: inPaper }), ...inOtherPapers });
    return sentences.map(([paper, sentence]) => ({
      paper,
      lab,
      id,
      title,
      statement: fullStatement(rule),
      ...sentence,
    }));
  });
}
