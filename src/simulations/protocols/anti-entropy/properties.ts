// What the invariants judge, derived from each replica's messages and timers instead of from its own records.
import type { HistoryVariables, LocalStep, NodeId } from "../lab-kit";
import { wins } from "./protocol";
import { type AntiEntropyTypes, type Entry, isNewerEntry, type Offer, type Ordering, type Replica } from "./state";

type States = Readonly<Record<NodeId, Replica>>;

/** A replica that has gone back to an earlier version can give a second value the same version, so compare values. */
const isSameOrLater = (held: Entry | undefined, other: Entry, ordering: Ordering): boolean =>
  held !== undefined && (held.value === other.value || wins(held, other, ordering));

/** Appends an offer, and forgets the earlier entries that it implies. */
function withOffer(past: readonly Offer[], offer: Offer, ordering: Ordering): readonly Offer[] {
  const earlier = past.flatMap(({ peer, entries }) => {
    if (peer !== offer.peer) return { peer, entries };
    const kept = Object.entries(entries).filter(([key, entry]) => !isSameOrLater(offer.entries[key], entry, ordering));
    return kept.length === 0 ? [] : { peer, entries: Object.fromEntries(kept) };
  });
  return [...earlier, offer];
}

/** Returns a key on which this step of a pull leaves the initiator behind its peer. */
function findSkippedKey(step: LocalStep<AntiEntropyTypes>): string | undefined {
  const { message, before, after, sent } = step;
  if (message?.type === "Answer" && message.nth === before.nth && before.session?.stage === "pulls")
    return Object.entries(message.entries).find(([key, entry]) => wins(entry, after.entries[key], step))?.[0];
  if (message?.type !== "Pull") return undefined;
  const returned = sent.flatMap((one) => (one.message.type === "Answer" ? Object.values(one.message.entries) : []));
  return Object.entries(before.entries).find(
    ([key, entry]) =>
      key in message.entries &&
      wins(entry, message.entries[key], step) &&
      !returned.some(({ value }) => value === entry.value),
  )?.[0];
}

export const historyVariables: HistoryVariables<AntiEntropyTypes> = {
  regressed: (past, step) =>
    past || Object.entries(step.before.entries).some(([key, had]) => isNewerEntry(had, step.after.entries[key], step)),
  lostValue: (past, step) =>
    past ||
    Object.entries(step.before.entries).some(([key, had]) => !isSameOrLater(step.after.entries[key], had, step)),
  offer(past, { after, sent }) {
    if (!after.session) return null;
    const { to, message } = sent.findLast((one) => one.message.type === "Pull") ?? {};
    return to !== undefined && message?.type === "Pull" ? { peer: to, entries: message.entries } : past;
  },
  // A session is completed if a message ends it. Otherwise it has timed out, or its initiator has crashed.
  completed: (past, step) =>
    step.kind === "deliver" && !step.after.session && step.before.offer
      ? withOffer(past, step.before.offer, step)
      : past,
  skipped: (past, step) => past ?? findSkippedKey(step) ?? null,
  hasTimeout(past, { kind, timer, timerCalls }) {
    const call = timerCalls.findLast((one) => one.timer === "give up");
    return call ? call.type === "setTimer" : past && kind !== "crash" && timer !== "give up";
  },
};

/** Returns an entry that an initiator offered in a completed session, but that its peer lacks. */
export function findUnsharedEntry(states: States, ordering: Ordering) {
  for (const [caller, { completed }] of Object.entries(states))
    for (const offer of completed) {
      const { peer, entries } = offer;
      // An earlier session was judged when it ended, and needs another look only if the peer has lost a value.
      if (offer !== completed.at(-1) && !states[peer]?.lostValue) continue;
      for (const [key, offered] of Object.entries(entries)) {
        const held = states[peer]?.entries[key];
        if (!isSameOrLater(held, offered, ordering)) return { caller, peer, key, offered, held };
      }
    }
  return undefined;
}

/** Returns the peer that the replica is waiting for without a timeout. */
export const unguardedPeer = ({ session, hasTimeout }: Replica): NodeId | undefined =>
  hasTimeout ? undefined : session?.peer;

export const hasAllValuesOf = (one: Replica, other: Replica): boolean =>
  Object.entries(other.entries).every(([key, { value }]) => one.entries[key]?.value === value);
