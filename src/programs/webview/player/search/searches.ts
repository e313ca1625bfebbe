// The player's safety requests, and the runs and verdicts that it shows for their results.
import { formatCount, plural, upperFirst } from "#base/text";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty } from "#simulator/checker/search/exploration";
import { formatPathLength } from "#simulator/checker/search/replay-path";
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import {
  lateRandomSearchRound,
  earlyRandomSearchRound,
  type SafetyRequest,
  type SafetyResult,
  runFromPath,
  ablationRequest,
} from "#simulator/lab-kit/checks/ablation";
import { withClientReply } from "#simulator/lab-kit/checks/client-reply";
import type { CheckKind } from "#simulator/lab-kit/check-results";
import { planCheck } from "#simulator/lab-kit/checks/check-plan";
import { faultParameters } from "#simulator/lab-kit/fault-parameters";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import { setupFor } from "#simulator/lab-kit/settings";
import { ruleName } from "#simulator/views/presenter";
import { replayWithRulesOn } from "../compare/comparing";
import { pause } from "../state/playback";
import {
  undoSnapshot,
  type PlayerState,
  recordingOf,
  plainStory,
  storyIn,
  withStory,
  runView,
} from "../state/player-state";
import { presenterWithVocabulary } from "../state/selectors";

/** The limits of a search in the panel: about a minute, and an amount of memory that an editor can spare. */
export const panelSearchBounds: SearchBounds = { statesMax: 10_000_000, bytesMax: 300 * 2 ** 20 };

/** The ids of searches whose result depends on the current run's settings. */
export const safetySearchId = "check all";
export const goalSearchId = "goal";

/** Returns the request for a rule's counterexample, which keeps the names that the `current` run uses. */
export function breakRuleRequest(lab: Lab, rule: ProtocolRule, current?: RunSetup): SafetyRequest {
  const { setup, ...request } = ablationRequest(lab, rule, panelSearchBounds);
  const names = Object.entries(current?.parameters ?? {}).filter(([id]) =>
    lab.parameters.some((one) => one.id === id && one.kind === "choice" && one.cosmetic),
  );
  const parameters = { ...setup.parameters, ...Object.fromEntries(names) };
  return { ...request, setup: { ...setup, parameters }, huntAfter: lateRandomSearchRound };
}

/** Returns a request that checks all invariants and stops at the first violation. */
export const safetyRequest = (setup: RunSetup): SafetyRequest => ({
  setup,
  bounds: panelSearchBounds,
  until: anyProperty,
  huntAfter: earlyRandomSearchRound,
});

/**
 * Returns the configuration to check for the current run. If a rule is off, returns the configuration in which that
 * rule matters. Otherwise returns the small configuration, with the run's values for the settings that it leaves open.
 */
export function setupToCheck({ lab, scenario, setup }: PlayerState, kind: CheckKind = "safety"): RunSetup {
  const plan = planCheck(lab, kind, setup.off);
  if (plan.rule) return { ...plan.setup, seed: setup.seed };
  const { parameters } = (kind === "liveness" && lab.liveness) || lab.smallest;
  return setupFor(lab, scenario, { ...setup, parameters: { ...setup.parameters, ...parameters } });
}

export const reachabilityRequest = (setup: RunSetup, property: string): SafetyRequest => ({
  setup,
  bounds: panelSearchBounds,
  until: property,
  huntAfter: lateRandomSearchRound,
});

/** Shows the counterexample for a rule at its violating step. */
export function showRuleCounterexample(
  state: PlayerState,
  rule: ProtocolRule,
  { setup }: SafetyRequest,
  result: SafetyResult,
  seconds: number,
): PlayerState {
  const found = result.violations.find(({ property }) => property === rule.protects);
  const ruleOffText = `without ${ruleName(rule.id, presenterWithVocabulary(state.lab, state.vocabulary))}`;
  if (!found)
    return {
      ...state,
      notice: { text: `No violation found ${ruleOffText}. ${describeSafetyResult(result, seconds)}` },
    };
  const long = formatPathLength(found.path);
  const finding = result.byChance
    ? `a run of ${long} fails; there may be shorter ones`
    : `the shortest run that fails has ${long}`;
  const path = withClientReply(runFromPath(state.lab, setup, found.path, state.scenario), found.path, rule.protects);
  const isLonger = path.length > found.path.length;
  const title = `${upperFirst(ruleOffText)}: ${isLonger ? "a short" : pathLengthQualifier(result).toLowerCase()} run that fails`;
  const reply = isLonger ? ` With the client's reply, it has ${path.length}.` : "";
  const shown = showSearchPath(state, setup, path, title, `${upperFirst(ruleOffText)}, ${finding}.${reply}`);
  const told = storyIn(shown)?.found;
  return withStory(shown, { found: told && { ...told, aside: fewerNodes(state, shown) } });
}

