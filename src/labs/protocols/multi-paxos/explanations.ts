// Explains the counterexample for each rule.
import { type Counterexample, nodeRef, type Phrase, phrase } from "../lab-kit";
import { findConflict, findGap, findReordering, findRivals } from "./properties";
import { decreePhrase, leaseDuration, type Parliament, type Rules } from "./state";

const rounded = (at: number): string => String(Math.round(at));

export const causes: Readonly<Record<Rules, (run: Counterexample<Parliament>) => Phrase>> = {
  latestVote: (run) => {
    const found = findConflict(run.states);
    const step = run.missed.find(({ node: at }) => at === found?.one.id || at === found?.other.id);
    const second = step?.node;
    if (!found || !step || second === undefined) return [];
    const [old, wrong] = found.one.id === second ? [found.other, found.one] : [found.one, found.other];
    const before = step.previous.stateOf(second).reign?.answered ?? [];
    const reports =
      step.envelope?.message.type === "LastVotes" ? [{ from: step.envelope.from, ...step.envelope.message }] : [];
    const voter = [...before, ...reports].find(({ votes }) => votes.some(({ number }) => number === old.number))?.from;
    if (voter === undefined) return [];
    return phrase`${nodeRef(old.id)} had passed ${decreePhrase(old.decree)} as entry ${old.number}. The next leader, ${nodeRef(
      second,
    )}, ${voter === second ? "had voted for it itself" : phrase`was told of ${nodeRef(voter)}'s vote for it`} but proposed ${decreePhrase(
      wrong.decree,
    )} under the same number. Now their ledgers disagree.`;
  },
  gaps: (run) => {
    const found = findGap(run.states);
    const proposed = run.steps.find(({ sent }) =>
      sent.some(({ message }) => message.type === "BeginBallot" && message.number === found?.empty),
    );
    const first = proposed?.node;
    if (!found || first === undefined) return [];
    const { president, empty, later } = found;
    return phrase`${nodeRef(first)} proposed entries ${empty} and ${later}, but only entry ${later} reached anybody. The next leader, ${nodeRef(
      president,
    )}, finished entry ${later} and left number ${empty} empty. Until that gap is filled, no later entry can be executed.`;
  },
  order: (run) => {
    const found = findReordering(run.states);
    const step = run.missed.find(({ node: at }) => at === found?.first || at === found?.second);
    if (!found || step?.node === undefined) return [];
    const { first, one, second, other } = found;
    const [earlyPriest, early, late, otherPriest] =
      step.node === first ? [first, one, other, second] : [second, other, one, first];
    return phrase`${nodeRef(earlyPriest)} learnt first that ${decreePhrase(early)} had passed, and executed it before ${decreePhrase(late)}. ${nodeRef(otherPriest)} executed them in numerical order, so the two voters can end up with different lists.`;
  },
  lease: (run) => {
    const found = findRivals(run.states);
    const counted = run.missed.findLast(({ node: at }) => at === found?.first);
    const voter = counted?.envelope?.from;
    const voted = run.steps.findLast(
      ({ node: at, envelope, index }) =>
        at === voter &&
        envelope?.from === found?.first &&
        envelope?.message.type === "BeginBallot" &&
        index < (counted?.index ?? 0),
    );
    if (!found || counted?.clock === undefined || voter === undefined || voted?.clock === undefined) return [];
    const { first, until, second } = found;
    return phrase`${nodeRef(first)} counted its lease from a vote that arrived at ${rounded(
      counted.clock,
    )} ms, so it believed it was leader until ${rounded(until)} ms. But ${nodeRef(voter)} had voted at ${rounded(
      voted.clock,
    )} ms and was free to support ${nodeRef(second)} from ${rounded(
      voted.clock + leaseDuration,
    )} ms on. For a while there were two leaders.`;
  },
};
