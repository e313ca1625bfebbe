// Model-checks a draft. Its first invariant must judge only what clients see, hold in every state, and fail without
// each rule.
import { mapProgress } from "#base/generators";
import { uniqueBy } from "#base/maps";
import { joinList } from "#base/text";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty } from "#simulator/checker/search/exploration";
import { canonicalJson } from "#simulator/kernel/canonical";
import { historyEvents } from "#simulator/kernel/client-history";
import type { RunSetup } from "#simulator/kernel/model";
import type { NetworkProperty } from "#simulator/kernel/network";
import { mayCrash } from "#simulator/kernel/world";
import {
  modelCheckingSetup,
  runFromPath,
  type SafetyResult,
  searchSafety,
  withoutProperties,
} from "#simulator/lab-kit/checks/ablation";
import { safetyScope, type ScopeSection, scopeSections } from "#simulator/lab-kit/checks/search-scope";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import { noErrorsPropertyId } from "#simulator/lab-kit/user-lab";
import {
  type CheckedRule,
  type DraftedLabFacts,
  type DraftedLabFinding,
  type DraftedLabProgress,
  draftStatesMax,
} from "#reading/model/drafted-lab-report";
import { type PlayedRun, playScenario, tell, tellInLine } from "./played-draft";
import { metered, OutOfWork } from "./metered-lab";

/** A search within these limits takes well under a minute in the sandbox. Most drafts need a tenth of each. */
const bounds: SearchBounds = { statesMax: draftStatesMax, bytesMax: 2 ** 28 };
const callsMax = 12_000;

type Invariant = NetworkProperty<unknown, unknown>;

interface Searched extends Pick<DraftedLabFacts, "promise" | "states" | "injected" | "assumed" | "rules"> {
  /** Whether every invariant holds with every rule on. */
  readonly isSafe: boolean;
  readonly findings: readonly DraftedLabFinding[];
  readonly counterexamples: readonly PlayedRun[];
}

const tooLarge = `The search is too large to finish, so nothing is proved. Allow each request only once, bound every counter and retry, record fewer operations, and use fewer nodes or faults. Order the channels only if the paper does, or as a last resort.`;
const unfinished = `The search did not finish, so nothing is proved. Give each invariant and goal a plain id.`;

/**
 * Searches until `until` is decided, and returns undefined if that is too much work. A goal would be evaluated in
 * nearly every state, so it is left out unless it is the one that is wanted.
 */
export function* search(
  lab: Lab,
  setup: RunSetup,
  stage: DraftedLabProgress["stage"],
  until: string,
): Generator<DraftedLabProgress, SafetyResult | undefined, void> {
  const searched = metered(
    withoutProperties(lab, ({ id, kind }) => kind === "reachable" && id !== until),
    callsMax,
  );
  try {
    const result = yield* mapProgress(searchSafety(searched, { setup, bounds, until }), ({ states }) => ({
      stage,
      states,
    }));
    return result.end === "states" || result.end === "bytes" ? undefined : result;
  } catch (thrown) {
    if (thrown instanceof OutOfWork) return undefined;
    throw thrown;
  }
}

/** A scenario with every rule on usually reaches each goal, which saves a search. */
function* unreachedGoals(
  lab: Lab,
  goals: readonly Invariant[],
): Generator<DraftedLabProgress, readonly string[], void> {
  const verdicts = lab.scenarios
    .filter(({ off }) => off.length === 0)
    .flatMap((each) => playScenario(lab, each).run.verdicts());
  const problems: string[] = [];
  for (const { id, title } of goals) {
    if (verdicts.some(({ property, decidedAt }) => property === id && decidedAt !== undefined)) continue;
    const result = yield* search(lab, modelCheckingSetup(lab), "safety", id);
    if (!result)
      problems.push(`No scenario reaches the goal “${title}”, and no search could. Let a scenario reach it.`);
    else if (result.witnesses.length === 0) problems.push(`No run reaches the goal “${title}”.`);
  }
  return problems;
}

/** Returns the first invariant, which is the paper's promise to its clients. */
export const promiseOf = (lab: Lab): Invariant | undefined =>
  lab.build(modelCheckingSetup(lab)).properties.find(({ id, kind }) => kind === "always" && id !== noErrorsPropertyId);

