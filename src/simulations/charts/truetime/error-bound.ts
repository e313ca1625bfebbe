// The growth of TrueTime's ε between polls, compared with the drift that other timekeeping software assumes.
import type { Exhibit } from "../chart-kit";

/** The worst-case drift that each implementation assumes, in µs per second, with its source. */
export const timeSyncImplementations = {
  chrony: { title: "chrony 4.3", drift: 1.1, claim: "about 1.1", source: "measured by us, December 2026" },
  ntpd: { title: "ntpd", drift: 15, claim: "15", source: "its constant CLOCK_PHI; RFC 5905, appendix A" },
  truetime: { title: "TrueTime", drift: 200, claim: "200", source: "Spanner, §3" },
  linux: {
    title: "Linux kernel",
    drift: 500,
    claim: "500, up to a total of 16 s",
    source: "kernel/time/ntp.c: MAXFREQ, NTP_PHASE_LIMIT",
  },
} as const;

/** `way` is the network uncertainty in ms, and `poll` the polling interval in seconds. */
export interface SyncSettings {
  readonly keeper: keyof typeof timeSyncImplementations;
  readonly way: number;
  readonly poll: number;
}

/** Returns ε in ms, the given number of seconds after a poll. */
export const epsilonAt = ({ keeper, way }: Omit<SyncSettings, "poll">, seconds: number): number =>
  way + (timeSyncImplementations[keeper].drift * seconds) / 1000;

export const assumedDriftTable: Exhibit = {
  kind: "table",
  title: "Assumed clock drift, by software",
  says: "A low figure is an optimistic assumption, not a better clock.",
  columns: ["Software", "Drift (µs/s)", "After 30 s", "Source"],
  rows: Object.values(timeSyncImplementations).map(({ title, drift, claim, source }) => [
    title,
    claim,
    `${Number((0.03 * drift).toPrecision(2))} ms`,
    source,
  ]),
};

/** Returns a sawtooth: an error in ms that restarts at each of `rounds` polls. */
export function sawtoothPoints(
  poll: number,
  rounds: number,
  error: (seconds: number, round: number) => number,
): readonly (readonly [number, number])[] {
  const steps = 20;
  return Array.from({ length: rounds * steps }, (_, index) => {
    const round = Math.floor(index / steps);
    const step = index % steps;
    const seconds = (poll * step) / (steps - 1);
    return [round * poll + seconds * 0.999, error(seconds, round)] as const;
  });
}
