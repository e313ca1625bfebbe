// Gives a simulation's rules the code that “In code” shows, which is found when the simulation is compiled.
import type { Lab, RuleSource } from "../lab";
import type { SourcePosition } from "../source-error";

/** What the compiler has found that may be misspelt. */
export interface Spelling {
  /** The keys that are written, but never read or declared in a type. */
  readonly unreadFields: readonly string[];
  /** The first string that is looked for, but never written. */
  readonly strayValue: { readonly reason: string; readonly place: SourcePosition } | undefined;
}

export interface ProtocolSource extends Pick<RuleSource, "wholeAlgorithm"> {
  /** By the rule's id. */
  readonly rules: Readonly<Record<string, RuleSource>>;
  /** Absent for a built-in simulation. */
  readonly spelling?: Spelling;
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