export function* searchDraft(lab: Lab): Generator<DraftedLabProgress, Searched, void> {
  const smallest = modelCheckingSetup(lab);
  const { properties } = lab.build(smallest);
  const promise = promiseOf(lab);
  const problems = [...formProblems(lab, promise, properties)];
  const sections: ScopeSection[] = [];
  let states = 0;
  let isSafe = true;
  // A rule's failure proves nothing in a configuration that fails anyway.
  const setups = [smallest, ...lab.rules.map(({ broken }) => modelCheckingSetup(lab, broken))];
  for (const setup of uniqueBy(setups, ({ parameters }) => canonicalJson(parameters))) {
    const result = yield* search(lab, setup, "safety", anyProperty);
    const [violation] = result?.violations ?? [];
    isSafe = result?.complete === true && !violation;
    if (!result) problems.push(tooLarge);
    else if (violation) {
      const played = { lab, setup, run: runFromPath(lab, setup, violation.path) };
      const failure = violation.property === noErrorsPropertyId ? "a handler throws" : `“${violation.property}” fails`;
      problems.push(`With every rule on, ${failure} in this run: ${tellInLine(played)}`);
    } else {
      const scope = safetyScope(lab, setup, result);
      states += result.states;
      sections.push(...scopeSections(lab, scope, "titles"));
      problems.push(...scope.warnings);
      if (!result.complete) problems.push(unfinished);
      const model = lab.build(setup);
      if (model.init.budget.crash > 0 && !model.nodes.some((node) => mayCrash(model, node)))
        problems.push("The search allows crashes, but no node is “crashable”.");
    }
    if (!isSafe) break;
  }
  if (isSafe)
    problems.push(
      ...(yield* unreachedGoals(
        lab,
        properties.filter(({ kind }) => kind === "reachable"),
      )),
    );
  const rules: CheckedRule[] = [];
  const counterexamples: PlayedRun[] = [];
  for (const rule of lab.rules) {
    const { id, title, inPaper: mark, notInPaper: isAdded = false } = rule;
    const failure = isSafe && promise?.checkHistory ? yield* failureWithout(lab, rule, promise) : undefined;
    if (typeof failure === "string") problems.push(failure);
    else if (failure) counterexamples.push(failure);
    rules.push({ id, title, mark, isAdded, counterexample: typeof failure === "object" ? tell(failure) : [] });
  }
  const itemsOf = (wanted: string): readonly string[] => [
    ...new Set(sections.flatMap(([label, items]) => (label === wanted ? items : []))),
  ];
  return {
    isSafe,
    findings: problems.map((message) => ({ message })),
    counterexamples,
    promise: promise?.title ?? "",
    states,
    injected: itemsOf("Injected"),
    assumed: itemsOf("Assumed"),
    rules,
  };
}

function formProblems(lab: Lab, promise: Invariant | undefined, properties: readonly Invariant[]): readonly string[] {
  const strays = lab.rules.filter(({ protects }) => protects !== promise?.id).map(({ id }) => `“${id}”`);
  return [
    !promise?.checkHistory &&
      "The first invariant must judge only what clients see. Record their operations with here.invoke and here.respond, and give it a “history” instead of “holds”.",
    lab.rules.length === 0 && "The simulation has no rule to switch off. Give it two to four.",
    promise &&
      strays.length > 0 &&
      `Every rule must protect the first invariant, “${promise.id}”, unlike ${joinList(strays)}.`,
    !properties.some(({ kind }) => kind === "reachable") &&
      "Add a “reachable” goal, because a protocol that does nothing is safe too.",
    !lab.ending && "Add “ending.observe”, which says what each person has been told.",
  ].filter((problem) => typeof problem === "string");
}

/** Returns the shortest run that fails without a rule, or else what is wrong with the rule. */
function* failureWithout(
  lab: Lab,
  { id, broken }: ProtocolRule,
  promise: Invariant,
): Generator<DraftedLabProgress, PlayedRun | string, void> {
  const kept = modelCheckingSetup(lab, broken);
  const setup = { ...kept, off: [id] };
  const result = yield* search(lab, setup, "rules", promise.id);
  if (!result) return `Without the rule “${id}”, no failure was found. ${tooLarge}`;
  const violation = result.violations.find(({ property }) => [noErrorsPropertyId, promise.id].includes(property));
  if (!violation)
    return `“${promise.title}” holds in every state without the rule “${id}”. Model the situation that needs the rule, or make the rule a fixed part of the code.`;
  const played = { lab, setup, run: runFromPath(lab, setup, violation.path) };
  if (violation.property === noErrorsPropertyId)
    return `Without the rule “${id}”, a handler throws in this run: ${tellInLine(played)}`;
  // The invariant cannot read the rules, but a variable of the module could pass them on.
  const events = [...historyEvents(played.run.history)];
  const judge = lab.build(kept).properties.find((property) => property.id === promise.id);
  if (!events.some(({ type }) => type === "answer") || judge?.checkHistory?.(events) !== false)
    return `Without the rule “${id}”, the invariant fails although no client gets a wrong answer. It must depend on its events alone.`;
  return played;
}
