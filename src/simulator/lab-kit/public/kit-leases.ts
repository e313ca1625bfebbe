// Implements the kit's functions for comparing leases in true time. They are documented in `contract-node.ts`.
import type { LeasePeriod, StepTime } from "../contract/contract";

export function trackLease(
  past: LeasePeriod | null,
  time: StepTime | undefined,
  expiry: number | "released" | undefined,
): LeasePeriod | null {
  if (!time || expiry === undefined) return past;
  const until = expiry === "released" ? time.at : Math.max(time.at, time.whenClockReads(expiry));
  if (past && time.at < past.until) return until === past.until ? past : { from: past.from, until };
  return time.at < until ? { from: time.at, until } : past;
}

export const leasesOverlap = (a: LeasePeriod | null | undefined, b: LeasePeriod | null | undefined): boolean =>
  !!a && !!b && Math.max(a.from, b.from) < Math.min(a.until, b.until);
