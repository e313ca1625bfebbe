// Quorum systems. §2.1 requires only that any two quorums intersect: majorities are the simplest way to ensure that,
// and §2.2 also mentions weighted ones. Flexible Paxos (Howard, Malkhi and Spiegelman, 2016) showed that only phase-1
// and phase-2 quorums need to intersect.
import type { NodeId } from "../lab-kit";
import { figureBallots, type QuorumKind } from "./state";

export interface QuorumSystem {
  /** Returns whether these promises complete phase 1. */
  opens(answered: readonly NodeId[]): boolean;
  /** Returns the phase-2 quorums of a ballot, given its phase-1 quorum. */
  passing(opened: readonly NodeId[]): readonly (readonly NodeId[])[];
  /** Whether every priest is asked to vote, rather than only the phase-1 quorum. */
  readonly asksEveryone: boolean;
}

export interface QuorumOptions {
  readonly kind: QuorumKind;
  readonly priests: readonly NodeId[];
  /** Flexible only: how many votes pass a decree. */
  readonly votes: number;
  /** Rule B2. If false, the other kinds of quorum shrink just enough that two of them can be disjoint. */
  readonly meet: boolean;
  /** Returns the weight that a quorum needs, out of the total. Only weighted and plain majorities use it. */
  readonly size?: (total: number) => number;
}

export function quorumSystem(options: QuorumOptions): QuorumSystem {
  switch (options.kind) {
    case "majority":
      return weightedMajority(options, () => 1);
    case "weighted":
      return weightedMajority(options, weightOf);
    case "grid":
      return gridQuorums(options);
    case "flexible":
      return flexibleQuorums(options);
    case "figure":
      return options.meet && options.priests.length === figureBallots.length
        ? figureQuorums()
        : weightedMajority(options, () => 1);
  }
}

/** Only the five quorums that Figure 1 shows. Each is a majority, so any two intersect. */
const figureQuorums = (): QuorumSystem => ({
  opens: (answered) => figureBallots.some(({ quorum }) => quorum.every((id) => answered.includes(id))),
  passing: (opened) => [opened],
  asksEveryone: false,
});

/** Returns the weight of the priest at this index: 3 for A, 2 for B and 1 for the rest. */
function weightOf(priest: number): number {
  return Math.max(1, 3 - priest);
}

/** The paper's scheme: the priests that promised form the quorum, and all of them must vote. */
function weightedMajority(
  { priests, size = (total) => Math.floor(total / 2) + 1 }: QuorumOptions,
  weight: (priest: number) => number,
): QuorumSystem {
  const weigh = (ids: readonly NodeId[]): number =>
    priests.reduce((sum, id, at) => (ids.includes(id) ? sum + weight(at) : sum), 0);
  const minWeight = size(weigh(priests));
  return { opens: (answered) => weigh(answered) >= minWeight, passing: (opened) => [opened], asksEveryone: false };
}

/** Phase 1 needs any n + 1 − v priests and phase 2 any v, so the two always intersect. */
function flexibleQuorums({ priests, votes, meet }: QuorumOptions): QuorumSystem {
  const enough = Math.min(votes, priests.length);
  const openers = priests.length - enough + (meet ? 1 : 0);
  const sets = subsets(priests, enough);
  return { opens: (answered) => answered.length >= Math.max(1, openers), passing: () => sets, asksEveryone: true };
}

/** Phase 1 needs a row, and phase 2 a column, which intersects every row. Without B2, columns omit the last row. */
function gridQuorums({ priests, meet }: QuorumOptions): QuorumSystem {
  const rows = gridRows(priests);
  const needed = meet || rows.length === 1 ? rows : rows.slice(0, -1);
  const width = Math.max(...rows.map(({ length }) => length));
  const columns = Array.from({ length: width }, (_, column) => needed.flatMap((row) => row[column % row.length] ?? []));
  return {
    opens: (answered) => rows.some((row) => row.every((id) => answered.includes(id))),
    passing: () => columns,
    asksEveryone: true,
  };
}

/** Arranges the priests in a near-square grid. The last row may be shorter. */
export function gridRows(priests: readonly NodeId[]): readonly (readonly NodeId[])[] {
  const width = Math.ceil(Math.sqrt(priests.length));
  return Array.from({ length: Math.ceil(priests.length / width) }, (_, row) =>
    priests.slice(row * width, (row + 1) * width),
  );
}

export function subsets(from: readonly NodeId[], size: number): readonly (readonly NodeId[])[] {
  if (size === 0) return [[]];
  return from.flatMap((first, at) => subsets(from.slice(at + 1), size - 1).map((rest) => [first, ...rest]));
}
