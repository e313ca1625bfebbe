// The parliament's invariants, what each says and marks when it is violated, and the cause for each rule.
import {
  type Counterexample,
  type Definition,
  phrase,
  type Phrase,
  type Violation,
  type ViolationReport,
} from "../lab-kit";
import { cellId, CITIZEN, majoritiesIn } from "./picture";
import { findConflict, findDoubleChoice, findGap, findReordering, findRivals } from "./properties";
import { latinise } from "./settings";
import {
  decreePhrase,
  decreeText,
  entryText,
  isSameDecree,
  lawName,
  lawOf,
  lawPhrase,
  leaseDuration,
  missedLaw,
  type Parliament,
  type Rules,
} from "./state";

type Reporter = (_: unknown, run: Violation<Parliament>) => ViolationReport | undefined;

const callout = (title: string, text: string) => ({ title, text: latinise(text) });

const reportConflict: Reporter = (_, run) => {
  const conflict = findConflict(run.states);
  if (!conflict) return undefined;
  const { one, other } = conflict;
  const report = majoritiesIn(run).election?.reports.find(({ votes }) =>
    votes.some(({ number }) => number === one.number),
  );
  const cause = report ? `The new leader ignored ${report.from}'s earlier vote, so ` : "";
  return {
    sentence: phrase`${`Entry ${one.number}`} is ${decreePhrase(one.decree)} in ${one.id}'s ledger but ${decreePhrase(other.decree)} in ${other.id}'s.`,
    callout: callout(`Two ledgers disagree on ${entryText(one.number)}`, `${cause}${one.id} and ${other.id} disagree.`),
    on: [cellId(one.id, one.number), cellId(other.id, one.number)],
    conflict: true,
  };
};

const reportDoubleChoice: Reporter = (_, run) => {
  const choices = findDoubleChoice(Object.values(run.states));
  if (!choices) return undefined;
  const { one, other } = choices;
  return {
    sentence: phrase`One majority voted for ${decreePhrase(one.decree)} as ${entryText(one.number)} in ballot ${one.ballot}, and a majority voted for ${decreePhrase(other.decree)} in ballot ${other.ballot}.`,
    callout: callout(
      `Entry ${one.number} is chosen twice`,
      `Ballot ${one.ballot} chose ${decreeText(one.decree)}, but ballot ${other.ballot} chose ${decreeText(other.decree)}.`,
    ),
    on: run.nodes
      .filter((id) =>
        run.stateOf(id).cast.some(({ number, ballot }) => number === other.number && ballot === other.ballot),
      )
      .map((id) => cellId(id, other.number)),
  };
};

const reportReordering: Reporter = (_, { states }) => {
  const reordering = findReordering(states);
  if (!reordering) return undefined;
  const { first, one, second, other, numbers } = reordering;
  // Only their numbers tell two no-ops apart.
  const [own, others] = isSameDecree(one, other) ? numbers.map((number) => `entry ${number}`) : [];
  return {
    sentence: phrase`${first} executed ${own ?? decreePhrase(one)} at the point where ${second} executed ${others ?? decreePhrase(other)}.`,
    callout: callout(
      "Entries run in different orders",
      `${first} runs ${own ?? decreeText(one)} where ${second} runs ${others ?? decreeText(other)}.`,
    ),
    on: [cellId(first, numbers[0]), cellId(second, numbers[1])],
    conflict: true,
  };
};

const reportGap: Reporter = (_, { states, stateOf }) => {
  const gap = findGap(states);
  if (!gap) return undefined;
  const { president, empty, later } = gap;
  const sentence = phrase`Leader ${president} left ${entryText(empty)} empty, although ${entryText(later)} exists.`;
  const isFilled = stateOf(president).ledger.passed.some(({ number }) => number === empty);
  const text = `Entry ${later} ${isFilled ? "could not be executed until the gap was" : "cannot be executed until the gap is"} filled.`;
  return {
    sentence,
    callout: callout(`Entry ${empty} ${isFilled ? "was" : "is"} left empty`, text),
    on: [cellId(president, empty)],
  };
};

