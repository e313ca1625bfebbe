// Converts a definition's `assumptions` and `assumes` to the form that the kernel's model carries.
import type { Assumption } from "#simulator/kernel/assumptions";
import type { NetworkModel } from "#simulator/kernel/network";
import { type AnyConfig, type AnyDefinition, type AnyTypes, resolve } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type * as Contract from "../contract/contract";
import { kindOf, type RecordedRun, stepBefore, timedTrace } from "./traces";

function adaptAssumption(
  id: string,
  { that, section, excludes, when, invariants }: Contract.Assumption<AnyTypes>,
  config: AnyConfig,
  calls: CallGuard,
): Assumption {
  return {
    id,
    text: section === undefined ? that : `${that} (${section})`,
    excludes: when ? [] : excludes,
    invariants,
    isBrokenAt(run, length) {
      const action = run.events[length - 1]?.action;
      // A rate of 1 repairs a clock.
      if (!action || !excludes.includes(kindOf(action)) || (action.type === "drift" && action.rate === 1)) return false;
      const step = stepBefore(run as RecordedRun, length);
      if (!when || !step) return true;
      return callWithFallback(calls, () => when(step, timedTrace(run as RecordedRun, length, config)), false);
    },
  };
}

export function adaptAssumptions(
  { assumptions, assumes }: AnyDefinition,
  config: AnyConfig,
  calls: CallGuard,
): Pick<NetworkModel<unknown, unknown, unknown>, "assumptions" | "isWeakened"> {
  const declared = Object.entries(calls.run(() => resolve(assumptions, config)) ?? {});
  return {
    assumptions: declared.flatMap(([id, one]) => (one ? [adaptAssumption(id, one, config, calls)] : [])),
    ...(callWithFallback(calls, () => assumes?.(config.settings), true) === false && { isWeakened: true }),
  };
}
