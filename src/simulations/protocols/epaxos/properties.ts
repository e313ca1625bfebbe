// The safety properties of §4.2, on the part of each replica's state that they need.
import type { HistoryVariables, Projected, Snapshot } from "../lab-kit";
import { attributesOf, type EPaxos, isSame, leaderOf, type Replica, type ReplicaView, sharedKeys } from "./state";

export const historyVariables: HistoryVariables<EPaxos> = {
  commits: (past, { before, after }) => {
    const fresh = after.log
      .filter((entry) => entry.status === "committed" && !before.log.includes(entry))
      .filter((entry) => !past.some((old) => old.name === entry.name && isSame(old, entry)))
      .map((entry) => ({ name: entry.name, ...attributesOf(entry) }));
    return fresh.length === 0 ? past : [...past, ...fresh].sort((a, b) => a.name.localeCompare(b.name));
  },
  // An automatic command has no request, so its key is read from the new log entry.
  asked: (past, { self, kind, request, after }) => {
    if (request?.type === "write") return [...past, request.on];
    const entry = kind === "timer" ? after.log.find(({ name }) => name === `${self}${past.length + 1}`) : undefined;
    return entry ? [...past, entry.on] : past;
  },
};

export const projectReplica = ({ log, done, commits, asked }: Replica): ReplicaView => ({
  fixed: log
    .filter(({ status }) => status === "committed" || status === "accepted")
    .map((entry) => ({
      name: entry.name,
      ...attributesOf(entry),
      ballot: entry.voted,
      isCommitted: entry.status === "committed",
    })),
  commits,
  asked,
  done: sharedKeys.map((key) => done.filter((name) => commits.some((one) => one.name === name && one.on === key))),
  hasExecuted: commits.some(({ name, on }) => on !== null && done.includes(name)),
});

/** Finds a command that was committed with two sets of attributes, or accepted with others in a later ballot. */
export function findChangedCommand(all: readonly ReplicaView[]): string | undefined {
  const commits = all.flatMap((view) => view.commits);
  const fixed = all.flatMap((view) => view.fixed);
  const changed =
    commits.find((one) => commits.some((other) => other.name === one.name && !isSame(one, other))) ??
    fixed.find(
      (one) =>
        one.isCommitted &&
        fixed.some((other) => other.name === one.name && other.ballot > one.ballot && !isSame(one, other)),
    );
  return changed?.name;
}

export const sameOrder = (all: readonly ReplicaView[]): boolean =>
  sharedKeys.every((_, keyIndex) => {
    const orders = all.map(({ done }) => done[keyIndex] ?? []);
    return orders.every((one) => orders.every((other) => one.every((name, at) => name === (other[at] ?? name))));
  });

/** Nontriviality: a committed command is a no-op, or the one that a client sent to its leader. */
export const onlyProposed = (all: readonly ReplicaView[], { stateOf }: Snapshot<Projected<EPaxos>>): boolean =>
  all.every(({ commits }) =>
    commits.every(({ name, on }) => on === null || stateOf(leaderOf(name)).asked[Number(name.slice(1)) - 1] === on),
  );
