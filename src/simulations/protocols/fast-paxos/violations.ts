// Describes each violation, and explains the counterexample for each rule.
import {
  type Counterexample,
  type NodeId,
  nodeList,
  type Phrase,
  phrase,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { evidenceIn } from "./picture";
import { chosenVotes, contradicts, distinctVotes } from "./properties";
import { type FastPaxos, type FastPaxosNode, type Rules, valuePhrase, type Vote } from "./state";

interface Choice extends Vote {
  readonly voters: readonly NodeId[];
}

const votesIn = ({ states }: World<FastPaxos>): readonly (Vote & { readonly by: NodeId })[] =>
  Object.entries(states).flatMap(([by, state]) =>
    state.role === "acceptor" ? distinctVotes(state).map((vote) => ({ by, ...vote })) : [],
  );

/** Returns, for each of the at most two values, the round in which it got the most votes. */
function choices(world: World<FastPaxos>): readonly Choice[] {
  const votes = votesIn(world);
  const best = new Map<string, Choice>();
  for (const { round, value: of } of votes) {
    const voters = votes.filter((vote) => vote.round === round && vote.value === of).map(({ by }) => by);
    if (voters.length > (best.get(of)?.voters.length ?? 0)) best.set(of, { round, value: of, voters });
  }
  return [...best.values()].sort((a, b) => a.round - b.round);
}

export function describeTwoChosenValues(_: readonly FastPaxosNode[], world: World<FastPaxos>): Phrase {
  const [one, other] = choices(world);
  return phrase`Two different values were chosen: ${valuePhrase(one?.value ?? "")} and ${valuePhrase(other?.value ?? "")}.`;
}

export function describeConflictingLaterVote(states: readonly FastPaxosNode[], view: Violation<FastPaxos>): Phrase {
  const chosen = chosenVotes(states, view);
  const [found] = votesIn(view).flatMap((later) =>
    chosen.filter((old) => contradicts(later, old)).map((old) => ({ later, old })),
  );
  return found
    ? phrase`${found.later.by} voted for ${valuePhrase(found.later.value)} in round ${found.later.round}, although ${valuePhrase(
        found.old.value,
      )} had been chosen in round ${found.old.round}.`
    : [];
}

/** Adds the picture's evidence to an invariant's sentence. */
export const withEvidence =
  (describe: (states: readonly FastPaxosNode[], view: Violation<FastPaxos>) => Phrase) =>
  (states: readonly FastPaxosNode[], view: Violation<FastPaxos>): Phrase | ViolationReport => {
    const sentence = describe(states, view);
    const evidence = evidenceIn(view);
    return evidence ? { sentence, ...evidence } : sentence;
  };

export const causes: Readonly<Record<Rules, (run: Counterexample<FastPaxos>) => Phrase>> = {
  fastQuorum: (run) => {
    const proposal = wrongProposal(run);
    if (!proposal) return [];
    const { lead, heard, old, proposed } = proposal;
    return phrase`${nodeList(old.voters)} chose ${valuePhrase(old.value)} in round ${old.round}. ${lead} heard from ${nodeList(heard)}, whose votes differed, and with such small quorums either value could have been chosen. It guessed and proposed ${valuePhrase(
      proposed,
    )}, which was chosen as well.`;
  },
  oneVote: (run) => {
    const votes = votesIn(run);
    const twice = votes.flatMap((one) => {
      const laterVote = votes.findLast(({ by, round }) => by === one.by && round === one.round);
      return laterVote && laterVote.value !== one.value ? [{ ...one, again: laterVote.value }] : [];
    });
    const [first] = twice;
    if (!first) return [];
    const alike = twice.filter(({ value }) => value === first.value);
    return phrase`${nodeList(alike.map(({ by }) => by))} voted for ${valuePhrase(
      first.value,
    )} and then, in the same round, for ${valuePhrase(first.again)}. Each value got a quorum of votes.`;
  },
  choice: (run) => {
    const proposal = wrongProposal(run);
    const voter = votesIn(run).find(({ round, value: of }) => round > 1 && of === proposal?.proposed);
    if (!proposal || !voter) return [];
    const { lead, old, proposed } = proposal;
    return phrase`${nodeList(old.voters)} chose ${valuePhrase(old.value)} in round ${old.round}. ${lead} saw votes for both values and could have worked out that only ${valuePhrase(
      old.value,
    )} might have been chosen. Without the rule it proposed ${valuePhrase(proposed)}, and ${voter.by} voted for it.`;
  },
};

/** Finds the step in which the coordinator proposed a value other than the one already chosen. */
function wrongProposal(run: Counterexample<FastPaxos>) {
  const [step] = run.missed;
  const accept = step?.sent.find(({ message }) => message.type === "Accept")?.message;
  const lead = step?.node;
  const before = step && lead !== undefined ? step.before[lead] : undefined;
  if (!step || lead === undefined || accept?.type !== "Accept" || before?.role !== "coordinator") return undefined;
  const old = choices(run).find(({ value: of }) => of !== accept.value);
  const responders = [...before.heard.map(({ from }) => from), ...(step.envelope ? [step.envelope.from] : [])].sort();
  return old && { lead, heard: responders, old, proposed: accept.value };
}
