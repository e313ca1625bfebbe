// Runs statements under each kind of concurrency control.
import type { Handlers } from "../lab-kit";
import {
  type Config,
  type Event,
  isActive,
  newestVersions,
  other,
  people,
  type Request,
  rowsWhere,
  sceneOf,
  serialOrders,
  type State,
  type Transaction,
  type TransactionTypes,
  usesSnapshots,
  valuesOf,
  type Version,
  type Who,
  workloadOf,
} from "./state";

function begin(start: number, run: Config): Transaction {
  const none = workloadOf(run).names.map(() => null);
  return { status: "idle", next: 0, start, read: none, draft: none, locks: [] };
}

const initialState = (run: Config): State => ({
  rows: workloadOf(run).start.map((value) => [{ value, at: 1, nth: 1, by: null }]),
  clock: 1,
  Ann: begin(0, run),
  Ben: begin(0, run),
  last: null,
  ordersShown: 0,
});

interface Attempt {
  readonly before: Transaction;
  readonly after: Transaction;
  readonly event: Event;
  /** The rows whose locks the statement must wait for. */
  readonly blocked: readonly number[];
}

/** Works out the effect of a client's next statement, without applying it. */
function attempt(state: State, who: Who, run: Config): Attempt {
  const before = isActive(state[who]) ? state[who] : begin(state.clock, run);
  const { reads = [], writes } = workloadOf(run)[who].statements[before.next] ?? {};
  const isVisible = ({ at }: Version): boolean => !usesSnapshots(run) || at <= before.start;
  const read = before.read.map((old, row) => (reads.includes(row) && state.rows[row]?.findLast(isVisible)) || old);
  const written = writes?.(valuesOf(read)) ?? {};
  const draft = before.draft.map((old, row) => written[row] ?? old);
  const locksOnUsedRows = draft.map((value, row) => (value !== null ? "exclusive" : read[row] ? "shared" : null));
  const isLocking = run.settings.control === "locking";
  // Two-phase locking: a transaction holds a lock on every row that it has used, until it ends. Without the rule, it
  // keeps none after a statement.
  const locks = isLocking && run.rules.hold ? locksOnUsedRows : [];

  const theirs = state[other(who)].locks;
  return {
    before,
    after: { ...before, status: "running", next: before.next + 1, read, draft, locks },
    event: { who, did: writes ? "write" : "read", rows: writes ? rowsWhere(state, (row) => row in written) : reads },
    blocked: rowsWhere(state, (row) => locks[row] && theirs[row] && [locks[row], theirs[row]].includes("exclusive")),
  };
}

const abort = (state: State, who: Who, rows: readonly number[]): State => ({
  ...state,
  [who]: { ...state[who], status: "aborted", locks: [] },
  last: { who, did: "abort", rows },
});

function commit(state: State, who: Who, run: Config): State {
  const { start, read, draft } = state[who];
  const written = rowsWhere(state, (row) => draft[row] !== null);
  const isOptimisticWriter = run.settings.control === "optimistic" && written.length > 0;
  const wasRead = (row: number): boolean => isOptimisticWriter && read[row] !== null;
  // A transaction aborts if a row that it wrote or read has changed. Snapshot isolation checks only those that it
  // wrote.
  const isChecked = (row: number): boolean => written.includes(row) || (run.rules.validate && wasRead(row));
  const changed = newestVersions(state).flatMap(({ at }, row) => (at > start && isChecked(row) ? row : []));
  if (usesSnapshots(run) && changed.length > 0) return abort(state, who, changed);

  const at = state.clock + Math.min(written.length, 1);
  const rows = state.rows.map((versions, row) => {
    const value = draft[row] ?? null;
    const nth = (versions.at(-1)?.nth ?? 0) + 1;
    return value === null ? versions : [...versions, { value, at, nth, by: who }];
  });
  const done: Transaction = { ...state[who], status: "committed", locks: [] };
  return { ...state, rows, clock: at, [who]: done, last: { who, did: "commit", rows: written } };
}

function runStatement(state: State, who: Who, run: Config): State {
  const { before, after, event, blocked } = attempt(state, who, run);
  if (blocked.length > 0)
    return { ...state, [who]: { ...before, status: "waiting" }, last: { who, did: "wait", rows: blocked } };
  const next = { ...state, [who]: after, last: event };
  return after.next < workloadOf(run)[who].statements.length ? next : commit(next, who, run);
}

/** Discards the versions that no snapshot can see any more. */
function collectGarbage(state: State, run: Config): State {
  const readers = people.filter((who) => usesSnapshots(run) && isActive(state[who]));
  const oldest = Math.min(state.clock, ...readers.map((who) => state[who].start));
  const live = (versions: readonly Version[]) =>
    versions.filter((_, at) => (versions[at + 1]?.at ?? Infinity) > oldest);
  return { ...state, rows: state.rows.map(live) };
}

/** Garbage collection is a step of its own only where the picture shows old versions. */
export const showsVersions = (run: Config): boolean => run.settings.workload === "report" && usesSnapshots(run);

export const awaitedRows = (state: State, who: Who, run: Config): readonly number[] =>
  state[who].status === "waiting" ? attempt(state, who, run).blocked : [];

export const isDeadlocked = (state: State, run: Config): boolean =>
  people.every((who) => awaitedRows(state, who, run).length > 0);

function requestsOf(state: State, run: Config): readonly Request[] {
  if (isDeadlocked(state, run)) return [{ type: "break deadlock" }];
  const ready = people.filter((who) => state[who].status !== "committed" && awaitedRows(state, who, run).length === 0);
  const requests: Request[] = ready.map((who) => ({ type: "statement", who }));
  if (collectGarbage(state, run).rows.flat().length < state.rows.flat().length) requests.push({ type: "collect" });
  if (sceneOf(run) === "orders" && state.ordersShown < serialOrders.length) requests.push({ type: "show order" });
  return requests;
}

function handle(state: State, request: Request, run: Config): State {
  switch (request.type) {
    case "statement": {
      const next = runStatement(state, request.who, run);
      return showsVersions(run) ? next : collectGarbage(next, run);
    }
    case "break deadlock": {
      // The victim is the transaction that closed the cycle.
      const victim = state.last?.who ?? "Ben";
      const held = rowsWhere(state, (row) => state[victim].locks[row]);
      return abort(state, victim, held);
    }
    case "collect":
      return { ...collectGarbage(state, run), last: null };
    case "show order":
      return { ...state, ordersShown: state.ordersShown + 1, last: null };
  }
}

export const handlers: Handlers<TransactionTypes> = {
  init: (_, run) => initialState(run),
  requests: (state, _, run) => requestsOf(state, run),
  onRequest: handle,
  onMessage: {},
};
