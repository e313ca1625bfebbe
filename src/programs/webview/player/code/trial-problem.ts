// An error in a workspace simulation, in a form that can leave its worker.
import type { SourcePosition, SourceError } from "#simulator/lab-kit/source-error";

/** A `SourceError` as data. */
export interface TrialProblem {
  readonly reason: string;
  readonly place?: SourcePosition | undefined;
  /** Whether the simulation had to be stopped for good. */
  readonly hasHung?: boolean | undefined;
}

export function toTrialProblem(error: unknown, hasHung = false): TrialProblem {
  if (!(error instanceof Error)) return { reason: String(error) };
  // The page and the engine have separate copies of `SourceError`, so `instanceof` would not recognise it.
  const { reason = error.message, place } = error as Partial<SourceError>;
  return { reason, ...(place && { place }), hasHung };
}
