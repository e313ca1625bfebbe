// Sleep sets (Godefroid 1996). Two independent transitions lead to the same state in either order, so only one order is
// tried. After a rule fires, the earlier rules that never change what it reads fall asleep, until a field that they
// read changes. Rules that were disabled in the parent and see no change also sleep. No state is missed or found late:
// the lexicographically first shortest path to a state is never pruned, because a sleeping step on it could be moved
// earlier, giving a smaller path. A state's sleep set therefore comes from the path that first reached it.
import type { TransitionRule } from "../encoding/transition-rule";

/** A sleep set is a 32-bit mask. Rules beyond these never sleep. */
export const sleepingRulesMax = 32;

export class SleepSets {
  /** Each rule's bit, or 0 if it never sleeps. */
  readonly bit: Int32Array;
  /** The union of those bits. */
  readonly all: number;
  /** For each rule, the rules that may stay asleep when it fires, because they cannot disable it. */
  readonly independent: Int32Array;
  /** For each rule, the subset of `independent` that precedes it in the list. */
  readonly earlierIndependent: Int32Array;
  /** For each field, the rules that wake when it changes: those that read it or append to it in order. */
  readonly readers: Int32Array;

  /** `sleepSetSize` is the number of rules that may sleep. */
  constructor(rules: readonly TransitionRule[], fields: number, sleepSetSize: number) {
    this.bit = Int32Array.from(rules, (_, at) => (at < sleepSetSize ? 1 << at : 0));
    this.all = this.bit.reduce((all, bit) => all | bit, 0);
    const canSleep = rules.slice(0, sleepSetSize);
    const maskOf = (matches: (rule: TransitionRule, at: number) => boolean): number =>
      canSleep.reduce((sum, rule, at) => (matches(rule, at) ? sum | (this.bit[at] as number) : sum), 0);
    const cannotAffect = (rule: TransitionRule, other: TransitionRule): boolean =>
      rule !== other &&
      !rule.conflictsWithAll &&
      !other.conflictsWithAll &&
      !(rule.changes ?? rule.fields).some((field) => other.fields.includes(field));
    this.independent = Int32Array.from(rules, (rule) => maskOf((other) => cannotAffect(other, rule)));
    this.earlierIndependent = Int32Array.from(rules, (rule, at) =>
      maskOf((other, otherIndex) => otherIndex < at && cannotAffect(other, rule)),
    );
    this.readers = Int32Array.from({ length: fields }, (_, field) =>
      maskOf((rule) => rule.fields.includes(field) || rule.orderedAppends?.includes(field) === true),
    );
  }
}
