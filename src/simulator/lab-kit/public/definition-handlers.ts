// Wraps an author's handlers, which act through `here`, as pure functions that return their effects.
import { deepEqual } from "#simulator/kernel/canonical";
import type { HandlerResult, Protocol } from "#simulator/kernel/protocol";
import { type AnyConfig, type AnyDefinition, type AnyMessage, type AnyNodeContext, resolve } from "./any-types";
import { type CallGuard, callOrReject } from "./call-guard";
import type { Next } from "../contract/contract";
import {
  assertSymmetricRequests,
  assertSymmetricStep,
  noRenaming,
  type NodeRenamer,
  sortSets,
} from "./definition-symmetry";
import { HandlerContext } from "./handler-context";
import type { UserCodeObservations } from "../user-lab";
import { describeError, type SourceError } from "../source-error";

type State = object;
type Outcome = HandlerResult<State, AnyMessage>;
/** Handles one event. `rename` must be applied to the event's contents, so that symmetry can be tested. */
type Handler = (state: State, here: HandlerContext, rename: NodeRenamer) => Next<State>;

/** Holds the exception that stopped a node, which then ignores every event. */
const errorField = "$error";
/**
 * Marks a node whose first `onStart` makes a random choice. A run has only one initial state, so that call becomes a
 * step of its own: it runs when `startTimerName` expires, or just before the node's first other event.
 */
const startingField = "$starting";
export const startTimerName = "$start";
export const reservedFields: readonly string[] = [errorField, startingField];

export const handlerErrorOf = (state: State): string | undefined =>
  (state as { readonly [errorField]?: string })[errorField];
export const stoppedBy = (error: SourceError, state: State = {}): State => ({
  ...state,
  [errorField]: describeError(error),
});
export const isAwaitingStart = (state: State): boolean => startingField in state;

/**
 * Returns the limit on identical in-flight messages. It defaults to 2 with `onTimer`, because timers can resend a
 * message indefinitely, and otherwise to no limit.
 */
const automaticCopyLimit = ({ copies, onTimer }: AnyDefinition): number | undefined =>
  typeof copies === "string" ? undefined : (copies ?? (onTimer && 2));

/** Returns the highest limit that any send can have. */
export const messageCopyLimit = (definition: AnyDefinition): number | undefined =>
  definition.copies === "resend" ? 1 : automaticCopyLimit(definition);

export function protocolOf(
  definition: AnyDefinition,
  run: AnyConfig,
  calls: CallGuard,
  observations: UserCodeObservations,
): Protocol<State, AnyMessage, object> {
  const { onCrash, requests } = definition;
  const init = (self: string): State =>
    calls.attempt(
      () =>
        calls.make("init", () => {
          const state = sortSets(definition.init(self, run), definition.sets);
          if (calls.catchesErrors) assertSymmetricRequests(definition, state, self, run);
          return state;
        }),
      (error) => stoppedBy(error),
    );
  return {
    init,
    inputs: (state, self) =>
      requests && handlerErrorOf(state) === undefined && !isAwaitingStart(state)
        ? callOrReject(calls, "requests", () => calls.freeze(requests(state, self, run) ?? []), [])
        : [],
    on: eventHandler(definition, run, createHandlerRunner(definition, calls, observations)),
    recover: (state, self) =>
      resetFields(
        state,
        init(self),
        calls.run(() => resolve(definition.volatile, run) ?? []),
      ),
    ...(onCrash && {
      detected: (self, state) =>
        calls
          .make("onCrash", () => onCrash(state, self, run))
          .map(({ to, message }) => ({ type: "send", to, message })),
    }),
  };
}

/** Fields that neither state has, such as those of another kind of node, stay absent. */
export const resetFields = (state: State, initial: State, fields: readonly string[]): State => ({
  ...state,
  ...Object.fromEntries(
    fields
      .filter((field) => field in state || field in initial)
      .map((field) => [field, (initial as Readonly<Record<string, unknown>>)[field]]),
  ),
});

