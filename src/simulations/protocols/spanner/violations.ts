// Spanner's invariants, what each says and marks when it is violated, and how a missing rule causes that.
import {
  type Counterexample,
  type Definition,
  type Invariant,
  leasesOverlap,
  nodeList,
  phrase,
  type Phrase,
  type Run,
  valueRef,
  type ViolationReport,
} from "../lab-kit";
import {
  areVersionsDistinct,
  clientEventsIn,
  type CompletedOperation,
  completedOperations,
  findDecreasingEntries,
  findLostUpdate,
  findPhantomVersion,
  findVanishedWrite,
  groupOfMissedWrite,
  hasInvertedTimestamp,
  isExternallyConsistent,
  readsSeeEarlierWrites,
  waitsFor,
} from "./properties";
import {
  clientOf,
  groupOf,
  originOf,
  type Rules,
  type SpannerReplica,
  type SpannerTypes,
  type SpannerWorld,
  transactionName,
  transactionRef,
} from "./state";

const completedInWorld = (world: SpannerWorld): readonly CompletedOperation[] =>
  completedOperations(clientEventsIn(world));

interface Inversion {
  readonly first: CompletedOperation;
  readonly second: CompletedOperation;
}

/** Finds a pair of operations that violates external consistency. */
export function findInversion(world: SpannerWorld): Inversion | undefined {
  const second = completedInWorld(world).find(hasInvertedTimestamp);
  return second?.after && { first: second.after, second };
}

/** Finds a read and a write that the read should have seen. */
export function findMissedWrite(world: SpannerWorld) {
  const completed = completedInWorld(world);
  for (const read of completed) {
    const write = completed.find((each) => groupOfMissedWrite(read, each) !== undefined);
    if (write) return { read, write };
  }
  return undefined;
}

function deadlockedTransactions({ states }: SpannerWorld): readonly string[] {
  const machines = Object.values(states);
  for (const one of machines) {
    const other = machines.find((each) => waitsFor(one, each) && waitsFor(each, one));
    if (one.holder && other?.holder) return [one.holder.id, other.holder.id];
  }
  return [];
}

