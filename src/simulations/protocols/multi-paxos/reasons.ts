// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { allRulesOn, nodeList, phrase, type Phrase, ruleRef, valueRef } from "../lab-kit";
import {
  ballotPhrase,
  decreeNumbersPhrase,
  gapFreeLength,
  type Here,
  type Lease,
  type PassedDecree,
  type Poll,
  type Presidency,
  type Priest,
} from "./state";

/** Chandra, Griesemer and Redstone, 2007. In Lamport's paper, only bureaucrats have a fixed term (§3.3.3). */
const leaseCitation = "adapted from “Paxos Made Live”, §5.2";

/** "Consensus: Bridging Theory and Practice", 2014. The shorter Raft paper omits Pre-Vote. */
const thesisCitation = "Ongaro's thesis, §9.6";

function explainProposals(bound: readonly number[], gaps: readonly number[], { self, rules }: Here): Phrase {
  if (bound.length + gaps.length === 0)
    return phrase`The promises cover all future entries, and no earlier entry is unfinished, so ${self} can go straight to the vote each time.`;
  const reported = rules.latestVote
    ? phrase`Since ${decreeNumbersPhrase(bound)} may already have passed, ${self} repeats the latest reported proposal.`
    : phrase`${ruleRef("latestVote")} is off, so ${self} ignores the votes reported for ${decreeNumbersPhrase(bound)} and proposes a no-op.`;
  const unreported = rules.gaps
    ? phrase`Nobody reported a vote for ${decreeNumbersPhrase(gaps)}, so ${self} fills the gap with a blank, or no-op.`
    : phrase`${ruleRef("gaps")} is off, so ${self} leaves ${decreeNumbersPhrase(gaps)} empty.`;
  if (bound.length === 0) return unreported;
  return gaps.length === 0 ? reported : phrase`${reported} ${unreported}`;
}

export const why = {
  isBound: (lease: Lease, here: Here) =>
    here.explain(
      () =>
        phrase`${here.self} ${lease.president === here.self ? "holds the lease" : phrase`has granted ${lease.president} a lease`} until ${valueRef(Math.round(lease.until))} ms.`,
      { rule: "lease" },
    ),
  rejects: (nextBal: number, here: Here) =>
    here.explain(() => phrase`${here.self} has already promised ballot ${ballotPhrase(nextBal)}.`, { section: "§2.4" }),
  asksForPreVotes: (here: Here) =>
    here.explain("The pre-vote raises no ballot number, so it cannot depose a working leader.", {
      section: thesisCitation,
    }),
  readsUnchecked: (here: Here) =>
    here.explain(() => phrase`${here.self} has seen no higher ballot, so it consults only its own ledger.`, {
      rule: "electedReads",
    }),
  readsLedger: (leaseUntil: number | undefined, here: Here) =>
    here.explain(
      () =>
        leaseUntil !== undefined
          ? phrase`${here.self} can read its own ledger, because its lease lasts until ${valueRef(Math.round(leaseUntil))} ms.${
              here.rules.lease ? "" : phrase` But ${ruleRef("lease")} is off, so the others may not wait that long.`
            }`
          : phrase`${here.self} consults only its own ledger, which may be stale.`,
      { section: leaseUntil === undefined ? "§3.3.4" : leaseCitation, rule: "lease" },
    ),
  readsByDecree: (here: Here) =>
    here.explain(
      "The read takes its place in the sequence of entries, so it needs the votes of a majority, like a write.",
      { section: "§3.3.4" },
    ),
  asksForMissed: (lacks: readonly number[], here: Here) =>
    here.explain(() => phrase`${here.self} also asks for ${decreeNumbersPhrase(lacks)}, which it has missed.`, {
      section: "§3.1",
    }),
  seesVacancy: (here: Here) =>
    here.explain("Progress needs a leader, so the voters have to select a new one.", { section: "§2.4" }),
  deniesPreVote: (reign: Presidency | null, here: Here) =>
    here.explain(
      () =>
        phrase`${here.self} ${reign ? "has already opened a ballot" : "has recently heard from a leader"}, so it does not reply.`,
      { section: thesisCitation },
    ),
  isOutbid: (nextBal: number, here: Here) =>
    here.explain(
      () => phrase`Any voter that has promised ballot ${ballotPhrase(nextBal)} will not vote in any lower one.`,
      { section: "§2.4" },
    ),
  passes: (poll: Poll, here: Here) =>
    here.explain(
      () =>
        !allRulesOn(here.rules, ["latestVote", "order", "lease"])
          ? phrase`${nodeList(poll.voters)} have voted for it.`
          : phrase`${nodeList(poll.voters)} have voted for it, so every future leader will ${here.rules.latestVote ? "find it" : "hear of it, but may ignore it"}.`,
      { section: "§3.1" },
    ),
  holdsLease: (leaseUntil: number, here: Here) =>
    here.explain(
      () =>
        phrase`${here.self} may serve reads from its own ledger until ${valueRef(Math.round(leaseUntil))} ms. ${
          here.rules.lease
            ? phrase`Its lease runs from when it asked for the votes, so it expires before the voters' promises do.`
            : phrase`${ruleRef("lease")} is off, so the lease runs from now and outlasts the voters' promises.`
        }`,
      { rule: "lease" },
    ),
  stands(priest: Priest, after: number, here: Here) {
    if (after > gapFreeLength(priest.ledger))
      here.explain(`It asks only about the entries after entry ${after}.`, { rule: "askAboutGaps" });
    else here.explain("One NextBallot covers every entry, including all future ones.", { section: "§3.1" });
  },
  takesOffice(bound: readonly number[], gaps: readonly number[], here: Here) {
    const ignoresVotes = bound.length > 0 && !here.rules.latestVote;
    here.explain(() => explainProposals(bound, gaps, here), {
      rule: gaps.length > 0 && !ignoresVotes ? "gaps" : "latestVote",
    });
  },
  executes(passed: readonly PassedDecree[], fresh: readonly PassedDecree[], here: Here) {
    here.cite("order");
    if (!here.rules.order && passed.some(({ number }, at) => number !== at + 1))
      here.explain(
        () =>
          phrase`${ruleRef("order")} is off, so ${here.self} executes ${decreeNumbersPhrase(fresh.map(({ number }) => number))} although an earlier one is missing.`,
        { rule: "order" },
      );
  },
};
