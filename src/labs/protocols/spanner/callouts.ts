// Chooses the two transactions that the picture compares by timestamp, and says what their order shows.
import type { BoardFocus, View } from "../lab-kit";
import { findInversion, findMissedWrite } from "./explanations";
import { clientOf } from "./names";
import { type CompletedOperation, findDecreasingEntries, findLostUpdate } from "./properties";
import { groupOf, type SpannerTypes } from "./state";
import type { Transaction } from "./transactions";

interface Stamped {
  readonly id: string;
  readonly at: number;
}
interface Comparison {
  /** In timestamp order. */
  readonly cells: readonly Stamped[];
  /** Whether the second began after the first had ended, and has the later timestamp. */
  readonly isInOrder?: boolean;
  readonly focus?: BoardFocus | undefined;
}

const byTimestamp = (cells: readonly Stamped[]): readonly Stamped[] => cells.toSorted((a, b) => a.at - b.at);
const stamped = ({ client, at }: CompletedOperation): Stamped => ({ id: client, at });

/** Returns the two transactions that violate an invariant, if it is about their order. */
function evidenceFor(invariant: string, view: View<SpannerTypes>): readonly Stamped[] | undefined {
  if (invariant === "external") {
    const found = findInversion(view);
    return found && [found.first, found.second].map(stamped);
  }
  if (invariant === "snapshot") {
    const found = findMissedWrite(view);
    return found && [found.read, found.write].map(stamped);
  }
  const found = invariant === "lost" ? findLostUpdate(view) : invariant === "order" && findDecreasingEntries(view);
  return found ? [found.second, found.first] : undefined;
}

export function timestampOrder(all: readonly Transaction[], view: View<SpannerTypes>): Comparison {
  const evidence = view.violation && evidenceFor(view.violation.invariant, view);
  if (evidence) return { cells: byTimestamp(evidence) };
  const latest = all
    .flatMap((one) => (one.timestamp === undefined || one.aborted ? [] : [{ ...one, at: one.timestamp }]))
    .slice(-2);
  const [first, second] = latest;
  const cells = byTimestamp(latest);
  if (!first || first.isRead || first.repliedAt === undefined) return { cells };
  if (!second) {
    const text = `${clientOf(first.id)} hears back only once ${first.at} has passed.`;
    const isNew = view.rules.wait && view.rules.bound && first.repliedAt === view.now;
    return {
      cells,
      focus: isNew ? { on: [`reply ${groupOf(first.node)}`], title: "Commit wait is over", text } : undefined,
    };
  }
  if (!view.rules.start || second.isRead || first.repliedAt > second.invokedAt || second.at <= first.at)
    return { cells };
  const text = view.rules.wait
    ? "Clocks disagree, so servers wait before confirming."
    : "The gap between the writes outlasted the uncertainty.";
  const focus = { on: [`order ${second.id}`], title: "Later write, later timestamp", text };
  return { cells, isInOrder: true, focus };
}
