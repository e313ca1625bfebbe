// Zab's safety properties (§III.A). They read history variables, so they outlast the leaders that they concern.
import type { HistoryVariables, NodeId, Snapshot } from "../lab-kit";
import {
  balanceBefore,
  hasSameZxid,
  type History,
  initialBalance,
  type Server,
  type Transaction,
  type ZabTypes,
} from "./state";

export type Servers = Pick<Snapshot<ZabTypes>, "states">;

export const historyVariables: HistoryVariables<ZabTypes> = {
  epochs: (past, { before, after }) =>
    before.leads?.phase === 1 && after.leads?.phase === 2
      ? [...past, { epoch: after.leads.epoch, history: after.history }]
      : past,
  proposals: (past, { request, before, after }) => {
    const transaction = after.history.at(-1);
    if (request?.type !== "pay" || !transaction || after.history.length === before.history.length) return past;
    const basis = before.history.findLast(({ epoch }) => epoch === transaction.epoch) ?? before.delivered.at(-1);
    return [...past, { transaction, basis: basis ?? null }];
  },
  deliveries: (past, { before, after }) => {
    const fresh = after.delivered.filter((one, at) => !hasSameZxid(one, before.delivered[at]));
    return fresh.length === 0
      ? past
      : [...past, ...fresh.map((transaction) => ({ transaction, epoch: after.accepted }))];
  },
};

const deliveredBy = ({ deliveries }: Server): History => deliveries.map(({ transaction }) => transaction);
const isSame = (a: Transaction | null, b: Transaction | null): boolean =>
  a && b ? hasSameZxid(a, b) && a.balance === b.balance : a === b;
const indexIn = (history: History, transaction: Transaction): number =>
  history.findIndex((one) => isSame(one, transaction));

/** Finds a delivered transaction that the initial history of a later epoch lacks. */
export function lostAt({ states }: Servers): { readonly leader: NodeId; readonly lost: Transaction } | undefined {
  for (const [leader, { epochs }] of Object.entries(states))
    for (const { epoch, history } of epochs)
      for (const { deliveries } of Object.values(states)) {
        const lost = deliveries.find((one, at) => one.epoch < epoch && indexIn(history, one.transaction) !== at);
        if (lost) return { leader, lost: lost.transaction };
      }
  return undefined;
}

/** Finds a delivered transaction that was not computed from the one before it. Balances alone can coincide. */
export function findBrokenLink({ states }: Servers) {
  const proposed = Object.values(states).flatMap(({ proposals }) => proposals);
  for (const [node, server] of Object.entries(states)) {
    let previous: Transaction | null = null;
    for (const wrong of deliveredBy(server)) {
      const before = previous?.balance ?? initialBalance;
      const basis = proposed.find(({ transaction }) => isSame(transaction, wrong))?.basis ?? null;
      if (balanceBefore(wrong) !== before) return { node, before, wrong };
      if (basis && previous && !isSame(basis, previous)) return { node, before, wrong, lookAlike: { basis, previous } };
      previous = wrong;
    }
  }
  return undefined;
}

/** Returns the first pair of transactions that `find` picks from the deliveries of two servers. */
function findInPairs({ states }: Servers, find: (a: History, b: History) => readonly (Transaction | undefined)[]) {
  const all = Object.entries(states).map(([id, server]) => [id, deliveredBy(server)] as const);
  for (const [a, ofA] of all)
    for (const [b, ofB] of all) {
      const [first, second] = a === b ? [] : find(ofA, ofB);
      if (first && second) return { a, b, first, second };
    }
  return undefined;
}

/** Finds two servers that have each delivered a transaction that the other has not. */
export const findDisagreement = (world: Servers) =>
  findInPairs(world, (a, b) => [a.find((one) => indexIn(b, one) < 0), b.find((one) => indexIn(a, one) < 0)]);

/** Finds two transactions that `a` delivered in order, of which `b` delivered the second without the first. */
export const findReordering = (world: Servers) =>
  findInPairs(world, (a, b) => {
    const at = a.findIndex(
      (one, index) =>
        index > 0 && indexIn(b, one) >= 0 && indexIn(b.slice(0, indexIn(b, one)), a[index - 1] ?? one) < 0,
    );
    return [a[at - 1], a[at]];
  });

export function findInvented({ states }: Servers) {
  const proposed = Object.values(states).flatMap(({ proposals }) => proposals.map(({ transaction }) => transaction));
  for (const [node, server] of Object.entries(states)) {
    const invented = deliveredBy(server).find((one) => indexIn(proposed, one) < 0);
    if (invented) return { node, invented };
  }
  return undefined;
}

/** Whether a quorum has delivered one and the same transaction. */
export const isDeliveredByQuorum = (all: readonly Server[]): boolean =>
  all.some(({ delivered }) =>
    delivered.some((one) => 2 * all.filter((server) => indexIn(server.delivered, one) >= 0).length > all.length),
  );
