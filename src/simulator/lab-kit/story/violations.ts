// Chooses the violation to report in a state. The headline and the picture's callout both follow this choice.
import type { RunSetup } from "#simulator/kernel/model";
import type { PropertyVerdict, Recording } from "#simulator/kernel/recording";
import type { ShownFocus } from "#simulator/views/diagram/board/shown-focus";
import type { Lab } from "../lab";
import { hasAdoptedProposal, switchableRules } from "../settings";

export interface JudgedPosition {
  readonly lab: Lab;
  readonly setup: RunSetup;
  readonly run: Recording;
  readonly cursor: number;
  /** Defaults to the run's own. A page passes them in when a worker checks its long client history. */
  readonly verdicts?: readonly PropertyVerdict[];
}

interface Violated {
  readonly property: Recording["model"]["properties"][number];
  /** The first state that violates it. */
  readonly at: number;
}

/**
 * Returns the invariants that have been violated by the cursor, latest first. Within one state, an invariant whose rule
 * is off comes first. Consistency models are listed strictest first, so their order is reversed: violating the weakest
 * implies violating the others.
 */
export function violationsUpTo(position: JudgedPosition): readonly Violated[] {
  const { lab, setup, run, cursor } = position;
  const verdicts = position.verdicts ?? run.violations().map(({ property, step }) => ({ property, decidedAt: step }));
  const violated = run.model.properties.flatMap((property): Violated | [] => {
    const at = verdicts.find((verdict) => verdict.property === property.id)?.decidedAt ?? Infinity;
    return property.kind === "always" && at <= cursor ? { property, at } : [];
  });
  const isUnprotected = ({ property }: Violated): number =>
    Number(switchableRules(lab).some((rule) => rule.protects === property.id && setup.off.includes(rule.id)));
  const rank = (one: Violated): number => {
    const models = violated.filter(({ property, at }) => property.checkHistory && at === one.at);
    return violated.indexOf(models.includes(one) ? (models.at(-1 - models.indexOf(one)) ?? one) : one);
  };
  const order = (one: Violated): number => (isUnprotected(one) ? violated.indexOf(one) : rank(one));
  return violated.toSorted((a, b) => b.at - a.at || isUnprotected(b) - isUnprotected(a) || order(a) - order(b));
}

/** Returns the callout of the latest violation that persists at the cursor and has one. */
export function violationCallout(position: JudgedPosition): (ShownFocus & { readonly invariant: string }) | undefined {
  const { lab, setup, run, cursor } = position;
  for (const { property, at } of violationsUpTo(position)) {
    // A verdict on the client history is permanent, and slow to compute again.
    if (!property.checkHistory && property.holds(run.worlds[cursor] ?? run.last)) continue;
    const callout = lab.presenter.callout?.(property.id, run, at, cursor);
    if (!callout) continue;
    // A callout's text blames the usual cause, which under a proposal need not be the real one.
    return { ...callout, ...(hasAdoptedProposal(lab, setup) && { text: undefined }), invariant: property.id };
  }
  return undefined;
}
