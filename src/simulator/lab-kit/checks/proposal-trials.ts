// One search, or one replay of a script, on the way to a proposal's verdict.
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { SearchProgress } from "#simulator/checker/search/exploration";
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { chooseByCue } from "#simulator/kernel/step-choosers";
import type { Lab, LabProposal, Scenario } from "../lab";
import type { CheckKind, ProposalSearch } from "../check-results";
import { runFromPath, searchSafety, withoutProperties } from "./ablation";
import { recordChoices, sameReaction } from "./bound-tracking";
import { type LivenessCounterexample, livenessCounterexamples, searchLabLiveness } from "./liveness";
import { livenessOutcome, livenessScope, randomSearchScope, safetyScope } from "./search-scope";

export interface Trial {
  readonly kind: CheckKind;
  readonly setup: RunSetup;
  /** The property whose failure ends a safety search. Failures of the others are still reported. */
  readonly until: string;
  /** Leaves out the invariants that describe stalls. */
  readonly ignoresStalls?: true;
  /** Replaces the search. */
  readonly script?: LabProposal["script"];
}

export interface TrialResult extends ProposalSearch {
  readonly complete: boolean;
  readonly failure: (LivenessCounterexample & { readonly property: string }) | undefined;
  /** The `reachable` properties that some state satisfied. */
  readonly reached: readonly string[];
  /** Whether any step differed from the one that the unchanged protocol would have taken. */
  readonly differs: boolean;
}

/** Limits the runs with premature timeouts. A control shows that this is enough to expose a similar rule. */
const prematureStates = 20_000;

export function* runTrial(lab: Lab, trial: Trial, bounds: SearchBounds): Generator<SearchProgress, TrialResult, void> {
  const { kind, setup, until, script } = trial;
  // A failing run becomes a scenario of its own, in which nothing is planned.
  const unplanned: Lab = { ...lab, scenarios: [{ ...(lab.scenarios[0] as Scenario), schedule: [] }] };
  if (script) return replayScript(unplanned, trial, script);
  const [watched, differs] = watchForDifference(trial.ignoresStalls ? withoutStalls(lab) : lab);
  if (kind === "liveness") {
    const result = yield* searchLabLiveness(watched, { setup, bounds, prematureStates });
    const failures = result.goals.flatMap((goal) =>
      livenessCounterexamples(unplanned, setup, goal).map((found) => ({
        ...found,
        property: goal.goals.includes(until) ? until : (goal.goals[0] ?? until),
      })),
    );
    const failure = failures.find(({ property }) => property === until) ?? failures[0];
    const scope = livenessScope(lab, setup, result);
    const complete = livenessOutcome(result) === "holds";
    return { kind, states: result.states, complete, scope, failure, reached: [], differs: differs() };
  }
  const result = yield* searchSafety(watched, { setup, bounds, until });
  // A wrong result outranks a stall, even if the stall is what the search was for.
  const { properties } = lab.build(setup);
  const wrong = result.violations.filter(({ property }) =>
    properties.some(({ id, isStall, isLemma }) => id === property && !isStall && !isLemma),
  );
  const candidates = wrong.length > 0 ? wrong : result.violations;
  const violation = candidates.find(({ property }) => property === until) ?? candidates[0];
  return {
    kind,
    states: result.states,
    complete: result.complete,
    scope: safetyScope(lab, setup, result),
    failure: violation && { property: violation.property, run: runFromPath(unplanned, setup, violation.path) },
    reached: result.witnesses.map(({ property }) => property),
    differs: differs(),
  };
}

const withoutStalls = (lab: Lab): Lab => withoutProperties(lab, ({ isStall }) => isStall === true);

/** Replays a script for as long as its steps are possible. */
function replayScript(lab: Lab, { kind, setup, until }: Trial, script: NonNullable<Trial["script"]>): TrialResult {
  const run = runFromPath(lab, setup, []);
  for (const cue of script) {
    const step = chooseByCue(run, cue);
    if (!step) break;
    run.append(step);
  }
  const fails = run.verdicts().some(({ property, decidedAt }) => property === until && decidedAt !== undefined);
  const scope = randomSearchScope(lab, setup);
  const failure = fails ? { property: until, run } : undefined;
  return { kind, states: 0, complete: false, scope, failure, reached: [], differs: fails };
}

/** Wraps a simulation so that its handlers also run with every rule on, until the two results first differ. */
function watchForDifference(lab: Lab): readonly [Lab, () => boolean] {
  let differs = false;
  const build: Lab["build"] = (setup) => {
    const model = lab.build(setup);
    if (setup.off.length === 0) return model;
    const { protocol } = model;
    const { protocol: original } = lab.build({ ...setup, off: [] });
    const on: typeof protocol.on = (state, event, env) => {
      if (differs) return protocol.on(state, event, env);
      const [pick, replay] = recordChoices(env.pick);
      const { self, peers, now } = env;
      const reaction = protocol.on(state, event, { self, peers, now, pick });
      differs = !sameReaction(reaction, original.on(state, event, { self, peers, now, pick: replay() }));
      return reaction;
    };
    const inputs: typeof protocol.inputs = (...args) => {
      const offered = protocol.inputs(...args);
      differs ||= !deepEqual(offered, original.inputs(...args));
      return offered;
    };
    const recover: NonNullable<typeof protocol.recover> = (state, ...rest) => {
      const recovered = protocol.recover?.(state, ...rest) ?? state;
      differs ||= !deepEqual(recovered, original.recover?.(state, ...rest) ?? state);
      return recovered;
    };
    return { ...model, protocol: { ...protocol, on, inputs, recover } };
  };
  return [{ ...lab, build }, () => differs];
}
