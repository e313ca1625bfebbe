// The worker's entry point for a protocol: it runs searches, computes strips and checks growing histories.
import { findOutcomes, type OutcomesRequest } from "#simulator/lab-kit/handles/outcomes";
import type { Lab } from "#simulator/lab-kit/lab";
import type { WorkHandler } from "../code/worker-messages";
import { runSearch, type SearchRequest } from "./run-search";
import { type HistoryUpdate, historyUpdateHandler } from "./incremental-history-checker";

export function protocolWorkHandler(
  lab: Lab,
): WorkHandler<SearchRequest | HistoryUpdate | OutcomesRequest, unknown, unknown> {
  const checkHistory = historyUpdateHandler(lab);
  return function* (request) {
    if ("trials" in request) return yield* findOutcomes(lab, request);
    return "events" in request ? checkHistory(request) : yield* runSearch(lab, request);
  };
}