/** Returns a note if the counterexample has fewer nodes than the run that it replaces. */
function fewerNodes(before: PlayerState, shown: PlayerState): string | undefined {
  const fewer = recordingOf(before).model.nodes.length - recordingOf(shown).model.nodes.length;
  const oldParameters = before.setup.parameters;
  const newParameters = shown.setup.parameters;
  const faults = Object.values(faultParameters).map(([id]) => id);
  const size = shown.lab.parameters.find(
    ({ id, kind }) =>
      kind === "integer" &&
      fewer > 0 &&
      !faults.includes(id) &&
      Number(oldParameters[id]) - Number(newParameters[id]) === fewer,
  );
  if (!size) return undefined;
  return newParameters[size.id] === 1
    ? `${size.title} reduced to 1.`
    : `Reduced to ${newParameters[size.id]} ${size.title.toLowerCase()}.`;
}

/** Shows the counterexample for a property at its violating step. */
export function showPropertyCounterexample(
  state: PlayerState,
  property: string,
  { setup, result }: { readonly setup: RunSetup; readonly result: SafetyResult },
): PlayerState {
  const path = result.violations.find((found) => found.property === property)?.path ?? [];
  const fewer = result.byChance ? ". There may be a shorter run" : ", the shortest possible run";
  const text = `“${propertyTitle(state, property)}” is violated after ${formatPathLength(path)}${fewer}.`;
  return showSearchPath(state, setup, path, `${pathLengthQualifier(result)} run that goes wrong`, text);
}

/** Returns “The shortest” only for a result of the breadth-first search. */
export const pathLengthQualifier = ({ byChance }: SafetyResult): string => (byChance ? "A short" : "The shortest");

/** Describes how a result was found and how long that took. */
export const describeSearchEffort = ({ byChance, runs = 0, states }: SafetyResult, seconds: number): string =>
  byChance
    ? `found among ${formatRandomRunCount(runs)} in ${seconds.toFixed(1)} s`
    : `${formatCount(states, "state")} searched in ${seconds.toFixed(1)} s`;

export const formatRandomRunCount = (runs: number): string =>
  `${runs.toLocaleString("en")} random ${plural(runs, "run")}`;

/**
 * Replaces the current run with a search path, and offers to undo that. If a rule is off, the path is compared with the
 * same steps with all rules on, whichever run was open.
 */
export function showSearchPath(
  state: PlayerState,
  setup: RunSetup,
  path: SafetyResult["violations"][number]["path"] | Recording,
  title: string,
  text: string,
  isDeadEnd = false,
): PlayerState {
  const run = "steps" in path ? path : runFromPath(state.lab, setup, path, state.scenario);
  const before = undoSnapshot(state);
  return {
    ...pause(state),
    setup,
    work: undefined,
    selected: undefined,
    compared: undefined,
    recording: run,
    length: run.length,
    title,
    repeats: undefined,
    cursor: run.length,
    told: undefined,
    notice: undefined,
    view: runView,
    side: undefined,
    mode: { ...plainStory, found: { text, undo: before, isDeadEnd } },
    replaced: setup.off.length === 0 ? before : replayWithRulesOn(state, setup, run),
  };
}

export const propertyTitle = (state: PlayerState, id: string): string => {
  const { properties, progress } = recordingOf(state).model;
  return [...properties, ...(progress?.goals ?? [])].find((property) => property.id === id)?.title ?? id;
};

/** Describes the result of a safety check, complete or not. */
export function describeSafetyResult(result: SafetyResult, seconds: number, subject = "this configuration"): string {
  const { states, depth, complete, end, violations, alike, runs = 0, byChance } = result;
  if (byChance) return `A property is violated: ${describeSearchEffort(result, seconds)}.`;
  const names = alike.length > 0 ? ` (those that differ only in the names ${alike.join(", ")} counted once)` : "";
  const spent = `${formatCount(states, "state")}${names}, up to ${depth} steps, ${seconds.toFixed(1)} s`;
  if (violations.length > 0) return `A property is violated. ${spent}.`;
  if (result.undecided) return `Undecided: the times are too coarse. ${spent}.`;
  if (complete) return `No violation in ${subject}: all ${spent}.`;
  return (
    `No violation found, but the check is incomplete: it reached its ${end === "bytes" ? "memory limit" : "limit of states"} after ${spent}.` +
    (runs > 0 ? ` ${formatRandomRunCount(runs)} found no violation either.` : "")
  );
}
