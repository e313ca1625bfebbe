// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { allRulesOn, type NodeId, nodeList, phrase, type Phrase, ruleRef } from "../lab-kit";
import {
  type Acceptor,
  coordinator,
  type Here,
  isFastRound,
  nameOf,
  roundOf,
  type Selection,
  valuePhrase,
  type Vote,
  type VoteReport,
} from "./state";

const whyFourVotes =
  " Why four? Suppose a rival splits the vote, and Lead hears only tea, tea and coffee. Either might have three votes, but only tea could have four.";

function explainSelection({ value, latest, values, possible }: Selection, { rules }: Here): Phrase {
  const picked = valuePhrase(value);
  if (values.length === 1)
    return phrase`only ${picked} ${allRulesOn(rules, ["choice", "fastQuorum"]) ? "received votes" : "is reported"} in ${roundOf(latest)}`;
  if (!rules.choice)
    return phrase`both values are candidates. ${ruleRef("choice")} is off, so ${picked} is picked arbitrarily`;
  if (possible.length === 0 && !allRulesOn(rules))
    return phrase`the reports favour neither ${values.map(nameOf).join(" nor ")}`;
  if (possible.length === 0)
    return phrase`neither ${values.map(nameOf).join(" nor ")} can have been chosen, so any value is safe`;
  return possible.length === 1
    ? phrase`${picked} may have been chosen`
    : phrase`either ${values.map(nameOf).join(" or ")} may have been chosen. ${ruleRef("fastQuorum")} is off, so ${picked} is only a guess`;
}

export const why = {
  startsRound: (hasCollision: boolean, here: Here) =>
    here.explain(
      () =>
        phrase`${hasCollision ? "The votes are split" : "No value is known to be chosen"}, so ${here.self} asks the voters for their last votes.`,
      { section: "§3.2" },
    ),
  proposes: (reports: readonly VoteReport[], chosen: Selection, here: Here) =>
    here.explain(
      () =>
        phrase`Judging by the replies from ${nodeList(reports.map(({ from }) => from))}, ${explainSelection(chosen, here)}.`,
      { rule: here.rules.choice && chosen.possible.length > 1 ? "fastQuorum" : "choice" },
    ),
  relays: (here: Here) => here.explain("No vote has been reported, so any value is safe.", { section: "§2.2" }),
  isClosed: ({ round, vote }: Acceptor, here: Here) =>
    here.explain(
      () =>
        vote?.round === round
          ? phrase`${here.self} has already voted in ${roundOf(round)}.`
          : phrase`Only ${coordinator} may propose in ${roundOf(round)}.`,
      { section: "§3.1" },
    ),
  hasVoted: (round: number, here: Here) =>
    here.explain(() => phrase`${here.self} has already cast its one vote in ${roundOf(round)}.`, { rule: "oneVote" }),
  votesFast: (vote: Vote | null, here: Here) =>
    here.explain(
      () =>
        vote === null
          ? phrase`In a fast round, a voter votes for the first proposal that reaches it.`
          : phrase`${ruleRef("oneVote")} is off, so ${here.self} can vote twice in one round.`,
      { section: "§3.1" },
    ),
  learns: (round: number, voters: readonly NodeId[], here: Here) =>
    here.explain(
      () =>
        phrase`A ${isFastRound(round, here) ? "fast" : "classic"} quorum (${nodeList(voters)}) voted for it in ${roundOf(round)}.${isFastRound(round, here) && here.rules.fastQuorum && here.rules.oneVote && here.nodes.length === 5 ? whyFourVotes : ""}`,
      { rule: "fastQuorum" },
    ),
  recovers: (quorum: readonly NodeId[], chosen: Selection, here: Here) =>
    here.explain(() => phrase`Judging by the votes of ${nodeList(quorum)}, ${explainSelection(chosen, here)}.`, {
      section: "§3.1",
    }),
  promises: (vote: Vote | null, here: Here) =>
    here.explain(
      () =>
        vote
          ? phrase`${here.self} reports its vote for ${valuePhrase(vote.value)} in ${roundOf(vote.round)}.`
          : phrase`${here.self} reports that it has never voted.`,
      { section: "§2.2" },
    ),
  accepts: (here: Here) =>
    here.explain(() => phrase`${coordinator} proposed this value, and ${here.self} has not joined a later round.`, {
      section: "§3.1",
    }),
};