const reportRivals: Reporter = (_, { states }) => {
  const rivals = findRivals(states);
  if (!rivals) return undefined;
  const { first, second } = rivals;
  const since = Math.round(rivals.since);
  const until = Math.round(rivals.until);
  return {
    sentence: phrase`${second} became leader at ${since} ms, although ${first}'s lease lasts until ${until} ms.`,
    callout: callout(
      "Two leaders at once",
      `${second} takes office at ${since} ms, but ${first}'s lease lasts until ${until}.`,
    ),
    on: [second, first],
  };
};

const reportStaleRead: Reporter = (_, { operations }) => {
  const read = operations.find((one) => missedLaw(one, operations));
  const newer = read && missedLaw(read, operations);
  if (!newer) return undefined;
  const [reader = ""] = read.process.split(".");
  const law = lawOf(read);
  const answer = law === undefined ? "there is no entry" : phrase`the latest entry was ${lawPhrase(law)}`;
  return {
    sentence: phrase`The client was told that ${answer}, although ${lawPhrase(newer)} had already been passed.`,
    callout: callout("The client is told an old value", `${reader} had not heard that “${lawName(newer)}” was added.`),
    on: [reader, CITIZEN],
  };
};

export const invariants: Definition<Parliament>["invariants"] = {
  agree: {
    title: "Consistency: no two ledgers have different entries at the same number",
    holds: (_, { states }) => !findConflict(states),
    violated: reportConflict,
  },
  chosen: {
    title: "For each number, at most one entry ever wins a majority",
    lemma: true,
    holds: (all) => !findDoubleChoice(all),
    violated: reportDoubleChoice,
  },
  prefix: {
    title: "All servers execute the same entries in the same order",
    holds: (_, { states }) => !findReordering(states),
    violated: reportReordering,
  },
  gaps: {
    title: "A new leader leaves no gaps",
    holds: (all) => all.every(({ gap }) => gap === null),
    violated: reportGap,
  },
  alone: {
    title: "A new leader takes office only after its predecessors' leases have expired",
    exercised: ({ reading, presidents }) => reading === "lease" && presidents > 1,
    holds: (_, { states }) => !findRivals(states),
    violated: reportRivals,
  },
  linearizable: {
    title: "Linearizable: no read misses an entry that a client has seen confirmed",
    exercised: ({ reads, writes }) => reads > 0 && writes > 0,
    history: "linearizable",
    violated: reportStaleRead,
  },
};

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
    return phrase`${old.id} had passed ${decreePhrase(old.decree)} as entry ${old.number}. The next leader, ${second}, ${voter === second ? "had voted for it itself" : phrase`was told of ${voter}'s vote for it`} but proposed ${decreePhrase(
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
    return phrase`${first} proposed entries ${empty} and ${later}, but only entry ${later} reached anybody. The next leader, ${president}, finished entry ${later} and left number ${empty} empty. Until that gap is filled, no later entry can be executed.`;
  },
  order: (run) => {
    const found = findReordering(run.states);
    const step = run.missed.find(({ node: at }) => at === found?.first || at === found?.second);
    if (!found || step?.node === undefined) return [];
    const { first, one, second, other } = found;
    const [earlyPriest, early, late, otherPriest] =
      step.node === first ? [first, one, other, second] : [second, other, one, first];
    return phrase`${earlyPriest} learnt first that ${decreePhrase(early)} had passed, and executed it before ${decreePhrase(late)}. ${otherPriest} executed them in numerical order, so the two voters can end up with different lists.`;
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
    return phrase`${first} counted its lease from a vote that arrived at ${rounded(
      counted.clock,
    )} ms, so it believed it was leader until ${rounded(until)} ms. But ${voter} had voted at ${rounded(
      voted.clock,
    )} ms and was free to support ${second} from ${rounded(
      voted.clock + leaseDuration,
    )} ms on. For a while there were two leaders.`;
  },
};
