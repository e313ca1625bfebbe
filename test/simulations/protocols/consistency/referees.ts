// The consistency models, decided by the brute-force oracles that also check the history checker.
import type { StoreTypes } from "#simulations/protocols/consistency/state";
import type { History, Operation } from "#simulator/histories/history";
import { guarantees, keepsGuarantee } from "#test/simulator/histories/verdicts/session-oracle";
import { hasViews } from "#test/simulator/histories/brute-force";
import { finishedBefore, hasLegalOrder, isNotLinearizable, operationsIn } from "../../referees/operations";
import type { Referees, RunOf } from "../../referees/referee";
import { combinations, differ, somePair } from "../../referees/relations";

type Fields = "role" | "copy";
type Run = RunOf<StoreTypes, Fields>;

/** The oracles take exponential time, so they see only the start of a history. */
const clientEventsMax = 16;

/**
 * Whether the history fails a test that needs unique values, whichever of several equal writes each read is taken to
 * have seen. A compare-and-set counts as a write unless it failed.
 */
function failsHowEverRead({ clientEvents }: Run, passes: (history: History) => boolean): boolean {
  const operations = operationsIn(clientEvents.slice(0, clientEventsMax));
  if (hasLegalOrder(operations, finishedBefore)) return false;
  const history = operations.flatMap((one): Operation[] =>
    one.kind !== "cas"
      ? [one]
      : one.output === false
        ? []
        : [{ ...one, kind: "write", input: (one.input as string[])[1]! }],
  );
  const readings = history.map((one): readonly Operation[] => {
    if (one.kind === "write") return [{ ...one, input: one.invoked }];
    const sources = history.filter(
      (write) => write.kind === "write" && write.input === one.output && !finishedBefore(one, write),
    );
    return sources.length === 0 ? [one] : sources.map(({ invoked }) => ({ ...one, output: invoked }));
  });
  return !combinations(readings).some(passes);
}

/** Returns each completed operation, with the steps in which it began and ended and the store's version for it. */
const completedOperations = ({ steps }: Run) =>
  steps.flatMap(({ index: end, node, received, clientEvents }) => {
    if (received?.type !== "Answer" || received.refused || clientEvents.length === 0) return [];
    const call = steps.findLast((one) => one.node === node && one.index < end && one.clientEvents.length > 0)!;
    const isRead = call.clientEvents.some((event) => "kind" in event && event.kind === "read");
    // The last reply to a quorum read may be the older of the two, so this is a lower bound.
    return [{ node, start: call.index, end, isRead, number: received.version.number }];
  });

/** Vogels: once one client has told another of an update, that client's reads return it. */
const missesNews = (run: Run): boolean =>
  completedOperations(run).some(
    ({ node, start, isRead, number }) =>
      isRead &&
      run.steps.some(
        ({ received, ...step }) =>
          step.node === node && step.index < start && received?.type === "Told" && received.number > number,
      ),
  );

/** A client reads a write that was made on hearing of a version, and then reads that version or an older one. */
function readsEffectBeforeNews(run: Run): boolean {
  const operations = completedOperations(run);
  const reads = operations.filter(({ isRead }) => isRead);
  return run.steps.some(
    ({ node, index, received }) =>
      received?.type === "Told" &&
      received.number > 0 &&
      operations.some(
        (effect) =>
          !effect.isRead &&
          effect.node === node &&
          effect.start > index &&
          somePair(
            reads,
            (a, b) => a.node === b.node && a.end < b.start && a.number === effect.number && b.number <= received.number,
          ),
      ),
  );
}

/** Terry et al.: the store orders a write after those that its client has read. */
const writesBehindRead = (run: Run): boolean =>
  somePair(
    completedOperations(run),
    (a, b) => a.node === b.node && a.end < b.start && a.isRead && !b.isRead && b.number < a.number,
  );

export const consistency: Referees<StoreTypes, Fields> = {
  linearizable: isNotLinearizable,
  sequential: ({ clientEvents }) =>
    !hasLegalOrder(
      operationsIn(clientEvents.slice(0, 2 * clientEventsMax)),
      (a, b) => a.process === b.process && finishedBefore(a, b),
    ),
  causal: (run) =>
    missesNews(run) || readsEffectBeforeNews(run) || failsHowEverRead(run, (history) => hasViews(history, "causal")),
  pram: (run) => failsHowEverRead(run, (history) => hasViews(history, "pram")),
  ...Object.fromEntries(
    guarantees.map((guarantee) => [
      guarantee,
      (run: Run) =>
        (guarantee === "writes-follow-reads" && writesBehindRead(run)) ||
        failsHowEverRead(run, (history) => keepsGuarantee(history, guarantee)),
    ]),
  ),
  eventual: ({ moments }) =>
    moments.some(({ states, inFlight, timers, up }) => {
      const replicas = Object.entries(states).flatMap(([node, state]) =>
        state.role === "replica" ? [{ node, ...state }] : [],
      );
      const isIdle = ({ node }: { node: string }): boolean =>
        up.includes(node) && !timers.some((one) => one.node === node);
      return inFlight.length === 0 && replicas.every(isIdle) && differ(replicas.map(({ copy }) => copy.value));
    }),
};
