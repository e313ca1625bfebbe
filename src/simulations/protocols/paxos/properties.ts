// The global view of a run: its ballots, their voters, the chosen decrees, and conditions B1 to B3. All of it is
// derived from each priest's chronicle.
import { type HistoryVariables, memoize, type NodeId, type Run, type World } from "../lab-kit";
import type { BegunBallot, Decree, Priest, PriestView, Synod, Vote } from "./state";

export interface Ballot extends Omit<BegunBallot, "ballot"> {
  readonly number: number;
  /** The priest that opened it. */
  readonly president: NodeId;
  /** The priests that voted for this decree in this ballot. */
  readonly voters: readonly NodeId[];
}

export const historyVariables: HistoryVariables<Synod> = {
  erased: (past, { before, after }) => {
    const { outcome } = before.ledger;
    return outcome === null || outcome === after.ledger.outcome || past.includes(outcome) ? past : [...past, outcome];
  },
};

export const projectPriest = ({ ledger, chronicle, erased }: Priest, id: NodeId): PriestView => ({
  id,
  outcome: ledger.outcome,
  chronicle,
  erased,
});

export const priestViews = ({ states }: Pick<World<Synod>, "states">): readonly PriestView[] =>
  Object.entries(states).map(([id, state]) => projectPriest(state, id));

type Chronicled = Pick<PriestView, "id" | "chronicle">;

/** Cached, because every property is evaluated on the same priests, and few steps add to a chronicle. */
const ballotsOf = memoize((...idsAndChronicles: readonly unknown[]) =>
  countVotes(
    idsAndChronicles.flatMap((id, at) =>
      at % 2 === 0 ? ({ id, chronicle: idsAndChronicles[at + 1] } as Chronicled) : [],
    ),
  ),
);

/** Returns every ballot that reached a vote, sorted by number. */
export function allBallots(priests: readonly PriestView[]): readonly Ballot[] {
  const idsAndChronicles: unknown[] = [];
  for (const { id, chronicle } of priests) idsAndChronicles.push(id, chronicle);
  return ballotsOf(...idsAndChronicles);
}

function countVotes(priests: readonly Chronicled[]): readonly Ballot[] {
  const voted = (id: NodeId, number: number, decree: Decree): boolean =>
    votesOf(priests, id).some((vote) => vote.ballot === number && vote.decree === decree);
  return priests
    .flatMap(({ id, chronicle }) => chronicle.begun.map((begun) => ({ ...begun, president: id })))
    .map(({ ballot, ...begun }) => ({
      number: ballot,
      ...begun,
      voters: priests.map(({ id }) => id).filter((id) => voted(id, ballot, begun.decree)),
    }))
    .sort((a, b) => a.number - b.number);
}

const votesOf = (priests: readonly Chronicled[], id: NodeId): readonly Vote[] =>
  priests.find((priest) => priest.id === id)?.chronicle.votes ?? [];

/** Returns the decrees for which a whole quorum has voted in one ballot, whether or not any priest knows it. */
export function chosenDecrees(priests: readonly PriestView[]): readonly Decree[] {
  return [
    ...new Set(
      allBallots(priests)
        .filter(isSuccessful)
        .map(({ decree }) => decree),
    ),
  ].sort();
}

export const isSuccessful = ({ passing, voters }: Ballot): boolean =>
  passing.some((set) => set.every((id) => voters.includes(id)));

/** Returns the distinct decrees recorded in ledgers. */
export function recordedDecrees(priests: readonly PriestView[]): readonly Decree[] {
  return [...new Set(priests.map(({ outcome }) => outcome).filter((decree) => decree !== null))].sort();
}

/** Returns the distinct decrees that have ever been in a ledger, including one that a crash has since wiped. */
export function everRecorded(priests: readonly PriestView[]): readonly Decree[] {
  const recorded = recordedDecrees(priests);
  return priests.every(({ erased }) => erased.length === 0)
    ? recorded
    : [...new Set([...recorded, ...priests.flatMap(({ erased }) => erased)])].sort();
}

/** Consistency (§2.1): at most one decree is chosen or recorded. */
export const agreementHolds = (priests: readonly PriestView[]): boolean =>
  new Set([...chosenDecrees(priests), ...everRecorded(priests)]).size <= 1;

