// Caches a simulation's versions with each cast.
import { getOrInsert } from "#base/maps";
import type { Lab } from "#simulator/lab-kit/lab";
import { withCast } from "#simulator/lab-kit/story/cast";
import type { Casts } from "#reading/model/scene";

const castLabs = new WeakMap<Lab, Map<string, Lab>>();

/** Returns the same object for the same casts, so that all parts of a page share its palette and its runs. */
export function guideLab(lab: Lab, casts: Casts): Lab {
  const known = getOrInsert(castLabs, lab, () => new Map<string, Lab>());
  return getOrInsert(known, JSON.stringify(casts), () => withCast(lab, casts));
}
