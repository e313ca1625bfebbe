// Simulates the Raft election that follows a leader crash (Ongaro, "Consensus: Bridging Theory and Practice", 2014,
// §3.4 and §9.3).
import type { Choose } from "../chart-kit";

/** Times in milliseconds. */
export interface Settings {
  readonly [key: string]: number;
  /** The minimum election timeout, and the upper limit of its random extension. */
  readonly least: number;
  readonly spread: number;
  /** The broadcast time: from requesting votes to receiving the replies. */
  readonly round: number;
  /** The one-way delay. The rest of the broadcast time is spent persisting the vote. */
  readonly way: number;
  readonly servers: number;
}

interface Server {
  term: number;
  /** The candidate that received its vote in this term. */
  votedFor: number | null;
  votes: number;
  /** The time at which its election timeout expires. */
  due: number;
}
interface Message {
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly term: number;
  readonly type: "ask" | "vote";
}

/** The time limit, which is also the result of an election that is still undecided. */
export const timeLimitMs = 10_000;
const quantiles = Array.from({ length: 1000 }, (_, at) => (at + 0.5) / 1000);

/** Returns the downtime after the leader crashes at a random time between two heartbeats. */
export function sampleDowntime({ least, spread, round, way, servers }: Settings, choose: Choose): number {
  const between = (low: number, high: number): number => low + (high - low) * choose(quantiles);
  const timeout = (): number => between(least, least + spread);
  /** The one-way delay, with 20% jitter. */
  const latency = (): number => between(0.8, 1.2) * way;
  const diskTime = Math.max(round - 2 * way, 0);
  // The last heartbeat was sent at time 0, and the next was due after half the minimum timeout.
  const crash = between(0, least / 2);
  const all = Array.from({ length: servers - 1 }, (): Server => ({
    term: 0,
    votedFor: null,
    votes: 0,
    due: latency() + timeout(),
  }));
  /** Sorted by arrival time. */
  const messages: Message[] = [];
  const send = (message: Message): void => {
    let at = messages.length;
    while ((messages[at - 1]?.at ?? 0) > message.at) at--;
    messages.splice(at, 0, message);
  };
  for (;;) {
    const [message] = messages;
    const next = all.reduce((first, one) => (first.due <= one.due ? first : one));
    const now = Math.min(message?.at ?? Infinity, next.due);
    if (now > timeLimitMs) return timeLimitMs;
    if (!message || next.due < message.at) {
      const from = all.indexOf(next);
      Object.assign(next, { term: next.term + 1, votedFor: from, votes: 1, due: now + timeout() });
      for (const to of all.keys())
        if (to !== from) send({ at: now + latency(), from, to, term: next.term, type: "ask" });
      continue;
    }
    messages.shift();
    const won = receive(message, all[message.to], () => {
      send({ at: now + diskTime + latency(), from: message.to, to: message.from, term: message.term, type: "vote" });
      return now + timeout();
    });
    if (won > servers / 2) return now - crash;
  }
}

/**
 * Returns the receiver's vote count if the message adds a vote, and otherwise 0. `vote` sends a vote and returns the
 * voter's new election deadline.
 */
function receive({ type, term, from }: Message, server: Server | undefined, vote: () => number): number {
  if (!server) return 0;
  if (type === "vote") return server.term === term ? ++server.votes : 0;
  if (term > server.term) Object.assign(server, { term, votedFor: null, votes: 0 });
  if (term === server.term && server.votedFor === null) Object.assign(server, { votedFor: from, due: vote() });
  return 0;
}
