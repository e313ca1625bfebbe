// The database's state. Every array with one element for each row follows the order of the workload's `names`.
import { formatCount, type Run, sum } from "../lab-kit";

export const database = "Database";

export interface Version {
  readonly value: number;
  /** The commit timestamp. */
  readonly at: number;
  /** Counts the row's versions from 1. */
  readonly nth: number;
  /** Null for the initial value. */
  readonly by: Who | null;
}

/** A client's current attempt at its transaction. A retry replaces an aborted attempt. */
export interface Transaction {
  readonly status: "idle" | "running" | "waiting" | "aborted" | "committed";
  /** The index of its next statement. */
  readonly next: number;
  /** The timestamp of its snapshot. */
  readonly start: number;
  /** For each row, the version that a read returned. */
  readonly read: readonly (Version | null)[];
  /** For each row, the value that it will write at commit. */
  readonly draft: readonly (number | null)[];
  readonly locks: readonly ("shared" | "exclusive" | null)[];
}

/** What a step did. `rows` were read, written, awaited or, in an abort, found to have changed or unlocked. */
export interface Event {
  readonly who: Who;
  readonly did: "read" | "write" | "commit" | "wait" | "abort";
  readonly rows: readonly number[];
}

export interface State extends Readonly<Record<Who, Transaction>> {
  /** Each row's committed versions, oldest first. */
  readonly rows: readonly (readonly Version[])[];
  /** The timestamp of the latest commit. */
  readonly clock: number;
  /** Null unless a transaction acted in the latest step. */
  readonly last: Event | null;
  /** The number of serial orders that the picture shows for comparison. */
  readonly ordersShown: number;
}

export type Request =
  | { readonly type: "statement"; readonly who: Who }
  | { readonly type: "break deadlock" | "collect" | "show order" };

export interface TransactionTypes {
  state: State;
  message: never;
  request: Request;
  rule: "validate" | "hold";
  settings: { workload: keyof typeof workloads; control: "none" | "locking" | "snapshot" | "optimistic" };
}
export type Config = Run<TransactionTypes>;

export const workloadOf = ({ settings }: Config): Workload => workloads[settings.workload];
export const usesSnapshots = ({ settings }: Config): boolean =>
  settings.control === "snapshot" || settings.control === "optimistic";

/** Selects the picture: locks and who waits for them, serial orders beside the real one, or private copies. */
export const sceneOf = ({ settings }: Config): "locks" | "orders" | "copies" =>
  settings.control === "locking" ? "locks" : settings.workload === "interest" ? "orders" : "copies";

export const isActive = ({ status }: Transaction): boolean => status === "running" || status === "waiting";
export const isDone = (state: State): boolean => people.every((who) => state[who].status === "committed");
export const valuesOf = (versions: readonly (Version | null | undefined)[]): Values =>
  versions.map((version) => version?.value ?? 0);
export const newestVersions = ({ rows }: State): readonly Version[] => rows.flatMap((versions) => versions.slice(-1));
export const currentValues = (state: State): Values => valuesOf(newestVersions(state));
/** Returns the indices of the rows that pass a test. */
export const rowsWhere = ({ rows }: State, test: (row: number) => unknown): readonly number[] =>
  [...rows.keys()].filter(test);

// The transactions that Ann and Ben run, and what they give when they run one at a time.

export type Who = "Ann" | "Ben";
export const people: readonly Who[] = ["Ann", "Ben"];
export const other = (who: Who): Who => (who === "Ann" ? "Ben" : "Ann");

/** A value for each row. A row that a transaction has not read counts as 0. */
type Values = readonly number[];

/** A transaction commits with its last statement. */
interface Statement {
  readonly reads?: readonly number[];
  /** Returns the new values by row, given the values read so far. */
  writes?(read: Values): Readonly<Record<number, number>>;
  /** Completes a sentence that begins with the client's name. */
  says(read: Values): string;
}
interface Program {
  readonly role: string;
  readonly statements: readonly Statement[];
}
interface Workload extends Readonly<Record<Who, Program>> {
  readonly names: readonly string[];
  readonly start: Values;
  /** Formats a row's value. */
  format(value: number): string;
}

const pounds = (value: number): string => `£${value}`;
const commit: Statement = { says: () => "commits" };

