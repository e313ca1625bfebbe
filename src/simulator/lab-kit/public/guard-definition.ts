// Wraps the handlers and properties in a user's definition, so that a result which would make a verdict meaningless is
// noticed. The checker caches these calls, so none of this is in its inner loop.
import { isObject } from "#base/json";
import { joinList } from "#base/text";
import { deepEqual } from "#simulator/kernel/canonical";
import { objectOperationKinds } from "#simulator/kernel/client-history";
import type { UserCodeObservations } from "../user-lab";
import type { AnyDefinition } from "./any-types";
import type { UserCodeGuard } from "./call-guard";
import { HandlerContext } from "./handler-context";

type Callable = (...args: unknown[]) => unknown;
type Wrapper = (name: string, call: Callable) => Callable;

/** Returns a copy of an object in which the functions that `wrappers` names are wrapped. */
function wrapFunctions<T extends object>(owner: T, prefix: string, wrappers: Readonly<Record<string, Wrapper>>): T {
  const wrapped = Object.entries(wrappers).flatMap(([key, wrap]) => {
    const call = (owner as Readonly<Record<string, unknown>>)[key];
    return typeof call === "function" ? [[key, wrap(prefix + key, (...args) => call.apply(owner, args))] as const] : [];
  });
  return { ...owner, ...Object.fromEntries(wrapped) };
}

const wrapAll = <T extends object>(owner: T, prefix: string, wrap: Wrapper): T =>
  wrapFunctions(owner, prefix, Object.fromEntries(Object.keys(owner).map((key) => [key, wrap])));

function describeValue(value: unknown): string {
  if (value === undefined) return "nothing";
  if (Array.isArray(value)) return "an array";
  if (typeof value === "function") return "a function";
  return isObject(value) ? "an object" : typeof value === "string" ? "a string" : String(value as number);
}

/** Returns whether two names differ only in case, or by one letter that is added, replaced or transposed. */
function isNearMiss(one: string, other: string): boolean {
  const [a, b] = [one.toLowerCase(), other.toLowerCase()];
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const hasSameRest = (inA: number, inB: number): boolean => a.slice(at + inA) === b.slice(at + inB);
  const isTransposed = a[at] === b[at + 1] && a[at + 1] === b[at] && hasSameRest(2, 2);
  return a.length > 2 && (hasSameRest(1, 1) || hasSameRest(1, 0) || hasSameRest(0, 1) || isTransposed);
}

const contextIn = (args: readonly unknown[]): HandlerContext | undefined =>
  args.find((arg) => arg instanceof HandlerContext);

/** Use this before a call. It returns a test for whether repeating the call gives the same result and effects. */
function repetitionOf(call: Callable, args: readonly unknown[]): (result: unknown) => boolean {
  const here = contextIn(args);
  const replay = here && HandlerContext.replayOf(here);
  return (result) =>
    deepEqual(call(...args.map((arg) => (arg === here ? replay : arg))), result) &&
    JSON.stringify(replay?.effects) === JSON.stringify(here?.effects);
}

const dependsOnEarlierCall =
  "Its result depends on what an earlier call left in a Map or variable outside the nodes, which the checker cannot follow. Keep all state in the nodes.";

