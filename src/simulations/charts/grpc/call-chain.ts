// Simulates a chain of services that pass a deadline on to one another.

export type Settings = {
  readonly policy: string;
  readonly deadline: number;
  readonly services: number;
  readonly work: number;
  readonly way: number;
};

/**
 * Rounds a timeout up to three significant digits, as gRPC's C core does: 100.4 s becomes 101 s (timeout_encoding.cc).
 */
function roundUpTimeout(milliseconds: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, milliseconds))) - 2);
  return Math.ceil(milliseconds / unit - 1e-9) * unit;
}

export interface Hop {
  readonly starts: number;
  readonly ends: number;
  readonly told: number;
  readonly left: number;
}

/**
 * Returns each service's working interval, the timeout it receives, and the caller's true remaining time, in
 * milliseconds.
 */
export function simulateCallChain({ policy, deadline, services, work, way }: Settings): readonly Hop[] {
  const hops: Hop[] = [];
  let at = 0;
  let receivedDeadline = deadline;
  for (let nth = 0; nth < services; nth++) {
    const sent =
      policy === "own" ? deadline : policy === "rounded" ? roundUpTimeout(receivedDeadline) : receivedDeadline;
    const starts = at + way;
    if (sent <= 0) break;
    const ends = starts + Math.min(work, sent);
    hops.push({ starts, ends, told: sent, left: deadline - starts });
    if (work >= sent) break;
    at = ends;
    receivedDeadline = sent - work;
  }
  return hops;
}

export const wastedWork = (settings: Settings): number =>
  simulateCallChain(settings).reduce(
    (sum, { starts, ends }) => sum + Math.max(0, ends - Math.max(starts, settings.deadline)),
    0,
  );