/** A row is 1 while its doctor is on call. */
const doctor = (who: Who): Program => ({
  role: "doctor",
  statements: [
    { reads: [0, 1], says: (duty) => `counts ${formatCount(sum(duty), "doctor")} on call` },
    {
      writes: (duty) => (sum(duty) > 1 ? { [people.indexOf(who)]: 0 } : {}),
      says: (duty) => (sum(duty) > 1 ? `sees that ${other(who)} is on call, and signs off` : "must stay on call"),
    },
    commit,
  ],
});

/** A row is 0 while its seat is free, and then the passenger's number. */
const passenger = (number: number): Program => ({
  role: "books a seat",
  statements: [
    { reads: [0, 1], says: ([taken]) => `finds the window seat ${taken ? "taken" : "free"}` },
    {
      writes: ([taken]) => ({ [taken ? 1 : 0]: number }),
      says: ([taken]) => `picks the ${taken ? "aisle" : "window"}`,
    },
    commit,
  ],
});

const look = (row: number, name: string): Statement => ({
  reads: [row],
  says: (read) => `reads ${name}: £${read[row]}`,
});

const add = (row: number, amount: number, words: string): Statement => ({
  reads: [row],
  writes: (read) => ({ [row]: (read[row] ?? 0) + amount }),
  says: () => words,
});

const transfer = (from: number, amount: number, destination: string): Program => ({
  role: `moves £${amount}`,
  statements: [
    add(from, -amount, `takes out £${amount}, to move it to ${destination}`),
    add(1 - from, amount, `pays in £${amount}`),
    commit,
  ],
});

const clerk = (amount: string, change: (balance: number) => number): Program => ({
  role: `adds ${amount}`,
  statements: [
    look(0, "the balance"),
    {
      writes: ([balance = 0]) => ({ 0: change(balance) }),
      says: ([balance = 0]) => `adds ${amount} to £${balance} and writes £${change(balance)}`,
    },
  ],
});

const accounts = { names: ["Cash", "Savings"], start: [70, 30], format: pounds };

export const workloads = {
  rota: {
    names: ["Ann's row", "Ben's row"],
    start: [1, 1],
    format: (duty) => (duty ? "on call" : "off duty"),
    Ann: doctor("Ann"),
    Ben: doctor("Ben"),
  },
  report: {
    ...accounts,
    Ann: {
      role: "sums both",
      statements: [look(0, "Cash"), look(1, "Savings"), { says: (read) => `reports a total of £${sum(read)}` }],
    },
    Ben: {
      role: "moves £25",
      statements: [
        {
          reads: [0, 1],
          writes: ([cash = 0, savings = 0]) => ({ 0: cash - 25, 1: savings + 25 }),
          says: () => "moves £25 from Cash to Savings",
        },
        commit,
      ],
    },
  },
  transfers: { ...accounts, Ann: transfer(0, 20, "Savings"), Ben: transfer(1, 5, "Cash") },
  seats: {
    names: ["Window", "Aisle"],
    start: [0, 0],
    format: (number) => people[number - 1] ?? "free",
    Ann: passenger(1),
    Ben: passenger(2),
  },
  interest: {
    names: ["Balance"],
    start: [100],
    format: pounds,
    Ann: clerk("£50", (balance) => balance + 50),
    Ben: clerk("10%", (balance) => balance + balance / 10),
  },
} as const satisfies Readonly<Record<string, Workload>>;

/** One transaction of a serial run: the rows as it finds them, and as it leaves them. */
interface SerialTurn {
  readonly who: Who;
  readonly before: Values;
  readonly after: Values;
}

/** Runs whole transactions one after another, with no database and so no concurrency control. */
export function runSerially(order: readonly Who[], workload: Workload, before = workload.start): readonly SerialTurn[] {
  const [who, ...rest] = order;
  if (!who) return [];
  const written = workload[who].statements.map(({ writes }) => writes?.(before));
  const after = before.map((value, row) => written.findLast((each) => each?.[row] !== undefined)?.[row] ?? value);
  return [{ who, before, after }, ...runSerially(rest, workload, after)];
}

export const serialOrders: readonly (readonly Who[])[] = [people, people.toReversed()];
