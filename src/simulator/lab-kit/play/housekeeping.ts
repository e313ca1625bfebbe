// Recognises periodic work, such as renewing a lease, which changes the state but would bury the account's news.
import { getOrInsert, memoize } from "#base/maps";
import type { Phrase } from "#simulator/kernel/phrase";
import type { TraceEvent } from "#simulator/kernel/trace";
import { heldIds } from "../moves/flights";
import { worldAt } from "../lab-play";
import type { Turn } from "./turn";

/** A timer's expiry, with every delivery that follows from it. */
interface Round {
  /** The timer expired in a healthy system with nothing left to do. */
  readonly isIdle: boolean;
  readonly isRepeat: boolean;
}

const idleness = new WeakMap<TraceEvent, boolean>();

/** Returns whether a step begins with no fault in force and no work left to do. */
const beginsIdle = (turn: Turn, event: TraceEvent): boolean =>
  getOrInsert(idleness, event, () => {
    const position = { ...turn, cursor: event.index };
    const { nodes, cuts } = worldAt(position);
    const hasStopped = Object.values(nodes).some(({ up, paused }) => !up || paused);
    if (hasStopped || cuts.length > 0 || heldIds(turn.run, event.index).length > 0) return false;
    const { tone, isUnfinished } = turn.lab.situation(position, false) ?? {};
    return tone === "good" && !isUnfinished;
  });

/** Returns a sentence's wording without its numbers. Nodes keep their names. */
const wordingOf = (phrase: Phrase): string =>
  JSON.stringify(phrase.map((part) => (part.kind === "node" ? part : JSON.stringify(part).replaceAll(/[\d.]+/g, ""))));

const isMinor = ({ lab: { play } }: Turn, { action, packet, sent }: TraceEvent): boolean =>
  action.type === "deliver" && packet !== undefined && [packet, ...sent].every((one) => play.isMinor(one));

const headlineChangesIn = memoize(
  (journal: Turn["journal"]) => new Set(journal.flatMap(({ kind, cursor }) => (kind === "situation" ? cursor : []))),
);

/**
 * Returns a stateful test, to be called with consecutive steps. A step that changes the headline is never housekeeping.
 * Any other is if it is minor, if its round is idle, or if its round repeats a timer and it only has new numbers.
 */
export function housekeepingIn(turn: Turn): (event: TraceEvent, phrase: Phrase) => boolean {
  const headlineChanges = headlineChangesIn(turn.journal);
  const expired = new Set<string>();
  const wordings = new Set<string>();
  const roundOfPacket = new Map<number, Round>();
  const isNews = (index: number): boolean => headlineChanges.has(index + 1);
  const beginRound = (event: TraceEvent, id: number): Round => {
    const { node, timer } = turn.run.worlds[event.index]?.timers.find((one) => one.id === id) ?? {};
    const isRepeat = expired.has(`${node} ${timer}`);
    expired.add(`${node} ${timer}`);
    return { isRepeat, isIdle: !isNews(event.index) && beginsIdle(turn, event) };
  };
  return (event, phrase) => {
    const { action, index, packet, sent } = event;
    const round = action.type === "fire" ? beginRound(event, action.timer) : packet && roundOfPacket.get(packet.id);
    if (round) for (const { id } of sent) roundOfPacket.set(id, round);
    if (isMinor(turn, event) && !isNews(index)) return true;
    if (!round) return false;
    // A name that is plain text, such as “GPU 3”, loses its number too.
    const wording = `${event.node} ${wordingOf(phrase)}`;
    const isFamiliar = wordings.has(wording);
    wordings.add(wording);
    return !isNews(index) && (round.isIdle || (round.isRepeat && isFamiliar));
  };
}
