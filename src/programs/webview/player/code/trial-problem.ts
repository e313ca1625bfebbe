// An error in a workspace simulation, in a form that can leave its worker.
import type { UserLabProblem } from "#programs/wire/lab";
import type { SourceError } from "#simulator/lab-kit/source-error";

export function toTrialProblem(error: unknown, hasHung = false): UserLabProblem {
  if (!(error instanceof Error)) return { reason: String(error) };
  // The page and the engine have separate copies of `SourceError`, so `instanceof` would not recognise it.
  const { reason = error.message, place } = error as Partial<SourceError>;
  return { reason, ...(place && { place }), hasHung };
}
