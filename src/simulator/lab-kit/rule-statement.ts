// The words that describe a rule.

export interface RuleStatement {
  /** What the rule requires, in our words. */
  readonly statement: string;
  /** What the protocol does when the rule is off. Starts in lower case. */
  readonly withoutIt?: string | undefined;
}

/** Returns what a rule requires, followed by what happens without it. */
export const fullStatement = ({ statement, withoutIt }: RuleStatement): string =>
  withoutIt === undefined ? statement : `${statement} Off: ${withoutIt}`;
