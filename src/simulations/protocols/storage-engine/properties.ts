// Durability, judged by what a read would return.
import { lookUp } from "./protocol";
import { type Config, type Entries, type Entry, isTombstone, merge, type State, workloadOf } from "./state";

/** Whether a read returns this entry's value or a later one. */
function isReadable(state: State, { key, seq, value }: Entry): boolean {
  const { found } = lookUp(state, key);
  // A major compaction leaves no trace of a key whose latest write deleted it.
  if (!found) return merge(state.acknowledged).some((latest) => latest.key === key && isTombstone(latest));
  return found.key === key && (found.seq > seq || (found.seq === seq && found.value === value));
}

const unreadable = (state: State, entries: Entries): Entries =>
  state.status === "up" ? entries.filter((entry) => !isReadable(state, entry)) : [];

/** Returns the acknowledged writes for which a read would return an older value, or none, after recovery. */
export const lostWrites = (state: State): Entries => unreadable(state, state.acknowledged);

/** Returns the entries that were there from the start, and that a read no longer finds. */
export function lostData(state: State, run: Config): Entries {
  const { data = [], pages = [] } = workloadOf(run);
  return unreadable(state, [...data, ...pages.flat()]);
}