export const causes: Readonly<Record<Rules, (run: Counterexample<SpannerTypes>) => Phrase>> = {
  start: (last) => {
    const found = findInversion(last);
    if (found?.second.groups === undefined) return [];
    const { first, second } = found;
    const one = originOf(first.client);
    const next = originOf(second.client);
    const harm =
      second.at < first.at
        ? phrase`A read at timestamp ${valueRef(second.at)} would show the second change without the first.`
        : phrase`A reader would see both changes appear at once, with no way to tell which came first.`;
    return phrase`${one} gave the first transaction timestamp ${valueRef(first.at)}. ${next} did not take the end of its interval, and later gave the second timestamp ${valueRef(second.at)}. ${harm}`;
  },
  wait: (last) => {
    const found = findInversion(last);
    if (!found) return [];
    const { first, second } = found;
    const leader = originOf(first.client);
    const other = originOf(second.client);
    if ((last.states[leader]?.ahead ?? 0) <= (last.states[other]?.ahead ?? 0)) return [];
    return phrase`${leader}'s clock is fast, so ${clientOf(first.client)} got an answer while timestamp ${valueRef(first.at)} was still in the future. ${clientOf(second.client)} came later, but got ${valueRef(second.at)} from ${other}'s slower clock.`;
  },
  monotonic: (last) => {
    const found = findDecreasingEntries(last);
    if (!found) return [];
    const { group, first, second, id } = found;
    return phrase`Group ${group} had committed ${transactionRef(first.id)} at timestamp ${valueRef(first.at)}, but ${id} then prepared ${transactionRef(second.id)} at ${valueRef(second.at)}. The timestamps now contradict the order of the log.`;
  },
  locks: (last) => {
    const found = findLostUpdate(last);
    if (!found) return [];
    const first = transactionRef(found.first.id);
    const second = transactionRef(found.second.id);
    return phrase`${second} and ${first} read the same rows without locking them. ${first} committed first, and ${second} then overwrote a change that it had never seen.`;
  },
  older: (last) => {
    const [one, other] = deadlockedTransactions(last);
    return one === undefined || other === undefined
      ? []
      : phrase`${transactionRef(one)} and ${transactionRef(other)} each locked one row and then requested the other. The older transaction waited instead of wounding the younger, so neither can proceed.`;
  },
  leases: ({ missed: votes, steps }) => {
    const [vote] = votes;
    const promised = vote?.before[vote.node ?? ""]?.vote;
    const second = steps.at(-1)?.node;
    if (!promised || second === undefined) return [];
    const voters = [...new Set(votes.flatMap(({ node: id }) => (id === undefined ? [] : [id])))].sort();
    return phrase`${nodeList(voters)} had granted ${promised.to} a lease until ${valueRef(`${promised.until} ms`)}, but voted for ${second} before it expired. ${second} therefore became leader while ${promised.to} still held its lease.`;
  },
  safe: (last) => {
    const [answered] = last.missed;
    const found = findMissedWrite(last);
    if (!found || answered?.node === undefined) return [];
    const { read, write } = found;
    return phrase`${answered.node} served a read at timestamp ${valueRef(read.at)} while ${transactionRef(write.client)} was still prepared. ${transactionRef(write.client)} then committed at ${valueRef(write.at)}, so the read should have included it.`;
  },
  bound: (last) => {
    const found = findInversion(last);
    const error = Math.max(...Object.values(last.states).map((state) => Math.abs(state.ahead)));
    if (!found) return [];
    const { first } = found;
    // With the rule off, every clock's error is twice the bound.
    return phrase`The clocks were off by ${valueRef(`${error} ms`)}, although TrueTime promised at most ${valueRef(`${error / 2} ms`)}. ${originOf(first.client)}'s commit wait therefore ended before the timestamp had passed on every clock.`;
  },
};

type Failure = Run<SpannerTypes> & SpannerWorld;

const orderMarks = (...ids: readonly string[]): readonly string[] => ids.map((id) => `stamp ${id}`);

function reportInversion(run: Failure): ViolationReport | undefined {
  const found = findInversion(run);
  if (!found) return undefined;
  const { first, second } = found;
  const { start, wait } = run.rules;
  const isEarlier = second.at < first.at;
  const cause = wait
    ? "A clock is further off than its interval allows."
    : "The first timestamp was still in the future.";
  return {
    sentence: phrase`${transactionRef(second.client)} began after ${transactionRef(first.client)} ended, but got ${isEarlier ? "an earlier" : "the same"} timestamp.`,
    callout: {
      title: `${clientOf(second.client)} came later, but ${isEarlier ? "is ordered first" : "gets the same timestamp"}`,
      text: start ? cause : "The second timestamp was already in the past when it was chosen.",
    },
    on: isEarlier ? orderMarks(second.client, first.client) : orderMarks(first.client, second.client),
  };
}

function reportMissedWrite(run: Failure): ViolationReport | undefined {
  const found = findMissedWrite(run);
  if (!found) return undefined;
  const { read, write } = found;
  return {
    sentence: phrase`A read at timestamp ${valueRef(read.at)} missed ${transactionRef(write.client)}, which committed at ${valueRef(write.at)}.`,
    callout: { title: "The read misses a write", text: `A read at ${read.at} must see the write at ${write.at}.` },
    on: orderMarks(read.client, write.client),
  };
}

function reportPhantomVersion(run: Failure): ViolationReport | undefined {
  const found = findPhantomVersion(clientEventsIn(run));
  if (!found) return undefined;
  const { read, group, at } = found;
  return {
    sentence: phrase`A read at timestamp ${valueRef(read.at)} saw row ${group} as written at ${valueRef(at)}, which is not in its snapshot.`,
    callout: { title: "The read sees too much", text: `A read at ${read.at} may see only what committed by then.` },
    on: orderMarks(read.client),
  };
}

