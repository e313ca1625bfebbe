// Decides linearizability without a search for a string key with writes and appends, provided that each substring read
// can be traced to the operation that wrote it (append-chains.ts). A read then reveals the write that it starts with
// and the order of the appends since. A write with its observed appends and reads forms one zone, as for a register
// (unique-writes.ts). An append that was never observed may go anywhere outside a zone.
import { type AppendChain, AppendChains, type ChainMember, asAppendString } from "./append-chains";
import { type History, type Operation, responseTime } from "../history";
import { initialValueOf, type Specification } from "../specification";
import {
  responseOrder,
  type LinearizabilityDecision,
  findBlockedResponse,
  orderZones,
  hasBackToBackCalls,
  type Zone,
} from "./unique-writes";

/**
 * Linearizes `indices`, one key's operations in invocation order, or finds the first response that cannot be
 * linearized. Returns undefined if this method does not apply.
 */
export function linearizeAppends(
  history: History,
  indices: readonly number[],
  specification: Specification,
): LinearizabilityDecision | undefined {
  const relevant = indices.filter((index) => history[index]?.status !== "fail");
  const initial = initialValueOf(specification, history[indices[0] ?? 0]?.object ?? "");
  if (asAppendString(initial) !== "" || hasBackToBackCalls(history, relevant)) return undefined;
  const chains = AppendChains.of(history, relevant);
  if (chains === undefined) return undefined;
  const returns = responseOrder(history, relevant);
  let firstImpossible = returns.length;
  for (let at = 0; at < returns.length && firstImpossible === returns.length; at++) {
    const index = returns[at] as number;
    if (history[index]?.kind !== "read") continue;
    const outcome = chains.addRead(index, at);
    if (outcome === "unclear") return undefined;
    if (outcome === "impossible") firstImpossible = at;
  }
  const orderedChains = chains.all.map((chain) => ({ write: chain.write, members: flattenChain(history, chain) }));
  const unobserved = relevant.filter((index) => history[index]?.kind !== "read" && !chains.has(index));
  const rank = new Map(returns.map((index, at) => [index, at]));
  return findBlockedResponse(returns, firstImpossible, (lastRank) =>
    linearizePrefix(history, orderedChains, unobserved, (index) => (rank.get(index) ?? Infinity) <= lastRank, lastRank),
  );
}

interface OrderedChain {
  readonly write: number;
  readonly members: readonly ChainMember[];
}

/** Lists the operations of an append chain in their required order. */
function flattenChain(history: History, { versions }: AppendChain): readonly ChainMember[] {
  const invoked = ({ index }: ChainMember): number => (history[index] as Operation).invoked;
  const members: ChainMember[] = [];
  for (const version of versions) {
    if (version.index !== -1) members.push(version);
    if (version.reads.length > 1) version.reads.sort((a, b) => invoked(a) - invoked(b));
    members.push(...version.reads);
  }
  return members;
}

/** Linearizes the prefix that ends with the response of rank `lastRank`. Returns undefined if that is impossible. */
function linearizePrefix(
  history: History,
  orderedChains: readonly OrderedChain[],
  unobserved: readonly number[],
  hasReturned: (index: number) => boolean,
  lastRank: number,
): readonly number[] | undefined {
  const zones: Zone[] = [];
  const addSingletonZone = (index: number): void => {
    const operation = history[index] as Operation;
    if (hasReturned(index))
      zones.push({ members: [index], firstResponse: responseTime(operation), lastInvocation: operation.invoked });
  };
  unobserved.forEach(addSingletonZone);
  for (const { write, members } of orderedChains) {
    const zone: Zone = { members: [], firstResponse: write === -1 ? -Infinity : Infinity, lastInvocation: -Infinity };
    for (const { index, revealedAt } of members) {
      if (revealedAt > lastRank) {
        if (history[index]?.kind !== "read") addSingletonZone(index);
        continue;
      }
      const operation = history[index] as Operation;
      const until = hasReturned(index) ? responseTime(operation) : Infinity;
      // This operation returned before a required predecessor was invoked.
      if (until < zone.lastInvocation) return undefined;
      zone.members.push(index);
      zone.firstResponse = Math.min(zone.firstResponse, until);
      zone.lastInvocation = Math.max(zone.lastInvocation, operation.invoked);
    }
    if (zone.members.length > 0) zones.push(zone);
  }
  return orderZones(zones);
}
