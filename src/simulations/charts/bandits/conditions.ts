// The conditions under which an experiment runs, which may change during it: network faults, pauses and the workload.
import { roundTripsMs } from "../chart-kit";

/** The replicas of some regions, which are indices into `cloudRegions`. */
export interface Site {
  readonly regions: readonly number[];
  /** Selects only this replica of each region, counted from 0. */
  readonly replica?: number;
}

/** A fault on every link between two disjoint sites, whichever side calls. */
export interface LinkFault {
  readonly between: Site;
  /** Defaults to every other replica. */
  readonly and?: Site;
  /** Multiplies the round trip. */
  readonly factor?: number;
  /** Milliseconds added to the round trip. */
  readonly delay?: number;
  /** The fraction of calls that get no answer, and time out. */
  readonly hangs?: number;
  /** The fraction of calls that fail as soon as they connect. */
  readonly refusals?: number;
  /** Set if calls succeed but exchange nothing. */
  readonly isMute?: true;
}

/** Replaces all earlier conditions. Whatever it omits is normal. */
export interface Conditions {
  /** The start time, in milliseconds. */
  readonly from: number;
  readonly faults?: readonly LinkFault[];
  /** The milliseconds that some regions' replicas wait between calls. */
  readonly pause?: { readonly regions: readonly number[]; readonly ms: number };
  /** The regions over which the clients are dealt in turn. Normally, each region has its own. */
  readonly writers?: readonly number[];
  /** The milliseconds between a client's measured writes. */
  readonly writeInterval?: number;
}

/** The state of the link between two replicas. */
interface LinkState {
  readonly factor: number;
  readonly delay: number;
  readonly hangs: number;
  readonly refusals: number;
  readonly isMute: boolean;
}

const healthy: LinkState = { factor: 1, delay: 0, hangs: 0, refusals: 0, isMute: false };

/** The state of every link at the current time of a run. A later fault on a link replaces an earlier one. */
export class Network {
  private readonly links: LinkState[];
  private readonly normalRoundTrips: Float64Array;
  /** Each replica's pause between calls, in milliseconds. */
  readonly pauses: Float64Array;
  private applied = 0;
  private nextChange: number;

  /** `regions` gives each replica's region, with those of one region adjacent. `changes` is in order of time. */
  constructor(
    private readonly regions: readonly number[],
    private readonly changes: readonly Conditions[],
    private readonly normalPause: number,
  ) {
    this.pauses = new Float64Array(regions.length).fill(normalPause);
    this.normalRoundTrips = Float64Array.from(
      regions.flatMap((from) => regions.map((to) => roundTripsMs[from]?.[to] ?? 0)),
    );
    this.links = Array.from(this.normalRoundTrips, () => healthy);
    this.nextChange = changes[0]?.from ?? Infinity;
  }

  advanceTo(now: number): void {
    while (this.nextChange <= now) this.applyNextChange();
  }

  private applyNextChange(): void {
    const { faults = [], pause } = this.changes[this.applied++] ?? {};
    for (let link = 0; link < this.links.length; link++) this.links[link] = healthy;
    for (const fault of faults) this.inject(fault);
    this.pauses.set(this.regions.map((region) => (pause?.regions.includes(region) ? pause.ms : this.normalPause)));
    this.nextChange = this.changes[this.applied]?.from ?? Infinity;
  }

  link(caller: number, peer: number): LinkState {
    return this.links[caller * this.regions.length + peer] ?? healthy;
  }

  roundTrip(caller: number, peer: number): number {
    const { factor, delay } = this.link(caller, peer);
    return (this.normalRoundTrips[caller * this.regions.length + peer] ?? 0) * factor + delay;
  }

  private replicasAt({ regions, replica }: Site): readonly number[] {
    const found: number[] = [];
    for (const region of regions) {
      const first = this.regions.indexOf(region);
      for (let nth = 0; first >= 0 && this.regions[first + nth] === region; nth++)
        if (replica === undefined || replica === nth) found.push(first + nth);
    }
    return found;
  }

  private inject({ between, and, factor = 1, delay = 0, hangs = 0, refusals = 0, isMute }: LinkFault): void {
    const state = { factor, delay, hangs, refusals, isMute: isMute === true };
    const size = this.regions.length;
    const near = this.replicasAt(between);
    const far = and ? this.replicasAt(and) : [...this.regions.keys()].filter((replica) => !near.includes(replica));
    for (const one of near) {
      for (const other of far) {
        this.links[one * size + other] = state;
        this.links[other * size + one] = state;
      }
    }
  }
}
