// The updates that a payload reflects (§2.2.1). Without causal delivery, a state-based set reflects more than the
// updates whose messages it has received, because each message carries its author's whole state.
import type { Assumption, HistoryVariables, NodeId, Run, Snapshot } from "../lab-kit";
import { dataTypeNamed, isSetType, valueText } from "./protocol";
import {
  combinePointwise,
  countedUpdates,
  type Counter,
  type CrdtTypes,
  formatSet,
  formatSigned,
  haveSameUpdates,
  type Replica,
  type Request,
  type UpdateCounts,
  type UpdateId,
} from "./state";

/** `known` lists each author's updates in order, so the last one wins. */
const countsOf = ({ known }: Replica): UpdateCounts => Object.fromEntries(known.map(({ by, nth }) => [by, nth]));

export const historyVariables: HistoryVariables<CrdtTypes> = {
  // In every other case, `known` is already the whole causal history.
  pasts: (past, { request, before, rules }) =>
    request && !rules.causal && isSetType(before.of) ? [...past, countsOf(before)] : past,
  made: (past, { request, before }) =>
    request && before.of !== "counter" ? [...past, { request, past: countsOf(before) }] : past,
};

/** Adds the causal pasts of some updates, transitively. */
function withPasts(counts: UpdateCounts, states: Readonly<Record<NodeId, Replica>>): UpdateCounts {
  const next = Object.entries(counts).reduce(
    (all, [by, nth]) => combinePointwise(all, states[by]?.pasts[nth - 1] ?? {}, Math.max),
    counts,
  );
  return areEqual(next, counts) ? counts : withPasts(next, states);
}

const areEqual = (a: UpdateCounts, b: UpdateCounts): boolean =>
  Object.keys({ ...a, ...b }).every((by) => a[by] === b[by]);

/** Whether two replicas' payloads of one data type reflect the same updates. */
export const reflectSameUpdates = (
  a: Replica,
  b: Replica,
  states: Readonly<Record<NodeId, Replica>>,
  name = a.of,
): boolean =>
  dataTypeNamed(name).sendsState
    ? areEqual(withPasts(countsOf(a), states), withPasts(countsOf(b), states))
    : haveSameUpdates(a, b);

const countUpdates = ({ known }: Replica, kind: Request["type"]): number =>
  known.filter(({ does }) => does === kind).length;

/** Returns the correct counter value for the updates that a replica has applied. */
export const expectedCount = (replica: Replica): number =>
  countUpdates(replica, "raise") - countUpdates(replica, "lower");

/** Increments and decrements are also compared separately, because errors in the two can cancel. */
export function hasCorrectCount(replica: Replica): boolean {
  if (replica.of !== "counter") return true;
  const { raise, lower } = countedUpdates(replica.payloads[replica.of] as Counter);
  return (
    raise === countUpdates(replica, "raise") &&
    lower === countUpdates(replica, "lower") &&
    valueText(replica) === formatSigned(expectedCount(replica))
  );
}

/** Returns two replicas that reflect the same updates but have different values. */
export function divergentPair(
  states: Readonly<Record<NodeId, Replica>>,
  name?: string,
): readonly [string, string] | undefined {
  const all = Object.entries(states);
  for (const [a, one] of all)
    for (const [b, other] of all)
      if (a < b && valueText(one, name) !== valueText(other, name) && reflectSameUpdates(one, other, states, name))
        return [a, b];
  return undefined;
}

/** A counter has its own invariant. The ordinary set is no CRDT, and nor is a set without one of its rules. */
export const hasSpecification = ({ settings: { type }, rules }: Run<CrdtTypes>): boolean =>
  type !== "counter" && type !== "ordinary" && rules.causal && rules.tags && rules.tombstones;

/** Returns the values that a replica may show, from its updates and their causal order alone (§3.2, §3.3). */
function specifiedValues({ of, known }: Replica, { stateOf }: Snapshot<CrdtTypes>): readonly string[] {
  const updates = known.flatMap((id) =>
    stateOf(id.by)
      .made.slice(id.nth - 1, id.nth)
      .map((one) => ({ ...id, ...one })),
  );
  const isSeenBy = ({ by, nth }: UpdateId, others: typeof updates): boolean =>
    others.some(({ past }) => (past[by] ?? 0) >= nth);
  const adds = updates.filter(({ does }) => does === "add");
  const removes = updates.filter(({ does }) => does === "remove");
  if (of === "or-set") return [formatSet(adds.some((add) => !isSeenBy(add, removes)))];
  if (of === "2p-set") return [formatSet(adds.length > 0 && removes.length === 0)];
  if (of === "pn-set") return [formatSet(adds.length > removes.length)];
  // Timestamps may order concurrent updates either way, but no update outlives one that has seen it.
  const latest = updates
    .filter((one) => !isSeenBy(one, updates))
    .map(({ request }) => (request.type === "write" ? request.value : formatSet(request.type === "add")));
  if (of === "mv-register")
    return [`{${[...new Set(latest.flatMap((value) => value.split(", ")))].sort().join(", ")}}`];
  return latest.length > 0 ? latest : [of === "lww-set" ? formatSet(false) : "0"];
}

export function findUnspecifiedValue(run: Run<CrdtTypes> & Snapshot<CrdtTypes>) {
  if (!hasSpecification(run)) return undefined;
  for (const [node, replica] of Object.entries(run.states)) {
    const shown = valueText(replica);
    const allowed = specifiedValues(replica, run);
    if (!allowed.includes(shown)) return { node, shown, allowed };
  }
  return undefined;
}

export const assumptions = ({ settings }: Run<CrdtTypes>): Readonly<Record<string, Assumption<CrdtTypes> | false>> => ({
  reliable: !settings.retransmit && {
    that: "every update reaches every replica",
    section: "§2.2",
    excludes: ["drop"],
    invariants: [],
  },
});
