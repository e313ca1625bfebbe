// Evaluates a measure (a metric such as latency or message count) over a whole run.
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import type { Measure } from "../lab";

export function evaluateMeasure<S, M, I>(
  measure: Measure<S, M, I>,
  run: Recording<S, M, I>,
  setup: RunSetup,
): number | undefined {
  const valueAt = measure.evaluator(run, setup);
  let value = valueAt(0);
  for (let length = 1; length <= run.length; length++) value = valueAt(length);
  return value;
}
