// Lists a simulation's challenges. A scenario's `goal` is read as a manual challenge that starts where its script ends,
// and a counterexample as a challenge to cause its violation. A simulation that declares none gets one for each rule.
import { getOrInsert, memoize } from "#base/maps";
import { brokenAssumptions } from "#simulator/kernel/assumptions";
import { formatPhrase } from "#simulator/views/presenter";
import type { Lab, ProtocolRule, Scenario } from "../lab";
import { openingScenario, setupFor } from "../settings";
import { violationsUpTo } from "../story/violations";
import type { LabChallenge, PlayPosition } from "../lab-play";
import type { LabPosition } from "../moves/moves";
import { following, routeOf } from "./route";

const isDecided = (property: string, { run, cursor }: PlayPosition): boolean =>
  run.verdicts().some((verdict) => verdict.property === property && (verdict.decidedAt ?? Infinity) <= cursor);

const goalChallenges = new WeakMap<Scenario, LabChallenge>();

/** Returns the challenge that a scenario's goal sets, if it has one. */
export function goalChallengeOf(lab: Lab, scenario: Scenario): LabChallenge | undefined {
  if (!scenario.goal) return undefined;
  const { title, hint, property, waives = [] } = scenario.goal;
  return getOrInsert(goalChallenges, scenario, () => ({
    id: `goal:${scenario.id}`,
    title,
    hint,
    from: scenario.id,
    parameters: setupFor(lab, scenario).parameters,
    off: undefined,
    manual: true,
    waives,
    property,
    reached: (at) => isDecided(property, at),
    showMe: () => undefined,
  }));
}

/** Returns the challenge to cause the latest violation before the cursor, or undefined if no step has caused one. */
export function counterexampleChallengeOf(end: LabPosition): LabChallenge | undefined {
  const [violation] = violationsUpTo(end);
  if (!violation || violation.at === 0) return undefined;
  const { id } = violation.property;
  const { presenter } = end.lab;
  const route = routeOf({ ...end, cursor: violation.at });
  return {
    id: "counterexample",
    title: "Make it fail",
    hint: `Make this happen by hand: “${formatPhrase(presenter.violation(id, end.run, violation.at), presenter)}”`,
    from: undefined,
    parameters: end.setup.parameters,
    off: end.setup.off,
    manual: false,
    waives: brokenAssumptions(end.run, violation.at).map(({ assumption }) => assumption.id),
    reached: (at) => isDecided(id, at),
    ...following(route),
  };
}

/** Returns the challenge to violate the invariant that a rule protects, with the settings of its counterexample. */
function ruleChallengeOf(lab: Lab, scenario: Scenario, rule: ProtocolRule): LabChallenge | undefined {
  const { id, title, statement, withoutIt, protects } = rule;
  const { parameters } = setupFor(lab, scenario, { parameters: { ...initialValues(lab), ...rule.broken.parameters } });
  const { properties } = lab.build(setupFor(lab, scenario, { parameters, off: [id] }));
  const invariant = properties.find((one) => one.id === protects && one.kind === "always");
  const effect = withoutIt === undefined ? "That rule is off." : `Without that rule, ${withoutIt}`;
  return (
    invariant && {
      id: `rule:${id}`,
      title: `Make it fail without “${title}”`,
      hint: `${statement} ${effect} Take the steps one at a time, in an order that violates “${invariant.title}”.`,
      from: `${scenario.id}#0`,
      parameters,
      off: [id],
      manual: true,
      waives: [],
      property: protects,
      reached: (at) => isDecided(protects, at),
      showMe: () => undefined,
    }
  );
}

const initialValues = ({ parameters }: Lab) => Object.fromEntries(parameters.map(({ id, initial }) => [id, initial]));

const ownChallenges = memoize((lab: Lab): readonly LabChallenge[] => {
  const scenario = openingScenario(lab);
  if (lab.play.challenges.length > 0 || !scenario) return lab.play.challenges;
  return lab.rules.flatMap((rule) => ruleChallengeOf(lab, scenario, rule) ?? []);
});

/** Returns the challenges on offer in a scenario: its goal, and then the simulation's own. */
export function challengesIn(lab: Lab, scenario: Scenario): readonly LabChallenge[] {
  const goal = goalChallengeOf(lab, scenario);
  return goal ? [goal, ...ownChallenges(lab)] : ownChallenges(lab);
}

/**
 * Returns the challenges to list: the simulation's own, and the goals of its featured scenarios. The first
 * challenge leads. The other scenarios' goals open only from links.
 */
export const listedChallenges = (lab: Lab): readonly LabChallenge[] => [
  ...ownChallenges(lab)
    .filter(({ isUnlisted }) => !isUnlisted)
    .toSorted((a, b) => Number(b === firstChallenge(lab)) - Number(a === firstChallenge(lab))),
  ...lab.scenarios
    .filter(({ id }) => lab.featured?.includes(id) ?? true)
    .flatMap((scenario) => goalChallengeOf(lab, scenario) ?? []),
];

/** Returns the challenge to try first: the first that starts with the paper's rules, if any does. */
export const firstChallenge = ({ play: { challenges } }: Lab): LabChallenge | undefined =>
  challenges.find(({ off }) => !off) ?? challenges[0];

/** Returns a simulation's own challenges, and then the goals of its scenarios. */
export const allChallenges = (lab: Lab): readonly LabChallenge[] => [
  ...ownChallenges(lab),
  ...lab.scenarios.flatMap((scenario) => goalChallengeOf(lab, scenario) ?? []),
];

export const findChallenge = (lab: Lab, id: string | undefined): LabChallenge | undefined =>
  allChallenges(lab).find((challenge) => challenge.id === id);