/** `unreadFields` are the keys that the simulation's source writes but never reads. */
export function guardDefinition(
  definition: AnyDefinition,
  calls: UserCodeGuard,
  observations: UserCodeObservations,
  unreadFields: ReadonlySet<string>,
): AnyDefinition {
  const named: Wrapper =
    (name, call) =>
    (...args) =>
      calls.runAs(name, () => {
        // If the caches were unused until now, this call has found them empty.
        const isRepeated = calls.hasUsedCaches ? repetitionOf(call, args) : undefined;
        const result = call(...args);
        if (isRepeated && !calls.passesWithoutCaches(() => isRepeated(result)))
          calls.reject(calls.errorIn(name, dependsOnEarlierCall));
        return result;
      });
  const asState = (name: string, state: unknown): Readonly<Record<string, unknown>> => {
    if (isObject(state)) return state;
    throw calls.reject(calls.errorIn(name, `It must return the node's state, but returned ${describeValue(state)}.`));
  };
  const init: Wrapper =
    (name, call) =>
    (...args) =>
      asState(name, named(name, call)(...args));
  // An author's own function may judge operations of any kind.
  const usesConsistencyModel = Object.values(definition.invariants).some(
    (invariant) => "history" in invariant && typeof invariant.history === "string",
  );
  const checkOperationKinds = (name: string, here: HandlerContext | undefined): void => {
    for (const effect of here?.effects ?? []) {
      if (effect.type !== "record" || effect.event.type !== "call") continue;
      const { kind } = effect.event;
      if (objectOperationKinds.includes(kind)) continue;
      const known = joinList(objectOperationKinds.map((each) => `“${each}”`));
      calls.reject(calls.errorIn(name, `It invokes “${kind}”, but a consistency model knows only ${known}.`));
    }
  };
  const handler: Wrapper =
    (name, call) =>
    (...args) => {
      const before = args[0] as object;
      const result = named(name, call)(...args);
      if (!definition.onTimer && contextIn(args)?.effects.some(({ type }) => type === "setTimer"))
        calls.reject(calls.errorIn(name, "It sets a timer, but there is no “onTimer” to handle it."));
      if (usesConsistencyModel) checkOperationKinds(name, contextIn(args));
      if (result === undefined || result === null || result === before) return result;
      // This finds a state that contains itself, before anything compares it.
      const after = calls.freezeAs(name, asState(name, result));
      if (!deepEqual(before, after)) observations.changes = (observations.changes ?? 0) + 1;
      for (const field in after) {
        if (field in before || !unreadFields.has(field)) continue;
        const meant = Object.keys(before).find((known) => isNearMiss(field, known));
        if (meant)
          calls.reject(calls.errorIn(name, `It sets “${field}”, which nothing reads. Did you mean “${meant}”?`));
      }
      return after;
    };
  const predicate: Wrapper =
    (name, call) =>
    (...args) => {
      observations.evaluated?.add(name);
      const result = named(name, call)(...args);
      if (typeof result === "boolean") return result;
      calls.reject(calls.errorIn(name, `It must return true or false, but returned ${describeValue(result)}.`), name);
      return result;
    };
  const historyVariable: Wrapper =
    (name, call) =>
    (past, ...args) => {
      const result = named(name, call)(past, ...args);
      if (result === undefined && past !== undefined)
        calls.reject(calls.errorIn(name, "It must return the variable's next value, but returned nothing."));
      return result;
    };
  // The engine shares its list of events, so the author's function gets a copy that it may sort.
  const history: Wrapper = (name, call) => (events) => predicate(name, call)((events as object[]).map(calls.freeze));
  const properties = <P extends object>(group: string, all: Readonly<Record<string, P>>) =>
    Object.fromEntries(
      Object.entries(all).map(([id, property]) => [
        id,
        wrapFunctions(property, `${group}.${id}.`, {
          holds: predicate,
          applies: predicate,
          exercised: predicate,
          also: predicate,
          history,
        }),
      ]),
    );
  const { onMessage, invariants, reachable, eventually, historyVariables } = definition;
  return {
    ...wrapFunctions(definition, "", {
      init,
      onStart: handler,
      onRequest: handler,
      onTimer: handler,
      requests: named,
      onCrash: named,
      project: named,
    }),
    onMessage: wrapAll(onMessage, "onMessage.", handler),
    invariants: properties("invariants", invariants),
    ...(reachable && { reachable: properties("reachable", reachable) }),
    ...(eventually && { eventually: properties("eventually", eventually) }),
    ...(historyVariables && { historyVariables: wrapAll(historyVariables, "historyVariables.", historyVariable) }),
  };
}
