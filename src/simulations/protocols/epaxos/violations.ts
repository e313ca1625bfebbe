// Describes each violation, and explains the counterexample for each rule.
import {
  type Counterexample,
  type NodeId,
  phrase,
  type Phrase,
  valueRef,
  type Violation,
  type ViolationReport,
  type World,
} from "../lab-kit";
import { findChangedCommand, projectReplica } from "./properties";
import { commandPhrase, type Entry, entryOf, type EPaxos, isSame, type Replica, type Rules, titleOf } from "./state";

const entries = ({ states }: World<EPaxos>): readonly (Entry & { readonly at: NodeId })[] =>
  Object.entries(states).flatMap(([at, state]) => state.log.map((entry) => ({ at, ...entry })));

export function describeChangedDependencies(
  all: readonly Replica[],
  world: World<EPaxos>,
): ViolationReport | undefined {
  const name = findChangedCommand(all.map(projectReplica));
  const votes = entries(world)
    .filter((entry) => entry.name === name && (entry.status === "committed" || entry.status === "accepted"))
    .toSorted((a, b) => a.voted - b.voted);
  const fixed = votes.find(({ status }) => status === "committed");
  const changed = votes.findLast((entry) => fixed && !isSame(entry, fixed)) ?? fixed;
  if (!fixed || !changed) return undefined;
  const keepsDependencies = changed.after.join() === fixed.after.join();
  return {
    sentence: phrase`${changed.at} gave ${commandPhrase(fixed.name)} ${keepsDependencies ? "a new sequence number" : "new dependencies"}, although it was already committed.`,
    callout: {
      title: `${titleOf(fixed.name)} changes after its commit`,
      text: `${fixed.at} committed it, and ${changed.at} then gave it ${keepsDependencies ? "another sequence number" : "other dependencies"}.`,
    },
    on: [...new Set([changed.at, fixed.at])],
  };
}

interface Disagreement {
  readonly first: NodeId;
  readonly one: string;
  readonly second: NodeId;
  readonly other: string;
}

/**
 * Finds two replicas that executed interfering commands in different orders, or that each executed only one of them.
 */
function findDisagreement(world: World<EPaxos>): Disagreement | undefined {
  const replicas = Object.entries(world.states).map(([id, state]) => ({ id, done: state.done }));
  const keys = new Map(entries(world).map(({ name, on }) => [name, on]));
  for (const { id: first, done } of replicas)
    for (const { id: second, done: otherOrder } of replicas)
      for (const one of done)
        for (const other of otherOrder)
          if (
            one !== other &&
            keys.get(one) === keys.get(other) &&
            isBefore(one, other, done) &&
            isBefore(other, one, otherOrder)
          )
            return { first, one, second, other };
  return undefined;
}

const keyOf = (world: World<EPaxos>, command: string): string =>
  entries(world).find(({ name }) => name === command)?.on ?? "";

const isBefore = (one: string, other: string, done: readonly string[]): boolean =>
  done.includes(one) && (!done.includes(other) || done.indexOf(one) < done.indexOf(other));

export function describeDifferentOrders(_: readonly Replica[], view: Violation<EPaxos>): ViolationReport | undefined {
  const found = findDisagreement(view);
  if (!found) return undefined;
  const { first, one, second, other } = found;
  const text = view.rules.order
    ? "Neither write depends on the other, so each replica runs its own first."
    : "Neither replica waited for the dependency.";
  return {
    sentence: phrase`${first} executed ${commandPhrase(one)} first, but ${second} executed ${commandPhrase(other)} first. Both write ${valueRef(keyOf(view, one))}, so the replicas diverge.`,
    callout: {
      title: "Same key, different order",
      text: view.rules.order && areOrdered(found, view) ? undefined : text,
    },
    on: [first, second],
    conflict: true,
  };
}

export const causes: Readonly<Record<Rules, (run: Counterexample<EPaxos>) => Phrase>> = {
  fastQuorum: (run) => {
    const found = findDisagreement(run);
    if (!found || areOrdered(found, run)) return [];
    const { first, one, second, other } = found;
    return phrase`${first} committed ${commandPhrase(one)}, and ${second} committed ${commandPhrase(
      other,
    )}, but no replica saw both commands before that. Neither command depends on the other, so nothing tells the replicas which comes first.`;
  },
  union: (run) => {
    const found = findDisagreement(run);
    const replies = run.missed.flatMap(({ envelope }) => (envelope?.message.type === "PreAcceptOK" ? [envelope] : []));
    const [one, other] = replies.filter(({ message }) => "after" in message && message.after.length > 0);
    if (!found || !one || !other || areOrdered(found, run)) return [];
    return phrase`${one.from} told ${one.to} that ${commandPhrase(one.message.name)} depends on ${commandPhrase(
      other.message.name,
    )}, and ${other.from} told ${other.to} the opposite. Both ignored the reply and committed without dependencies, so nothing makes the replicas execute the two commands in the same order.`;
  },
  order: (run) => {
    const found = findDisagreement(run);
    if (!found) return [];
    const { first, one, second, other } = found;
    return phrase`${commandPhrase(one)} depends on ${commandPhrase(other)}, but ${first} executed it as soon as it was committed. ${second} did the same with ${commandPhrase(other)}, which depends on ${commandPhrase(
      one,
    )}. The two replicas therefore executed them in opposite orders.`;
  },
  twoBallots: ({ missed: [step] }) => {
    const self = step?.node;
    const name = step?.envelope?.message.name;
    const before = step && self !== undefined ? step.before[self] : undefined;
    if (self === undefined || name === undefined || !before) return [];
    const joined = before.tasks.find((task) => task.name === name)?.answers[0]?.voted ?? 0;
    const { voted } = entryOf(before, name);
    if (joined === voted) return [];
    return phrase`${self} had voted on ${commandPhrase(name)} in ballot ${voted} and then joined ballot ${joined}. With only one ballot number stored, the old vote looked like one from ballot ${joined}. ${self} concluded that ${commandPhrase(name)} could not have been committed, and gave it new dependencies.`;
  },
};

const areOrdered = ({ one, other }: Disagreement, world: World<EPaxos>): boolean =>
  entries(world).some(
    ({ name, after, status }) =>
      status === "committed" && ((name === one && after.includes(other)) || (name === other && after.includes(one))),
  );
