// Reports when a violation also occurs without faults, because a crash in a counterexample otherwise looks like its
// cause.
import { countFaults, searchedFaults } from "#simulator/checker/search/best-counterexample";
import { formatPathLength } from "#simulator/checker/search/replay-path";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import { faultParameters } from "#simulator/lab-kit/fault-parameters";
import type { CheckEnvironment } from "./report";

/** Limits the extra search, which might otherwise never end if it finds no violation. */
const statesMax = 200_000;

/** Returns one sentence, or none if no faults were allowed or no run without them was found. */
export async function describeNeedlessFaults(
  { setup, property, run }: { readonly setup: RunSetup; readonly property: string; readonly run: Recording },
  bounds: SearchBounds,
  { safety }: CheckEnvironment,
): Promise<readonly string[]> {
  const allowed = searchedFaults.filter((kind) => run.model.init.budget[kind] > 0);
  if (allowed.length === 0) return [];
  if (countFaults(run.events) === 0) return ["No fault is needed."];
  const ids = allowed.map((kind) => faultParameters[kind][0]);
  const parameters = { ...setup.parameters, ...Object.fromEntries(ids.map((id) => [id, 0])) };
  const [{ violations }] = await safety({
    setup: { ...setup, parameters },
    bounds: { ...bounds, statesMax: Math.min(bounds.statesMax, statesMax) },
    until: property,
  });
  const path = violations.find((violation) => violation.property === property)?.path;
  if (!path || countFaults(path) > 0) return [];
  const options = [...setup.off.map((id) => `--off ${id}`), ...ids.map((id) => `--set ${id}=0`)];
  return [`No fault is needed: it also fails in ${formatPathLength(path)} without any (${options.join(" ")}).`];
}
