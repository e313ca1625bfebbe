// Compares the replicas that have applied the same updates, and explains the result and its cause.
import {
  type BoardFocus,
  type Counterexample,
  joinList,
  listPhrase,
  type NodeId,
  type Phrase,
  phrase,
  type Run,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { expectedCount, findUnspecifiedValue, hasCorrectCount, reflectSameUpdates } from "./properties";
import { isSetType, valueText } from "./protocol";
import {
  type CrdtTypes,
  exampleElement,
  formatSet,
  formatSigned,
  haveSameUpdates,
  includesUpdate,
  nameOf,
  type Replica,
  type Request,
  type Row,
} from "./state";

export const valueId = ({ node }: Pick<Row, "node">): string => `${node} value`;

/** How each type resolves concurrent updates. */
const policies: Readonly<Record<string, string>> = {
  ordinary: "In an ordinary set, whichever update comes last wins.",
  "2p-set": "A removal is permanent.",
  "pn-set": "Milk is present only if additions outnumber removals.",
  "or-set": "A removal cancels only the milk that its author had seen.",
  "lww-set": "The update with the latest timestamp wins.",
  counter: "Every increment and decrement counts once.",
  "lww-register": "The write with the latest timestamp wins.",
  "mv-register": "All concurrent writes are kept.",
};

function describeFlaw({ settings: { type }, rules }: Run<CrdtTypes>): string | undefined {
  if (type === "ordinary") return policies[type];
  if (type === "or-set" && !rules.tags) return "A removal cancels every addition before it, so the order matters.";
  if (type === "2p-set" && !rules.tombstones) return "The removal left no tombstone.";
  return type === "or-set" && !rules.causal ? "A removal overtook its addition." : undefined;
}

/** Returns every pair of rows. Neighbours come first, so that the ≠ between two rows crosses no other. */
const pairsOf = <R>(rows: readonly R[]): readonly (readonly [R, R])[] =>
  rows.flatMap((_, gap) => rows.slice(gap + 1).map((other, at) => [rows[at] ?? other, other] as const));

const replicasIn = ({ nodes, stateOf }: Violation<CrdtTypes>) =>
  nodes.map((node) => ({ node, replica: stateOf(node) }));

export function describeDivergence(_: unknown, view: Violation<CrdtTypes>): ViolationReport | undefined {
  const pair = pairsOf(replicasIn(view)).find(
    ([a, b]) => valueText(a.replica) !== valueText(b.replica) && reflectSameUpdates(a.replica, b.replica, view.states),
  );
  if (!pair) return undefined;
  const a = pair[0].node;
  const b = pair[1].node;
  return {
    sentence: phrase`${a} and ${b} have received the same updates, yet ${a} shows ${valueRef(valueText(pair[0].replica))} and ${b} shows ${valueRef(valueText(pair[1].replica))}.`,
    callout: { title: "Same updates, different results", text: describeFlaw(view) },
    on: pair.map(valueId),
    conflict: true,
  };
}

export function describeMiscount(_: unknown, view: Violation<CrdtTypes>): ViolationReport | undefined {
  const miscounted = replicasIn(view).find(({ replica }) => !hasCorrectCount(replica));
  if (!miscounted) return undefined;
  const { node, replica } = miscounted;
  const shown = valueText(replica);
  const expected = formatSigned(expectedCount(replica));
  const title = view.rules.merge ? "An update was lost" : "An update was counted twice";
  const on = [valueId(miscounted)];
  if (shown === expected)
    return {
      sentence: phrase`${node} has miscounted both the increments and the decrements.`,
      callout: { title, text: `${nameOf(node)} sees ${shown} only because the errors cancel.` },
      on,
    };
  return {
    sentence: phrase`${node} shows ${valueRef(shown)} instead of ${valueRef(expected)}.`,
    callout: { title, text: `${nameOf(node)} sees ${shown}, but the updates add up to ${expected}.` },
    on,
  };
}

/** Points out replicas that have converged. */
export function verdictOf(rows: readonly Row[], run: Run<CrdtTypes>): BoardFocus | undefined {
  const pairs = pairsOf(rows).filter(([a, b]) => haveSameUpdates(a.replica, b.replica));
  const orderOf = ({ applied }: Row) => applied.map(({ tag }) => tag).join();
  const reordered = pairs.findLast(([a, b]) => orderOf(a) !== orderOf(b));
  const isSettled = rows.every(({ applied, missing }) => applied.length > 1 && missing.length === 0);
  const last = reordered?.[1] ?? (isSettled ? rows.at(-1) : undefined);
  // With a flawed data type or a rule off, the replicas agree only by luck, so do not report convergence.
  if (!last || describeFlaw(run)) return undefined;
  const title = `${reordered ? "Different orders" : "Same updates"}, same result`;
  return { on: [valueId(last)], title, text: policies[run.settings.type] };
}

export const orSetTags = ({ of, payloads }: Replica): readonly string[] =>
  of === "or-set" ? (payloads[of] as readonly string[]) : [];

export const shortValueText = (replica: Replica): string => {
  const displayed = valueText(replica);
  return isSetType(replica.of) ? (displayed === formatSet(true) ? exampleElement : "empty") : displayed;
};

/** Returns the replicas that made an update of this kind. */
const authors = ({ states }: World<CrdtTypes>, kind: Request["type"]): readonly NodeId[] => [
  ...new Set(
    Object.values(states).flatMap((state) => state.known.flatMap((one) => (one.does === kind ? [one.by] : []))),
  ),
];

export const causes: Record<CrdtTypes["rule"], (run: Counterexample<CrdtTypes>) => Phrase> = {
  tags: (run) => {
    const [step] = run.missed;
    const message = step?.envelope?.message;
    const removal = message?.type === "Change" ? message : undefined;
    const added = Object.values(run.states)
      .flatMap((state) => state.known)
      .find((one) => one.does === "add" && removal && !includesUpdate(removal.after, one));
    return !step?.node || !removal || !added
      ? []
      : phrase`${added.by} added ${exampleElement} while ${removal.change.by} concurrently removed it. The removal reached ${step.node} last and also deleted the addition that its author had never seen.`;
  },
  causal: (run) => {
    const [step] = run.missed;
    return !step?.node || !step.envelope
      ? []
      : phrase`The removal overtook the addition and found nothing to remove at ${step.node}. When the addition arrived, no later update was left to undo it.`;
  },
  tombstones: (run) => {
    const [step] = run.missed;
    return !step?.node || !step.envelope
      ? []
      : phrase`${step.envelope.from} removed ${exampleElement} without leaving a tombstone, so ${step.node} could not tell from that state whether ${exampleElement} had been removed or never added.`;
  },
  own: (run) =>
    phrase`${listPhrase(authors(run, "raise"))} both incremented the shared count from 0 to 1. Merging takes the maximum, so one increment was lost.`,
  merge: ({ missed }) => {
    const at = missed.at(-1);
    return !at?.node || !at.envelope
      ? []
      : phrase`${at.envelope.from}'s state included an increment that ${at.node} had already counted. Summing the two states counted it twice.`;
  },
};

export function describeUnspecifiedValue(_: unknown, view: Violation<CrdtTypes>): ViolationReport | undefined {
  const found = findUnspecifiedValue(view);
  return (
    found && {
      sentence: phrase`${found.node} shows ${valueRef(found.shown)}, but its updates should give ${joinList(found.allowed, "or")}.`,
      callout: { title: "Not what the type specifies", text: policies[view.settings.type] },
      on: [valueId(found)],
    }
  );
}
