// Converts the invariants and goals in a simulation's definition to the kernel's properties.
import { getOrInsert, memoizeLatest } from "#base/maps";
import { consistencyOf, isConsistent, operationsOf } from "#simulator/histories/client-operations";
import { emptyHistory, historyEvents } from "#simulator/kernel/client-history";
import {
  clientHistoryProperty,
  type LivenessModel,
  type NetworkProperty,
  nodeViewProperty,
} from "#simulator/kernel/network";
import { isRunning, type World } from "#simulator/kernel/world";
import type { AnyConfig, AnyDefinition, AnyMessage, AnyPresenter, AnyTypes, NodeView } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type { ClientEvent, Goal, HistoryInvariant, Invariant, LivenessGoal, Run, Snapshot } from "../contract/contract";
import { handlerErrorOf, isAwaitingStart, resetFields } from "./definition-handlers";
import { historyFields } from "./definition-history";
import { asymmetryError, permutationGenerators } from "./definition-symmetry";
import { adaptViolations } from "./definition-violations";
import { oncePerRun } from "./kit-functions";
import type { SourceError } from "../source-error";
import { stateIn } from "./traces";
import { noErrorsPropertyId, type UserCodeObservations } from "../user-lab";

type Predicate = (views: readonly NodeView[], run: AnyConfig) => boolean;
type AnyProperty = NetworkProperty<object, AnyMessage>;

/** A predicate's second argument. The snapshot is computed on demand, because most predicates never read it. */
class RunView implements Run<AnyTypes>, Snapshot<AnyTypes> {
  /** A sandboxed simulation may use every public member. */
  static readonly isLendable = true;
  readonly nodes: AnyConfig["nodes"];
  readonly settings: AnyConfig["settings"];
  readonly rules: AnyConfig["rules"];
  readonly #views: readonly NodeView[];
  #states: Snapshot<AnyTypes>["states"] | undefined;

  constructor({ nodes, settings, rules }: AnyConfig, views: readonly NodeView[]) {
    this.nodes = nodes;
    this.settings = settings;
    this.rules = rules;
    this.#views = views;
  }

