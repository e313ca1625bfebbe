// Gives a simulation's rules the code that “In code” shows, which is found when the simulation is compiled.
import type { Lab, RuleSource } from "../lab";

export interface ProtocolSource extends Pick<RuleSource, "wholeAlgorithm"> {
  /** By the rule's id. */
  readonly rules: Readonly<Record<string, RuleSource>>;
}

export function withRuleSources<L extends Pick<Lab, "rules">>(lab: L, { rules, wholeAlgorithm }: ProtocolSource): L {
  const sources = new Map(Object.entries(rules));
  return {
    ...lab,
    rules: lab.rules.map((rule) => {
      const source = sources.get(rule.id);
      return { ...rule, source: source && { ...source, wholeAlgorithm } };
    }),
  };
}
