// Checks a history against all eight consistency models. Sequential consistency implies every weaker model, which keeps
// this cheap.
import { checkIncrementally, type CheckOptions } from "./check-model";
import type { History } from "./history";
import { type ConsistencyModel, consistencyModels, type CheckProgress, type Verdict } from "./verdict";

/**
 * Returns a verdict for every model, yielding regularly so that the caller can spread the work over frames. Pending
 * operations must have the status "info" and no `returned`.
 */
export function* checkAllIncrementally(
  history: History,
  { specification }: Pick<CheckOptions, "specification"> = {},
): Generator<CheckProgress, ReadonlyMap<ConsistencyModel, Verdict>, void> {
  const verdicts = new Map<ConsistencyModel, Verdict>();
  const options = specification === undefined ? {} : { specification };
  for (const model of consistencyModels) {
    const sequential = verdicts.get("sequential");
    if (sequential?.type === "holds") verdicts.set(model, { ...sequential, model });
    else verdicts.set(model, yield* checkIncrementally(history, model, options));
    yield { statesChecked: verdicts.size };
  }
  return verdicts;
}