  get states(): Snapshot<AnyTypes>["states"] {
    return (this.#states ??= Object.fromEntries(this.#views.map(({ self, state }) => [self, state])));
  }
  get stateOf(): Snapshot<AnyTypes>["stateOf"] {
    return (node) => this.#views.find(({ self }) => self === node)?.state ?? stateIn(this.states, node);
  }
  get down(): readonly string[] {
    return this.#views.filter(({ up }) => !up).map(({ self }) => self);
  }
}

const statesOf = (views: readonly NodeView[]): readonly object[] => views.map(({ state }) => state);
/** Gives all predicates the same array for one world, so that they can share work that is cached by its identity. */
const sharedStatesOf = memoizeLatest(statesOf);
const isStopped = (views: readonly NodeView[]): boolean =>
  views.some(({ state }) => handlerErrorOf(state) !== undefined);
/** A stopped or unstarted node has a state that the author's functions do not expect. */
const isIrregularState = (state: object): boolean => handlerErrorOf(state) !== undefined || isAwaitingStart(state);
const isIrregular = (views: readonly NodeView[]): boolean => views.some(({ isRegular }) => !isRegular);

/** A running node starts at once, so only one that is down or paused keeps the invariants waiting. */
const isSuspended = (world: World<object, AnyMessage>): boolean =>
  Object.entries(world.nodes).some(
    ([id, { state }]) => handlerErrorOf(state) !== undefined || (isAwaitingStart(state) && !isRunning(world, id)),
  );

/** A definition's properties, for any configuration. */
interface Properties extends Required<Pick<AnyPresenter, "violation" | "callout">> {
  safety(run: AnyConfig): readonly AnyProperty[];
  liveness(run: AnyConfig, init: (self: string) => object): LivenessModel<object, AnyMessage> | undefined;
}

export function adaptProperties(
  definition: AnyDefinition,
  calls: CallGuard,
  observations: UserCodeObservations,
): Properties {
  const { invariants, reachable = {}, eventually, liveness = {} } = definition;
  /** The first exception that each invariant threw, which is shown instead of a description of the violation. */
  const errors = new Map<string, SourceError>();
  const configs = new WeakMap<object, AnyConfig>();
  const noteGoalError = (error: SourceError): void => void (observations.goalError ??= error);
  // All properties share one view function, so that the checker evaluates them together.
  const view = viewFunction(definition, calls);
  const observed = operationObserver(observations);
  const propertyOf = (id: string, kind: "always" | "reachable", claim: Goal<AnyTypes> | HistoryInvariant<AnyTypes>) => {
    const { title } = claim;
    if ("history" in claim)
      return (): AnyProperty => clientHistoryProperty({ id, kind, title }, observed(historyPredicate(claim, calls)));
    const onError =
      kind === "always" ? (error: SourceError) => void getOrInsert(errors, id, () => error) : noteGoalError;
    const predicate = guardPredicate(predicateOf(definition, claim, calls), calls, onError);
    return (run: AnyConfig): AnyProperty =>
      nodeViewProperty(view, {
        id,
        kind,
        title,
        holds: (views) => (isIrregular(views) ? kind === "always" : predicate(views, run)),
        ...(claim.whenQuiet && { whenQuiet: true }),
      });
  };
  const noErrors = (): AnyProperty =>
    nodeViewProperty(view, {
      id: noErrorsPropertyId,
      kind: "always",
      title: "Handlers run without errors",
      holds: (views) => !isStopped(views),
    });
  const builders = [
    ...Object.entries(invariants).map(([id, claim]) =>
      invariantOf(claim, (part) => propertyOf(id, "always", part), calls),
    ),
    ...(calls.catchesErrors ? [noErrors] : []),
    ...Object.entries(reachable).map(([id, claim]) => propertyOf(id, "reachable", claim)),
  ];
  const goalOf = (id: string, { title, holds, recurrence }: LivenessGoal<AnyTypes>, run: AnyConfig) => {
    const isReached = guardPredicate(
      (all) => holds(statesOf(running(all)), new RunView(run, all)),
      calls,
      noteGoalError,
    );
    const predicate = (all: readonly NodeView[]): boolean => !isIrregular(running(all)) && isReached(all, run);
    const property: AnyProperty = nodeViewProperty(view, { id, title, kind: "reachable", holds: predicate });
    return { ...property, ...(recurrence && { recurrence }) };
  };
  return {
    safety: (run) => {
      const properties = builders.map((build) => build(run));
      for (const property of properties) configs.set(property, run);
      return properties;
    },
    liveness: (run, init) =>
      eventually && {
        goals: Object.entries(eventually).map(([id, goal]) => goalOf(id, goal, run)),
        ...abstractionsOf(liveness, [...(liveness.ignored ?? []), ...historyFields(definition)], run, init, calls),
      },
    ...adaptViolations(invariants, { errors, configs }, calls, observations),
  };
}

/** Builds an invariant, with what its verdict needs to know besides whether it holds. */
function invariantOf(
  claim: Invariant<AnyTypes> | HistoryInvariant<AnyTypes>,
  propertyOf: (claim: Goal<AnyTypes> | HistoryInvariant<AnyTypes>) => (run: AnyConfig) => AnyProperty,
  calls: CallGuard,
): (run: AnyConfig) => AnyProperty {
  const { title, exercised, caveat, lemma, stall, applies, exemption } = claim;
  const build = propertyOf(
    applies && "holds" in claim
      ? { ...claim, holds: (states, run) => !applies(states, run) || claim.holds(states, run) }
      : claim,
  );
  const buildScope = applies && propertyOf({ title, holds: applies });
  const model = "history" in claim && typeof claim.history === "string" ? claim.history : undefined;
  return (run) => ({
    ...build(run),
    ...(model && {
      isUndecided: ({ history = emptyHistory }) => consistencyOf(historyEvents(history), model) === "undecided",
    }),
    ...("holds" in claim && { isSuspended }),
    ...(lemma && { isLemma: true }),
    ...(stall && { isStall: true }),
    ...(exercised && { isExercised: () => callWithFallback(calls, () => exercised(run.settings, run), true) }),
    ...(caveat && { caveat: () => callWithFallback(calls, () => caveat(run.settings, run), undefined) }),
    ...(exemption !== undefined && { exemption }),
    ...(buildScope && { applies: buildScope(run).holds }),
  });
}

const viewFunction =
  ({ project }: AnyDefinition, calls: CallGuard) =>
  (state: object, self: string, up: boolean): NodeView => {
    const isRegular = !isIrregularState(state);
    return {
      state: project && isRegular ? calls.make("project", () => project(state, self)) : state,
      self,
      up,
      isRegular,
    };
  };

const running = (views: readonly NodeView[]): readonly NodeView[] => views.filter(({ up }) => up);

/** Converts the `liveness` options, which abstract states so that they can recur. */
const abstractionsOf = (
  { compared, consecutive, round }: NonNullable<AnyDefinition["liveness"]>,
  ignored: readonly string[],
  { nodes }: AnyConfig,
  init: (self: string) => object,
  calls: CallGuard,
): Omit<LivenessModel<object, AnyMessage>, "goals"> => ({
  forget: (state, self) => (ignored.length === 0 ? state : resetFields(state, init(self), ignored)),
  ...(compared && {
    compared: {
      fields: compared,
      owners: round || consecutive ? 1 : nodes.length,
      ...(consecutive && { consecutive }),
    },
  }),
  ...(round && { round: (message) => calls.run(() => round(message)) }),
});

type HistoryPredicate = (events: readonly ClientEvent[]) => boolean;

/** Returns a wrapper for predicates, which notes the kinds of operation that never complete in a user's simulation. */
function operationObserver({ pendingKinds }: UserCodeObservations): (holds: HistoryPredicate) => HistoryPredicate {
  if (!pendingKinds) return (holds) => holds;
  const completed = new Set<string>();
  const isUncompleted = (event: ClientEvent): boolean => event.type === "call" && !completed.has(event.kind);
  return (holds) => (events) => {
    if (events.some(isUncompleted))
      for (const { kind, status } of operationsOf(events)) {
        if (status === "ok") completed.add(kind);
        if (completed.has(kind)) pendingKinds.delete(kind);
        else pendingKinds.set(kind, (pendingKinds.get(kind) ?? 0) + 1);
      }
    return holds(events);
  };
}

const historyPredicate =
  ({ history, also }: HistoryInvariant<AnyTypes>, calls: CallGuard) =>
  (events: readonly ClientEvent[]): boolean =>
    (typeof history === "function"
      ? callWithFallback(calls, () => history(events), false)
      : isConsistent(events, history)) &&
    (!also || callWithFallback(calls, () => also(operationsOf(events)), false));

/**
 * Returns a goal's predicate. In a user's file, it also verifies that the answer does not depend on the names of
 * symmetric nodes, unless that would mean applying a custom renaming to projected states.
 */
function predicateOf(definition: AnyDefinition, { title, holds }: Goal<AnyTypes>, calls: CallGuard): Predicate {
  // A user's predicate gets an array of its own, because it might sort it in place.
  const listStates = calls.catchesErrors ? statesOf : sharedStatesOf;
  const evaluate: Predicate = (views, run) => holds(listStates(views), new RunView(run, views));
  if (!definition.symmetric || !calls.catchesErrors || (definition.rename && definition.project)) return evaluate;
  const permutations = oncePerRun((run: AnyConfig) =>
    permutationGenerators(definition, run).map((rename) => {
      const cache = new WeakMap<NodeView, NodeView>();
      const sources = run.nodes.map((node) => run.nodes.findIndex((source) => rename.value(source) === node));
      const renameView = (view: NodeView): NodeView =>
        getOrInsert(cache, view, () => ({ ...view, self: rename.value(view.self), state: rename.state(view.state) }));
      return (views: readonly NodeView[]) => views.map((view, at) => renameView(views[sources[at] ?? at] ?? view));
    }),
  );
  return (views, run) => {
    const answer = evaluate(views, run);
    if (permutations(run).some((permute) => !evaluate(permute(views), run) !== !answer))
      throw asymmetryError(`“${title}”`);
    return answer;
  };
}

/** Wraps a predicate so that an exception is reported to `onError` and counts as false. */
function guardPredicate(predicate: Predicate, calls: CallGuard, onError: (error: SourceError) => void): Predicate {
  if (!calls.catchesErrors) return predicate;
  return (views, run) =>
    calls.attempt(
      () => calls.run(() => predicate(views, run)),
      (error) => (onError(error), false),
    );
}
