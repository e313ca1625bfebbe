// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import {
  allRulesOn,
  type Context,
  listPhrase,
  type NodeId,
  nodeList,
  type Phrase,
  phrase,
  ruleRef,
  valueRef,
} from "../lab-kit";
import { ballotPhrase, type Decree, type Here, type Priest, type Slip, type Synod, type Vote } from "./state";

/**
 * Explains how the reported votes constrain the president's proposal. It finds the latest vote afresh, so that an
 * edited copy is narrated truthfully.
 */
function explainDecree(
  { rules, self }: Context<Synod>,
  number: number,
  proposed: Decree,
  replies: Slip["lastVotes"],
): Phrase {
  const opened = replies.map(({ priest }) => priest);
  const [latest] = replies.flatMap(({ vote }) => vote ?? []).toSorted((a, b) => b.ballot - a.ballot);
  const tied = replies.find(({ vote }) => vote?.ballot === latest?.ballot && vote?.decree !== latest?.decree)?.vote;
  if (latest && tied && rules.B3)
    return phrase`${self} sees votes for both ${valueRef(tied.decree)} and ${valueRef(latest.decree)} in ballot ${ballotPhrase(latest.ballot)}. Neither is the latest, so it can only guess.`;
  if (latest && !rules.notEarliest) return phrase`The earliest reported vote is for ${valueRef(proposed)}.`;
  if (latest && !rules.latestVote) return phrase`No value has more of the reported votes than ${valueRef(proposed)}.`;
  if (latest) {
    const report = phrase`The latest reported vote is for ${valueRef(latest.decree)}, in ballot ${ballotPhrase(latest.ballot)}`;
    if (rules.B3 && proposed !== latest.decree)
      return phrase`${report}, but ${self} proposes ${valueRef(proposed)} anyway.`;
    return rules.B3
      ? phrase`${report}. That value may already have been chosen, so ${ruleRef("B3")} forbids any other.`
      : phrase`${report}, but ${ruleRef("B3")} is off, so the leader ignores it.`;
  }
  const off = (["B1", "B2", "promise", "ledger"] as const).find((id) => !rules[id]);
  const silence = phrase`None of those who replied (${nodeList(opened)}) voted before ballot ${ballotPhrase(number)}`;
  if (!off && !allRulesOn(rules)) return phrase`${silence}.`;
  // The sentence claims nothing about later ballots, because one of them may already have succeeded.
  return off
    ? phrase`No vote was reported, but ${ruleRef(off)} is off, so an earlier ballot may still pass another value.`
    : phrase`${silence}, so no earlier ballot can still succeed.`;
}

/** Explains an abstention in a ballot that no promise forbids. */
function explainAbstention({ ledger: { prevBal } }: Priest, number: number, { self }: Context<Synod>): Phrase {
  return prevBal < number
    ? phrase`${self} has no record of a promise for ballot ${ballotPhrase(number)}.`
    : phrase`${self} has already voted in ${prevBal === number ? "this ballot" : phrase`a later ballot, ${ballotPhrase(prevBal)}`}.`;
}

function explainRecovery({ ledger: { nextBal, prevBal, prevDec } }: Priest, { self, rules }: Context<Synod>): Phrase {
  if (!rules.ledger) return phrase`${ruleRef("ledger")} is off, so ${self} has forgotten every promise and vote.`;
  if (nextBal === 0 && prevDec === null) return phrase`${self} had made no promise and cast no vote before it crashed.`;
  if (!rules.durableVote && prevDec !== null) return phrase`${self} has forgotten its vote for ${valueRef(prevDec)}.`;
  if (!rules.durablePromise && nextBal > prevBal)
    return phrase`${self} has forgotten its promise for ballot ${ballotPhrase(nextBal)}.`;
  const kept = [
    ...(nextBal > 0 ? [phrase`its promise for ballot ${ballotPhrase(nextBal)}`] : []),
    ...(prevDec === null ? [] : [phrase`its vote for ${valueRef(prevDec)} in ballot ${ballotPhrase(prevBal)}`]),
  ];
  return phrase`${self}'s ledger still holds ${listPhrase(kept)}.`;
}

