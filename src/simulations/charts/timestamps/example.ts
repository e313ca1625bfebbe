// One worked example of Spanner's timestamps (§3 and §4). Times are whole milliseconds.

export const EPSILON = 4;
/** The true time at which the first transaction's commit request reaches its coordinator. */
export const ARRIVAL = 100;
/** Clock errors. T₁'s coordinator is as fast as ε allows. */
export const errors = { fast: EPSILON, slow: -3, broken: -10 } as const;

export interface Interval {
  readonly earliest: number;
  readonly latest: number;
}

/** Returns TT.now() at a true time, on a clock with this error. */
export const ttNow = (time: number, error: number): Interval => ({
  earliest: time + error - EPSILON,
  latest: time + error + EPSILON,
});

export const ttAfter = ({ earliest }: Interval, time: number): boolean => earliest > time;
export const ttBefore = ({ latest }: Interval, time: number): boolean => latest < time;

export const firstInterval = ttNow(ARRIVAL, errors.fast);

/** Returns the first true time at which the fast clock's TT.after(timestamp) holds. */
export const endOfWait = (timestamp: number): number => ARRIVAL + timestamp + 1 - firstInterval.earliest;

/** The five quantities in the proof of §4.1.2. */
export interface Chain {
  readonly s1: number;
  readonly commit: number;
  readonly start: number;
  readonly server: number;
  readonly s2: number;
  /** The error of the clock that chooses s₂. */
  readonly error: number;
}

/** T₂ starts 2 ms after T₁ commits, and its request takes another 2 ms to arrive. */
export function chainOf(commit: number, error: number, end: keyof Interval = "latest"): Chain {
  const start = commit + 2;
  const server = start + 2;
  return { s1: firstInterval.latest, commit, start, server, s2: ttNow(server, error)[end], error };
}

/** The lower bounds on a commit timestamp (§4.2.1). */
export const bounds = {
  f: { time: 103, isStrict: false },
  g: { time: 110, isStrict: false },
  latest: { time: firstInterval.latest, isStrict: true },
  previous: { time: 105, isStrict: true },
} as const;

export type Bound = (typeof bounds)[keyof typeof bounds];

export const leastAllowedBy = ({ time, isStrict }: Bound): number => (isStrict ? time + 1 : time);
export const commitTimestamp = Math.max(...Object.values(bounds).map(leastAllowedBy));

/** A replica's state, as far as safe time depends on it. */
export interface Replica {
  /** The timestamp of the last Paxos write applied. */
  readonly applied: number;
  /** The prepare timestamps of undecided transactions. */
  readonly prepared: readonly number[];
  readonly minNextTS?: number;
}

/** A replica of group g. Logging the transaction's outcome is itself a Paxos write. */
export const replicas = {
  unprepared: { applied: 113, prepared: [] },
  prepared: { applied: 113, prepared: [bounds.g.time] },
  committed: { applied: 115, prepared: [] },
  idle: { applied: 103, prepared: [] },
  promised: { applied: 103, prepared: [], minNextTS: 116 },
} as const satisfies Readonly<Record<string, Replica>>;

/** Returns the two safe times of §4.1.3 and their minimum, with the refinement of §4.2.4. */
export function safeTimesOf({ applied, prepared, minNextTS }: Replica) {
  const paxos = minNextTS === undefined ? applied : minNextTS - 1;
  const manager = Math.min(...prepared) - 1;
  return { paxos, manager, safe: Math.min(paxos, manager) };
}
