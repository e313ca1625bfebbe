// What it means for a change to go unnoticed, and the history that this is judged on.
import {
  type Definition,
  type HistoryVariables,
  type NodeId,
  nodeList,
  phrase,
  type Run,
  type Snapshot,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { forgedEntryId } from "./picture";
import { headHash } from "./protocol";
import { hasFoundAny, isAltered, type Ledger, type Replica } from "./state";

type LedgerRun = Run<Ledger> & Snapshot<Ledger>;

/** A difference that a later change has removed says nothing about that change. */
const hasNoticed = ({ entries, found }: Replica, { stateOf }: Snapshot<Ledger>): boolean =>
  found.some((peer) => stateOf(peer).entries.join() !== entries.join());

const hasHeardAll = ({ heard }: Replica, nodes: readonly NodeId[]): boolean => new Set(heard).size === nodes.length - 1;

/** Whether a completed comparison, by this replica or another, has covered this replica's current entries. */
function isCompared({ compared, shownTo }: Replica, all: readonly Replica[], run: LedgerRun): boolean {
  if (compared === "current entries") return true;
  // A hash that would reveal the change may still be on its way.
  const doHashesMatch = new Set(all.map((replica) => headHash(replica, run.rules))).size === 1;
  return doHashesMatch && shownTo.some((peer) => hasHeardAll(run.stateOf(peer), run.nodes));
}

/**
 * Whether every replica has compared hashes, and a change has gone unnoticed. A change is due once a comparison has
 * covered it. If a difference was ever found, that may have revealed any change but the last, so all must be due.
 */
export function hasUnnoticedChange(all: readonly Replica[], run: LedgerRun): boolean {
  if (all.some((replica) => replica.compared === "never" || hasNoticed(replica, run))) return false;
  const altered = all.filter(isAltered);
  const due = altered.filter((replica) => isCompared(replica, all, run));
  return due.length > 0 && (due.length === altered.length || !all.some(hasFoundAny));
}

export const historyVariables: HistoryVariables<Ledger> = {
  compared: (past, { before, after, nodes }) => {
    if (hasHeardAll(after, nodes)) return "current entries";
    return past !== "never" && before.entries.join() !== after.entries.join() ? "earlier entries" : past;
  },
  found: (past, { after }) => [...new Set([...past, ...after.differs])].sort(),
  shownTo: (past, { before, message, from }) =>
    before.compared === "earlier entries" && message?.type === "Ask" && from
      ? [...new Set([...past, from])].sort()
      : past,
};

export const alteredIn = ({ states }: World<Ledger>): readonly NodeId[] =>
  Object.entries(states).flatMap(([id, state]) => (isAltered(state) ? [id] : []));

export function describeForgery(view: Violation<Ledger>): ViolationReport {
  const isStale = Object.values(view.states).some(hasFoundAny);
  const text = isStale
    ? "The differences that were found have since been forged away."
    : "Every replica has checked, and found no difference.";
  return {
    sentence: phrase`Entry 2 was changed at ${nodeList(alteredIn(view))}, and nobody noticed${isStale ? " the last change" : ""}.`,
    callout: { title: "The forgery goes unnoticed", text },
    on: alteredIn(view).map((id) => forgedEntryId(id, view.nodes)),
  };
}

export const assumptions: Required<Definition<Ledger>>["assumptions"] = ({ nodes, settings }) => ({
  // A comparison is never repeated, so it finishes only if every replica answers.
  reliable: { that: "no replica crashes and no message is lost", excludes: ["crash", "drop"] },
  // Free play lets the forger go beyond the setting.
  honest: settings.reach < nodes.length && {
    that: "the forger cannot change every replica",
    excludes: ["request"],
    when: ({ states }) => Object.values(states).every(isAltered),
  },
});
