// The variables of the paper's experiment, and its write workload.
import type { RewardId, Strategy } from "../../protocols/anti-entropy/bandit";
import type { Topology } from "../../protocols/anti-entropy/state";
import type { Conditions } from "./conditions";
import type { Contender } from "./contenders";

/** Disruptions that affect one region. */
export const incidents = {
  none: "None",
  cut: "Disconnected during the measurement",
  far: "Latency increases fivefold during learning",
  busy: "Has the only busy client during learning",
  moving: "The busy client moves there during learning",
  eager: "Replicas pause a quarter as long",
} as const;
export type Incident = keyof typeof incidents;

export interface Experiment {
  /** The host list, as indices into `cloudRegions`. It determines the order of the arms. */
  readonly order: readonly number[];
  readonly replicas: number;
  readonly strategy: Strategy;
  /** Replaces the authors' bandit, and with it `strategy`, `step`, `randomTies`, `reward` and `topology`. */
  readonly contender?: Contender | undefined;
  /** A constant learning rate, or undefined for a sample average. */
  readonly step?: number | undefined;
  readonly randomTies: boolean;
  readonly reward: RewardId;
  readonly topology: Topology;
  /** Milliseconds between the end of a session and the start of the next. */
  readonly pause: number;
  /** The connection setup time, in round trips. */
  readonly dial: number;
  /** The fraction of sessions that fail to connect. */
  readonly lost: number;
  readonly incident: Incident;
  /** The affected region, as an index into `cloudRegions`. */
  readonly where: number;
  /** Changes to the world, in order of time. They replace the incident's own. */
  readonly changes?: readonly Conditions[];
  /** Spaces the clients' writes evenly. Otherwise each client starts at a random time in the first second. */
  readonly isStaggered?: boolean;
  /** Durations in milliseconds: no writes, continuous writes, then measurement with one write every four seconds. */
  readonly phases: { readonly idle: number; readonly learning: number; readonly watched: number };
}

/** Returns the time of the incident: midway through learning or, for a partition, when measurement starts. */
export const incidentTime = ({ incident, phases: { idle, learning } }: Experiment): number =>
  idle + learning / (incident === "cut" ? 1 : 2);

/** Returns the changes to the world that an experiment goes through. */
export function changesOf(experiment: Experiment): readonly Conditions[] {
  const { changes, incident, where, pause } = experiment;
  if (changes) return changes;
  const from = incidentTime(experiment);
  const between = { regions: [where] };
  if (incident === "cut") return [{ from, faults: [{ between, hangs: 1 }] }];
  if (incident === "far") return [{ from, faults: [{ between, factor: 5 }] }];
  if (incident === "eager") return [{ from: 0, pause: { ...between, ms: pause / 4 } }];
  return [];
}

/** The interval between a client's measured writes, in milliseconds. */
export const writeIntervalMs = 4000;
/** The interval between continuous writes, short enough that every session has something to exchange. */
const busyInterval = 25;

/** A client's write times, and how many of them precede the measurement. The nth write creates version n. */
export interface WriteSchedule {
  readonly times: Float64Array;
  readonly unwatched: number;
  /** In order of time. */
  readonly stays: readonly Stay[];
}

/** The writes that a client makes in one region, as a range of indices into its `times`. */
interface Stay {
  /** An index into the host list, in which a region may appear twice. */
  readonly host: number;
  readonly start: number;
  readonly end: number;
}

function staysOf({ order, changes = [] }: Experiment, home: number, times: readonly number[]): readonly Stay[] {
  const moves = [{ host: home, start: 0 }];
  for (const { from, writers = [] } of changes) {
    const region = writers[home % writers.length];
    const host = region === undefined ? home : order.indexOf(region);
    if (host !== moves.at(-1)?.host) moves.push({ host, start: times.filter((at) => at < from).length });
  }
  return moves.map((move, nth) => ({ ...move, end: moves[nth + 1]?.start ?? times.length }));
}

/** Returns the write schedule of the client whose home is the host at index `home`, offset by `late` milliseconds. */
export function scheduleOfWrites(experiment: Experiment, home: number, late: number): WriteSchedule {
  const {
    phases: { idle, learning, watched },
    incident,
    where,
    order,
    changes = [],
  } = experiment;
  const region = order[home];
  const busy = (at: number): boolean => {
    if (incident === "busy") return region === where;
    return incident !== "moving" || region === (at < incidentTime(experiment) ? order[0] : where);
  };
  const times: number[] = [];
  for (let at = idle; at < idle + learning; at += busy(at) ? busyInterval : writeIntervalMs) times.push(late + at);
  const unwatched = times.length;
  const intervalAt = (at: number): number =>
    changes.findLast(({ from }) => from <= late + at)?.writeInterval ?? writeIntervalMs;
  for (let at = idle + learning; at < idle + learning + watched; at += intervalAt(at)) times.push(late + at);
  return { times: Float64Array.from(times), unwatched, stays: staysOf(experiment, home, times) };
}

/** The authors' reward and pace, on a full mesh with no losses and no incident. */
export const calmSetup = {
  randomTies: false,
  reward: "authors",
  topology: "all",
  pause: 125,
  dial: 1.2,
  lost: 0,
  incident: "none",
  where: 0,
} as const;