function reportVanishedWrite(run: Failure): ViolationReport | undefined {
  const found = findVanishedWrite(clientEventsIn(run));
  if (!found) return undefined;
  const { first, second, group, at } = found;
  return {
    sentence: phrase`${transactionRef(first.client)} saw the write to row ${group} at ${valueRef(at)}, but ${transactionRef(second.client)}, which began afterwards, did not.`,
    callout: { title: "A write appears and vanishes", text: "The later read sees less than the earlier one." },
    on: orderMarks(second.client, first.client),
  };
}

function reportDecrease(run: Failure): ViolationReport | undefined {
  const found = findDecreasingEntries(run);
  if (!found) return undefined;
  const { id, group, first, second } = found;
  if ("predecessor" in found) {
    const text = `${id} assigned ${second.at}, but its predecessor ${found.predecessor} assigned ${first.at}.`;
    return {
      sentence: phrase`Group ${group}'s new leader gave ${transactionRef(second.id)} the timestamp ${valueRef(second.at)}, although an earlier leader gave ${transactionRef(first.id)} ${valueRef(first.at)}.`,
      callout: { title: "Timestamps go backwards", text },
      on: orderMarks(second.id, first.id),
    };
  }
  return {
    sentence: phrase`Group ${group} gave ${transactionRef(second.id)} the timestamp ${valueRef(second.at)}, although ${transactionRef(first.id)} already had ${valueRef(first.at)}.`,
    callout: {
      title: "Timestamps go backwards",
      text: `${transactionName(second.id)} came after ${transactionName(first.id)} in ${id}'s log.`,
    },
    on: orderMarks(second.id, first.id),
  };
}

function reportLostUpdate(run: Failure): ViolationReport | undefined {
  const found = findLostUpdate(run);
  if (!found) return undefined;
  const first = found.first.id;
  const second = found.second.id;
  if (!found.isLogged)
    return {
      sentence: phrase`${transactionRef(second)} committed, although ${transactionRef(first)} had changed a row that it had read.`,
      callout: {
        title: "An update is lost",
        text: `Group ${found.group} never applies ${transactionName(second)}.`,
      },
      on: orderMarks(second, first),
    };
  return {
    sentence: phrase`${transactionRef(second)} overwrote ${transactionRef(first)} without having read it.`,
    callout: {
      title: "An update is lost",
      text: `${transactionName(second)} overwrites ${transactionName(first)} without reading it.`,
    },
    on: orderMarks(second, first),
  };
}

function reportDeadlock(run: Failure): ViolationReport {
  const [one = "", other = ""] = deadlockedTransactions(run);
  return {
    sentence: phrase`${transactionRef(one)} and ${transactionRef(other)} are deadlocked.`,
    callout: { title: "Deadlock", text: "Each transaction holds the lock that the other needs." },
    on: [one, other].map(originOf),
  };
}

/**
 * Returns two replicas of a group that led at once, the earlier leader first. One that is elected during its
 * predecessor's lease counts even if its own lease has already ended.
 */
function findTwoLeaders(states: Readonly<Record<string, Pick<SpannerReplica, "led" | "wonLate" | "log">>>) {
  const replicas = Object.entries(states);
  const leaders = replicas
    .flatMap(([id, { led, log }]) => (led ? { id, ballot: log.ballot, ...led } : []))
    .sort((a, b) => a.from - b.from);
  for (const first of leaders) {
    const second = leaders.find(
      (one) => one !== first && groupOf(one.id) === groupOf(first.id) && leasesOverlap(first, one),
    );
    if (second) return { first, second };
  }
  for (const [id, { wonLate }] of replicas) {
    if (!wonLate) continue;
    const { ballot, at } = wonLate;
    const first = leaders.find(
      (one) => groupOf(one.id) === groupOf(id) && one.ballot < ballot && one.from <= at && at < one.until,
    );
    if (first) return { first, second: { id, from: at } };
  }
  return undefined;
}

