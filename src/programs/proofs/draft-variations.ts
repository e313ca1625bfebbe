// Searches a sound draft again with each of its assumptions about the network and about crashes withdrawn, so that
// whether safety depends on one is computed, and not taken from the model.
import { joinList } from "#base/text";
import { historyEvents } from "#simulator/kernel/client-history";
import { networkModel } from "#simulator/kernel/network";
import { faultKindOf, mayCrash, zeroFaultBudget } from "#simulator/kernel/world";
import {
  modelCheckingSetup,
  runFromPath,
  type SafetyResult,
  withoutProperties,
} from "#simulator/lab-kit/checks/ablation";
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
const changed = (lab: Lab, change: Change): Lab => ({
  ...lab,
  build: (setup) => {
    const { symmetry: _, ...model } = lab.build(setup);
    return { ...model, ...networkModel({ ...model, budget: model.init.budget, ...change(model) }) };
  },
});

/** Returns the shortest run in which the first invariant fails, or else the verdict. */
function* outcomeOf(
  lab: Lab,
  setup: RunSetup,
  stage: Variation,
): Generator<DraftedLabProgress, PlayedRun | "holds" | "undecided", void> {
  const promise = promiseOf(lab)?.id ?? "";
  const searched = withoutProperties(lab, ({ id }) => id !== promise && id !== noErrorsPropertyId);
  let result: SafetyResult | undefined;
  try {
    result = yield* search(searched, setup, stage, promise);
  } catch (thrown) {
    // The code need not cope with runs that the draft rules out.
    if (!isSourceError(thrown)) throw thrown;
  }
  const violation = result?.violations.find(({ property }) => property === promise);
  if (!violation) return result?.complete && result.violations.length === 0 ? "holds" : "undecided";
  const run = runFromPath(lab, setup, violation.path);
  // A node whose handler has thrown is stopped, so the failure may be no fault of the protocol's.
  return run.violations().some(({ property }) => property === noErrorsPropertyId) ? "undecided" : { lab, setup, run };
}

/** Returns the nodes that are not clients, or all nodes if each is one. A client that forgets would only ask again. */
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

/** The draft's code may throw in these searches, which is no fault of the draft's. */
export function* searchVariations(lab: UserLab): Generator<DraftedLabProgress, readonly VariedSearch[], void> {
  const searches: VariedSearch[] = [];
  for (const { variation, condition, isCovered, change } of plansFor(lab)) {
    if (isCovered) continue;
    const earlierError = lab.thrown();
    const searched = yield* outcomeOf(changed(lab, change), modelCheckingSetup(lab), variation);
    // An invariant that throws counts as violated.
    const outcome = lab.thrown() === earlierError ? searched : "undecided";
    const hasFailed = typeof outcome === "object";
    searches.push({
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
  lab: Lab,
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
