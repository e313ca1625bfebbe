// Reconstructs the actions that lead to a state. The search stores only each state's parent, so the rules are evaluated
// again to find the step between them.
import type { BitLayout } from "./layout";
import type { PackedModel, SuccessorFunction } from "../encoding/packed";
import type { StateTable } from "./state-table";

/** Follows parents back to the initial state, then replays the path forwards. */
export function reconstructPath<S, A>(
  packed: PackedModel<S, A>,
  table: StateTable,
  layout: BitLayout,
  state: number,
): readonly A[] {
  const successors = uncachedSuccessors(packed);
  let ids = packed.init;
  return ancestors(table, state).map((index) => {
    const { action, next } = stepTo(packed, successors, ids, idsOf(table, layout, index));
    ids = next;
    return action;
  });
}

/** Returns an uncached successor function, which is fast enough for the few states of a path. */
export const uncachedSuccessors = <A>(packed: PackedModel<unknown, A>): SuccessorFunction<A> =>
  packed.successors ??
  ((ids, visit) => {
    for (const rule of packed.rules)
      for (const { action, changes, sends } of rule.outcomes(ids)) {
        const next = ids.slice();
        for (const [field, id] of changes) next[field] = id;
        for (const [field, item] of sends) next[field] = packed.append(field, next[field] as number, item);
        visit(action, next, packed.action(action));
      }
  });

/** Returns the first step that leads to `target`, or to a state whose canonical representative is `target`. */
function stepTo<A>(
  { canonicalize }: Pick<PackedModel<unknown, A>, "canonicalize">,
  successors: SuccessorFunction<A>,
  from: Int32Array,
  target: Int32Array,
): { readonly action: A; readonly next: Int32Array } {
  let found: { readonly action: A; readonly next: Int32Array } | undefined;
  successors(from, (_, next, action) => {
    if (found) return;
    const representative = next.slice();
    canonicalize?.(representative);
    if (representative.every((id, field) => id === target[field])) found = { action, next: next.slice() };
  });
  if (!found) throw new Error("A step of the counterexample is no longer enabled. The model must be deterministic.");
  return found;
}

/** Returns the indices of the states on the path to `state`, without the initial one. */
function ancestors(table: StateTable, state: number): readonly number[] {
  const indices: number[] = [];
  for (let at = state; at > 0; at = table.parent(at)) indices.push(at);
  return indices.toReversed();
}

function idsOf(table: StateTable, layout: BitLayout, index: number): Int32Array {
  const ids = new Int32Array(layout.bits.length);
  layout.unpack(table.memory.stateRecords, index * layout.words, ids);
  return ids;
}
