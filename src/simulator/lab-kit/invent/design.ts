// A *design* is the naive protocol, which lacks its main rules, together with the repairs that the user has chosen.
import { memoize } from "#base/maps";
import type { RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup } from "../checks/ablation";
import type { Lab, LabProposal, ProtocolRule } from "../lab";
import type { RepairCard } from "../contract/contract";

/** The ids of the repairs, in the order of their adoption. It has at most one for each flaw. */
export type Design = readonly string[];

export interface Repair extends RepairCard {
  readonly id: string;
  /** Says how the repair stops an attack. */
  readonly effect: string;
  /** The paper's rule, which the repair is or rivals. */
  readonly rule: ProtocolRule;
  /** Undefined for the paper's own repair. */
  readonly proposal: LabProposal | undefined;
}

export interface Flaw {
  /** The rule that the naive design lacks. */
  readonly rule: ProtocolRule;
  readonly question: string;
  readonly premise: string | undefined;
  readonly scenario: string | undefined;
  readonly repairs: readonly Repair[];
}

export const flawsOf = memoize((lab: Lab): readonly Flaw[] =>
  Object.entries(lab.invention?.flaws ?? {}).flatMap(([ruleId, flaw]) => {
    const rule = lab.rules.find(({ id }) => id === ruleId);
    if (!rule || !flaw) return [];
    const repairs = Object.entries(flaw.cards).flatMap(([id, card]) => {
      const proposal = lab.proposals.find((one) => one.id === id);
      return card ? { ...card, id, rule, proposal, effect: lab.invention?.effects?.[id] ?? card.text } : [];
    });
    return { rule, question: flaw.question, premise: flaw.premise, scenario: flaw.scenario, repairs };
  }),
);

export const repairsIn = (lab: Lab, design: Design): readonly Repair[] =>
  design.flatMap((id) => flawsOf(lab).flatMap(({ repairs }) => repairs.filter((repair) => repair.id === id)));

export const missingRules = (lab: Lab, design: Design): readonly ProtocolRule[] =>
  flawsOf(lab).flatMap(({ rule, repairs }) => (repairs.some(({ id }) => design.includes(id)) ? [] : rule));

export const proposalsIn = (lab: Lab, design: Design): readonly LabProposal[] =>
  repairsIn(lab, design).flatMap(({ proposal }) => proposal ?? []);

/** Returns the switches that are off in a design. A proposal is adopted by switching it off. */
export const offIn = (lab: Lab, design: Design): readonly string[] =>
  [...missingRules(lab, design), ...proposalsIn(lab, design)].map(({ id }) => id);

/** Adopts a repair, in place of any earlier one for the same flaw. */
export const withRepair = (lab: Lab, design: Design, repair: Repair): Design =>
  [...repairsIn(lab, design).filter(({ rule }) => rule !== repair.rule), repair].map(({ id }) => id);

/** Returns the parts of a design that are known to fail, although a bounded search may not show it. */
export const knownFaults = (lab: Lab, design: Design): readonly ProtocolRule[] => [
  ...missingRules(lab, design),
  ...proposalsIn(lab, design).filter(({ verdict }) => verdict !== "works"),
];

/** Returns a small configuration, with the settings that the whole game shares. */
export const gameSetup = (lab: Lab, { parameters } = lab.smallest): RunSetup =>
  modelCheckingSetup(lab, { parameters: { ...parameters, ...lab.invention?.parameters } });

/** Returns the title of a property. */
export const promiseIn = (lab: Lab, setup: RunSetup, property: string): string =>
  lab.build(setup).properties.find(({ id }) => id === property)?.title ?? property;

/** Returns the titles of the properties that the naive design violates. */
export const promisesOf = memoize((lab: Lab): readonly string[] => [
  ...new Set(flawsOf(lab).map(({ rule }) => promiseIn(lab, modelCheckingSetup(lab, rule.broken), rule.protects))),
]);
