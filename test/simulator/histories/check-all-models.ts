// Checks a history against each model separately, without the shortcuts of `checkAllIncrementally`.
import { consistencyModels, type Verdict } from "#simulator/histories/verdict";
import { checkHistory, type CheckOptions } from "#simulator/histories/check-model";
import type { History } from "#simulator/histories/history";

/** Returns a verdict for every consistency model. */
export const checkAllModels = (history: History, options: CheckOptions = {}): readonly Verdict[] =>
  consistencyModels.map((model) => checkHistory(history, model, options));
