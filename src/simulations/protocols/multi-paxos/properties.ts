// The parliament's guarantees, the history that they are judged on, and the evidence against each.
import { type Definition, type HistoryVariables, type LocalStep, majority, type NodeId, trackLease } from "../lab-kit";
import { isSameDecree, type Parliament, type PassedDecree, type Priest, type PriestView, type Vote } from "./state";

type Priests<K extends keyof PriestView> = Readonly<Record<NodeId, Pick<PriestView, K>>>;

export const projectPriest = ({ ledger, done, cast, executed, gap, leased, tookOffice }: Priest): PriestView => ({
  passed: ledger.passed,
  done,
  cast,
  executed,
  gap,
  leased,
  tookOffice,
});

const takesOffice = ({ before, after }: LocalStep<Parliament>): boolean =>
  Boolean(before.reign?.answered) && after.reign?.answered === null;

const isSameVote = (one: Vote, other: Vote): boolean =>
  one.number === other.number && one.ballot === other.ballot && isSameDecree(one.decree, other.decree);

/** Returns the proposals that a step votes for. A president votes for whatever it proposes. */
const votesIn = ({ message, sent }: LocalStep<Parliament>): readonly Vote[] =>
  sent
    .map((reply) => (reply.message.type === "Voted" ? message : reply.message))
    .flatMap((one) =>
      one?.type === "BeginBallot" ? { number: one.number, ballot: one.ballot, decree: one.decree } : [],
    );

/** Lists the decrees that a step may execute: by number or, without that rule, in the order of their arrival. */
function executable({ rules, message, before, after }: LocalStep<Parliament>): readonly PassedDecree[] {
  if (rules.order || !message || !("passed" in message)) return after.ledger.passed;
  const reports = message.type === "LastVotes" ? (before.reign?.answered ?? []) : [];
  return [...reports, message].flatMap(({ passed }) => passed);
}

export const historyVariables: HistoryVariables<Parliament> = {
  cast: (past, step) =>
    votesIn(step).reduce(
      (cast, vote) =>
        cast.some((old) => isSameVote(old, vote))
          ? cast
          : [...cast, vote].sort((a, b) => a.number - b.number || a.ballot - b.ballot),
      past,
    ),
  executed: (past, step) =>
    step.after.done.slice(past.length).reduce((numbers, decree) => {
      const entry = executable(step).find((one) => isSameDecree(one.decree, decree) && !numbers.includes(one.number));
      return [...numbers, entry?.number ?? 0];
    }, past),
  gap: (past, step) => {
    if (past || !takesOffice(step)) return past;
    const proposed = step.sent.flatMap(({ message }) => (message.type === "BeginBallot" ? message.number : []));
    const used = [...new Set([...proposed, ...step.after.ledger.passed.map(({ number }) => number)])].sort(
      (a, b) => a - b,
    );
    const later = used.find((number, at) => number !== at + 1);
    return later === undefined ? null : { empty: used.indexOf(later) + 1, later };
  },
  leased: (earlier, { kind, settings, after: { reign }, time }) => {
    // A lease runs by its holder's clock, even after the holder has left office.
    const past = kind === "clock" ? earlier.map((one) => ({ ...one, ...trackLease(one, time, one.expiry) })) : earlier;
    if (settings.reading !== "lease" || reign?.answered !== null) return past;
    // Until it wins a lease, a president's expiry is 0, which is still to come if its clock has been set back.
    if (reign.leaseUntil === 0 && (time?.clock ?? 0) >= 0) return past;
    const own = past.find(({ ballot }) => ballot === reign.ballot) ?? null;
    if (own?.expiry === reign.leaseUntil) return past;
    // A lease that has expired before it is won gets an empty period, because a clock that jumps back revives it.
    const period = trackLease(own, time, reign.leaseUntil) ?? { from: 0, until: 0 };
    const running = past.filter((one) => one !== own && one.until > period.from);
    return [...running, { ...period, ballot: reign.ballot, expiry: reign.leaseUntil }];
  },
  tookOffice: (past, step) =>
    step.settings.reading === "lease" && takesOffice(step)
      ? { ballot: step.after.reign?.ballot ?? 0, at: step.time?.at ?? 0 }
      : past,
};

/** Finds two ledgers with different decrees at the same number. */
export function findConflict(priests: Readonly<Record<NodeId, Priest | PriestView>>) {
  const all = Object.entries(priests).flatMap(([id, priest]) =>
    ("ledger" in priest ? priest.ledger : priest).passed.map((passed) => ({ id, ...passed })),
  );
  for (const one of all) {
    const other = all.find(({ number, decree }) => number === one.number && !isSameDecree(decree, one.decree));
    if (other) return { one, other };
  }
  return undefined;
}

/** Finds two different decrees with one number, each of which a majority has voted for in one ballot. */
export function findDoubleChoice(priests: readonly Pick<PriestView, "cast">[]) {
  const quorum = majority(priests);
  const tallies = new Map<number, Vote[]>();
  for (const { cast } of priests)
    for (const vote of cast) tallies.set(vote.number, [...(tallies.get(vote.number) ?? []), vote]);
  for (const votes of tallies.values()) {
    if (votes.length < 2 * quorum) continue;
    const chosen = votes.filter((vote) => votes.filter((each) => isSameVote(each, vote)).length >= quorum);
    const [one] = chosen.sort((a, b) => a.ballot - b.ballot);
    const other = one && chosen.find(({ decree }) => !isSameDecree(decree, one.decree));
    if (other) return { one, other };
  }
  return undefined;
}

/** Finds two priests whose execution orders differ, and the first decrees at which they do. */
export function findReordering(priests: Priests<"done" | "executed">) {
  const all = Object.entries(priests);
  for (const [first, { done, executed }] of all)
    for (const [second, { done: others, executed: otherNumbers }] of all) {
      const at = done.findIndex((decree, index) => {
        const other = others[index];
        return other !== undefined && (executed[index] !== otherNumbers[index] || !isSameDecree(decree, other));
      });
      const one = done[at];
      const other = others[at];
      if (one && other)
        return { first, one, second, other, numbers: [executed[at] ?? 0, otherNumbers[at] ?? 0] as const };
    }
  return undefined;
}

export function findGap(priests: Priests<"gap">) {
  for (const [president, { gap }] of Object.entries(priests)) if (gap) return { president, ...gap };
  return undefined;
}

/** Finds a president whose lease was running at some time after a successor took office. */
export function findRivals(priests: Priests<"leased" | "tookOffice">) {
  const all = Object.entries(priests);
  for (const [first, { leased }] of all)
    for (const [second, { tookOffice }] of all) {
      if (first === second || !tookOffice) continue;
      const lease = leased.find(({ ballot, until }) => ballot < tookOffice.ballot && tookOffice.at < until);
      if (lease) return { first, until: lease.until, second, since: tookOffice.at };
    }
  return undefined;
}

/** Only a lease depends on time. */
export const assumptions: Required<Definition<Parliament>>["assumptions"] = ({ settings }) => ({
  clocks: settings.reading === "lease" && {
    that: "clocks are accurate",
    excludes: ["clock"],
    invariants: ["alone", "linearizable"],
  },
});
