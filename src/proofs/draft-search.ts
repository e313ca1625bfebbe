// Model-checks a draft. Its first invariant must judge only what clients see, hold in every state, and fail without
// each rule.
import { formatInteger } from "../base/format-number";
import { mapProgress } from "../base/generators";
import { uniqueBy } from "../base/maps";
import { joinList } from "../base/text";
import type { SearchBounds } from "../checker/search/bounds";
import { anyProperty } from "../checker/search/exploration";
import { canonicalJson } from "../kernel/canonical";
import { historyEvents } from "../kernel/client-history";
import type { RunSetup } from "../kernel/model";
import type { NetworkProperty } from "../kernel/network";
import { modelCheckingSetup, runFromPath, searchSafety } from "../lab-kit/checks/ablation";
import { faultNouns, safetyScope } from "../lab-kit/checks/search-scope";
import type { Lab, ProtocolRule } from "../lab-kit/lab";
import { noErrorsPropertyId } from "../lab-kit/user-lab";
import type { CheckedRule, DraftFacts, DraftFinding, DraftProgress } from "../reading/model/draft-report";
import { type PlayedRun, tell, tellInLine } from "./draft-narration";

/** A search of this size takes a few seconds in the sandbox. */
const bounds: SearchBounds = { statesMax: 500_000, bytesMax: 2 ** 27 };

type Invariant = NetworkProperty<unknown, unknown>;

interface Searched extends Pick<DraftFacts, "promise" | "states" | "faults" | "rules"> {
  readonly findings: readonly DraftFinding[];
  readonly counterexamples: readonly PlayedRun[];
}

const tooLarge = `The search stopped at ${formatInteger(bounds.statesMax)} states or at its memory limit, so nothing is proved. Allow each request only once, bound every counter and retry, use fewer nodes, requests or faults, and try channels: "fifo".`;

const search = (lab: Lab, setup: RunSetup, stage: DraftProgress["stage"], until: string) =>
  mapProgress(searchSafety(lab, { setup, bounds, until }), ({ states }): DraftProgress => ({ stage, states }));

export function* searchDraft(lab: Lab): Generator<DraftProgress, Searched, void> {
  const smallest = modelCheckingSetup(lab);
  const { properties } = lab.build(smallest);
  const promise = properties.find(({ id, kind }) => kind === "always" && id !== noErrorsPropertyId);
  const problems = [...formProblems(lab, promise, properties)];
  const faults = new Set<string>();
  let states = 0;
  let isSafe = true;
  // A rule's failure proves nothing in a configuration that fails anyway.
  const setups = [smallest, ...lab.rules.map(({ broken }) => modelCheckingSetup(lab, broken))];
  for (const setup of uniqueBy(setups, ({ parameters }) => canonicalJson(parameters))) {
    const result = yield* search(lab, setup, "safety", anyProperty);
    const scope = safetyScope(lab, setup, result);
    const [violation] = result.violations;
    states += result.states;
    for (const [id, budget] of Object.entries(scope.faults ?? {})) if (budget > 0) faults.add(id);
    isSafe = !violation && result.complete;
    if (violation) {
      const played = { lab, setup, run: runFromPath(lab, setup, violation.path) };
      const failure = violation.property === noErrorsPropertyId ? "a handler throws" : `“${violation.property}” fails`;
      problems.push(`With every rule on, ${failure} in this run: ${tellInLine(played)}`);
    } else if (!result.complete && !result.undecided) problems.push(tooLarge);
    else problems.push(...scope.warnings);
    if (!isSafe) break;
    if (setup === smallest)
      problems.push(...scope.unexercised.map(({ title }) => `No run reaches or tests “${title}”.`));
  }
  const rules: CheckedRule[] = [];
  const counterexamples: PlayedRun[] = [];
  for (const rule of lab.rules) {
    const { id, title, inPaper: mark, notInPaper: isAdded = false } = rule;
    const failure = isSafe && promise?.checkHistory ? yield* failureWithout(lab, rule, promise) : undefined;
    if (typeof failure === "string") problems.push(failure);
    else if (failure) counterexamples.push(failure);
    rules.push({ id, title, mark, isAdded, counterexample: typeof failure === "object" ? tell(failure) : [] });
  }
  return {
    findings: problems.map((message) => ({ message })),
    counterexamples,
    promise: promise?.title ?? "",
    states,
    faults: faultNouns([...faults]),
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
): Generator<DraftProgress, PlayedRun | string, void> {
  const kept = modelCheckingSetup(lab, broken);
  const setup = { ...kept, off: [id] };
  const { violations, complete } = yield* search(lab, setup, "rules", promise.id);
  const violation = violations.find(({ property }) => property === noErrorsPropertyId || property === promise.id);
  if (!violation)
    return complete
      ? `“${promise.title}” holds in every state without the rule “${id}”. Model the situation that needs the rule, or make the rule a fixed part of the code.`
      : `Without the rule “${id}”, no failure was found. ${tooLarge}`;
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