/** Every recorded decree was chosen. */
export function areRecordedDecreesChosen(priests: readonly PriestView[]): boolean {
  const winners = chosenDecrees(priests);
  return everRecorded(priests).every((decree) => winners.includes(decree));
}

/** Every chosen or recorded decree was requested. */
export function validityHolds(priests: readonly PriestView[]): boolean {
  const requestedDecrees = new Set(priests.flatMap(({ chronicle }) => chronicle.asked));
  return [...chosenDecrees(priests), ...everRecorded(priests)].every((decree) => requestedDecrees.has(decree));
}

/** B1 (§2.1): each ballot has its own number. */
export function b1Holds(priests: readonly PriestView[]): boolean {
  const numbers = allBallots(priests).map(({ number }) => number);
  return new Set(numbers).size === numbers.length;
}

/** B2 (§2.1): any two quorums intersect. With flexible quorums, each phase-1 quorum intersects each phase-2 quorum. */
export function b2Holds(priests: readonly PriestView[]): boolean {
  const all = allBallots(priests);
  return all.every((one) =>
    all.every((other) => one === other || other.passing.every((set) => set.some((id) => one.opened.includes(id)))),
  );
}

/** B3 (§2.1): if a ballot's quorum contains earlier voters, its decree is that of their latest vote. */
export function b3Holds(priests: readonly PriestView[]): boolean {
  return allBallots(priests).every(({ number, opened, decree }) => {
    const earlier = opened.flatMap((id) => votesOf(priests, id)).filter((vote) => vote.ballot < number);
    const latest = Math.max(...earlier.map(({ ballot }) => ballot));
    return earlier.every((vote) => vote.ballot < latest || vote.decree === decree);
  });
}

/** Returns the latest earlier votes in a ballot's quorum that contradict its decree, and so violate B3. */
export function votesViolatingB3(
  ballot: Ballot,
  priests: readonly PriestView[],
): readonly (Vote & { readonly id: NodeId })[] {
  const votes = priests
    .filter(({ id }) => ballot.opened.includes(id))
    .flatMap(({ id, chronicle }) =>
      chronicle.votes.filter((vote) => vote.ballot < ballot.number).map((vote) => ({ id, ...vote })),
    );
  const latest = Math.max(...votes.map((vote) => vote.ballot));
  return votes.filter((each) => each.ballot === latest && each.decree !== ballot.decree);
}

// Symmetry reduction: priests that take no requests are interchangeable. This holds only if all priests have the same
// weight and ballot numbers are unique, because otherwise the order of their names matters. With takeover, every
// priest can open ballots, whose numbers depend on its name.

export const interchangeablePriests = ({ nodes, settings, rules }: Run<Synod>): readonly NodeId[] =>
  settings.quorums === "majority" && rules.B1 && !settings.takeover && settings.earlier === "none"
    ? nodes.slice(settings.presidents)
    : [];

/** Renames the priests in a state, keeping every list in canonical order. No message names a priest. */
export function renamePriests(priest: Priest, rename: (node: NodeId) => NodeId, { nodes }: Run<Synod>): Priest {
  const { slip, chronicle } = priest;
  const renamed = (ids: readonly NodeId[]): readonly NodeId[] => {
    const names = ids.map(rename);
    return nodes.filter((id) => names.includes(id));
  };
  const positions = (ids: readonly NodeId[]): string => ids.map((id) => nodes.indexOf(id)).join();
  return {
    ...priest,
    slip: {
      ...slip,
      quorum: renamed(slip.quorum),
      voters: renamed(slip.voters),
      lastVotes: slip.lastVotes
        .map((reply) => ({ priest: rename(reply.priest), vote: reply.vote }))
        .sort((a, b) => nodes.indexOf(a.priest) - nodes.indexOf(b.priest)),
    },
    chronicle: {
      ...chronicle,
      begun: chronicle.begun.map((ballot) => ({
        ...ballot,
        opened: renamed(ballot.opened),
        passing: ballot.passing.map(renamed).sort((a, b) => (positions(a) < positions(b) ? -1 : 1)),
      })),
    },
  };
}