function reportTwoLeaders({ states }: Failure): ViolationReport | undefined {
  const found = findTwoLeaders(states);
  if (!found) return undefined;
  const { first, second } = found;
  return {
    sentence: phrase`${first.id} and ${second.id} were leaders of group ${groupOf(first.id)} at the same time.`,
    callout: {
      title: "Two leaders at once",
      text: `${second.id} took over at ${Math.round(second.from)} ms, before ${first.id}'s lease had ended.`,
    },
    on: [second.id, first.id],
  };
}

const hasWrites = ({ writes, updates }: SpannerTypes["settings"]): boolean => writes + updates > 0;

/** A read returns a timestamp, which identifies a write only if no two writes in a group share one. */
const aboutReads: Pick<Invariant<SpannerTypes>, "exercised" | "applies" | "exemption"> = {
  exercised: (settings, { rules }) => hasWrites(settings) && settings.reads > 0 && rules.monotonic,
  applies: areVersionsDistinct,
  exemption: "Two writes to a row have the same timestamp, so a read does not show which of them it saw.",
};

function describeUncomparedReads({ past, reads, updates }: SpannerTypes["settings"]): string | undefined {
  const sentences = [
    past > 0 && "Snapshot reads are exempt, because they ask for the past and may see less than an earlier read.",
    reads > 0 && updates > 0 && "Reads within a read-write transaction are not compared with other reads.",
  ];
  return sentences.filter(Boolean).join(" ") || undefined;
}

export const invariants: Definition<SpannerTypes>["invariants"] = {
  external: {
    title: "External consistency: a transaction that starts after a commit is ordered after it",
    exercised: hasWrites,
    caveat: ({ past }) => (past > 0 ? "Snapshot reads are exempt, because they ask for the past." : undefined),
    history: isExternallyConsistent,
    violated: (_, run) => reportInversion(run),
  },
  snapshot: {
    title: "A read sees exactly the writes committed up to its timestamp",
    ...aboutReads,
    caveat: ({ reads, updates }) =>
      reads > 0 && updates > 0
        ? "Reads within a read-write transaction are exempt, because they have no timestamp."
        : undefined,
    history: (events) => readsSeeEarlierWrites(events) && !findPhantomVersion(events),
    violated: (_, run) => reportMissedWrite(run) ?? reportPhantomVersion(run),
  },
  seen: {
    title: "A read sees every write that an earlier read saw",
    ...aboutReads,
    caveat: describeUncomparedReads,
    history: (events) => !findVanishedWrite(events),
    violated: (_, run) => reportVanishedWrite(run),
  },
  order: {
    title: "Monotonicity: a group's timestamps increase, even across leaders",
    exercised: hasWrites,
    holds: (_, run) => !findDecreasingEntries(run),
    violated: (_, run) => reportDecrease(run),
  },
  lost: {
    title: "No row changes between a transaction's read and its write",
    exercised: ({ updates }) => updates > 0,
    holds: (_, run) => !findLostUpdate(run),
    violated: (_, run) => reportLostUpdate(run),
  },
  stuck: {
    title: "No deadlock: no two transactions wait for each other",
    stall: true,
    exercised: ({ updates, groups }) => updates > 0 && groups > 1,
    holds: (all) => all.every((one) => all.every((other) => !waitsFor(one, other) || !waitsFor(other, one))),
    violated: (_, run) => reportDeadlock(run),
  },
  disjoint: {
    title: "Disjointness: a group never has two leaders at the same time",
    exercised: ({ bids, elections, groups }, { nodes }) => nodes.length > groups && (bids > 0 || elections),
    holds: (_, { states }) => !findTwoLeaders(states),
    violated: (_, run) => reportTwoLeaders(run),
  },
};
