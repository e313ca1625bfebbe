// Accepting, executing and committing Writes (§4 to §6), and pairwise anti-entropy (§3, §7).
import type { Context, Handlers } from "../lab-kit";
import * as why from "./reasons";
import {
  type BayouTypes,
  holderOf,
  isReplaying,
  primary,
  type Request,
  servers,
  slots,
  type State,
  type Summary,
  type Write,
} from "./state";

type Here = Context<BayouTypes>;

/** What each server's own clock reads when its user books. The clocks need not be synchronised (§5). */
const localTimes: Readonly<Record<string, number>> = { Ann: 10, Ben: 20, Office: 30 };
const REDO_MS = 2;

/** Executes the next Write in the log, as in Figure 2. */
function executeNext(state: State): State {
  const write = state.log[state.calendar.length];
  const [wanted, ...alternatives] = slots;
  const passesCheck = holderOf(state, wanted) === undefined;
  // The merge procedure looks only at the calendar as it finds it.
  const slot = passesCheck ? wanted : alternatives.find((each) => holderOf(state, each) === undefined);
  return write && slot ? { ...state, calendar: [...state.calendar, { server: write.server, slot }] } : state;
}

function inOrder(arrived: readonly Write[], commits: readonly string[], here: Here): readonly Write[] {
  // Every server sorts its log in the same way: by timestamp, and then by server ID. Without the rule, the log stays in
  // the order of arrival.
  if (!here.rules.oneOrder) return arrived;
  const sorted = arrived.toSorted((a, b) => a.timestamp - b.timestamp || (a.server < b.server ? -1 : 1));

  // Committed Writes come before all tentative ones, in the order in which the primary committed them. Without the
  // rule, they too are ordered by timestamp.
  if (!here.rules.committedFirst) return sorted;
  const committed = commits.flatMap((server) => sorted.filter((write) => write.server === server));
  return [...committed, ...sorted.filter((write) => !committed.includes(write))];
}

/** Inserts Writes into the log, and rolls back to the first one that is out of place, as in Figure 5. */
function insert(state: State, writes: readonly Write[], announced: readonly string[], here: Here): State {
  const unseen = writes.filter((write) => !state.log.some(({ server }) => server === write.server));
  // The primary commits Writes as they reach it. The others learn a prefix of its order.
  const known = announced.length > state.commits.length ? announced : state.commits;
  const commits = here.self === primary ? [...known, ...unseen.map(({ server }) => server)] : known;
  const log = inOrder([...state.log, ...unseen], commits, here);
  const misplaced = state.calendar.findIndex(({ server }, at) => log[at]?.server !== server);
  const next = { ...state, log, commits };
  if (misplaced >= 0) {
    why.rollsBack(here, next, misplaced);
    here.setTimer("redo", REDO_MS);
    return { ...next, calendar: state.calendar.slice(0, misplaced) };
  }
  if (here.self === primary && unseen.length > 0) why.commits(here);
  return isReplaying(state) ? next : unseen.reduce(executeNext, next);
}

function book(state: State, here: Here): State {
  // A logical clock follows local time, but jumps past every timestamp that the server has seen.
  const timestamp = Math.max(localTimes[here.self] ?? 0, ...state.log.map((write) => write.timestamp + 1));
  why.accepts(here);
  return insert(state, [{ server: here.self, timestamp }], [], here);
}

const summaryOf = ({ log, commits }: State): Summary => ({
  vector: Object.fromEntries(log.map(({ server, timestamp }) => [server, timestamp])),
  commitCount: commits.length,
});

/** Returns the Writes and commits that a peer lacks, including those of third parties. */
const newsFor = ({ vector, commitCount }: Summary, state: State) =>
  ({
    type: "Writes",
    has: summaryOf(state),
    writes: state.log.filter(({ server, timestamp }) => timestamp > (vector[server] ?? 0)),
    commits: state.commits.length > commitCount ? state.commits : [],
  }) as const;

export const handlers: Handlers<BayouTypes> = {
  init: () => ({ log: [], commits: [], calendar: [], meetings: 0, confirmed: [] }),
  requests: (state, self, { nodes, settings }): readonly Request[] => {
    const hasBooked = state.log.some(({ server }) => server === self);
    // A session is symmetric, so only one of each pair needs to begin it.
    const peers = state.meetings < settings.meetings ? servers.slice(nodes.indexOf(self) + 1, nodes.length) : [];
    return [
      ...(hasBooked ? [] : [{ type: "book" } as const]),
      ...peers.map((peer) => ({ type: "meet", peer }) as const),
    ];
  },
  onRequest: (state, request, here) => {
    if (request.type === "book") return book(state, here);
    here.send(request.peer, { type: "Hello", has: summaryOf(state) });
    return { ...state, meetings: state.meetings + 1 };
  },
  onMessage: {
    Hello: (state, { has }, from, here) => here.send(from, newsFor(has, state)),
    Writes: (state, { has, writes, commits }, from, here) => {
      const next = insert(state, writes, commits, here);
      const news = newsFor(has, next);
      if (news.writes.length + news.commits.length > 0) here.send(from, news);
      return next;
    },
  },
  onTimer: (state, _, here) => {
    const next = executeNext(state);
    if (isReplaying(next)) here.setTimer("redo", REDO_MS);
    return next;
  },
  onStart: (state, here) => {
    if (isReplaying(state)) here.setTimer("redo", REDO_MS);
  },
};
