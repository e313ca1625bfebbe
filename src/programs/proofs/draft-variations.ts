// Searches a sound draft again under weaker assumptions about the network and about crashes, one at a time, so that
// the checker and not the model says whether safety depends on each.
import { mapProgress } from "#base/generators";
import { joinList } from "#base/text";
import { historyEvents } from "#simulator/kernel/client-history";
import { networkModel } from "#simulator/kernel/network";
import { faultKindOf, mayCrash, zeroFaultBudget } from "#simulator/kernel/world";
import { modelCheckingSetup, runFromPath, withoutProperties } from "#simulator/lab-kit/checks/ablation";
import type { RunSetup } from "#simulator/kernel/model";
import type { Lab } from "#simulator/lab-kit/lab";
import { isSourceError } from "#simulator/lab-kit/source-error";
import { noErrorsPropertyId, type UserLab } from "#simulator/lab-kit/user-lab";
import type { DraftedLabProgress, Variation, VariedSearch } from "#reading/model/drafted-lab-report";
import { promiseOf, search } from "./draft-search";
import { type PlayedRun, playScenario, tell, tellInLine } from "./played-draft";

type Model = ReturnType<Lab["build"]>;
type Change = (model: Model) => Partial<Parameters<typeof networkModel<unknown, unknown, unknown>>[0]>;

/** Symmetry is dropped, because a change may tell the nodes apart. */
const changed = (lab: UserLab, change: Change): UserLab => ({
  ...lab,
  build: (setup) => {
    const { symmetry: _, ...model } = lab.build(setup);
    return { ...model, ...networkModel({ ...model, budget: model.init.budget, ...change(model) }) };
  },
});

/**
 * Returns the shortest run in which the first invariant fails, or else the verdict. A draft need not cope with runs
 * that it rules out, so an exception in its code leaves the search undecided.
 */
function* outcomeOf(
  lab: UserLab,
  setup: RunSetup,
  stage: Variation,
): Generator<DraftedLabProgress, PlayedRun | "holds" | "undecided", void> {
  const promise = promiseOf(lab)?.id ?? "";
  const searched = withoutProperties(lab, ({ id }) => id !== promise && id !== noErrorsPropertyId);
  const thrownBefore = lab.thrownCount();
  try {
    const result = yield* search(searched, setup, stage, promise);
    // An exception stops a node, or counts as a violation if an invariant throws it. Neither is the protocol's doing.
    if (lab.thrownCount() > thrownBefore) return "undecided";
    const violation = result?.violations.find(({ property }) => property === promise);
    if (violation) return { lab, setup, run: runFromPath(lab, setup, violation.path) };
    return result?.complete && result.violations.length === 0 ? "holds" : "undecided";
  } catch (thrown) {
    if (isSourceError(thrown)) return "undecided";
    throw thrown;
  }
}

/** Returns the nodes that are not clients, or every node if all are. A client with amnesia would just ask again. */
function serversOf(lab: Lab, model: Model): readonly string[] {
  const events = lab.scenarios.flatMap((scenario) => [...historyEvents(playScenario(lab, scenario).run.history)]);
  const clients = new Set(events.map(({ client }) => client));
  const servers = model.nodes.filter((node) => !clients.has(node) || model.crashable?.includes(node));
  return servers.length > 0 ? servers : model.nodes;
}

interface Plan {
  readonly variation: Variation;
  readonly condition: string;
  /** Whether the draft's own search covers it. */
  readonly isCovered: boolean;
  readonly change: Change;
}

const withFault = ({ init: { budget } }: Model, kind: "duplicate" | "drop" | "crash") => ({
  budget: { ...budget, [kind]: Math.max(budget[kind], 1) },
});

function plansFor(lab: Lab): readonly Plan[] {
  const own = lab.build(modelCheckingSetup(lab));
  const { budget } = own.init;
  const crashable = serversOf(lab, own);
  const anyServer = joinList(crashable, "or");
  return [
    {
      variation: "reordering",
      condition: "messages are reordered",
      isCovered: own.channels === "any",
      change: () => ({ channels: "any" }),
    },
    {
      variation: "duplicates",
      condition: "a message is duplicated",
      isCovered: budget.duplicate > 0,
      change: (model) => withFault(model, "duplicate"),
    },
    {
      variation: "loss",
      condition: "a message is lost",
      isCovered: budget.drop > 0,
      change: (model) => withFault(model, "drop"),
    },
    {
      variation: "crashes",
      condition: `${anyServer} crashes`,
      isCovered: budget.crash > 0 && crashable.every((node) => mayCrash(own, node)),
      change: (model) => ({ ...withFault(model, "crash"), crashable }),
    },
    {
      variation: "amnesia",
      condition: `${anyServer} restarts with its state lost`,
      isCovered: false,
      change: (model) => ({
        ...withFault(model, "crash"),
        crashable,
        protocol: { ...model.protocol, recover: (_, self, nodes) => model.protocol.init(self, nodes) },
      }),
    },
  ];
}

interface VariationProgress extends DraftedLabProgress {
  /** The verdicts so far. A search that has not ended is undecided. */
  readonly searches: readonly VariedSearch[];
}

export function* searchVariations(lab: UserLab): Generator<VariationProgress, readonly VariedSearch[], void> {
  const plans = plansFor(lab).filter(({ isCovered }) => !isCovered);
  let searches = plans.map(({ variation, condition }): VariedSearch => ({
    variation,
    condition,
    verdict: "undecided",
    counterexample: [],
  }));
  for (const [at, { variation, condition, change }] of plans.entries()) {
    const soFar = searches;
    yield { stage: variation, states: 0, searches: soFar };
    const outcome = yield* mapProgress(
      outcomeOf(changed(lab, change), modelCheckingSetup(lab), variation),
      (progress) => ({ ...progress, searches: soFar }),
    );
    const hasFailed = typeof outcome === "object";
    searches = soFar.with(at, {
      variation,
      condition,
      verdict: hasFailed ? "fails" : outcome,
      counterexample: hasFailed ? tell(outcome) : [],
    });
  }
  return searches;
}

/**
 * Returns advice on each rule that ordered channels make unnecessary unless there is a fault. Such a rule exists to
 * survive reordering, and a draft that assumes order has to invent a fault to show it failing.
 */
export function* rulesHiddenByOrder(
  lab: UserLab,
  counterexamples: readonly PlayedRun[],
): Generator<DraftedLabProgress, readonly string[], void> {
  const ordered = changed(lab, () => ({ budget: {} }));
  const reordered = changed(lab, () => ({ budget: {}, channels: "any" }));
  const advice: string[] = [];
  for (const { id, broken } of lab.rules) {
    const kept = modelCheckingSetup(lab, broken);
    const setup = { ...kept, off: [id] };
    const known = counterexamples.find((played) => played.setup.off.includes(id));
    const needsNoFault = known?.run.steps.every(({ action }) => !(faultKindOf(action) in zeroFaultBudget));
    if (lab.build(kept).channels === "any" || needsNoFault) continue;
    if ((yield* outcomeOf(ordered, setup, "reordering")) !== "holds") continue;
    const failure = yield* outcomeOf(reordered, setup, "reordering");
    if (typeof failure === "object" && (yield* outcomeOf(reordered, kept, "reordering")) === "holds")
      advice.push(
        `Your ordered channels hide the need for the rule “${id}”. With channels: "any", it is needed even without a fault. Unless the paper assumes order, use those channels, and tell this run: ${tellInLine(failure)}`,
      );
  }
  return advice;
}