function explainPromise(vote: Vote | null, president: NodeId, { self, rules }: Context<Synod>): Phrase {
  const neverVoted = phrase`${self} reports that it has never voted.`;
  if (!rules.promise) {
    const report = vote
      ? phrase`${self} reports its vote for ${valueRef(vote.decree)} in ballot ${ballotPhrase(vote.ballot)}.`
      : neverVoted;
    return phrase`${report} ${ruleRef("promise")} is off, so that report may become stale.`;
  }
  // The narration of a promise has already reported the vote's value.
  const lastVote = vote ? phrase`${self} last voted in ballot ${ballotPhrase(vote.ballot)}.` : neverVoted;
  if (!allRulesOn(rules)) return lastVote;
  return phrase`${lastVote} The promise stops an earlier ballot from succeeding without ${president}'s knowledge.`;
}

export const why = {
  opens(here: Here) {
    here.cite("B1");
    here.explain(
      () =>
        here.rules.B1
          ? phrase`A value may already have been chosen, so ${here.self} first asks the others how they last voted.`
          : phrase`${ruleRef("B1")} is off, so other voters may use the same ballot number.`,
      { section: "§2.3 step 1" },
    );
  },
  /** `replies` is undefined if the ballot has skipped phase 1. */
  proposes(number: number, decree: Decree, replies: Slip["lastVotes"] | undefined, here: Here) {
    if (!replies) here.explain("The leader goes straight to the vote, without any promises.");
    else here.explain(() => explainDecree(here, number, decree, replies), { section: "§2.3 step 3", rule: "B3" });
    here.cite("B2");
  },
  passes(number: number, decree: Decree, voters: readonly NodeId[], here: Here) {
    const { rules } = here;
    here.explain(
      () =>
        rules.quorumVoted
          ? phrase`A quorum (${nodeList(voters)}) has voted in ballot ${ballotPhrase(number)}, so ${valueRef(decree)} has passed.${
              rules.B2 ? "" : phrase` But ${ruleRef("B2")} is off, so another quorum can still pass a different value.`
            }`
          : phrase`${ruleRef("quorumVoted")} is off, so one vote from another voter is enough.`,
      { section: "§2.3 step 5", rule: "quorumVoted" },
    );
  },
  refuses: (nextBal: number, president: NodeId, here: Here) =>
    here.explain(
      () =>
        phrase`${here.self} has promised not to vote in any ballot below ${ballotPhrase(nextBal)}, and tells ${president} so.`,
      { section: "§2.4", rule: "promise" },
    ),
  starts: (priest: Priest, here: Here) =>
    here.explain(() => explainRecovery(priest, here), { section: "§2.3", rule: "ledger" }),
  stillWaits: (nextBal: number, here: Here) =>
    here.explain(() => phrase`${here.self} is still waiting to vote in ballot ${ballotPhrase(nextBal)}.`, {
      rule: "preempt",
    }),
  promises: (vote: Vote | null, president: NodeId, here: Here) =>
    here.explain(() => explainPromise(vote, president, here), { section: "§2.3 step 2", rule: "promise" }),
  abstains: (priest: Priest, number: number, here: Here) =>
    here.explain(() => explainAbstention(priest, number, here), { section: "§2.3 step 4" }),
  votes(here: Here) {
    here.cite("ledger");
    here.explain(
      () =>
        phrase`${here.self} writes the vote in its ledger before replying, ${here.rules.ledger ? "so that later leaders can find it" : "but a crash will erase it"}.`,
      { section: "§2.3 step 4" },
    );
  },
  learns: (from: NodeId, here: Here) =>
    here.explain(() => phrase`${from} has announced that the value was chosen.`, { section: "§2.3 step 6" }),
  isOutbid: (nextBal: number, here: Here) =>
    here.explain(
      () => phrase`If ${here.self} tries again, it will need a ballot number above ${ballotPhrase(nextBal)}.`,
      { section: "§2.4" },
    ),
};
