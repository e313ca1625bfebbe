// Finds the progress that versions 0.4 to 0.8 kept in the editor's global state, and the wins that versions up to 0.13
// did. The original is left as it is.
import type { JsonObject } from "#base/json";
import type { RetiredStateKey, StateKey } from "#programs/wire/stored-keys";
import { winRecords, winsSchema } from "#programs/wire/wins";

interface State {
  keys(): readonly string[];
  get(key: StateKey | RetiredStateKey): unknown;
}

const isProgressKey = (key: string): key is StateKey => /^idsrg\.(?:paper |session |knownIdea\/)/.test(key);

/** Returns the records by key. */
export function progressInState(state: State): JsonObject {
  const records = state.keys().flatMap((key) => (isProgressKey(key) ? [[key, state.get(key)] as const] : []));
  const wins = winsSchema.safeParse(state.get("idsrg.wins")).data;
  return Object.fromEntries([...records, ...(wins ? winRecords(wins) : [])]);
}
