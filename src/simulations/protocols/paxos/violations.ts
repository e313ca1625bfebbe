// Describes the violation of each property in one sentence.
import {
  type Definition,
  type NodeId,
  nodeList,
  type Phrase,
  phrase,
  ruleRef,
  type Trace,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { attemptsIn } from "./attempts";
import { evidenceFor } from "./callouts";
import {
  agreementHolds,
  allBallots,
  areRecordedDecreesChosen,
  b1Holds,
  b2Holds,
  b3Holds,
  type Ballot,
  chosenDecrees,
  everRecorded,
  isSuccessful,
  priestViews,
  recordedDecrees,
  validityHolds,
  votesViolatingB3,
} from "./properties";
import { ballotPhrase, type Decree, type Priest, type PriestView, type Rules, type Synod, type Vote } from "./state";

type Description = (states: readonly Priest[], world: World<Synod>) => Phrase;

/** Adds the picture's evidence to an invariant's sentence. */
const withEvidence =
  (invariant: string, describe: Description) =>
  (states: readonly Priest[], view: Violation<Synod>): Phrase | ViolationReport => {
    const sentence = describe(states, view);
    const evidence = evidenceFor(invariant, attemptsIn(view), view);
    if (!evidence) return sentence;
    const { on, title, text, conflict } = evidence;
    return { sentence, callout: { title, text }, on, conflict };
  };

const describeTwoDecrees: Description = (_, world) => {
  const priests = priestViews(world);
  const won = chosenDecrees(priests);
  const [first, second] = won;
  if (first !== undefined && second !== undefined)
    return phrase`Two different values were chosen: ${valueRef(first)} and ${valueRef(second)}.`;
  const recorded = everRecorded(priests).filter((decree) => !won.includes(decree));
  const [unchosen = "", other = ""] = recorded;
  return first === undefined
    ? phrase`${nodeList(priestsWhoRecorded(unchosen, priests))} recorded ${valueRef(unchosen)}, but ${nodeList(priestsWhoRecorded(other, priests))} recorded ${valueRef(other)}.`
    : phrase`${nodeList(priestsWhoRecorded(unchosen, priests))} recorded ${valueRef(unchosen)}, but ${valueRef(first)} was chosen.`;
};

const describeEarlyRecord: Description = (_, world) => {
  const priests = priestViews(world);
  const decree = everRecorded(priests).find((each) => !chosenDecrees(priests).includes(each)) ?? "";
  const voters = votersFor(decree, priests);
  return phrase`${nodeList(priestsWhoRecorded(decree, priests))} recorded ${valueRef(decree)}, although ${
    voters.length === 0 ? "nobody" : phrase`only ${nodeList(voters)}`
  } had voted for it.`;
};

const describeUnrequestedDecree: Description = (_, world) => {
  const priests = priestViews(world);
  const decree = [...chosenDecrees(priests), ...everRecorded(priests)].find(
    (each) => !priests.some(({ chronicle }) => chronicle.asked.includes(each)),
  );
  return phrase`The voters chose ${valueRef(decree ?? "")}, although nobody had asked for it.`;
};

const describeDuplicateBallot: Description = (_, world) => {
  const priests = priestViews(world);
  const [one, other] = firstPair(allBallots(priests), (a, b) => a.number === b.number);
  const first = one.president;
  const second = other.president;
  return first === second
    ? phrase`${first} opened two ballots numbered ${ballotPhrase(one.number)}.`
    : phrase`${first} and ${second} both opened a ballot numbered ${ballotPhrase(one.number)}.`;
};

const describeDisjointQuorums: Description = (_, world) => {
  const [one, other] = firstPair(allBallots(priestViews(world)), (a, b) => areDisjoint(a, b) || areDisjoint(b, a));
  return phrase`Ballots ${ballotPhrase(one.number)} and ${ballotPhrase(other.number)} had no voter in common.`;
};

const describeIgnoredVote: Description = (_, world) => {
  const priests = priestViews(world);
  const [found] = ignoredVotes(priests);
  if (!found) return [];
  const { each, vote } = found;
  return phrase`${each.president} proposed ${valueRef(each.decree)} in ballot ${ballotPhrase(
    each.number,
  )}, although ${vote.id} voted for ${valueRef(vote.decree)} in ballot ${ballotPhrase(vote.ballot)}.`;
};

const ignoredVotes = (priests: readonly PriestView[]) =>
  allBallots(priests).flatMap((each) => votesViolatingB3(each, priests).map((vote) => ({ each, vote })));

const priestsWhoRecorded = (decree: Decree, priests: readonly PriestView[]): readonly string[] =>
  priests.filter(({ outcome, erased }) => outcome === decree || erased.includes(decree)).map(({ id }) => id);

const votersFor = (decree: Decree, priests: readonly PriestView[]): readonly string[] =>
  priests.filter(({ chronicle }) => chronicle.votes.some((vote) => vote.decree === decree)).map(({ id }) => id);

/** Returns whether a phase-2 quorum of `one` is disjoint from the phase-1 quorum of `other`. */
const areDisjoint = (one: Ballot, other: Ballot): boolean =>
  one.passing.some((set) => !set.some((id) => other.opened.includes(id)));

function firstPair(
  all: readonly Ballot[],
  matches: (one: Ballot, other: Ballot) => boolean,
): readonly [Ballot, Ballot] {
  for (const [at, one] of all.entries())
    for (const other of all.slice(at + 1)) if (matches(one, other)) return [one, other];
  throw new Error("There are no two such ballots.");
}

// Explains the counterexample for each rule.

export const causes: Readonly<Record<Rules, (run: Trace<Synod>) => Phrase>> = {
  B1: (run) => {
    const priests = priestViews(run);
    const all = allBallots(priests);
    const [one, other] = all.flatMap((each) => {
      const twin = all.find(({ number, decree }) => number === each.number && decree !== each.decree);
      return twin ? [[each, twin] as const] : [];
    })[0] ?? [undefined, undefined];
    const later = all.find((each) => one && each.number > one.number && isSuccessful(each));
    if (!one || !later) return [];
    const { president } = later;
    return phrase`${one.president} and ${other.president} both opened ballot ${ballotPhrase(
      one.number,
    )}, for different values. In ballot ${ballotPhrase(later.number)}, ${president} saw votes for both and could not tell which was later. It proposed ${valueRef(
      later.decree,
    )}, and both values were chosen.`;
  },
  B2: (run) => {
    const [one, two] = winners(allBallots(priestViews(run)));
    if (!one || !two || one.voters.some((id) => two.opened.includes(id))) return [];
    return phrase`Without ${ruleRef("B2")}, a quorum needed only ${one.voters.length} of ${Object.keys(run.states).length} voters. ${nodeList(one.voters)} chose ${valueRef(one.decree)} in ballot ${ballotPhrase(one.number)}, and ${nodeList(two.voters)} chose ${valueRef(two.decree)} in ballot ${ballotPhrase(two.number)}. The two quorums had no voter in common, so the second leader never heard of ${valueRef(
      one.decree,
    )}.`;
  },
  B3: (run) => {
    const priests = priestViews(run);
    const [found] = ignoredVotes(priests);
    if (!found) return [];
    const { each, vote } = found;
    const { president } = each;
    const before = phrase`voted for ${valueRef(vote.decree)} in ballot ${ballotPhrase(vote.ballot)}`;
    return phrase`${
      vote.id === president
        ? phrase`${president} had itself ${before}.`
        : phrase`${vote.id} told ${president} that it had ${before}.`
    } Without ${ruleRef("B3")}, ${president} proposed its own value ${valueRef(each.decree)} anyway. Both values then got the votes of a quorum.`;
  },
  promise: (run) => {
    const broken = brokenPromise(run);
    if (!broken) return [];
    const { voter, president, told, vote } = broken;
    const [, later] = winners(allBallots(priestViews(run)));
    return phrase`${voter} told ${president} that it had ${
      told ? phrase`last voted in ballot ${ballotPhrase(told.ballot)}` : "not voted yet"
    }, and afterwards voted for ${valueRef(vote.decree)} in the earlier ballot ${ballotPhrase(vote.ballot)}. ${president} relied on that reply and proposed ${valueRef(later?.decree ?? "")}, so both values were chosen.`;
  },
  ledger: (run) => {
    const returns = phrase`crashed, and restarted with an empty ledger.`;
    const forgotten = forgottenVote(run);
    if (forgotten) {
      const { voter, vote, president, proposed } = forgotten;
      const answer =
        president === voter
          ? phrase`It did not remember its vote, so it was`
          : phrase`It told ${president} that it had never voted, so ${president} was`;
      return phrase`${voter} had voted for ${valueRef(vote.decree)}, ${returns} ${answer} free to propose ${valueRef(
        proposed,
      )}. Both values were chosen.`;
    }
    const broken = brokenPromise(run);
    if (!broken || !run.steps.some(({ kind, node }) => kind === "restart" && node === broken.voter)) return [];
    return phrase`${broken.voter} had promised ${broken.president} to ignore earlier ballots, ${returns} It then voted for ${valueRef(
      broken.vote.decree,
    )} in the earlier ballot ${ballotPhrase(broken.vote.ballot)}. Both values were chosen.`;
  },
  quorumVoted: (run) => {
    const priests = priestViews(run);
    const won = allBallots(priests).filter(isSuccessful);
    const decree = recordedDecrees(priests).find((each) => !won.some((ballot) => ballot.decree === each));
    if (decree === undefined) return [];
    const voters = votersFor(decree, priests);
    return phrase`${nodeList(priestsWhoRecorded(decree, priests))} recorded ${valueRef(decree)} after ${
      voters.length === 1 ? "a single vote, from" : "the votes of only"
    } ${nodeList(voters)}. The rest of the quorum had not voted, so a later ballot can still choose another value.`;
  },
};

/** Returns the first successful ballot for each of the two decrees. */
function winners(all: readonly Ballot[]): readonly (Ballot | undefined)[] {
  const one = all.find(isSuccessful);
  return [one, all.find((each) => isSuccessful(each) && each.decree !== one?.decree)];
}

/** Finds a vote that was lost with a ledger, and the later ballot that contradicted it. */
function forgottenVote(run: Trace<Synod>) {
  const priests = priestViews(run);
  for (const { kind, node: voter, previous } of run.steps) {
    if (kind !== "restart" || voter === undefined) continue;
    const vote = previous.stateOf(voter).chronicle.votes.at(-1);
    const later = allBallots(priests).find(
      (each) => vote && each.number > vote.ballot && each.decree !== vote.decree && each.opened.includes(voter),
    );
    if (vote && later) return { voter, vote, president: later.president, proposed: later.decree };
  }
  return undefined;
}

/** Finds a priest that answered NextBallot and then voted in a lower ballot. */
function brokenPromise(
  run: Trace<Synod>,
): { readonly voter: NodeId; readonly president: NodeId; readonly told: Vote | null; readonly vote: Vote } | undefined {
  for (const { node: voter, sent, stateOf } of run.steps) {
    const answer = sent.find(({ message }) => message.type === "LastVote");
    if (voter === undefined || answer?.message.type !== "LastVote") continue;
    const { ballot, vote: reported } = answer.message;
    const laterVotes = run.stateOf(voter).chronicle.votes.slice(stateOf(voter).chronicle.votes.length);
    const vote = laterVotes.find((each) => each.ballot < ballot);
    if (vote) return { voter, president: answer.to, told: reported, vote };
  }
  return undefined;
}

// The Synod's invariants: consistency, and the three conditions from which §2.1 proves it.

export const invariants: Definition<Synod>["invariants"] = {
  agreement: {
    title: "Consistency: at most one value is chosen or recorded",
    holds: agreementHolds,
    violated: withEvidence("agreement", describeTwoDecrees),
  },
  written: {
    title: "A ledger records only values with a quorum's votes",
    holds: areRecordedDecreesChosen,
    violated: withEvidence("written", describeEarlyRecord),
  },
  validity: {
    title: "Validity: only a requested value is chosen",
    holds: validityHolds,
    violated: describeUnrequestedDecree,
  },
  B1: {
    title: "B1: every ballot that is put to a vote has a unique number",
    lemma: true,
    holds: b1Holds,
    violated: describeDuplicateBallot,
  },
  B2: {
    title: "B2: the quorums of any two ballots put to a vote overlap",
    lemma: true,
    holds: b2Holds,
    caveat: ({ quorums }, { rules, nodes }) =>
      quorums === "flexible" ||
      quorums === "grid" ||
      (quorums === "majority" && !rules.majorityVotes && nodes.length % 2 === 0)
        ? "With these quorums, this is weaker than the paper's B2: two quorums that both open ballots, or both pass values, may have no server in common."
        : undefined,
    violated: describeDisjointQuorums,
  },
  B3: {
    title: "B3: every ballot adopts the latest earlier vote of its quorum",
    lemma: true,
    holds: b3Holds,
    violated: withEvidence("B3", describeIgnoredVote),
  },
};
