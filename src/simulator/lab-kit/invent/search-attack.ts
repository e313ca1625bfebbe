// The checker's move: it looks for a run that violates a property under the user's design.
import { mapProgress } from "#base/generators";
import { uniqueBy } from "#base/maps";
import { formatCount } from "#base/text";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { runFromPath, searchSafety, withoutProperties } from "../checks/ablation";
import { withClientReply } from "../checks/client-reply";
import { valuesText } from "../settings";
import type { Lab, LabProposal, ProtocolRule } from "../lab";
import { replaySteps } from "../story/replay-steps";
import { startingPoint } from "../play/starting-point";
import { replayRun } from "../runs/replay";
import { type Attack, playSteps, violatedAt } from "./attack";
import { type Design, flawsOf, gameSetup, missingRules, offIn, proposalsIn } from "./design";

export interface AttackRequest {
  readonly design: Design;
  /** Limits each search that is expected to find nothing. */
  readonly statesMax?: number;
}

export interface AttackSearch {
  readonly setup: RunSetup;
  readonly property: string;
  readonly states: number;
  readonly complete: boolean;
}

export interface AttackResult {
  readonly attack: Attack | undefined;
  readonly searches: readonly AttackSearch[];
}

const STATES_MAX = 400_000;
/** The limit for a rule that is missing, where an attack is sure to exist. */
const MISSING_RULE_STATES_MAX = 2_000_000;
const BYTES_MAX = 300 * 2 ** 20;

/** Some proposals fail only beyond the reach of a quick search. Their stored run counts if it fails because of them. */
function storedAttack(lab: Lab, { id, result }: LabProposal, off: readonly string[]): Attack | undefined {
  if (result?.verdict !== "breaks" || !result.run) return undefined;
  const { settings: parameters, seed, steps, property } = result.run;
  const stored = playSteps(lab, { ...gameSetup(lab, { parameters }), seed, off: [id] }, steps);
  const { run, setup } = replaySteps(stored, off, { additions: "when due" });
  const at = violatedAt(run, property);
  if (at === undefined) return undefined;
  const others = off.filter((other) => other !== id);
  const control = replaySteps(stored, others, { additions: "when due" });
  if (violatedAt(control.run, property) !== undefined) return undefined;
  return { setup, steps: run.steps.slice(0, at), property, target: id, isStored: true };
}

/** Plays the scenario of the target's flaw. It counts if it fails, and would not with the paper's rule. */
function scenarioAttack(
  lab: Lab,
  { id, protects: property }: ProtocolRule,
  off: readonly string[],
): Attack | undefined {
  const reference = flawsOf(lab).find(({ repairs }) => repairs.some((repair) => repair.id === id))?.scenario;
  if (reference === undefined) return undefined;
  const { scenario } = startingPoint(lab, reference);
  const parameters = { ...lab.invention?.parameters, ...scenario.parameters };
  const playWithout = (rules: readonly string[]) =>
    replayRun(lab, { lab: lab.id, scenario: scenario.id, off: [...rules], parameters });
  const { setup, recording } = playWithout(off);
  const at = violatedAt(recording, property);
  const control = playWithout(off.filter((other) => other !== id));
  if (at === undefined || violatedAt(control.recording, property) !== undefined) return undefined;
  return { setup, steps: recording.steps.slice(0, at), property, target: id, isStored: true };
}

/** Returns the rules whose configurations are searched, beginning with those most likely to yield an attack. */
function targetsOf(lab: Lab, design: Design): readonly ProtocolRule[] {
  const proposals = proposalsIn(lab, design);
  const targets = [
    ...proposals.filter(({ result, verdict }) => !result && verdict === "breaks"),
    ...missingRules(lab, design),
    ...proposals,
    ...flawsOf(lab).map(({ rule }) => rule),
  ];
  return uniqueBy(targets, ({ broken, protects }) => canonicalJson([gameSetup(lab, broken).parameters, protects]));
}

/** Searches the small configuration that each rule declares, with the whole design in force. */
export function* searchAttack(
  lab: Lab,
  { design, statesMax = STATES_MAX }: AttackRequest,
): Generator<SearchProgress, AttackResult, void> {
  const off = offIn(lab, design);
  for (const proposal of proposalsIn(lab, design)) {
    const attack = scenarioAttack(lab, proposal, off) ?? storedAttack(lab, proposal, off);
    if (attack) return { attack, searches: [] };
  }
  const missing = missingRules(lab, design);
  const searches: AttackSearch[] = [];
  for (const target of targetsOf(lab, design)) {
    const known = missing.includes(target) ? scenarioAttack(lab, target, off) : undefined;
    if (known) return { attack: known, searches };
    const property = target.protects;
    const setup = { ...gameSetup(lab, target.broken), off };
    const bounds = { statesMax: missing.includes(target) ? MISSING_RULE_STATES_MAX : statesMax, bytesMax: BYTES_MAX };
    const before = statesIn(searches);
    const narrowed = withoutProperties(lab, ({ id }) => id !== property);
    const { states, complete, violations } = yield* mapProgress(
      searchSafety(narrowed, { setup, bounds, until: property }),
      (progress) => ({ ...progress, states: before + progress.states }),
    );
    searches.push({ setup, property, states, complete });
    const path = violations[0]?.path;
    if (!path) continue;
    const { scenario } = playSteps(lab, setup, []);
    const replied = withClientReply(runFromPath(lab, setup, path, scenario), path, property);
    const { steps } = runFromPath(lab, setup, replied, scenario);
    return { attack: { setup, steps, property, target: target.id, isStored: false }, searches };
  }
  // Two configurations may differ only in a bound that is never reached, and their states must not count twice.
  const keyOf = ({ property, complete, states, setup }: AttackSearch): string =>
    canonicalJson([property, complete ? states : setup]);
  return { attack: undefined, searches: uniqueBy(searches, keyOf) };
}

export const statesIn = (searches: readonly AttackSearch[]): number =>
  searches.reduce((total, { states }) => total + states, 0);

/** Describes the size of a searched system: its nodes, its bounds, and how it differs from the smallest one. */
export function boundsText(lab: Lab, { setup }: AttackSearch): string {
  const usual = gameSetup(lab).parameters;
  const isWorthNaming = ([id, value]: readonly [string, unknown]): boolean => {
    const parameter = lab.parameters.find((each) => each.id === id);
    if (parameter?.kind === "choice" && parameter.cosmetic) return false;
    return id === "crashes" || value !== usual[id] || (lab.bounds?.includes(id) === true && value !== 0);
  };
  const values = Object.fromEntries(Object.entries(setup.parameters).filter(isWorthNaming));
  const nodes = formatCount(lab.build(setup).nodes.length, "node");
  return [nodes, valuesText(lab, values, "titles")].filter(Boolean).join("; ");
}