function eventHandler(
  { onStart, onRequest, onMessage, onTimer }: AnyDefinition,
  { nodes, settings, rules }: AnyConfig,
  react: ReturnType<typeof createHandlerRunner>,
): Protocol<State, AnyMessage, object>["on"] {
  const start = (state: State, node: AnyNodeContext, restarted: boolean): Outcome =>
    react("onStart", state, node, (nodeState, here) =>
      isAwaitingStart(state) ? nodeState : onStart?.(nodeState, here, restarted),
    );
  const startFirstTime = (state: State, node: AnyNodeContext): Outcome => {
    let hasChoice = false;
    const pick: AnyNodeContext["pick"] = (from, weights) => ((hasChoice ||= from.length > 1), node.pick(from, weights));
    const outcome = start(state, { ...node, pick }, false);
    if (!hasChoice) return outcome;
    return [
      { ...state, [startingField]: true },
      { type: "setTimer", timer: startTimerName, after: [0, 0] },
    ];
  };
  return (state, event, { self, peers, pick, now }) => {
    // The fields are listed explicitly, because a spread takes a quarter of the time of a long run.
    const node: AnyNodeContext = { nodes, settings, rules, self, peers, pick, now };
    switch (event.type) {
      case "start":
        if (!onStart) return [state];
        return event.initial ? startFirstTime(state, node) : start(state, node, true);
      case "input":
        return react("onRequest", state, node, (before, here, rename) =>
          onRequest?.(before, rename.value(event.input), here),
        );
      case "timer":
        return event.timer === startTimerName
          ? start(state, node, false)
          : react("onTimer", state, node, (before, here) => onTimer?.(before, event.timer, here));
      case "message": {
        const { message, from } = event;
        return react(`onMessage.${message.type}`, state, node, (before, here, rename) =>
          onMessage[message.type]?.(before, rename.message(message), rename.value(from), here),
        );
      }
    }
  };
}

function createHandlerRunner(
  definition: AnyDefinition,
  calls: CallGuard,
  observations: UserCodeObservations,
): (name: string, state: State, node: AnyNodeContext, handle: Handler) => Outcome {
  const scope = { definition, calls, observations };
  const limit = automaticCopyLimit(definition);
  const run = (state: State, node: AnyNodeContext, handle: Handler, rename: NodeRenamer): Outcome => {
    const here = new HandlerContext(node, scope);
    const started = isAwaitingStart(state) ? finishStart(definition, state, here) : state;
    return [sortSets(handle(started, here, rename) ?? started, definition.sets), ...here.effects];
  };
  const limitRepeats = (state: State, outcome: Outcome): Outcome => {
    if (limit === undefined || !deepEqual(state, outcome[0])) return outcome;
    const [next, ...effects] = outcome;
    return [next, ...effects.map((effect) => (effect.type === "send" ? { ...effect, limit } : effect))];
  };
  if (!calls.catchesErrors)
    return (_, state, node, handle) => limitRepeats(state, run(state, node, handle, noRenaming));
  const runChecked = (state: State, node: AnyNodeContext, handle: Handler): Outcome => {
    if (!definition.symmetric) return run(state, node, handle, noRenaming);
    let hasChosen = false;
    const pick: AnyNodeContext["pick"] = (from, weights) => ((hasChosen = true), node.pick(from, weights));
    const outcome = run(state, { ...node, pick }, handle, noRenaming);
    // A choice is recorded by its index, which means something else once the nodes are renamed.
    if (!hasChosen)
      assertSymmetricStep(definition, node, outcome, (other, rename) =>
        run(rename.state(state), other, handle, rename),
      );
    assertSymmetricRequests(definition, outcome[0], node.self, node);
    return outcome;
  };
  return (name, state, node, handle) => {
    if (handlerErrorOf(state) !== undefined) return [state];
    return calls.attempt<Outcome>(
      () => {
        const outcome = calls.run(() => runChecked(state, node, handle));
        calls.make(name, () => outcome[0]);
        return limitRepeats(state, outcome);
      },
      (error) => [stoppedBy(error, state)],
    );
  };
}

function finishStart({ onStart }: AnyDefinition, state: State, here: HandlerContext): State {
  const initial = Object.freeze(Object.fromEntries(Object.entries(state).filter(([key]) => key !== startingField)));
  here.clearTimer(startTimerName);
  return onStart?.(initial, here, false) ?? initial;
}
