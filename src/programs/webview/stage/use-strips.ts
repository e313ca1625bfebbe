// Computes the strips of a scene's handles: in the page while that is quick, and otherwise in the simulation's worker.
import { useEffect, useState } from "preact/hooks";
import { memoize } from "#base/maps";
import type { Handled } from "#simulator/lab-kit/handles/handle";
import { KnownOutcomes, MOVE_BUDGET_MS, type StripRequest } from "#simulator/lab-kit/handles/known-outcomes";
import type { Outcome, OutcomesRequest } from "#simulator/lab-kit/handles/outcomes";
import { runInWorker } from "../player/code/run-in-worker";

/** The time for which a scene's first render may run the protocol, in milliseconds. */
const OPENING_BUDGET_MS = 12;

const outcomesOf = memoize((handled: Handled) => new KnownOutcomes(handled));

interface Strips {
  /** Returns undefined until the strip is complete. */
  readonly stripOf: (request: StripRequest) => readonly Outcome[] | undefined;
  readonly failure: string | undefined;
}

export function useStrips(handled: Handled, requests: readonly StripRequest[]): Strips {
  const [{ failure }, finish] = useState<{ readonly failure?: string }>({});
  const known = outcomesOf(handled);
  // A strip does not depend on its own handle, so dragging that handle starts no new work.
  const identity = JSON.stringify(
    requests.map(({ position, handle, flipped }) => [position.with(handle, ""), flipped]),
  );
  const [started] = useState(() => new Set<string>());
  if (!started.has(identity)) {
    const until = performance.now() + (started.size === 0 ? OPENING_BUDGET_MS : MOVE_BUDGET_MS);
    started.add(identity);
    known.runMissing(requests, () => performance.now() <= until);
  }
  useEffect(() => {
    const trials = known.missing(requests);
    if (trials.length === 0) return undefined;
    return runInWorker<OutcomesRequest, number, readonly Outcome[]>({
      lab: handled.lab.id,
      question: { target: handled.target, handles: handled.tracks.map(({ handle }) => handle), trials },
      reusesWorker: true,
      hear: (message) => {
        if (message.kind === "failed") finish({ failure: `The outcomes could not be computed. ${message.why}` });
        if (message.kind !== "done") return;
        for (const [at, outcome] of message.result.entries()) if (trials[at]) known.add(trials[at], outcome);
        finish({});
      },
    });
  }, [identity]);
  return { stripOf: (request) => known.stripOf(request), failure };
}
