// What a search reveals about the code of a user's simulation, apart from its verdict.
import type { Lab } from "../lab";
import { isUserLab } from "../user-lab";

export interface UserCodeFindings {
  /** A handler read `here.now`. */
  readonly readClock?: true;
}

/**
 * Collects these findings after a search. Rethrows any exception from a goal, which would otherwise look like a goal
 * that never holds.
 */
export function collectUserCodeFindings(lab: Lab): UserCodeFindings {
  if (!isUserLab(lab)) return {};
  const error = lab.goalError();
  if (error) throw error;
  return lab.readClock() ? { readClock: true } : {};
}
