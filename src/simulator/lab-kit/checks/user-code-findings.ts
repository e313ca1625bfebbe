// What a search reveals about the code of a user's simulation, apart from its verdict.
import type { Lab } from "../lab";
import { isUserLab } from "../user-lab";

export interface UserCodeFindings {
  /** A handler read `here.now`. */
  readonly readClock?: true;
}

/** Throws the mistake, if any so far, for which a user's simulation gets no verdict. */
export function assertCheckable(lab: Lab): void {
  const error = isUserLab(lab) ? (lab.halted() ?? lab.defect()) : undefined;
  if (error) throw error;
}

/**
 * Collects these findings after a search. Rethrows any exception from a goal, which would otherwise look like a goal
 * that never holds.
 */
export function collectUserCodeFindings(lab: Lab): UserCodeFindings {
  if (!isUserLab(lab)) return {};
  assertCheckable(lab);
  const error = lab.goalError();
  if (error) throw error;
  return lab.readClock() ? { readClock: true } : {};
}
