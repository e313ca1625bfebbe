// Converts a simulation's client events into a history and checks it.
import { getOrInsert } from "#base/maps";
import type { ClientEvent } from "#simulator/kernel/client-history";
import { checkHistory } from "./check-model";
import type { Operation } from "./history";
import { defaultSearchLimits } from "./linearizability/search-order";
import { type ConsistencyModel, consistencyModels, type Verdict } from "./verdict";

/** Returns the first response to a client that has no operation pending. No consistency model allows one. */
export function findUnmatchedResponse(events: readonly ClientEvent[]): ClientEvent | undefined {
  const pending = new Set<string>();
  for (const event of events) {
    if (event.type === "call") pending.add(event.client);
    else if (!pending.delete(event.client)) return event;
  }
  return undefined;
}

/**
 * Returns the operations in invocation order, ignoring unmatched responses. Worlds have no clock, so times are event
 * indices.
 */
export function operationsOf(events: readonly ClientEvent[]): readonly Operation[] {
  const operations: Operation[] = [];
  /** The index of each client's pending operation. */
  const pending = new Map<string, number>();
  for (const [at, event] of events.entries()) {
    const { client } = event;
    if (event.type === "call") {
      const { object, kind, input } = event;
      pending.set(client, operations.push({ process: client, object, kind, input, invoked: at, status: "info" }) - 1);
      continue;
    }
    const callIndex = pending.get(client);
    if (callIndex === undefined) continue;
    operations[callIndex] = {
      ...(operations[callIndex] as Operation),
      output: event.output,
      returned: at,
      status: "ok",
    };
    pending.delete(client);
  }
  return operations;
}

/** Caches the verdicts for each event list. */
const verdictCache = new WeakMap<readonly ClientEvent[], Map<ConsistencyModel, Verdict["type"]>>();

/** Returns the models that are at least as strong as `model`, strongest first. Each of them implies it. */
const strongerModels = (model: ConsistencyModel): readonly ConsistencyModel[] =>
  consistencyModels.slice(0, Math.min(consistencyModels.indexOf(model), model === "writes-follow-reads" ? 3 : 4));

/** A small budget, because runs are checked at every step. An undecided check does not count as a violation. */
const limits = { ...defaultSearchLimits, configurationsMax: 5_000 };

/** Whether a history satisfies a model, or cannot be decided. */
export const isConsistent = (events: readonly ClientEvent[], model: ConsistencyModel): boolean =>
  consistencyOf(events, model) !== "violated";

/** Builds no anomaly, because the model checker calls it for every state. */
export function consistencyOf(events: readonly ClientEvent[], model: ConsistencyModel): Verdict["type"] {
  const verdicts = getOrInsert(verdictCache, events, () => new Map<ConsistencyModel, Verdict["type"]>());
  const verdictFor = (candidate: ConsistencyModel): Verdict["type"] => {
    const cached = verdicts.get(candidate);
    if (cached) return cached;
    if (findUnmatchedResponse(events)) return "violated";
    const verdict = checkHistory(operationsOf(events), candidate, { explain: false, limits });
    verdicts.set(candidate, verdict.type);
    if (verdict.type === "undecided" && verdict.explained) verdicts.set(verdict.explained, "holds");
    return verdict.type;
  };
  // Linearizability is the cheapest check, and most histories pass it.
  const isImplied =
    verdictFor("linearizable") === "holds" || strongerModels(model).some((other) => verdicts.get(other) === "holds");
  return isImplied ? "holds" : verdictFor(model);
}
