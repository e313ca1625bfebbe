// Judges a proposal with the model checker. The declared verdict selects the searches, but only their results decide.
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import { canonicalJson } from "#simulator/kernel/canonical";
import type { Lab, LabProposal, ProtocolRule } from "../lab";
import type { ProposalResult, ProposalSearch } from "../check-results";
import { switchableRules } from "../settings";
import { modelCheckingSetup } from "./ablation";
import { checkKindOf } from "./check-plan";
import { findNearMiss } from "./near-miss";
import { runTrial, type Trial, type TrialResult } from "./proposal-trials";

type Search<T> = Generator<SearchProgress, T, void>;

/** A search that shows a verdict to be meaningful. */
export interface Control extends Pick<TrialResult, "kind" | "states" | "complete"> {
  /** The similar rule that was off instead of the proposal's. Undefined if every rule was on. */
  readonly without: string | undefined;
  readonly failed: string | undefined;
  readonly passed: boolean;
}

/** Where a proposal breaks, the unchanged protocol is searched for this many states, or twice as many as that took. */
const controlStatesMin = 50_000;

const similarRules = (lab: Lab, { unlike }: LabProposal): readonly ProtocolRule[] =>
  switchableRules(lab).filter(({ id }) => unlike.includes(id));

/** Returns the search that exposes `failing`, with the proposal's own settings on top and `off` switched off. */
function trialFor(lab: Lab, failing: ProtocolRule, proposal: LabProposal, off: ProtocolRule): Trial {
  const setup = modelCheckingSetup(lab, { parameters: { ...failing.broken.parameters, ...proposal.ownSettings } });
  return { kind: checkKindOf(lab, failing), setup: { ...setup, off: [off.id] }, until: off.protects };
}

/** Returns the searches behind a verdict. Safety comes first, because "stuck" also claims that nothing breaks. */
function trialsOf(lab: Lab, proposal: LabProposal): readonly Trial[] {
  const { id, verdict, protects, script } = proposal;
  const own = trialFor(lab, proposal, proposal, proposal);
  const smallest: Trial = { kind: "safety", setup: { ...modelCheckingSetup(lab), off: [id] }, until: protects };
  if (verdict === "breaks") return [{ ...own, script }];
  if (verdict === "stuck") return [{ ...smallest, ignoresStalls: true }, own];
  const trials = similarRules(lab, proposal).map((each) => trialFor(lab, each, proposal, proposal));
  const distinct = [...new Map(trials.map((trial) => [canonicalJson([trial.kind, trial.setup]), trial])).values()];
  const safety = distinct.filter(({ kind }) => kind === "safety");
  return [...(safety.length > 0 ? safety : [smallest]), ...distinct.filter(({ kind }) => kind === "liveness")];
}

/** Runs the searches whose outcome a reader is shown. The result depends only on the arguments. */
export function* judgeProposal(lab: Lab, proposal: LabProposal, bounds: SearchBounds): Search<ProposalResult> {
  const results: TrialResult[] = [];
  const searches = (): readonly ProposalSearch[] => results.map(({ kind, states, scope }) => ({ kind, states, scope }));
  const undecided = (doubt: string): ProposalResult => ({ verdict: "undecided", doubt, searches: searches() });
  for (const trial of trialsOf(lab, proposal)) {
    const result = yield* runTrial(lab, trial, bounds);
    results.push(result);
    if (result.failure) {
      const { property, run, repeatsFrom } = result.failure;
      const invariant = run.model.properties.find(({ id }) => id === property);
      // A changed protocol may violate a step of the original's proof and still be safe.
      if (invariant?.isLemma) return undecided(`Only “${invariant.title}” fails, which is a lemma.`);
      const { parameters: settings, seed } = trial.setup;
      const isShortest = trial.kind === "safety" && !trial.script;
      return {
        verdict: trial.kind === "liveness" || invariant?.isStall ? "stuck" : "breaks",
        searches: searches(),
        run: {
          property,
          settings,
          seed,
          steps: run.steps,
          isShortest,
          ...(repeatsFrom !== undefined && { repeatsFrom }),
        },
      };
    }
    if (!result.complete) return undecided(trial.script ? "The script does not fail." : "A search stopped at a limit.");
  }
  const idle = results.find(({ kind }) => !results.some((other) => other.kind === kind && other.differs));
  if (idle) return undecided(`The proposal never changed a step in the ${idle.kind} search.`);
  const unreached = lab
    .build(modelCheckingSetup(lab))
    .properties.find(({ id, kind }) => kind === "reachable" && !results.some(({ reached }) => reached.includes(id)));
  if (unreached) return undecided(`No run reached “${unreached.title}”.`);
  const acting = trialsOf(lab, proposal).find((_, at) => results[at]?.differs);
  const nearMiss = acting && (yield* findNearMiss(lab, acting.setup, bounds));
  return { verdict: "works", searches: searches(), ...(nearMiss && { nearMiss }) };
}

/**
 * Runs the searches that make a verdict meaningful. A failure must disappear when the rule is on, and a configuration
 * in which nothing failed must be large enough to expose each similar rule.
 */
export function* runControls(
  lab: Lab,
  proposal: LabProposal,
  { searches, run }: ProposalResult,
  bounds: SearchBounds,
): Search<readonly Control[]> {
  const controlOf = (
    { kind, states, complete, failure }: TrialResult,
    without: string | undefined,
    passed: boolean,
  ) => ({
    kind,
    states,
    complete,
    without,
    failed: failure?.property,
    passed,
  });
  const trial = trialsOf(lab, proposal)[searches.length - 1];
  const found = searches.at(-1);
  if (run && trial && found) {
    const isSafety = trial.kind === "safety";
    const statesMax = Math.min(bounds.statesMax, isSafety ? Math.max(controlStatesMin, 2 * found.states) : Infinity);
    const result = yield* runTrial(lab, { ...trial, setup: { ...trial.setup, off: [] } }, { ...bounds, statesMax });
    return [controlOf(result, undefined, !result.failure && (isSafety || result.complete))];
  }
  const controls: Control[] = [];
  for (const similar of similarRules(lab, proposal)) {
    const result = yield* runTrial(lab, trialFor(lab, similar, proposal, similar), bounds);
    controls.push(controlOf(result, similar.id, result.failure?.property === similar.protects));
  }
  return controls;
}
