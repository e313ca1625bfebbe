// Memoises the selected event's causal cone: the events that happened before it and after it.
import { useMemo } from "preact/hooks";
import { type CausalCone, causalCone } from "#simulator/views/causal";
import type { RunIndex } from "#simulator/views/run-index";
import type { RunTrace } from "#simulator/views/run-trace";

/** `length` is a dependency, because a run grows in place. */
export const useCone = (
  trace: RunTrace,
  index: RunIndex,
  event: number | undefined,
  length: number,
): CausalCone | undefined =>
  useMemo(
    () => (event === undefined ? undefined : causalCone(trace.events, index, trace.model.nodes, event)),
    [trace, event, length],
  );
