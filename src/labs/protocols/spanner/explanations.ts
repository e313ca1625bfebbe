// Finds the evidence for each violation, and explains how the missing rule caused it.
import { type Counterexample, nodeList, nodeRef, type Phrase, phrase, valueRef } from "../lab-kit";
import { originOf, transactionRef } from "./names";
import {
  clientEventsIn,
  type CompletedOperation,
  completedOperations,
  findDecreasingEntries,
  findLostUpdate,
  groupOfMissedWrite,
  hasInvertedTimestamp,
  waitsFor,
} from "./properties";
import { type Rules, type SpannerTypes, type SpannerWorld } from "./state";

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

export function deadlockedTransactions({ states }: SpannerWorld): readonly string[] {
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
    const [one, next] = [nodeRef(originOf(first.client)), nodeRef(originOf(second.client))];
    const harm =
      second.at < first.at
        ? phrase`A read at timestamp ${valueRef(second.at)} would show the second change without the first.`
        : phrase`A reader would see both changes appear at once, with no way to tell which came first.`;
    return phrase`${one} gave the first transaction timestamp ${valueRef(first.at)}. ${next} did not consult TrueTime, and later gave the second timestamp ${valueRef(second.at)}. ${harm}`;
  },
  wait: (last) => {
    const found = findInversion(last);
    if (!found) return [];
    const { first, second } = found;
    const [leader, other] = [originOf(first.client), originOf(second.client)];
    if ((last.states[leader]?.ahead ?? 0) <= (last.states[other]?.ahead ?? 0)) return [];
    const [one, next] = [transactionRef(first.client), transactionRef(second.client)];
    return phrase`${nodeRef(leader)}'s clock was fast, so the timestamp of ${one}, ${valueRef(first.at)}, was still in the future when its client got the reply. ${next} then got timestamp ${valueRef(second.at)} from ${nodeRef(other)}'s slower clock.`;
  },
  monotonic: (last) => {
    const found = findDecreasingEntries(last);
    if (!found) return [];
    const { group, first, second, id } = found;
    return phrase`Group ${group} had committed ${transactionRef(first.id)} at timestamp ${valueRef(first.at)}, but ${nodeRef(id)} then prepared ${transactionRef(second.id)} at ${valueRef(second.at)}. The timestamps now contradict the order of the log.`;
  },
  locks: (last) => {
    const found = findLostUpdate(last);
    if (!found) return [];
    const [first, second] = [transactionRef(found.first.id), transactionRef(found.second.id)];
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
    return phrase`${nodeList(voters)} had granted ${nodeRef(promised.to)} a lease until ${valueRef(`${promised.until} ms`)}, but voted for ${nodeRef(second)} before it expired. ${nodeRef(second)} therefore became leader while ${nodeRef(promised.to)} still held its lease.`;
  },
  safe: (last) => {
    const [answered] = last.missed;
    const found = findMissedWrite(last);
    if (!found || answered?.node === undefined) return [];
    const { read, write } = found;
    return phrase`${nodeRef(answered.node)} served a read at timestamp ${valueRef(read.at)} while ${transactionRef(write.client)} was still prepared. ${transactionRef(write.client)} then committed at ${valueRef(write.at)}, so the read should have included it.`;
  },
  bound: (last) => {
    const found = findInversion(last);
    const error = Math.max(...Object.values(last.states).map((state) => Math.abs(state.ahead)));
    if (!found) return [];
    const { first } = found;
    // With the rule off, every clock's error is twice the bound.
    return phrase`The clocks were off by ${valueRef(`${error} ms`)}, although TrueTime promised at most ${valueRef(`${error / 2} ms`)}. ${nodeRef(originOf(first.client))}'s commit wait therefore ended before the timestamp had passed on every clock.`;
  },
};
